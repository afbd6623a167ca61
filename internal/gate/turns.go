package gate

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/plan"
)

// A host runs eight batches at a time. Steps leave two of them to the polls, and long steps leave two more to short ones.
const (
	stepsPerHost     = 6
	longStepsPerHost = 4
)

// resource is something that only a limited number of steps may have at a time: a lock, or the places on a host.
type resource struct {
	hosts        *hostpool.Cluster
	host         string
	guestCluster types.UID
	limit        int
	// busy is what a step waits for if there is none left.
	busy plan.Wait
}

func (r resource) isPlace() bool { return r.host != "" }

// migrationLock allows one live migration in a host cluster.
func migrationLock(hosts *hostpool.Cluster) resource {
	return resource{hosts: hosts, limit: 1, busy: otherMigration}
}

var otherMigration = plan.Wait{Reason: v1alpha1.ReasonWaitingForHost, Message: "waiting for another migration on these hosts"}

// disruptionLock allows one disruptive act in a guest cluster.
func disruptionLock(gc *v1alpha1.GuestCluster) resource {
	return resource{guestCluster: gc.UID, limit: 1, busy: otherDisruption(gc)}
}

func otherDisruption(gc *v1alpha1.GuestCluster) plan.Wait {
	return plan.Wait{Reason: v1alpha1.ReasonWaitingForDependency, Message: "waiting until another change of GuestCluster " + gc.Name + " has ended"}
}

// placeOn is the places for steps on a host, with one of the two limits.
func placeOn(hosts *hostpool.Cluster, host string, limit int) resource {
	return resource{hosts: hosts, host: host, limit: limit, busy: plan.Wait{Reason: v1alpha1.ReasonWaitingForHost, Message: "waiting until the host has finished other work"}}
}

// turns counts the resources that steps have, and knows which objects wait for one, the earliest first.
type turns struct {
	taken   map[resource]int
	waiting []waiter
}

type waiter struct {
	object *state
	wants  resource
}

// take takes all of the resources, or else returns the first of which none is left.
func (t *turns) take(resources []resource) (lacking resource, ok bool) {
	for _, r := range resources {
		if t.taken[r] >= r.limit {
			return r, false
		}
	}
	for _, r := range resources {
		t.taken[r]++
	}
	return resource{}, true
}

// lacksPlace reports whether a step would have to wait for a place on its host.
func (t *turns) lacksPlace(resources []resource) bool {
	return slices.ContainsFunc(resources, func(r resource) bool { return r.isPlace() && t.taken[r] >= r.limit })
}

// release returns resources.
func (t *turns) release(resources []resource) {
	for _, r := range resources {
		if t.taken[r]--; t.taken[r] == 0 {
			delete(t.taken, r)
		}
	}
	t.wakeNext()
}

// await replaces what an object waits for. It keeps its place for what it waited for before.
func (t *turns) await(object *state, wants []resource) {
	t.waiting = slices.DeleteFunc(t.waiting, func(w waiter) bool { return w.object == object && !slices.Contains(wants, w.wants) })
	for _, r := range wants {
		if w := (waiter{object, r}); !slices.Contains(t.waiting, w) {
			t.waiting = append(t.waiting, w)
		}
	}
}

// leave ends all waits of an object.
func (t *turns) leave(object *state) { t.await(object, nil) }

// wakeNext wakes as many objects as can have what they wait for. One whose round runs cannot take it now.
func (t *turns) wakeNext() {
	offered := map[resource]int{}
	for _, w := range t.waiting {
		if w.object.round == nil && t.taken[w.wants]+offered[w.wants] < w.wants.limit {
			offered[w.wants]++
			w.object.wake()
		}
	}
}

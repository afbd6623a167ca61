// Package gate is the only way by which the manager changes anything on hosts or in VMs.
//
// A controller hands over the steps that it has decided on. The gate checks each step against the objects that own what it touches
// (checks.go), takes its locks and its place on the host (turns.go), and runs it outside the controller's workers (round.go). The agents of
// the manager refuse every change that does not come from here (guard.go).
//
// An object has one round of steps at a time. A step that cannot run now is not queued: the gate wakes the object, and the controller
// decides again. So every step comes from a decision that was made a moment ago, and after the object's last change was read back.
package gate

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/shard"
	"guestclustering.io/operator/pkg/execute"
	"guestclustering.io/operator/pkg/guestpool"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/hyperv"
)

// Gate has what the objects of all kinds share. It is safe for concurrent use.
type Gate struct {
	client client.Client
	guests *guestpool.Pool
	clock  clock.PassiveClock

	// mu guards turns, and the state of every entrance.
	mu    sync.Mutex
	turns turns
	// running counts the rounds and readings. None starts once stopped is set.
	running sync.WaitGroup
	stopped bool
}

// New returns a gate. It reads objects with c, and reaches members through guests, which may be nil if no step runs in a member.
func New(c client.Client, guests *guestpool.Pool, clock clock.PassiveClock) *Gate {
	return &Gate{client: c, guests: guests, clock: clock, turns: turns{taken: map[resource]int{}}}
}

// Start waits until ctx ends, and then for the steps that run. A manager that runs it keeps its Lease until they have ended.
func (g *Gate) Start(ctx context.Context) error {
	<-ctx.Done()
	g.mu.Lock()
	g.stopped = true
	g.mu.Unlock()
	g.running.Wait()
	return nil
}

// background runs work outside the controller's workers, unless the manager stops. The manager keeps the host cluster's Lease until the
// work has ended. The caller holds the lock.
func (g *Gate) background(ctx context.Context, work func()) {
	if !g.stopped {
		done := shard.Keep(ctx)
		g.running.Go(func() {
			defer done()
			work()
		})
	}
}

// Hosts is the host cluster of an object.
type Hosts struct {
	Object  *v1alpha1.HostCluster
	Cluster *hostpool.Cluster
	// Stamp is the one that the object has on these hosts.
	Stamp hyperv.Stamp
}

// Entrance takes the steps of one controller. Calls for the same object must not overlap, which a controller guarantees.
type Entrance struct {
	*Gate
	backOff *execute.Executor

	queue   priorityqueue.PriorityQueue[reconcile.Request]
	objects map[client.ObjectKey]*state
}

// Entrance returns the entrance for a controller. The executor has the back-off of its steps, and logs and counts them.
func (g *Gate) Entrance(backOff *execute.Executor) *Entrance {
	return &Entrance{Gate: g, backOff: backOff, objects: map[client.ObjectKey]*state{}}
}

// Source wakes an object when its steps or readings have ended, or when it is its turn.
func (e *Entrance) Source() source.Source {
	return source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		e.mu.Lock()
		defer e.mu.Unlock()
		var ok bool
		if e.queue, ok = queue.(priorityqueue.PriorityQueue[reconcile.Request]); !ok {
			return fmt.Errorf("the controller's queue is a %T, which has no priorities", queue)
		}
		return nil
	})
}

// state is what the gate knows about one object.
type state struct {
	uid types.UID
	// wake reconciles the object. The caller holds the lock.
	wake func()
	// round runs now, or is nil. ended is the last one, until the status has its results.
	round, ended *Round
	// held is why the last decision's steps did not run, by their keys.
	held map[string]hold
	// reading runs now, or is nil. read has ended, and is for the next decision.
	reading, read *reading
}

// UsualPriority is that of a reconcile in its controller's queue.
const UsualPriority = 0

// priority lets an object with a new reading pass the others. Behind a thousand of them, its reading would be too old every time.
func (s *state) priority() int {
	if s.read != nil {
		return UsualPriority + 1
	}
	return UsualPriority
}

// stateOf returns the state of an object. The caller holds the lock.
func (e *Entrance) stateOf(obj client.Object) *state {
	key := client.ObjectKeyFromObject(obj)
	if e.objects[key] == nil {
		s := &state{uid: obj.GetUID()}
		s.wake = func() {
			if e.queue != nil {
				e.queue.AddWithOpts(priorityqueue.AddOpts{Priority: new(s.priority())}, reconcile.Request{NamespacedName: key})
			}
		}
		e.objects[key] = s
	}
	return e.objects[key]
}

// Replaces reports whether the gate knows another object of the same name, which the caller must forget.
func (e *Entrance) Replaces(obj client.Object) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	s, known := e.objects[client.ObjectKeyFromObject(obj)]
	return known && s.uid != obj.GetUID()
}

// Forget drops everything about an object that no longer exists. Calls of its steps that have not started do not start.
func (e *Entrance) Forget(key client.ObjectKey) {
	e.mu.Lock()
	defer e.mu.Unlock()
	s, known := e.objects[key]
	if !known {
		return
	}
	if s.round != nil {
		s.round.cancel()
	}
	e.turns.leave(s)
	e.turns.wakeNext()
	e.backOff.Forget(key.String())
	delete(e.objects, key)
}

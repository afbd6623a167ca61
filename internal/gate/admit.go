package gate

import (
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/difference"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/pkg/status"
)

// heldFor is how long the gate holds a step before it checks again, unless something wakes the object earlier.
const heldFor = 30 * time.Second

// Request has the steps of one decision.
type Request struct {
	Object client.Object
	Hosts  Hosts
	// Steps are all planned steps, also those that failed before.
	Steps []plan.Step
	// Plan lists the differences that the steps of a guest cluster work on. It is stored before they start.
	Plan *v1alpha1.PlanStatus
	// Maintenance is what others do on a guest cluster, which its stored status may lack.
	Maintenance []v1alpha1.MaintenanceStatus
	// Read are the readings that the decision was made with.
	Read step.Reading
	// Events gets the events for what the steps delete.
	Events events.EventRecorder
}

// Answer is what the gate does with a request.
type Answer struct {
	// Round has the steps that may run, or is nil. The caller must start or drop it.
	Round *Round
	// Needs are the readings that steps lack. The caller takes them and decides again.
	Needs step.Reading
	// HoldsDiffer is whether the gate holds other steps than Progress said.
	HoldsDiffer bool
	// After is when to ask again, or 0.
	After time.Duration
}

// admitted is a step that has passed the checks, with what it needs to run.
type admitted struct {
	plan.Step
	touched   []*v1alpha1.GuestCluster
	resources []resource
}

// Admit checks the steps of an object whose round has ended, and reserves the locks and places of those that may run.
func (e *Entrance) Admit(ctx context.Context, r Request) (Answer, error) {
	due, backOff := e.backOff.Due(client.ObjectKeyFromObject(r.Object).String(), r.Object.GetGeneration(), r.Steps)
	guestClusters, err := e.touchable(ctx, r)
	if err != nil {
		return Answer{}, err
	}
	observed, err := e.observedDisks(ctx, r)
	if err != nil {
		return Answer{}, err
	}
	// With the lock, no migration starts and ends unseen between the snapshot and the reservation.
	e.mu.Lock()
	defer e.mu.Unlock()
	allowed, held := check(r, guestClusters, observed, e.clock.Now())
	allowed = slices.DeleteFunc(allowed, func(a admitted) bool {
		return !slices.ContainsFunc(due, func(s plan.Step) bool { return s.Key == a.Key })
	})
	if needs := e.needs(r, allowed); !r.Read.Has(needs) {
		// The stamps would otherwise age during the other readings.
		return Answer{Needs: needs | r.Read | step.Stamps, After: backOff.RetryAfter}, nil
	}
	answer := e.reserve(r, allowed, held)
	answer.After = status.Soonest(answer.After, backOff.RetryAfter)
	return answer, nil
}

// needs returns the readings that must precede steps. There are none while all of them wait for a place: the readings would be old by then.
func (e *Entrance) needs(r Request, allowed []admitted) (needs step.Reading) {
	if !slices.ContainsFunc(allowed, func(a admitted) bool { return !e.turns.lacksPlace(a.resources) }) {
		return 0
	}
	for _, s := range allowed {
		needs |= s.Needs | readingOfMaintenance(r.Object, s.Step)
	}
	if !r.Hosts.Cluster.HasFreshStamps() {
		needs |= step.Stamps
	}
	return needs
}

// readingOfMaintenance returns the reading that shows whether others have begun to patch a failover cluster since the last poll, if clients would
// notice a step.
func readingOfMaintenance(actor client.Object, s plan.Step) step.Reading {
	gc, isOwn := actor.(*v1alpha1.GuestCluster)
	if isOwn && s.Impact > step.None && !s.Recovers && gc.Status.FailoverCluster != nil && gc.DeletionTimestamp.IsZero() {
		return step.Members
	}
	return 0
}

// check returns the steps that pass the checks, and why the others do not.
func check(r Request, guestClusters []v1alpha1.GuestCluster, observed []observedDisk, now time.Time) (allowed []admitted, held map[string]hold) {
	held = map[string]hold{}
	if len(r.Steps) == 0 {
		return nil, held
	}
	f := facts{actor: r.Object, stamp: r.Hosts.Stamp, hostCluster: r.Hosts.Object, guestClusters: guestClusters, observed: observed, isPermitted: permission(r, now), now: now}
	f.seen, _ = r.Hosts.Cluster.Snapshot()
	for _, s := range r.Steps {
		touched, h := f.check(s)
		if h != nil {
			held[s.Key] = *h
			continue
		}
		allowed = append(allowed, admitted{Step: s, touched: touched, resources: resourcesFor(r, s, touched)})
	}
	return allowed, held
}

// permission returns whether approvals and windows let a step run. Only a guest cluster has them: the steps of the other kinds interrupt no
// clients, and a disk is deleted only when no VM has it.
func permission(r Request, now time.Time) func(plan.Step) bool {
	if gc, ok := r.Object.(*v1alpha1.GuestCluster); ok {
		return difference.Permits(gc, r.Plan, now)
	}
	return func(plan.Step) bool { return true }
}

// resourcesFor returns the locks and places that a step needs. The deletion of a guest cluster is one act, whose steps run side by side.
func resourcesFor(r Request, s plan.Step, touched []*v1alpha1.GuestCluster) []resource {
	var out []resource
	if s.Kind == step.Migrate {
		out = append(out, migrationLock(r.Hosts.Cluster))
	}
	for _, gc := range touched {
		// Conversions start one after the other, so that each counts the space that the earlier ones need.
		if s.Kind == step.Migrate || s.Kind == step.ConvertDisk || s.Impact > step.None && gc.DeletionTimestamp.IsZero() {
			out = append(out, disruptionLock(gc))
		}
	}
	_, host := r.Hosts.Cluster.Locate(s.Batch.Target)
	if s.Batch.Has(hostagent.TakesLong) {
		out = append(out, placeOn(r.Hosts.Cluster, host, longStepsPerHost))
	}
	return append(out, placeOn(r.Hosts.Cluster, host, stepsPerHost))
}

// reserve makes a round of the steps whose locks and places are free. The caller holds the lock.
func (e *Entrance) reserve(r Request, allowed []admitted, held map[string]hold) Answer {
	s := e.stateOf(r.Object)
	round := &Round{entrance: e, state: s, object: r.Object, hosts: r.Hosts.Cluster, since: e.clock.Now(), cancel: func() {}}
	round.deletions = deletionLog{recorder: r.Events, object: r.Object, hosts: r.Hosts.Object}
	var wants []resource
	for _, a := range allowed {
		lacking, ok := e.turns.take(a.resources)
		switch {
		case ok:
			round.steps = append(round.steps, a)
		case !slices.ContainsFunc(round.steps, func(own admitted) bool { return slices.Contains(own.resources, lacking) }):
			// A step that only follows one of this round needs no explanation.
			held[a.Key], wants = hold(lacking.busy), append(wants, lacking)
		}
	}
	waits := waitsOf(held)
	answer := Answer{HoldsDiffer: !maps.Equal(waits, waitsOf(s.held))}
	if len(waits) > 0 {
		answer.After = heldFor
	}
	if s.held = held; len(round.steps) > 0 {
		answer.Round, s.round = round, round
	}
	e.turns.await(s, wants)
	e.turns.wakeNext()
	return answer
}

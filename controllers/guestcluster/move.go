package guestcluster

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/execute"
	"guestclustering.io/operator/pkg/plan"
)

// moveDelay is how often to look at a role that is moving.
const moveDelay = 2 * time.Second

// moveLimit is how long the operator looks that often. Windows fails a role that takes longer.
const moveLimit = 5 * time.Minute

// moveRequested selects new requests to move a role. An annotation does not change an object's generation.
var moveRequested = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return e.ObjectOld.GetAnnotations()[v1alpha1.AnnotationMoveRole] != e.ObjectNew.GetAnnotations()[v1alpha1.AnnotationMoveRole]
}}

// followMove plans again with a new reading of the members while someone waits for a role to move.
func (r *Reconciler) followMove(ctx context.Context, key string, w *work) {
	if w.Clustering.Clustered && !w.due.slowMove && w.Source.Move().Open() && r.Guests.Refresh(ctx, key) == nil {
		r.plan(w)
	}
}

// followsMoveIn returns when to look again at a role that is moving, or 0.
func (w *work) followsMoveIn() time.Duration {
	if w.Clustering.Move.State == v1alpha1.RoleMoveMoving && !w.due.slowMove {
		return moveDelay
	}
	return 0
}

func isMoving(gc *v1alpha1.GuestCluster) bool {
	c := gc.Status.FailoverCluster
	return c != nil && c.RoleMove != nil && c.RoleMove.State == v1alpha1.RoleMoveMoving
}

// noteMove records that a role was moved on request. If the failover cluster refused that, only the request has failed, not the guest cluster.
func (w *work) noteMove() {
	key := w.Clustering.Move.Key()
	isMove := func(s plan.Step) bool { return s.Key == key }
	w.MoveSent = slices.ContainsFunc(w.Outcome.Done(v1alpha1.ReasonFailingOver), isMove)
	w.Outcome.Failures = slices.DeleteFunc(w.Outcome.Failures, func(f execute.Failure) bool {
		_, blocks := execute.Outcome{Failures: []execute.Failure{f}}.Verdicts()
		if !isMove(f.Step) || len(blocks) == 0 {
			return false
		}
		w.MoveFailure = blocks[0].Message
		return true
	})
}

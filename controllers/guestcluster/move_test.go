package guestcluster

import (
	"testing"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/desired"
	"guestclustering.io/operator/pkg/execute"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/pkg/plan/failover"
	"guestclustering.io/operator/pkg/report"
)

// If Windows refuses to move a role, only the request has failed. After a lost answer, the operator tries again.
func TestResultOfAMove(t *testing.T) {
	move := failover.Move{Request: "FS"}
	step := plan.Step{Key: move.Key(), Reason: v1alpha1.ReasonFailingOver, Describe: "move role FS", Batch: hostagent.Batch{Target: hostagent.Target{VM: "a"}}}
	refused := &hostagent.CallError{Message: "no"}
	tests := map[string]struct {
		err      error
		class    hostagent.Class
		sent     bool
		failure  string
		failures int
	}{
		"done":    {sent: true},
		"refused": {err: refused, class: hostagent.Forbidden, failure: "move role FS: " + refused.Error()},
		"lost":    {err: &hostagent.Error{Class: hostagent.OutcomeUnknown}, class: hostagent.OutcomeUnknown, failures: 1},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			w := &work{Input: report.Input{Source: &desired.Source{}, Clustering: failover.Clustering{Move: move}, Outcome: execute.Outcome{Ran: []plan.Step{step}}}}
			if test.err != nil {
				w.Outcome.Failures = []execute.Failure{{Step: step, Class: test.class, Err: test.err}}
			}
			w.noteMove()
			if w.MoveSent != test.sent || w.MoveFailure != test.failure || len(w.Outcome.Failures) != test.failures {
				t.Errorf("sent: %t, failure: %q, failures left: %v", w.MoveSent, w.MoveFailure, w.Outcome.Failures)
			}
		})
	}
}

package convergence_test

import (
	"maps"
	"slices"
	"testing"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/plan"
)

// Each cmdlet of a poll returns nothing and no error: for a while on one host, and in single calls. The operator concludes nothing from that.
func TestEmptyAnswersChangeNothing(t *testing.T) {
	onNewSite(t, func(t *testing.T, s *site) {
		if left, err := s.settle(t.Context()); err != nil || !left.Empty() {
			t.Fatalf("these steps are left:\n%s\n%v", show(left), err)
		}
		for cmdlet, calls := range s.polledCmdlets(t) {
			for _, h := range s.world.State().Hosts {
				s.expectNoConclusion(t, hypervsim.Fault{Cmdlet: cmdlet, Kind: hypervsim.Empty, Host: h.Name})
			}
			for skip := range calls {
				s.expectNoConclusion(t, hypervsim.Fault{Cmdlet: cmdlet, Kind: hypervsim.Empty, Skip: skip, Count: 1})
			}
		}
	})
}

// polledCmdlets counts the calls of one poll by cmdlet.
func (s *site) polledCmdlets(t *testing.T) map[string]int {
	t.Helper()
	before := s.world.Journal(0)
	_, _ = s.turn(t.Context())
	calls := map[string]int{}
	for _, e := range s.world.Journal(before[len(before)-1].Seq) {
		if e.Call != nil {
			calls[e.Call.Cmdlet]++
		}
	}
	if calls["Get-VMHardDiskDrive"] == 0 {
		t.Fatalf("a poll calls only %v", slices.Sorted(maps.Keys(calls)))
	}
	return calls
}

// expectNoConclusion checks that the operator at most waits for a better answer during a fault.
func (s *site) expectNoConclusion(t *testing.T, f hypervsim.Fault) {
	t.Helper()
	if _, err := s.world.AddFault(f); err != nil {
		t.Fatal(err)
	}
	needsOff := func(w plan.Wait) bool { return w.Reason == v1alpha1.ReasonWaitingForPowerOff }
	for range 2 {
		if p, _ := s.turn(t.Context()); len(p.Steps) > 0 || len(p.Blocks) > 0 || slices.ContainsFunc(p.Waits, needsOff) {
			t.Fatalf("with an empty answer of %s (host %q, skip %d), the plan is:\n%s", f.Cmdlet, f.Host, f.Skip, show(p))
		}
	}
	s.heal()
	if left, err := s.settle(t.Context()); err != nil || !left.Empty() {
		t.Fatalf("after an empty answer of %s, these steps are left:\n%s\n%v", f.Cmdlet, show(left), err)
	}
}

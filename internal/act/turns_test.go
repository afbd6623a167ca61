package act

import (
	"slices"
	"testing"
)

// An act that waits has no turn, so only the waits for unfinished acts could form a circle.
func TestNoTwoActsWaitForEachOther(t *testing.T) {
	var follow func(path []Name)
	follow = func(path []Name) {
		for _, w := range waits {
			switch {
			case w.waiter != path[len(path)-1] || w.from != Unfinished:
			case slices.Contains(path, w.other):
				t.Errorf("%v waits for %s", path, w.other)
			default:
				follow(append(slices.Clip(path), w.other))
			}
		}
	}
	for _, w := range waits {
		follow([]Name{w.waiter})
	}
}

func TestWhoWaits(t *testing.T) {
	turn, stuck, unfinished := Claim{Stage: Turn, Until: "it ends"}, Claim{Stage: Turn, Stuck: true, Until: "it ends"}, Claim{Stage: Unfinished, Until: "it ends"}
	for name, tc := range map[string]struct {
		waiter, other Name
		claim         Claim
		member        standing
		want          bool
	}{
		"a stop waits for a turn":                              {Power, Restart, turn, 0, true},
		"a stop ends a turn that is stuck":                     {Power, Restart, stuck, 0, false},
		"a stop does not wait for a new VM":                    {Power, Replace, unfinished, 0, false},
		"a member that serves waits for its replacement":       {Replace, Restart, turn, 0, true},
		"a member that does not return can be replaced":        {Replace, Restart, turn, idle, false},
		"a silent member that a removal needs can be replaced": {Replace, Leave, unfinished, unreliable, false},
		"but not while another member is leaving":              {Replace, Leave, turn, unreliable, true},
		"a restart waits for a change that is stuck":           {Restart, Renumber, stuck, 0, true},
		"a move waits for no act":                              {Move, Restart, turn, 0, false},
		"no one waits for an idle act":                         {Restart, Replace, Claim{}, 0, false},
	} {
		v := View{claims: map[Name]Claim{tc.other: tc.claim}}
		if got := v.awaits(tc.waiter, tc.member) != ""; got != tc.want {
			t.Errorf("%s: waits: %t", name, got)
		}
	}
}

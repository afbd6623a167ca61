package convergence_test

import (
	"slices"
	"testing"

	"guestclustering.io/operator/pkg/hypervsim"
)

// Members get the rights that a backup of their VHD Sets needs. If Windows refuses that, they still get their disks.
func TestFactsOfBackups(t *testing.T) {
	t.Run("vhd-set-backup", func(t *testing.T) {
		for refused, want := range map[bool]bool{false: true, true: false} {
			onNewSite(t, func(t *testing.T, s *site) {
				if refused {
					if _, err := s.world.AddFault(hypervsim.Fault{Cmdlet: "Grant-StampedFolderAccess", Kind: hypervsim.Error}); err != nil {
						t.Fatal(err)
					}
				}
				if got := s.isBackedUp(t); got != want {
					t.Errorf("rights are refused: %t; the disk is backed up: %t", refused, got)
				}
			})
		}
	})
}

// isBackedUp creates the guest cluster and backs up a member. The operator must not react to the backup.
func (s *site) isBackedUp(t *testing.T) bool {
	t.Helper()
	if left, err := s.settle(t.Context()); err != nil || !left.Empty() {
		t.Fatalf("these steps are left:\n%s\n%v", show(left), err)
	}
	if err := s.world.BackUp(s.record.ids()[0]); err != nil {
		t.Fatal(err)
	}
	for range 15 {
		if p, err := s.turn(t.Context()); err != nil || !p.Empty() {
			t.Fatalf("during a backup, the plan is:\n%s\n%v", show(p), err)
		}
	}
	if err := s.inspect(); err != nil {
		t.Error(err)
	}
	return slices.ContainsFunc(s.world.Journal(0), func(e hypervsim.Entry) bool { return e.Effect == "backed up "+s.record.disks[0].Path })
}

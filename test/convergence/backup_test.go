package convergence_test

import (
	"slices"
	"testing"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
)

// Members get the rights that a backup of their VHD Sets needs, even if their creation is interrupted. If Windows refuses that, they still
// get their disks.
func TestFactsOfBackups(t *testing.T) {
	const grant = "Grant-StampedFolderAccess"
	t.Run("vhd-set-backup", func(t *testing.T) {
		for name, tc := range map[string]struct {
			fault hypervsim.Fault
			want  bool
		}{
			"granted":     {hypervsim.Fault{Cmdlet: grant, Kind: hypervsim.Delay}, true},
			"interrupted": {hypervsim.Fault{Cmdlet: grant, Kind: hypervsim.DropBefore, Count: 1}, true},
			"refused":     {hypervsim.Fault{Cmdlet: grant, Kind: hypervsim.Error, Error: hostagent.CallError{Category: "PermissionDenied"}}, false},
		} {
			onNewSite(t, func(t *testing.T, s *site) {
				if _, err := s.world.AddFault(tc.fault); err != nil {
					t.Fatal(err)
				}
				if got := s.isBackedUp(t); got != tc.want {
					t.Errorf("%s: the disk is backed up: %t", name, got)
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

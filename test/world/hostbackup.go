package world

import (
	"slices"
	"time"

	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

// Collections is the folder in which a host cluster that is prepared for backups keeps its collections of VMs.
const Collections = Pool + `\Collections`

// ForBackups prepares the host cluster for backups of VHD Sets.
func ForBackups() Option {
	return WithModel(func(m *hypervsim.Model) { m.ConfigStoreRootPath = Collections })
}

// HostBackup says that a guest cluster is backed up on the hosts.
func HostBackup(gc *v1alpha1.GuestCluster) {
	gc.Spec.Backup = &v1alpha1.Backup{Type: v1alpha1.BackupOnHosts}
}

// BeginsBackup takes the checkpoint of all members, like backup software on the hosts. The function that it returns ends the backup.
func (w *World) BeginsBackup(gc *v1alpha1.GuestCluster) (end func() error, err error) {
	w.T.Helper()
	w.Expect(w.Read(gc)).To(Succeed())
	var vms []string
	for _, m := range gc.Status.Members {
		vms = append(vms, m.VMID)
	}
	return func() error {
		// Someone may have removed a VM meanwhile.
		exists := func(id string) bool {
			return slices.ContainsFunc(w.Hosts.State().Machines, func(vm hypervsim.VMState) bool { return vm.ID == id })
		}
		return w.Hosts.EndBackup(vms[max(0, slices.IndexFunc(vms, exists))])
	}, w.Hosts.BeginBackup(vms...)
}

// BacksUp backs up a whole guest cluster on the hosts for some time, and waits for the merge. It returns why the backup has failed.
func (w *World) BacksUp(gc *v1alpha1.GuestCluster, takes time.Duration) error {
	w.T.Helper()
	end, err := w.BeginsBackup(gc)
	if err != nil {
		return err
	}
	w.Pass(takes)
	defer w.Pass(time.Minute)
	return end()
}

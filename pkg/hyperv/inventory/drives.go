package inventory

import (
	"cmp"
	"fmt"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// Drives returns a batch that reads all VMs of a host and their drives. Polls read only the drives of the operator's own VMs.
func Drives(host string) hostagent.Batch {
	machines := cmdlet.Machines("machines")
	machines.Select = append(machines.Select, ownDrives)
	return read(host, machines, cmdlet.Drives("drives", []string{"machines"}), cmdlet.Adapters("adapters"))
}

// DecodeDrives decodes the answer to Drives. The configuration of the VMs contains only their drives.
func DecodeDrives(host string, results hostagent.Results) ([]hyperv.Machine, error) {
	if err := cmp.Or(results.Need("machines"), machinesConfirmed(results)); err != nil {
		return nil, fmt.Errorf("reading the VMs of host %s: %w", host, err)
	}
	h := hyperv.Host{Name: host}
	addMachines(&h, results)
	if len(h.Machines) == 0 {
		// Without any VM, the second call fails.
		return nil, nil
	}
	if err := cmp.Or(results.Need("drives"), drivesConfirmed(results, results.ByID("machines").Values)); err != nil {
		return nil, fmt.Errorf("reading the drives on host %s: %w", host, err)
	}
	of := map[string]*hyperv.Configuration{}
	for i := range h.Machines {
		c := &hyperv.Configuration{}
		h.Machines[i].Configuration, of[hyperv.Key(h.Machines[i].ID)] = c, c
	}
	for _, o := range results.ByID("drives").Values {
		if c := of[hyperv.Key(o.Text("VMId"))]; c != nil {
			c.Drives = append(c.Drives, drive(o))
		}
	}
	return h.Machines, nil
}

func drive(o hostagent.Object) hyperv.Drive {
	return hyperv.Drive{
		Path: hyperv.CleanPath(o.Text("Path")), ControllerType: o.Text("ControllerType"), Controller: int32(o.Int("ControllerNumber")),
		Location: int32(o.Int("ControllerLocation")), PersistentReservations: o.Bool("SupportPersistentReservations"),
	}
}

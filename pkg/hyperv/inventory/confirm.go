package inventory

import (
	"cmp"
	"fmt"
	"slices"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
)

// ErrContradiction means that one answer of a host is empty, although another one shows that it cannot be.
var ErrContradiction = fmt.Errorf("%w: its answers contradict each other", hostagent.Protocol)

// With these properties, a VM lists its own devices. They show whether an empty answer of the cmdlet for those devices is true.
const (
	ownDrives    = "HardDrives"
	ownDVDDrives = "DVDDrives"
	ownAdapters  = "NetworkAdapters"
)

// confirmed returns an error if a call succeeded without rows, although it must have some.
func confirmed(r hostagent.Result, mustHaveRows bool, contradiction string) error {
	if r.State == hostagent.Done && len(r.Values) == 0 && mustHaveRows {
		return contradicts(contradiction)
	}
	return nil
}

func contradicts(contradiction string) error {
	return fmt.Errorf("%w: it returns %s", ErrContradiction, contradiction)
}

// hostConfirmed checks the empty answers to HostState.
func hostConfirmed(results hostagent.Results) error {
	hasSwitches := slices.ContainsFunc(results.ByID("adapters").Values, isOnSwitchOfHost)
	return cmp.Or(machinesConfirmed(results),
		confirmed(results.ByID("switches"), hasSwitches, "its own network adapters on virtual switches, but no switches"),
		confirmed(results.ByID("files"), true, "neither the files that it was asked for, nor an error"))
}

func machinesConfirmed(results hostagent.Results) error {
	return confirmed(results.ByID("machines"), slices.ContainsFunc(results.ByID("adapters").Values, isOfMachine), "network adapters of VMs, but no VMs")
}

// devicesConfirmed checks the empty answers to Configurations, and the adapters that the host returned before.
func devicesConfirmed(h *hyperv.Host, results hostagent.Results) error {
	machines := configured(results)
	if anyLists(machines, ownAdapters) && !slices.ContainsFunc(h.Machines, func(vm hyperv.Machine) bool { return len(vm.Adapters) > 0 }) {
		return contradicts("VMs with network adapters, but no adapters")
	}
	isSCSI := func(drive hostagent.Object) bool { return drive.Text("ControllerType") == "SCSI" }
	return cmp.Or(drivesConfirmed(results, machines),
		confirmed(results.ByID("dvdDrives"), anyLists(machines, ownDVDDrives), "VMs with DVD drives, but no DVD drives"),
		confirmed(results.ByID("controllers"), slices.ContainsFunc(results.ByID("drives").Values, isSCSI), "SCSI drives, but no controllers"),
		confirmed(results.ByID("addresses"), anyLists(machines, ownAdapters), "VMs with network adapters, but no adapters"),
		confirmed(results.ByID(hyperv.ProcessorSettings.Reader), true, "VMs, but no processors"))
}

func drivesConfirmed(results hostagent.Results, machines []hostagent.Object) error {
	return confirmed(results.ByID("drives"), anyLists(machines, ownDrives), "VMs with disks, but no drives")
}

// anyLists reports whether any of the VMs lists a device in a property.
func anyLists(machines []hostagent.Object, property string) bool {
	return slices.ContainsFunc(machines, func(vm hostagent.Object) bool { return len(vm.Texts(property)) > 0 })
}

// isOnSwitchOfHost reports whether an adapter belongs to the host itself. Unlike the adapter of a VM, it cannot outlive its switch.
func isOnSwitchOfHost(adapter hostagent.Object) bool {
	return adapter.Bool("IsManagementOs") && adapter.Text("SwitchName") != ""
}

func isOfMachine(adapter hostagent.Object) bool {
	return hyperv.MachineID(adapter.Text("VMId")) != "" && !adapter.Bool("IsManagementOs")
}

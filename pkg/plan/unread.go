package plan

import (
	"fmt"
	"slices"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/pkg/hyperv"
)

// cannotRead is the message of a step that waits for something unknown. It leaves out the error of the host, which can name VMs of other
// namespaces.
func cannotRead(what string) string {
	return "the operator cannot read " + what + "; condition Connected of the HostCluster has the cause"
}

// awaits waits for the first of these facts of a VM, a host or the host cluster that is unknown, and reports whether there is one.
func (p *Plan) awaits(of string, unread hyperv.Unread, facts ...hyperv.Fact) bool {
	fact := unread.First(facts...)
	if fact != "" {
		p.waitOnce(v1alpha1.ReasonObservationIncomplete, cannotRead(fmt.Sprintf("%s of %s", fact, of)))
	}
	return fact != ""
}

// awaits waits for facts of the VM that are unknown, and reports whether there are any.
func (r *repair) awaits(facts ...hyperv.Fact) bool {
	unknown := r.plan.awaits(r.m.Name, r.vm.Unread, facts...)
	r.unchecked = r.unchecked || unknown
	return unknown
}

// awaitsHost does the same for facts of the VM's host.
func (r *repair) awaitsHost(facts ...hyperv.Fact) bool {
	unknown := r.plan.awaits(r.host.Name, r.host.Unread, facts...)
	r.unchecked = r.unchecked || unknown
	return unknown
}

// awaitAdapter waits for an adapter that cannot be read.
func (r *repair) awaitAdapter(name string) {
	r.unchecked = true
	r.plan.waitOnce(v1alpha1.ReasonObservationIncomplete, cannotRead(fmt.Sprintf("adapter %s of %s", name, r.m.Name)))
}

// volumeOf returns the volume of a pool. Without one, it waits or blocks, and returns nil.
func volumeOf(p *Plan, pool string, seen *hyperv.Snapshot) *hyperv.Volume {
	volume, ok := seen.Volume(pool)
	if !ok && !p.awaits("the host cluster", seen.Unread, hyperv.FactVolumes) {
		p.block(v1alpha1.ReasonPoolMissing, fmt.Sprintf("storage pool %s is not on a cluster shared volume of the host cluster", pool))
	}
	return volume
}

// awaitsForCreation waits for what the batch that creates a VM depends on, besides its host.
func awaitsForCreation(p *Plan, m Member, seen *hyperv.Snapshot) bool {
	for _, d := range m.Disks {
		if _, presence := seen.Folder(d.Folder); presence == hyperv.Unknown && !d.Leaving {
			p.wait(v1alpha1.ReasonObservationIncomplete, "the operator cannot read folder "+d.Folder)
			return true
		}
	}
	return p.awaits("the host cluster", seen.Unread, hyperv.FactFunctionalLevel, hyperv.FactRoles)
}

// unreadForPlacement returns which fact is unknown that a host needs to get a VM, or "". The values of an earlier poll count for those
// that do not change.
func unreadForPlacement(h *hyperv.Host, need requirement) hyperv.Fact {
	switch {
	case h.Build == 0 && h.Unread.Has(hyperv.FactBuild):
		return hyperv.FactBuild
	case lacksVersions(h):
		return hyperv.FactVersions
	case slices.ContainsFunc(need.switches, func(s string) bool { return !spelling.ContainsFold(h.Switches, s) }):
		return h.Unread.First(hyperv.FactFreeMemory, hyperv.FactSwitches)
	default:
		return h.Unread.First(hyperv.FactFreeMemory)
	}
}

func lacksVersions(h *hyperv.Host) bool {
	return len(h.SupportedVersions) == 0 && h.Unread.Has(hyperv.FactVersions)
}

// unreadForMove returns what is unknown that the choice of a target for a VM depends on, or "".
func unreadForMove(vm *hyperv.Machine, name string, seen *hyperv.Snapshot) string {
	fact := vm.Unread.First(hyperv.FactHeartbeat, hyperv.FactVersion, hyperv.FactMemory, hyperv.FactAdapters)
	switch {
	case fact != "":
		return fmt.Sprintf("%s of %s", fact, name)
	case slices.ContainsFunc(vm.Adapters, func(a hyperv.Adapter) bool { return a.SwitchUnread != nil }):
		return fmt.Sprintf("%s of %s", hyperv.FactAdapters, name)
	case slices.ContainsFunc(seen.Groups, func(g hyperv.Group) bool { return g.Unread != nil }):
		// Such a role may have an anti-affinity rule against the VM.
		return fmt.Sprintf("%s of the host cluster", hyperv.FactRoles)
	default:
		return ""
	}
}

// hasUnreadState reports whether a host shows a VM, but not its state.
func hasUnreadState(id string, seen *hyperv.Snapshot) bool {
	return slices.ContainsFunc(seen.Hosts, func(h hyperv.Host) bool {
		return slices.ContainsFunc(h.Machines, func(vm hyperv.Machine) bool {
			return vm.Unread.Has(hyperv.FactState) && hyperv.Key(vm.ID) == hyperv.Key(id)
		})
	})
}

// hasUnreadRole reports whether a VM has a role that cannot be read.
func hasUnreadRole(id string, seen *hyperv.Snapshot) bool {
	return id != "" && slices.ContainsFunc(seen.Groups, func(g hyperv.Group) bool { return g.Unread != nil && hyperv.Key(g.VMID) == hyperv.Key(id) })
}

// unreadDrives says which VMs have drives that the snapshot does not show although their hosts answered, or returns "".
func unreadDrives(seen *hyperv.Snapshot) string {
	for _, h := range seen.Hosts {
		if slices.ContainsFunc(h.Machines, func(vm hyperv.Machine) bool { return vm.Unread.Has(hyperv.FactDrives) }) {
			return "the drives of a VM on " + h.Name
		}
	}
	return seen.Unlisted()
}

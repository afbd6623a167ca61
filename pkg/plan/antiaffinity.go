package plan

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// AntiAffinityGroup is the desired state of one rule: exactly the roles of these VMs have its class name.
type AntiAffinityGroup struct {
	ClassName string
	Members   []PlacedMember
	// MembersKnown is whether every guest cluster of the rule could be read. The class name is removed from roles only then.
	MembersKnown bool
	Deletion     Deletion
	// Untouchable has the VMs, by hyperv.Key, whose roles must stay as they are for now, with the reason.
	Untouchable map[string]Wait
	// Lost are the IDs of VMs that keep the class name, because a later rule has taken it over.
	Lost []string
}

// PlacedMember is a VM that a rule covers.
type PlacedMember struct {
	GuestCluster, Name string
	VMID               string
	// Recorded is whether the status of the rule has the member already.
	Recorded bool
	// Adopted is whether someone else created the VM. It may have no stamp yet, and is untouchable until then.
	Adopted bool
	// Doomed is whether its guest cluster is being deleted.
	Doomed bool
}

// Violation is a host that runs more than one VM of a rule.
type Violation struct {
	HostName string
	Members  []PlacedMember
}

// ForAntiAffinityGroup plans the class name of one rule. It never changes other class names.
func ForAntiAffinityGroup(want AntiAffinityGroup, seen *hyperv.Snapshot) Plan {
	var p Plan
	if seen == nil || seen.Cluster == nil {
		p.wait(v1alpha1.ReasonHostUnreachable, "the operator has not read the host cluster yet")
		return p
	}
	members := want.Members
	if want.Deletion != NotDeleting {
		members = nil
	}
	var calls []hostagent.Call
	var ids []string
	if want.EarlierClassName(seen) == "" {
		calls, ids = additions(&p, want, members, seen)
	}
	if want.MembersKnown || want.Deletion != NotDeleting {
		removing, from := removals(&p, want, members, seen)
		calls, ids = append(calls, removing...), append(ids, from...)
	}
	if len(calls) > 0 {
		p.step(Step{
			Key: "class-name", Reason: v1alpha1.ReasonRepairing, Describe: "apply class name " + want.ClassName + " to the roles of the members",
			Batch: hostagent.Batch{Logon: hostagent.LogonNetwork, OnError: hostagent.Continue, Calls: calls},
			Kind:  step.SetClassName, Touches: step.Touched{VMs: ids}, Restores: recordedAmong(members, ids),
		})
	}
	return p
}

// EarlierClassName returns a class name that someone else has given to the roles of all members, if these are adopted and none has the rule's own
// name. It keeps them apart just as well, so the rule adds none. A role that cannot be read is no reason to add one.
func (want AntiAffinityGroup) EarlierClassName(seen *hyperv.Snapshot) string {
	var roles []*hyperv.Group
	for _, m := range want.Members {
		g, presence := seen.GroupOf(m.VMID)
		if !m.Adopted || presence == hyperv.Absent || g != nil && slices.Contains(g.ClassNames, want.ClassName) {
			return ""
		}
		if g != nil {
			roles = append(roles, g)
		}
	}
	return commonClassName(roles)
}

func commonClassName(roles []*hyperv.Group) string {
	if len(roles) == 0 {
		return ""
	}
	for _, name := range roles[0].ClassNames {
		if name != "" && !slices.ContainsFunc(roles, func(g *hyperv.Group) bool { return !slices.Contains(g.ClassNames, name) }) {
			return name
		}
	}
	return ""
}

// recordedAmong returns the names of the recorded members that have one of these VMs.
func recordedAmong(members []PlacedMember, vmIDs []string) []string {
	var names []string
	for _, m := range members {
		if m.Recorded && spelling.ContainsFold(vmIDs, m.VMID) {
			names = append(names, m.Name)
		}
	}
	return names
}

// mayChange reports whether the role of a VM may change now, and otherwise says why not.
func (want AntiAffinityGroup) mayChange(p *Plan, id string) bool {
	why, stays := want.Untouchable[hyperv.Key(id)]
	if stays {
		p.Waits = appendOnce(p.Waits, why)
	}
	return !stays
}

// additions adds the class name to the roles of the members that lack it.
func additions(p *Plan, want AntiAffinityGroup, members []PlacedMember, seen *hyperv.Snapshot) (calls []hostagent.Call, vmIDs []string) {
	for i, m := range members {
		g, presence := seen.GroupOf(m.VMID)
		if presence == hyperv.Known && !slices.Contains(g.ClassNames, want.ClassName) && (m.Adopted || ofMember(g.VMID, seen)) && want.mayChange(p, g.VMID) {
			calls = append(calls, cmdlet.AddClassName(fmt.Sprintf("add%d", i), g.VMID, want.ClassName))
			vmIDs = append(vmIDs, g.VMID)
		}
	}
	return calls, vmIDs
}

// removals removes the class name from the roles of the operator's VMs that are not members. A foreign VM keeps it: someone added it to
// keep that VM apart from the members.
func removals(p *Plan, want AntiAffinityGroup, members []PlacedMember, seen *hyperv.Snapshot) (calls []hostagent.Call, vmIDs []string) {
	for i, g := range seen.GroupsWithClassName(want.ClassName) {
		wanted := slices.ContainsFunc(members, func(m PlacedMember) bool { return strings.EqualFold(m.VMID, g.VMID) })
		if wanted || g.VMID == "" || spelling.ContainsFold(want.Lost, g.VMID) {
			continue
		}
		_, presence := seen.LocationOf(g.VMID)
		switch {
		case presence == hyperv.Unknown:
			p.wait(v1alpha1.ReasonObservationIncomplete, fmt.Sprintf("role %s has the class name, but the state of its VM is unknown", g.Name))
		case ofMember(g.VMID, seen) && want.mayChange(p, g.VMID):
			calls = append(calls, cmdlet.RemoveClassName(fmt.Sprintf("remove%d", i), g.VMID, want.ClassName))
			vmIDs = append(vmIDs, g.VMID)
		}
	}
	return calls, vmIDs
}

// ofMember reports whether a VM exists and has the stamp of a member.
func ofMember(id string, seen *hyperv.Snapshot) bool {
	_, presence := seen.LocationOf(id)
	_, isMember := memberOf(id, seen)
	return presence == hyperv.Known && isMember
}

// Violations lists the hosts that run more than one VM of the rule, by host name.
func Violations(want AntiAffinityGroup, seen *hyperv.Snapshot) []Violation {
	byHost := map[string][]PlacedMember{}
	for _, m := range want.Members {
		if vm, presence := seen.Machine(m.VMID); presence == hyperv.Known && m.VMID != "" {
			byHost[vm.HostName] = append(byHost[vm.HostName], m)
		}
	}
	var out []Violation
	for _, host := range slices.Sorted(maps.Keys(byHost)) {
		if together := byHost[host]; len(together) > 1 {
			out = append(out, Violation{HostName: host, Members: together})
		}
	}
	return out
}

package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/pkg/status"
)

func machinesReady(in *Input, s *v1alpha1.GuestClusterStatus, next plan.Wait) status.Fact {
	for _, m := range s.Members {
		if in.isLeaving(m.Name) && !slices.Contains(in.lostNodes(), m.Name) {
			return in.leaves()
		}
		if fact := in.memberReady(m, next); fact.Status != metav1.ConditionTrue {
			fact.Message = in.withLeaving(fact.Message)
			return fact
		}
	}
	if fact, is := in.restarting(); is {
		return fact
	}
	return in.hasNoWork()
}

// hasNoWork reports what is left to do in or on members that all run.
func (in *Input) hasNoWork() status.Fact {
	// With a cluster of the members, the condition Formed reports the steps in them.
	if steps := in.MemberPlan.Steps; !in.Clustering.Clustered && in.Balancing == nil {
		if i := slices.IndexFunc(steps, func(s plan.Step) bool { return s.Optional == "" }); i >= 0 {
			return status.False(steps[i].Reason, steps[i].Describe)
		}
	}
	for _, w := range in.Plan.Waits {
		if w.Reason == v1alpha1.ReasonWaitingForPowerOff {
			return status.False(w.Reason, in.promise(w.Message))
		}
	}
	return in.hasNoPausedRepair()
}

// hasNoPausedRepair reports a VM that differs from the spec and stays that way, because management is not Managed. Disks and adapters have their
// own conditions.
func (in *Input) hasNoPausedRepair() status.Fact {
	i := slices.IndexFunc(in.Plan.Steps, func(s plan.Step) bool { return s.Kind == step.ConfigureMachine })
	if !in.Paused || i < 0 || slices.ContainsFunc(in.Plan.Found, hasOtherDevices) {
		return status.True(v1alpha1.ReasonSucceeded, "")
	}
	return status.False(in.Plan.Steps[i].Reason, in.Plan.Steps[i].Describe)
}

// promise returns a message that says what the operator will do. Someone who shuts a VM down for that must know if it stays off.
func (in *Input) promise(message string) string {
	if in.Paused {
		return message + ", but only while management is Managed"
	}
	return message
}

func hasOtherDevices(f plan.Finding) bool {
	return slices.ContainsFunc([]map[string]plan.Match{f.Disks, f.PrivateDisks, f.Adapters}, func(devices map[string]plan.Match) bool {
		return slices.Contains(slices.Collect(maps.Values(devices)), plan.Differs)
	})
}

func (in *Input) isLeaving(member string) bool {
	return slices.ContainsFunc(in.Machines.Members, func(m plan.Member) bool { return m.Name == member && m.Leaving })
}

func (in *Input) memberReady(m v1alpha1.MemberStatus, next plan.Wait) status.Fact {
	if fact, is := in.beingReplaced(m.Name); is {
		return fact
	}
	stage, beginning := in.Stage()
	switch k := in.keptOff(m); {
	case isRunning(m):
		return status.True(v1alpha1.ReasonSucceeded, "")
	case k != nil:
		return status.False(k.Reason, fmt.Sprintf("%s is %s %s", m.Name, strings.ToLower(m.State), k.Why))
	case beginning && (m.State == stateSettingUp || m.State == stateStarting):
		return status.False(stage.Reason, stage.Message)
	case m.State == stateSettingUp:
		return status.False(v1alpha1.ReasonSettingUp, "setting up Windows in "+m.Name)
	case in.isDeleting():
		return status.False(next.Reason, next.Message)
	default:
		return in.memberAway(m, next)
	}
}

// keptOff returns why the operator keeps a member off that is off or shuts down, or nil.
func (in *Input) keptOff(m v1alpha1.MemberStatus) *plan.KeepOff {
	i := slices.IndexFunc(in.Machines.Members, func(wanted plan.Member) bool { return wanted.Name == m.Name })
	if i < 0 || !slices.Contains([]string{"Off", "Stopping", stateStopped}, m.State) {
		return nil
	}
	return in.Machines.Members[i].KeepOff
}

// memberAway returns why a member does not run.
func (in *Input) memberAway(m v1alpha1.MemberStatus, next plan.Wait) status.Fact {
	switch m.State {
	case stateUnknown:
		return status.Unknown(v1alpha1.ReasonObservationIncomplete, fmt.Sprintf("the state of %s is unknown; it last ran on %s", m.Name, m.HostName))
	case stateRestarting:
		if host, ok := in.Seen.Host(m.HostName); ok && host.Answered {
			return status.False(v1alpha1.ReasonRestarting, fmt.Sprintf("the host cluster is restarting %s", m.Name))
		}
		return status.False(v1alpha1.ReasonRestarting, fmt.Sprintf("%s waits for a restart after the failure of %s", m.Name, m.HostName))
	case stateStopped:
		return in.memberStopped(m)
	case stateLost:
		return status.False(v1alpha1.ReasonMemberLost, fmt.Sprintf("the VM of %s is missing from the host cluster", m.Name))
	case statePausedCritical:
		return in.memberPaused(m)
	case stateStarting:
		return status.False(v1alpha1.ReasonWaitingForGuest, fmt.Sprintf("%s on %s: waiting for its heartbeat", m.Name, m.HostName))
	case "Off", "Stopping":
		return in.memberOff(m)
	default:
		return in.memberMissing(m, next)
	}
}

// memberMissing returns the fact for a member without a VM. A lack of room comes first, because whatever else waits may be waiting for the member.
func (in *Input) memberMissing(m v1alpha1.MemberStatus, next plan.Wait) status.Fact {
	if i := slices.IndexFunc(in.Plan.Waits, func(w plan.Wait) bool { return w.Until == plan.UntilRoom && mentions(w.Message, m.Name) }); i >= 0 {
		next = in.Plan.Waits[i]
	}
	return status.False(next.Reason, next.Message)
}

// memberOff returns the fact for a member whose VM is off, or shuts down.
func (in *Input) memberOff(m v1alpha1.MemberStatus) status.Fact {
	if len(in.Objects.Waits) > 0 {
		return status.False(in.Objects.Waits[0].Reason, in.Objects.Waits[0].Message)
	}
	if why := in.found(m.Name).LacksMemory; why != "" {
		return status.False(v1alpha1.ReasonWaitingForHost, why)
	}
	return status.False(v1alpha1.ReasonStarting, fmt.Sprintf("%s is %s on %s", m.Name, strings.ToLower(m.State), m.HostName))
}

// found returns what the hosts show of a member.
func (in *Input) found(member string) plan.Finding {
	i := slices.IndexFunc(in.Plan.Found, func(f plan.Finding) bool { return f.Member == member })
	if i < 0 {
		return plan.Finding{Member: member}
	}
	return in.Plan.Found[i]
}

// memberStopped returns the fact for a member whose role is stopped.
func (in *Input) memberStopped(m v1alpha1.MemberStatus) status.Fact {
	if role := in.found(m.Name).Role; role != nil && plan.StoppedOnPurpose(role) {
		return status.False(v1alpha1.ReasonMemberStopped, fmt.Sprintf("someone stopped role %s of %s on the host cluster", role.Name, m.Name))
	}
	if in.Machines.ReadOnly && in.Clustering.Adopted {
		return status.False(v1alpha1.ReasonMemberStopped, m.Name+" is stopped, and the operator changes no adopted member until it has read them; "+
			"start the role of its VM on the host cluster (Start-ClusterGroup)")
	}
	if why := in.found(m.Name).LacksMemory; why != "" {
		return status.False(v1alpha1.ReasonWaitingForHost, why)
	}
	return status.False(v1alpha1.ReasonStarting, in.promise(m.Name+" is stopped, and the operator starts it again"))
}

func networksReady(in *Input, _ *v1alpha1.GuestClusterStatus, next plan.Wait) status.Fact {
	if fact, is := in.rollingOut(); is {
		return fact
	}
	return in.adaptersReady(next)
}

func (in *Input) adaptersReady(next plan.Wait) status.Fact {
	for i, m := range in.Machines.Members {
		found := in.Plan.Found[i]
		switch {
		case m.Leaving:
			continue
		case isHidden(found):
			return status.Unknown(v1alpha1.ReasonObservationIncomplete, "the state of "+m.Name+" is unknown")
		case found.State != plan.MemberSeen:
			return status.False(next.Reason, next.Message)
		}
		for _, n := range m.Networks {
			if match := found.Adapters[n.Name]; match != plan.Matches {
				return adapterFact(m.Name, n, match)
			}
		}
	}
	return status.True(v1alpha1.ReasonSucceeded, in.addedByHand())
}

// adapterFact returns the fact for an adapter that is not known to match the spec.
func adapterFact(member string, n plan.Network, match plan.Match) status.Fact {
	switch {
	case match == plan.Unchecked:
		return status.Unknown(v1alpha1.ReasonObservationIncomplete, fmt.Sprintf("the operator cannot read adapter %s of %s", n.Name, member))
	case match == plan.AwaitsOff:
		return status.False(v1alpha1.ReasonWaitingForPowerOff, plan.AppliesWhenOff(plan.AdapterMAC(n.Name), member))
	case n.Adopted && n.Obstacle != nil:
		return status.False(n.Obstacle.Reason, n.Obstacle.Message)
	default:
		return status.False(v1alpha1.ReasonRepairing, fmt.Sprintf("adapter %s of %s does not match the spec", n.Name, member))
	}
}

// isHidden reports whether a VM may exist although no host shows it.
func isHidden(found plan.Finding) bool {
	return found.State != plan.MemberSeen && found.Presence != hyperv.Absent
}

// hidesDrives reports whether a VM may exist whose drives no host shows. A VM always has its own disk, so an empty list shows nothing.
func hidesDrives(found plan.Finding) bool {
	vm := found.VM
	return isHidden(found) || vm != nil && (vm.Configuration == nil || len(vm.Configuration.Drives) == 0 || vm.Unread.Has(hyperv.FactDrives))
}

// available is True while a member runs. With a cluster of the members, it depends on the clients.
func available(in *Input, s *v1alpha1.GuestClusterStatus, next plan.Wait) status.Fact {
	switch {
	case in.earlierMayRun():
		return status.Unknown(v1alpha1.ReasonOwnedByPrevious, "the VMs of an earlier guest cluster of this name are still there and may serve clients; the operator does not look into them")
	case in.Clustering.Clustered:
		return in.clusterAvailable(next)
	case in.Balancing != nil:
		return in.balancerServes(s, next)
	default:
		return in.memberAvailable(s.Members, next)
	}
}

// memberAvailable reports whether a member runs that clients can reach.
func (in *Input) memberAvailable(members []v1alpha1.MemberStatus, next plan.Wait) status.Fact {
	switch {
	case slices.ContainsFunc(members, func(m v1alpha1.MemberStatus) bool { return isRunning(m) && !in.isCutOff(m.Name) }):
		return status.True(v1alpha1.ReasonSucceeded, "")
	case in.isDeleting():
		return status.False(next.Reason, next.Message)
	case slices.ContainsFunc(members, in.mayRunUnseen):
		return status.Unknown(v1alpha1.ReasonObservationIncomplete, "the state of some members is unknown, and no other member is running")
	case slices.ContainsFunc(members, isRunning):
		return status.False(v1alpha1.ReasonRepairing, noneIsConnected)
	default:
		return status.False(v1alpha1.ReasonStarting, "no member is running")
	}
}

// mayRunUnseen reports whether the state of a member is unknown, and its host is not known to be down.
func (in *Input) mayRunUnseen(m v1alpha1.MemberStatus) bool {
	return m.State == stateUnknown && !in.isDown(m.Name)
}

// placementSatisfied reports members that share a host. The AntiAffinityGroup of the members reports how that is repaired.
func placementSatisfied(in *Input, s *v1alpha1.GuestClusterStatus, _ plan.Wait) status.Fact {
	shared := sharedHosts(s.Members)
	if len(shared) == 0 {
		return in.enforced(s)
	}
	if in.Group != nil && len(in.Group.Status.Violations) > 0 {
		reason := v1alpha1.ReasonViolated
		if c := in.ofGroup(v1alpha1.ConditionSatisfied); c != nil && c.Status == metav1.ConditionFalse {
			reason = v1alpha1.Reason(c.Reason)
		}
		return status.False(reason, in.Group.Status.Summary.Message)
	}
	return status.False(v1alpha1.ReasonViolated, "members share host "+strings.Join(shared, ", "))
}

// sharedHosts returns the hosts with more than one member, by name.
func sharedHosts(members []v1alpha1.MemberStatus) []string {
	count := map[string]int{}
	for _, m := range members {
		switch m.State {
		case stateLost, stateUnknown, stateCreating, stateDeleting:
		default:
			count[m.HostName]++
		}
	}
	var shared []string
	for host, n := range count {
		if host != "" && n > 1 {
			shared = append(shared, host)
		}
	}
	slices.Sort(shared)
	return shared
}

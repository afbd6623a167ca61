package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// Rule lists the VMs of one guest cluster. At most one of them is disrupted at a time.
type Rule struct {
	// GuestCluster is <namespace>/<name>.
	GuestCluster string
	VMIDs        []string
	// NotUp are the VMs that may not be able to take over, because their node of the failover cluster is not up or its state is unknown.
	// Down are those of them that certainly serve nothing.
	NotUp, Down []string
	// RoleMoves is whether a role of the failover cluster is moving on request, or about to.
	RoleMoves bool
}

// Proposal asks to move one of these VMs away from its host, in order of preference.
type Proposal struct {
	// Key is the <namespace>/<name> of the object that asks. Proposals are considered in the order of their keys.
	Key   string
	VMIDs []string
}

// Admission is the one live migration that Admit allows.
type Admission struct {
	Key, VMID, From, To string
	Step                Step
}

// Admit allows at most one disruptive step on a host cluster, and is the only place that chooses the target of a move. If it
// rejects all proposals, it returns the reason, in words that the namespace of asker may see.
//
// A VM that is migrating, changing state or out of sight counts as admitted, so that the limit survives a restart of the
// manager. A VM moves only if it violates an anti-affinity rule and all other members of its guest cluster run with a healthy
// heartbeat and, unless the VM itself serves nothing, are up in the failover cluster. The target must not violate any rule,
// including those of other users: otherwise two rules could move the VM back and forth.
func Admit(seen *hyperv.Snapshot, rules []Rule, proposals []Proposal, asker string) (*Admission, string) {
	if len(proposals) == 0 {
		return nil, ""
	}
	if why := incomplete(seen); why != "" {
		return nil, why
	}
	w := admissionCheck{seen: seen, rules: rules}
	w.namespace, _, _ = strings.Cut(asker, "/")
	if busy := w.underWay(); busy != "" {
		return nil, busy
	}
	proposals = slices.Clone(proposals)
	slices.SortFunc(proposals, func(a, b Proposal) int { return cmp.Or(cmp.Compare(a.Key, b.Key), slices.Compare(a.VMIDs, b.VMIDs)) })
	own, others := "", ""
	for _, p := range proposals {
		for _, id := range p.VMIDs {
			to, why := w.target(id)
			switch {
			case to != "":
				return admission(seen, p.Key, id, to), ""
			case p.Key == asker:
				own = cmp.Or(own, why)
			default:
				others = cmp.Or(others, why)
			}
		}
	}
	return nil, cmp.Or(own, others)
}

// incomplete returns why a snapshot may lack VMs, or "".
func incomplete(seen *hyperv.Snapshot) string {
	switch {
	case seen != nil && seen.Unlisted() != "":
		return cannotRead(seen.Unlisted())
	case seen == nil || !seen.Complete():
		return "some hosts do not respond"
	default:
		return ""
	}
}

// admissionCheck holds what Admit compares proposals against, and the namespace that reads the reason.
type admissionCheck struct {
	seen      *hyperv.Snapshot
	rules     []Rule
	namespace string
}

// underWay describes a move or state change of a member that is in progress, or returns "".
func (w admissionCheck) underWay() string {
	var ids []string
	for _, r := range w.rules {
		ids = append(ids, r.VMIDs...)
	}
	slices.Sort(ids)
	for _, id := range ids {
		if hasUnreadState(id, w.seen) {
			return cannotRead("the state of a member")
		}
		if vm, presence := w.seen.Machine(id); presence == hyperv.Known && w.seen.IsMoving(vm) {
			return w.seen.NameFor(w.namespace, vm) + " is migrating"
		}
		if g, presence := w.seen.GroupOf(id); presence == hyperv.Known && g.Moving() {
			return w.seen.NameOfRole(w.namespace, g) + " is changing state"
		}
	}
	return ""
}

// target chooses the host for a VM, or returns why the VM cannot move now.
func (w admissionCheck) target(id string) (host, why string) {
	vm, presence := w.seen.Machine(id)
	group, groupPresence := w.seen.GroupOf(id)
	if presence != hyperv.Known || groupPresence != hyperv.Known || vm.Configuration == nil {
		return "", "the state of the VM is unknown"
	}
	need, name := needs(vm, group), w.seen.NameFor(w.namespace, vm)
	if what := unreadForMove(vm, name, w.seen); what != "" {
		return "", cannotRead(what)
	}
	if why := w.immovable(vm, group, need, name); why != "" {
		return "", why
	}
	fit := allowedTargets(w.seen, vm, group)
	if len(fit) == 0 {
		return "", "no other host can run it without violating an anti-affinity rule" + unfitHosts(w.seen, vm, need)
	}
	move := w.seen.Memory.Moves[hyperv.Key(id)]
	if fit = untried(move, fit); len(fit) == 0 {
		return "", failedMove(move, group, name, w.seen.Logged[hyperv.Key(id)])
	}
	return best(fit).Name, ""
}

// allowedTargets returns the hosts that a VM can move to without violating a class name or an affinity rule.
func allowedTargets(seen *hyperv.Snapshot, vm *hyperv.Machine, group *hyperv.Group) []*hyperv.Host {
	keptFrom := seen.KeptFrom(group.Name)
	return slices.DeleteFunc(targets(seen, vm, needs(vm, group)), func(h *hyperv.Host) bool { return hyperv.AnyOn(keptFrom, h.Name) })
}

// LacksHost says that none of the VMs has another host to move to, and what to do. It returns "" if one has, or if that is not certain.
func LacksHost(seen *hyperv.Snapshot, vmIDs []string) string {
	if len(vmIDs) == 0 || incomplete(seen) != "" {
		return ""
	}
	var unfit string
	for _, id := range vmIDs {
		vm, group, rests := atRest(seen, id)
		if !rests || len(allowedTargets(seen, vm, group)) > 0 {
			return ""
		}
		unfit = unfitHosts(seen, vm, needs(vm, group))
	}
	if unfit == "" {
		return "another host is needed to separate them; ask the platform team to add one"
	}
	return "another host is needed to separate them" + unfit + "; ask the platform team to make one usable, or to add one"
}

// atRest returns a VM and its role, and whether the hosts show all that a move depends on, and none is under way.
func atRest(seen *hyperv.Snapshot, id string) (*hyperv.Machine, *hyperv.Group, bool) {
	vm, presence := seen.Machine(id)
	group, groupPresence := seen.GroupOf(id)
	return vm, group, presence == hyperv.Known && groupPresence == hyperv.Known && vm.Configuration != nil &&
		unreadForMove(vm, vm.Name, seen) == "" && !seen.IsMoving(vm) && !group.Moving()
}

// immovable returns why a VM cannot be moved to any host now, or "".
func (w admissionCheck) immovable(vm *hyperv.Machine, group *hyperv.Group, need requirement, name string) string {
	switch {
	case !isMember(w.rules, vm.ID) || !ofMember(vm.ID, w.seen):
		return name + " is not a member of a guest cluster"
	case vm.BackingUp():
		return "a backup of " + name + " runs on the hosts"
	case !vm.Healthy() || onTheMove(vm, group):
		return name + " has no healthy heartbeat"
	case conflicts(vm.HostName, need, w.seen) == 0:
		return name + " does not violate an anti-affinity rule"
	case takesOthersAlong(group, w.seen):
		return "an affinity rule of the host cluster would move other VMs with " + name
	default:
		return w.unhealthyMember(vm.ID)
	}
}

// needs returns what a VM requires of a host in its present configuration. A running VM takes the memory that it has now with it, which with
// dynamic memory can be more or less than it started with.
func needs(vm *hyperv.Machine, group *hyperv.Group) requirement {
	need := requirement{
		memoryBytes: cmp.Or(vm.AssignedBytes, vm.Configuration.MemoryBytes), version: vm.Version, classNames: group.ClassNames, id: vm.ID,
	}
	for _, a := range vm.Adapters {
		if a.SwitchName != "" {
			need.switches = append(need.switches, a.SwitchName)
		}
	}
	return need
}

func isMember(rules []Rule, id string) bool {
	return slices.ContainsFunc(rules, func(r Rule) bool { return spelling.ContainsFold(r.VMIDs, id) })
}

func (w admissionCheck) unhealthyMember(id string) string {
	for _, r := range w.rules {
		if !spelling.ContainsFold(r.VMIDs, id) {
			continue
		}
		for _, other := range r.VMIDs {
			if strings.EqualFold(other, id) {
				continue
			}
			why := w.whyCannotTakeOver(r, other, id)
			switch {
			case why == "":
			case !strings.HasPrefix(r.GuestCluster, w.namespace+"/"):
				return hyperv.OfAnotherNamespace + why
			default:
				return "another member of " + r.GuestCluster + why
			}
		}
	}
	return ""
}

// whyCannotTakeOver returns why a member could not take over from another one that moves, or "".
func (w admissionCheck) whyCannotTakeOver(r Rule, id, moving string) string {
	vm, presence := w.seen.Machine(id)
	switch {
	case presence != hyperv.Known || !vm.Healthy():
		return " has no healthy heartbeat"
	case r.RoleMoves:
		return " is taking over a role"
	case spelling.ContainsFold(r.NotUp, id) && !spelling.ContainsFold(r.Down, moving):
		return " is not up in its failover cluster"
	default:
		return ""
	}
}

// targets returns the hosts that a VM can move to without violating a rule.
func targets(seen *hyperv.Snapshot, vm *hyperv.Machine, need requirement) []*hyperv.Host {
	var fit []*hyperv.Host
	for i := range seen.Hosts {
		h := &seen.Hosts[i]
		if strings.EqualFold(h.Name, vm.HostName) || unfit(h, need) != "" || conflicts(h.Name, need, seen) > 0 {
			continue
		}
		fit = append(fit, h)
	}
	return fit
}

// unfitHosts lists the other hosts that cannot run a VM now whatever the rules, with the reasons, to be added to a sentence.
func unfitHosts(seen *hyperv.Snapshot, vm *hyperv.Machine, need requirement) string {
	var unable []string
	for i := range seen.Hosts {
		h := &seen.Hosts[i]
		if why := unfit(h, need); why != "" && !strings.EqualFold(h.Name, vm.HostName) {
			unable = append(unable, h.Name+" "+why)
		}
	}
	if len(unable) == 0 {
		return ""
	}
	return ": " + strings.Join(unable, ", ")
}

// pauseAfterMoves is how long a VM stays where it is after live migrations to all hosts that can take it have failed.
const pauseAfterMoves = 10 * time.Minute

// untried removes the hosts to which a live migration of the VM failed. If none is left, all hosts are tried again after a pause.
func untried(move hyperv.Move, fit []*hyperv.Host) []*hyperv.Host {
	left := slices.DeleteFunc(slices.Clone(fit), func(h *hyperv.Host) bool { return slices.Contains(move.Tried, h.Name) })
	if len(left) == 0 && move.Age >= pauseAfterMoves {
		return fit
	}
	return left
}

// failedMove returns what to do about a VM that could not move to any host. The error that Windows keeps says little more than that the
// migration failed.
func failedMove(move hyperv.Move, group *hyperv.Group, name, logged string) string {
	code := ""
	if group.MoveFailure != "" {
		code = " with " + group.MoveFailure
	}
	to := strings.Join(move.Tried, ", ")
	advice := "check the event logs of these hosts for the cause"
	if logged != "" {
		advice = "Windows logged: " + logged
	}
	return fmt.Sprintf("the live migration of %s from %s to %s failed%s; %s", name, move.From, to, code, advice)
}

func best(fit []*hyperv.Host) *hyperv.Host {
	return slices.MinFunc(fit, func(a, b *hyperv.Host) int {
		return cmp.Or(cmp.Compare(len(a.Machines), len(b.Machines)), cmp.Compare(b.FreeMemoryBytes, a.FreeMemoryBytes), cmp.Compare(a.Name, b.Name))
	})
}

func admission(seen *hyperv.Snapshot, key, id, to string) *Admission {
	vm, _ := seen.Machine(id)
	return &Admission{
		Key: key, VMID: id, From: vm.HostName, To: to,
		Step: Step{
			Key: "move/" + id, Reason: v1alpha1.ReasonMigrating, Describe: fmt.Sprintf("live-migrate %s from %s to %s", vm.Name, vm.HostName, to),
			Batch: change(vm.HostName, cmdlet.LiveMigrate("move", id, to)),
			Kind:  step.Migrate, Touches: step.Touched{VMs: []string{id}}, Needs: step.Hosts,
			Migration: step.Migration{VMID: id, From: vm.HostName, To: to},
		},
	}
}

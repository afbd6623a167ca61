package plan

import (
	"fmt"
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// AffinityRule is the desired state of the rule with which the hosts enforce an anti-affinity group.
type AffinityRule struct {
	Name string
	// Required is whether the members must have the rule, and Recorded whether the operator may have created it.
	Required, Recorded bool
	// Superfluous are the names of further rules of the group. They go once this one is in force.
	Superfluous []string
	Members     []PlacedMember
	// Size is how many of the members stay, or how many there will be if none exists yet.
	Size int
	// Untouchable is as in AntiAffinityGroup.
	Untouchable map[string]Wait
}

// ForAffinityRule plans the rule. The plan is empty if the hosts are as wanted.
//
// A rule keeps a role offline that shares a host with another one. So a member enters the rule, and the rule is enabled, only while they are apart.
func ForAffinityRule(want AffinityRule, seen *hyperv.Snapshot) Plan {
	r := &rulePlanner{want: want, seen: seen}
	if want.Required && len(want.Members) > 0 {
		r.enforce()
	} else {
		r.withdraw()
	}
	return r.Plan
}

type rulePlanner struct {
	Plan
	want AffinityRule
	seen *hyperv.Snapshot
}

func (r *rulePlanner) enforce() {
	if block := lacksRules(r.seen); block != nil {
		r.Blocks = append(r.Blocks, *block)
		return
	}
	switch rule, presence := r.seen.Rule(r.want.Name); {
	case presence == hyperv.Unknown:
		r.awaitReading()
	case presence == hyperv.Absent:
		r.create()
	case rule.Soft || rule.Type != hyperv.DifferentNode:
		// No documented parameter makes a rule strict again.
		r.remove(rule, ", which someone has changed, to create it again")
	default:
		r.complete(rule)
	}
	if r.Empty() {
		r.removeSuperfluous()
	}
}

// withdraw removes the group's rules. Without members, it also says whether the hosts could enforce one.
func (r *rulePlanner) withdraw() {
	if block := requiredRefusal(r.want.Size, r.seen); r.want.Required && block != nil {
		r.Blocks = append(r.Blocks, *block)
	}
	switch rule, presence := r.seen.Rule(r.want.Name); {
	case presence == hyperv.Known:
		r.remove(rule, "")
	case presence == hyperv.Unknown && r.want.Recorded:
		r.awaitReading()
	}
	r.removeSuperfluous()
}

func (r *rulePlanner) awaitReading() {
	switch rules := r.seen.Rules; {
	case r.seen.KnowsRules():
		r.wait(v1alpha1.ReasonVerifyingOutcome, "checking whether the hosts have affinity rule "+r.want.Name+"; they show a new rule only after some seconds")
	case rules != nil && rules.Err != nil:
		r.wait(v1alpha1.ReasonObservationIncomplete, hyperv.Gap{What: "the affinity rules of the host cluster", Err: rules.Err}.String())
	default:
		r.wait(v1alpha1.ReasonObservationIncomplete, "the operator has not read the affinity rules of the host cluster yet")
	}
}

func (r *rulePlanner) create() {
	if block := requiredRefusal(r.want.Size, r.seen); block != nil {
		r.Blocks = append(r.Blocks, *block)
		return
	}
	if why := unknownRuleSupport(r.seen); why != "" {
		r.wait(v1alpha1.ReasonObservationIncomplete, why)
		return
	}
	if entering := r.entering(hyperv.AffinityRule{}); len(entering) > 0 {
		r.change(r.want.Name, "create", "create affinity rule "+r.want.Name, entering, cmdlet.NewRule("rule", r.want.Name))
	}
}

// complete gives an existing rule the right roles, and enables it.
func (r *rulePlanner) complete(rule hyperv.AffinityRule) {
	staying, leaving := r.sortOut(rule)
	if len(leaving) > 0 {
		r.change(rule.Name, "shrink", fmt.Sprintf("remove %s from affinity rule %s", listOf(leaving), rule.Name), leaving,
			cmdlet.RemoveFromRule("roles", rule.Name, namesOf(leaving)...))
		return
	}
	foreign := len(staying) - len(r.ours(staying))
	if block := lacksSpareHost(r.want.Size+foreign, r.seen, rule.Enabled && len(staying) > 0); block != nil {
		r.Blocks = append(r.Blocks, *block)
		return
	}
	entering := r.entering(rule)
	var calls []hostagent.Call
	if len(entering) > 0 {
		calls = append(calls, cmdlet.AddToRule("roles", rule.Name, namesOf(entering)...))
	}
	touched := entering
	if !rule.Enabled {
		touched = slices.Concat(r.ours(staying), entering)
		if len(touched) == 0 || !r.areApart(staying) || !r.mayChangeAll(touched) {
			return
		}
	} else if len(entering) == 0 {
		return
	}
	r.change(rule.Name, "enforce", fmt.Sprintf("enforce affinity rule %s for %s", rule.Name, listOf(touched)), touched,
		append(calls, cmdlet.EnableRule("enable", rule.Name))...)
}

// sortOut divides the roles of a rule. That of a foreign VM stays: someone added it to keep that VM apart from the members.
func (r *rulePlanner) sortOut(rule hyperv.AffinityRule) (staying, leaving []hyperv.Group) {
	for _, role := range r.seen.RolesIn(rule) {
		if _, isMember := r.member(role); !isMember && ofMember(role.VMID, r.seen) && r.mayChange(role) {
			leaving = append(leaving, role)
		} else {
			staying = append(staying, role)
		}
	}
	return staying, leaving
}

// entering returns the roles of members that can enter the rule now, and waits for the others that it lacks.
func (r *rulePlanner) entering(rule hyperv.AffinityRule) []hyperv.Group {
	neighbours := r.seen.RolesIn(rule)
	var lacking []hyperv.Group
	for _, m := range r.want.Members {
		switch role, presence := r.seen.GroupOf(m.VMID); {
		case m.Doomed:
		case presence == hyperv.Unknown:
			r.wait(v1alpha1.ReasonObservationIncomplete, cannotRead("the role of "+m.Name))
		case presence == hyperv.Absent:
			r.wait(v1alpha1.ReasonRepairing, m.Name+" enters the affinity rule once it is a clustered role")
		case !rule.Lists(role.Name):
			lacking = append(lacking, *role)
		}
	}
	neighbours = append(neighbours, lacking...)
	return slices.DeleteFunc(lacking, func(role hyperv.Group) bool {
		return !r.mayChange(role) || !r.isAlone(role, neighbours)
	})
}

func (r *rulePlanner) areApart(roles []hyperv.Group) bool {
	return !slices.ContainsFunc(roles, func(role hyperv.Group) bool { return !r.isAlone(role, roles) })
}

// isAlone reports whether a role rests on a host that has none of the others, and otherwise waits for that.
func (r *rulePlanner) isAlone(role hyperv.Group, others []hyperv.Group) bool {
	others = slices.DeleteFunc(slices.Clone(others), func(g hyperv.Group) bool { return g.Name == role.Name })
	switch vm, presence := r.seen.Machine(role.VMID); {
	case role.Moving() || presence == hyperv.Known && r.seen.IsMoving(vm):
		r.waitOnce(v1alpha1.ReasonMigrating, "the affinity rule takes effect once no member is moving or starting")
	case hyperv.AnyOn(others, role.OwnerNode):
		r.waitOnce(v1alpha1.ReasonViolated, fmt.Sprintf("members share host %s, and the affinity rule would keep one of them offline; "+
			"it takes effect for them once they are apart", role.OwnerNode))
	default:
		return true
	}
	return false
}

func (r *rulePlanner) removeSuperfluous() {
	for _, name := range r.want.Superfluous {
		if rule, presence := r.seen.Rule(name); presence == hyperv.Known {
			r.remove(rule, "")
		}
	}
}

func (r *rulePlanner) remove(rule hyperv.AffinityRule, why string) {
	if roles := r.seen.RolesIn(rule); r.mayChangeAll(roles) {
		r.change(rule.Name, "remove", "remove affinity rule "+rule.Name+why, roles, cmdlet.RemoveRule("rule", rule.Name))
	}
}

// change plans a step that changes a rule for some roles. It needs a new reading, because the last one may show them on other hosts.
func (r *rulePlanner) change(rule, verb, describe string, roles []hyperv.Group, calls ...hostagent.Call) {
	s := ruleStep(rule, verb, describe, calls...)
	s.Needs = step.Hosts
	for _, role := range roles {
		if role.VMID != "" {
			s.Touches.VMs = append(s.Touches.VMs, role.VMID)
		}
	}
	r.step(s)
}

func ruleStep(rule, verb, describe string, calls ...hostagent.Call) Step {
	return Step{
		Key: "rule/" + verb + "/" + rule, Reason: v1alpha1.ReasonRepairing, Describe: describe, Batch: change("", calls...),
		Kind: step.SetAffinityRule, Touches: step.Touched{Rule: rule},
	}
}

func (r *rulePlanner) member(role hyperv.Group) (PlacedMember, bool) {
	i := slices.IndexFunc(r.want.Members, func(m PlacedMember) bool { return strings.EqualFold(m.VMID, role.VMID) })
	if i < 0 {
		return PlacedMember{}, false
	}
	return r.want.Members[i], true
}

// ours returns those roles that belong to members.
func (r *rulePlanner) ours(roles []hyperv.Group) []hyperv.Group {
	return slices.DeleteFunc(slices.Clone(roles), func(role hyperv.Group) bool {
		_, isMember := r.member(role)
		return !isMember
	})
}

func (r *rulePlanner) mayChange(role hyperv.Group) bool {
	return AntiAffinityGroup{Untouchable: r.want.Untouchable}.mayChange(&r.Plan, role.VMID)
}

func (r *rulePlanner) mayChangeAll(roles []hyperv.Group) bool {
	return !slices.ContainsFunc(roles, func(role hyperv.Group) bool { return !r.mayChange(role) })
}

func namesOf(roles []hyperv.Group) []string {
	names := make([]string, len(roles))
	for i, role := range roles {
		names[i] = role.Name
	}
	return names
}

func listOf(roles []hyperv.Group) string { return strings.Join(namesOf(roles), ", ") }

// TidyRule returns a step that removes the names of removed or renamed roles from a rule, because another VM could get such a name. Nothing waits
// for it: Windows may refuse a name without a role. A rule can also list cluster shared volumes, by their IDs.
func TidyRule(name string, seen *hyperv.Snapshot) (Step, bool) {
	rule, presence := seen.Rule(name)
	if presence != hyperv.Known || seen.Unread.Has(hyperv.FactRoles) {
		return Step{}, false
	}
	roles := namesOf(seen.RolesIn(rule))
	stale := slices.DeleteFunc(slices.Clone(rule.Groups), func(entry string) bool { return spelling.ContainsFold(roles, entry) || isGUID(entry) })
	describe := fmt.Sprintf("remove the former roles %s from affinity rule %s", strings.Join(stale, ", "), name)
	return ruleStep(name, "tidy", describe, cmdlet.RemoveFromRule("roles", name, stale...)), len(stale) > 0
}

// Tidies reports whether a step is one of TidyRule.
func Tidies(s Step) bool { return strings.HasPrefix(s.Key, "rule/tidy/") }

func isGUID(text string) bool {
	return len(strings.Trim(text, "{}")) == len("00000000-0000-0000-0000-000000000000") && strings.Count(text, "-") == 4 && !strings.Contains(text, ".")
}

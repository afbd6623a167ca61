package failover

import (
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/plan"
)

// Renumbers returns the names of the networks on which a member that may serve clients must lose an address, a gateway or its DNS servers.
// known is false if the member has not reported all of that.
func Renumbers(want Clustering, seen *guest.Snapshot, m Member) (networks []string, known bool) {
	g, ok := answer(m, seen)
	if !ok {
		return nil, false
	}
	p, w := planner{want: want, seen: seen}, &work{member: m, seen: g}
	p.addressesUnique = p.addressesDiffer()
	p.setUpAdapters(w)
	if w.renumbering != nil {
		networks = w.renumbering.disconnected
	}
	return networks, !w.unsure
}

// setUpAdapters adds the work on the adapters, or keeps it apart if clients may notice it.
func (p *planner) setUpAdapters(w *work) {
	if !p.addressesUnique || w.member.Adopted {
		return
	}
	if w.member.Succeeds != "" {
		w.unsure = true
		return
	}
	adapters := &work{member: w.member, seen: w.seen}
	p.adapters(adapters)
	w.unsure = w.unsure || adapters.unsure
	if len(adapters.disconnected) > 0 && p.mayServe(w.seen) && !w.member.CutOff {
		w.renumbering = adapters
		return
	}
	w.include(adapters)
}

// renumber plans the work on the adapters that clients may notice: after the member's other work, and in its turn.
func (p *planner) renumber(w *work) {
	adapters, m := w.renumbering, w.member
	if adapters == nil {
		return
	}
	if adapters.getsAddress && p.limits.KeepAddresses {
		p.awaitsAddresses = true
		return
	}
	// The last poll may not show that the member before has got worse, or that a role has moved here.
	p.plan.StepIf(len(w.calls) == 0 && !m.AwaitsTurn, plan.Step{
		Key: "renumber/" + m.Name, Reason: v1alpha1.ReasonRollingOut, Describe: m.Name + ": " + strings.Join(adapters.does, ", "),
		Batch: inGuest(m.VMID, adapters.calls...), Touches: step.Touched{VMs: []string{m.VMID}},
		Kind: step.SetUpMember, Subject: step.Subject{Member: m.Name}, Impact: adapters.impact, Needs: step.Members,
	})
}

// mayRestart reports whether it is the turn of a member that may have clients to restart, and otherwise says for which one it waits: one that
// is not back yet, or that restarts in this plan.
func (p *planner) mayRestart(w *work) bool {
	hasNoClients := func(m Member, g guest.Member) bool {
		return isOutOfBalance(g) || p.want.memberHealth(m, p.seen, nil).IsCutOff()
	}
	for _, other := range p.want.staying() {
		g, ok := answer(other, p.seen)
		isAway := !ok || !other.Up || hasNoClients(other, g) || other.Name == p.restarting
		if other.Name != w.member.Name && other.SetUp && isAway && !hasNoClients(w.member, w.seen) {
			p.wait(v1alpha1.ReasonRollingOut, "the operator restarts %s once %s is back, because members restart one at a time", w.member.Name, other.Name)
			return false
		}
	}
	p.restarting = w.member.Name
	return true
}

// hasClients reports whether clients may notice the work on a member.
func (p *planner) hasClients(w *work) bool {
	return p.mayServe(w.seen) || w.member.RanAlone && (p.want.Clustered || p.want.Balanced) && !isUnconfigured(w.seen)
}

// isOutOfBalance reports whether a member of a load-balancing cluster is known to serve no clients.
func isOutOfBalance(g guest.Member) bool {
	return g.Balancer != nil && g.Balancer.State != guest.BalancerConverged && g.Balancer.State != guest.BalancerUnknown
}

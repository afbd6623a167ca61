package failover

import (
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/guest"
)

// Microsoft's way to repair a node is to remove it from the instance, and to add it again.

// isBroken reports whether an installation failed half-way. It must be removed before set-up can try again.
func (h hosting) isBroken() bool {
	return h.sql.Installed && h.sql.FailedRun != "" && h.sql.Action != actionRemove
}

// isHalfRemoved reports whether a removal did not finish, and the member must have the instance after all.
func (h hosting) isHalfRemoved(r Role) bool {
	return h.sql.Installed && h.sql.FailedRun != "" && h.sql.Action == actionRemove && !r.Leaving && !h.member.Leaving
}

func (h hosting) needsRepair(r Role) bool { return h.isBroken() || h.isHalfRemoved(r) }

// mayOwnNow reports whether a member owns the group of a role. While that is unknown, it reports whether the member is recorded to have the
// instance.
func (p *planner) mayOwnNow(r Role, m Member) bool {
	if p.seen.Cluster == nil {
		return hasSQLServer(r, m)
	}
	g, _ := r.GroupIn(p.seen.Cluster)
	return strings.EqualFold(g.OwnerNode, m.Name)
}

// removesBroken removes what a failed installation or removal left, and reports whether it did.
func (p *planner) removesBroken(r Role, c *guest.Cluster, installed []hosting) bool {
	for _, h := range installed {
		switch {
		case h.isBroken():
			p.runSetUp(r, h, actionRemove, c, "remove the failed installation of SQL Server from "+h.member.Name)
			return true
		case h.isHalfRemoved(r) && r.hasRecord() && p.canSpare(r, h, c):
			p.runSetUp(r, h, actionRemove, c, "finish the removal of SQL Server from "+h.member.Name+", to install it there again")
			return true
		}
	}
	return false
}

// canSpare reports whether an instance survives its removal from a member, and otherwise says so. The last node takes the group with it.
func (p *planner) canSpare(r Role, h hosting, c *guest.Cluster) bool {
	takesOver := func(other hosting) bool {
		return !other.needsRepair(r) && p.health().CannotTake(p.want.roleHealth(r, p.seen), other.member.Name) == ""
	}
	switch {
	case !isRole(r, c), !c.Unread.Has(guest.TopicOwners) && slices.ContainsFunc(p.keepers(r), takesOver):
		return true
	case len(p.want.staying()) > 1:
		p.wait(v1alpha1.ReasonInstallingApplication, "the removal of SQL Server from %s did not finish; the operator repairs it once another member can run role %s", h.member.Name, r.Name)
	default:
		p.block(v1alpha1.ReasonApplicationFailed, `the removal of SQL Server from %s did not finish, and no other member can run role %s during a repair; add a member, `+
			`or, if the instance works, delete C:\ProgramData\GuestClustering\sqlserver.%s there`, h.member.Name, r.Name, r.SQLServer.Instance)
	}
	return false
}

package failover

import (
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/plan"
)

// These functions ask package health for programs that cannot import it.

// CannotTake says why a member must not get a role now, or "". The member must stay and be up, have the role's disks, application and network,
// and be a possible owner. For SQL Server, its build must not be lower than the one that runs. seen must have the failover cluster.
func (c Clustering) CannotTake(r Role, member string, seen *guest.Snapshot) string {
	return c.Health(seen).CannotTake(c.roleHealth(r, seen), member)
}

// Taker returns a member to which a group can move now, or why there is none. Both are empty if the failover cluster may choose, because the
// group is no role of the spec, or every node that is up can take it. seen must have the failover cluster.
func (c Clustering) Taker(g guest.Group, seen *guest.Snapshot) (member, why string) {
	v := c.Health(seen)
	r, isRole := v.RoleOf(g.Name)
	if to := v.Refuge(r); isRole && !to.Any {
		return to.Member, to.Why
	}
	return "", ""
}

// Successor returns the member that gets a role from one that restarts, or "". It avoids those that must still restart, and then prefers the one
// with the fewest roles. seen must have the failover cluster.
func (c Clustering) Successor(g guest.Group, seen *guest.Snapshot, toRestart []string) string {
	v := c.Health(seen)
	if r, isRole := v.RoleOf(g.Name); isRole {
		return v.Destination(r, toRestart...).Member
	}
	return ""
}

// LastOfBuild says why a member must not be evicted or replaced, or "": it is the last node with the highest build of an instance of SQL Server,
// and the other nodes with the instance have lower ones. seen must have the failover cluster.
func (c Clustering) LastOfBuild(member string, seen *guest.Snapshot) string {
	return c.Health(seen).LastOfBuild(member)
}

// QuorumWithout says why the failover cluster cannot do without a member now. The plan is empty if it can.
//
// Deprecated: The operator no longer calls it. The conditions in the status of a GuestCluster have the answer.
func QuorumWithout(want Clustering, seen *guest.Snapshot, m Member) plan.Plan {
	v := want.Health(seen)
	return v.CannotSpare(want.memberHealth(m, seen, v.Cluster))
}

// CanRunRoles reports whether a member is up in the failover cluster, and has the applications of the roles that exist.
//
// Deprecated: It ignores disks, networks and builds. Use possibleOwners and unfitMembers in the status of a role.
func CanRunRoles(want Clustering, seen *guest.Snapshot, m Member) bool {
	return NodeState(want, seen, m) == guest.NodeUp && want.hasApplications(m, seen)
}

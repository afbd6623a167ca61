package failover

import (
	"fmt"
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/guest/cmdlet"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/plan"
)

// ComputerNames returns the names that the guest cluster uses in its domain: those of the cluster, its roles and its members, including
// members that leave.
func ComputerNames(want Clustering) []string {
	var out []string
	for _, m := range want.Members {
		out = append(out, m.Name)
	}
	if !want.Clustered {
		return out
	}
	out = append(out, want.ClusterName)
	for _, r := range want.Roles {
		if r.hasAccount() {
			out = append(out, r.Name)
		}
	}
	return out
}

// AsksDomain reports whether the domain must be asked about those names now: while the object of one is not recorded, and while one has to
// be removed.
func AsksDomain(want Clustering) bool {
	if want.Domain == nil || want.Domain.Join.User == "" {
		return false
	}
	return RemovesAccounts(want) || want.Clustered && !want.Adopted && want.ClusterObjectGUID == "" ||
		slices.ContainsFunc(want.Members, func(m Member) bool { return !m.HasJoined() }) || slices.ContainsFunc(want.Roles, Role.LacksAccount)
}

// RemovesAccounts reports whether the guest cluster, a member or a role goes, and with it a computer object.
func RemovesAccounts(want Clustering) bool {
	return want.Deleting || slices.ContainsFunc(want.Members, func(m Member) bool { return m.Leaving }) ||
		slices.ContainsFunc(want.Roles, func(r Role) bool { return r.Leaving })
}

// recordedAccount is a computer object whose GUID is recorded.
type recordedAccount struct {
	name string
	guid *string
}

func (c *Clustering) recordedAccounts() []recordedAccount {
	all := []recordedAccount{{c.ClusterName, &c.ClusterObjectGUID}}
	for i := range c.Members {
		all = append(all, recordedAccount{c.Members[i].Name, &c.Members[i].ObjectGUID})
	}
	for i := range c.Roles {
		all = append(all, recordedAccount{c.Roles[i].Name, &c.Roles[i].ObjectGUID})
	}
	return slices.DeleteFunc(all, func(a recordedAccount) bool { return *a.guid == "" })
}

// NeededAccounts returns the recorded GUIDs of the computer objects that the domain must have. While the operator adds something, that is only
// the cluster's own: a new object may not be on every domain controller yet.
func NeededAccounts(want Clustering) []string {
	var out []string
	adds := AsksDomain(want)
	for _, a := range want.recordedAccounts() {
		if !want.Deleting && (!adds || a.guid == &want.ClusterObjectGUID) {
			out = append(out, *a.guid)
		}
	}
	return out
}

// LostAccounts says which of those objects the domain does not have, and what to do. It is empty if none is known to be missing.
func LostAccounts(want Clustering, seen *guest.Snapshot) string {
	if want.Domain == nil || seen == nil || seen.Directory == nil {
		return ""
	}
	var lost []string
	for _, a := range want.recordedAccounts() {
		if slices.ContainsFunc(seen.Directory.Missing, func(guid string) bool { return guest.SameID(guid, *a.guid) }) {
			lost = append(lost, a.name)
		}
	}
	if len(lost) == 0 {
		return ""
	}
	why := fmt.Sprintf("domain %s has no computer account %s; restore it from the Active Directory Recycle Bin (Restore-ADObject), unless it is new and not on every domain controller yet",
		want.Domain.Name, strings.Join(lost, ", "))
	if m, isMember := want.memberOf(lost[0]); isMember && len(lost) == 1 && !m.Adopted {
		why += "; or replace the member (kubectl guestcluster replace)"
	}
	return why
}

// Container returns the distinguished name of the container of the cluster's computer object, now or later, while rights there matter: for
// the account that forms the cluster, and then for a role without a computer object. It is empty if the container is not known.
func Container(want Clustering, seen *guest.Snapshot) string {
	awaited := slices.ContainsFunc(want.Served(), Role.LacksAccount)
	switch {
	case want.Domain == nil || want.Deleting || !want.Clustered:
		return ""
	case want.ClusterID == "":
		return initialContainer(want, seen)
	case awaited:
		return clusterContainer(want, seen)
	default:
		return ""
	}
}

// initialContainer returns the container in which the cluster's computer object is created: that of the first member's object, once that has
// joined.
func initialContainer(want Clustering, seen *guest.Snapshot) string {
	if first := want.staying(); seen != nil && len(first) > 0 {
		a, _ := account(seen.Directory, first[0].Name)
		return containerOf(a.DistinguishedName)
	}
	return ""
}

// clusterContainer returns the container of the cluster's computer object.
func clusterContainer(want Clustering, seen *guest.Snapshot) string {
	if seen != nil {
		if a, ok := account(seen.Directory, want.ClusterName); ok {
			return containerOf(a.DistinguishedName)
		}
	}
	return want.Domain.OU
}

// awaitDomain reports why the domain does not answer. It only waits for an unreachable domain, which returns by itself.
func (p *planner) awaitDomain() {
	f := p.seen.DirectoryFailure
	if f == nil || !AsksDomain(p.want) {
		return
	}
	switch domain := p.want.Domain.Name; {
	case f.TooMany:
		p.avoidLockout("the account "+f.Account, f.Secret)
	case f.Class == hostagent.Unauthenticated:
		p.needsSecret(v1alpha1.ReasonGuestCredentialsRefused, "domain %s refuses the account %s; correct the username and password in %s, or the account in the domain; to avoid a lockout, the operator tries the same password only every 30 to 60 minutes", domain, f.Account, secret(f.Secret))
	case p.isAway():
		p.awaitController()
	case f.Class == hostagent.NotFound:
		// The object may not be replicated to this domain controller yet.
		p.wait(v1alpha1.ReasonConfiguringCluster, "not every domain controller of %s has the new objects yet: %s", domain, f.Why)
	default:
		p.block(v1alpha1.ReasonGuestRefused, "domain %s does not answer the queries of %s (%s); allow that account to read computer objects there", domain, f.Account, f.Why)
	}
}

// awaitController waits for the domain. A member cannot say why it refuses an account, so one that has not worked yet is only tried again rarely.
func (p *planner) awaitController() {
	var delay string
	if slices.ContainsFunc(p.want.Members, func(m Member) bool {
		g, _ := p.seen.Member(m.VMID)
		return g.Refused && g.Account == guest.DomainAccount && !g.WasRight
	}) {
		delay = "; they have refused the account of guestAccess meanwhile, so to avoid a lockout, the operator tries again only every 30 to 60 minutes"
	}
	p.waitUntil(plan.UntilSecret, v1alpha1.ReasonDomainUnreachable, "the members cannot find a domain controller of %s; make sure that one is running, and that their client network reaches it and its DNS servers%s", p.want.Domain.Name, delay)
}

// isAway reports whether a member that asked the domain found no domain controller. While nothing depends on the answer, it may be old.
func (p *planner) isAway() bool {
	f := p.seen.DirectoryFailure
	return AsksDomain(p.want) && f != nil && (f.Class == hostagent.Unreachable || f.Class == hostagent.Timeout)
}

// lookUp waits for the domain's answer. awaitDomain reports why there is none.
func (p *planner) lookUp(reason v1alpha1.Reason) {
	if p.seen.DirectoryFailure == nil || !AsksDomain(p.want) {
		p.wait(reason, "looking up names in %s", p.want.Domain.Name)
	}
}

// join plans that a member joins its domain. Its administrators are added before the restart that completes the join, because the operator
// uses one of their accounts after it.
func (p *planner) join(w *work) {
	domain := p.want.Domain
	if domain == nil {
		return
	}
	if p.seen.Directory == nil || p.seen.Directory.SIDs == nil {
		if !p.joined(w.seen) {
			p.lookUp(v1alpha1.ReasonJoiningDomain)
		}
		return
	}
	missing, found := p.missingAdministrators(w.seen)
	if p.joined(w.seen) {
		// An empty list means that Windows could not read the group.
		if len(missing) > 0 && len(w.seen.Administrators) > 0 {
			w.add(v1alpha1.ReasonRepairing, "add administrators", cmdlet.AddAdministrators(w.id("administrators"), missing...))
		}
		return
	}
	p.joinAs(w, missing, found)
}

// joinAs plans the join itself. missing are the administrators to add, and found is whether the domain has all of them.
func (p *planner) joinAs(w *work, missing []string, found bool) {
	domain, unit := p.want.Domain, p.unitFor(w.member)
	switch {
	case !p.isDomainNamed() || !p.hasUnit(unit):
		return
	case !found || !p.namesAreFree():
		p.wait(v1alpha1.ReasonJoiningDomain, "%s joins %s once all names are free and all accounts exist there", w.member.Name, domain.Name)
		return
	case domain.Join.User == "":
		p.needsSecret(v1alpha1.ReasonSecretMissing, "the account that joins members to %s is missing; add a username and a password to its Secret", domain.Name)
		return
	}
	if len(missing) > 0 {
		w.add(v1alpha1.ReasonJoiningDomain, "add administrators", cmdlet.AddAdministrators(w.id("administrators"), missing...))
	}
	w.is(step.JoinDomain)
	w.restarts = true
	w.add(v1alpha1.ReasonJoiningDomain, fmt.Sprintf("join %s, restart", domain.Name),
		cmdlet.Join(w.id("join"), domain.Name, unit, domain.Join), cmdlet.Restart(w.id("restart")))
}

// unitFor returns the organizational unit that the join of a member names. It is empty if the member has its recorded computer account: that
// stays where it is, and Windows refuses a join that names another unit.
func (p *planner) unitFor(m Member) string {
	if a, _ := account(p.seen.Directory, m.Name); guest.SameID(m.OldObjectGUID, a.GUID) || guest.SameID(m.ObjectGUID, a.GUID) {
		return ""
	}
	return p.want.Domain.OU
}

// isDomainNamed blocks on a domain that the spec names by its short name. Members can join it, but Windows then reports the full name.
func (p *planner) isDomainNamed() bool {
	name, full := p.want.Domain.Name, p.seen.Directory.Domain
	if full == "" || strings.EqualFold(name, full) {
		return true
	}
	p.block(v1alpha1.ReasonInvalidSpec, "clustering.failover.domain.name: %s is not the full name of the domain; write %s", name, full)
	return false
}

// hasUnit blocks on an organizational unit that does not exist. A join would fail with an error that does not name it.
func (p *planner) hasUnit(unit string) bool {
	lacks := unit != "" && p.seen.Directory.LacksUnit
	if lacks {
		p.block(v1alpha1.ReasonInvalidSpec, "clustering.failover.domain.organizationalUnit: domain %s has no %s; correct the name, or create it there", p.want.Domain.Name, unit)
	}
	return !lacks
}

// missingAdministrators returns the SIDs of the accounts that are not in a member's local group Administrators, and false if the domain
// does not have one of the accounts.
func (p *planner) missingAdministrators(g guest.Member) ([]string, bool) {
	var missing []string
	found := true
	for _, name := range p.want.Domain.AdministratorAccounts {
		sid := p.seen.Directory.SIDs[strings.ToLower(name)]
		switch {
		case sid == "":
			found = false
			p.block(v1alpha1.ReasonInvalidSpec, "domain %s has no account %s; correct the username in its Secret", p.want.Domain.Name, name)
		case !slices.Contains(g.Administrators, sid) && !slices.Contains(missing, sid):
			missing = append(missing, sid)
		}
	}
	return missing, found
}

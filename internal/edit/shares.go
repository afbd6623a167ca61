package edit

import (
	"slices"
	"strings"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/internal/step"
)

// shareSubject returns the subject for a share or a namespace root. Windows ignores case in their names.
func shareSubject(role, share string) string { return subjectOf(role, strings.ToLower(share)) }

// unc returns the path at which clients open a share.
func unc(role, share string) string { return `\\` + role + `\` + share }

// sharesOf returns the shares of a role of any type. Each root of a namespace has one.
func sharesOf(r v1alpha1.FailoverRole) []v1alpha1.FileShare {
	out := slices.Clone(valueOf(r.FileServer).Shares)
	for _, s := range valueOf(r.ScaleOutFileServer).Shares {
		out = append(out, s.FileShare)
	}
	for _, root := range valueOf(r.DFSNamespace).Roots {
		out = append(out, v1alpha1.FileShare{Name: root.Name})
	}
	return out
}

// shareIn returns a share of a role in a spec.
func shareIn(spec *v1alpha1.GuestClusterSpec, role, share string) (v1alpha1.FileShare, bool) {
	r, _ := roleIn(spec, role)
	return first(sharesOf(r), func(s v1alpha1.FileShare) bool { return strings.EqualFold(s.Name, share) })
}

func shareEntry(c change) Edit {
	role, share := c.keys[0], c.keys[1]
	if c.adds() {
		return Edit{Verb: verbAddShare, Subject: shareSubject(role, share), Message: "creates share " + unc(role, share)}
	}
	return c.removeShare(role, share)
}

// dropped returns the removal of a share or a root as long as that does not exist, and reports whether it does. list is its field in the role.
func (c *cluster) dropped(verb Verb, list, role, name string) (e Edit, exists bool) {
	r := c.role(role)
	return Edit{
		Verb: verb, Subject: shareSubject(role, name), Identity: r.GroupID, Revert: "put " + name + " back into the " + list + " of role " + role,
		Message: "drops " + unc(role, name) + ", which does not exist yet",
	}, spelling.ContainsFold(r.Shares, name)
}

func (c *cluster) removeShare(role, share string) Edit {
	e, exists := c.dropped(verbRemoveShare, "shares", role, share)
	if exists {
		e.Impact, e.Message = step.Outage, "stops sharing "+unc(role, share)+", which closes its clients' open files; the folder stays, but access that others gave on the share goes"
	}
	return e
}

func rootEntry(c change) Edit {
	role, root := c.keys[0], c.keys[1]
	switch {
	case c.adds():
		return Edit{Verb: verbAddRoot, Subject: shareSubject(role, root), Message: "creates namespace " + unc(role, root)}
	case c.removes():
		return c.removeRoot(role, root)
	default:
		// The only type is the default.
		return Edit{}
	}
}

func (c *cluster) removeRoot(role, root string) Edit {
	e, exists := c.dropped(verbRemoveRoot, "roots", role, root)
	if exists {
		e.Impact, e.Message = step.Irreversible, "removes namespace "+unc(role, root)+" with all its folder links; the shares that they lead to stay"
	}
	return e
}

// respelled judges a share whose name differs only in case.
func respelled(c change) Edit {
	return Edit{
		Verb: verbRespellShare, Subject: shareSubject(c.keys[0], c.keys[1]),
		Message: c.fill(`changes nothing: Windows ignores upper and lower case, so {new} is \\{name}\{old}`),
	}
}

func shareAccess(c change) Edit {
	role, share := c.keys[0], c.keys[1]
	before, after := sides[[]string](c)
	if isReordered(before, after) {
		return Edit{}
	}
	if e, loses := c.removeAccess(role, share, before, after); loses {
		return e
	}
	e := Edit{Verb: verbChangeAccess, Subject: shareSubject(role, share), Message: "sets the accounts of " + unc(role, share) + "; none loses access"}
	if gain := missingIn(before, after); len(gain) > 0 {
		e.Message, e.Unsure = "gives "+and(gain)+" full access to "+unc(role, share), "whether the domain has these accounts"
	}
	return e
}

// removeAccess returns the edit that takes a share from accounts which have it or are about to get it, and reports whether there are any.
func (c *cluster) removeAccess(role, share string, before, after []string) (Edit, bool) {
	r := c.role(role)
	granted, _ := first(r.ShareAccess, func(a v1alpha1.ShareAccessStatus) bool { return strings.EqualFold(a.Name, share) })
	lose := slices.Compact(slices.Sorted(slices.Values(missingIn(after, slices.Concat(granted.FullAccess, before)))))
	return Edit{
		Verb: verbRemoveAccess, Subject: shareSubject(role, share), Identity: r.GroupID, Old: strings.Join(lose, ","), Impact: step.Outage,
		Message: "takes full access to " + unc(role, share) + " from " + and(lose),
		Revert:  "put these accounts back into fullAccess of share " + share,
	}, len(lose) > 0 && spelling.ContainsFold(r.Shares, share)
}

// missingIn returns the names that a list lacks. Like Windows, it ignores case.
func missingIn(list, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return spelling.ContainsFold(list, name) })
}

func shareDisk(c change) Edit {
	message := `creates share \\{name}\{part} on disk {new}`
	if spelling.ContainsFold(c.role(c.keys[0]).Shares, c.keys[1]) {
		message = `changes nothing: share \\{name}\{part} stays on the disk on which it was created, and the operator reports any difference`
	}
	return Edit{Verb: verbChangeShareDisk, Subject: shareSubject(c.keys[0], c.keys[1]), Message: c.fill(message)}
}

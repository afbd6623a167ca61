package edit

import (
	"reflect"
	"slices"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/spelling"
)

// Without returns the spec of a guest cluster without the held edits and without those that depend on them, which it also returns. Refused edits
// always count as held. It ignores held edits that are already accepted.
//
// An edit depends on a held one if the spec would contradict itself with only one of them. Also, the additions to a list and the removals from it
// wait for each other: together they are a rename, or an overlay that replaced the list by mistake.
func Without(accepted *v1alpha1.GuestClusterSpec, gc *v1alpha1.GuestCluster, held []Edit) (spec v1alpha1.GuestClusterSpec, dependent []Edit) {
	c := newCluster(accepted, gc)
	all := c.compare()
	isHeld := func(f finding) bool { return f.Refusal != "" || slices.ContainsFunc(held, f.isSame) }
	waiting := filter(all, isHeld)
	if len(waiting) == 0 {
		return *gc.Spec.DeepCopy(), nil
	}
	// The planners report what is wrong with the wanted spec itself.
	given := c.conflicts(c.wanted)
	for {
		rest := c.without(waiting)
		conflicts := slices.DeleteFunc(c.conflicts(rest), func(k conflict) bool { return slices.ContainsFunc(given, k.isSame) })
		next := filter(all, func(f finding) bool {
			return slices.ContainsFunc(waiting, f.waitsFor) || slices.ContainsFunc(conflicts, f.causes)
		})
		if len(next) == len(waiting) {
			return counted(rest), editsOf(slices.DeleteFunc(waiting, isHeld))
		}
		waiting = next
	}
}

// waitsFor reports whether an edit must wait while the other one does.
func (f finding) waitsFor(other finding) bool {
	if f.Verb == verbAddClustering && other.Verb.IsRemoval() {
		// With clustering, the removal of a member or a disk would seem harmless, although the members still have their applications.
		return true
	}
	if f.at.list() == "" || f.at.list() != other.at.list() {
		return f.at == other.at
	}
	return f.at == other.at || f.adds() && other.removes() && !f.endsRemoval() || f.removes() && other.adds()
}

// endsRemoval reports whether an addition brings back something that is leaving. The removal would go on while it waits.
func (f finding) endsRemoval() bool {
	switch name := f.keys[0]; f.at.list() {
	case membersPath:
		return f.member(name).VMID != ""
	case rolesPath:
		return mayExist(f.role(name))
	case sharedDisksPath:
		return f.sharedDisk(name).Path != ""
	case privateDisksPath:
		return f.privateDisk(name).Name != ""
	default:
		return len(f.keys) > 1 && spelling.ContainsFold(f.role(name).Shares, f.keys[1])
	}
}

// causes reports whether an edit changes something that is part of a conflict.
func (f finding) causes(k conflict) bool { return slices.ContainsFunc(k.between, f.at.overlaps) }

// without returns the wanted spec with the accepted values in the places of some edits.
func (c *cluster) without(edits []finding) *v1alpha1.GuestClusterSpec {
	spec, accepted := c.wanted.DeepCopy(), c.accepted.DeepCopy()
	for _, f := range edits {
		restore(f.at, "", reflect.ValueOf(spec).Elem(), reflect.ValueOf(accepted).Elem())
	}
	return spec
}

// counted returns a normalized spec in a form that the API allows.
func counted(spec *v1alpha1.GuestClusterSpec) v1alpha1.GuestClusterSpec {
	if m := &spec.Members; m.Type != v1alpha1.MembersNamed {
		m.Count, m.Named = new(int32(len(m.Named))), nil
	}
	return *spec
}

func filter(all []finding, keep func(finding) bool) []finding {
	return slices.DeleteFunc(slices.Clone(all), func(f finding) bool { return !keep(f) })
}

func editsOf(findings []finding) []Edit {
	var out []Edit
	for _, f := range findings {
		out = append(out, f.Edit)
	}
	return out
}

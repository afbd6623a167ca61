package guestpool

import (
	"slices"
	"strings"

	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hyperv"
)

// The last answer about a failover cluster can be minutes old. This file corrects the parts of it that the pool knows to be outdated.

// keepCluster keeps the last known state of the failover cluster, except for nodes that do not answer: they may be down, and their roles
// may be moving to another node.
func (s *subject) keepCluster() {
	isSilent := func(m *member) bool { return !m.facts.Answered }
	kept := s.withUnknown(func(n guest.Node) bool { return s.isNodeOf(n.Name, isSilent) })
	kept.Groups = slices.Clone(kept.Groups)
	for i := range kept.Groups {
		if g := &kept.Groups[i]; g.State == "Online" && s.isNodeOf(g.OwnerNode, isSilent) {
			g.State = "Pending"
		}
	}
	s.cluster = kept
}

// validCluster returns the state of the failover cluster. A node that was up is unknown if its Windows has been down since the question.
func (s *subject) validCluster() *guest.Cluster {
	if s.cluster == nil {
		return nil
	}
	wasDown := func(m *member) bool { return m.downAt >= s.clusterNo }
	return s.withUnknown(func(n guest.Node) bool { return n.State == guest.NodeUp && s.isNodeOf(n.Name, wasDown) })
}

// withUnknown returns a copy of the failover cluster in which the matching nodes have an unknown state.
func (s *subject) withUnknown(matches func(guest.Node) bool) *guest.Cluster {
	c := *s.cluster
	c.Nodes = slices.Clone(c.Nodes)
	for i, n := range c.Nodes {
		if matches(n) {
			c.Nodes[i].State = guest.NodeUnknown
		}
	}
	return &c
}

// isNodeOf reports whether a node is a matching member.
func (s *subject) isNodeOf(node string, matches func(*member) bool) bool {
	return slices.ContainsFunc(s.want.Members, func(want Member) bool {
		m := s.members[hyperv.Key(want.VMID)]
		return m != nil && matches(m) && strings.EqualFold(node, s.nameOf(want))
	})
}

// noteDown records the members whose Windows is down now, because it may be up again by the next reading.
func (p *Pool) noteDown(s *subject) {
	hosts := s.hosts()
	for _, want := range s.want.Members {
		if m := s.members[hyperv.Key(want.VMID)]; m != nil && wayTo(hosts, want, false).down {
			m.downAt = p.readings
			s.publish() // the caller reads the snapshot again when the hosts show a change
		}
	}
}

// nameOf returns the computer name that a member has reported, or else the one that it will get.
func (s *subject) nameOf(want Member) string {
	if m := s.members[hyperv.Key(want.VMID)]; m.facts.Answered && m.facts.ComputerName != "" {
		return m.facts.ComputerName
	}
	return want.Name
}

package survival

import (
	"slices"

	"guestclustering.io/operator/internal/spelling"
)

// Hosts has the states of the hosts of a host cluster by their names, as in the status of a HostCluster.
type Hosts map[string]string

// HostQuorum says whether the host cluster keeps running after the loss of hosts. Without quorum, it stops every VM.
type HostQuorum string

// The states of the host cluster's quorum. It is empty if the states of the hosts are unknown.
const (
	HostQuorumRemains HostQuorum = "Remains"
	HostQuorumLost    HostQuorum = "Lost"
	// HostQuorumNeedsWitness means that half of the hosts are left, so the vote of a witness decides. The operator does not read whether there
	// is one, and assumes it, as Microsoft asks for one in every cluster.
	HostQuorumNeedsWitness HostQuorum = "NeedsWitness"
)

// Without counts the hosts that vote now, and after the loss of some at the same moment.
func (h Hosts) Without(lost ...string) HostQuorum {
	voters := h.voters()
	now := len(voters)
	left := len(slices.DeleteFunc(voters, func(name string) bool { return spelling.ContainsFold(lost, name) }))
	switch {
	case now == 0:
		return ""
	case 2*left > now:
		return HostQuorumRemains
	case 2*left == now:
		return HostQuorumNeedsWitness
	default:
		return HostQuorumLost
	}
}

// Limit lowers a number of host failures to what the host cluster itself survives.
func (h Hosts) Limit(failures int) int {
	voters := h.voters()
	for h.Without(voters[:min(failures, len(voters))]...) == HostQuorumLost {
		failures--
	}
	return failures
}

func (h Hosts) voters() []string {
	var names []string
	for name, state := range h {
		if state == "Up" || state == "Paused" || state == "Draining" {
			names = append(names, name)
		}
	}
	return names
}

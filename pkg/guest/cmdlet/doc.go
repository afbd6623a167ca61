// Package cmdlet builds the calls that run inside the members of a guest cluster, with one constructor for each. The name in parentheses is
// the source of a call's facts: a Microsoft page, or a named function of the executor.
//
// Calls that read have no effect. Calls that change something fail or do nothing if the change is already done, but the planner checks
// first anyway. Disks are named by their unique id or GPT GUID, adapters by their index from the same snapshot, and objects of the failover
// cluster by their id or by their name in the specification.
package cmdlet

import "guestclustering.io/operator/pkg/hostagent"

type p = hostagent.Parameters

func call(id, cmdlet string, parameters p, selected ...string) hostagent.Call {
	return hostagent.Call{ID: id, Cmdlet: cmdlet, Parameters: parameters, Select: selected}
}

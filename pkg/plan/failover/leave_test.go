package failover_test

import (
	"slices"
	"testing"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/plan/failover"
)

// leaving is a guest cluster of three members, the last of which leaves.
func leaving(t *testing.T) *stage {
	s := before(t, volumes(), "")
	s.want.Members[2].Leaving = true
	// The role runs on another member.
	s.seen.Cluster.Groups[2].OwnerNode = "FILES-1"
	s.member(1, func(m *guest.Member) { m.Shares = s.seen.Members[vmID(3)].Shares })
	return s
}

func node(n int, state guest.NodeState) func(*stage) {
	return func(s *stage) { s.seen.Cluster.Nodes[n-1].State = state }
}

func TestAMemberLeaves(t *testing.T) {
	paused := node(3, guest.NodePaused)
	gone := func(s *stage) {
		s.seen.Cluster.Nodes = s.seen.Cluster.Nodes[:2]
		s.member(3, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
	}
	checkCalls(t, leaving, map[string]moment{
		"it is up and runs no role": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(*stage) {}},
		"its roles are moving": {plan: []string{
			"wait (FailingOver): role FILES-FS is changing state",
			"wait (Draining): the roles of FILES-3 are moving to other nodes",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) {
			s.seen.Cluster.Groups[2].OwnerNode, s.seen.Cluster.Groups[2].State = "FILES-3", "Pending"
		}},
		"someone drains it": {plan: []string{
			"wait (Draining): the roles of FILES-3 are moving to other nodes",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { paused(s); s.seen.Cluster.Nodes[2].Draining = true }},
		"someone paused it": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: paused},
		"its group is offline": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) {
			paused(s)
			s.seen.Cluster.Groups[1].OwnerNode, s.seen.Cluster.Groups[1].State = "FILES-3", "Offline"
		}},
		"it has roles": {plan: []string{
			"drain/FILES-3: Move-ClusterGroup -Name FILES-FS -Wait 0",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) {
			s.seen.Cluster.Groups[2].OwnerNode = "FILES-3"
			s.member(3, func(m *guest.Member) { m.Shares = s.seen.Members[vmID(1)].Shares })
		}},
		"it is down": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.silence(3) }},
		"it is down, and the member that replaces it has not joined": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) {
			s.silence(3)
			s.seen.Cluster.Nodes = slices.Delete(s.seen.Cluster.Nodes, 1, 2)
			s.member(2, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
		}},
		"it is in quarantine": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: node(3, guest.NodeQuarantined)},
		"it is isolated": {plan: []string{
			"wait (Evicting): FILES-3 leaves failover cluster FILES-CL once its node is either up or down",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: node(3, guest.NodeIsolated)},
		"another node is down": {plan: []string{
			"wait (Evicting): FILES-3 leaves failover cluster FILES-CL once all remaining nodes are up; waiting for FILES-2",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: node(2, guest.NodeDown)},
		"another node is not known": {plan: []string{
			"wait (Evicting): FILES-3 leaves failover cluster FILES-CL once all remaining nodes are up; waiting for FILES-2",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: node(2, guest.NodeUnknown)},
		"it is the member that reports the cluster": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.seen.Cluster.Reporter = vmID(3) }},
		"the cluster does not answer": {plan: []string{
			"wait (ObservationIncomplete): the state of failover cluster FILES-CL has not been read yet",
			"wait (ObservationIncomplete): the operator removes nothing from failover cluster FILES-CL while its state is unknown",
		}, differs: func(s *stage) { s.seen.Cluster = nil }},
		"the cluster lacks a setting": {plan: []string{
			"configure: Set-ClusterHeartbeat -CrossSubnetThreshold 20 -SameSubnetThreshold 20",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.seen.Cluster.SameSubnetThreshold = 10 }},
		"two would have no witness": {plan: []string{
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
			"block (NoWitness): two members need a witness, because one member alone has no majority; set clustering.failover.quorum to a disk, a file share or a cloud witness",
		}, differs: func(s *stage) {
			s.want.Quorum = failover.Quorum{Type: v1alpha1.QuorumNodeMajority}
			s.seen.Cluster.WitnessResource = ""
		}},
		"a validation runs": {plan: []string{
			"wait (Validating): Windows is validating the members (Test-Cluster)",
			"wait (Evicting): FILES-3 leaves failover cluster FILES-CL once the validation has finished",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.seen.Validation = &guest.Validation{ID: "x", State: hyperv.WorkRunning} }},
		"the forming account is missing": {plan: []string{
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
			"block (SecretMissing): the account that forms the failover cluster is missing, so the operator cannot evict FILES-3 from failover cluster FILES-CL; add a username and a password to its Secret",
		}, differs: func(s *stage) { paused(s); s.want.Domain.Forming = hostagent.Credential{} }},
		"two leave, one is down": {plan: []string{
			"evict/FILES-2: Remove-ClusterNode -Force true -Name FILES-2",
			"wait (Evicting): the operator removes FILES-2 once it has left failover cluster FILES-CL",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.want.Members[1].Leaving = true; s.silence(2) }},
		"two leave, one is paused": {plan: []string{
			"evict/FILES-2: Remove-ClusterNode -Force true -Name FILES-2",
			"wait (Evicting): the operator removes FILES-2 once it has left failover cluster FILES-CL",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.want.Members[1].Leaving = true; node(2, guest.NodePaused)(s) }},
		"two leave": {plan: []string{
			"evict/FILES-3: Remove-ClusterNode -Force true -Name FILES-3",
			"wait (Evicting): the operator removes FILES-2 once it has left failover cluster FILES-CL",
			"wait (Evicting): the operator removes FILES-3 once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { s.want.Members[1].Leaving = true }},
		"it left": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			"wait (Evicting): the operator removes FILES-3 once its computer account is removed",
		}, differs: gone},
		"it left, and its account is protected": {plan: []string{
			`accounts: Set-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -ProtectedFromAccidentalDeletion false -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			"wait (Evicting): the operator removes FILES-3 once its computer account is removed",
		}, differs: func(s *stage) {
			gone(s)
			for i := range s.seen.Directory.Computers {
				s.seen.Directory.Computers[i].Protected = true
			}
		}},
		"it left, and the join account is missing": {plan: []string{
			"wait (Evicting): the operator removes FILES-3 once its computer account is removed",
			"block (SecretMissing): the account that joins members to corp.example is missing, so the operator cannot remove the computer accounts of FILES-3; add a username and a password to its Secret",
		}, differs: func(s *stage) { gone(s); s.want.Domain.Join = hostagent.Credential{} }},
		"it left, and the domain does not answer": {plan: []string{
			"wait (ObservationIncomplete): looking up the computer account of FILES-3 in corp.example",
		}, differs: func(s *stage) { gone(s); s.seen.Directory = nil }},
		"it left, and the account has another GUID": {plan: nil, differs: func(s *stage) { gone(s); s.seen.Directory.Computers[2].GUID = computer("").GUID }},
	})
}

func TestEvicted(t *testing.T) {
	out := func(s *stage) {
		s.seen.Cluster.Nodes = s.seen.Cluster.Nodes[:2]
		s.seen.Directory.Computers = s.seen.Directory.Computers[:2]
		s.member(3, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
	}
	unformed := func(s *stage) {
		s.seen.Cluster, s.want.ClusterID = nil, ""
		for n := range 3 {
			s.member(n+1, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
		}
		s.want.Domain = nil
	}
	tests := map[string]struct {
		differs func(*stage)
		evicted bool
	}{
		"it is a node":                  {differs: func(*stage) {}},
		"it is out":                     {differs: out, evicted: true},
		"it is out and does not answer": {differs: func(s *stage) { out(s); s.silence(3) }, evicted: true},
		"the cluster does not answer":   {differs: func(s *stage) { out(s); s.seen.Cluster = nil }},
		"another cluster answers":       {differs: func(s *stage) { out(s); s.seen.Cluster.ID = "other" }},
		"the domain does not answer":    {differs: func(s *stage) { out(s); s.seen.Directory = nil }},
		"its account is there":          {differs: func(s *stage) { s.seen.Cluster.Nodes = s.seen.Cluster.Nodes[:2] }},
		"its account is not recorded":   {differs: func(s *stage) { s.seen.Cluster.Nodes = s.seen.Cluster.Nodes[:2]; s.want.Members[2].ObjectGUID = "" }},
		"another account has its name": {differs: func(s *stage) {
			out(s)
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-3"))
		}, evicted: true},
		"nothing was reported":               {differs: func(s *stage) { s.seen = nil }},
		"it was never created":               {differs: func(s *stage) { s.seen, s.want.Members[2].VMID = nil, "" }, evicted: true},
		"no cluster was formed":              {differs: unformed, evicted: true},
		"none was formed, and it is silent":  {differs: func(s *stage) { unformed(s); s.silence(3) }, evicted: true},
		"none was formed, another is silent": {differs: func(s *stage) { unformed(s); s.silence(2) }},
		"no member was ever set up": {differs: func(s *stage) {
			unformed(s)
			for n := range 3 {
				s.silence(n + 1)
				s.want.Members[n].SetUp = false
			}
		}, evicted: true},
		"it was never set up, and another member is a node": {differs: func(s *stage) {
			unformed(s)
			s.silence(3)
			s.want.Members[2].SetUp = false
			s.member(1, func(m *guest.Member) { m.ClusterService = guest.ServiceRunning })
		}},
		"it is a node of a cluster that is not recorded": {differs: func(s *stage) {
			unformed(s)
			s.member(3, func(m *guest.Member) { m.ClusterService = guest.ServiceRunning })
		}},
		"no cluster is wanted": {differs: func(s *stage) { s.want.Clustered, s.want.Domain, s.seen.Cluster = false, nil, nil }, evicted: true},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			s := leaving(t)
			tt.differs(s)
			if got := failover.Evicted(s.want, s.seen, "FILES-3"); got != tt.evicted {
				t.Errorf("evicted: %v", got)
			}
		})
	}
	if s := leaving(t); failover.Evicted(s.want, s.seen, "FILES-4") {
		t.Error("an unknown member is evicted")
	}
}

func TestADiskLeaves(t *testing.T) {
	data := func(s *stage) { s.want.Disks[1].Leaving = true }
	free := func(s *stage) {
		data(s)
		resource(s, "data", func(r *guest.Resource) { r.Group = s.seen.Cluster.Groups[1].Name })
		s.seen.Cluster.Groups = s.seen.Cluster.Groups[:2]
		s.want.Roles = nil
	}
	checkCalls(t, serving, map[string]moment{
		"nothing uses it": {plan: []string{
			"configure: Remove-ClusterResource -Force true -Name data",
			"wait (ConfiguringCluster): the operator detaches disk data once it has left failover cluster FILES-CL",
		}, differs: free},
		"a role has it": {plan: []string{
			"wait (ConfiguringCluster): the operator detaches disk data once it has left failover cluster FILES-CL",
			"block (DiskInUseByRole): disk data cannot be detached while it is part of role FILES-FS in failover cluster FILES-CL; free it there first, or add it to sharedDisks again",
		}, differs: data},
		"it is the witness": {plan: []string{
			"wait (ConfiguringCluster): the operator detaches disk witness once it has left failover cluster FILES-CL",
			"block (DiskInUseByRole): disk witness cannot be detached while it is the witness in failover cluster FILES-CL; free it there first, or add it to sharedDisks again",
		}, differs: func(s *stage) { s.want.Disks[0].Leaving = true }},
		"it is no longer the witness": {plan: []string{
			`witness: Set-ClusterQuorum -FileShareWitness \\fs01\w`,
			"wait (ConfiguringCluster): the operator removes disk witness from failover cluster FILES-CL once another witness votes",
			"wait (ConfiguringCluster): the operator detaches disk witness once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) {
			s.want.Disks[0].Leaving = true
			s.want.Quorum = failover.Quorum{Type: v1alpha1.QuorumFileShareWitness, SharePath: `\\fs01\w`}
		}},
		"it is a volume": {plan: []string{
			"wait (ConfiguringCluster): the operator detaches disk data once it has left failover cluster FILES-CL",
			"block (DiskInUseByRole): disk data cannot be detached while it is a cluster shared volume in failover cluster FILES-CL; free it there first, or add it to sharedDisks again",
		}, differs: func(s *stage) { free(s); s.seen.Cluster.SharedVolumes = []string{"data"} }},
		"it left": {plan: nil, differs: func(s *stage) { free(s); withoutResource(s, "data") }},
		"the cluster does not answer": {plan: []string{
			"wait (ObservationIncomplete): the state of failover cluster FILES-CL has not been read yet",
			"wait (ObservationIncomplete): the operator removes nothing from failover cluster FILES-CL while its state is unknown",
		}, differs: func(s *stage) { free(s); s.seen.Cluster = nil }},
	})
}

func TestARoleLeaves(t *testing.T) {
	leaves := func(s *stage) { s.want.Roles[0].Leaving = true }
	out := func(s *stage) {
		leaves(s)
		s.seen.Cluster.Groups = s.seen.Cluster.Groups[:2]
		withoutResource(s, "FILES-FS")
		resource(s, "data", func(r *guest.Resource) { r.Group = s.seen.Cluster.Groups[1].Name })
	}
	checkCalls(t, serving, map[string]moment{
		"the cluster has it": {plan: []string{
			"remove/FILES-FS: Get-ClusterGroup -Name FILES-FS",
			"remove/FILES-FS: Remove-ClusterGroup -Force true -InputObject {group } -RemoveResources true",
			"wait (ConfiguringCluster): role FILES-FS has not left failover cluster FILES-CL yet",
		}, differs: leaves},
		"the domain has its account": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			"wait (ConfiguringCluster): the computer account of role FILES-FS is being removed",
		}, differs: out},
		"the domain does not answer": {plan: []string{
			"wait (ObservationIncomplete): looking up the computer account of role FILES-FS in corp.example",
		}, differs: func(s *stage) { out(s); s.seen.Directory = nil }},
		"it never had an account": {plan: nil, differs: func(s *stage) { out(s); s.want.Roles[0].ObjectGUID = "" }},
		"another role has its name now": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			"wait (ConfiguringCluster): the computer account of role FILES-FS is being removed",
		}, differs: func(s *stage) {
			leaves(s)
			s.seen.Cluster.Groups[2].ID = "another"
			resource(s, "FILES-FS", func(r *guest.Resource) { r.ObjectGUID = "another" })
		}},
		"another role needs its disk": {plan: []string{
			"remove/FILES-FS: Get-ClusterGroup -Name FILES-FS",
			"remove/FILES-FS: Remove-ClusterGroup -Force true -InputObject {group } -RemoveResources true",
			"wait (ConfiguringCluster): the operator creates role FILES-NEW once role FILES-FS has released disk data",
			"wait (ConfiguringCluster): role FILES-FS has not left failover cluster FILES-CL yet",
		}, differs: func(s *stage) {
			leaves(s)
			s.want.Roles = append([]failover.Role{{Name: "FILES-NEW", Type: v1alpha1.RoleFileServer, Disk: "data", Addresses: s.want.Roles[0].Addresses}}, s.want.Roles...)
		}},
		"its disk leaves too": {plan: []string{
			"remove/FILES-FS: Get-ClusterGroup -Name FILES-FS",
			"remove/FILES-FS: Remove-ClusterGroup -Force true -InputObject {group } -RemoveResources true",
			"wait (ConfiguringCluster): the operator removes disk data from failover cluster FILES-CL after role FILES-FS",
			"wait (ConfiguringCluster): role FILES-FS has not left failover cluster FILES-CL yet",
			"wait (ConfiguringCluster): the operator detaches disk data once it has left failover cluster FILES-CL",
		}, differs: func(s *stage) { leaves(s); s.want.Disks[1].Leaving = true }},
	})
}

func TestReleased(t *testing.T) {
	out := func(s *stage) { withoutResource(s, "data") }
	tests := map[string]struct {
		differs  func(*stage)
		released bool
	}{
		"the cluster has it":          {differs: func(*stage) {}},
		"it is out":                   {differs: out, released: true},
		"the cluster does not answer": {differs: func(s *stage) { out(s); s.seen.Cluster = nil }},
		"another cluster answers":     {differs: func(s *stage) { out(s); s.seen.Cluster.ID = "other" }},
		"nothing was reported":        {differs: func(s *stage) { s.seen = nil }},
		"it was never initialized":    {differs: func(s *stage) { s.want.Disks[1].GUID = "" }, released: true},
		"no cluster was formed": {differs: func(s *stage) {
			s.seen.Cluster, s.want.ClusterID = nil, ""
			for n := range 2 {
				s.member(n+1, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
			}
		}, released: true},
		"one may have been formed": {differs: func(s *stage) { s.seen.Cluster, s.want.ClusterID = nil, "" }},
		"no cluster is wanted":     {differs: func(s *stage) { s.want.Clustered = false }, released: true},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			s := serving(t)
			s.want.Disks[1].Leaving = true
			tt.differs(s)
			if got := failover.Released(s.want, s.seen, "data"); got != tt.released {
				t.Errorf("released: %v", got)
			}
		})
	}
	if s := serving(t); failover.Released(s.want, s.seen, "other") {
		t.Error("an unknown disk is released")
	}
}

func TestDeletion(t *testing.T) {
	deleting := func(t *testing.T) *stage {
		s := serving(t)
		s.want.Deleting = true
		return s
	}
	destroyed := func(s *stage) {
		s.seen.Cluster = nil
		for n := range 2 {
			s.member(n+1, func(m *guest.Member) { m.ClusterService = guest.ServiceDisabled })
		}
	}
	guests := func(s *stage) {
		s.seen.Cluster.Nodes = append(s.seen.Cluster.Nodes, guest.Node{Name: "ERP-1", State: guest.NodeUp}, guest.Node{Name: "ERP-2", State: guest.NodeDown})
	}
	shared := []string{"block (InUse): failover cluster FILES-CL has nodes that are not members of this guest cluster: ERP-1, ERP-2; remove them from the cluster (Remove-ClusterNode), or set spec.deletionPolicy to Orphan to keep the cluster and its VMs"}
	checkCalls(t, deleting, map[string]moment{
		"someone added nodes to it": {plan: shared, differs: guests},
		"someone added nodes to it, and the credentials are gone": {plan: shared, differs: func(s *stage) {
			guests(s)
			s.want.Domain.Join, s.want.Domain.Forming = hostagent.Credential{}, hostagent.Credential{}
		}},
		"someone added nodes to it, and it does not answer": {plan: shared, differs: func(s *stage) {
			guests(s)
			s.seen.Cluster, s.seen.Last = nil, s.seen.Cluster
			s.silence(1)
		}},
		"someone added nodes to it, and its members have left it": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000002 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000001 -Recursive true -Server corp.example`,
		}, differs: func(s *stage) {
			guests(s)
			s.seen.Last = s.seen.Cluster
			destroyed(s)
		}},
		"someone added a role to it": {plan: []string{"destroy: Remove-Cluster -CleanupAD true -Force true"}, differs: func(s *stage) {
			s.seen.Cluster.Groups = append(s.seen.Cluster.Groups, guest.Group{Name: "ERP", Type: "GenericService", State: "Online", OwnerNode: "FILES-1"})
		}},
		"the cluster is there":      {plan: []string{"destroy: Remove-Cluster -CleanupAD true -Force true"}, differs: func(*stage) {}},
		"its id was never recorded": {plan: []string{"destroy: Remove-Cluster -CleanupAD true -Force true"}, differs: func(s *stage) { s.want.ClusterID = "" }},
		"it is not ours, and has other nodes": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000002 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000001 -Recursive true -Server corp.example`,
		}, differs: func(s *stage) { guests(s); s.seen.Cluster.ID = "other" }},
		"it is not ours": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000002 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000001 -Recursive true -Server corp.example`,
		}, differs: func(s *stage) { s.seen.Cluster.ID = "other" }},
		"it does not answer":     {plan: []string{"wait (Deleting): the operator cannot reach failover cluster FILES-CL now"}, differs: func(s *stage) { s.seen.Cluster = nil }},
		"its reporter is moving": {plan: []string{"wait (Deleting): the operator cannot reach failover cluster FILES-CL now"}, differs: func(s *stage) { s.hosts.Hosts[0].Machines[0].OperationalStatus = []string{"MigratingVirtualMachine"} }},
		"it is destroyed": {plan: []string{
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000004 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000003 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000002 -Recursive true -Server corp.example`,
			`accounts: Remove-ADObject -Credential CORP\join -Identity c0ffee00-0000-0000-0000-000000000001 -Recursive true -Server corp.example`,
		}, differs: destroyed},
		"the accounts belong to others": {plan: nil, differs: func(s *stage) {
			destroyed(s)
			for i := range s.seen.Directory.Computers {
				s.seen.Directory.Computers[i].GUID = computer("").GUID
			}
		}},
		"the domain does not answer": {plan: []string{"wait (Deleting): looking up the computer accounts in corp.example"}, differs: func(s *stage) { destroyed(s); s.seen.Directory = nil }},
		"the credentials are gone": {plan: nil, differs: func(s *stage) {
			s.want.Domain.Join, s.want.Domain.Forming = hostagent.Credential{}, hostagent.Credential{}
		}},
		"no VM runs": {plan: nil, differs: func(s *stage) {
			s.seen.Cluster = nil
			for n := range 2 {
				s.silence(n + 1)
				s.want.Members[n].Up = false
			}
		}},
		"no member answers":       {plan: []string{"wait (Deleting): the operator cannot reach failover cluster FILES-CL now"}, differs: func(s *stage) { s.seen.Cluster = nil; s.silence(1); s.silence(2) }},
		"no member was asked yet": {plan: []string{"wait (Deleting): the operator cannot reach failover cluster FILES-CL now"}, differs: func(s *stage) { s.seen = nil }},
		"nothing was ever set up": {plan: nil, differs: func(s *stage) {
			s.seen.Cluster = nil
			for n := range 2 {
				s.silence(n + 1)
				s.want.Members[n].SetUp = false
			}
		}},
	})
}

package lifecycle_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/fact"
	"guestclustering.io/operator/pkg/hypervsim/windows"
)

// formingCalls has the cmdlets that create or join something in VMs while a failover cluster is formed, and how often each takes
// effect.
var formingCalls = map[string]int{
	"Install-WindowsFeature": 2, "Add-Computer": 2, "Restart-Computer": 2, "Initialize-SharedDisk": 2, "Start-ClusterValidation": 1,
	"New-Cluster": 1, "Add-SharedDisk": 2, "Set-ClusterQuorum": 1, "Set-ClusterNetworkRole": 2, "Set-ClusterHeartbeat": 1,
	"Add-ClusterFileServerRole": 1, "New-ClusterShare": 1,
}

// done counts the calls that took effect, by cmdlet.
func (s *site) done() map[string]int {
	out := map[string]int{}
	for _, e := range s.world.Journal(0) {
		if e.Call != nil && e.Effect != "" {
			out[e.Call.Cmdlet]++
		}
	}
	return out
}

// unlikeFormingCalls returns the cmdlets that took effect more or less often than necessary.
func (s *site) unlikeFormingCalls() []string {
	var out []string
	done := s.done()
	for _, name := range slices.Sorted(maps.Keys(formingCalls)) {
		if cmdlet := atWorld(name); cmdlet != "" && done[cmdlet] != formingCalls[name] {
			out = append(out, fmt.Sprintf("%s: %d times, not %d", cmdlet, done[cmdlet], formingCalls[name]))
		}
	}
	return out
}

// expectFormedOnce checks that the failover cluster works as if nothing had happened, and that nothing was done twice.
func (s *site) expectFormedOnce(ctx context.Context, gc *v1alpha1.GuestCluster) {
	GinkgoHelper()
	serves(ctx, gc)
	Expect(s.unlikeFormingCalls()).To(BeEmpty(), "calls that took effect more or less often than necessary")
	s.expectFailoverCluster(gc)
}

// expectFailoverCluster checks that the status of the guest cluster and the world have the same, working failover cluster, and that the
// status lists everything that was created in the domain.
func (s *site) expectFailoverCluster(gc *v1alpha1.GuestCluster) {
	GinkgoHelper()
	clusters := s.world.State().GuestClusters
	Expect(clusters).To(HaveLen(1))
	cluster := clusters[0]
	Expect(cluster.Witness).To(HaveValue(HaveField("State", "Online")))
	Expect(cluster.Nodes).To(HaveLen(2))
	Expect(cluster.Nodes).To(HaveEach(HaveField("State", "Up")))
	Expect(cluster.Roles).To(ContainElement(And(HaveField("Name", "FILES-FS"), HaveField("Served", true), HaveField("Shares", ConsistOf("invoices")))))
	recorded := gc.Status.FailoverCluster
	Expect(recorded.ID).To(BeEquivalentTo(cluster.ID))
	Expect(recorded.ObjectGUID).NotTo(BeEmpty())
	Expect(recorded.Roles).To(ConsistOf(And(HaveField("State", "Online"), HaveField("ObjectGUID", Not(BeEmpty())))))
	Expect(gc.Status.Members).To(HaveLen(2))
	Expect(gc.Status.Members).To(HaveEach(And(HaveField("NodeState", v1alpha1.NodeUp), HaveField("ComputerObjectGUID", Not(BeEmpty())))))
	Expect(gc.Status.SharedDisks).To(HaveLen(2))
	Expect(gc.Status.SharedDisks).To(HaveEach(And(HaveField("DiskGUID", Not(BeEmpty())), HaveField("ClusterState", "Online"))))
}

var _ = Describe("Forming the failover cluster", func() {
	It("continues with another manager after any step", func(ctx SpecContext) {
		forms := func(ctx context.Context, s *site) *v1alpha1.GuestCluster {
			s.giveAccounts(ctx)
			return s.guestCluster(ctx, "files", failover)
		}
		sideBySide(ctx, stops(ctx, forms, func(ctx context.Context, s *site, gc *v1alpha1.GuestCluster) { s.expectFormedOnce(ctx, gc) }))
	})

	It("does nothing twice when an answer is lost", func(ctx SpecContext) {
		after := drops(hypervsim.DropAfter, slices.Sorted(maps.Keys(formingCalls))...)
		before := drops(hypervsim.DropBefore, "Add-Computer", "Restart-Computer", "Initialize-SharedDisk", "New-Cluster")
		var cases []sideCase
		for _, faults := range deal(slices.Concat(after, before), 4) {
			cases = append(cases, withFaults(faults, func(ctx context.Context, s *site) {
				s.giveAccounts(ctx)
				s.expectFormedOnce(ctx, s.guestCluster(ctx, "files", failover))
			}))
		}
		sideBySide(ctx, cases)
	})

	It("succeeds where parallel sessions crash PowerShell, and long ones are cut", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			m.Hosts = m.Hosts[:2]
			m.Untrue = slices.DeleteFunc(m.Untrue, func(id fact.ID) bool { return id == "psdirect-parallel-sessions" || id == "psdirect-silence-cutoff" })
		}})
		s.giveAccounts(ctx)
		var all []*v1alpha1.GuestCluster
		for _, name := range []string{"one", "two", "three"} {
			all = append(all, s.guestCluster(ctx, name, failover, noRoles))
		}
		for _, gc := range all {
			serves(ctx, gc)
		}
		Expect(s.done()).To(HaveKeyWithValue("New-Cluster", len(all)))
	})

	It("succeeds where sessions hang, correct passwords are refused, and a node that is down slows queries", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Untrue = hypervsim.DefaultModel().Untrue }})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		s.expectFormedOnce(ctx, gc)
		Expect(s.world.StopClusterService(s.vm("FILES-2"))).To(Succeed())
		Eventually(func() []v1alpha1.MemberStatus {
			ready(ctx, gc)()
			return gc.Status.Members
		}).WithTimeout(forming).Should(HaveExactElements(HaveField("NodeState", v1alpha1.NodeUp), HaveField("NodeState", v1alpha1.NodeDown)))
	})

	It("reports at once why a validation does not start, and continues when it does", func(ctx SpecContext) {
		s := newSite(ctx)
		fault, err := s.world.AddFault(hypervsim.Fault{
			Cmdlet: atWorld("Start-ClusterValidation"), Kind: hypervsim.Error, Error: hostagent.CallError{Category: "InvalidOperation", Message: "Test-Cluster could not be started."},
		})
		Expect(err).NotTo(HaveOccurred())
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(stalled(ctx, gc)).WithTimeout(forming).Should(HavePrefix("True ValidationFailed: validate FILES-1, FILES-2: Test-Cluster could not be started."))
		Expect(s.world.RemoveFault(fault)).To(Succeed())
		s.expectFormedOnce(ctx, gc)
	})
})

var _ = Describe("The domain of a failover cluster", func() {
	It("may already have the names, control the local administrators, or stop when the members are up", func(ctx SpecContext) {
		cases := []sideCase{
			{"no domain controller once Ready", domainGoesAway}, {"no computer account once Ready", accountIsRemoved}, {"prepared accounts", accountsArePrepared},
			{"the name of another guest cluster's member", memberNameIsShared},
		}
		for _, name := range []string{"FILES-2", "FILES-CL", "FILES-FS"} {
			cases = append(cases, nameIsTaken(name))
		}
		for _, policy := range []windows.AdministratorPolicy{windows.RotateAdministrator, windows.RenameAdministrator, windows.DisableAdministrator} {
			cases = append(cases, policyTakesAdministrator(policy))
		}
		sideBySide(ctx, cases)
	})

	It("is joined again by members that lost power while they joined", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Durations.JoinDomain = 15 * time.Minute }})
		_, err := s.world.AddFault(hypervsim.Fault{Cmdlet: "Add-Computer", Kind: hypervsim.Delay}) // counts the calls when they arrive
		Expect(err).NotTo(HaveOccurred())
		Expect(s.world.PrepareComputerAccount("FILES-1", "OU=Clusters,DC=corp,DC=example", "join")).To(Succeed())
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(s.world.Faults).WithTimeout(forming).Should(ConsistOf(HaveField("Hit", BeNumerically(">", 0))))
		s.polls(1)
		for _, member := range []string{"FILES-1", "FILES-2"} {
			Expect(s.world.TurnOffVM(s.vm(member))).To(Succeed())
		}
		serves(ctx, gc)
		Expect(s.world.Journal(0)).To(ContainElement(HaveField("Effect", HavePrefix("the interrupted join of"))))
		s.expectFailoverCluster(gc)
	})
})

func memberNameIsShared(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	serves(ctx, s.guestCluster(ctx, "files", failover))
	twin := s.guestCluster(ctx, "twin", failover, noRoles, named("FILES-1", "TWIN-2"))
	Eventually(stalled(ctx, twin)).Should(Equal("True NameTaken: in domain corp.example, the name FILES-1 belongs to a member of guest cluster files; choose another name in spec.members.named"))
	s.polls(3)
	Expect(s.ran("New-VM")).To(Equal(2))
}

func accountsArePrepared(ctx context.Context, s *site) {
	for name, account := range map[string]string{"FILES-1": "join", "FILES-2": "join", "FILES-CL": "forming"} {
		Expect(s.world.PrepareComputerAccount(name, "OU=Clusters,DC=corp,DC=example", account)).To(Succeed())
	}
	s.giveAccounts(ctx)
	s.expectFormedOnce(ctx, s.guestCluster(ctx, "files", failover, func(gc *v1alpha1.GuestCluster) {
		gc.Spec.GuestAccess.CredentialsSecretRef = nil // so that the sessions use join@corp.example
	}))
}

// accountIsRemoved removes the failover cluster's computer account, without which the cluster creates no role and does not restart its name.
func accountIsRemoved(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	serves(ctx, gc)
	Expect(s.world.RemoveComputerAccount("FILES-CL")).To(Succeed())
	Eventually(ready(ctx, gc)).Should(HavePrefix("False AccountLost: domain corp.example has no computer account FILES-CL; restore it "))
	Expect(condition(ctx, gc, v1alpha1.ConditionAvailable)()).To(Equal("True Succeeded"))
}

// nameIsTaken checks that no member joins while another computer object has one of the names.
func nameIsTaken(name string) sideCase {
	return sideCase{"computer account " + name, func(ctx context.Context, s *site) {
		Expect(s.world.AddComputerAccount(name)).To(Succeed())
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(stalled(ctx, gc)).WithTimeout(forming).Should(And(
			HavePrefix("True NameTaken: computer account "+name+" already exists and does not belong to this guest cluster; "), ContainSubstring("remove the account")))
		s.polls(3)
		Expect(s.ran("Add-Computer")).To(BeZero())
		Expect(s.world.RemoveComputerAccount(name)).To(Succeed())
		s.expectFormedOnce(ctx, gc)
	}}
}

// policyTakesAdministrator lets the domain control the local administrator from the restart that completes the join.
func policyTakesAdministrator(policy windows.AdministratorPolicy) sideCase {
	return sideCase{"policy " + string(policy), func(ctx context.Context, s *site) {
		Expect(s.world.SetAdministratorPolicy(policy)).To(Succeed())
		s.giveAccounts(ctx)
		s.expectFormedOnce(ctx, s.guestCluster(ctx, "files", failover))
	}}
}

// domainGoesAway stops the domain, so that VMs refuse its accounts. The state of the failover cluster is then unknown, neither down
// nor Ready. The role stays available, and the operator changes nothing.
func domainGoesAway(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	serves(ctx, gc)
	from := s.now()
	Expect(s.world.StopDomainController()).To(Succeed())
	const why = "DomainUnreachable: no member accepts the account of guestAccess any more; make sure that a domain controller of corp.example answers, "
	Eventually(condition(ctx, gc, v1alpha1.ConditionReconciling)).Should(HavePrefix("True " + why))
	for _, t := range []v1alpha1.ConditionType{v1alpha1.ConditionFormed, v1alpha1.ConditionQuorumHealthy, v1alpha1.ConditionServing, v1alpha1.ConditionAvailable} {
		Eventually(condition(ctx, gc, t)).Should(And(HavePrefix("Unknown "+why), MatchRegexp("; last known: FILES-FS was online on FILES-.$")), string(t))
	}
	Expect(stalled(ctx, gc)()).To(HavePrefix("False "))
	s.polls(4)
	Expect(s.cmdlets(from)).To(BeEmpty())
	Expect(s.world.State().GuestClusters[0].Roles).To(ContainElement(And(HaveField("Name", "FILES-FS"), HaveField("Served", true), HaveField("Interruptions", 0))))
}

package lifecycle_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

func reports(gc *v1alpha1.GuestCluster) {
	gc.Spec.AntiAffinity.Remediation = v1alpha1.RemediationReport
}

// moves returns the live migrations that the operator has started since an entry.
func (s *site) moves(since int) []string {
	var out []string
	for _, e := range s.changes(since) {
		if e.Call.Cmdlet == "Move-ClusterVirtualMachineRole" {
			out = append(out, e.Effect)
		}
	}
	return out
}

// expectOneMoveAtATime checks that the operator starts a live migration only after the previous one has ended.
func (s *site) expectOneMoveAtATime(since int) {
	GinkgoHelper()
	under := ""
	for _, e := range s.world.Journal(since) {
		switch {
		case e.Call != nil && e.Call.Cmdlet == "Move-ClusterVirtualMachineRole":
			Expect(under).To(BeEmpty(), "%s started during %s", e.Effect, under)
			under = e.Effect
		case e.Call == nil && strings.Contains(e.Effect, " moved from "):
			under = ""
		}
	}
}

// freeHost returns the host that runs no VM.
func (s *site) freeHost() string {
	GinkgoHelper()
	state := s.world.State()
	for _, h := range state.Hosts {
		if !slices.ContainsFunc(state.Machines, func(vm hypervsim.VMState) bool { return vm.Host == h.Name }) {
			return h.Name
		}
	}
	Fail("every host runs a VM")
	return ""
}

var _ = Describe("Placement", func() {
	It("is reported while one host is lost and another is drained, and repaired with one migration when the host is back", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			// This is long enough to observe the state in between.
			m.Durations.Detection, m.Durations.Resiliency = 5*time.Minute, 100*time.Second
		}})
		web := s.guestCluster(ctx, "web", members(3))
		becomesReady(ctx, web)
		group, hc := s.existingGroup(ctx, "web"), s.hostClusterObject(ctx)
		one := s.vm("WEB-1")
		lost, drained := s.vmState(one).Host, s.freeHost()
		writes := s.statusWrites(ctx, "web")
		from := s.now()

		By("draining " + drained + " and losing " + lost)
		Expect(s.world.Drain(drained)).To(Succeed())
		Eventually(func() []v1alpha1.HostStatus { return s.hostClusterObject(ctx).Status.Hosts }).Should(ContainElement(And(HaveField("Name", drained), HaveField("State", "Paused"))))
		Expect(s.hostClusterObject(ctx).Status.Summary.Message).To(Equal(drained + " is paused for maintenance (Resume-ClusterNode ends it)"))
		Expect(s.world.FailHost(lost)).To(Succeed())
		Eventually(func() string { return s.vmState(one).Host }).ShouldNot(Equal(lost))
		shared := s.vmState(one).Host
		Eventually(condition(ctx, web, v1alpha1.ConditionPlacementSatisfied)).Should(HavePrefix("False Violated: members share host " + shared))
		Eventually(ready(ctx, web)).Should(Equal("True Succeeded"), "placement is a preference, so it does not affect Ready")
		Expect(condition(ctx, web, v1alpha1.ConditionAvailable)()).To(Equal("True Succeeded"))
		Eventually(condition(ctx, group, v1alpha1.ConditionSatisfied)).Should(HavePrefix("False Violated: members share host " + shared))
		Expect(group.Status.Violations).To(ConsistOf(And(HaveField("HostName", shared), HaveField("Members", ContainElement("WEB-1")))))
		Expect(web.Status.Summary.Message).To(HavePrefix("members share host " + shared))
		Expect(writes()).To(ContainElement(Or(
			ContainSubstring("MachinesReady Unknown ObservationIncomplete: the state of WEB-1 is unknown; it last ran on "+lost),
			ContainSubstring("MachinesReady False Restarting: WEB-1 waits for a restart after the failure of "+lost))))
		s.polls(2)
		Expect(s.cmdlets(from)).To(BeEmpty(), "the hosts restart the member, not the operator, and no host is free for a migration")

		By("turning on " + lost)
		Expect(s.world.ReturnHost(lost)).To(Succeed())
		Eventually(condition(ctx, web, v1alpha1.ConditionPlacementSatisfied)).Should(Equal("True Succeeded"))
		becomesReady(ctx, web, group, hc)
		Expect(s.moves(from)).To(ConsistOf(HaveSuffix(fmt.Sprintf("from %s to %s", shared, lost))))
		Expect(s.world.Resume(drained)).To(Succeed())
		Eventually(func() string { return s.hostClusterObject(ctx).Status.Summary.Hosts }).Should(Equal("4/4"))
		s.expectRest(ctx, 3)
		Expect(s.cmdlets(from)).To(Equal([]string{"Move-ClusterVirtualMachineRole"}))
	})

	It("is unknown while no host answers, and the operator changes nothing", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		becomesReady(ctx, gc)
		want, from := s.pictures(ctx), s.now()
		hc, disk, group := s.hostClusterObject(ctx), s.existingDisk(ctx, "files-data"), s.existingGroup(ctx, "files")
		id, err := s.world.AddFault(hypervsim.Fault{Kind: hypervsim.DropBefore})
		Expect(err).NotTo(HaveOccurred())
		Eventually(ready(ctx, hc)).Should(HavePrefix("False HostUnreachable: no host reports the state of the host cluster; trying again: "))
		unread := "Unknown HostUnreachable: the hosts of " + s.hostCluster + " cannot be read; see HostCluster " + s.hostCluster
		Eventually(ready(ctx, gc)).Should(Equal(unread))
		Eventually(ready(ctx, disk)).Should(Equal(unread))
		Eventually(ready(ctx, group)).Should(HavePrefix("Unknown HostUnreachable: "))
		Expect(condition(ctx, gc, v1alpha1.ConditionStalled)()).To(Equal("False Succeeded"))
		Expect(gcMember(gc, "FILES-1").VMID).NotTo(BeEmpty(), "the status keeps the last known values")
		s.operator.end()
		s.start()
		Consistently(ready(ctx, gc)).WithTimeout(2 * time.Second).Should(Equal(unread))
		Expect(s.world.RemoveFault(id)).To(Succeed())
		becomesReady(ctx, hc, gc, disk, group)
		Expect(s.pictures(ctx)).To(Equal(want))
		Expect(s.cmdlets(from)).To(BeEmpty())
	})

	It("is unknown while the connection leads to another host cluster, and a deletion waits", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", noDisks)
		becomesReady(ctx, gc)
		hc := s.hostClusterObject(ctx)
		other, err := hypervsim.New(hypervsim.DefaultModel(), hypervsim.NewRealClock(speed))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(other.Close)
		s.operator.end()
		s.startThrough(other.Driver())
		Eventually(stalled(ctx, hc)).Should(HavePrefix("True OtherHostCluster: the hosts in spec.agent belong to host cluster "))
		s.delete(ctx, gc)
		Consistently(gone(ctx, gc)).WithTimeout(2 * time.Second).Should(BeFalse())
		Expect(s.vmState(s.vm("FILES-1")).State).To(Equal("Running"))

		By("restoring the connection")
		s.operator.end()
		s.start()
		Eventually(gone(ctx, gc)).Should(BeTrue())
		becomesReady(ctx, hc)
	})

	It("is only reported if the rule says so, and otherwise repaired one member at a time", func(ctx SpecContext) {
		s := newSite(ctx)
		reported := s.guestCluster(ctx, "reported", noDisks, reports)
		a, b := s.guestCluster(ctx, "a", noDisks), s.guestCluster(ctx, "b", noDisks)
		becomesReady(ctx, reported, a, b)
		from := s.now()
		for _, name := range []string{"REPORTED", "A", "B"} {
			Expect(s.world.MoveVM(s.vm(name+"-2"), s.vmState(s.vm(name+"-1")).Host)).To(Succeed())
		}
		Eventually(condition(ctx, reported, v1alpha1.ConditionPlacementSatisfied)).Should(Equal("False Violated: members share host " + s.vmState(s.vm("REPORTED-1")).Host))
		Eventually(func() []string { return s.moves(from) }).Should(HaveLen(2))
		for _, gc := range []*v1alpha1.GuestCluster{a, b} {
			Eventually(func() bool {
				return s.vmState(s.vm(capitals(gc.Name)+"-1")).Host != s.vmState(s.vm(capitals(gc.Name)+"-2")).Host
			}).Should(BeTrue())
			Eventually(condition(ctx, gc, v1alpha1.ConditionPlacementSatisfied)).Should(Equal("True Succeeded"))
		}
		s.expectRest(ctx, 3)
		Expect(s.moves(from)).To(ConsistOf(ContainSubstring(s.vm("A-")), ContainSubstring(s.vm("B-"))))
		s.expectOneMoveAtATime(from)
		Expect(condition(ctx, reported, v1alpha1.ConditionPlacementSatisfied)()).To(HavePrefix("False Violated: "))

		By("turning on the repair")
		edit(ctx, reported, func(gc *v1alpha1.GuestCluster) { gc.Spec.AntiAffinity.Remediation = v1alpha1.RemediationMigrate })
		Eventually(condition(ctx, reported, v1alpha1.ConditionPlacementSatisfied)).Should(Equal("True Succeeded"))
	})

	It("is repaired even if hosts refuse to change roles in a remote session", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Untrue = disturbing }})
		web := s.guestCluster(ctx, "web", noDisks)
		becomesReady(ctx, web)
		from := s.now()
		Expect(s.world.MoveVM(s.vm("WEB-2"), s.vmState(s.vm("WEB-1")).Host)).To(Succeed())
		Eventually(func() []string { return s.moves(from) }).Should(ConsistOf(ContainSubstring(s.vm("WEB-"))), "the operator knows the logon since it created the VMs")
		Eventually(func() bool { return s.vmState(s.vm("WEB-1")).Host != s.vmState(s.vm("WEB-2")).Host }).Should(BeTrue())
		Eventually(condition(ctx, web, v1alpha1.ConditionPlacementSatisfied)).Should(Equal("True Succeeded"))
	})

	It("considers all rules together, so that two of them never move a VM back and forth", func(ctx SpecContext) {
		s := newSite(ctx)
		together := &v1alpha1.AntiAffinityGroup{
			ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "together"},
			Spec: v1alpha1.AntiAffinityGroupSpec{
				HostClusterRef: v1alpha1.HostClusterReference{Name: s.hostCluster}, Remediation: v1alpha1.RemediationMigrate,
				GuestClusters: []v1alpha1.GuestClusterReference{{Name: "a"}, {Name: "b"}},
			},
		}
		Expect(c.Create(ctx, together)).To(Succeed())
		Eventually(condition(ctx, together, v1alpha1.ConditionRuleApplied)).Should(Equal("True NoMembersYet"))
		a, b := s.guestCluster(ctx, "a", noDisks), s.guestCluster(ctx, "b", noDisks)
		becomesReady(ctx, a, b, together)
		Eventually(condition(ctx, together, v1alpha1.ConditionSatisfied)).Should(Equal("True Succeeded"), "four VMs, four hosts")
		Expect(s.group(s.vm("A-1")).ClassNames).To(ConsistOf(together.Status.ClassName, s.existingGroup(ctx, "a").Status.ClassName))

		By("moving a VM to the host of a member of the other guest cluster")
		from := s.now()
		home := s.vmState(s.vm("A-2")).Host
		Expect(s.world.MoveVM(s.vm("A-2"), s.vmState(s.vm("B-1")).Host)).To(Succeed())
		Eventually(func() []string { return s.moves(from) }).Should(HaveLen(1))
		Eventually(condition(ctx, together, v1alpha1.ConditionSatisfied)).Should(Equal("True Succeeded"))
		// The status is outdated for a moment after the move.
		s.polls(4)
		becomesReady(ctx, a, b, together)
		s.expectRest(ctx, 3)
		Expect(s.moves(from)).To(ConsistOf(HaveSuffix(" to " + home)))

		By("draining a host, so that the rules cannot all be satisfied")
		from = s.now()
		Expect(s.world.Drain(home)).To(Succeed())
		Eventually(condition(ctx, together, v1alpha1.ConditionSatisfied)).Should(And(HavePrefix("False Violated: members share host "), HaveSuffix("; cannot migrate now: no other host can run it without violating an anti-affinity rule: "+home+" is paused")))
		becomesReady(ctx, a, b)
		s.polls(6)
		Expect(s.moves(from)).To(BeEmpty())
		Expect(s.world.Resume(home)).To(Succeed())
		Eventually(condition(ctx, together, v1alpha1.ConditionSatisfied)).Should(Equal("True Succeeded"))
		s.expectRest(ctx, 3)
		Expect(s.moves(from)).To(HaveLen(1))

		By("deleting the rule, which removes only its own class name")
		s.delete(ctx, together)
		Eventually(gone(ctx, together)).Should(BeTrue())
		Expect(s.group(s.vm("A-1")).ClassNames).To(ConsistOf(s.existingGroup(ctx, "a").Status.ClassName))
	})
})

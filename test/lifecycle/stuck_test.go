package lifecycle_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/resource"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

// setUpLimit is longer than the operator waits for Windows in a member.
const setUpLimit = 46 * time.Minute

// named lists the members by name.
func named(names ...string) func(*v1alpha1.GuestCluster) {
	return func(gc *v1alpha1.GuestCluster) {
		gc.Spec.Members = v1alpha1.GuestClusterMembers{Type: v1alpha1.MembersNamed}
		for _, name := range names {
			gc.Spec.Members.Named = append(gc.Spec.Members.Named, v1alpha1.NamedMember{Name: name})
		}
	}
}

func noRoles(gc *v1alpha1.GuestCluster) { gc.Spec.Failover().Roles = nil }

var _ = Describe("An image whose set-up never ends", func() {
	It("is reported, and the failover cluster is formed after following the messages", func(ctx SpecContext) {
		const good = pool + `\Images\good.vhdx`
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			right := m.Images[0]
			right.Path, m.Images[0].AsksForKey = good, true
			m.Images = append(m.Images, right)
		}})
		s.giveAccounts(ctx)
		files, other := s.guestCluster(ctx, "files", failover), s.guestCluster(ctx, "other", failover, noRoles, named("OTHER-A", "OTHER-B"))
		Eventually(func() []hypervsim.VMState { return s.world.State().Machines }).Should(And(HaveLen(4), HaveEach(HaveField("Guest.Waits", "it asks for a product key"))))
		for _, gc := range []*v1alpha1.GuestCluster{files, other} {
			Eventually(s.stalledAfter(ctx, gc, setUpLimit)).Should(And(HavePrefix("True SetUpStalled: "), ContainSubstring("; once that is corrected, delete this guest cluster and create it again")))
		}

		By("correcting the image, and creating the guest cluster again")
		edit(ctx, s.hostClusterObject(ctx), func(hc *v1alpha1.HostCluster) { hc.Spec.Images[0].Path = good })
		s.delete(ctx, files)
		Eventually(gone(ctx, files)).Should(BeTrue())
		files = s.guestCluster(ctx, "files", failover)

		By("replacing the members of another one, one at a time")
		edit(ctx, other, named("OTHER-C", "OTHER-B"))
		Eventually(func() string { return s.vmState(s.vm("OTHER-A")).ID }).WithTimeout(forming).Should(BeEmpty())
		Eventually(stalled(ctx, other)).WithTimeout(forming).Should(ContainSubstring("; once that is corrected, enter a new name instead of OTHER-B in spec.members.named "))
		edit(ctx, other, named("OTHER-C", "OTHER-D"))
		serves(ctx, other)
		serves(ctx, files)
	})
})

var _ = Describe("An image that Secure Boot refuses", func() {
	It("is reported, and its VMs can be removed", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Images[0].UnknownSigner = true }})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(func() []hypervsim.VMState { return s.world.State().Machines }).Should(And(HaveLen(2), HaveEach(HaveField("State", "Running"))))
		Eventually(s.stalledAfter(ctx, gc, setUpLimit)).Should(HavePrefix("True SetUpStalled: Windows in FILES-1 does not start; look at the member's console: "))
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).Should(BeTrue())
	})
})

var _ = Describe("A new disk of a running failover cluster", func() {
	It("is not formatted if the members see something else, until someone has followed the message", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		add := func(name, size string) {
			edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
				disk := gc.Spec.SharedDisks[1].DeepCopy()
				disk.Name, disk.Template.Spec.Size = name, resource.MustParse(size)
				gc.Spec.SharedDisks = append(gc.Spec.SharedDisks, *disk)
			})
		}

		By("connecting the members to another disk with its size and location")
		connect := func(w *hypervsim.World, vm string) error {
			return w.ConnectISCSIDisk(vm, "backup", 2, 10*hypervsim.GiB)
		}
		Expect(onBoth(connect)(s, "")).To(Succeed())
		add("logs", "10Gi")
		Eventually(stalled(ctx, gc)).Should(And(HavePrefix("True DisksIndistinguishable: disk logs looks the same as another disk in the members "), HaveSuffix("; detach what is not in sharedDisks, or give it another size")))
		Expect(onBoth(func(w *hypervsim.World, vm string) error { return w.DisconnectISCSIDisk(vm, "backup") })(s, "")).To(Succeed())
		serves(ctx, gc)

		By("initializing a disk by hand before the operator does")
		fault, err := s.world.AddFault(hypervsim.Fault{Cmdlet: atWorld("Initialize-SharedDisk"), Kind: hypervsim.Error})
		Expect(err).NotTo(HaveOccurred())
		add("dumps", "20Gi")
		Eventually(func() int { return s.world.Faults()[0].Hit }).Should(BeNumerically(">", 0))
		dumps := s.existingDisk(ctx, "files-dumps").Status.Path
		Expect(s.world.InitializeDiskAsMBR(s.vm("FILES-2"), dumps)).To(Succeed())
		Expect(s.world.RemoveFault(fault)).To(Succeed())
		Eventually(stalled(ctx, gc)).Should(HavePrefix("True DiskHasData: disk dumps has a partition table other than GPT, and the operator does not format it; if no one needs its data, clear it in a member (Clear-Disk)"))
		s.polls(3)
		Expect(s.world.ClearDisk(s.vm("FILES-2"), dumps)).To(Succeed())
		serves(ctx, gc)
	})
})

var _ = Describe("A member whose Windows hangs", func() {
	It("is reported when the time limit has passed, while the role stays available, and recovers", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		member := idle(s)
		fault, err := s.world.AddFault(hypervsim.Fault{VM: s.vm(member), Kind: hypervsim.Hang})
		Expect(err).NotTo(HaveOccurred())
		Eventually(func() string {
			// The time limit begins when the operator has waited for an answer in vain.
			s.operator.skip(setUpLimit)
			return stalled(ctx, gc)()
		}).WithPolling(5 * time.Second).WithTimeout(3 * patience).Should(HavePrefix("True GuestUnreachable: Windows in " + member + " no longer answers ("))
		Expect(condition(ctx, gc, v1alpha1.ConditionAvailable)()).To(Equal("True Succeeded"))
		Expect(s.world.RemoveFault(fault)).To(Succeed())
		serves(ctx, gc)
	})
})

var _ = Describe("A validation that never ends", func() {
	It("is named when it takes long, and stalls the guest cluster at its limit", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Durations.Validate = 23 * time.Hour }})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(func() int { return s.ran("Start-ClusterValidation") }).WithTimeout(forming).Should(Equal(1))
		const stage = "validating the members and forming FILES-CL"
		Eventually(ready(ctx, gc)).Should(Equal("False Forming: " + stage))
		s.polls(3)
		// A skip does not shorten the timers of the controller, so a change of the spec starts the reconcile.
		pass := func(d time.Duration, policy v1alpha1.DeletionPolicy) {
			s.operator.skip(d)
			edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.DeletionPolicy = policy })
		}
		const slow = stage + ": Windows is validating the members"
		pass(21*time.Minute, v1alpha1.DeletionPolicyOrphan)
		Eventually(ready(ctx, gc)).Should(MatchRegexp("^False Forming: " + slow + `.* \(waiting since .+ UTC; if that is too long, look at the events`))
		pass(2*time.Hour, v1alpha1.DeletionPolicyDelete)
		Eventually(stalled(ctx, gc)).Should(MatchRegexp("^True Forming: not finished after 2 hours: " + slow))
	})
})

var _ = Describe("A reference to a SharedDisk that does not exist", func() {
	It("stalls the guest cluster after ten minutes, until the disk is created", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", refersTo("logs"))
		const missing = "InvalidSpec: SharedDisk logs does not exist; create it, or correct sharedDiskRef"
		Eventually(ready(ctx, gc)).Should(Equal("False " + missing))
		Expect(stalled(ctx, gc)()).To(HavePrefix("False "))
		// A skip does not shorten the timers of the controller, so a change of the spec starts the reconcile.
		Eventually(func() string {
			s.operator.skip(11 * time.Minute)
			edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.Machine.CPUs = gc.Spec.Machine.CPUs%4 + 1 })
			Eventually(ready(ctx, gc)).Should(Equal("False " + missing))
			return stalled(ctx, gc)()
		}).Should(Equal("True " + missing))
		becomesReady(ctx, s.sharedDisk(ctx, "logs"), gc)
	})
})

// stalledAfter lets a time limit pass each time before it returns the condition Stalled, because the limit only begins when the operator has
// seen its cause.
func (s *site) stalledAfter(ctx context.Context, gc *v1alpha1.GuestCluster, limit time.Duration) func() string {
	return func() string {
		s.operator.skip(limit)
		s.polls(5)
		return stalled(ctx, gc)()
	}
}

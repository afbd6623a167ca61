package lifecycle_test

import (
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/fact"
)

// reverseFacts makes each disputed fact the opposite of what it is by default.
func reverseFacts(m *hypervsim.Model) {
	usual := hypervsim.DefaultModel().Untrue
	m.Untrue = slices.DeleteFunc(fact.Disputed(), func(id fact.ID) bool { return slices.Contains(usual, id) })
}

var _ = Describe("A Japanese Windows in which every disputed fact is reversed", func() {
	It("runs a failover cluster from its creation to its deletion", func(ctx SpecContext) {
		s := newSite(ctx, culture("ja-JP"), settings{model: reverseFacts})
		s.giveAccounts(ctx)
		spare := *s.newGuestCluster("files").Spec.SharedDisks[0].DeepCopy()
		spare.Name = "spare"
		gc := s.guestCluster(ctx, "files", failover, func(gc *v1alpha1.GuestCluster) { gc.Spec.SharedDisks = append(gc.Spec.SharedDisks, spare) })
		serves(ctx, gc)

		By("removing a disk, which Windows refuses while two members run")
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.SharedDisks = gc.Spec.SharedDisks[:2] })
		Eventually(condition(ctx, gc, v1alpha1.ConditionReconciling)).WithTimeout(forming).
			Should(And(HavePrefix("True WaitingForHost: "), ContainSubstring("detach files-spare.vhds: if the disk stays in use, shut the members down one after the other")))
		Expect(s.world.ShutDownVM(s.vm("FILES-2"))).To(Succeed())
		Eventually(condition(ctx, s.existingDisk(ctx, "files-spare"), v1alpha1.ConditionAttached)).WithTimeout(forming).Should(HavePrefix("False Unclaimed: "))
		serves(ctx, gc)

		By("deleting it")
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).WithTimeout(forming).Should(BeTrue())
		Expect(s.world.State().Machines).To(BeEmpty())
		Expect(s.world.State().Domain.Computers).NotTo(ContainElement(HavePrefix("FILES-")))
	})
})

package lifecycle_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"guestclustering.io/operator/api/v1alpha1"
)

const moreRolesYAML = `
- {name: ORDERS, type: GenericService, genericService: {serviceName: OrdersSvc}}
- {name: PRICES, type: GenericApplication, genericApplication: {commandLine: 'C:\Prices\prices.exe'}}
- {name: ORDERS-DTC, type: DistributedTransactionCoordinator, disk: log}
- {name: SALES, type: External, external: {group: sales-ag}}
`

// moreRoles adds a service, a program, a transaction coordinator with its disk, and a group that someone else has created.
func moreRoles(gc *v1alpha1.GuestCluster) {
	var roles []v1alpha1.FailoverRole
	Expect(yaml.UnmarshalStrict([]byte(moreRolesYAML), &roles)).To(Succeed())
	gc.Spec.Clustering.Failover.Roles = append(gc.Spec.Clustering.Failover.Roles[:1], roles...)
	disk := gc.Spec.SharedDisks[1].DeepCopy()
	disk.Name = "log"
	gc.Spec.SharedDisks = append(gc.Spec.SharedDisks[:2], *disk)
}

var _ = Describe("The roles of applications", func() {
	It("are added to a running cluster, move away from a member without their service, and leave the group of someone else when they go", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		for _, m := range gc.Status.Members {
			Expect(s.world.InstallService(m.VMID, "OrdersSvc")).To(Succeed())
		}
		Expect(s.world.AddClusterRole(gc.Status.Members[0].VMID, "sales-ag")).To(Succeed())
		from := s.now()
		edit(ctx, gc, moreRoles)
		Eventually(stalled(ctx, gc)).Should(HavePrefix(`True ApplicationMissing: role PRICES needs program C:\Prices\prices.exe, which does not exist in FILES-1, FILES-2; install it there`))
		for _, m := range gc.Status.Members {
			Expect(s.world.InstallProgram(m.VMID, `C:\Prices\prices.exe`)).To(Succeed())
		}
		servesClients(ctx, s, gc)
		Expect(s.ran("Add-ClusterResource")).To(Equal(1))
		Expect(s.changes(from)).To(ContainElement(HaveField("Effect", MatchRegexp(`(as cluster disk log, with drive|the drive letter) [E-Z]\b`))))

		By("removing the service from the member that runs it")
		owner := gcMember(gc, role(gc, "ORDERS").OwnerMember)
		Expect(s.world.RemoveService(owner.VMID, "OrdersSvc")).To(Succeed())
		Eventually(stalled(ctx, gc)).Should(HavePrefix("True ApplicationMissing: role ORDERS needs service OrdersSvc, which does not exist in " + owner.Name))
		available := condition(ctx, gc, v1alpha1.ConditionAvailable)
		Eventually(func() string { return available() + " on " + role(gc, "ORDERS").OwnerMember }).Should(And(
			HavePrefix("True Succeeded on FILES-"), Not(HaveSuffix(owner.Name))))
		Expect(s.world.InstallService(owner.VMID, "OrdersSvc")).To(Succeed())
		serves(ctx, gc)

		By("removing the roles")
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Clustering.Failover.Roles = gc.Spec.Clustering.Failover.Roles[:1]
		})
		serves(ctx, gc)
		Expect(gc.Status.FailoverCluster.Roles).To(HaveLen(1))
		Expect(s.ran("Remove-ClusterGroup")).To(Equal(3))
		Expect(s.isServed(gc, "sales-ag")).To(BeTrue())
		Expect(s.world.State().Domain.Computers).To(And(ContainElement("SALES-AG"), Not(ContainElement("ORDERS")), Not(ContainElement("ORDERS-DTC"))))
	})
})

// role returns the status of a role, which must exist.
func role(gc *v1alpha1.GuestCluster, name string) v1alpha1.RoleStatus {
	GinkgoHelper()
	for _, r := range gc.Status.FailoverCluster.Roles {
		if r.Name == name {
			return r
		}
	}
	Fail("status has no role " + name)
	return v1alpha1.RoleStatus{}
}

package lifecycle_test

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/guest/cmdlet"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostagent/direct"
	"guestclustering.io/operator/pkg/hypervsim"
)

// asAdministrator runs a call in a member, with the account that forms clusters.
func (s *site) asAdministrator(ctx context.Context, member string, call hostagent.Call) error {
	vm := s.vmState(s.vm(member))
	host, err := s.driver.Open(ctx, hostagent.Target{Host: vm.Host})
	if err != nil {
		return fmt.Errorf("opening a session: %w", err)
	}
	defer func() { _ = host.Close() }()
	as := hostagent.Credential{User: `CORP\forming`, Password: hostagent.NewSecret(accounts["corp-cluster"][1])}
	batch := hostagent.Batch{
		Target: hostagent.Target{VM: vm.ID}, Logon: hostagent.LogonExplicit, Credential: &as, OnError: hostagent.Stop, Calls: []hostagent.Call{call},
	}
	wrapped, err := direct.Wrap("guest", as, batch)
	if err != nil {
		return fmt.Errorf("wrapping the call: %w", err)
	}
	results, err := host.Run(ctx, hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{wrapped}})
	if err != nil {
		return fmt.Errorf("asking the host: %w", err)
	}
	if results, err = direct.Unwrap(batch, results[0]); err != nil {
		return fmt.Errorf("asking the member: %w", err)
	}
	return results.Need(call.ID)
}

var _ = Describe("A failover cluster with a node that is not a member", func() {
	It("is not deleted until the node has left it", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)

		By("adding a server that is in no cluster")
		_, err := s.world.AddFault(hypervsim.Fault{
			Cmdlet: atWorld("Start-ClusterValidation"), Kind: hypervsim.Error, Error: hostagent.CallError{Category: "InvalidOperation", Message: "Test-Cluster could not be started."},
		})
		Expect(err).NotTo(HaveOccurred())
		other := s.guestCluster(ctx, "other", failover, func(gc *v1alpha1.GuestCluster) { gc.Spec.Failover().Roles = nil })
		Eventually(stalled(ctx, other)).WithTimeout(forming).Should(HavePrefix("True ValidationFailed: "))
		Expect(s.asAdministrator(ctx, "FILES-1", cmdlet.AddNode("node", "OTHER-1"))).To(Succeed())

		s.delete(ctx, gc)
		Eventually(stalled(ctx, gc)).Should(Equal("True InUse: failover cluster FILES-CL has nodes that are not members of this guest cluster: OTHER-1; " +
			"remove them from the cluster (Remove-ClusterNode), or set spec.deletionPolicy to Orphan to keep the cluster and its VMs"))
		s.polls(3)
		Expect(s.vmState(s.vm("FILES-1")).State).To(Equal("Running"))
		Expect(s.vmState(s.vm("FILES-2")).State).To(Equal("Running"))
		Expect(s.ran("Remove-Cluster")).To(BeZero())

		Expect(s.asAdministrator(ctx, "FILES-1", cmdlet.EvictNode("node", "OTHER-1"))).To(Succeed())
		Eventually(gone(ctx, gc)).WithTimeout(forming).Should(BeTrue())
		Expect(s.ran("Remove-Cluster")).To(Equal(1))
		Expect(s.world.State().GuestClusters).To(BeEmpty())
		Expect(s.vmState(s.vm("OTHER-1")).State).To(Equal("Running"))
		s.delete(ctx, other)
		Eventually(gone(ctx, other)).WithTimeout(forming).Should(BeTrue())
	})
})

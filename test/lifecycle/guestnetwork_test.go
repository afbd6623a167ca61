package lifecycle_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hypervsim"
)

// overTheNetwork connects to members by their addresses, which are static from the first start.
func overTheNetwork(gc *v1alpha1.GuestCluster) {
	failover(gc)
	gc.Spec.GuestAccess.Type = v1alpha1.GuestAccessWinRM
	gc.Spec.Members = v1alpha1.GuestClusterMembers{Type: v1alpha1.MembersNamed, Named: []v1alpha1.NamedMember{
		{Name: "FILES-A", Networks: []v1alpha1.NamedMemberNetwork{{Name: "client", Addresses: []string{"10.0.1.11/24"}}}},
		{Name: "FILES-B", Networks: []v1alpha1.NamedMemberNetwork{{Name: "client", Addresses: []string{"10.0.1.12/24"}}}},
	}}
	recorded := gc.Spec.Clustering.Failover
	recorded.Addresses, recorded.Roles[0].Addresses = []string{"10.0.1.20"}, []string{"10.0.1.21"}
	client := &gc.Spec.Machine.Networks[0]
	client.Gateways, client.DNSServers = []string{"10.0.1.1"}, []string{"10.0.1.2"}
}

// The network is the only way to reach Windows in these VMs.
var _ = Describe("Members of Windows Server 2012 R2", func() {
	It("form a working failover cluster, over the network only", func(ctx SpecContext) {
		skipInPowerShell("the WinRM services of VMs run no real PowerShell")
		s := newSite(ctx, settings{
			model:       func(m *hypervsim.Model) { m.Images[0].Windows = hyperv.Build2012R2 },
			hostCluster: func(hc *v1alpha1.HostCluster) { hc.Spec.Images[0].OS = v1alpha1.WindowsServer2012R2 },
		})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", overTheNetwork, func(gc *v1alpha1.GuestCluster) { gc.Spec.GuestAccess.Type = v1alpha1.GuestAccessPowerShellDirect })
		Eventually(stalled(ctx, gc)).Should(Equal(
			"True InvalidSpec: image ws2022 contains Windows Server 2012 R2; PowerShell Direct needs 2016 or later on the hosts and in the VMs; set guestAccess.type to WinRM"))
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.GuestAccess.Type = v1alpha1.GuestAccessWinRM })
		serves(ctx, gc)
		Expect(s.ran("Invoke-GuestBatch")).To(BeZero())
		Expect(s.ran("New-Cluster")).To(Equal(1))
		Expect(gcMember(gc, "FILES-A").Networks).To(ContainElement(And(HaveField("Name", "client"), HaveField("Addresses", ConsistOf("10.0.1.11/24")))))
	})
})

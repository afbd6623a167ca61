package lifecycle_test

import (
	"context"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hypervsim"
)

const failoverYAML = `
type: Failover
failover:
  domain:
    name: corp.example
    organizationalUnit: OU=Clusters,DC=corp,DC=example
    credentialsSecretRef: {name: corp-join}
    formingCredentialsSecretRef: {name: corp-cluster}
  quorum: {type: DiskWitness, diskWitness: {disk: witness}}
  roles:
  - {name: FILES-FS, type: FileServer, fileServer: {disk: data, shares: [{name: invoices}]}}
`

// accounts has the user names and passwords of the simulated domain's accounts.
var accounts = map[string][2]string{
	"corp-join": {"join@corp.example", "Join-the-domain-1"}, "corp-cluster": {"forming@corp.example", "Form-the-cluster-1"},
	"members": {`CORP\ops`, "Run-the-members-1"},
}

// failover adds a failover cluster to the spec of a guest cluster.
func failover(gc *v1alpha1.GuestCluster) {
	gc.Spec.Clustering = &v1alpha1.GuestClusterClustering{}
	Expect(yaml.UnmarshalStrict([]byte(failoverYAML), gc.Spec.Clustering)).To(Succeed())
	gc.Spec.GuestAccess.CredentialsSecretRef = &v1alpha1.SecretReference{Name: "members"}
}

// culture returns the settings of a site whose hosts and VMs run Windows in a language.
func culture(tag string) settings {
	return settings{model: func(m *hypervsim.Model) { m.Culture = tag }}
}

// german2025 returns the settings of a site whose hosts and VMs run Windows Server 2025 in German.
func german2025() settings {
	return settings{model: func(m *hypervsim.Model) {
		m.Culture = "de-DE"
		for i := range m.Hosts {
			m.Hosts[i].Build = hyperv.Build2025
		}
		for i := range m.Images {
			m.Images[i].Windows = hyperv.Build2025
		}
	}}
}

// giveAccounts creates the Secrets that failover refers to.
func (s *site) giveAccounts(ctx context.Context) {
	GinkgoHelper()
	for name, account := range accounts {
		s.giveSecret(ctx, name, map[string]string{"username": account[0], "password": account[1]})
	}
}

func (s *site) giveSecret(ctx context.Context, name string, data map[string]string) {
	GinkgoHelper()
	Expect(c.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name}, StringData: data})).To(Succeed())
}

// serves waits until the failover cluster works and no change is in progress.
func serves(ctx context.Context, gc *v1alpha1.GuestCluster) {
	GinkgoHelper()
	Eventually(ready(ctx, gc)).WithTimeout(forming).Should(Equal("True Succeeded"))
	becomesReady(ctx, gc)
}

// ran counts the calls of a cmdlet that changed something, or tried to.
func (s *site) ran(cmdlet string) int {
	n := 0
	for _, e := range s.sent(0) {
		if e.Call != nil && e.Call.Cmdlet == cmdlet {
			n++
		}
	}
	return n
}

var _ = Describe("The failover cluster", func() {
	It("is formed and validated, has quorum, and serves its role", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		writes := s.statusWrites(ctx, "files")
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)

		By("reading the object")
		for _, t := range []v1alpha1.ConditionType{
			v1alpha1.ConditionFormed, v1alpha1.ConditionQuorumHealthy, v1alpha1.ConditionServing, v1alpha1.ConditionAvailable, v1alpha1.ConditionSurvivesHostLoss,
		} {
			Expect(condition(ctx, gc, t)()).To(Equal("True Succeeded"), string(t))
		}
		Expect(condition(ctx, gc, v1alpha1.ConditionValidated)()).To(HavePrefix("True "))
		recorded := gc.Status.FailoverCluster
		Expect(recorded.Name).To(Equal("FILES-CL"))
		Expect(recorded.Witness).To(HaveField("State", "Online"))
		Expect(recorded.Roles).To(ConsistOf(And(HaveField("Name", "FILES-FS"), HaveField("State", "Online"), HaveField("ObjectGUID", Not(BeEmpty())))))
		Expect(gc.Status.ToleratedHostFailures).To(HaveValue(BeEquivalentTo(1)))
		Expect(gc.Status.AccessPoints).To(ConsistOf(And(HaveField("DNSName", "FILES-FS.corp.example"), HaveField("Addresses", Not(BeEmpty())))))
		for _, m := range gc.Status.Members {
			Expect(m).To(And(HaveField("NodeState", v1alpha1.NodeUp), HaveField("SetUp", v1alpha1.SetUpComplete), HaveField("ComputerObjectGUID", Not(BeEmpty()))))
		}
		for _, d := range gc.Status.SharedDisks {
			Expect(d).To(And(HaveField("DiskGUID", Not(BeEmpty())), HaveField("ClusterState", "Online")))
		}

		By("counting")
		Expect(s.ran("New-Cluster")).To(Equal(1))
		Expect(s.ran("Initialize-SharedDisk")).To(Equal(2))
		// The operator records identities as soon as they exist: VMs, Windows Setup, accounts, disks, the result of the validation,
		// the cluster, its role. Members that boot at different times take some more writes.
		Expect(len(writes())).To(BeNumerically("<=", 17), "status writes:\n%s", strings.Join(writes(), "\n"))
		// Members that boot at different times are prepared separately, which takes some more batches on a busy computer than the
		// nine that are necessary.
		for host, n := range batches(changing(s.sent(0))) {
			Expect(n).To(BeNumerically("<=", 18), "changing batches on %s", host)
		}
		GinkgoWriter.Printf("%d status writes; changing batches by host: %v\n", len(writes()), batches(changing(s.sent(0))))
		s.expectRest(ctx, 5)

		By("giving another cluster an address that a member has from DHCP")
		address, _, _ := strings.Cut(gcMember(gc, "FILES-1").Networks[0].Addresses[0], "/")
		other := s.guestCluster(ctx, "other", failover, func(gc *v1alpha1.GuestCluster) { gc.Spec.Clustering.Failover.Addresses = []string{address} })
		Eventually(stalled(ctx, other)).Should(Equal(
			"True InvalidSpec: clustering.failover.addresses: " + address + " belongs to FILES-1 of guest cluster files; choose a free address"))
		Expect(s.vmState(s.vm("OTHER-1")).ID).To(BeEmpty())
	})

	It("is deleted with the administrator's Secret and its objects in the domain, in French", func(ctx SpecContext) {
		s := newSite(ctx, culture("fr-FR"))
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "files-administrator"}}
		Expect(c.Get(ctx, client.ObjectKeyFromObject(secret), secret)).To(Succeed())
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).WithTimeout(forming).Should(BeTrue())
		Eventually(gone(ctx, secret)).Should(BeTrue())
	})
})

var _ = Describe("A change of the failover cluster", func() {
	It("expands a disk in use, including its volume", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.SharedDisks[1].Template.Spec.Size = resource.MustParse("600Gi")
		})
		disk := s.existingDisk(ctx, "files-data")
		Eventually(func() string {
			_ = ready(ctx, disk)()
			return disk.Status.Size.String()
		}).Should(Equal("600Gi"))
		Eventually(func() int { return s.ran("Expand-SharedDisk") }).Should(Equal(1))
		serves(ctx, gc)
		Expect(s.ran("Resize-VHD")).To(Equal(1))
		Expect(s.ran("Expand-SharedDisk")).To(Equal(1))
	})

	It("adds a member and removes it again, even if it owned the role, on a German Windows Server 2025", func(ctx SpecContext) {
		s := newSite(ctx, german2025())
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		edit(ctx, gc, members(3))
		serves(ctx, gc)
		Expect(gc.Status.Members).To(HaveLen(3))
		Expect(gcMember(gc, "FILES-3").NodeState).To(Equal(v1alpha1.NodeUp))
		Expect(s.ran("New-Cluster")).To(Equal(1))

		edit(ctx, gc, members(2))
		serves(ctx, gc)
		Expect(gc.Status.Members).To(HaveLen(2))
		Expect(s.world.State().Machines).To(HaveLen(2))
		Expect(s.world.State().Domain.Computers).NotTo(ContainElement("FILES-3"))
		Expect(s.files("FILES-3")).To(BeEmpty())
	})

	It("shares another folder with other accounts, moves a disk from one role to another, and removes both at the same time", func(ctx SpecContext) {
		skipInPowerShell("only PowerShell on Windows can look up accounts")
		s := newSite(ctx, culture("de-DE"))
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Clustering.Failover.Roles[0].FileServer.Shares = []v1alpha1.FileShare{{Name: "orders", FullAccess: []string{`CORP\opps`}}}
		})
		Eventually(stalled(ctx, gc)).Should(Equal("True GuestRefused: share orders, stop sharing invoices on role FILES-FS: " +
			`Windows finds no account CORP\opps. Correct fullAccess of share orders, or create the account.`))
		access := func(accounts ...string) {
			GinkgoHelper()
			edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
				gc.Spec.Clustering.Failover.Roles[0].FileServer.Shares[0].FullAccess = accounts
			})
			serves(ctx, gc)
		}
		shared := func() any { return s.world.State().GuestClusters[0].Roles }
		access(`CORP\ops`, "Everyone")
		Expect(shared()).To(ContainElement(And(HaveField("Shares", ConsistOf("orders")), HaveField("FullAccess", HaveKeyWithValue("orders", ConsistOf(`CORP\ops`, "Jeder"))))))
		Expect(gc.Status.FailoverCluster.Roles[0].Shares).To(ConsistOf("orders"))
		access("everyone")
		Expect(shared()).To(ContainElement(HaveField("FullAccess", HaveKeyWithValue("orders", ConsistOf("Jeder")))))

		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.Clustering.Failover.Roles[0].Name = "FILES-NEW" })
		serves(ctx, gc)
		Expect(gc.Status.FailoverCluster.Roles).To(ConsistOf(And(HaveField("Name", "FILES-NEW"), HaveField("State", "Online"))))
		Expect(gc.Status.AccessPoints).To(ConsistOf(HaveField("Name", "FILES-NEW")))
		Expect(s.world.State().Domain.Computers).To(And(ContainElement("FILES-NEW"), Not(ContainElement("FILES-FS"))))
		Expect(s.ran("Initialize-SharedDisk")).To(Equal(2))

		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Clustering.Failover.Roles = nil
			gc.Spec.SharedDisks = slices.DeleteFunc(gc.Spec.SharedDisks, func(d v1alpha1.GuestClusterSharedDisk) bool { return d.Name == "data" })
		})
		serves(ctx, gc)
		Expect(gc.Status.FailoverCluster.Roles).To(BeEmpty())
		Expect(gc.Status.SharedDisks).To(HaveLen(1))
		Expect(s.world.State().Domain.Computers).NotTo(ContainElement("FILES-NEW"))
		Expect(s.ran("Remove-ClusterGroup")).To(Equal(2))
	})

	It("moves a role once for each request", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		from, to := serving(s), idle(s)
		moves := s.ran("Move-ClusterGroup")
		ask := func(request string) {
			edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
				gc.Annotations = map[string]string{v1alpha1.AnnotationMoveRole: request}
			})
		}
		result := func(request string) func() string {
			return func() string {
				_ = ready(ctx, gc)()
				if m := gc.Status.FailoverCluster.RoleMove; m != nil && m.Request == request {
					return string(m.State) + ": " + m.Message
				}
				return ""
			}
		}

		By("asking for a member")
		ask("FILES-FS/" + to)
		Eventually(result("FILES-FS/" + to)).Should(Equal("Moved: role FILES-FS moved from " + from + " to " + to))
		Expect(serving(s)).To(Equal(to))
		serves(ctx, gc)
		s.expectRest(ctx, 3)

		By("restarting the manager")
		s.operator.end()
		s.start()
		s.polls(2)
		Expect(s.ran("Move-ClusterGroup")).To(Equal(moves + 1))

		By("asking again, for any member")
		ask("FILES-FS#2")
		Eventually(result("FILES-FS#2")).Should(Equal("Moved: role FILES-FS moved from " + to + " to " + from))

		By("asking for something impossible")
		ask("FILES-FS/FILES-9")
		Eventually(result("FILES-FS/FILES-9")).Should(Equal(`Refused: there is no member "FILES-9"`))
		Expect(condition(ctx, gc, v1alpha1.ConditionReady)()).To(Equal("True Succeeded"))
		Expect(s.ran("Move-ClusterGroup")).To(Equal(moves + 2))
	})

	It("sets each key of a cloud witness only once", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		key := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "witness-key"}, StringData: map[string]string{"key": "Witness-key-1"}}
		Expect(c.Create(ctx, key)).To(Succeed())
		gc := s.guestCluster(ctx, "files", failover, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Clustering.Failover.Quorum = v1alpha1.FailoverQuorum{Type: v1alpha1.QuorumCloudWitness, CloudWitness: &v1alpha1.CloudWitness{
				AccountName: "corpwitness", KeySecretRef: v1alpha1.SecretKeyReference{Name: key.Name, Key: "key"},
			}}
		})
		serves(ctx, gc)
		Expect(gc.Status.FailoverCluster.Witness).To(And(HaveField("State", "Online"), HaveField("Votes", HaveValue(BeEquivalentTo(1)))))
		Expect(s.ran("Set-CloudWitness")).To(Equal(1))
		edit(ctx, key, func(key *corev1.Secret) { key.StringData = map[string]string{"key": "Witness-key-2"} })
		// The operator would notice this after a while.
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.Clustering.Failover.Validation = v1alpha1.ValidationReport })
		Eventually(func() int { return s.ran("Set-CloudWitness") }).Should(Equal(2))
		serves(ctx, gc)
		s.expectRest(ctx, 5)
		Expect(s.ran("Set-CloudWitness")).To(Equal(2))
	})

	It("asks no one to act while a host is lost and its member restarts", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		writes := s.statusWrites(ctx, "files")
		owner := gc.Status.FailoverCluster.Roles[0].OwnerMember
		Expect(s.world.FailHost(gcMember(gc, owner).HostName)).To(Succeed())
		// The member may restart between two polls, but the role stays where it went.
		Eventually(func() string {
			_ = ready(ctx, gc)()
			return role(gc, "FILES-FS").OwnerMember
		}).ShouldNot(BeElementOf(owner, ""))
		serves(ctx, gc)
		Expect(writes()).NotTo(ContainElement(ContainSubstring("Stalled True")))
	})
})

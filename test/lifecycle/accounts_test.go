package lifecycle_test

import (
	"context"
	"encoding/json"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/windows"
)

var _ = Describe("The accounts of a failover cluster", func() {
	It("may have a wrong password, which is reported, not tried again, and corrected in its Secret", func(ctx SpecContext) {
		sideBySide(ctx, []sideCase{
			{"the account that joins the domain", wrongPassword("corp-join", "join", "join@corp.example")},
			{"the account that forms the cluster", wrongPassword("corp-cluster", "forming", "forming@corp.example")},
			{"the account that runs the members", wrongPassword("members", "ops", `CORP\ops`)},
			{"the account that runs the members, once Ready", membersRefuse},
		})
	})

	It("wait while the domain is not reachable, and work again when it is", func(ctx SpecContext) {
		sideBySide(ctx, []sideCase{
			{"before members join", domainIsAwayAtFirst},
			{"while members join", domainGoesAwayWhileJoining},
			{"once Ready", domainComesBack},
		})
	})

	It("may be valid while the image lacks a feature, which is reported", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Images[0].Without = []string{windows.FailoverClustering} }})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		Eventually(stalled(ctx, gc)).WithTimeout(forming).Should(And(
			HavePrefix("True FeatureMissing: FILES-"), ContainSubstring("install Failover-Clustering"), ContainSubstring("ask the platform team for an image that includes the feature sources")))
	})
})

const wrong = "Not-the-password-1"

// givePassword changes the password in a Secret.
func (s *site) givePassword(ctx context.Context, secret, password string) {
	GinkgoHelper()
	edit(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: secret}}, func(o *corev1.Secret) {
		o.Data["password"] = []byte(password)
	})
}

// badPasswords returns the number of wrong passwords that the domain has counted for an account since the last correct one.
func (s *site) badPasswords(account string) int {
	GinkgoHelper()
	all := s.world.State().Domain.Accounts
	i := slices.IndexFunc(all, func(a hypervsim.DomainAccountState) bool { return a.Name == account })
	Expect(i).To(BeNumerically(">=", 0))
	return all[i].BadPasswords
}

// refusedSessions returns how often VMs refused an account since an entry of the journal. Unlike badPasswords, it does not start again when a
// poll that was under way logs on with the correct password.
func (s *site) refusedSessions(since int) int {
	n := 0
	for _, e := range s.sent(since) {
		if len(e.Errors) > 0 && e.Errors[0].Category == "AuthenticationError" {
			n++
		}
	}
	return n
}

// expectNoPassword checks that nothing at the site that people can read contains a password.
func (s *site) expectNoPassword(ctx context.Context) {
	GinkgoHelper()
	var events corev1.EventList
	Expect(c.List(ctx, &events, client.InNamespace(s.namespace))).To(Succeed())
	text, err := json.Marshal([]any{s.objects(ctx), events.Items})
	Expect(err).NotTo(HaveOccurred())
	Expect(string(text)).To(ContainSubstring("GuestCredentialsRefused"))
	for _, password := range []string{wrong, accounts["corp-join"][1], accounts["corp-cluster"][1], accounts["members"][1]} {
		Expect(string(text)).NotTo(ContainSubstring(password))
	}
}

// wrongPassword checks that no member joins the domain before it accepts every account, and that correcting the password in the
// same Secret is enough.
func wrongPassword(secret, account, user string) func(context.Context, *site) {
	return func(ctx context.Context, s *site) {
		s.giveAccounts(ctx)
		s.givePassword(ctx, secret, wrong)
		gc := s.guestCluster(ctx, "files", failover)
		then := "; correct the username and password in Secret " + secret + ", or the account in the domain"
		Eventually(stalled(ctx, gc)).WithTimeout(forming).Should(Equal("True GuestCredentialsRefused: domain corp.example refuses the account " + user + then))
		s.polls(5)
		Expect(gc.Status.Summary.Message).To(Equal("domain corp.example refuses the account " + user + then))
		Expect(s.badPasswords(account)).To(Equal(1))
		Expect(s.ran("Add-Computer")).To(BeZero())
		s.expectNoPassword(ctx)
		s.givePassword(ctx, secret, accounts[secret][1])
		s.expectFormedOnce(ctx, gc)
	}
}

// membersRefuse checks that the operator tries a wrong password only twice, because the first refusal may be temporary.
func membersRefuse(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	serves(ctx, gc)
	from := s.now()
	s.givePassword(ctx, "members", wrong)
	// The operator reads Secrets only when something else changes.
	edit(ctx, gc, func(gc *v1alpha1.GuestCluster) { gc.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
	Eventually(stalled(ctx, gc)).Should(HavePrefix("True GuestCredentialsRefused: Windows in FILES-1 refuses the account of guestAccess; "))
	s.polls(5)
	Expect(s.refusedSessions(from)).To(Equal(2))
	s.expectNoPassword(ctx)
	s.givePassword(ctx, "members", accounts["members"][1])
	s.expectFormedOnce(ctx, gc)
}

// waitsForDomain checks that a guest cluster reports what it waits for, and that no one has to act on the guest cluster.
func waitsForDomain(ctx context.Context, gc *v1alpha1.GuestCluster) {
	GinkgoHelper()
	const why = "the members cannot find a domain controller of corp.example; make sure that one is running, and that their client network reaches it and its DNS servers"
	Eventually(condition(ctx, gc, v1alpha1.ConditionReconciling)).WithTimeout(forming).Should(Equal("True DomainUnreachable: " + why))
	Expect(gc.Status.Summary.Message).To(Equal(why))
	Expect(stalled(ctx, gc)()).To(HavePrefix("False "))
}

func domainIsAwayAtFirst(ctx context.Context, s *site) {
	Expect(s.world.StopDomainController()).To(Succeed())
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	waitsForDomain(ctx, gc)
	s.polls(5)
	Expect(s.ran("Add-Computer")).To(BeZero())
	Expect(s.world.StartDomainController()).To(Succeed())
	s.expectFormedOnce(ctx, gc)
	Expect(s.badPasswords("join")).To(BeZero())
}

// domainGoesAwayWhileJoining stops the domain while members join. They then refuse every domain account, because they cannot verify
// it.
func domainGoesAwayWhileJoining(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	Eventually(func() int { return s.done()["Add-Computer"] }).WithTimeout(forming).Should(BeNumerically(">=", 1))
	Expect(s.world.StopDomainController()).To(Succeed())
	Eventually(ready(ctx, gc)).WithTimeout(forming).Should(Or(HavePrefix("False DomainUnreachable: "), HavePrefix("False GuestCredentialsRefused: ")))
	s.polls(5)
	Expect(s.ran("New-Cluster")).To(BeZero())
	Expect(s.world.StartDomainController()).To(Succeed())
	s.expectFormedOnce(ctx, gc)
	Expect(s.badPasswords("ops")).To(BeZero())
}

func domainComesBack(ctx context.Context, s *site) {
	domainGoesAway(ctx, s)
	gc := &v1alpha1.GuestCluster{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "files"}}
	Expect(s.world.StartDomainController()).To(Succeed())
	s.expectFormedOnce(ctx, gc)
	Expect(s.badPasswords("ops")).To(BeZero())
}

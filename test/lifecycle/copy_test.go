package lifecycle_test

import (
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/pkg/hypervsim"
)

var _ = Describe("A copy of an image whose host fails", func() {
	It("starts again, on another host while the first is down, and on the first host if it is back", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) { m.Durations.CopyPerGiB = 35 * time.Second }})

		By("losing the host")
		first := s.guestCluster(ctx, "first", noDisks)
		lost := s.copies(0, "FIRST-")
		Expect(s.world.FailHost(lost)).To(Succeed())
		becomesReady(ctx, first)
		Expect(s.copiesBegun(0)).To(HaveExactElements(lost, lost, Not(Equal(lost)), Not(Equal(lost))))
		Expect(s.world.ReturnHost(lost)).To(Succeed())
		Eventually(func() string { return s.hostClusterObject(ctx).Status.Summary.Hosts }).Should(Equal("4/4"))

		By("starting the host again")
		from := s.now()
		second := s.guestCluster(ctx, "second", noDisks)
		again := s.copies(from, "SECOND-")
		Expect(s.world.FailHost(again)).To(Succeed())
		Expect(s.world.ReturnHost(again)).To(Succeed())
		becomesReady(ctx, second)
		Expect(s.copiesBegun(from)).To(HaveExactElements(again, again, again, again), "no other host takes over a copy that its host can restart")
		Expect(s.files(".partial")).To(BeEmpty())
	})
})

// copies waits until the images of two members are being copied since an entry of the journal, and returns the host that copies
// them.
func (s *site) copies(since int, prefix string) string {
	GinkgoHelper()
	Eventually(func() []string { return s.copiesBegun(since) }).Should(HaveLen(2))
	Eventually(s.files).WithArguments(prefix).Should(ContainElement(HaveSuffix(".partial")))
	return s.copiesBegun(since)[0]
}

// copyBegins matches the effect of Start-Work, and that of the task that it starts in a real PowerShell.
var copyBegins = regexp.MustCompile(`^started (copying |task \\GuestClustering\\[0-9a-f]+$)`)

// copiesBegun returns the hosts on which copies started since an entry, in order.
func (s *site) copiesBegun(since int) []string {
	var hosts []string
	for _, e := range s.changes(since) {
		if copyBegins.MatchString(e.Effect) {
			hosts = append(hosts, e.Host)
		}
	}
	return hosts
}

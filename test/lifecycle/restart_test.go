package lifecycle_test

import (
	"context"
	"fmt"
	"math"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
)

// stopper is a driver that stops a manager at its k-th changing batch, either before sending it or before returning its answer. It
// sends no changes after that.
type stopper struct {
	hostagent.Driver
	at    int
	sends bool

	mu      sync.Mutex
	counted int
	// earlier counts the running batches before the k-th. stopped is closed once they and the k-th have ended.
	earlier sync.WaitGroup
	stopped chan struct{}
}

func (d *stopper) Open(ctx context.Context, target hostagent.Target) (hostagent.Agent, error) {
	agent, err := d.Driver.Open(ctx, target)
	return stoppingAgent{agent, d}, err
}

type stoppingAgent struct {
	hostagent.Agent
	driver *stopper
}

func (a stoppingAgent) Run(ctx context.Context, b hostagent.Batch) (hostagent.Results, error) {
	if !b.Changes() {
		return a.Agent.Run(ctx, b)
	}
	switch d, n := a.driver, a.driver.count(); {
	case n < d.at:
		defer d.earlier.Done()
		return a.Agent.Run(ctx, b)
	case n == d.at:
		if d.sends {
			_, _ = a.Agent.Run(ctx, b)
		}
		d.earlier.Wait()
		close(d.stopped)
	default:
		// The manager closes the session after a lost answer, which would cancel the batches that still run.
		<-d.stopped
	}
	return nil, &hostagent.Error{Class: hostagent.OutcomeUnknown, Op: "run", Target: b.Target, Err: context.Canceled}
}

// count counts a changing batch, and returns its number.
func (d *stopper) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.counted++; d.counted < d.at {
		d.earlier.Add(1)
	}
	return d.counted
}

// batches returns the number of changing batches so far.
func (d *stopper) batches() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.counted
}

// stopsBeforeReady waits until the manager has stopped or the guest cluster is ready, and reports whether the manager has stopped.
func (d *stopper) stopsBeforeReady(ctx context.Context, gc *v1alpha1.GuestCluster) bool {
	GinkgoHelper()
	Eventually(func() bool { return d.batches() >= d.at || ready(ctx, gc)() == "True Succeeded" }).WithTimeout(forming).Should(BeTrue())
	if d.batches() < d.at {
		return false
	}
	Eventually(d.stopped).Should(BeClosed())
	return true
}

var _ = Describe("A manager that is stopped at any point and started again", func() {
	It("repeats nothing and reaches the same final state", func(ctx SpecContext) {
		creates := func(ctx context.Context, s *site) *v1alpha1.GuestCluster {
			return s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		}
		cases := stops(ctx, creates, func(ctx context.Context, s *site, gc *v1alpha1.GuestCluster) {
			s.expectUndisturbed(ctx, gc)
			s.expectRest(ctx, 2)
		})
		cases = append(cases, sideCase{"addresses", keepsAddresses}, sideCase{"deletion", isStoppedDeleting}, sideCase{"deleted while it is stopped", isDeletedWhileStopped},
			sideCase{"at rest", isStoppedAtRest}, sideCase{"at rest with a failover cluster", failoverClusterAtRest}, sideCase{"copied before it was recorded", copiedBeforeRecorded})
		sideBySide(ctx, cases)
	})
})

// stops returns cases that stop managers while they build what create asks for, and then check the result. In each case, one manager after
// the other is stopped after a few changing batches. With -every-step, only the first manager is, and there are cases for every batch.
func stops(ctx context.Context, create func(context.Context, *site) *v1alpha1.GuestCluster, check func(context.Context, *site, *v1alpha1.GuestCluster)) []sideCase {
	GinkgoHelper()
	at := func(k int, sends bool) sideCase {
		return sideCase{fmt.Sprintf("batch %d, sent %v", k, sends), func(ctx context.Context, s *site) {
			stop := s.stopAt(k, sends)
			gc := create(ctx, s)
			stopped := stop.stopsBeforeReady(ctx, gc)
			// With -every-step, the last cases may have fewer batches than were counted: members that boot at the same time share some.
			Expect(stopped || *everyStep).To(BeTrue(), "a manager is stopped")
			for managers := 1; stopped && !*everyStep; managers++ {
				Expect(managers).To(BeNumerically("<", mostBatches), "the managers make no progress")
				stopped = s.stopAt(k, sends).stopsBeforeReady(ctx, gc)
			}
			s.operator.end()
			s.start()
			check(ctx, s, gc)
		}}
	}
	if !*everyStep {
		// Each batch is the last one that a manager sends, and each is the first that a manager does not send. The third case has batches that
		// run at the same time.
		return []sideCase{at(1, true), at(2, false), at(3, true)}
	}
	s := newSite(ctx)
	counter := s.stopAt(math.MaxInt, true)
	check(ctx, s, create(ctx, s))
	var cases []sideCase
	for k := range counter.batches() {
		cases = append(cases, at(k+1, false), at(k+1, true))
	}
	return cases
}

// mostBatches is far more changing batches than any guest cluster of these specs needs.
const mostBatches = 100

// stopAt replaces the site's manager with one that stops at its k-th changing batch.
func (s *site) stopAt(k int, sends bool) *stopper {
	GinkgoHelper()
	s.operator.end()
	stop := &stopper{Driver: s.driver, at: k, sends: sends, stopped: make(chan struct{})}
	s.startThrough(stop)
	return stop
}

// isStoppedDeleting stops the manager during a deletion.
func isStoppedDeleting(ctx context.Context, s *site) {
	gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimDelete))
	becomesReady(ctx, gc)
	stop := s.stopAt(1, false)
	s.delete(ctx, gc)
	for _, sends := range []bool{true, false} {
		Eventually(stop.stopped).Should(BeClosed())
		stop = s.stopAt(1, sends)
	}
	Eventually(stop.stopped).Should(BeClosed())
	s.operator.end()
	s.start()
	Eventually(gone(ctx, gc)).Should(BeTrue())
	Eventually(func() []string { return s.files(s.namespace) }).Should(BeEmpty())
	Expect(s.world.State().Machines).To(BeEmpty())
	s.expectNothingTwice(0)
}

// isDeletedWhileStopped checks that a manager that starts after a deletion removes the failover cluster and its accounts before the VMs.
func isDeletedWhileStopped(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	serves(ctx, gc)
	s.operator.end()
	s.delete(ctx, gc)
	s.start()
	Eventually(gone(ctx, gc)).WithTimeout(forming).Should(BeTrue())
	Expect(s.ran("Remove-Cluster")).To(Equal(1))
	Expect(s.world.State().Domain.Computers).NotTo(ContainElement(HavePrefix("FILES-")))
}

// keepsAddresses checks that no other VM gets an address that is in a status, even from a manager that did not assign it.
func keepsAddresses(ctx context.Context, s *site) {
	first := s.guestCluster(ctx, "first", noDisks)
	Eventually(func() string { _ = ready(ctx, first)(); return gcMember(first, "FIRST-2").Folder }).ShouldNot(BeEmpty())
	s.operator.end()
	s.start()
	second := s.guestCluster(ctx, "second", noDisks)
	becomesReady(ctx, first, second)
	Expect(macs(s.machines(ctx))).To(HaveLen(8))
}

// isStoppedAtRest checks that a manager that starts when everything is as specified changes nothing on the hosts, and stops
// writing.
func isStoppedAtRest(ctx context.Context, s *site) {
	gc := s.guestCluster(ctx, "files")
	becomesReady(ctx, gc)
	becomesReady(ctx, s.hostClusterObject(ctx), s.existingDisk(ctx, "files-data"), s.existingDisk(ctx, "files-witness"))
	s.polls(2)
	from := s.now()
	s.operator.end()
	s.start()
	s.polls(3)
	// On a busy computer, a host may answer late at first, which the statuses report. After that, nothing changes.
	s.settles(ctx)
	becomesReady(ctx, gc)
	before := s.versions(ctx)
	s.polls(3)
	Expect(s.versions(ctx)).To(Equal(before))
	Expect(s.cmdlets(from)).To(BeEmpty())
}

// failoverClusterAtRest checks that a manager that starts raises no alarm about a failover cluster, although it has not asked any member yet.
func failoverClusterAtRest(ctx context.Context, s *site) {
	s.giveAccounts(ctx)
	gc := s.guestCluster(ctx, "files", failover)
	serves(ctx, gc)
	s.polls(2)
	writes := s.statusWrites(ctx, gc.Name)
	s.operator.end()
	s.start()
	s.polls(3)
	Expect(writes()).NotTo(ContainElement(MatchRegexp("(Available|Formed|Serving) Unknown ")))
}

// copiedBeforeRecorded checks that the operator adopts neither of two VMs in a member's folder if it has recorded neither.
func copiedBeforeRecorded(ctx context.Context, s *site) {
	// The first two batches create folders and copies, the third the disk, and the fourth and fifth the VMs.
	stop := s.stopAt(5, true)
	gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
	Eventually(stop.stopped).Should(BeClosed())
	Eventually(func() []hypervsim.VMState { return s.world.State().Machines }).ShouldNot(BeEmpty())
	s.operator.end()
	name := s.world.State().Machines[0].Name
	copied, err := s.world.CopyVM(name, "")
	Expect(err).NotTo(HaveOccurred())
	from := s.now()
	s.start()
	Eventually(stalled(ctx, gc)).Should(And(HavePrefix("True CopyOfOurs: VM "), HaveSuffix("but is a different VM; move it to its own folder, or remove it")))
	s.polls(2)
	Expect(s.changes(from)).NotTo(ContainElement(And(HaveField("Call.Cmdlet", "New-VM"), HaveField("Effect", ContainSubstring(name)))))
	Expect(s.world.RemoveVM(copied, hypervsim.KeepFiles)).To(Succeed())
	s.expectUndisturbed(ctx, gc)
}

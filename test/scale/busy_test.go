package scale_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// A guest cluster begins with six writes, so the workers need over two minutes to begin all of these.
const (
	newGuestClusters = 200
	slowWrite        = 2 * time.Second
)

func TestABusyManagerPutsServingGuestClustersFirstAndNewOnesLast(t *testing.T) {
	runVirtual(t, 1, func(v *virtualFleet) {
		g := NewWithT(v.t)
		v.build()
		v.writeDelay.Store(int64(slowWrite))
		for i := range newGuestClusters {
			must(v.t, v.api.Create(v.t.Context(), v.guestCluster(1+i)))
		}
		v.until("a build has continued", time.Second, func() bool { return v.mostStatusWritesExceptOf(0) >= 2 })
		g.Expect(v.read(newGuestClusters).Finalizers).To(BeEmpty(), "the last one has not begun")

		must(v.t, v.hosts[0].FailHost(v.read(0).Status.Members[0].HostName))
		took := v.until("the status shows the failed host", time.Second, func() bool { return !isReady(v.read(0).Status.Conditions) })
		g.Expect(took).To(BeNumerically("<", pollInterval))
		g.Expect(v.read(newGuestClusters).Finalizers).To(BeEmpty(), "the manager is still busy")

		v.writeDelay.Store(0)
		v.until("the last one has begun", time.Second, func() bool { return len(v.read(newGuestClusters).Finalizers) > 0 })
	})
}

func (v *virtualFleet) mostStatusWritesExceptOf(i int) (most int) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for name, writes := range v.statusWrites {
		if name != guestClusterName(i) {
			most = max(most, writes)
		}
	}
	return most
}

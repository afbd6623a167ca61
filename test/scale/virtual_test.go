package scale_test

import (
	"context"
	"fmt"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/controllers"
	"guestclustering.io/operator/controllers/hostcluster"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/metrics"
	"guestclustering.io/operator/test/world/kube"
)

// longestBuild limits the virtual time until a fleet is ready.
const longestBuild = 2 * time.Hour

// virtualFleet runs the operator, an API and the racks of a fleet in this process, on a virtual clock. In a profile, the label "part" tells
// the manager's time from that of the simulator and the API: go tool pprof -tagfocus part=manager.
type virtualFleet struct {
	fleet
	t        *testing.T
	hosts    []*hypervsim.World
	api      client.Client
	cache    client.Reader
	registry *prometheus.Registry
	// batches and calls count what reaches the hosts, and writes what changes an object.
	batches, calls, writes atomic.Int64
	// writeDelay is the duration of each of the manager's writes.
	writeDelay atomic.Int64
	// traffic is nil unless it is being measured.
	traffic atomic.Pointer[traffic]
	// mu guards statusWrites. Both maps count by the name of a GuestCluster.
	mu                             sync.Mutex
	statusWrites, writesUntilReady map[string]int
}

// runVirtual runs a spec with a fleet whose guest clusters do not exist yet.
func runVirtual(t *testing.T, f fleet, spec func(*virtualFleet), changes ...func(*hypervsim.Model)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		api := kube.New(t)
		v := &virtualFleet{fleet: f, t: t, api: api.Client(), registry: prometheus.NewRegistry(), statusWrites: map[string]int{}, writesUntilReady: map[string]int{}}
		for rack := range f.racks() {
			asPart(t.Context(), "simulator", func() {
				model := rackModel(rack)
				for _, change := range changes {
					change(&model)
				}
				hosts, err := hypervsim.New(model, hypervsim.NewRealClock(1))
				must(t, err)
				v.hosts = append(v.hosts, hosts)
				t.Cleanup(hosts.Close)
			})
		}
		for _, o := range f.platform() {
			must(t, v.api.Create(t.Context(), o))
		}
		asPart(t.Context(), "manager", func() { v.startManager(api) })
		v.pass(time.Minute)
		spec(v)
	})
}

// asPart labels the processor time of some work, and of the goroutines that it starts.
func asPart(ctx context.Context, part string, work func()) {
	pprof.Do(ctx, pprof.Labels("part", part), func(context.Context) { work() })
}

// outsideManager is asPart for work that the manager calls.
func outsideManager(part string, work func()) {
	asPart(pprof.WithLabels(context.Background(), pprof.Labels("part", "manager")), part, work)
}

func (v *virtualFleet) startManager(api *kube.API) {
	ctx := v.t.Context()
	mgr := api.NewManager(kube.ManagerOptions{Intercept: v.sendToAPI})
	v.cache = mgr.GetCache()
	must(v.t, controllers.Setup(ctx, mgr, controllers.Options{Drivers: v.driverFor, Metrics: metrics.New(v.registry), GuestStartDelay: startDelay, ReadsBetweenPolls: true}))
	go func() {
		if err := mgr.Start(ctx); err != nil {
			v.t.Errorf("the manager failed: %v", err)
		}
	}()
}

func (v *virtualFleet) sendToAPI(_ context.Context, r kube.Request, send func() error) (err error) {
	if r.Verb != "get" && r.Verb != "list" {
		v.writes.Add(1)
		v.pass(time.Duration(v.writeDelay.Load()))
	}
	outsideManager("api", func() { err = send() })
	if err == nil && r.Kind == "GuestCluster" && r.Subresource == "status" {
		v.mu.Lock()
		defer v.mu.Unlock()
		v.statusWrites[r.Name]++
	}
	return err
}

func (v *virtualFleet) driverFor(agent v1alpha1.HostAgent, _ hostcluster.Keys) (hostagent.Driver, string, error) {
	for rack, hosts := range v.hosts {
		if rackObject(rack).Spec.Agent.Simulated.Address == agent.Simulated.Address {
			return countingDriver{hosts.Driver(), v, rack}, rackName(rack), nil
		}
	}
	return nil, "", fmt.Errorf("no rack has the address %s", agent.Simulated.Address)
}

type countingDriver struct {
	hostagent.Driver
	of   *virtualFleet
	rack int
}

func (d countingDriver) Open(ctx context.Context, target hostagent.Target) (hostagent.Agent, error) {
	agent, err := d.Driver.Open(ctx, target)
	if err != nil {
		return nil, err
	}
	d.of.traffic.Load().addSession()
	return countingAgent{agent, d.of, hostOfRack{d.rack, target.Host}}, nil
}

type countingAgent struct {
	hostagent.Agent
	of *virtualFleet
	to hostOfRack
}

func (a countingAgent) Run(ctx context.Context, b hostagent.Batch) (results hostagent.Results, err error) {
	a.of.batches.Add(1)
	a.of.calls.Add(int64(len(b.Calls)))
	outsideManager("simulator", func() { results, err = a.Agent.Run(ctx, b) })
	a.of.traffic.Load().addBatch(a.of.t, a.to, b, results)
	return results, err
}

func (v *virtualFleet) pass(d time.Duration) { <-time.After(d) }

// build creates all guest clusters, and returns how long it takes until they are ready.
func (v *virtualFleet) build() time.Duration {
	began := time.Now()
	for i := range int(v.fleet) {
		must(v.t, v.api.Create(v.t.Context(), v.guestCluster(i)))
	}
	v.untilReady()
	return time.Since(began)
}

// untilReady waits for all guest clusters, and fills writesUntilReady.
func (v *virtualFleet) untilReady() {
	began := time.Now()
	for {
		v.pass(time.Second)
		waiting := v.notReady()
		if len(waiting) == 0 {
			return
		}
		if time.Since(began) > longestBuild {
			v.t.Fatalf("%d guest clusters are not ready after %s, such as %s: %v", len(waiting), longestBuild, waiting[0].Name, waiting[0].Status.Conditions)
		}
	}
}

// notReady also notes the status writes of the guest clusters that are ready for the first time.
func (v *virtualFleet) notReady() []*v1alpha1.GuestCluster {
	var list v1alpha1.GuestClusterList
	must(v.t, v.cache.List(v.t.Context(), &list, client.UnsafeDisableDeepCopy))
	v.mu.Lock()
	defer v.mu.Unlock()
	var waiting []*v1alpha1.GuestCluster
	for i := range list.Items {
		if gc := &list.Items[i]; !isReady(gc.Status.Conditions) {
			waiting = append(waiting, gc)
		} else if v.writesUntilReady[gc.Name] == 0 {
			v.writesUntilReady[gc.Name] = v.statusWrites[gc.Name]
		}
	}
	return waiting
}

func isReady(conditions []metav1.Condition) bool {
	return meta.IsStatusConditionTrue(conditions, string(v1alpha1.ConditionReady))
}

// until returns how long it takes until something is true.
func (v *virtualFleet) until(what string, interval time.Duration, isTrue func() bool) time.Duration {
	began := time.Now()
	for !isTrue() {
		if time.Since(began) > longestBuild {
			v.t.Fatalf("waited for %s until %s", longestBuild, what)
		}
		v.pass(interval)
	}
	return time.Since(began)
}

func (v *virtualFleet) allReconciles() (sum float64) {
	for _, n := range v.reconciles() {
		sum += n
	}
	return sum
}

// reconciles returns the number of reconciles so far, by controller.
func (v *virtualFleet) reconciles() map[string]float64 {
	families, err := v.registry.Gather()
	must(v.t, err)
	counts := map[string]float64{}
	for _, family := range families {
		if family.GetName() == "guestclustering_reconciles_total" {
			for _, m := range family.GetMetric() {
				counts[m.GetLabel()[0].GetValue()] += m.GetCounter().GetValue()
			}
		}
	}
	return counts
}

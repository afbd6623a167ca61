// Package lifecycle_test tests the whole operator: a real API server, every controller, and a simulated host cluster in this
// process. The tests check what a user sees in the objects, and what is in the host cluster's journal.
package lifecycle_test

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	controllerconfig "sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/controllers"
	"guestclustering.io/operator/controllers/hostcluster"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/test/controlplane"
	"guestclustering.io/operator/test/fastclock"
)

// The pace of the suite; usePowerShell changes it.
var (
	// speed shortens the normal durations of the world.
	speed = 100.0
	// hurry is the speed of the operator's polls, relative to real time.
	hurry = 4
	// patience is the maximum time that the suite waits for a condition.
	patience = 30 * time.Second
	// forming is the maximum time until a failover cluster works, on slow computers too.
	forming = 2 * time.Minute
	// abreast is how many sites sideBySide runs at the same time.
	abreast = 6
)

func TestLifecycle(t *testing.T) {
	if *throughPowerShell {
		usePowerShell(t)
	}
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(patience)
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(100 * time.Millisecond)
	suite, reporter := GinkgoConfiguration()
	defer share(t, &suite, connect(t))()
	RunSpecs(t, "Lifecycle", suite, reporter)
	// Ginkgo's summary has no messages, and the end of a long log is often all that one gets from CI.
	for _, spec := range failed {
		t.Errorf("%s: %s: %.600s", spec.FailureLocation(), spec.LeafNodeText, strings.Join(strings.Fields(spec.FailureMessage()), " "))
	}
	t.Run("PowerShell accepts the sent calls", journalsBind)
}

// failed has the specs of this process that have failed.
var failed []SpecReport

var _ = ReportAfterEach(func(spec SpecReport) {
	if spec.Failed() {
		failed = append(failed, spec)
	}
})

var (
	// api is an administrator's configuration for the API server.
	api    *rest.Config
	scheme = runtime.NewScheme()
	c      client.WithWatch
	// caches has the cache of each running manager, by its namespace and by the name of its HostCluster. A cache may be behind the API server.
	caches sync.Map
)

// connect returns the path of a kubeconfig for the control plane, and sets api. All parts of the suite share one control plane: the first
// process starts it.
func connect(t *testing.T) (kubeconfig string) {
	t.Helper()
	kubeconfig = os.Getenv(kubeconfigVariable)
	if kubeconfig == "" {
		kubeconfig = controlplane.ForTest(t, controlplane.Options{Controllers: true}).Kubeconfig
	}
	var err error
	if api, err = clientcmd.BuildConfigFromFlags("", kubeconfig); err != nil {
		t.Fatal(err)
	}
	api.QPS = -1 // no limit
	return kubeconfig
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(logr.Discard())
	Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
	Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	var err error
	c, err = client.NewWithWatch(api, client.Options{Scheme: scheme})
	Expect(err).NotTo(HaveOccurred())
	collectMessages(context.WithoutCancel(ctx))
})

// operator is a manager with every controller.
type operator struct {
	stop  context.CancelFunc
	done  chan struct{}
	clock *fastclock.Clock
	// skipped is how far its time is ahead of the real time.
	skipped atomic.Int64
}

// skip lets a time limit of the operator pass.
func (o *operator) skip(d time.Duration) {
	o.skipped.Add(int64(d))
	o.clock.Skip(d)
}

// startOperator starts a manager for one host cluster and one namespace. It reaches hosts through the driver, and VMs with guest
// access over the network through the routes. seen records its requests.
func startOperator(seen *requests, driver hostagent.Driver, routes controllers.GuestRoutes, log logr.Logger, hostCluster, namespace string) *operator {
	GinkgoHelper()
	config := rest.CopyConfig(api)
	config.Wrap(seen.watch)
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Logger: log, Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
		// A mapper of its own would make each manager discover the API again.
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return c.RESTMapper(), nil },
		Controller:     controllerconfig.Controller{SkipNameValidation: new(true)},
		Cache: cache.Options{
			DefaultNamespaces: map[string]cache.Config{namespace: {}},
			ByObject: map[client.Object]cache.ByObject{
				&v1alpha1.HostCluster{}: {Field: fields.OneTermEqualSelector("metadata.name", hostCluster)},
			},
		},
	})
	Expect(err).NotTo(HaveOccurred())
	ctx, stop := context.WithCancel(context.Background())
	drivers := func(v1alpha1.HostAgent, hostcluster.Keys) (hostagent.Driver, string, error) {
		return driver, "in-process", nil
	}
	o := &operator{done: make(chan struct{}), clock: fastclock.New(hurry)}
	options := controllers.Options{
		Drivers: drivers, GuestRoutes: routes, Log: slog.New(logr.ToSlogHandler(log)), Clock: o.clock,
		Now: func() time.Time { return time.Now().Add(time.Duration(o.skipped.Load())) },
	}
	Expect(controllers.Setup(ctx, mgr, options)).To(Succeed())
	keys := []client.ObjectKey{{Namespace: namespace}, {Name: hostCluster}}
	for _, key := range keys {
		caches.Store(key, mgr.GetCache())
	}
	o.stop = func() {
		for _, key := range keys {
			caches.CompareAndDelete(key, mgr.GetCache())
		}
		stop()
	}
	go func() {
		defer GinkgoRecover()
		defer close(o.done)
		Expect(mgr.Start(ctx)).To(Succeed())
	}()
	return o
}

// end stops the manager and waits for it.
func (o *operator) end() {
	GinkgoHelper()
	o.stop()
	Eventually(o.done).Should(BeClosed())
}

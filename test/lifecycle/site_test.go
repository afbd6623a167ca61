package lifecycle_test

import (
	"cmp"
	"context"
	"flag"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/hypervsim/fact"
	"guestclustering.io/operator/pkg/hypervsim/remoting"
)

const pool = `C:\ClusterStorage\Gold`

const hostClusterYAML = `
spec:
  agent: {type: Simulated, simulated: {address: "127.0.0.1:7100"}}
  pollInterval: 2s
  storagePools: [{name: gold, path: 'C:\ClusterStorage\Gold'}]
  images: [{name: ws2022, path: 'C:\ClusterStorage\Gold\Images\ws2022.vhdx', os: WindowsServer2022}]
  media: [{name: sql2022, path: 'C:\ClusterStorage\Gold\Media\sql2022.iso'}]
  networks:
  - {name: client, switchName: vSwitch-Client, vlan: {id: 110}}
  - {name: cluster, switchName: vSwitch-Cluster, vlan: {id: 120}}
  macAddressRanges: [{name: a, first: 02-A1-01-00-00-00, last: 02-A1-01-00-FF-FF}]
  allowedNamespaces: {from: All}
`

// site has the hosts, the operator and the namespace of one spec.
type site struct {
	world                  *hypervsim.World
	hostCluster, namespace string
	driver                 hostagent.Driver
	// sent returns a journal with the operator's calls since an entry: the world's, or with -powershell a recorder's.
	sent func(since int) []hypervsim.Entry
	// hosts has the WinRM services of the hosts, only with -powershell. guests has those of the VMs.
	hosts    *remoting.Service
	guests   *remoting.Guests
	operator *operator
	// builds has the Windows builds of the hosts.
	builds map[string]int
	log    *logbook
	// requests has those of the operator to the API server.
	requests requests
	keys     *keyring
}

// settings has a spec's changes to the default site.
type settings struct {
	model       func(*hypervsim.Model)
	hostCluster func(*v1alpha1.HostCluster)
	// namespace is its name; generated if it is empty.
	namespace string
}

// disturbing are facts that hold in one spec only. Each session that hangs costs 20 seconds, and other specs count refusals.
var disturbing = []fact.ID{"psdirect-false-refusal", "psdirect-open-hangs", "psdirect-shutdown-hangs"}

// everyStep gives each disturbance its own site, where several otherwise follow each other at one site.
var everyStep = flag.Bool("every-step", false, "stop a manager or drop a connection at only one step of each guest cluster, for every step")

// german makes every spec use the settings of german2025.
var german = flag.Bool("german", false, "run Windows Server 2025 in German on all hosts and in all VMs")

// newSite creates a site that ends with the spec.
func newSite(ctx context.Context, with ...settings) *site {
	GinkgoHelper()
	s := openSite(ctx, with...)
	DeferCleanup(s.close)
	return s
}

// openSite creates a site that the caller must close.
func openSite(ctx context.Context, with ...settings) *site {
	GinkgoHelper()
	model := hypervsim.DefaultModel()
	// The operator measures this time on a real clock, not on the world's.
	model.Durations.Resiliency = 2 * time.Second
	model.Untrue = append(model.Untrue, disturbing...)
	if *german {
		with = append([]settings{german2025()}, with...)
	}
	s := &site{hostCluster: "rack-" + rand.String(5), namespace: "t-" + rand.String(5), log: &logbook{}}
	hc := &v1alpha1.HostCluster{}
	Expect(yaml.UnmarshalStrict([]byte(hostClusterYAML), hc)).To(Succeed())
	hc.Name = s.hostCluster
	for _, w := range with {
		if w.model != nil {
			w.model(&model)
		}
		if w.hostCluster != nil {
			w.hostCluster(hc)
		}
		s.hostCluster, s.namespace = hc.Name, cmp.Or(w.namespace, s.namespace)
	}
	s.builds = map[string]int{}
	for _, h := range model.Hosts {
		s.builds[h.Name] = h.Build
	}
	var err error
	s.world, err = hypervsim.New(model, hypervsim.NewRealClock(speed))
	Expect(err).NotTo(HaveOccurred())
	s.driver, s.sent, s.guests = s.world.Driver(), s.world.Journal, remoting.NewGuests(s.world)
	if engine != "" {
		s.serveWinRM(ctx)
	}
	Expect(c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}})).To(Succeed())
	s.keys = newKeyring(context.WithoutCancel(ctx), s.namespace)
	Expect(c.Create(ctx, hc)).To(Succeed())
	s.start()
	return s
}

func (s *site) start() {
	GinkgoHelper()
	s.startThrough(s.driver)
}

// startThrough starts a manager that uses this driver.
func (s *site) startThrough(driver hostagent.Driver) {
	GinkgoHelper()
	s.operator = startOperator(&s.requests, driver, s.guests, s.log.logger(), s.hostCluster, s.namespace)
}

// close ends a site and checks what must always be true: the rules of status, that no call ever saved a VM, and that secrets are
// not disclosed.
func (s *site) close(ctx SpecContext) {
	GinkgoHelper()
	s.shut(ctx)
}

func (s *site) shut(ctx context.Context) {
	GinkgoHelper()
	if CurrentSpecReport().Failed() {
		s.explain(ctx, 0)
	}
	s.checkStatuses(ctx)
	s.operator.end()
	Expect(s.guests.Close()).To(Succeed())
	if s.hosts != nil {
		Expect(s.hosts.Close()).To(Succeed())
	}
	journal := s.distinctEntries()
	checkJournal(journal)
	s.checkCalls()
	s.checkSecrets(ctx, journal)
	s.world.Close()
}

// explain prints the state after a failed spec: the objects' conditions, and what happened on the hosts since an entry of the
// journal.
func (s *site) explain(ctx context.Context, since int) {
	for _, o := range s.objects(ctx) {
		GinkgoWriter.Printf("%T %s: %s\n", o, o.GetName(), conditionsText(o))
	}
	for _, e := range s.world.Journal(since) {
		switch {
		case e.Call == nil:
			GinkgoWriter.Printf("%d %s\n", e.Seq, e.Effect)
		case e.Call.Changes():
			GinkgoWriter.Printf("%d %s %d/%d %s %s %s %s %v\n", e.Seq, e.Host, e.Session, e.Batch, e.Call.Cmdlet, e.State, e.Fault, e.Effect, e.Errors)
		}
	}
}

// vm returns the name of a member's VM on the hosts.
func (s *site) vm(member string) string { return hyperv.MachineName(s.namespace, member) }

// delete deletes an object without waiting.
func (s *site) delete(ctx context.Context, obj client.Object) {
	GinkgoHelper()
	Expect(c.Delete(ctx, obj)).To(Succeed())
}

// gone reports whether an object no longer exists.
func gone(ctx context.Context, obj client.Object) func() bool {
	return func() bool { return apierrors.IsNotFound(readAgain(ctx, obj)) }
}

// edit changes an object like a user with kubectl edit.
func edit[T client.Object](ctx context.Context, obj T, change func(T)) {
	GinkgoHelper()
	Eventually(func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		change(obj)
		return c.Update(ctx, obj)
	}).Should(Succeed())
}

// hostClusterObject reads the site's HostCluster.
func (s *site) hostClusterObject(ctx context.Context) *v1alpha1.HostCluster {
	GinkgoHelper()
	hc := &v1alpha1.HostCluster{}
	Expect(c.Get(ctx, client.ObjectKey{Name: s.hostCluster}, hc)).To(Succeed())
	return hc
}

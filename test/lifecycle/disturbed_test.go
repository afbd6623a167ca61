package lifecycle_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

// disturbance is a disturbance of a running failover cluster with two members. MEMBER and OTHER are placeholders for their names.
type disturbance struct {
	// member returns the affected member; nil means the first one.
	member  func(*site) string
	strikes func(s *site, member string) error
	// reports has the conditions that the operator reports meanwhile: regular expressions for the start of the text after the type.
	reports map[v1alpha1.ConditionType]string
	// ends removes its cause; nil if the operator repairs everything.
	ends func(s *site, member string) error
	// takes has the changing calls with which the operator repairs it.
	takes []string
	// repeats are calls that the operator may also make, if it reads the failover cluster before Windows has repaired it. They do no harm.
	repeats []string
}

var _ = Describe("A running failover cluster", Ordered, ContinueOnFailure, func() {
	var s *site
	var gc *v1alpha1.GuestCluster

	BeforeAll(func(ctx SpecContext) {
		s = newSite(ctx, settings{model: addHost})
		s.giveAccounts(ctx)
		s.giveSecret(ctx, "license", map[string]string{"key": "AB1CD-EF2GH-IJ3KL-MN4OP-QR5ST"})
		s.giveSecret(ctx, "witness", map[string]string{"key": "c3RvcmFnZSBhY2NvdW50J3MgYWNjZXNzIGtleQ=="})
		gc = s.guestCluster(ctx, "files", failover, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Machine.Setup.ProductKeySecretRef = &v1alpha1.SecretKeyReference{Name: "license", Key: "key"}
		})
		serves(ctx, gc)
	})

	DescribeTable("reports its true state and recovers when", func(ctx SpecContext, d disturbance) { s.undergoes(ctx, gc, d) },
		Entry("Windows restarts in the member that owns the role", disturbance{
			member: serving, strikes: onMember(restartWindows), ends: onMember((*hypervsim.World).ResumeBoot),
			reports: map[v1alpha1.ConditionType]string{"Ready": "False "},
		}),
		Entry("Windows restarts in both members at the same time", disturbance{
			strikes: onBoth(restartWindows), ends: onBoth((*hypervsim.World).ResumeBoot),
			reports: map[v1alpha1.ConditionType]string{"Ready": "False "},
		}),
		Entry("the other member is isolated from its networks", disturbance{
			member: idle, strikes: onMember((*hypervsim.World).IsolateVM), ends: onMember((*hypervsim.World).ReconnectVM),
			reports: map[v1alpha1.ConditionType]string{"Formed": "False .*: MEMBER is isolated in FILES-CL", "Available": "True"},
		}),
		Entry("the member that owns the role is isolated", disturbance{
			member: serving, strikes: onMember((*hypervsim.World).IsolateVM), ends: onMember((*hypervsim.World).ReconnectVM),
			// The cluster continues on this member, with the witness disk. The operator cannot query it there, because its account
			// is a domain account. Until another member has accepted the account, the domain may be the cause.
			reports: map[v1alpha1.ConditionType]string{"Available": "Unknown (GuestUnreachable|DomainUnreachable): "},
			repeats: []string{"Start-ClusterGroup"},
		}),
		Entry("the computer of the member that owns the role is renamed", disturbance{
			member:  serving,
			strikes: func(s *site, member string) error { return s.world.RenameComputer(s.vm(member), "ELSE") },
			reports: map[v1alpha1.ConditionType]string{
				"Stalled": "True GuestRefused: Windows in MEMBER has the computer name ELSE; change it back",
				"Formed":  "False NodeDown: MEMBER is down in FILES-CL",
			},
			ends: func(s *site, member string) error { return s.world.RenameComputer(s.vm(member), member) },
		}),
		Entry("the member that owns the role loses the feature Failover-Clustering", disturbance{
			member:  serving,
			strikes: func(s *site, member string) error { return s.world.RemoveFeature(s.vm(member), "Failover-Clustering") },
			reports: map[v1alpha1.ConditionType]string{"Formed": "False "},
			takes:   []string{"Install-WindowsFeature", "Remove-ClusterNode", "Start-ClusterValidation", "Add-ClusterNode"},
		}),
		Entry("a shared disk is detached from the member that owns the role", disturbance{
			member: serving,
			strikes: func(s *site, member string) error {
				return s.world.DetachDisk(s.vm(member), s.files("files-data.vhds")[0])
			},
			takes: []string{"Add-VMHardDiskDrive", "Grant-StampedFolderAccess", "Update-ClusterVirtualMachineConfiguration"},
		}),
		Entry("the disk is taken offline in both members", disturbance{
			strikes: func(s *site, _ string) error {
				data := s.files("files-data.vhds")[0]
				return errors.Join(s.world.TakeDiskOffline(s.vm("FILES-1"), data), s.world.TakeDiskOffline(s.vm("FILES-2"), data))
			},
		}),
		Entry("no cluster service runs", disturbance{
			strikes: onBoth((*hypervsim.World).StopClusterService), ends: onBoth((*hypervsim.World).StartClusterService),
			reports: map[v1alpha1.ConditionType]string{
				"QuorumHealthy": "False QuorumLost: FILES-CL has no quorum; it regains quorum when enough members are up",
				"Available":     "False QuorumLost: ",
				"Formed":        "Unknown GuestUnreachable: no member reports the state of FILES-CL",
			},
		}),
		Entry("a person pauses the node that owns the role", disturbance{
			member: serving, strikes: onMember((*hypervsim.World).DrainNode), ends: onMember((*hypervsim.World).ResumeNode),
			reports: map[v1alpha1.ConditionType]string{"Formed": "False NodePaused: MEMBER is paused in FILES-CL", "Available": "True", "SurvivesHostLoss": "False Violated: .* OTHER, and no role could come online"},
		}),
		Entry("the hosts of both members fail at the same time", disturbance{
			strikes: onBoth(failHost), ends: onBoth((*hypervsim.World).ResumeBoot),
			reports: map[v1alpha1.ConditionType]string{"Available": "Unknown "},
		}),
		Entry("no host answers", disturbance{
			strikes: func(s *site, _ string) error {
				_, err := s.world.AddFault(hypervsim.Fault{Kind: hypervsim.DropBefore})
				s.operator.end()
				s.start()
				return err
			},
			reports: map[v1alpha1.ConditionType]string{"Ready": "Unknown HostUnreachable: "},
			ends:    func(s *site, _ string) error { return s.world.RemoveFault(s.world.Faults()[0].ID) },
		}),
	)

	It("reports its true state and recovers when its witness is lost", func(ctx SpecContext) {
		edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
			gc.Spec.Clustering.Failover.Quorum = v1alpha1.FailoverQuorum{Type: v1alpha1.QuorumCloudWitness, CloudWitness: &v1alpha1.CloudWitness{
				AccountName: "corpwitness", KeySecretRef: v1alpha1.SecretKeyReference{Name: "witness", Key: "key"},
			}}
		})
		serves(ctx, gc)
		s.undergoes(ctx, gc, disturbance{
			strikes: func(s *site, _ string) error { return s.world.LoseServer("corpwitness") },
			reports: map[v1alpha1.ConditionType]string{"QuorumHealthy": "False WitnessLost: ", "Available": "True"},
			ends:    func(s *site, _ string) error { return s.world.ReturnServer("corpwitness") },
		})
	})

	It("reports its true state and recovers when the hosts of two of three members fail at the same time", func(ctx SpecContext) {
		edit(ctx, gc, members(3))
		serves(ctx, gc)
		s.undergoes(ctx, gc, disturbance{
			strikes: onBoth(failHost), ends: onBoth((*hypervsim.World).ResumeBoot),
			reports: map[v1alpha1.ConditionType]string{"Available": "Unknown "},
		})
	})
})

var _ = Describe("A role whose owner's host fails", func() {
	It("is not available until another member serves it", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			// The hosts notice the failure some time before the failover cluster does.
			m.Durations.Resiliency, m.Durations.NodeDetection = time.Hour, 10*time.Minute
		}})
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		Expect(s.world.FailHost(hostOf(s.world, s.vm(serving(s))))).To(Succeed())
		Eventually(condition(ctx, gc, v1alpha1.ConditionAvailable)).Should(HavePrefix("Unknown ObservationIncomplete: role FILES-FS was online on "))
		Eventually(condition(ctx, gc, v1alpha1.ConditionAvailable)).Should(HavePrefix("True "))
	})
})

// restartWindows and failHost keep Windows down until ResumeBoot. Otherwise, it is back within a second, and a busy operator never sees it down.
func restartWindows(w *hypervsim.World, vm string) error {
	return errors.Join(w.StallBoot(vm), w.RestartGuest(vm))
}

func failHost(w *hypervsim.World, vm string) error {
	return errors.Join(w.StallBoot(vm), w.FailHost(hostOf(w, vm)))
}

func onMember(do func(*hypervsim.World, string) error) func(*site, string) error {
	return func(s *site, member string) error { return do(s.world, s.vm(member)) }
}

func onBoth(do func(*hypervsim.World, string) error) func(*site, string) error {
	return func(s *site, _ string) error {
		return errors.Join(do(s.world, s.vm("FILES-1")), do(s.world, s.vm("FILES-2")))
	}
}

// serving returns the member that serves the files.
func serving(s *site) string {
	for _, r := range s.world.State().GuestClusters[0].Roles {
		if r.Name == "FILES-FS" {
			return r.Owner
		}
	}
	return ""
}

func idle(s *site) string { return otherThan(serving(s)) }

func otherThan(member string) string {
	if member == "FILES-1" {
		return "FILES-2"
	}
	return "FILES-1"
}

func hostOf(w *hypervsim.World, vm string) string {
	for _, m := range w.State().Machines {
		if m.Name == vm {
			return m.Host
		}
	}
	return ""
}

// returnHosts turns on all hosts that are off.
func (s *site) returnHosts() error {
	var errs []error
	for _, h := range s.world.State().Hosts {
		if !h.Powered {
			errs = append(errs, s.world.ReturnHost(h.Name))
		}
	}
	return errors.Join(errs...)
}

// addHost adds a fifth host, so that the host cluster survives the loss of two.
func addHost(m *hypervsim.Model) {
	h := m.Hosts[3]
	h.Name, h.MACFirst, h.MACLast = "hv05", "00155D450000", "00155D4500FF"
	m.Hosts = append(m.Hosts, h)
}

// undergoes checks that the operator reports a disturbance correctly and does nothing except repair it, and that the final state is
// the same as before.
func (s *site) undergoes(ctx context.Context, gc *v1alpha1.GuestCluster, d disturbance) {
	s.settles(ctx)
	member := "FILES-1"
	if d.member != nil {
		member = d.member(s)
	}
	before, from := s.whole(ctx, gc), s.now()
	DeferCleanup(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			s.explain(ctx, from)
			if d.ends != nil {
				// The disturbance may have ended already. The next one needs a cluster without problems.
				_ = d.ends(s, member)
			}
		}
		Expect(s.returnHosts()).To(Succeed())
	})
	writes, lies := s.statusWrites(ctx, gc.Name), s.lies(ctx, gc, from)
	names := strings.NewReplacer("MEMBER", member, "OTHER", otherThan(member))
	Expect(d.strikes(s, member)).To(Succeed())
	for t, begins := range d.reports {
		Eventually(writes).Should(ContainElement(MatchRegexp(string(t) + " " + names.Replace(begins))))
	}
	taken := func() string {
		return strings.Join(slices.DeleteFunc(s.cmdlets(from), func(cmdlet string) bool { return slices.Contains(d.repeats, cmdlet) }), " ")
	}
	Eventually(taken).Should(Equal(strings.Join(d.takes, " ")))
	s.polls(3)
	if d.ends != nil {
		Expect(ready(ctx, gc)()).NotTo(HavePrefix("True"))
		Expect(d.ends(s, member)).To(Succeed())
	}
	serves(ctx, gc)
	GinkgoWriter.Println(strings.Join(writes(), "\n"))
	Expect(lies()).To(BeEmpty())
	Expect(taken()).To(Equal(strings.Join(d.takes, " ")))
	Expect(gocmp.Diff(before, s.whole(ctx, gc))).To(BeEmpty())
}

// lies returns the wrong reports in a guest cluster's status since an entry of the journal: it is ready again although the failover
// cluster still has a problem, or a node is down that was always up.
func (s *site) lies(ctx context.Context, gc *v1alpha1.GuestCluster, since int) func() []string {
	GinkgoHelper()
	watch, err := c.Watch(ctx, &v1alpha1.GuestClusterList{}, client.InNamespace(gc.Namespace), client.MatchingFields{"metadata.name": gc.Name})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(watch.Stop)
	var mu sync.Mutex
	var out []string
	// alone has the members whose node was unknown while the failover cluster was known. That is right only for a member that was down.
	alone := map[string]string{}
	add := func(format string, a ...any) {
		mu.Lock()
		defer mu.Unlock()
		out = append(out, fmt.Sprintf(format, a...))
	}
	go func() {
		was := true
		for event := range watch.ResultChan() {
			gc, ok := event.Object.(*v1alpha1.GuestCluster)
			if !ok {
				continue
			}
			is := strings.HasPrefix(conditionsText(gc), "Ready True")
			if lacks := s.lacks(); is && !was && lacks != "" {
				add("ready, though %s: %s", lacks, conditionsText(gc))
			}
			was = is
			unseen := strings.Contains(conditionsText(gc), "Formed Unknown")
			for _, m := range gc.Status.Members {
				up, unknown := m.NodeState == v1alpha1.NodeUp, m.NodeState == v1alpha1.NodeUnknown
				switch {
				case unknown && !unseen:
					mu.Lock()
					alone[m.Name] = conditionsText(gc)
					mu.Unlock()
				case unseen != unknown || !up && !unknown && !s.wasDown(m.Name, since):
					add("%s is reported as %s: %s", m.Name, m.NodeState, conditionsText(gc))
				}
			}
		}
	}()
	return func() []string {
		mu.Lock()
		defer mu.Unlock()
		all := slices.Clone(out)
		for member, conditions := range alone {
			if !s.wasDown(member, since) {
				all = append(all, member+" is reported as Unknown: "+conditions)
			}
		}
		return all
	}
}

// wasDown reports whether a member was not up as a node at some time since an entry of the journal.
func (s *site) wasDown(member string, since int) bool {
	return slices.ContainsFunc(s.world.Journal(since), func(e hypervsim.Entry) bool {
		_, ofNode, _ := strings.Cut(e.Effect, "cluster FILES-CL: node "+member+" ")
		return strings.HasPrefix(ofNode, "left") || strings.HasPrefix(ofNode, "was removed") || strings.Contains(e.Effect, "quorum is lost") ||
			strings.Contains(e.Effect, "paused node "+member)
	})
}

// lacks returns what the failover cluster lacks in the world, or an empty string.
func (s *site) lacks() string {
	clusters := s.world.State().GuestClusters
	if len(clusters) != 1 || !clusters[0].Quorate {
		return "no cluster runs"
	}
	for _, n := range clusters[0].Nodes {
		if n.State != "Up" {
			return n.Name + " is " + n.State
		}
	}
	for _, r := range clusters[0].Roles {
		if r.Type == "FileServer" && !r.Served {
			return r.Name + " is not served"
		}
	}
	if w := clusters[0].Witness; w == nil || w.State != "Online" {
		return "the witness has no vote"
	}
	return ""
}

// wholeness is the state to which a guest cluster must return after a disturbance: its status, the state in the VMs and in the
// domain, without the current owners and votes.
type wholeness struct {
	Status    v1alpha1.GuestClusterStatus
	Clusters  []hypervsim.GuestClusterState
	Guests    map[string]hypervsim.GuestState
	Computers []string
	Files     []hypervsim.FileState
}

func (s *site) whole(ctx context.Context, gc *v1alpha1.GuestCluster) wholeness {
	GinkgoHelper()
	Expect(c.Get(ctx, client.ObjectKeyFromObject(gc), gc)).To(Succeed())
	state := s.world.State()
	w := wholeness{Status: *gc.Status.DeepCopy(), Clusters: state.GuestClusters, Guests: map[string]hypervsim.GuestState{}, Computers: state.Domain.Computers, Files: state.Files}
	w.Status.Summary.Placement = ""
	// Compare only the result of the validation, not its time.
	w.Status.FailoverCluster.Validation = &v1alpha1.ValidationStatus{Result: w.Status.FailoverCluster.Validation.Result}
	w.Status.FailoverCluster.Witness.Votes = nil
	for i := range w.Status.Conditions {
		w.Status.Conditions[i].LastTransitionTime = metav1.Time{}
	}
	for i := range w.Status.Members {
		m := &w.Status.Members[i]
		m.HostName, m.Votes, m.NodeStateSince = "", nil, nil
	}
	for i := range w.Status.SharedDisks {
		w.Status.SharedDisks[i].OwnerMember = ""
	}
	for i := range w.Status.FailoverCluster.Roles {
		w.Status.FailoverCluster.Roles[i].OwnerMember = ""
	}
	for i := range w.Clusters {
		withoutOwners(&w.Clusters[i])
	}
	for _, vm := range state.Machines {
		for i := range vm.Guest.Disks {
			vm.Guest.Disks[i].Number, vm.Guest.Disks[i].Offline = 0, false
		}
		slices.SortFunc(vm.Guest.Disks, func(a, b hypervsim.GuestDiskState) int { return cmp.Compare(a.UniqueID, b.UniqueID) })
		w.Guests[vm.Name] = vm.Guest
	}
	slices.Sort(w.Computers)
	return w
}

func withoutOwners(c *hypervsim.GuestClusterState) {
	c.WitnessVote = 0
	for i := range c.Nodes {
		c.Nodes[i].Vote = 0
	}
	slices.SortFunc(c.Nodes, func(a, b hypervsim.FailoverNodeState) int { return cmp.Compare(a.Name, b.Name) })
	for i, r := range c.Roles {
		c.Roles[i] = hypervsim.RoleState{Name: r.Name, Type: r.Type, State: r.State, Served: r.Served, Shares: r.Shares}
	}
	for i := range c.Disks {
		c.Disks[i].Owner = ""
	}
	if c.Witness != nil {
		c.Witness.Owner = ""
	}
}

package lifecycle_test

import (
	"context"
	"maps"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hypervsim"
)

var _ = Describe("Creation", func() {
	It("creates members, disks and placement as specified, with few calls and writes, and then changes nothing", func(ctx SpecContext) {
		s := newSite(ctx)
		writes := s.statusWrites(ctx, "files")
		gc := s.guestCluster(ctx, "files")
		becomesReady(ctx, gc)
		group, hc := s.existingGroup(ctx, "files"), s.hostClusterObject(ctx)
		data, witness := s.existingDisk(ctx, "files-data"), s.existingDisk(ctx, "files-witness")
		becomesReady(ctx, hc, group, data, witness)

		By("looking at the hosts")
		machines := s.machines(ctx)
		Expect(machines).To(HaveLen(2))
		for _, member := range []string{"FILES-1", "FILES-2"} {
			s.expectMember(machines[s.vm(member)], hyperv.Configuration{
				Processors: 2, MemoryBytes: 4 << 30, StartAction: "Nothing", StopAction: "ShutDown", CheckpointType: "ProductionOnly",
				Controllers: []int32{0, 1}, Drives: []hyperv.Drive{
					{Path: gcMember(gc, member).OSDisk, ControllerType: "SCSI"},
					{Path: witness.Status.Path, ControllerType: "SCSI", Controller: 1, PersistentReservations: true},
					{Path: data.Status.Path, ControllerType: "SCSI", Controller: 1, Location: 1, PersistentReservations: true},
				},
			})
			Expect(s.group(s.vm(member))).To(And(
				HaveField("Name", s.vm(member)), HaveField("State", "Online"), HaveField("OfflineAction", BeEquivalentTo(3)),
				HaveField("ClassNames", []string{group.Status.ClassName}),
			))
		}
		Expect(machines[s.vm("FILES-1")].HostName).NotTo(Equal(machines[s.vm("FILES-2")].HostName))
		Expect(macs(machines)).To(HaveLen(4), "every adapter has its own address")

		By("reading the objects")
		Expect(gc.Status.Summary).To(Equal(v1alpha1.GuestClusterSummary{
			Members: "2/2", Storage: "2/2", Placement: gc.Status.Summary.Placement,
		}))
		Expect(condition(ctx, gc, v1alpha1.ConditionAvailable)()).To(Equal("True Succeeded"))
		Expect(condition(ctx, gc, v1alpha1.ConditionPlacementSatisfied)()).To(Equal("True Succeeded"))
		Expect(gcMember(gc, "FILES-1").HostName).To(Equal(machines[s.vm("FILES-1")].HostName))
		Expect(gcMember(gc, "FILES-1").State).To(Equal("Running"))
		Eventually(attachedTo(ctx, data)).Should(Equal([]string{"FILES-1", "FILES-2"}))
		Expect(condition(ctx, data, v1alpha1.ConditionAttached)()).To(Equal("True Succeeded"))
		Expect(data.Status.Format).To(Equal("VHDSet"))
		Expect(data.Status.Size.String()).To(Equal("500Gi"))
		Expect(data.Status.Claim.UID).To(Equal(gc.UID))
		Expect(condition(ctx, group, v1alpha1.ConditionSatisfied)()).To(Equal("True Succeeded"))
		Expect(hc.Status.Summary).To(Equal(v1alpha1.HostClusterSummary{Hosts: "4/4", OS: hyperv.WindowsName(s.builds["hv01"]), Pools: "1/1", GuestClusters: 1}))

		By("counting")
		// Six are necessary. On a busy computer, the members reach a stage at different times.
		Expect(len(writes())).To(BeNumerically("<=", 7), "status writes: %q", writes())
		for host, n := range batches(changing(s.sent(0))) {
			Expect(n).To(BeNumerically("<=", 12), "changing batches on %s", host)
		}
		Expect(s.requests.since(0)).NotTo(ContainElement("PATCH status 409"), "statuses from old copies")
		s.expectNothingTwice(0)
		s.expectRest(ctx, 5)
	})

	It("uses only features that all hosts support, if their releases differ", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			m.Hosts[0].Build, m.Hosts[1].Build, m.Hosts[2].Build = hyperv.Build2016, hyperv.Build2019, hyperv.Build2022
		}})
		gc := s.guestCluster(ctx, "mixed", members(4))
		becomesReady(ctx, gc)
		machines := s.machines(ctx)
		var hosts []string
		for _, m := range machines {
			Expect(m.Version).To(Equal("8.0"), "Windows Server 2016 knows no newer one")
			Expect(m.Configuration.CheckpointType).To(Equal("ProductionOnly"))
			Expect(m.Configuration.AutomaticCheckpoint).To(BeFalse())
			hosts = append(hosts, m.HostName)
		}
		slices.Sort(hosts)
		Expect(hosts).To(Equal([]string{"hv01", "hv02", "hv03", "hv04"}))
		Expect(s.hostClusterObject(ctx).Status.Summary.OS).To(Equal("WindowsServer2016"))
	})

	It("names members as specified, and accepts a change from a count to names", func(ctx SpecContext) {
		s := newSite(ctx)
		sql, files := s.guestCluster(ctx, "sql", noDisks, named("SQL-A", "SQL-B")), s.guestCluster(ctx, "files", noDisks)
		becomesReady(ctx, sql, files)
		edit(ctx, files, named("FILES-1", "FILES-2", "WITNESS"))
		becomesReady(ctx, files)
		Expect(s.placement(s.namespace)).To(HaveExactElements(
			HavePrefix(s.vm("FILES-1")), HavePrefix(s.vm("FILES-2")), HavePrefix(s.vm("SQL-A")), HavePrefix(s.vm("SQL-B")), HavePrefix(s.vm("WITNESS"))))
		s.expectNothingTwice(0)
	})

	It("uses VHDX on Windows Server 2012 R2, and reports that VHD Sets need a later release", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			for i := range m.Hosts {
				m.Hosts[i].Build = hyperv.Build2012R2
			}
		}})
		gc := s.guestCluster(ctx, "old", func(gc *v1alpha1.GuestCluster) { gc.Spec.GuestAccess.Type = v1alpha1.GuestAccessWinRM })
		set := s.sharedDisk(ctx, "newer", func(d *v1alpha1.SharedDisk) { d.Spec.Format = v1alpha1.DiskFormatVHDSet })
		Eventually(stalled(ctx, set)).Should(Equal("True HostTooOld: " + s.hostCluster +
			" runs Windows Server 2012 R2, but VHD Sets need 2016 or later; use format VHDX (no online growth, no host backup), or upgrade the hosts"))
		becomesReady(ctx, gc)
		Expect(s.existingDisk(ctx, "old-data").Status.Format).To(Equal("VHDX"))
		for _, m := range s.machines(ctx) {
			Expect(m.Generation).To(BeEquivalentTo(2))
			Expect(m.Configuration.Drives[1].PersistentReservations).To(BeTrue())
			Expect(m.Configuration.StopAction).To(Equal("ShutDown"))
		}
	})
})

func gcMember(gc *v1alpha1.GuestCluster, name string) v1alpha1.MemberStatus {
	for _, m := range gc.Status.Members {
		if m.Name == name {
			return m
		}
	}
	return v1alpha1.MemberStatus{}
}

// newestVersions has the newest configuration versions of VMs, by the host's build.
var newestVersions = map[int]string{hyperv.Build2022: "10.0", hyperv.Build2025: "12.0"}

// expectMember compares a VM with the expected member of these specs.
func (s *site) expectMember(m hyperv.Machine, configuration hyperv.Configuration) {
	GinkgoHelper()
	Expect(m.Generation).To(BeEquivalentTo(2))
	Expect(m.Version).To(Equal(newestVersions[s.builds[m.HostName]]))
	Expect(m.State).To(Equal("Running"))
	Expect(m.Heartbeat).To(HavePrefix("Ok"))
	Expect(m.Clustered).To(BeTrue())
	configuration.Addresses = m.Configuration.Addresses // Windows gets them later
	configuration.CompatibleProcessors = new(false)
	configuration.DVDDrives = []hyperv.Drive{{ControllerType: "SCSI", Location: 63}}
	configuration.MinimumMemoryBytes, configuration.MaximumMemoryBytes = 512<<20, 1<<40 // Hyper-V's defaults, which count only with dynamic memory
	Expect(*m.Configuration).To(Equal(configuration))
	Expect(m.Adapters).To(HaveLen(2))
	for i, want := range []hyperv.Adapter{{Name: "client", SwitchName: "vSwitch-Client", VLAN: 110}, {Name: "cluster", SwitchName: "vSwitch-Cluster", VLAN: 120}} {
		want.MAC = m.Adapters[i].MAC
		Expect(m.Adapters[i]).To(Equal(want))
		Expect(want.MAC.Dashed()).To(HavePrefix("02-A1-01-00-"))
	}
}

func macs(machines map[string]hyperv.Machine) map[hyperv.MAC]bool {
	out := map[hyperv.MAC]bool{}
	for _, m := range machines {
		for _, a := range m.Adapters {
			out[a.MAC] = true
		}
	}
	return out
}

// expectNothingTwice checks that no call since an entry repeated a change.
func (s *site) expectNothingTwice(since int) {
	GinkgoHelper()
	changes, sent, done := s.changes(since), changing(s.sent(since)), map[string]bool{}
	for _, e := range changes {
		// Set-VM only reports that it changed settings; a VM gets two of these calls. The operator writes the same answer file
		// again if the VM was not created after the first time.
		if e.Effect == "" || e.Call.Cmdlet == "Set-VM" || e.Call.Cmdlet == "Set-AnswerFile" {
			continue
		}
		// In a real PowerShell, named functions repeat some cmdlets, such as to record their progress.
		if !slices.ContainsFunc(sent, func(o hypervsim.Entry) bool {
			return atWorld(o.Call.Cmdlet) == e.Call.Cmdlet && (o.VM == "") == (e.VM == "")
		}) {
			continue
		}
		Expect(done[e.VMID+e.Effect]).To(BeFalse(), "done twice: %s %s", e.VM, e.Effect)
		done[e.VMID+e.Effect] = true
	}
}

// settles waits until nothing is written to Kubernetes for four polls, because hosts that return change gradually.
func (s *site) settles(ctx context.Context) {
	GinkgoHelper()
	Eventually(func() bool {
		before := s.versions(ctx)
		s.polls(4)
		return maps.Equal(before, s.versions(ctx))
	}).Should(BeTrue(), "what hosts that came back change is written once")
}

// expectRest checks that for some polls the operator writes nothing to the API server and reads no Secret twice, nothing changes on the hosts,
// and each host gets at most four batches per poll. One reconcile may happen, because the domain is read rarely.
func (s *site) expectRest(ctx context.Context, polls int) {
	GinkgoHelper()
	s.settles(ctx)
	before, from, sent := s.versions(ctx), s.now(), len(s.requests.since(0))
	s.polls(polls)
	Expect(s.versions(ctx)).To(Equal(before), "Kubernetes writes")
	times := map[string]int{}
	for _, request := range s.requests.since(sent) {
		Expect(request).To(HavePrefix("GET "), "requests to the API server")
		times[request]++
		Expect(times[request]).To(Equal(1), request)
	}
	Expect(s.cmdlets(from)).To(BeEmpty())
	window := s.sent(from)
	for host, n := range batches(window) {
		// The window may start and end in the middle of a poll.
		Expect(n).To(BeNumerically("<=", 4*(looks(window)+2)), "batches on %s", host)
	}
}

package lifecycle_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/resource"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hypervsim"
)

// sideCase is a test case with its own site, so that several can run at the same time.
type sideCase struct {
	name string
	run  func(ctx context.Context, s *site)
}

// sideBySide runs cases, a few at the same time. It prints the state after a failed case under its name.
func sideBySide(ctx context.Context, cases []sideCase) {
	GinkgoHelper()
	slots := make(chan struct{}, abreast)
	var wait sync.WaitGroup
	for _, c := range cases {
		slots <- struct{}{}
		wait.Go(func() {
			defer func() { <-slots }()
			defer GinkgoRecover()
			s := openSite(ctx)
			defer s.shut(ctx)
			defer func() {
				if r := recover(); r != nil {
					GinkgoWriter.Printf("failed: %s in %s\n", c.name, s.namespace)
					s.explain(ctx, 0)
					panic(r)
				}
			}()
			c.run(ctx, s)
		})
	}
	wait.Wait()
}

// expectUndisturbed checks that a guest cluster with two members is as if nothing had happened, and that nothing was done twice.
func (s *site) expectUndisturbed(ctx context.Context, gc *v1alpha1.GuestCluster) {
	GinkgoHelper()
	becomesReady(ctx, gc)
	becomesReady(ctx, s.existingGroup(ctx, gc.Name), s.existingDisk(ctx, gc.Name+"-data"))
	machines := s.machines(ctx)
	Expect(machines).To(HaveLen(2))
	for _, name := range []string{capitals(gc.Name) + "-1", capitals(gc.Name) + "-2"} {
		s.expectMember(machines[s.vm(name)], hyperv.Configuration{
			Processors: 2, MemoryBytes: 4 << 30, StartAction: "Nothing", StopAction: "ShutDown", CheckpointType: "ProductionOnly",
			Controllers: []int32{0, 1}, Drives: []hyperv.Drive{
				{Path: gcMember(gc, name).OSDisk, ControllerType: "SCSI"},
				{Path: s.existingDisk(ctx, gc.Name+"-data").Status.Path, ControllerType: "SCSI", Controller: 1, PersistentReservations: true},
			},
		})
		Expect(s.group(s.vm(name)).OfflineAction).To(BeEquivalentTo(3))
		Expect(s.group(s.vm(name)).ClassNames).To(ConsistOf(s.existingGroup(ctx, gc.Name).Status.ClassName))
	}
	Expect(machines[s.vm(capitals(gc.Name)+"-1")].HostName).NotTo(Equal(machines[s.vm(capitals(gc.Name)+"-2")].HostName))
	s.expectNothingTwice(0)
}

var creationCmdlets = []string{
	"New-StampedFolder", "Start-Work", "New-VHD", "New-VM", "Set-VM", "Remove-VMNetworkAdapter", "Add-VMNetworkAdapter",
	"Set-VMNetworkAdapterVlan", "Add-VMScsiController", "Add-VMDvdDrive", "Add-VMHardDiskDrive", "Grant-StampedFolderAccess", "Add-ClusterVirtualMachineRole",
	"Set-ClusterParameter", "Add-AntiAffinityClassName", "Start-ClusterGroup", "Set-AnswerFile",
	"Disable-PasswordExpiry", "Remove-Item", "Rename-NetAdapter", "Set-DnsClient",
}

var _ = Describe("A fault", func() {
	It("causes no repeated or missing step, is reported with what to do, and passes", func(ctx SpecContext) {
		cases := []sideCase{{"a host hangs", aHostHangs}, {"a backup holds a disk that must grow", aBackupHoldsADisk}}
		for _, faults := range deal(slices.Concat(drops(hypervsim.DropBefore, creationCmdlets...), drops(hypervsim.DropAfter, creationCmdlets...)), 6) {
			cases = append(cases, losesAnswers(faults))
		}
		cases = append(cases,
			isRefused("New-VM", hostagent.CallError{Category: "PermissionDenied", Message: "You do not have the required permission."},
				v1alpha1.ConditionStalled, "True AccessDenied: create VM FILES-1 on hv0"),
			isRefused("Start-Work", hostagent.CallError{Category: "WriteError", HResult: "0x80070070", Message: "There is not enough space on the disk."},
				v1alpha1.ConditionStalled, "True PoolFull: copy the image for FILES-1 to "),
			isRefused("New-VM", hostagent.CallError{Category: "ResourceBusy", Message: "The operation cannot be performed now."},
				v1alpha1.ConditionReconciling, "True WaitingForHost: create VM FILES-1 on hv0"),
		)
		sideBySide(ctx, cases)
	})
})

// drops returns a fault for the first call of each cmdlet.
func drops(kind hypervsim.FaultKind, cmdlets ...string) []hypervsim.Fault {
	var faults []hypervsim.Fault
	for _, name := range cmdlets {
		if cmdlet := atWorld(name); cmdlet != "" {
			faults = append(faults, hypervsim.Fault{Cmdlet: cmdlet, Kind: kind, Count: 1})
		}
	}
	return faults
}

// deal distributes faults over some sites like cards, so that neighbors go to different sites. With -every-step, each fault has its own.
func deal(faults []hypervsim.Fault, sites int) [][]hypervsim.Fault {
	if *everyStep {
		sites = len(faults)
	}
	hands := make([][]hypervsim.Fault, sites)
	for i, f := range faults {
		hands[i%sites] = append(hands[i%sites], f)
	}
	return hands
}

// withFaults returns a case that runs with these faults, and checks that each of them happened once.
func withFaults(faults []hypervsim.Fault, run func(ctx context.Context, s *site)) sideCase {
	var names []string
	for _, f := range faults {
		names = append(names, string(f.Kind)+" "+f.Cmdlet)
	}
	return sideCase{strings.Join(names, ", "), func(ctx context.Context, s *site) {
		for _, f := range faults {
			Expect(s.world.AddFault(f)).Error().NotTo(HaveOccurred())
		}
		run(ctx, s)
		Expect(s.world.Faults()).To(And(HaveLen(len(faults)), HaveEach(HaveField("Hit", 1))))
	}}
}

// losesAnswers drops connections during a creation.
func losesAnswers(faults []hypervsim.Fault) sideCase {
	return withFaults(faults, func(ctx context.Context, s *site) {
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		s.expectUndisturbed(ctx, gc)
		used := s.cmdlets(0)
		slices.Sort(used)
		Expect(slices.Compact(used)).To(ConsistOf(creationCmdlets), "these are the cmdlets of a creation")
	})
}

// isRefused makes a cmdlet fail for a while, which a condition reports.
func isRefused(name string, refusal hostagent.CallError, reports v1alpha1.ConditionType, begins string) sideCase {
	return sideCase{name + " " + refusal.Category, func(ctx context.Context, s *site) {
		id, err := s.world.AddFault(hypervsim.Fault{Cmdlet: name, Kind: hypervsim.Error, Error: refusal})
		Expect(err).NotTo(HaveOccurred())
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		Eventually(condition(ctx, gc, reports)).Should(And(HavePrefix(begins), HaveSuffix(": "+refusal.Message)))
		Expect(s.world.RemoveFault(id)).To(Succeed())
		s.expectUndisturbed(ctx, gc)
	}}
}

// aHostHangs makes a host hang. The other hosts must not wait for it.
func aHostHangs(ctx context.Context, s *site) {
	gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
	becomesReady(ctx, gc)
	hung := s.freeHost()
	id, err := s.world.AddFault(hypervsim.Fault{Host: hung, Kind: hypervsim.Hang})
	Expect(err).NotTo(HaveOccurred())
	hc := s.hostClusterObject(ctx)
	Eventually(condition(ctx, hc, v1alpha1.ConditionConnected)).WithTimeout(2 * patience).Should(HavePrefix("False HostUnreachable: " + hung + " cannot be read; trying again: "))
	began := time.Now()
	Expect(s.world.RenameVM(s.vm("FILES-1"), "renamed")).To(Succeed())
	Expect(s.world.TurnOffVM(s.vm("FILES-2"))).To(Succeed())
	Eventually(func() string { return s.vmState(s.vm("FILES-1")).Name + s.vmState(s.vm("FILES-2")).State }).Should(Equal(s.vm("FILES-1") + "Running"))
	other := s.guestCluster(ctx, "other", template(v1alpha1.ReclaimRetain))
	becomesReady(ctx, other, gc)
	Expect(time.Since(began)).To(BeNumerically("<", 20*time.Second), "one wait for the host takes this long")
	Expect(s.placement(s.namespace)).NotTo(ContainElement(HaveSuffix(hung)))
	Expect(s.world.RemoveFault(id)).To(Succeed())
	becomesReady(ctx, hc)
}

// aBackupHoldsADisk makes a disk busy that must grow. The guest cluster is not ready with the old size.
func aBackupHoldsADisk(ctx context.Context, s *site) {
	gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
	becomesReady(ctx, gc)
	id, err := s.world.AddFault(hypervsim.Fault{Cmdlet: "Resize-VHD", Kind: hypervsim.Error, Error: hostagent.CallError{Category: "ResourceBusy", Message: "The file is in use."}})
	Expect(err).NotTo(HaveOccurred())
	edit(ctx, gc, func(gc *v1alpha1.GuestCluster) {
		gc.Spec.SharedDisks[0].Template.Spec.Size = resource.MustParse("20Gi")
	})
	Eventually(ready(ctx, gc)).Should(And(HavePrefix("False Growing: disk data has 10Gi, not 20Gi yet: grow "), HaveSuffix(": The file is in use.")))
	Expect(s.world.RemoveFault(id)).To(Succeed())
	becomesReady(ctx, gc)
}

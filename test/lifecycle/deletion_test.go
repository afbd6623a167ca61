package lifecycle_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hypervsim"
)

func capitals(name string) string { return strings.ToUpper(name) }

// eventsOfHosts returns a function that reads the texts of the HostCluster's events.
func (s *site) eventsOfHosts(ctx context.Context) func() ([]string, error) {
	return func() ([]string, error) {
		// This namespace has the events of cluster-scoped objects.
		var list eventsv1.EventList
		err := c.List(ctx, &list, client.InNamespace(metav1.NamespaceDefault))
		var notes []string
		for _, e := range list.Items {
			if e.Regarding.Name == s.hostCluster {
				notes = append(notes, e.Note)
			}
		}
		return notes, err
	}
}

var _ = Describe("Deletion", func() {
	It("removes VMs, files and roles in the right order, and keeps retained disks", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", func(gc *v1alpha1.GuestCluster) {
			gc.Spec.SharedDisks[0].Template.Spec.ReclaimPolicy = v1alpha1.ReclaimDelete
		})
		stopped := s.guestCluster(ctx, "stopped", noDisks)
		becomesReady(ctx, gc, stopped)
		group, data, witness := s.existingGroup(ctx, "files"), s.existingDisk(ctx, "files-data"), s.existingDisk(ctx, "files-witness")
		hc := s.hostClusterObject(ctx)

		By("deleting the host cluster too early")
		s.delete(ctx, hc)
		Eventually(stalled(ctx, hc)).Should(Equal(strings.ReplaceAll("True InUse: still used by AntiAffinityGroup NS/files, AntiAffinityGroup NS/stopped, GuestCluster NS/files, GuestCluster NS/stopped, SharedDisk NS/files-data and others; delete them first", "NS", s.namespace)))
		Expect(ready(ctx, gc)()).To(Equal("True Succeeded"))

		By("deleting while management is Paused")
		edit(ctx, stopped, paused)
		s.delete(ctx, stopped)
		Eventually(condition(ctx, stopped, v1alpha1.ConditionReconciling)).Should(Equal("False Paused: management is Paused; the operator changes nothing on the hosts"))
		s.polls(2)
		Expect(s.vmState(s.vm("STOPPED-1")).State).To(Equal("Running"))
		edit(ctx, stopped, managed)
		Eventually(gone(ctx, stopped)).Should(BeTrue())

		By("deleting a guest cluster")
		from := s.now()
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Eventually(gone(ctx, group)).Should(BeTrue())
		Eventually(gone(ctx, witness)).Should(BeTrue(), "its policy is Delete")
		did := s.cmdlets(from)
		Expect(slices.Index(did, "Stop-ClusterResource")).To(BeNumerically("<", slices.Index(did, "Remove-ClusterGroup")))
		Expect(did).NotTo(ContainElement("Stop-VM"), "members are shut down, not turned off")
		Eventually(condition(ctx, data, v1alpha1.ConditionAttached)).Should(Equal("False Unclaimed: no guest cluster uses the disk"))
		Expect(ready(ctx, data)()).To(Equal("True Succeeded"))
		Expect(s.world.State().Machines).To(BeEmpty())
		Expect(s.world.State().Groups).NotTo(ContainElement(HaveField("Name", HavePrefix(s.namespace))))
		Expect(s.files(s.namespace)).To(HaveEach(HavePrefix(data.Status.Folder)), "only the retained disk is left")
		Expect(s.files("files-data.vhds")).To(ConsistOf(data.Status.Path))

		By("deleting the disk, whose file stays, and with it the last user of the host cluster")
		s.delete(ctx, data)
		Eventually(gone(ctx, data)).Should(BeTrue())
		Expect(s.files("files-data.vhds")).To(HaveLen(1))
		Eventually(gone(ctx, hc)).Should(BeTrue())
	})

	It("keeps everything running with deletion policy Orphan, with all disks, whatever their policy", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimDelete), func(gc *v1alpha1.GuestCluster) {
			gc.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
		})
		becomesReady(ctx, gc)
		disk, group := s.existingDisk(ctx, "files-data"), s.existingGroup(ctx, "files")
		want := s.pictures(ctx)
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Eventually(s.eventsOfHosts(ctx)).Should(ContainElement(fmt.Sprintf("GuestCluster %s/files is deleted, and these files stay, as its policies say: %s, %s",
			s.namespace, gcMember(gc, "FILES-1").Folder, gcMember(gc, "FILES-2").Folder)))
		Eventually(gone(ctx, group)).Should(BeTrue())
		s.polls(3)
		got := s.pictures(ctx)
		for id, p := range want {
			// The rule was deleted with the guest cluster, and its class name was removed.
			p.ClassNames = nil
			Expect(got).To(HaveKeyWithValue(id, p))
		}
		becomesReady(ctx, disk)
		Expect(disk.DeletionTimestamp).To(BeNil())
		Expect(disk.Spec.ReclaimPolicy).To(Equal(v1alpha1.ReclaimRetain))
		Expect(disk.OwnerReferences).To(BeEmpty())
		Expect(disk.Status.AttachedTo).To(HaveLen(2))

		By("referring to the disk that is still attached")
		second := s.guestCluster(ctx, "second", refersTo(disk.Name))
		Eventually(stalled(ctx, second)).Should(And(
			HavePrefix("True DiskInUse: files-data is attached to FILES-"), ContainSubstring(" of guest cluster "+s.namespace+"/files on hv0"), HaveSuffix("; detach it there first")))
		s.delete(ctx, second)
		Eventually(gone(ctx, second)).Should(BeTrue())

		By("creating a guest cluster with the same name")
		gc = s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		Eventually(stalled(ctx, gc)).Should(HavePrefix("True OwnedByPrevious: "))
		s.polls(2)
		Expect(s.pictures(ctx)).To(HaveLen(2))
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Expect(s.pictures(ctx)).To(HaveLen(2), "the new guest cluster does not delete orphaned VMs")
	})

	It("follows the policies that the guest cluster had when it was deleted, even if no manager ran then", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimDelete))
		becomesReady(ctx, gc)
		data := s.existingDisk(ctx, "files-data")
		s.operator.end()
		edit(ctx, gc, template(v1alpha1.ReclaimRetain))
		s.delete(ctx, gc)
		s.start()
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Eventually(condition(ctx, data, v1alpha1.ConditionAttached)).Should(Equal("False Unclaimed: no guest cluster uses the disk"))
		s.polls(2)
		Expect(s.files("files-data.vhds")).To(ConsistOf(data.Status.Path))
		Expect(data.DeletionTimestamp).To(BeNil())
	})

	It("keeps the files of a member while another VM has them, even if that VM is off", func(ctx SpecContext) {
		s := newSite(ctx)
		gc := s.guestCluster(ctx, "files", noDisks)
		becomesReady(ctx, gc)
		os := gcMember(gc, "FILES-1").Folder + `\os.vhdx`
		Expect(s.world.RemoveVM(s.vm("FILES-1"), hypervsim.KeepFiles)).To(Succeed())
		rescue, err := s.world.AddForeignVM("hv02", "rescue", `C:\VMs`, "")
		Expect(err).NotTo(HaveOccurred())
		Expect(s.world.TurnOffVM(rescue)).To(Succeed())
		Expect(s.world.AttachDisk(rescue, hypervsim.DriveState{Path: os, Controller: "SCSI", Number: 0, Location: 5})).To(Succeed())

		s.delete(ctx, gc)
		Eventually(stalled(ctx, gc)).Should(Equal("True DiskInUse: VM rescue on hv02 has a disk of FILES-1 attached, in " + gcMember(gc, "FILES-1").Folder + "; detach it there, and the operator deletes the files"))
		s.polls(3)
		Expect(s.files(os)).To(ContainElement(os))
		Expect(s.world.DetachDisk(rescue, os)).To(Succeed())
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Expect(s.files(s.namespace)).To(BeEmpty())
	})

	It("stops a creation in progress, and completes when the namespace is deleted", func(ctx SpecContext) {
		s := newSite(ctx)
		soon := s.guestCluster(ctx, "soon", template(v1alpha1.ReclaimDelete))
		files := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimRetain))
		Eventually(func() []string { return s.files("SOON-1") }).ShouldNot(BeEmpty())
		s.delete(ctx, soon)
		becomesReady(ctx, files)
		Eventually(gone(ctx, soon)).Should(BeTrue())
		Eventually(func() []string { return append(s.files("SOON"), s.files("soon")...) }).Should(BeEmpty())
		Eventually(func() []hypervsim.VMState { return s.world.State().Machines }).Should(HaveLen(2))
		file := s.existingDisk(ctx, "files-data").Status.Path

		By("deleting the namespace")
		ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}
		s.delete(ctx, ns)
		Eventually(gone(ctx, ns)).Should(BeTrue())
		Expect(s.world.State().Machines).To(BeEmpty())
		Expect(s.files(".vhd")).To(ConsistOf(file, HaveSuffix("ws2022.vhdx"), HaveSuffix("ws2019.vhdx")), "the retained disk's file is left")
		Eventually(s.eventsOfHosts(ctx)).Should(ContainElement("SharedDisk " + s.namespace + "/files-data is deleted, and its file stays, as its reclaimPolicy says: " + file))
		Eventually(func() int32 { return s.hostClusterObject(ctx).Status.Summary.GuestClusters }).Should(BeZero())
	})

	It("needs no hosts for what was never made", func(ctx SpecContext) {
		s := newSite(ctx)
		_, err := s.world.AddFault(hypervsim.Fault{Kind: hypervsim.DropBefore})
		Expect(err).NotTo(HaveOccurred())
		hc := s.hostClusterObject(ctx)
		Eventually(ready(ctx, hc)).Should(HavePrefix("False HostUnreachable: "))
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimDelete))
		Eventually(ready(ctx, gc)).Should(ContainSubstring("HostUnreachable: the hosts of "))
		group, disk := s.existingGroup(ctx, "files"), s.existingDisk(ctx, "files-data")
		s.delete(ctx, gc)
		s.delete(ctx, hc)
		for _, object := range []client.Object{gc, disk, group, hc} {
			Eventually(gone(ctx, object)).Should(BeTrue(), "%T", object)
		}
	})

	It("names the computer accounts that stay in the domain on the HostCluster, too", func(ctx SpecContext) {
		s := newSite(ctx)
		s.giveAccounts(ctx)
		gc := s.guestCluster(ctx, "files", failover)
		serves(ctx, gc)
		s.delete(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "corp-join"}})
		s.delete(ctx, gc)
		Eventually(gone(ctx, gc)).WithTimeout(forming).Should(BeTrue())
		Expect(s.world.State().Domain.Computers).To(ContainElements("FILES-1", "FILES-2"))
		Eventually(s.eventsOfHosts(ctx)).Should(ContainElement(HavePrefix(s.namespace + "/files is deleted, but its computer accounts may still be in domain corp.example: FILES-1, FILES-2")))
		Expect(s.log.String()).To(MatchRegexp(`"Left after deletion".* what=accounts names="\[FILES-1 FILES-2`))
	})

	It("waits for a host that is down, and reports this", func(ctx SpecContext) {
		s := newSite(ctx, settings{model: func(m *hypervsim.Model) {
			// This is long enough to observe the state in between.
			m.Durations.Detection = 10 * time.Minute
		}})
		gc := s.guestCluster(ctx, "files", template(v1alpha1.ReclaimDelete))
		becomesReady(ctx, gc)
		host := s.vmState(s.vm("FILES-1")).Host
		Expect(s.world.FailHost(host)).To(Succeed())
		s.delete(ctx, gc)
		Eventually(condition(ctx, gc, v1alpha1.ConditionReconciling)).Should(Equal("True ObservationIncomplete: FILES-1 was not found, and some hosts do not respond"))
		Eventually(gone(ctx, gc)).Should(BeTrue())
		Eventually(gone(ctx, &v1alpha1.SharedDisk{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "files-data"}})).Should(BeTrue())
		Expect(s.world.State().Machines).To(BeEmpty())
		Expect(s.files(s.namespace)).To(BeEmpty())
		Expect(s.world.ReturnHost(host)).To(Succeed())
	})
})

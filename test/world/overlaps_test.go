package world_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/test/world"
)

func TestAMemberThatARemovalWaitsForCanBeReplaced(t *testing.T) {
	t.Parallel()
	world.Run(t, func(w *world.World) {
		w.GiveAccounts()
		gc := w.GuestCluster("files", world.Failover, world.Members(3), world.ApprovalFrom(v1alpha1.ApprovalFromNever))
		w.Serves(gc)
		old := world.Member(gc, "FILES-2")
		// Its node stays up on the cluster network.
		fault, err := w.Hosts.AddFault(hypervsim.Fault{
			Kind: hypervsim.Error, Cmdlet: "Set-VMNetworkAdapterVlan", Error: hostagent.CallError{Category: "ResourceBusy", Message: "The operation failed."},
		})
		w.Expect(err).NotTo(HaveOccurred())
		w.Expect(w.Hosts.SetVLAN(old.VMID, "client", 999)).To(Succeed())
		w.Polls(6)

		world.Edit(w, gc, world.Members(2))
		w.Pass(5 * time.Minute)
		w.Expect(w.Read(gc)).To(Succeed())
		w.Expect(gc.Status.Members).To(HaveLen(3))

		world.Edit(w, gc, world.Replacing(old.Name))
		w.Eventually(w.Replacement(gc)).Should(HavePrefix("Removing"))
		w.Expect(w.Hosts.RemoveFault(fault)).To(Succeed())
		w.Eventually(func() ([]v1alpha1.MemberStatus, error) { err := w.Read(gc); return gc.Status.Members, err }).WithTimeout(time.Hour).Should(HaveLen(2))
		w.Serves(gc)
		w.Expect(world.Member(gc, old.Name).VMID).NotTo(Equal(old.VMID))
	}, quickMembers)
}

func TestAMemberThatFailsWhileItsNewAddressWaitsStopsNoRollout(t *testing.T) {
	t.Parallel()
	world.Run(t, func(w *world.World) {
		gc := w.GuestCluster("mail", world.NoDisks, servingAt("MAIL-1=10.0.1.61", "MAIL-2=10.0.1.62"), world.ApprovalFrom(v1alpha1.ApprovalFromNever))
		w.BecomesReady(gc)
		w.Expect(w.Hosts.BreakWindows(w.VM("MAIL-1"))).To(Succeed())
		w.Polls(3)
		world.Edit(w, gc, servingAt("MAIL-1=10.0.1.71", "MAIL-2=10.0.1.72"))
		w.Eventually(func() (*v1alpha1.RolloutStatus, error) { err := w.Read(gc); return gc.Status.Rollout, err }).Should(HaveField("Member", "MAIL-2"))
		stalls := stalledBy(w, gc)

		w.Expect(w.Hosts.BreakWindows(w.VM("MAIL-2"))).To(Succeed())
		w.Pass(5 * time.Minute)
		w.Expect(w.Read(gc)).To(Succeed())
		w.Expect(gc.Status.Rollout).To(Or(BeNil(), HaveField("ChangeTime", BeNil())))
		w.Expect(w.Hosts.ResumeBoot(w.VM("MAIL-1"))).To(Succeed())
		w.Expect(w.Hosts.ResumeBoot(w.VM("MAIL-2"))).To(Succeed())
		w.BecomesReady(gc)
		w.Expect(stalls()).NotTo(ContainElement("RolloutStopped"))
	})
}

func TestARestartGoesOnIfAStopIsTakenBack(t *testing.T) {
	t.Parallel()
	withServingFiles(t, func(w *world.World, gc *v1alpha1.GuestCluster, since int) {
		// The stop cannot begin with the members.
		id, err := w.Hosts.AddFault(hypervsim.Fault{Kind: hypervsim.DropBefore, Cmdlet: "Stop-ClusterGroup"})
		w.Expect(err).NotTo(HaveOccurred())
		world.Edit(w, gc, world.AsksForRestart(""))
		w.Eventually(restartOf(w, gc)).Should(withRequest(v1alpha1.RestartRunning, ""))
		world.Edit(w, gc, world.Stopped)
		w.Eventually(func() (v1alpha1.PowerPhase, error) { err := w.Read(gc); return gc.Status.PowerPhase, err }).WithTimeout(time.Hour).Should(Equal(v1alpha1.PhaseStopping))
		w.Polls(1)

		world.Edit(w, gc, world.Running)
		w.Expect(w.Hosts.RemoveFault(id)).To(Succeed())
		w.Eventually(restartOf(w, gc)).WithTimeout(time.Hour).Should(withRequest(v1alpha1.RestartComplete, ""))
		w.Expect(w.ShutDowns(since)).To(ContainElements(HavePrefix("FILES-1"), HavePrefix("FILES-2")))
	}, world.ApprovalFrom(v1alpha1.ApprovalFromNever))
}

func TestARequestForARestartNeedsAName(t *testing.T) {
	t.Parallel()
	world.Run(t, func(w *world.World) {
		gc := w.GuestCluster("files", world.NoDisks)
		w.BecomesReady(gc)
		for _, value := range []string{"#1", "/" + time.Now().UTC().Format(time.RFC3339)} {
			world.Edit(w, gc, func(gc *v1alpha1.GuestCluster) {
				metav1.SetMetaDataAnnotation(&gc.ObjectMeta, v1alpha1.AnnotationRestart, value)
			})
			w.Eventually(restartOf(w, gc)).Should(And(HaveField("Request.Value", value), withRequest(v1alpha1.RestartRefused, "write all# or <member>#")))
		}
	})
}

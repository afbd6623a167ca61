package world_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/gate"
	"guestclustering.io/operator/internal/step"
	"guestclustering.io/operator/pkg/execute"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
	"guestclustering.io/operator/pkg/hypervsim"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/test/world"
)

// gateBench is a gate without controllers. The planners refuse most of what the gate refuses, so only steps that are handed over directly
// show that the gate holds by itself.
type gateBench struct {
	*world.World
	entrance *gate.Entrance
	cluster  *hostpool.Cluster
	// files uses the disk logs, and has the user's rule apart. web has the rule spread.
	files, web    *v1alpha1.GuestCluster
	logs          *v1alpha1.SharedDisk
	apart, spread *v1alpha1.AntiAffinityGroup
}

// atTheGate lets a manager make the objects, stops it, and runs a spec with a gate in its place.
func atTheGate(t *testing.T, spec func(*gateBench)) {
	t.Helper()
	world.Run(t, func(w *world.World) {
		b := &gateBench{
			World: w, logs: w.SharedDisk("logs"), files: w.GuestCluster("files", world.RefersTo("logs")), web: w.GuestCluster("web", world.NoDisks),
			apart: w.Rule("apart", "files"), spread: w.Rule("spread", "web"),
		}
		w.BecomesReady(b.files, b.web, b.logs, b.apart, b.spread)
		w.Polls(1)
		w.Stop()
		pool := hostpool.New(w.Context(), clock.RealClock{}, func(hostpool.Change) {})
		defer pool.Close()
		b.cluster = pool.Set(w.HostCluster, hostpool.Config{Driver: gate.Guard(w.Driver, nil), Pools: []string{world.Pool}, PollInterval: time.Hour, ReadsRules: true})
		b.entrance = gate.New(w.Client, nil, clock.RealClock{}).Entrance(execute.New(clock.RealClock{}))
		spec(b)
	})
}

// proposal is a step with the object that has decided on it.
type proposal struct {
	actor client.Object
	step  plan.Step
}

func (b *gateBench) migration(by client.Object, member string) proposal {
	vm, to := b.VMState(b.VM(member)), "hv01"
	if vm.Host == to {
		to = "hv02"
	}
	return proposal{by, plan.Step{
		Key: "move", Describe: "move", Kind: step.Migrate, Touches: step.Touched{VMs: []string{vm.ID}}, Needs: step.Hosts,
		Migration: step.Migration{VMID: vm.ID, From: vm.Host, To: to}, Batch: oneCall(vm.Host, cmdlet.LiveMigrate("move", vm.ID, to)),
	}}
}

func (b *gateBench) className(by client.Object, vmID string) proposal {
	return proposal{by, plan.Step{
		Key: "name", Describe: "name", Kind: step.SetClassName, Touches: step.Touched{VMs: []string{vmID}},
		Batch: oneCall("hv01", cmdlet.AddClassName("add", vmID, "extra")),
	}}
}

func (b *gateBench) growth() proposal {
	return proposal{b.logs, plan.Step{
		Key: "grow", Describe: "grow", Kind: step.GrowDisk, Touches: step.Touched{Folders: []string{b.logs.Status.Folder}},
		Batch: oneCall("hv01", cmdlet.ResizeVHD("grow", b.logs.Status.Path, 20<<30)),
	}}
}

// diskRemoval and roleMove are never started, so they need no calls.
func (b *gateBench) diskRemoval() proposal {
	return proposal{b.logs, plan.Step{
		Key: "delete", Describe: "delete", Kind: step.DeleteDisk, Touches: step.Touched{Folders: []string{b.logs.Status.Folder}},
		Impact: step.Irreversible, Needs: step.Drives,
	}}
}

func (b *gateBench) roleMove() proposal {
	return proposal{b.files, plan.Step{
		Key: "role", Describe: "move role", Kind: step.MoveRole, Impact: step.Failover,
		Batch: hostagent.Batch{Target: hostagent.Target{VM: world.Member(b.files, "FILES-1").VMID}},
	}}
}

func oneCall(host string, call hostagent.Call) hostagent.Batch {
	return hostagent.Batch{Target: hostagent.Target{Host: host}, Logon: hostagent.LogonNetwork, OnError: hostagent.Stop, Calls: []hostagent.Call{call}}
}

func (b *gateBench) hosts() gate.Hosts {
	return gate.Hosts{Object: b.HostClusterObject(), Cluster: b.cluster}
}

// admit hands a step over with the current object, the current hosts, and the readings that it needs.
func (b *gateBench) admit(p proposal) *gate.Round {
	b.T.Helper()
	b.Expect(b.Read(p.actor)).To(Succeed())
	b.Expect(b.cluster.ReadHosts(b.Context())).To(BeTrue())
	answer, err := b.entrance.Admit(b.Context(), gate.Request{Object: p.actor, Hosts: b.hosts(), Steps: []plan.Step{p.step}, Read: p.step.Needs})
	b.Expect(err).NotTo(HaveOccurred())
	return answer.Round
}

// passes is the verdict on a step that may run. silently is that on one which the object's own status explains.
const passes, silently = "passes", ": "

// verdict returns passes, or the reason and message with which the gate holds a step.
func (b *gateBench) verdict(p proposal) string {
	b.T.Helper()
	if round := b.admit(p); round != nil {
		round.Drop()
		return passes
	}
	wait := b.entrance.Progress(p.actor).Held[p.step.Key]
	return string(wait.Reason) + ": " + wait.Message
}

// start starts a step that must pass.
func (b *gateBench) start(p proposal) {
	b.T.Helper()
	round := b.admit(p)
	b.Expect(round).NotTo(BeNil())
	b.Expect(round.Start(b.Context(), false)).To(Succeed())
}

// ends waits for the end of an object's round, and returns the steps that succeeded.
func (b *gateBench) ends(actor client.Object) []plan.Step {
	b.T.Helper()
	b.Eventually(func() *gate.Running { return b.entrance.Progress(actor).Running }).Should(BeNil())
	return b.entrance.Progress(actor).Done()
}

func (b *gateBench) protectAndDelete(obj client.Object) {
	world.Edit(b.World, obj, func(o client.Object) { o.SetAnnotations(map[string]string{v1alpha1.AnnotationPreventDeletion: "true"}) })
	b.Delete(obj)
}

func TestGateHoldsStepsThatTouchAPausedGuestCluster(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		const paused = "Paused: management of GuestCluster files is Paused; the operator "
		move, name := b.migration(b.apart, "FILES-2"), b.className(b.apart, world.Member(b.files, "FILES-2").VMID)
		world.Edit(b.World, b.files, world.Paused)
		b.Expect(b.verdict(move)).To(Equal(paused + "changes and moves its members once it is Managed"))
		b.Expect(b.verdict(name)).To(Equal(paused + "changes and moves its members once it is Managed"))
		b.Expect(b.verdict(b.migration(b.spread, "FILES-2"))).To(HavePrefix(paused), "the VM counts, not the spec of the rule")
		b.Expect(b.verdict(b.growth())).To(Equal(paused + "changes its disk once it is Managed"))
		b.Expect(b.verdict(b.roleMove())).To(Equal(silently))
		b.Expect(b.verdict(b.migration(b.apart, "WEB-2"))).To(Equal(passes))

		world.Edit(b.World, b.files, world.Managed)
		for _, p := range []proposal{move, name, b.growth(), b.roleMove()} {
			b.Expect(b.verdict(p)).To(Equal(passes), p.step.Key)
		}
	})
}

func TestGateHoldsStepsOfAPausedObjectOrHostCluster(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		world.Edit(b.World, b.apart, func(g *v1alpha1.AntiAffinityGroup) { g.Spec.Management = v1alpha1.ManagementPaused })
		world.Edit(b.World, b.logs, func(d *v1alpha1.SharedDisk) { d.Spec.Management = v1alpha1.ManagementPaused })
		b.Expect(b.verdict(b.migration(b.apart, "FILES-2"))).To(Equal(silently))
		b.Expect(b.verdict(b.growth())).To(Equal(silently))

		others := []proposal{b.migration(b.spread, "WEB-2"), b.roleMove()}
		for _, p := range others {
			b.Expect(b.verdict(p)).To(Equal(passes), p.step.Key)
		}
		world.Edit(b.World, b.HostClusterObject(), func(hc *v1alpha1.HostCluster) { hc.Spec.Management = v1alpha1.ManagementPaused })
		for _, p := range others {
			b.Expect(b.verdict(p)).To(Equal(silently), p.step.Key)
		}
	})
}

// A protected guest cluster whose deletion waits keeps serving: its rules apply and its disks grow, but nothing of it goes.
func TestGateHoldsWhatHarmsAProtectedObject(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		b.Expect(b.verdict(b.diskRemoval())).To(Equal(passes))
		b.protectAndDelete(b.files)
		b.Expect(b.verdict(b.diskRemoval())).To(HavePrefix("DeletionPrevented: "))
		b.Expect(b.verdict(b.roleMove())).To(Equal(silently))
		b.Expect(b.verdict(b.growth())).To(Equal(passes))
		b.Expect(b.verdict(b.migration(b.apart, "FILES-2"))).To(Equal(passes))

		world.Edit(b.World, b.files, func(gc *v1alpha1.GuestCluster) { gc.Annotations = nil })
		b.Expect(b.verdict(b.diskRemoval())).To(Equal(passes))
		b.protectAndDelete(b.logs)
		b.Expect(b.verdict(b.diskRemoval())).To(Equal(silently))
	})
}

func TestGateHoldsStepsThatTouchWhatIsNotProvablyOurs(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		const noStamp = "the operator does not see its stamp "
		legacy, err := b.Hosts.AddForeignVM("hv01", "legacy", `C:\VMs`, "")
		b.Expect(err).NotTo(HaveOccurred())
		b.Expect(b.verdict(b.className(b.apart, legacy))).To(HaveSuffix(noStamp + "on the VM"))
		b.Expect(b.verdict(b.migration(b.web, "FILES-2"))).To(HaveSuffix(noStamp+"on the VM"), "a guest cluster touches only its own members")
		b.Expect(b.verdict(proposal{b.files, b.growth().step})).To(HaveSuffix(noStamp+"in "+b.logs.Status.Folder), "the folder is the disk's")
		undeclared := b.growth()
		undeclared.step.Touches = step.Touched{}
		b.Expect(b.verdict(undeclared)).To(ContainSubstring("the step does not say what it changes"))

		for _, folder := range []string{world.Member(b.files, "FILES-2").Folder, b.logs.Status.Folder} {
			b.Expect(b.Hosts.RemoveFile(hyperv.JoinPath(folder, hyperv.StampFile))).To(Succeed())
		}
		b.Expect(b.verdict(b.migration(b.apart, "FILES-2"))).To(HaveSuffix(noStamp + "on the VM"))
		b.Expect(b.verdict(b.growth())).To(HaveSuffix(noStamp + "in " + b.logs.Status.Folder))
		b.Expect(b.verdict(b.migration(b.apart, "FILES-1"))).To(Equal(passes))
	})
}

// A live migration holds both locks from its admission until the VM has arrived, which is long after its step has ended.
func TestGateKeepsOtherActsAwayFromAMigration(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		const another = "WaitingForHost: waiting for another migration on these hosts"
		first, second := b.migration(b.apart, "FILES-2"), b.migration(b.spread, "WEB-2")
		round := b.admit(first)
		b.Expect(b.verdict(second)).To(Equal(another))
		b.Expect(b.verdict(b.roleMove())).To(Equal("WaitingForDependency: waiting until another change of GuestCluster files has ended"))
		b.Expect(b.verdict(b.growth())).To(Equal(passes))

		b.Expect(round.Start(b.Context(), false)).To(Succeed())
		b.Expect(b.ends(b.apart)).To(HaveLen(1))
		b.Expect(b.verdict(second)).To(Equal(another))
		b.Expect(b.verdict(b.roleMove())).To(Equal("Migrating: move role: waiting until a member has moved to another host"))

		b.Eventually(func() string { return b.verdict(second) }).Should(Equal(passes))
		b.Expect(b.VMState(b.VM("FILES-2")).Host).To(Equal(first.step.Migration.To))
		b.Expect(b.verdict(b.roleMove())).To(Equal(passes))
	})
}

func TestGateKeepsAMigrationAwayFromTheMoveOfARole(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		const another = "WaitingForDependency: waiting until another change of GuestCluster files has ended"
		move := b.migration(b.apart, "FILES-2")
		round := b.admit(b.roleMove())
		b.Expect(b.verdict(move)).To(Equal(another))
		b.Expect(b.verdict(b.migration(b.spread, "WEB-2"))).To(Equal(passes))
		round.Drop()
		b.Expect(b.verdict(move)).To(Equal(passes))

		// The role is still on its way after the step.
		b.files.Status.FailoverCluster = &v1alpha1.FailoverClusterStatus{
			RoleMove: &v1alpha1.RoleMoveStatus{Request: "FILES-FS", State: v1alpha1.RoleMoveMoving, FromMember: "FILES-1"},
		}
		b.Expect(b.Client.Status().Update(b.Context(), b.files)).To(Succeed())
		b.Expect(b.verdict(move)).To(Equal(another))
	})
}

// The migration of a paused guest cluster's member counts, also if someone else started it. That of a foreign VM does not.
func TestGateCountsTheMigrationsOfAllMembers(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		move := b.migration(b.spread, "WEB-2")
		legacy, err := b.Hosts.AddForeignVM("hv03", "legacy", world.Pool+`\VMs`, "")
		b.Expect(err).NotTo(HaveOccurred())
		b.Pass(time.Minute)
		b.ByHand("hv03", cmdlet.MakeClustered("role", legacy, "legacy"), cmdlet.LiveMigrate("move", legacy, "hv04"))
		b.Eventually(func() bool {
			b.Expect(b.verdict(move)).To(Equal(passes))
			seen, _ := b.cluster.Snapshot()
			vm, _ := seen.Machine(legacy)
			return vm != nil && vm.Migrating()
		}).Should(BeTrue())

		world.Edit(b.World, b.files, world.Paused)
		b.RunBatch(b.migration(b.apart, "FILES-2").step.Batch)
		b.Eventually(func() string { return b.verdict(move) }).Should(HaveSuffix("waiting for another migration on these hosts"))
	})
}

func TestGateStartsNothingAfterAChangeSinceTheChecks(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		from := b.Now()
		move := b.migration(b.apart, "FILES-2")
		for _, tc := range []struct {
			of      proposal
			changes client.Object
		}{{move, b.files}, {move, b.apart}, {b.growth(), b.files}, {b.growth(), b.logs}} {
			round := b.admit(tc.of)
			b.Expect(round).NotTo(BeNil(), "the round before has returned its locks")
			changed, _ := tc.changes.DeepCopyObject().(client.Object)
			world.Edit(b.World, changed, func(o client.Object) { o.SetAnnotations(map[string]string{"example.com/before": tc.of.step.Key}) })
			b.Expect(round.Start(b.Context(), false)).To(MatchError(apierrors.IsConflict, "a conflict"), "%s after a change of %s", tc.of.step.Key, changed.GetName())
		}
		b.Pass(time.Minute)
		b.Expect(b.Cmdlets(from)).To(BeEmpty())
	})
}

// A reading counts for one decision, which follows it soon, and for which neither the spec nor a step has changed anything since.
func TestGateGivesOnlyFreshReadings(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		b.Expect(b.verdict(b.diskRemoval())).To(Equal(passes))
		answer, err := b.entrance.Admit(b.Context(), gate.Request{Object: b.logs, Hosts: b.hosts(), Steps: []plan.Step{b.diskRemoval().step}, Read: step.Hosts})
		b.Expect(err).NotTo(HaveOccurred())
		b.Expect(answer).To(Equal(gate.Answer{Needs: step.Hosts | step.Drives | step.Stamps}))

		drivesAfter := func(meanwhile func()) *hyperv.Snapshot {
			b.entrance.Read(b.Context(), b.logs, b.hosts(), step.Drives)
			b.Pass(3 * time.Second)
			meanwhile()
			return b.entrance.Progress(b.logs).Drives
		}
		b.Expect(drivesAfter(func() {})).NotTo(BeNil())
		b.Expect(drivesAfter(func() { b.entrance.Progress(b.logs) })).To(BeNil(), "used")
		b.Expect(drivesAfter(func() { b.Pass(time.Minute) })).To(BeNil(), "old")
		b.Expect(drivesAfter(func() {
			world.Edit(b.World, b.logs, func(d *v1alpha1.SharedDisk) { d.Spec.ReclaimPolicy = v1alpha1.ReclaimDelete })
		})).To(BeNil(), "for another spec")
		b.Expect(drivesAfter(func() { b.start(b.growth()) })).To(BeNil(), "from before a step")
		b.ends(b.logs)
	})
}

// Steps that hang on one host leave room for its polls, and delay no step on another host.
func TestGateLimitsTheStepsOnAHost(t *testing.T) {
	t.Parallel()
	atTheGate(t, func(b *gateBench) {
		hang, err := b.Hosts.AddFault(hypervsim.Fault{Cmdlet: "Add-AntiAffinityClassName", Kind: hypervsim.Hang})
		b.Expect(err).NotTo(HaveOccurred())
		vm := world.Member(b.web, "WEB-1").VMID
		var rules []client.Object
		for _, name := range []string{"r1", "r2", "r3", "r4", "r5", "r6"} {
			rule := b.Rule(name, "web")
			b.start(b.className(rule, vm))
			rules = append(rules, rule)
		}
		here, elsewhere := b.className(b.spread, vm), b.className(b.spread, vm)
		elsewhere.step.Batch.Target.Host = "hv02"
		b.Expect(b.verdict(here)).To(Equal("WaitingForHost: waiting until the host has finished other work"))
		b.Expect(b.verdict(elsewhere)).To(Equal(passes))

		readingsFor := func(p proposal) step.Reading {
			p.step.Needs = step.Drives
			answer, err := b.entrance.Admit(b.Context(), gate.Request{Object: p.actor, Hosts: b.hosts(), Steps: []plan.Step{p.step}})
			b.Expect(err).NotTo(HaveOccurred())
			b.Expect(answer.Round).To(BeNil())
			return answer.Needs
		}
		b.Expect(readingsFor(here)).To(BeZero(), "a step that waits for a place needs no readings yet")
		b.Expect(readingsFor(elsewhere).Has(step.Drives)).To(BeTrue())

		b.Expect(b.Hosts.RemoveFault(hang)).To(Succeed())
		for _, rule := range rules {
			b.Expect(b.ends(rule)).To(HaveLen(1))
		}
		b.Expect(b.verdict(here)).To(Equal(passes))
	})
}

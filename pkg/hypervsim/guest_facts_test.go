package hypervsim

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	seen "guestclustering.io/operator/pkg/guest"
	guestcmdlet "guestclustering.io/operator/pkg/guest/cmdlet"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
	"guestclustering.io/operator/pkg/hypervsim/windows"
)

// TestFactsInGuests checks the facts about Windows in the members, and that the operator reads them correctly.
func TestFactsInGuests(t *testing.T) {
	t.Run("guest-foreign-disks", foreignDisks)
	t.Run("guest-foreign-disk-functions", foreignDiskFunctions)
	t.Run("guest-shared-sid", sharedSID)
	t.Run("guest-slow-feature-query", slowFeatureQuery)
	t.Run("guest-password-age", passwordAges)
	t.Run("guest-restart-delay", restartDelayed)
	t.Run("guest-unknown-features", unknownFeatures)
	t.Run("cluster-restart-before-forming", formsWithoutRestart)
	t.Run("psdirect-early-session", earlySession)
	t.Run("psdirect-false-refusal", falseRefusals)
	t.Run("psdirect-open-hangs", bootingGuest)
	t.Run("psdirect-shutdown-hangs", stoppingGuest)
	t.Run("psdirect-local-account-name", localAccountName)
	t.Run("cluster-disabled-service", disabledService)
	t.Run("cluster-service-starting", startingService)
	t.Run("cluster-query-hangs", slowClusterQuery)
	t.Run("cluster-disk-online-twice", diskOnlineTwice)
	t.Run("vm-secure-boot-authority", unknownSigner)
}

// Windows from an image without Sysprep does not read the operator's answer file, so it never accepts the password in it.
func sharedSID(t *testing.T) {
	f := newFixture(t, func(m *Model) { m.Images[0].NotGeneralized = true })
	one, two := f.windows("hv01", "a", "FILES-1"), f.windows("hv02", "b", "FILES-2")
	system := func(id string) *windows.System { return f.machineByID(id).guest.system }
	if a, b := system(one), system(two); a.Administrator().SID != b.Administrator().SID || a.Name() != b.Name() {
		t.Errorf("%s has the administrator %s, and %s has %s", a.Name(), a.Administrator().SID, b.Name(), b.Administrator().SID)
	}
	if _, err := f.inside(one, local, guestcmdlet.Disks("disks")); !errors.Is(err, hostagent.Unauthenticated) {
		t.Errorf("Windows answers the account in the answer file with %v", err)
	}
}

// The host shows a VM that runs without a heartbeat.
func unknownSigner(t *testing.T) {
	f := newFixture(t, func(m *Model) { m.Images[0].UnknownSigner = true })
	id := f.windows("hv01", "a", "FILES-1")
	f.advance(time.Hour)
	if seen := f.must("hv01", cmdlet.Machines("vms"))[0].Values[0]; seen.Text("State") != running || seen.Text("Heartbeat") != "NoContact" {
		t.Errorf("the VM %s is %v", id, seen)
	}
}

// listed counts the disks that a guest lists with and without a number.
func (f *failoverFixture) listed(member int) (own, foreign int) {
	f.Helper()
	for _, d := range f.mustInGuest(f.ids[member], ops, guestcmdlet.Disks("disks"))[0].Values {
		if d["Number"] == nil {
			foreign++
		} else {
			own++
		}
	}
	return own, foreign
}

func foreignDisks(t *testing.T) {
	f := newFailover(t)
	if own, foreign := f.listed(0); own != 3 || foreign != 0 {
		t.Errorf("before the cluster: %d disks, and %d without a number", own, foreign)
	}
	f.formed()
	if own, foreign := f.listed(0); own != 3 || foreign != 3 {
		t.Errorf("in the cluster: %d disks, and %d without a number", own, foreign)
	}
	if disks := f.memberSeen(f.ids[0], ops).Disks; len(disks) != 3 {
		t.Errorf("the operator reads %+v", disks)
	}
	f.ok(f.ListOtherNodesDisks(f.ids[0]))
	if disks := f.memberSeen(f.ids[0], ops).Disks; disks != nil {
		t.Errorf("when Windows hides its own disks, the operator reads %+v", disks)
	}
	f.ok(f.TurnOffVM(f.ids[1]))
	if own, foreign := f.listed(0); own != 3 || foreign != 0 {
		t.Errorf("once the other node is down: %d disks, and %d without a number", own, foreign)
	}
}

func foreignDiskFunctions(t *testing.T) {
	f := newFailover(t)
	f.formed()
	f.ok(f.AddFile(gold+`\shared\more.vhds`, GiB))
	for i, id := range f.ids {
		f.ok(f.AttachDisk(id, DriveState{Path: gold + `\shared\more.vhds`, Number: 1, Location: 5, Shared: true}))
		f.setOffline(i, false)
	}
	d := f.added(0)
	f.mustInGuest(f.ids[0], ops, guestcmdlet.SetDiskOffline("offline", d.UniqueID))
	if !f.added(0).Offline || f.added(1).Offline {
		t.Error("the operator takes a disk offline on one node, and it is offline on another node")
	}
	f.typed(f.ids[0], ops, "Set-Disk", map[string]any{"UniqueId": d.UniqueID, "IsOffline": true})
	if !f.added(1).Offline {
		t.Error("Set-Disk finds the unique id only on its own node")
	}
}

// typed runs a cmdlet that no batch can run, as a user does in a PowerShell in the guest.
func (f fixture) typed(id string, as hostagent.Credential, cmdlet string, parameters map[string]any) {
	f.Helper()
	p, err := f.GuestPrompt(f.vm(id).Host, id, as, hostagent.LogonNetwork)
	f.ok(err)
	_, refused, err := p.Invoke(f.Context(), cmdlet, parameters)
	f.ok(err)
	if len(refused) > 0 {
		f.Errorf("%s: %+v", cmdlet, refused)
	}
	f.ok(p.Close())
}

// added returns the disk at location 5 in a member.
func (f *failoverFixture) added(member int) windows.Disk {
	f.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	m := f.machineByID(f.ids[member])
	f.plug(m)
	for _, d := range m.guest.system.Disks() {
		if d.LUN == 5 {
			return *d
		}
	}
	f.Fatal("no disk was added")
	return windows.Disk{}
}

func (f *failoverFixture) setOffline(member int, offline bool) {
	f.Helper()
	d := f.added(member)
	f.mu.Lock()
	defer f.mu.Unlock()
	f.machineByID(f.ids[member]).guest.system.Disk(d.UniqueID).SetOffline(offline)
}

// Windows Server 2025 takes minutes to list its features, and the operator reads the registry instead.
func slowFeatureQuery(t *testing.T) {
	f := newFixture(t)
	id := f.windows("hv01", "one", "one-1")
	f.mu.Lock()
	f.machineByID(id).guest.system.Build = hyperv.Build2025
	f.mu.Unlock()
	features := []string{windows.FailoverClustering, windows.FileServer}
	query := func() time.Duration {
		t.Helper()
		since := f.Now()
		f.typed(id, local, "Get-WindowsFeature", nil)
		return f.Now().Sub(since)
	}
	if m := f.memberSeen(id, local, features...); m.Features != nil || m.RestartPending {
		t.Errorf("before anything is installed the operator reads %+v", m)
	}
	if first, later := query(), query(); first < 210*time.Second || later < time.Minute {
		t.Errorf("Get-WindowsFeature takes %v, and later %v", first, later)
	}
	f.mustInGuest(id, local, guestcmdlet.InstallFeatures("install", windows.FailoverClustering))
	since := f.Now()
	if m := f.memberSeen(id, local, features...); len(m.Features) != 1 || m.Features[0] != windows.FailoverClustering {
		t.Errorf("the operator reads %v", m.Features)
	}
	if took := f.Now().Sub(since); took > 5*time.Second {
		t.Errorf("that takes %v", took)
	}
}

func (f *failoverFixture) serviceSeen(member int) seen.ClusterService {
	f.Helper()
	return f.memberSeen(f.ids[member], ops).ClusterService
}

// A node whose cluster service is disabled stays a node; an evicted one does not.
func disabledService(t *testing.T) {
	f := newFailover(t)
	if got := f.serviceSeen(1); got != seen.ServiceDisabled {
		t.Errorf("before the cluster: %s", got)
	}
	f.formed()
	f.ok(f.DisableClusterService(f.ids[1]))
	if got := f.value(guestcmdlet.Nodes("n"), "TWO-1", "State"); got != "Down" || f.serviceSeen(1) != seen.ServiceDisabledOnNode {
		t.Errorf("the node is %s, and the operator reads %s", got, f.serviceSeen(1))
	}
	f.ok(f.RestartGuest(f.ids[1]))
	f.advance(3 * time.Minute)
	if got := f.serviceSeen(1); got != seen.ServiceDisabledOnNode {
		t.Errorf("after a restart the operator reads %s", got)
	}
	f.ok(f.StartClusterService(f.ids[1]))
	f.advance(time.Minute)
	if got := f.value(guestcmdlet.Nodes("n"), "TWO-1", "State"); got != "Up" {
		t.Errorf("after the maintenance the node is %s", got)
	}
	f.ok(f.explicit(0, guestcmdlet.EvictNode("evict", "TWO-1")))
	if got := f.serviceSeen(1); got != seen.ServiceDisabled {
		t.Errorf("once it is evicted the operator reads %s", got)
	}
}

// A cluster takes minutes to list its nodes while one of them is down.
func slowClusterQuery(t *testing.T) {
	f := newFailover(t)
	f.formed()
	query := func() time.Duration {
		t.Helper()
		since := f.Now()
		f.mustInGuest(f.ids[0], ops, guestcmdlet.Nodes("nodes"))
		return f.Now().Sub(since)
	}
	if took := query(); took > time.Minute {
		t.Errorf("with all nodes up it takes %v", took)
	}
	f.ok(f.StopClusterService(f.ids[1]))
	if took := query(); took < 2*time.Minute {
		t.Errorf("with a node down it takes %v", took)
	}
}

// While the cluster service starts, a node cannot answer for its cluster, but it is a node.
func startingService(t *testing.T) {
	f := newFailover(t)
	f.formed()
	for _, id := range f.ids {
		f.ok(f.StopClusterService(id))
	}
	check := func(when string, want seen.ClusterService) {
		t.Helper()
		results, err := f.inside(f.ids[0], ops, guestcmdlet.Cluster("c"))
		f.ok(err)
		if results.Err() == nil || f.serviceSeen(0) != want {
			t.Errorf("%s: Get-Cluster answers %v, and the operator reads %s", when, results.Err(), f.serviceSeen(0))
		}
	}
	check("stopped", seen.ServiceStopped)
	f.ok(f.StartClusterService(f.ids[0]))
	check("starting", seen.ServiceRunning)
}

// With the policy that brings new disks online, every member mounts a new shared disk. The cluster then does not offer it.
func diskOnlineTwice(t *testing.T) {
	f := newFailover(t)
	f.formed()
	available := func() int { return len(f.mustInGuest(f.ids[0], ops, guestcmdlet.AvailableDisks("a"))[0].Values) }
	before := available()
	f.mu.Lock()
	for _, id := range f.ids {
		f.machineByID(id).guest.system.MountsNewDisks = true
	}
	f.mu.Unlock()
	f.must("hv01", cmdlet.NewVHD("more", gold+`\shared\more.vhds`, 10*GiB, false))
	for _, id := range f.ids {
		f.ok(f.AttachDisk(id, DriveState{Path: gold + `\shared\more.vhds`, Number: 1, Location: 5, Shared: true}))
	}
	d := f.added(1)
	if d.Offline {
		t.Error("a new disk is offline")
	}
	f.mustInGuest(f.ids[0], ops, guestcmdlet.FormatSharedDisk("init", d.UniqueID, guestcmdlet.Volume{Label: "more"}))
	f.mustInGuest(f.ids[1], ops, guestcmdlet.Rescan("rescan"))
	f.setOffline(0, false)
	if got := available(); got != before {
		t.Errorf("the cluster offers %d disks, want %d", got, before)
	}
	for i := range f.ids {
		f.mustInGuest(f.ids[i], ops, guestcmdlet.SetDiskOffline("offline", d.UniqueID))
	}
	if got := available(); got != before+1 {
		t.Errorf("once it is offline the cluster offers %d disks, want %d", got, before+1)
	}
}

// After a request to restart, Windows answers normally for a while.
func restartDelayed(t *testing.T) {
	f := newFixture(t)
	id := f.windows("hv01", "one", "one-1")
	before := f.memberSeen(id, local).BootTime
	f.mustInGuest(id, local, guestcmdlet.Restart("r"))
	f.advance(10 * time.Second)
	if again := f.memberSeen(id, local).BootTime; !again.Equal(before) {
		t.Errorf("10 s later it was started at %v, before at %v", again, before)
	}
	f.advance(2 * time.Minute)
	if again := f.memberSeen(id, local).BootTime; !again.After(before) {
		t.Errorf("two minutes later it was started at %v, before at %v", again, before)
	}
}

// earlySession opens a session before and after Windows has completed a feature that needs a restart.
func earlySession(t *testing.T) {
	for wait, installed := range map[time.Duration]bool{30 * time.Second: false, 2 * time.Minute: true} {
		f := newFixture(t, func(m *Model) { m.Images[0].RestartFor = []string{windows.FailoverClustering} })
		id := f.windows("hv01", "one", "one-1")
		f.mustInGuest(id, local, guestcmdlet.InstallFeatures("i", windows.FailoverClustering))
		f.ok(f.ShutDownVM(id))
		f.advance(time.Minute)
		f.ok(f.StartVM(id))
		f.advance(f.durations.Boot + wait)
		if m := f.memberSeen(id, local, windows.FailoverClustering); (m.Features != nil) != installed {
			t.Errorf("%s after the start the features are %v, want installed %v", wait, m.Features, installed)
		}
	}
}

// bootingGuest opens a session that neither fails nor succeeds, not even when the guest is up.
func bootingGuest(t *testing.T) {
	f := newFixture(t, holds("psdirect-open-hangs"))
	id := f.windows("hv01", "one", "one-1")
	f.ok(f.ShutDownVM(id))
	f.advance(time.Minute)
	f.ok(f.StartVM(id))
	f.advance(20 * time.Second)
	f.expectHang(id, guestcmdlet.Computer("c"))
}

// stoppingGuest restarts Windows during a call.
func stoppingGuest(t *testing.T) {
	f := newFixture(t, holds("psdirect-shutdown-hangs"))
	id := f.windows("hv01", "one", "one-1")
	f.mu.Lock()
	f.schedule.After(f.durations.JoinDomain/2, func() { f.restartGuest(f.machineByID(id)) })
	f.mu.Unlock()
	f.expectHang(id, guestcmdlet.Join("j", f.domain.Name, "", join))
}

// expectHang checks that a call in a guest ends only when its caller gives up.
func (f fixture) expectHang(id string, call hostagent.Call) {
	f.Helper()
	_, err := f.AddFault(Fault{Cmdlet: "Invoke-GuestBatch", Count: 1, Kind: Delay, Delay: time.Second}) // counts the call when it arrives
	f.ok(err)
	agent, err := f.Driver().Open(f.Context(), hostagent.Target{Host: "hv01"})
	f.ok(err)
	ctx, giveUp := context.WithCancel(f.Context())
	ended := make(chan error)
	ask := wrap(id, local, hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{call}})
	go func() {
		_, err := agent.Run(ctx, hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{ask}})
		ended <- err
	}()
	f.until(func() bool { return f.Faults()[0].Hit == 1 })
	f.advance(10 * time.Minute)
	select {
	case err := <-ended:
		f.Fatalf("the session ended with %v", err)
	default:
	}
	giveUp()
	if err := <-ended; err == nil {
		f.Error("the call succeeded")
	}
	f.ok(agent.Close())
	f.mustInGuest(id, local, guestcmdlet.Computer("c"))
}

func falseRefusals(t *testing.T) {
	f := newFixture(t, holds("psdirect-false-refusal"))
	id := f.windows("hv01", "one", "one-1")
	refused := 0
	for range 200 {
		if _, err := f.inside(id, local, guestcmdlet.Computer("c")); refusalOf(err) == refusedNow {
			refused++
			f.advance(3 * time.Second)
		}
	}
	if refused != 1 {
		t.Errorf("%d of 200 logons were refused", refused)
	}
	f.ok(f.RefuseLogons(id))
	if _, err := f.inside(id, local, guestcmdlet.Computer("c")); refusalOf(err) != refusedNow {
		t.Errorf("with the right password: %v", err)
	}
	f.advance(3 * time.Second)
	f.mustInGuest(id, local, guestcmdlet.Computer("c"))
}

func localAccountName(t *testing.T) {
	f := newFixture(t)
	id := f.joined("hv01", "one", "one-1")
	as := func(user string) string {
		t.Helper()
		_, err := f.inside(id, hostagent.Credential{User: user, Password: local.Password}, guestcmdlet.Computer("c"))
		return refusalOf(err)
	}
	if bare, full := as("Administrator"), as(`one-1\Administrator`); bare != refusedNow || full != opened {
		t.Errorf("as Administrator: %s, as ONE-1\\Administrator: %s", bare, full)
	}
	if got := f.domain.Account("Administrator").BadPasswords; got != 1 {
		t.Errorf("the domain counts %d wrong passwords of its Administrator", got)
	}
}

func passwordAges(t *testing.T) {
	f := newFixture(t)
	kept, aged := f.windows("hv01", "one", "one-1"), f.windows("hv01", "two", "two-1")
	f.mustInGuest(kept, local, guestcmdlet.KeepPassword("password"))
	f.advance(41 * 24 * time.Hour)
	f.mustInGuest(aged, local, guestcmdlet.Computer("before"))
	f.advance(2 * 24 * time.Hour)
	f.mustInGuest(kept, local, guestcmdlet.Computer("after"))
	if _, err := f.inside(aged, local, guestcmdlet.Computer("after")); refusalOf(err) != refusedNow {
		t.Errorf("with a password of 43 days: %v", err)
	}
}

func unknownFeatures(t *testing.T) {
	f := newFixture(t, func(m *Model) { m.Images[0].Windows = hyperv.Build2016 })
	id := f.windows("hv01", "one", "one-1")
	install := guestcmdlet.InstallFeatures("i", windows.FailoverClustering)
	if got := f.fails(id, local, install); !strings.Contains(got, "The name was not found") {
		t.Errorf("before a restart: %q", got)
	}
	f.ok(f.RestartGuest(id))
	f.advance(3 * time.Minute)
	f.mustInGuest(id, local, install)
}

func formsWithoutRestart(t *testing.T) {
	f := newFailover(t)
	f.mu.Lock()
	f.machineByID(f.ids[1]).guest.system.RemoveFeature(windows.FailoverClustering)
	f.mu.Unlock()
	f.mustInGuest(f.ids[1], ops, guestcmdlet.InstallFeatures("i", windows.FailoverClustering))
	if err := f.explicit(0, guestcmdlet.NewCluster("new", "FILES", []string{"one-1", "two-1"}, nil, true)); err == nil {
		t.Fatal("the first attempt forms the cluster")
	}
	f.formed()
}

package hostpool_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/clock"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hostpool"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/plan"
)

const interval = 30 * time.Second

// bench is a pool that polls a rack. Its clock is that of the synctest bubble: time advances when all goroutines wait.
type bench struct {
	*rack
	pool    *hostpool.Pool
	cluster *hostpool.Cluster
	conf    hostpool.Config
}

// polling runs a test with a pool that has polled once, and then closes the pool. A goroutine that still runs after that, or a session that
// is still open, fails the test.
func polling(t *testing.T, prepare func(*rack), test func(*testing.T, *bench)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := newRack()
		if prepare != nil {
			prepare(r)
		}
		pool := hostpool.New(t.Context(), clock.RealClock{}, r.notify)
		conf := hostpool.Config{Driver: r, DriverKey: "a", Pools: []string{gold}, PollInterval: interval}
		b := &bench{rack: r, pool: pool, conf: conf, cluster: pool.Set("rack1", conf)}
		synctest.Wait()
		b.changes()
		b.asked()
		test(t, b)
		pool.Close()
		r.with(func() {
			for _, held := range r.hold {
				close(held)
			}
		})
		synctest.Wait()
		r.with(func() {
			if r.opened != r.closed {
				t.Errorf("%d sessions were opened and %d closed", r.opened, r.closed)
			}
		})
	})
}

// pass advances the time and waits until everything that is due has happened.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func (b *bench) seen() *hyperv.Snapshot {
	seen, _ := b.cluster.Snapshot()
	return seen
}

// state returns the state and host of a VM in the snapshot.
func (b *bench) state(id string) string {
	vm, presence := b.seen().Machine(id)
	switch presence {
	case hyperv.Known:
		return vm.State + " on " + vm.HostName
	case hyperv.Absent:
		return "absent"
	default:
		return "unknown"
	}
}

// concerned returns the objects in some changes as kind/name/member, and "hosts" for the hosts.
func concerned(changes []hostpool.Change) []string {
	found := map[string]bool{}
	for _, c := range changes {
		if c.Hosts {
			found["hosts"] = true
		}
		for _, s := range c.Objects {
			found[s.Kind+"/"+s.Name+"/"+s.Member] = true
		}
	}
	return slices.Sorted(maps.Keys(found))
}

const (
	objectA = "GuestCluster/sql/SQL-A"
	objectB = "GuestCluster/sql/SQL-B"
	objectD = "SharedDisk/data/"
)

func change(host string) hostagent.Batch {
	return hostagent.Batch{Target: hostagent.Target{Host: host}, OnError: hostagent.Stop, Calls: []hostagent.Call{{ID: "do", Cmdlet: "Set-Something"}}}
}

func TestSnapshot(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		s := b.seen()
		if !s.Complete() {
			t.Error("the snapshot of a rack that answers is not complete")
		}
		got := map[string]string{"A": b.state(idA), "B": b.state(idB), "other": b.state("x")}
		if diff := cmp.Diff(map[string]string{"A": "Running on hv01", "B": "Running on hv02", "other": "absent"}, got); diff != "" {
			t.Errorf("machines (-want +got):\n%s", diff)
		}
		// The operator does not read the configuration of VMs that do not belong to it.
		if vm, _ := s.Machine(idA); vm.Configuration == nil {
			t.Error("the configuration of a VM of the operator was not read")
		}
		if vm := s.Hosts[2].Machines[0]; vm.Configuration != nil {
			t.Error("the configuration of a VM that does not belong to the operator was read")
		}
		if d, presence := s.Disk(data); presence != hyperv.Known || d.Identifier != "i1" {
			t.Errorf("the disk is %v, %v", d, presence)
		}
	})
}

func TestRoundTripsOfAPoll(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		pass(interval)
		b.changes()
		b.asked()
		pass(10 * interval)
		asked := b.asked()
		total := 0
		for host, n := range asked {
			if n > 3*10 {
				t.Errorf("%s got %d batches in ten polls, want at most 30, so that there is one left for guests", host, n)
			}
			total += n
		}
		// Two for the host cluster and its disks, one for each host, and one more for each host with a VM of the operator.
		if total != 10*(2+3+2) {
			t.Errorf("ten polls took %d batches, want 70: %v", total, asked)
		}
		if got := concerned(b.changes()); got != nil {
			t.Errorf("nothing changed, but there were notifications for %v", got)
		}
	})
}

// Someone may attach a disk of the operator to a VM that does not belong to it.
func TestTheDrivesOfEveryVM(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		holders := func() []string {
			seen, err := b.cluster.SnapshotWithDrives(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			names := []string{fmt.Sprint(seen.EveryDriveSeen())}
			for _, vm := range seen.AttachedTo(data) {
				names = append(names, vm.Name)
			}
			return names
		}
		b.with(func() {
			for host, path := range map[string]string{"hv01": folderA + `\os.vhdx`, "hv02": data, "hv03": data} {
				b.vm(host).Configuration = &hyperv.Configuration{Drives: []hyperv.Drive{{Path: path}}}
			}
		})
		if diff := cmp.Diff([]string{"true", "payments.SQL-B", "legacy"}, holders()); diff != "" {
			t.Errorf("VMs with the disk (-want +got):\n%s", diff)
		}
		if diff := cmp.Diff(map[string]int{"hv01": 1, "hv02": 1, "hv03": 1}, b.asked()); diff != "" {
			t.Errorf("batches (-want +got):\n%s", diff)
		}
		if b.seen().EveryDriveSeen() {
			t.Error("polls read the drives of a VM that does not belong to the operator")
		}
		b.with(func() { b.fails["hv03"] = &hostagent.Error{Class: hostagent.Unreachable, Op: "run"} })
		if diff := cmp.Diff([]string{"false", "payments.SQL-B"}, holders()); diff != "" {
			t.Errorf("with a host that does not answer (-want +got):\n%s", diff)
		}
	})
}

func TestHangingHostDoesNotDelayOthers(t *testing.T) {
	cases := map[string]struct {
		reason string
		hangs  string
	}{
		"any host":      {"The poll continues with the other hosts.", "hv03"},
		"the one asked": {"The next one is asked about the host cluster.", "hv01"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			polling(t, nil, func(t *testing.T, b *bench) {
				b.with(func() {
					b.hold[tc.hangs] = make(chan struct{})
					b.vm("hv02").State = "Off"
				})
				// The hanging host is asked about the host cluster and about itself, which takes twice the patience.
				pass(interval + 7*time.Second)
				if got := b.state(idB); got != "Off on hv02" {
					t.Errorf("%s\nafter a poll with a host that hangs SQL-B is %s, want Off on hv02", tc.reason, got)
				}
				pass(interval)
				if h, _ := b.seen().Host(tc.hangs); h.Answered || b.seen().Complete() {
					t.Error("a host that hangs must not count as having answered")
				}
				// Now the operator knows that the host hangs, and hardly waits for it.
				b.with(func() { b.vm("hv02").State = "Running" })
				pass(interval)
				if got := b.state(idB); got != "Running on hv02" {
					t.Errorf("%s\nafter another poll SQL-B is %s, want Running on hv02", tc.reason, got)
				}
				// While a request to the host is in progress, it gets no other one.
				b.asked()
				for range 3 {
					b.cluster.Refresh(t.Context())
				}
				if n := b.asked()[tc.hangs]; n != 0 {
					t.Errorf("%s\na host with a request in progress got %d more batches", tc.reason, n)
				}
				b.with(func() {
					close(b.hold[tc.hangs])
					delete(b.hold, tc.hangs)
				})
				pass(interval + time.Second)
				if !b.seen().Complete() {
					t.Error("the snapshot is not complete after the host answers again")
				}
			})
		})
	}
}

// A live migration ends while the operator reads the host that the VM leaves.
func TestVMThatLeavesDuringAReading(t *testing.T) {
	for name, test := range map[string]struct {
		// during is the ID of a call in the batch with which the VM leaves.
		during string
		err    *hostagent.CallError
	}{
		"after the list of VMs":  {during: "machines"},
		"during the list of VMs": {"machines", &hostagent.CallError{Target: "adapters", Category: "ObjectNotFound"}},
		"before its drives":      {"drives", &hostagent.CallError{Target: "drives", Category: "ObjectNotFound"}},
	} {
		t.Run(name, func(t *testing.T) {
			polling(t, nil, func(t *testing.T, b *bench) {
				left := false
				b.with(func() {
					b.disturbs = func(batch hostagent.Batch) *hostagent.CallError {
						if left || batch.Target.Host != "hv01" || !slices.ContainsFunc(batch.Calls, func(c hostagent.Call) bool { return c.ID == test.during }) {
							return nil
						}
						left = true
						b.move("hv01", "hv03")
						return test.err
					}
				})
				pass(interval)
				if errs := b.cluster.HostErrors(); !left || len(errs) > 0 || !b.seen().Complete() {
					t.Errorf("the VM has left: %v; errors of hosts: %v", left, errs)
				}
				pass(interval)
				if got := b.state(idA); got != "Running on hv03" {
					t.Errorf("after another poll, the VM is %s", got)
				}
			})
		})
	}
}

func TestFirstSnapshotWaitsForSlowHosts(t *testing.T) {
	slowHost := func(r *rack) { r.hold = map[string]chan struct{}{"hv02": make(chan struct{})} }
	polling(t, slowHost, func(t *testing.T, b *bench) {
		pass(10 * time.Second)
		if b.seen() != nil {
			t.Fatal("there is a snapshot while the first session on hv02 is starting")
		}
		b.with(func() {
			close(b.hold["hv02"])
			delete(b.hold, "hv02")
		})
		pass(time.Second)
		if got := b.state(idB); got != "Running on hv02" {
			t.Errorf("SQL-B is %s, want Running on hv02", got)
		}
	})
	polling(t, slowHost, func(t *testing.T, b *bench) {
		pass(21 * time.Second)
		if got := b.state(idA); got != "Running on hv01" {
			t.Errorf("while hv02 hangs, SQL-A is %s, want Running on hv01", got)
		}
	})
}

func TestSlowAnswerNeverReplacesANewerOne(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		slow := make(chan struct{})
		b.with(func() { b.hold["hv02"] = slow })
		// The poll reads hv02 at 30 s. The answer has the state from that time, and arrives later.
		pass(interval + time.Second)
		b.with(func() {
			delete(b.hold, "hv02")
			b.vm("hv02").State = "Off"
		})
		b.cluster.Refresh(t.Context(), "hv02")
		if got := b.state(idB); got != "Off on hv02" {
			t.Fatalf("after a refresh SQL-B is %s, want Off on hv02", got)
		}
		close(slow)
		pass(time.Second)
		if got := b.state(idB); got != "Off on hv02" {
			t.Errorf("the old answer came and SQL-B is %s, want Off on hv02 still", got)
		}
	})
	// The same applies to answers about the host cluster. hv01 answered last time and is asked first.
	polling(t, nil, func(t *testing.T, b *bench) {
		slow := make(chan struct{})
		b.with(func() { b.hold["hv01"] = slow })
		pass(interval + time.Second)
		b.with(func() {
			delete(b.hold, "hv01")
			b.groups[0].State = "Failed"
		})
		b.cluster.Refresh(t.Context(), "hv01")
		close(slow)
		pass(time.Second)
		if g, _ := b.seen().GroupOf(idA); g.State != "Failed" {
			t.Errorf("the old answer came and the group is %s, want Failed still", g.State)
		}
	})
}

func TestRunReadsWhatItChanged(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		b.with(func() {
			b.effect = func(hostagent.Batch) error { b.vm("hv01").State = "Off"; return nil }
		})
		if _, err := b.cluster.Run(t.Context(), change("hv01")); err != nil {
			t.Fatal(err)
		}
		if got := b.state(idA); got != "Off on hv01" {
			t.Errorf("when Run returns SQL-A is %s, want Off on hv01", got)
		}
		if diff := cmp.Diff([]string{objectA}, concerned(b.changes())); diff != "" {
			t.Errorf("notified (-want +got):\n%s", diff)
		}
		b.asked()
		if _, err := b.cluster.Run(t.Context(), hostagent.Batch{Target: hostagent.Target{Host: "hv01"}, OnError: hostagent.Stop, Calls: []hostagent.Call{{ID: "get", Cmdlet: "Get-VM"}}}); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(map[string]int{"hv01": 1}, b.asked()); diff != "" {
			t.Errorf("batches of a batch that only reads (-want +got):\n%s", diff)
		}
		if _, err := b.cluster.Run(t.Context(), hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{{Cmdlet: "Set-X"}}}); !errors.Is(err, hostagent.Internal) || len(b.asked()) != 0 {
			t.Errorf("an invalid batch returns %v, want class Internal and no round trip", err)
		}
	})
}

// inside returns a batch for the guests of some VMs on hv01.
func inside(cmdlet string, machines ...string) hostagent.Batch {
	b := hostagent.Batch{Target: hostagent.Target{Host: "hv01"}, OnError: hostagent.Continue}
	for _, vm := range machines {
		nested := hostagent.Nested{Batch: hostagent.Batch{OnError: hostagent.Stop, Calls: []hostagent.Call{{ID: "a", Cmdlet: cmdlet}}}}
		b.Calls = append(b.Calls, hostagent.Call{ID: vm, Cmdlet: "Invoke-GuestBatch", Parameters: hostagent.Parameters{"Batch": nested}})
	}
	return b
}

func TestChangeInAGuestDoesNotReadTheHost(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		if _, err := b.cluster.Run(t.Context(), inside("Set-Disk", idA)); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(map[string]int{"hv01": 1}, b.asked()); diff != "" {
			t.Errorf("batches (-want +got):\n%s", diff)
		}
		mixed := inside("Set-Disk", idA)
		mixed.Calls = append(mixed.Calls, hostagent.Call{ID: "host", Cmdlet: "Set-VM"})
		if _, err := b.cluster.Run(t.Context(), mixed); err != nil {
			t.Fatal(err)
		}
		if got := b.asked()["hv01"]; got < 2 {
			t.Errorf("a batch that also changes the host caused %d batches, want at least 2 because the host is read again", got)
		}
	})
}

func TestTimeoutGrowsWithTheGuestsInABatch(t *testing.T) {
	polling(t, func(r *rack) { r.hold = map[string]chan struct{}{} }, func(t *testing.T, b *bench) {
		for guests, want := range map[int]time.Duration{1: 20 * time.Second, 3: time.Minute} {
			b.with(func() { b.hold["hv01"] = make(chan struct{}) })
			began := time.Now()
			_, err := b.cluster.Run(t.Context(), inside("Get-Disk", []string{"a", "b", "c"}[:guests]...))
			if took := time.Since(began); !errors.Is(err, hostagent.Timeout) || took != want {
				t.Errorf("%d guests: %v after %v, want Timeout after %v", guests, err, took, want)
			}
		}
	})
}

func TestReadingThatTakesLongGetsMoreTime(t *testing.T) {
	polling(t, func(r *rack) { r.hold = map[string]chan struct{}{} }, func(t *testing.T, b *bench) {
		b.with(func() { b.hold["hv01"] = make(chan struct{}) })
		slow, began := inside("Get-ClusterNode", "a"), time.Now()
		slow.Calls[0] = slow.Calls[0].With(hostagent.TakesLong)
		_, err := b.cluster.Run(t.Context(), slow)
		if took := time.Since(began); !errors.Is(err, hostagent.Timeout) || took != 15*time.Minute {
			t.Errorf("%v after %v, want Timeout after 15 minutes", err, took)
		}
	})
}

func TestLostAnswer(t *testing.T) {
	lost := &hostagent.Error{Class: hostagent.OutcomeUnknown, Op: "run", Err: errors.New("connection reset")}
	silent := &hostagent.Error{Class: hostagent.Unreachable, Op: "run", Err: errors.New("connection refused")}
	cases := map[string]struct {
		reason string
		then   error
		want   string
	}{
		"and the host answers again": {reason: "The next read shows what the batch has changed.", want: "Off on hv01"},
		"and the host is silent":     {reason: "No plan may use a state from before the operator's own last change.", then: silent, want: "unknown"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			polling(t, nil, func(t *testing.T, b *bench) {
				sent := 0
				b.with(func() {
					b.effect = func(hostagent.Batch) error {
						sent++
						b.vm("hv01").State = "Off"
						b.fails["hv01"] = tc.then
						return lost
					}
				})
				opened := b.opened
				_, err := b.cluster.Run(t.Context(), change("hv01"))
				if b.opened == opened {
					t.Error("the session that lost an answer is used again")
				}
				if !errors.Is(err, hostagent.OutcomeUnknown) {
					t.Errorf("%s\nthe error is %v, want class OutcomeUnknown", tc.reason, err)
				}
				if got := b.state(idA); got != tc.want {
					t.Errorf("%s\nSQL-A is %s, want %s", tc.reason, got, tc.want)
				}
				b.with(func() { b.effect = nil; delete(b.fails, "hv01") })
				pass(interval + time.Second)
				if got := b.state(idA); got != "Off on hv01" || sent != 1 {
					t.Errorf("%s\nafter the next poll SQL-A is %s; the batch was sent %d times", tc.reason, got, sent)
				}
			})
		})
	}
}

// A poll reads hv03 before a change. Its answer arrives after the answer to the change was lost, and then the host is silent.
func TestAnswerFromBeforeALostOne(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		slow := make(chan struct{})
		b.with(func() { b.hold["hv03"] = slow })
		pass(interval + time.Second)
		reopened := make(chan struct{})
		b.with(func() {
			delete(b.hold, "hv03")
			b.effect = func(hostagent.Batch) error {
				b.opening["hv03"] = reopened
				b.fails["hv03"] = &hostagent.Error{Class: hostagent.Unreachable, Op: "run"}
				return &hostagent.Error{Class: hostagent.OutcomeUnknown, Op: "run"}
			}
		})
		var run sync.WaitGroup
		run.Go(func() {
			if _, err := b.cluster.Run(t.Context(), change("hv03")); !errors.Is(err, hostagent.OutcomeUnknown) {
				t.Errorf("got %v, want OutcomeUnknown", err)
			}
		})
		synctest.Wait()
		close(slow)
		pass(time.Second)
		if h, _ := b.seen().Host("hv03"); h.Answered {
			t.Errorf("the answer from before the change counts: %+v", h)
		}
		close(reopened)
		run.Wait()
		if h, _ := b.seen().Host("hv03"); !h.Unheard {
			t.Errorf("the host counts as having answered since the change: %+v", h)
		}
	})
}

func TestCanceledReadKeepsItsSession(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		slow := make(chan struct{})
		b.with(func() { b.hold["hv02"] = slow })
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() {
			defer close(done)
			b.cluster.Refresh(ctx, "hv02")
		}()
		synctest.Wait()
		cancel()
		<-done
		b.with(func() { delete(b.hold, "hv02") })
		close(slow)
		before := b.opened
		b.cluster.Refresh(t.Context(), "hv02")
		if b.opened != before || b.state(idB) != "Running on hv02" {
			t.Errorf("%d sessions were opened for the next reading, want none; SQL-B is %s", b.opened-before, b.state(idB))
		}
	})
}

func TestRunAfterItsCallerGaveUp(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		ctx, cancel := context.WithCancel(t.Context())
		b.with(func() {
			b.effect = func(hostagent.Batch) error { cancel(); b.vm("hv01").State = "Off"; return nil }
		})
		if _, err := b.cluster.Run(ctx, change("hv01")); err == nil {
			t.Error("a batch whose caller gave up returns no error")
		}
		// Run could not read the host again before the context ended, so the poll does it at once.
		pass(time.Second)
		if got := b.state(idA); got != "Off on hv01" {
			t.Errorf("SQL-A is %s, want Off on hv01", got)
		}
	})
}

func TestGone(t *testing.T) {
	down := func(b *bench) {
		b.with(func() {
			b.nodes["hv03"] = "Down"
			b.fails["hv03"] = &hostagent.Error{Class: hostagent.Unreachable, Op: "run"}
		})
	}
	look := func(b *bench) string {
		h, _ := b.seen().Host("hv03")
		return fmt.Sprintf("answered %v, gone %v, complete %v", h.Answered, h.Gone, b.seen().Complete())
	}
	polling(t, nil, func(t *testing.T, b *bench) {
		down(b)
		pass(4 * time.Minute)
		if got := look(b); got != "answered false, gone false, complete false" {
			t.Errorf("within the resiliency period: %s", got)
		}
		b.changes()
		pass(time.Minute)
		if got := look(b); got != "answered false, gone true, complete true" {
			t.Errorf("after the resiliency period: %s", got)
		}
		if diff := cmp.Diff([]string{"hosts"}, concerned(b.changes())); diff != "" {
			t.Errorf("notified when it is gone (-want +got):\n%s", diff)
		}
		b.with(func() { b.nodes["hv03"] = "Up"; delete(b.fails, "hv03") })
		pass(interval)
		if got := look(b); got != "answered true, gone false, complete true" {
			t.Errorf("back: %s", got)
		}
		// The time for its next failure starts again.
		down(b)
		pass(2 * interval)
		if got := look(b); got != "answered false, gone false, complete false" {
			t.Errorf("down again: %s", got)
		}
	})
	polling(t, nil, func(t *testing.T, b *bench) {
		// A node that lost its membership is isolated for the resiliency period. Its VMs may still run.
		down(b)
		b.with(func() { b.nodes["hv03"] = "Down Isolated" })
		pass(5 * time.Minute)
		if got := look(b); got != "answered false, gone false, complete false" {
			t.Errorf("isolated: %s", got)
		}
		b.with(func() { b.nodes["hv03"] = "Down" })
		pass(interval)
		if got := look(b); got != "answered false, gone true, complete true" {
			t.Errorf("down after its isolation: %s", got)
		}
	})
	polling(t, nil, func(t *testing.T, b *bench) {
		// The cluster service is stopped, but the host still reports its VMs.
		b.with(func() { b.nodes["hv03"] = "Down" })
		pass(10 * time.Minute)
		if got := look(b); got != "answered true, gone false, complete true" {
			t.Errorf("down and answering: %s", got)
		}
	})
}

func TestUnreadableHostCluster(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		b.with(func() {
			for host := range b.hosts {
				b.fails[host] = &hostagent.Error{Class: hostagent.Unauthenticated, Op: "open"}
			}
		})
		pass(interval)
		seen, err := b.cluster.Snapshot()
		if !errors.Is(err, hostagent.Unauthenticated) || seen.Cluster != nil || seen.Complete() || b.state(idA) != "unknown" {
			t.Errorf("the error is %v, the snapshot %+v", err, seen)
		}
		b.with(func() { clear(b.fails) })
		pass(interval)
		if seen, err := b.cluster.Snapshot(); err != nil || !seen.Complete() {
			t.Errorf("afterwards the error is %v, and complete is %v", err, seen.Complete())
		}
	})
}

// TestDifferences checks that every change notifies exactly the objects that it concerns.
func TestDifferences(t *testing.T) {
	cases := map[string]struct {
		reason string
		change func(*rack)
		want   []string
	}{
		"nothing":              {"Nothing changed.", func(*rack) {}, nil},
		"a VM's state":         {"It belongs to that member.", func(r *rack) { r.vm("hv01").State = "Off" }, []string{objectA}},
		"a heartbeat":          {"A guest began to answer.", func(r *rack) { r.vm("hv02").Heartbeat = "OkApplicationsHealthy" }, []string{objectB}},
		"a VM moved":           {"It belongs to that member, and to no one on the other host.", func(r *rack) { r.move("hv01", "hv03") }, []string{objectA}},
		"a VM is gone":         {"It belonged to that member.", func(r *rack) { r.hosts["hv01"].Machines = nil }, []string{objectA}},
		"a configuration":      {"Someone changed it.", func(r *rack) { r.vm("hv01").Configuration.Processors = 8 }, []string{objectA}},
		"another VM":           {"It does not belong to the operator.", func(r *rack) { r.vm("hv03").State = "Off" }, nil},
		"a group":              {"It belongs to that member.", func(r *rack) { r.groups[1].ClassNames = nil }, []string{objectB}},
		"a group without a VM": {"Its name identifies the member.", func(r *rack) { r.hosts["hv01"].Machines = nil; r.groups[0].State = "Failed" }, []string{objectA}},
		"a disk was attached": {
			"It concerns the member and the disk.",
			func(r *rack) {
				r.vm("hv01").Configuration.Drives = []hyperv.Drive{{Path: data, ControllerType: "SCSI", Controller: 1}}
			}, []string{objectA, objectD},
		},
		"a disk was replaced":   {"It belongs to that disk.", func(r *rack) { r.disks[0].Identifier = "i2" }, []string{objectD}},
		"a disk cannot be read": {"Another cmdlet may work on it for a moment.", func(r *rack) { r.disks = nil }, nil},
		"a file":                {"It is in the member's folder.", func(r *rack) { r.folders[0].Files = nil }, []string{objectA}},
		"a folder is gone":      {"It belonged to that member.", func(r *rack) { r.folders = r.folders[1:] }, []string{objectA}},
		"a stamp was overwritten": {
			"It concerns the old and the new owner.",
			func(r *rack) {
				other := stampA
				other.Name, other.Member, other.UID = "other", "X", "u9"
				r.folders[0].StampText = other.Encode()
			}, []string{"GuestCluster/other/X", objectA},
		},
		"a stamp was destroyed": {"It concerns the old owner.", func(r *rack) { r.folders[0].StampText = "junk" }, []string{objectA}},
		"junk appeared":         {"It belongs to no object.", func(r *rack) { r.folders = append(r.folders, hyperv.Folder{Path: gold + `\junk`, StampText: "junk"}) }, nil},
		"a host's state":        {"It concerns every object.", func(r *rack) { r.nodes["hv03"] = "Paused" }, []string{"hosts"}},
		"a switch":              {"It concerns every object.", func(r *rack) { r.hosts["hv03"].Switches = nil }, []string{"hosts"}},
		"a host was started":    {"It interrupted nothing.", func(r *rack) { r.hosts["hv01"].BootTime = noon.Add(time.Hour) }, nil},
		"a copy was interrupted": {
			"It belongs to the member whose copy was in progress when the host restarted.",
			func(r *rack) { r.hosts["hv02"].BootTime = noon.Add(time.Hour) }, []string{objectB},
		},
		"a clock was set": {
			"It changes the boot time a little, and interrupts nothing.",
			func(r *rack) { r.hosts["hv02"].BootTime = noon.Add(-time.Hour) }, nil,
		},
		"free memory": {"It changes all the time.", func(r *rack) { r.hosts["hv03"].FreeMemoryBytes = 0 }, nil},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			// Two polls come first, because the second complete snapshot causes a notification of its own.
			polling(t, nil, func(t *testing.T, b *bench) {
				pass(interval)
				b.changes()
				b.with(func() { tc.change(b.rack) })
				pass(interval)
				if diff := cmp.Diff(tc.want, concerned(b.changes())); diff != "" {
					t.Errorf("%s (-want +got):\n%s", tc.reason, diff)
				}
			})
		})
	}
}

func TestLossCountsFromTheSecondCompleteSnapshot(t *testing.T) {
	absent := func(b *bench) int { return b.seen().Memory.AbsentFor(idA) }
	polling(t, nil, func(t *testing.T, b *bench) {
		pass(interval)
		b.changes()
		b.with(func() { b.hosts["hv01"].Machines, b.folders, b.groups = nil, b.folders[1:], b.groups[1:] })
		// Refreshes of single hosts are not complete readings.
		for range 3 {
			b.cluster.Refresh(t.Context(), "hv01")
		}
		if absent(b) != 0 || b.state(idA) != "absent" {
			t.Errorf("after refreshes of one host it is %s from %d complete snapshots", b.state(idA), absent(b))
		}
		pass(interval)
		b.changes()
		if absent(b) != 1 {
			t.Errorf("after a poll it is absent from %d complete snapshots, want 1", absent(b))
		}
		// A reading without all hosts does not count.
		b.with(func() { b.fails["hv03"] = &hostagent.Error{Class: hostagent.Unreachable, Op: "run"} })
		pass(3 * interval)
		if absent(b) != 1 {
			t.Errorf("after incomplete polls it is absent from %d complete snapshots, want 1", absent(b))
		}
		b.with(func() { delete(b.fails, "hv03") })
		b.changes()
		pass(interval)
		if absent(b) != 2 {
			t.Errorf("after another poll it is absent from %d complete snapshots, want 2", absent(b))
		}
		// Nothing else has changed, but the object that waits for this proof is notified, although its folder is gone.
		if woken := concerned(b.changes()); !slices.Contains(woken, objectA) {
			t.Errorf("notified: %v, want %s among them", woken, objectA)
		}
		pass(20 * interval)
		if absent(b) < 2 {
			t.Errorf("long after it is absent from %d complete snapshots, want at least 2", absent(b))
		}
	})
}

func TestSecondCompleteSnapshotNotifiesEveryObject(t *testing.T) {
	polling(t, func(r *rack) { r.hosts["hv01"].Machines = nil }, func(t *testing.T, b *bench) {
		pass(interval)
		if diff := cmp.Diff([]string{"hosts"}, concerned(b.changes())); diff != "" {
			t.Errorf("what this process never saw counts as lost from now on (-want +got):\n%s", diff)
		}
		pass(interval)
		if got := concerned(b.changes()); got != nil {
			t.Errorf("notified by the third: %v", got)
		}
	})
}

func TestDisksAreReadWhereTheyAreOpen(t *testing.T) {
	attach := func(r *rack) {
		r.vm("hv01").Configuration.Drives = []hyperv.Drive{{Path: data}}
	}
	polling(t, attach, func(t *testing.T, b *bench) {
		for _, move := range [][2]string{{"hv01", "hv02"}, {"hv02", "hv03"}, {"hv03", "hv01"}} {
			if _, presence := b.seen().Disk(data); presence != hyperv.Known {
				t.Errorf("while a VM on %s has it open, the disk is %v", move[0], presence)
			}
			b.with(func() {
				b.hosts[move[0]].Machines, b.hosts[move[1]].Machines = b.hosts[move[1]].Machines, b.hosts[move[0]].Machines
			})
			pass(interval)
		}
	})
}

func TestFileThatCannotBeOpenedIsNotAbsent(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		b.with(func() { b.disks = nil })
		pass(5 * interval)
		if n := b.seen().Memory.AbsentFor(data); n != 0 {
			t.Errorf("a file that cannot be opened is absent from %d complete snapshots, want 0", n)
		}
		b.with(func() { b.folders[2].Files = nil })
		pass(interval)
		if n := b.seen().Memory.AbsentFor(data); n != 1 {
			t.Errorf("a file that is gone is absent from %d complete snapshots, want 1", n)
		}
	})
}

func TestVMsInTransition(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		pass(interval)
		b.changes()
		b.with(func() { b.vm("hv01").State = "Stopping" })
		pass(interval)
		b.changes()
		pass(4 * interval)
		if d := b.seen().Memory.SettlingFor[idA]; d != 2*time.Minute {
			t.Errorf("it is in transition for %s, want 2m", d)
		}
		// Its object is notified every minute.
		if changes := b.changes(); len(changes) != 2 || !slices.Equal(concerned(changes), []string{objectA}) {
			t.Errorf("in two minutes there were %d changes for %v", len(changes), concerned(changes))
		}
		// A transition of the group counts as one of the VM.
		b.with(func() { b.vm("hv01").State, b.groups[0].State = "Running", "Pending" })
		pass(2 * interval)
		if d := b.seen().Memory.SettlingFor[idA]; d != 3*time.Minute {
			t.Errorf("it is in transition for %s, want 3m", d)
		}
		b.with(func() { b.groups[0].State = "Online" })
		pass(interval)
		if d, moving := b.seen().Memory.SettlingFor[idA]; moving {
			t.Errorf("after the transition, it is in transition for %s", d)
		}
	})
}

func mac(t *testing.T, text string) hyperv.MAC {
	t.Helper()
	m, err := hyperv.ParseMAC(text)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestReserveMAC(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		// The first range begins in the hosts' own pool. The adapters of SQL-A and SQL-B have 02A101000061 and 02A101000062.
		ranges := []hyperv.MACRange{
			{First: 0x00155D4000FE, Last: 0x00155D400102}, {First: mac(t, "02A101000060"), Last: mac(t, "02A101000064")},
		}
		used := map[hyperv.MAC]bool{0x00155D400101: true}
		var got []string
		for i := range 5 {
			m, err := b.cluster.ReserveMAC(fmt.Sprint("sql/", i), ranges, used)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, m.String())
		}
		want := []string{"00155D400100", "00155D400102", "02A101000060", "02A101000063", "02A101000064"}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("addresses (-want +got):\n%s", diff)
		}
		if again, err := b.cluster.ReserveMAC("sql/3", ranges, used); err != nil || again.String() != want[3] {
			t.Errorf("the second call returns %s, %v; want %s", again, err, want[3])
		}
		if _, err := b.cluster.ReserveMAC("sql/5", ranges, used); !errors.Is(err, hostagent.Capacity) {
			t.Errorf("when none is left the error is %v, want class Capacity", err)
		}
		b.cluster.ReleaseMACs("sql/")
		if m, err := b.cluster.ReserveMAC("other/0", ranges, used); err != nil || m.String() != want[0] {
			t.Errorf("after the release it gets %s, %v; want %s", m, err, want[0])
		}
		// A range inside a host's pool has no free address, whatever its size.
		b.with(func() { b.hosts["hv01"].MACPool = hyperv.MACRange{First: 1, Last: 1 << 46} })
		pass(interval)
		if _, err := b.cluster.ReserveMAC("x", []hyperv.MACRange{{First: 2, Last: 1 << 45}}, nil); !errors.Is(err, hostagent.Capacity) {
			t.Errorf("for a range inside a pool the error is %v, want class Capacity", err)
		}
	})
}

// Two HostClusters with the same range may share a network.
func TestAddressesOfTwoHostClusters(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		ranges := []hyperv.MACRange{{First: 0x02A101000000, Last: 0x02A10100FFFF}}
		second := b.pool.Set("rack2", b.conf)
		synctest.Wait()
		one, err := b.cluster.ReserveMAC("sql/0", ranges, nil)
		if err != nil {
			t.Fatal(err)
		}
		other, err := second.ReserveMAC("web/0", ranges, nil)
		if err != nil || other == one {
			t.Errorf("the second host cluster gives %s, %v after the first gave %s", other, err, one)
		}
	})
}

func TestReservedAddressesAreUnique(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		const many = 200
		ranges := []hyperv.MACRange{{First: 0x02A101000000, Last: 0x02A10100FFFF}}
		got := make([]hyperv.MAC, many)
		var wait sync.WaitGroup
		for i := range many {
			wait.Go(func() { got[i], _ = b.cluster.ReserveMAC(fmt.Sprint(i), ranges, nil) })
		}
		wait.Wait()
		slices.Sort(got)
		if unique := slices.Compact(slices.Clone(got)); len(unique) != many || got[0] == 0 {
			t.Errorf("%d calls returned %d different addresses, the first is %s", many, len(unique), got[0])
		}
	})
}

func TestArbiter(t *testing.T) {
	rules := []plan.Rule{{GuestCluster: "payments/sql", VMIDs: []string{idA, idB}}}
	both := func(key string) plan.Proposal { return plan.Proposal{Key: key, VMIDs: []string{idB, idA}} }
	together := func(r *rack) { r.move("hv01", "hv02") }
	// The first move takes a while, and the host shows it only at the end.
	polling(t, together, func(t *testing.T, b *bench) {
		var moves []string
		read, sent := make(chan struct{}), make(chan struct{})
		b.with(func() {
			b.hold["hv03"] = read
			b.effect = func(batch hostagent.Batch) error {
				c := batch.Calls[0]
				moves = append(moves, fmt.Sprint(c.Cmdlet, " ", c.Parameters["VMId"], " to ", c.Parameters["Node"]))
				b.hold["hv02"] = sent
				return nil
			}
		})
		answers := make([]string, 8)
		var wait sync.WaitGroup
		for i := range answers {
			wait.Go(func() {
				admitted, why, err := b.cluster.Propose(t.Context(), both(fmt.Sprint("payments/rule-", i)), rules)
				answers[i] = fmt.Sprintf("%s %v", why, err)
				if admitted != nil {
					answers[i] = "admitted " + admitted.Key
				}
			})
		}
		// The arbiter has started to read before anything moves.
		synctest.Wait()
		b.with(func() { delete(b.hold, "hv03") })
		close(read)
		synctest.Wait()
		b.with(func() {
			delete(b.hold, "hv02")
			for i := range b.hosts["hv02"].Machines {
				b.hosts["hv02"].Machines[i].OperationalStatus = []string{"MigratingVirtualMachine"}
			}
		})
		close(sent)
		wait.Wait()
		if want := []string{"Move-ClusterVirtualMachineRole " + idB + " to hv01"}; !slices.Equal(moves, want) {
			t.Errorf("eight proposals at once moved %v, want %v", moves, want)
		}
		slices.Sort(answers)
		// The caller whose reading led to the decision gets the admitted step, even if another caller proposed it.
		if !strings.HasPrefix(answers[7], "admitted payments/rule-") || answers[0] != "SQL-A is migrating <nil>" || answers[6] != answers[0] {
			t.Errorf("answers: %q", answers)
		}
		if to, ok := b.cluster.MovingTo(idB); !ok || to != "hv01" {
			t.Errorf("MovingTo returns %q for SQL-B, want hv01", to)
		}
	})
	polling(t, together, func(t *testing.T, b *bench) {
		// A withdrawn proposal no longer counts.
		if _, why, err := b.cluster.Propose(t.Context(), plan.Proposal{Key: "a", VMIDs: []string{"unknown"}}, rules); err != nil || why != "the state of the VM is unknown" {
			t.Errorf("it says %q, %v", why, err)
		}
		b.cluster.Withdraw("a")
		admitted, _, err := b.cluster.Propose(t.Context(), both("b"), rules)
		if err != nil || admitted == nil || admitted.Key != "b" {
			t.Errorf("admitted is %v, %v", admitted, err)
		}
	})
	polling(t, together, func(t *testing.T, b *bench) {
		// A move that the host refuses has not started, so it can be admitted again at once with the same host.
		b.with(func() {
			b.refuses = func(hostagent.Batch) *hostagent.CallError {
				return &hostagent.CallError{Target: "move", Category: "ResourceBusy"}
			}
		})
		for range 2 {
			if admitted, why, err := b.cluster.Propose(t.Context(), both("a"), rules); err == nil || admitted == nil || admitted.To != "hv01" {
				t.Errorf("admitted is %v, the answer is %q, %v", admitted, why, err)
			}
		}
	})
	polling(t, together, func(t *testing.T, b *bench) {
		// A host that does not answer this reading may run any VM, so its old answer is not enough to admit a step.
		b.with(func() { b.hold["hv03"] = make(chan struct{}) })
		admitted, why, err := b.cluster.Propose(t.Context(), both("a"), rules)
		if admitted != nil || why != "not every host has answered yet" || err != nil {
			t.Errorf("admitted is %v, the answer is %q, %v", admitted, why, err)
		}
	})
}

// The size of a silent host is known from earlier answers. A VM that only fits on this host is not reported as too large.
func TestSizeOfASilentHost(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		b.with(func() { b.fails["hv03"] = errors.New("connection refused") })
		b.cluster.Refresh(t.Context())
		seen, _ := b.cluster.Snapshot()
		h, _ := seen.Host("hv03")
		if h.Answered || h.Processors != 32 || h.MemoryBytes != 64<<30 || h.FreeMemoryBytes != 0 {
			t.Errorf("the silent host is %+v", h)
		}
	})
}

func TestSet(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		same := b.pool.Set("rack1", b.conf)
		pass(time.Second)
		if asked := b.asked(); same != b.cluster || len(asked) != 0 {
			t.Errorf("Set with the same configuration returns another cluster: %v, and reads %v", same != b.cluster, asked)
		}
		b.conf.Files = []string{gold + `\Images\ws2022.vhdx`}
		b.pool.Set("rack1", b.conf)
		pass(time.Second)
		if len(b.asked()) == 0 {
			t.Error("additional files are not read at once")
		}
		var opened atomic.Int32
		b.conf.DriverKey, b.conf.Driver = "b", openings{b.conf.Driver, &opened}
		before, _ := b.cluster.Snapshot()
		if again := b.pool.Set("rack1", b.conf); again != b.cluster {
			t.Error("a new driver creates another cluster, which remembers nothing")
		}
		pass(time.Second)
		if opened.Load() == 0 {
			t.Error("the other driver is not used")
		}
		if now, _ := b.cluster.Snapshot(); now.Memory.CompleteSnapshots <= before.Memory.CompleteSnapshots {
			t.Errorf("%d complete snapshots are remembered after %d", now.Memory.CompleteSnapshots, before.Memory.CompleteSnapshots)
		}
	})
}

func TestNewConnectionIsTried(t *testing.T) {
	for name, answer := range map[string]error{
		"accepted": nil,
		"refused":  &hostagent.Error{Class: hostagent.Unauthenticated, Op: "run"},
	} {
		t.Run(name, func(t *testing.T) {
			polling(t, nil, func(t *testing.T, b *bench) {
				if !b.cluster.Tried() {
					t.Error("after the first poll, the first connection was not tried")
				}
				slow := make(chan struct{})
				b.with(func() {
					b.opening["hv01"] = slow
					for host := range b.hosts {
						b.fails[host] = answer
					}
				})
				b.conf.DriverKey = "b"
				b.pool.Set("rack1", b.conf)
				pass(time.Second)
				if b.cluster.Tried() || len(b.changes()) > 0 {
					t.Error("before a host has answered, the new connection was tried")
				}
				close(slow)
				pass(time.Second)
				if _, err := b.cluster.Snapshot(); !b.cluster.Tried() || !errors.Is(err, answer) {
					t.Errorf("after the answer, tried is %v and the error %v", b.cluster.Tried(), err)
				}
				if len(b.changes()) == 0 {
					t.Error("the pool does not report the result of the first try")
				}
			})
		})
	}
}

// openings counts the sessions that a driver opens.
type openings struct {
	hostagent.Driver
	n *atomic.Int32
}

func (o openings) Open(ctx context.Context, target hostagent.Target) (hostagent.Agent, error) {
	o.n.Add(1)
	return o.Driver.Open(ctx, target)
}

func TestRemove(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		b.pool.Remove("rack1")
		b.pool.Remove("never there")
		pass(time.Second)
		b.asked()
		pass(5 * interval)
		if asked := b.asked(); len(asked) != 0 {
			t.Errorf("a host cluster that was removed was read: %v", asked)
		}
		if _, ok := b.pool.Get("rack1"); ok {
			t.Error("a host cluster that was removed is found")
		}
		if _, err := b.cluster.Run(t.Context(), change("hv01")); !errors.Is(err, hostagent.Canceled) {
			t.Errorf("a batch gives %v, want class Canceled", err)
		}
	})
}

// A session that is still opening when the pool closes is closed too.
func TestSessionThatOpensAfterTheEnd(t *testing.T) {
	polling(t, nil, func(t *testing.T, b *bench) {
		slow := make(chan struct{})
		b.with(func() { b.opening["hv09"] = slow })
		answer := make(chan error)
		go func() {
			_, err := b.cluster.Run(t.Context(), change("hv09"))
			answer <- err
		}()
		synctest.Wait()
		b.pool.Close()
		synctest.Wait()
		close(slow)
		if err := <-answer; !errors.Is(err, hostagent.Canceled) {
			t.Errorf("a batch gives %v, want class Canceled", err)
		}
	})
}

// A batch without a host runs on a host that is known to answer, so that Run can read that host again.
func TestRunOnAnyHost(t *testing.T) {
	polling(t, func(r *rack) { r.fails["hv01"] = &hostagent.Error{Class: hostagent.Unreachable, Op: "run"} }, func(t *testing.T, b *bench) {
		var on string
		b.with(func() { b.effect = func(batch hostagent.Batch) error { on = batch.Target.Host; return nil } })
		if _, err := b.cluster.Run(t.Context(), change("")); err != nil {
			t.Fatal(err)
		}
		if on != "hv02" {
			t.Errorf("it ran on %q, want hv02", on)
		}
	})
}

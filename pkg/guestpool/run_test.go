package guestpool_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/guest/cmdlet"
	"guestclustering.io/operator/pkg/guest/inventory"
	"guestclustering.io/operator/pkg/guestpool"
	"guestclustering.io/operator/pkg/hostagent"
)

// step is a batch that changes something inside a guest.
func step(vm string) hostagent.Batch {
	return hostagent.Batch{
		Target: hostagent.Target{VM: vm}, OnError: hostagent.Stop, Calls: []hostagent.Call{{ID: "do", Cmdlet: "Set-Disk"}},
	}
}

// refusing is a host cluster whose agents fail.
type refusing struct {
	*fakeHosts
	class hostagent.Class
}

func (r *refusing) Run(context.Context, hostagent.Batch) (hostagent.Results, error) {
	return nil, &hostagent.Error{Class: r.class, Op: "open"}
}

func TestRunReadsWhatItChanged(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		b.with(func() { b.guests["a"].does = func() { b.form("a", "b") } })
		results, err := b.pool.Run(t.Context(), "sql", step("a"))
		if err != nil || !results.Answer(step("a").Calls) {
			t.Fatalf("got %+v, %v", results, err)
		}
		s := b.pool.Latest("sql")
		if m, _ := s.Member("a"); s.Cluster == nil || s.Cluster.Reporter != "a" || m.ClusterService != "Running" {
			t.Errorf("when Run returns the cluster is %+v and the member %+v", s.Cluster, m)
		}
		b.expect("batches", []string{"hv01: SQL-A(Set-Disk) SQL-A(itself cluster)"}, b.batches())

		read := step("b")
		read.Calls[0].Cmdlet = "Get-Disk"
		if _, err := b.pool.Run(t.Context(), "sql", read); err != nil {
			t.Fatal(err)
		}
		b.expect("batches of one that only reads", []string{"hv02: SQL-B()"}, b.batches())
	})
}

// The error of a cmdlet is followed by what Windows has logged about the same object.
func TestErrorOfAStepIncludesTheLog(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		const share = `\\files\witness`
		b.with(func() {
			b.guests["a"].refuses, b.guests["a"].logged = "Unable to save.", share+" denies access to SQL$."
		})
		batch := step("a")
		batch.Calls[0] = hostagent.Call{ID: "do", Cmdlet: "Set-ClusterQuorum", Parameters: hostagent.Parameters{"FileShareWitness": hostagent.Text(share)}}
		results, err := b.pool.Run(t.Context(), "sql", batch)
		if err != nil {
			t.Fatal(err)
		}
		b.expect("the error", "call do: Unable to save. Windows logged: "+share+" denies access to SQL$.", hostagent.Cause(results.Need("do")))
	})
}

func TestStepThatActsOnOtherMembersReadsThem(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		b.with(func() { b.guests["a"].does = func() { b.form("a", "b") } })
		form := step("a")
		form.Calls[0] = form.Calls[0].With(hostagent.ActsOnMembers)
		if _, err := b.pool.Run(t.Context(), "sql", form); err != nil {
			t.Fatal(err)
		}
		b.expect("members", map[string]string{"a": "SQL-A, Running as Local", "b": "SQL-B, Running as Local"}, states(b.pool.Latest("sql")))
		b.expect("batches", []string{"hv01: SQL-A(Set-Disk) SQL-A(itself cluster)", "hv02: SQL-B(itself)"}, b.batches())
	})
}

// After a member has reported its domain, the operator uses the domain account, in this test first for a step. Until the account has been
// accepted once, no other question uses it.
func TestStepWithAnAccountThatWasNeverTried(t *testing.T) {
	for name, tc := range map[string]struct {
		hosts func(*fakeHosts) guestpool.Hosts
		want  guest.Member
	}{
		"with an answer":    {func(h *fakeHosts) guestpool.Hosts { return h }, guest.Member{Answered: true, RestartPending: true}},
		"without an answer": {func(h *fakeHosts) guestpool.Hosts { return &losing{h} }, guest.Member{}},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, b *bench) {
				b.sql()
				a := b.guests["a"]
				a.domain, a.passwords[operator] = "corp.example", "ops-1"
				b.reset("sql", guestpool.Subject{Hosts: tc.hosts(b.fakeHosts), Forming: true, PollInterval: interval, Members: []guestpool.Member{{
					VMID: "a", Name: "SQL-A", Credentials: map[guest.Account]hostagent.Credential{
						guest.LocalAccount: credential(local, "local-1"), guest.DomainAccount: credential(operator, "ops-1"),
					},
				}}})
				b.expect("SQL-A", "SQL-A, Disabled as Local", states(b.pool.Latest("sql"))["a"])
				b.with(func() { a.does = func() { a.restartPending = true } })
				_, _ = b.pool.Run(t.Context(), "sql", step("a"))
				m, _ := b.pool.Latest("sql").Member("a")
				b.expect("after the step", tc.want, guest.Member{Answered: m.Answered, RestartPending: m.RestartPending})
			})
		})
	}
}

func TestRunOnAMemberThatIsNotANode(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.up("c", "SQL-C", "hv01")
		b.form("a", "b")
		b.set("sql", false, "a", "b", "c")
		b.batches()
		if _, err := b.pool.Run(t.Context(), "sql", step("c")); err != nil {
			t.Fatal(err)
		}
		b.expect("batches", []string{"hv01: SQL-A(cluster) SQL-C(Set-Disk) SQL-C(itself)"}, b.batches())
		if _, err := b.pool.Run(t.Context(), "sql", step("b")); err != nil {
			t.Fatal(err)
		}
		b.expect("batches on a node", []string{"hv02: SQL-B(Set-Disk) SQL-B(itself cluster)"}, b.batches())
	})
}

func TestGuestThatRestartsIsReadInItsOwnBatch(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		restart := step("a")
		restart.Calls[0] = cmdlet.Restart("do")
		b.with(func() {
			w := b.guests["a"]
			w.does = func() { w.hangs = true }
		})
		results, err := b.pool.Run(t.Context(), "sql", restart)
		if err != nil || results.Err() != nil {
			t.Errorf("got %+v, %v: a guest that hangs afterwards must not affect a step that was answered", results, err)
		}
		b.expect("batches", []string{
			"hv01: SQL-A(Restart-Computer)", "hv01: SQL-A(itself cluster)", "hv01: SQL-A(itself)", "hv01: SQL-A(itself)", "hv02: SQL-B(itself)",
		}, b.batches()) // a poll is among them
		b.expect("SQL-A", "Timeout", states(b.pool.Latest("sql"))["a"])
	})
}

// Windows accepts sessions for a moment after a request to restart. In this test, that moment and the restart itself end between two polls.
func TestAnswersDuringARestartAreIgnored(t *testing.T) {
	restart := step("a")
	restart.Calls[0] = cmdlet.Restart("do")
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		a := b.guests["a"]
		a.restartPending = true
		b.set("sql", true, "a", "b")
		b.with(func() {
			a.does = func() {
				time.AfterFunc(5*time.Second, func() {
					b.with(func() { a.restartPending, a.booted = false, time.Now() })
				})
			}
		})
		if _, err := b.pool.Run(t.Context(), "sql", restart); err != nil {
			t.Fatal(err)
		}
		if m, _ := b.pool.Latest("sql").Member("a"); m.Answered {
			t.Errorf("during the restart the member is %+v", m)
		}
		b.poll()
		if m, _ := b.pool.Latest("sql").Member("a"); !m.Answered || m.RestartPending {
			t.Errorf("after the restart the member is %+v", m)
		}
	})
}

func TestRestartThatDidNotHappenIsDetected(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.guests["a"].restartPending = true
		b.set("sql", true, "a", "b")
		b.change("sql", func(s *guestpool.Subject) { s.Hosts = &losing{b.fakeHosts} })
		restart := step("a")
		restart.Calls[0] = cmdlet.Restart("do")
		if _, err := b.pool.Run(t.Context(), "sql", restart); !errors.Is(err, hostagent.OutcomeUnknown) {
			t.Fatalf("got %v, want OutcomeUnknown", err)
		}
		if m, _ := b.pool.Latest("sql").Member("a"); m.Answered {
			t.Errorf("while it may be restarting, the member is %+v", m)
		}
		pass(2 * interval)
		if m, _ := b.pool.Latest("sql").Member("a"); !m.RestartPending {
			t.Errorf("after a while the member is %+v", m)
		}
	})
}

// While SQL-A is read after its restart, a step on SQL-B causes a question to SQL-A about the validation.
func TestAnswerAboutTheValidationDoesNotReplaceTheMembersState(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.guests["b"].host, b.guests["a"].restartPending, b.guests["a"].validation = "hv01", true, "Running"
		b.set("sql", true, "a", "b")
		b.change("sql", func(s *guestpool.Subject) {
			s.Questions.Validation = &guestpool.ValidationQuestion{Run: "r1", VMID: "a"}
		})
		restart := step("a")
		restart.Calls[0] = cmdlet.Restart("do")
		b.with(func() {
			b.guests["a"].does = func() { b.guests["a"].restartPending = false }
		})
		var steps sync.WaitGroup
		for i, s := range []hostagent.Batch{restart, step("b")} {
			steps.Go(func() {
				<-time.After(time.Duration(i) * time.Second / 2)
				if _, err := b.pool.Run(t.Context(), "sql", s); err != nil {
					t.Error(err)
				}
			})
		}
		steps.Wait()
		if m, _ := b.pool.Latest("sql").Member("a"); m.RestartPending {
			t.Errorf("after the restart, the member still waits for one: %+v", m)
		}
	})
}

// late is a host cluster with one host that returns its answers late.
type late struct {
	*fakeHosts
	host string
}

func (l *late) Run(ctx context.Context, b hostagent.Batch) (hostagent.Results, error) {
	results, err := l.fakeHosts.Run(ctx, b)
	if b.Target.Host == l.host {
		<-time.After(2 * time.Second)
	}
	return results, err
}

// SQL-A reports the state of the failover cluster from before the step on SQL-B, and the answer arrives after that step.
func TestStateIsReadAgainAfterAConcurrentStep(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.form("a", "b")
		b.set("sql", false, "a", "b")
		b.change("sql", func(s *guestpool.Subject) { s.Hosts = &late{b.fakeHosts, "hv01"} })
		b.with(func() {
			b.guests["b"].does = func() { b.guests["a"].nodes["SQL-B"] = guest.NodePaused }
		})
		var steps sync.WaitGroup
		for i, vm := range []string{"a", "b"} {
			steps.Go(func() {
				<-time.After(time.Duration(i) * time.Second / 2)
				if _, err := b.pool.Run(t.Context(), "sql", step(vm)); err != nil {
					t.Error(err)
				}
			})
		}
		steps.Wait()
		if n, _ := b.pool.Latest("sql").Cluster.Node("SQL-B"); n.State != guest.NodePaused {
			t.Errorf("after both steps SQL-B is %s", n.State)
		}
	})
}

// An answer of SQL-A from before its VM stopped arrives after the operator knows that the VM is off.
func TestAnswerFromBeforeTheVMStopped(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.change("sql", func(s *guestpool.Subject) { s.Hosts = &late{b.fakeHosts, "hv01"} })
		var refresh sync.WaitGroup
		refresh.Go(func() {
			if err := b.pool.Refresh(t.Context(), "sql"); err != nil {
				t.Error(err)
			}
		})
		pass(3 * time.Second / 2)
		b.with(func() { b.guests["a"].state = "Off" })
		if err := b.pool.Refresh(t.Context(), "sql"); err != nil {
			t.Error(err)
		}
		refresh.Wait()
		b.expect("SQL-A", "Busy", states(b.pool.Latest("sql"))["a"])
	})
}

func TestFailedValidationRunsAgain(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.guests["a"].validation = "Failed"
		b.set("sql", true, "a", "b")
		b.change("sql", func(s *guestpool.Subject) {
			s.Questions.Validation = &guestpool.ValidationQuestion{Run: "r1", VMID: "a"}
		})
		b.expect("at first", "Failed", b.pool.Latest("sql").Validation.State)
		b.with(func() { b.guests["a"].does = func() { b.guests["a"].validation = "Running" } })
		start := step("a")
		start.Calls[0].Cmdlet = "Start-ClusterValidation"
		if _, err := b.pool.Run(t.Context(), "sql", start); err != nil {
			t.Fatal(err)
		}
		b.poll()
		again := b.pool.Latest("sql").Validation
		b.expect("started again", "Running", again.State)
		b.expect("its last error", "no", again.Error)
		b.with(func() { b.guests["a"].validation = "Completed" })
		b.poll()
		b.expect("then", "Completed", b.pool.Latest("sql").Validation.State)
	})
}

func TestDomainIsReadAfterStepsThatCreateComputerObjects(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.guests["b"].features = []string{"RSAT-AD-PowerShell"}
		b.set("sql", true, "a", "b")
		b.change("sql", func(s *guestpool.Subject) {
			s.Questions.Features = []string{"RSAT-AD-PowerShell"}
		})
		b.change("sql", func(s *guestpool.Subject) {
			s.Questions.Directory = &inventory.DirectoryQuestions{Domain: "corp.example"}
		})
		if b.pool.Latest("sql").Directory == nil {
			t.Fatal("the domain was not read")
		}
		for _, rarely := range []bool{false, true} {
			b.change("sql", func(s *guestpool.Subject) { s.Questions.DirectoryRarely = rarely })
			pass(5 * time.Second) // No poll happens during the steps.
			b.batches()
			for effect, asked := range map[hostagent.Effect]bool{"": false, hostagent.ChangesAccounts: true} {
				s := step("a")
				s.Calls[0] = s.Calls[0].With(effect)
				if _, err := b.pool.Run(t.Context(), "sql", s); err != nil {
					t.Fatal(err)
				}
				want := []string{"hv01: SQL-A(Set-Disk) SQL-A(itself cluster)"}
				if asked {
					want = append(want, "hv02: SQL-B(domain)")
				}
				b.expect("batches with effect "+string(effect), want, b.batches())
			}
		}
	})
}

func TestRefusedStepCountsAsRefusal(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.with(func() { b.guests["a"].passwords[local], b.guests["a"].tries = "another", 0 })
		for range 2 {
			if _, err := b.pool.Run(t.Context(), "sql", step("a")); !errors.Is(err, hostagent.Busy) {
				t.Errorf("got %v, want Busy", err)
			}
		}
		b.with(func() { b.expect("sessions", 1, b.guests["a"].tries) })
		pass(time.Hour)
		b.with(func() { b.expect("sessions", 4, b.guests["a"].tries) })
		b.expect("SQL-A", "refused Local", states(b.pool.Latest("sql"))["a"])
	})
}

func TestRunFollowsAVM(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		b.with(func() { b.guests["a"].host, b.elsewhere["a"] = "hv02", "hv01" })
		if _, err := b.pool.Run(t.Context(), "sql", step("a")); err != nil {
			t.Fatal(err)
		}
		b.expect("batches", []string{"hv01: SQL-A(Set-Disk)", "hv02: SQL-A(Set-Disk) SQL-A(itself cluster)"}, b.batches())
		b.with(func() { b.expect("it ran", []string{"Set-Disk"}, b.guests["a"].ran) })

		b.with(func() { b.guests["a"].host, b.refreshed = "nowhere", 0 })
		b.with(func() { b.elsewhere["a"] = "hv01" })
		if _, err := b.pool.Run(t.Context(), "sql", step("a")); !errors.Is(err, hostagent.NotFound) {
			t.Errorf("a VM that no host has returns %v, want NotFound", err)
		}
		b.with(func() {
			b.expect("it ran", []string{"Set-Disk"}, b.guests["a"].ran)
			if b.refreshed == 0 {
				t.Error("the hosts were not read again")
			}
		})
	})
}

func TestPollFollowsAVM(t *testing.T) {
	bubble(t, func(_ *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.changes()
		b.with(func() { b.guests["a"].host, b.elsewhere["a"] = "hv02", "hv01" })
		b.poll()
		b.expect("members", map[string]string{"a": "SQL-A, Disabled as Local", "b": "SQL-B, Disabled as Local"}, states(b.pool.Latest("sql")))
		b.expect("changes after a VM has moved", []string(nil), b.changes())
	})
}

func TestStepWithAnUnknownResultIsNotRepeated(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		lost := &losing{fakeHosts: b.fakeHosts}
		b.change("sql", func(s *guestpool.Subject) { s.Hosts = lost })
		b.batches()
		_, err := b.pool.Run(t.Context(), "sql", step("a"))
		if !errors.Is(err, hostagent.OutcomeUnknown) {
			t.Errorf("got %v, want OutcomeUnknown", err)
		}
		b.expect("batches", []string{"hv01: SQL-A(Set-Disk) SQL-A(itself cluster)", "hv01: SQL-A(itself cluster)"}, b.batches())
	})
}

// losing is a host cluster that loses the answer to every change.
type losing struct{ *fakeHosts }

func (l *losing) Run(ctx context.Context, b hostagent.Batch) (hostagent.Results, error) {
	results, err := l.fakeHosts.Run(ctx, b)
	if b.Changes() {
		return nil, &hostagent.Error{Class: hostagent.OutcomeUnknown, Op: "run", Target: b.Target}
	}
	return results, err
}

func TestStateIsReadAtOnceAfterTheCallerGaveUp(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a", "b")
		b.batches()
		b.with(func() { b.guests["a"].does = func() { b.guests["a"].restartPending = true } })
		ctx, cancel := context.WithTimeout(t.Context(), time.Second/2) // the step takes a second
		defer cancel()
		if _, err := b.pool.Run(ctx, "sql", step("a")); !errors.Is(err, hostagent.Canceled) {
			t.Errorf("got %v, want Canceled", err)
		}
		if m, _ := b.pool.Latest("sql").Member("a"); !m.Answered || m.RestartPending {
			t.Errorf("the member is %+v, want its previous state because no one waited for the answer", m)
		}
		pass(5 * time.Second)
		if m, _ := b.pool.Latest("sql").Member("a"); !m.Answered || !m.RestartPending {
			t.Errorf("the member is %+v, want its current state", m)
		}
	})
}

func TestRunRefuses(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.set("sql", true, "a")
		for name, test := range map[string]struct {
			key   string
			batch hostagent.Batch
		}{
			"a guest cluster that is not polled": {"other", step("a")},
			"a VM that is not a member":          {"sql", step("b")},
			"no VM":                              {"sql", step("")},
			"an invalid batch":                   {"sql", hostagent.Batch{Target: hostagent.Target{VM: "a"}}},
		} {
			b.batches()
			if _, err := b.pool.Run(t.Context(), test.key, test.batch); !errors.Is(err, hostagent.Internal) {
				t.Errorf("%s: got %v, want Internal", name, err)
			}
			b.expect(name+": batches", []string(nil), b.batches())
		}
	})
}

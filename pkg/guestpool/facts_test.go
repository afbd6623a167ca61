package guestpool_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/guestpool"
	"guestclustering.io/operator/pkg/hostagent"
)

func TestFacts(t *testing.T) {
	t.Run("cluster-query-hangs", func(t *testing.T) {
		t.Run("no answer", clusterQueryHangs)
		t.Run("an answer after minutes", clusterQueryIsSlow)
		t.Run("few questions wait at a time", fewQuestionsWait)
		t.Run("no reconcile waits for minutes", noReconcileWaits)
		t.Run("a restart since the last answer", nodeIsOutdated)
	})
	t.Run("psdirect-handshake-errors", handshakeErrors)
	t.Run("psdirect-false-refusal", stepIsRefused)
}

// While a node is down, the other nodes answer questions about themselves, but not about the failover cluster.
func clusterQueryHangs(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.up("c", "SQL-C", "hv01")
		b.form("a", "b", "c")
		b.guests["a"].roles = []string{"SQL-A", "SQL-B"}
		b.set("sql", false, "a", "b", "c")
		b.with(func() {
			b.guests["b"].state, b.guests["a"].clusterHangs, b.guests["c"].clusterHangs = "Off", true, true
		})
		pass(2 * time.Minute)
		for range 4 {
			b.poll()
			s := b.pool.Latest("sql")
			want := map[string]string{"a": "SQL-A, Running as Local", "b": "Busy", "c": "SQL-C, Running as Local"}
			b.expect("members", want, states(s))
			if s.Cluster == nil {
				t.Fatal("the state of the cluster is unknown during a failover")
			}
			if n, _ := s.Cluster.Node("SQL-B"); n.State != guest.NodeUnknown {
				t.Errorf("SQL-B is off, and its node is %s", n.State)
			}
			roles := map[string]string{}
			for _, g := range s.Cluster.Groups {
				roles[g.OwnerNode] = g.State
			}
			b.expect("roles", map[string]string{"SQL-A": "Online", "SQL-B": "Pending"}, roles)
		}
		pass(8 * time.Minute)
		if c := b.pool.Latest("sql").Cluster; c != nil {
			t.Errorf("after minutes without an answer, the cluster is still %+v", c)
		}
		b.with(func() { b.guests["a"].clusterHangs, b.guests["c"].clusterHangs = false, false })
		pass(6 * time.Minute) // the question that hangs has five minutes
		if b.pool.Latest("sql").Cluster == nil {
			t.Error("the state of the cluster is still unknown")
		}
	})
}

// The operator follows a failover cluster whose answers take minutes, also if it has never seen that cluster before.
func clusterQueryIsSlow(t *testing.T) {
	for name, known := range map[string]bool{"known before": true, "after a start of the operator": false} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(_ *testing.T, b *bench) {
				b.sql()
				b.up("c", "SQL-C", "hv01")
				b.form("a", "b", "c")
				if known {
					b.set("sql", false, "a", "b", "c")
				}
				slowly := func(takes time.Duration, owner string) {
					b.with(func() {
						for _, w := range b.guests {
							w.clusterTakes, w.roles = takes, []string{owner}
						}
					})
				}
				roles := func() (states []string) {
					if c := b.pool.Latest("sql").Cluster; c != nil {
						for _, g := range c.Groups {
							states = append(states, g.State+" on "+g.OwnerNode)
						}
					}
					return states
				}
				b.with(func() { b.guests["b"].state = "Off" })
				slowly(271*time.Second, "SQL-A")
				b.set("sql", false, "a", "b", "c")
				pass(7 * time.Minute)
				b.expect("the role", []string{"Online on SQL-A"}, roles())

				slowly(271*time.Second, "SQL-C")
				for range 20 {
					pass(time.Minute)
					b.expect("known roles", 1, len(roles()))
				}
				b.expect("the role after its move", []string{"Online on SQL-C"}, roles())

				slowly(0, "SQL-A")
				pass(6 * time.Minute)
				slowly(0, "SQL-C")
				b.poll()
				b.expect("the role at the next poll once the answers are fast", []string{"Online on SQL-C"}, roles())
			})
		})
	}
}

// Questions that wait for minutes leave room on their hosts, also when reconciles ask for more readings.
func fewQuestionsWait(t *testing.T) {
	for clusters, want := range map[int]int{1: 1, 10: 6} {
		bubble(t, func(_ *testing.T, b *bench) {
			b.hangingClusters(clusters)
			pass(20 * time.Minute)
			b.with(func() { b.mostWaiting = 0 })
			for i := range 60 {
				b.change("0", func(s *guestpool.Subject) { s.Questions.Features = []string{fmt.Sprint(i)} })
			}
			b.with(func() { b.expect("batches that wait at the same time", want, b.mostWaiting) })
		})
	}
}

// A change and a new reading return within a minute. After the change, the state from before it no longer counts.
func noReconcileWaits(t *testing.T) {
	bubble(t, func(t *testing.T, b *bench) {
		b.sql()
		b.form("a", "b")
		b.set("sql", false, "a", "b")
		b.with(func() { b.guests["a"].clusterTakes, b.guests["b"].clusterTakes = 2*time.Minute, 2*time.Minute })
		pass(5 * time.Minute)
		began := time.Now()
		if err := b.pool.Refresh(t.Context(), "sql"); err != nil || b.pool.Latest("sql").Cluster == nil {
			t.Fatalf("after a new reading, the cluster is %v: %v", b.pool.Latest("sql").Cluster, err)
		}
		if _, err := b.pool.Run(t.Context(), "sql", step("a")); err != nil {
			t.Fatal(err)
		}
		if took, c := time.Since(began), b.pool.Latest("sql").Cluster; took > time.Minute || c != nil {
			t.Errorf("after %v, the cluster is %+v", took, c)
		}
		pass(5 * time.Minute)
		if b.pool.Latest("sql").Cluster == nil {
			t.Error("the state of the cluster is still unknown")
		}
	})
}

// The last answer says that a node is up, but its Windows has restarted since, between two polls.
func nodeIsOutdated(t *testing.T) {
	bubble(t, func(_ *testing.T, b *bench) {
		b.sql()
		b.form("a", "b")
		b.set("sql", false, "a", "b")
		nodes := func() (states []guest.NodeState) {
			for _, n := range b.pool.Latest("sql").Cluster.Nodes {
				states = append(states, n.State)
			}
			return states
		}
		b.expect("at first", []guest.NodeState{guest.NodeUp, guest.NodeUp}, nodes())
		b.with(func() {
			b.guests["b"].state, b.guests["a"].clusterTakes, b.guests["b"].clusterTakes = "Off", 2*time.Minute, 2*time.Minute
		})
		b.set("sql", false, "a", "b")
		b.with(func() { b.guests["b"].state = "Running" })
		b.poll()
		b.expect("after the restart", []guest.NodeState{guest.NodeUp, guest.NodeUnknown}, nodes())
		pass(5 * time.Minute)
		b.expect("after the next answer", []guest.NodeState{guest.NodeUp, guest.NodeUp}, nodes())
	})
}

// A failed session negotiation looks like a refused account. It does not count as one until the account has been tried again.
func handshakeErrors(t *testing.T) {
	for as, user := range map[guest.Account]string{guest.LocalAccount: local, guest.DomainAccount: operator} {
		t.Run(string(as), func(t *testing.T) {
			bubble(t, func(t *testing.T, b *bench) {
				accept := func(password string) {
					b.with(func() { b.guests["a"].passwords = map[string]string{user: password} })
				}
				b.sql()
				accept("another password")
				b.reset("sql", guestpool.Subject{Hosts: b.fakeHosts, Forming: true, PollInterval: interval, Members: []guestpool.Member{{
					VMID: "a", Name: "SQL-A", SetUp: true, Account: as, Credentials: map[guest.Account]hostagent.Credential{as: credential(user, "right")},
				}}})
				if m, _ := b.pool.Latest("sql").Member("a"); m.Refused || m.Class != hostagent.Unauthenticated {
					t.Errorf("after one refusal the member is %+v", m)
				}
				if _, err := b.pool.Run(t.Context(), "sql", step("a")); !errors.Is(err, hostagent.Busy) {
					t.Errorf("a step gives %v, want Busy", err)
				}
				accept("right")
				pass(3 * time.Minute)
				b.expect("later", "SQL-A, Disabled as "+string(as), states(b.pool.Latest("sql"))["a"])
			})
		})
	}
}

// A step that is the first to be refused only waits, so that neither the guest cluster nor a request to move a role fails.
func stepIsRefused(t *testing.T) {
	for as, user := range map[guest.Account]string{guest.LocalAccount: local, guest.DomainAccount: operator} {
		for password, want := range map[string]error{"right": nil, "changed": hostagent.Unauthenticated} {
			t.Run(string(as)+" is "+password, func(t *testing.T) {
				bubble(t, func(t *testing.T, b *bench) {
					accept := func(password string) {
						b.with(func() { b.guests["a"].passwords = map[string]string{user: password} })
					}
					b.sql()
					accept("right")
					b.reset("sql", guestpool.Subject{Hosts: b.fakeHosts, Forming: true, PollInterval: interval, Members: []guestpool.Member{{
						VMID: "a", Name: "SQL-A", SetUp: true, Account: as, Credentials: map[guest.Account]hostagent.Credential{as: credential(user, "right")},
					}}})
					accept("none for a moment")
					if _, err := b.pool.Run(t.Context(), "sql", step("a")); !errors.Is(err, hostagent.Busy) {
						t.Errorf("the first step gives %v, want Busy", err)
					}
					accept(password)
					pass(10 * time.Minute)
					if _, err := b.pool.Run(t.Context(), "sql", step("a")); !errors.Is(err, want) {
						t.Errorf("a later step gives %v, want %v", err, want)
					}
				})
			})
		}
	}
}

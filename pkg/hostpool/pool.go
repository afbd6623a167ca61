// Package hostpool holds, for every host cluster, the sessions with its hosts, the latest snapshot and the live migrations that were started.
//
// The operator takes one snapshot of a host cluster per poll interval, and all objects share it; there are no polls for single objects. It
// reads the hosts in parallel. A host that hangs does not delay the others, and until it answers, the state of its VMs is unknown.
//
// After a batch that changes something, Run reads the result before it returns, so that the next plan sees it. If that read fails, or if
// the answer to the batch is lost, the host counts as not having answered. No plan is ever based on a state from before the operator's own
// last change.
package hostpool

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"k8s.io/utils/clock"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
)

// Config defines how to connect to a host cluster and what to read from it.
type Config struct {
	Driver hostagent.Driver
	// DriverKey changes when a new driver is needed, for example for another address.
	DriverKey string
	// Pools are the folders in which to list stamped folders. Files are checked for existence on every host.
	Pools, Files []string
	// Offered are the VMs and virtual disks to read besides those with a stamp.
	Offered      hyperv.Offers
	PollInterval time.Duration
	// ReadsRules is whether polls also read the affinity rules, in the same batches.
	ReadsRules bool
	// Expected is the host cluster that the connection must lead to. It is empty while any host cluster will do.
	Expected Identity
	// OneShot is whether each batch starts a process on its host. That costs too much for readings between polls.
	OneShot bool
}

// Change reports what differs from the previous snapshot of a host cluster.
type Change struct {
	HostCluster string
	// Objects are the stamps of the objects whose folders, VMs, groups or disks differ.
	Objects []hyperv.Stamp
	// Hosts reports whether something differs that concerns the host cluster itself, and with it every object on it. So does an offered
	// VM or file without a stamp, because any object may observe it.
	Hosts bool
	// Addresses reports whether the MAC addresses of VMs that do not belong to the operator differ.
	Addresses bool
	// InMembers reports whether the change is only in Windows in the members of the Objects. It concerns no other object.
	InMembers bool
}

// Pool holds every host cluster by name.
type Pool struct {
	// Log receives the changes on the hosts, and Observer counts the requests to them. Both are optional; set them before the first Set.
	Log      *slog.Logger
	Observer Observer
	// ReadsBetweenPolls is whether to watch the states of the nodes, and to follow starts and copies. Set it before the first Set.
	ReadsBetweenPolls bool

	start func(name string, config Config) *Cluster

	mu       sync.Mutex
	clusters map[string]*Cluster
	fleet    fleetSize
}

// New creates an empty pool. Polling stops when ctx ends. The polling goroutines call notify when a snapshot differs from the previous one,
// and for the first one over a connection; it must not block.
func New(ctx context.Context, c clock.Clock, notify func(Change)) *Pool {
	p := &Pool{clusters: map[string]*Cluster{}}
	macs := &macReservations{byAdapter: map[string]hyperv.MAC{}}
	p.start = func(name string, config Config) *Cluster {
		cluster := newCluster(ctx, name, config, c, notify, newReporter(name, c, p.Log, p.Observer), macs, &p.fleet)
		if p.ReadsBetweenPolls {
			cluster.readBetweenPolls(ctx)
		}
		return cluster
	}
	return p
}

// Set starts polling a host cluster, or changes how it is polled. It does not wait for an answer.
func (p *Pool) Set(name string, config Config) *Cluster {
	p.mu.Lock()
	defer p.mu.Unlock()
	c, ok := p.clusters[name]
	if !ok {
		c = p.start(name, config)
		p.clusters[name] = c
		return c
	}
	c.reconfigure(config)
	return c
}

// Get returns a host cluster that Set added.
func (p *Pool) Get(name string) (*Cluster, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	c, ok := p.clusters[name]
	return c, ok
}

// ReleaseMACs drops the reservations of all adapters with this name prefix on every host cluster except one.
func (p *Pool) ReleaseMACs(prefix, except string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for name, c := range p.clusters {
		if name != except {
			c.ReleaseMACs(prefix)
		}
	}
}

// Remove stops polling a host cluster and closes its sessions.
func (p *Pool) Remove(name string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c, ok := p.clusters[name]; ok {
		c.stop()
		c.report.end()
		delete(p.clusters, name)
	}
}

// Close stops polling all host clusters.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for name, c := range p.clusters {
		c.stop()
		delete(p.clusters, name)
	}
}

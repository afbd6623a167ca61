package hostpool

import (
	"context"
	"time"

	"guestclustering.io/operator/pkg/hyperv/inventory"
)

// between is the state of the readings between polls. The cluster's lock guards it.
type between struct {
	on bool
	// nodes are the states after the last change that the watch saw. They are newer than the readings up to nodesNo.
	nodes   []inventory.Node
	nodesNo int
	// restarts has when VMs were asked to restart, by Key, until the hosts show it.
	restarts map[string]time.Time
}

// readBetweenPolls starts to watch the nodes and to follow starts and copies, until the cluster stops. The caller holds the pool's lock.
func (c *Cluster) readBetweenPolls(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	stopPolls := c.stop
	c.stop = func() {
		cancel()
		stopPolls()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.between = between{on: true, restarts: map[string]time.Time{}}
	go c.every(ctx, watchInterval, newNodeWatch(c).read)
	go c.every(ctx, followInterval, (&follower{c: c}).read)
}

// ReadsBetweenPolls reports whether the hosts may be asked sooner than at the next poll.
func (c *Cluster) ReadsBetweenPolls() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.between.on && !c.conf.OneShot
}

// every starts read at an interval, but not while the polls are as frequent or the host cluster cannot be read.
func (c *Cluster) every(ctx context.Context, interval time.Duration, read func(context.Context)) {
	for ctx.Err() == nil {
		timer := c.clock.NewTimer(interval)
		if c.ReadsBetweenPolls() && c.isWorthReading(interval) {
			read(ctx)
		}
		select {
		case <-ctx.Done():
		case <-timer.C():
		}
		timer.Stop()
	}
}

func (c *Cluster) isWorthReading(interval time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.fleet.stretch(c.conf.PollInterval) > interval && c.trusted && c.facts.clusterOK && c.latest != nil
}

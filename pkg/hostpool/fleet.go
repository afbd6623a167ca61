package hostpool

import (
	"sync"
	"time"
)

// pollTimePerFolder limits the polls of a manager, which would otherwise leave no time for steps in a large fleet with a short interval. A
// guest cluster has about four folders, so the default interval holds for 1,500 of them.
const pollTimePerFolder = 5 * time.Millisecond

// PollInterval returns the time from the end of a poll to the next one. In a large fleet, it can be longer than configured.
func (c *Cluster) PollInterval() time.Duration { return c.fleet.stretch(c.config().PollInterval) }

// fleetSize counts the folders of all host clusters in a pool. It takes no other lock while it holds its own.
type fleetSize struct {
	mu      sync.Mutex
	folders map[*Cluster]int
}

func (f *fleetSize) add(c *Cluster) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.folders == nil {
		f.folders = map[*Cluster]int{}
	}
	f.folders[c] = 0
}

func (f *fleetSize) remove(c *Cluster) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.folders, c)
}

// set ignores the late answers of a host cluster that was removed.
func (f *fleetSize) set(c *Cluster, folders int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, counts := f.folders[c]; counts {
		f.folders[c] = folders
	}
}

// stretch returns a poll interval, or the shortest one that the fleet allows.
func (f *fleetSize) stretch(interval time.Duration) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	var shortest time.Duration
	for _, folders := range f.folders {
		shortest += pollTimePerFolder * time.Duration(folders)
	}
	return max(interval, shortest)
}

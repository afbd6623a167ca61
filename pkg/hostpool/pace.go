package hostpool

import (
	"context"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// A reading of the host cluster lists every role, folder and shared disk, so its cost grows with them. So does the number of steps that want
// one. A pause that grows likewise keeps the hosts' work per minute the same.
const (
	pausePerFolder = 3 * time.Millisecond
	// unpacedFolders is the number of folders that are read without a pause.
	unpacedFolders = 32
	longestPause   = 2 * time.Second
	// longestRest limits how long a slow reading delays the next one.
	longestRest = 15 * time.Second
)

// pause returns the time between the starts of two readings of the same kind.
func (c *Cluster) pause() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.latest == nil {
		return 0
	}
	return min(longestPause, pausePerFolder*time.Duration(max(0, len(c.latest.Folders)-unpacedFolders)))
}

// restAfter returns the shortest pause after a reading that took some time. Without it, hosts or a manager that are too slow for a large host
// cluster would do nothing but read.
func restAfter(took time.Duration) time.Duration { return min(longestRest, 4*took) }

// pacer lets callers share one kind of reading. Each caller gets a reading that starts after its call.
type pacer struct {
	clock clock.Clock
	pause func() time.Duration
	// oneAtATime is whether a paced reading waits for the end of the last one. Otherwise, one that hangs delays no later caller.
	oneAtATime bool
	// read takes the reading, and returns its number.
	read func(context.Context) int
	// background runs work that belongs to no caller.
	background func(work func(context.Context))

	mu sync.Mutex
	// last has started, and next has not. Both may be nil.
	last, next *sharedReading
	// took is the duration of the reading that ended last.
	took time.Duration
}

type sharedReading struct {
	began time.Time
	done  chan struct{}
	no    int
}

func newSharedReading() *sharedReading { return &sharedReading{done: make(chan struct{}), no: partial} }

func (r *sharedReading) hasEnded() bool {
	select {
	case <-r.done:
		return true
	default:
		return false
	}
}

// take returns the number of the reading once it has ended, or partial if ctx ends first.
func (p *pacer) take(ctx context.Context) int {
	r, isOwn := p.join()
	if isOwn {
		defer close(r.done)
		return p.timedRead(ctx)
	}
	select {
	case <-r.done:
		return r.no
	case <-ctx.Done():
		return partial
	}
}

// join returns the next reading, and whether the caller takes it at once.
func (p *pacer) join() (r *sharedReading, isOwn bool) {
	pause := p.pause()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.next != nil {
		return p.next, false
	}
	if pause > 0 {
		pause = max(pause, restAfter(p.took))
	}
	r, last := newSharedReading(), p.last
	if last == nil || pause == 0 || p.clock.Since(last.began) >= pause && (!p.oneAtATime || last.hasEnded()) {
		r.began, p.last = p.clock.Now(), r
		return r, true
	}
	p.next = r
	p.background(func(ctx context.Context) { p.readAfter(ctx, last, pause, r) })
	return r, false
}

func (p *pacer) readAfter(ctx context.Context, last *sharedReading, pause time.Duration, r *sharedReading) {
	defer close(r.done)
	if p.oneAtATime {
		<-last.done // Every request has a time limit.
	}
	timer := p.clock.NewTimer(pause - p.clock.Since(last.began))
	defer timer.Stop()
	select {
	case <-timer.C():
	case <-ctx.Done():
		return
	}
	p.mu.Lock()
	r.began, p.last, p.next = p.clock.Now(), r, nil
	p.mu.Unlock()
	r.no = p.timedRead(ctx)
}

func (p *pacer) timedRead(ctx context.Context) int {
	began := p.clock.Now()
	no := p.read(ctx)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.took = p.clock.Since(began)
	return no
}

// pacers has one pacer for each kind of reading outside the polls.
type pacers struct {
	all, cluster, disks, stamps *pacer
	// host returns that of one host.
	host func(name string) *pacer
}

func newPacers(ctx context.Context, c *Cluster) pacers {
	paced := func(read func(context.Context, int)) *pacer {
		return &pacer{
			clock: c.clock, pause: c.pause, background: func(work func(context.Context)) { go work(ctx) },
			read: func(ctx context.Context) int {
				no := c.nextReading()
				read(ctx, no)
				return no
			},
		}
	}
	var hosts sync.Map
	return pacers{
		host: func(name string) *pacer {
			fresh := paced(func(ctx context.Context, no int) { c.readHost(ctx, name, no) })
			// On a slow host, more readings would take the places that the polls need.
			fresh.oneAtATime = true
			stored, _ := hosts.LoadOrStore(name, fresh)
			p, _ := stored.(*pacer)
			return p
		},
		all:     paced(func(ctx context.Context, no int) { c.askAll(ctx, no); c.publish(no) }),
		cluster: paced(c.readCluster),
		disks:   paced(func(ctx context.Context, no int) { c.readDisks(ctx, no); c.publish(partial) }),
		stamps:  paced(func(ctx context.Context, _ int) { c.confirmStamps(ctx) }),
	}
}

package guestpool

import (
	"context"
	"crypto/rand"
	"fmt"
	"reflect"
	"sync"
	"time"

	"k8s.io/utils/clock"

	"guestclustering.io/operator/pkg/changes"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hostagent"
)

// Pool holds every guest cluster by a key that the caller chooses. Its methods are safe for concurrent use.
type Pool struct {
	// StartDelay is how long after a start of Windows the pool connects to it. Windows rolls back updates that it is still completing if
	// someone connects too early. Set it before the first guest cluster.
	StartDelay time.Duration
	// Changes logs when members stop answering and when they answer again. The caller may add states under the key of a guest cluster and a
	// slash; Forget drops them. Changes is optional; set it before the first Set.
	Changes *changes.Log

	stop context.CancelFunc
	// ended returns an error once the program is stopping.
	ended func() error
	// until returns a context that also ends with the pool.
	until   func(context.Context) (context.Context, context.CancelFunc)
	clock   clock.Clock
	parse   func(report string) (*guest.Report, error)
	changed func(key string)
	// digestKey makes digests of passwords useless outside this process.
	digestKey []byte
	// running counts the goroutines, for Close.
	running sync.WaitGroup

	mu       sync.Mutex
	closed   bool
	subjects map[string]*subject
	pollers  map[Hosts]*poller
	// accountStates holds the state of domain accounts by the digest of their credentials.
	accountStates map[string]accountState
	// guesses holds when passwords that were never right were tried last, by the identity of their account and their digest.
	guesses map[string]map[string]time.Time
	// trials holds the trials in progress by the same digest.
	trials map[string]*trial
	// sessions holds the open sessions over the network by the id of their VM.
	sessions map[string]*session
	// readings counts the readings, so that a slow answer never replaces a newer one.
	readings int
	// nextTurn is when the next poll of a large host cluster may start.
	nextTurn time.Time
}

// New creates an empty pool. Polling stops with ctx or Close. parse reads the report of a validation. The polling goroutines call changed
// when the snapshot or the refusals of a guest cluster have changed; it must not block.
func New(ctx context.Context, c clock.Clock, parse func(report string) (*guest.Report, error), changed func(key string)) *Pool {
	all, stop := context.WithCancel(ctx)
	until := func(ctx context.Context) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancel(ctx)
		detach := context.AfterFunc(all, cancel)
		return ctx, func() {
			detach()
			cancel()
		}
	}
	p := &Pool{
		stop: stop, ended: ctx.Err, until: until, clock: c, parse: parse, changed: changed, digestKey: make([]byte, 32),
		subjects: map[string]*subject{}, pollers: map[Hosts]*poller{}, accountStates: map[string]accountState{}, trials: map[string]*trial{},
		guesses: map[string]map[string]time.Time{}, sessions: map[string]*session{},
	}
	_, _ = rand.Read(p.digestKey) // it never fails
	return p
}

// Set starts polling a guest cluster, or changes what is read. It does not wait for an answer. If there is more to read, or if a VM can be
// reached that could not be reached before, it does not wait for the next poll.
func (p *Pool) Set(key string, want Subject) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return
	}
	s, known := p.subjects[key]
	switch {
	case !known:
		s = &subject{key: key, ended: p.ended, members: map[string]*member{}, due: true}
		p.subjects[key] = s
	case s.want.Hosts != want.Hosts:
		p.leave(s)
		s.due = true
	default:
		s.due = s.due || asksMore(s.want, want) && s.mayReadEarly(p.clock.Now())
	}
	s.want = want
	s.keepMembers()
	p.keepPasswords(s)
	if !known {
		p.restore(s)
	}
	p.noteDown(s)
	s.due = s.due || s.reachesMore()
	p.join(s)
}

// earlyPerSecond limits the readings that new questions cause between polls. An answer can change the questions back and forth, such as while
// the caller has an old copy of the guest cluster.
const earlyPerSecond = 3

// mayReadEarly counts a reading before the next poll, and reports whether it is within the limit.
func (s *subject) mayReadEarly(now time.Time) bool {
	if now.Sub(s.earlySince) >= time.Second {
		s.earlySince, s.early = now, 0
	}
	s.early++
	return s.early <= earlyPerSecond
}

// asksMore reports whether there is something to read that was not read before.
func asksMore(was, is Subject) bool {
	return is.Forming && !was.Forming || was.Network != is.Network || !reflect.DeepEqual(was.Members, is.Members) || !reflect.DeepEqual(was.Questions, is.Questions)
}

// Forget stops polling a guest cluster. Requests in progress end by themselves, and their results are not reported.
func (p *Pool) Forget(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s, known := p.subjects[key]; known {
		p.leave(s)
		delete(p.subjects, key)
		p.Changes.Forget(key + "/")
	}
}

// Latest returns the latest snapshot of a guest cluster, or nil before any member was read.
func (p *Pool) Latest(key string) *guest.Snapshot {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s, known := p.subjects[key]; known {
		return s.latest
	}
	return nil
}

// Close stops the pool and waits until all requests have ended, which the timeouts of the hosts' agents guarantee. The callback changed
// must not call it.
func (p *Pool) Close() {
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	p.stop()
	p.running.Wait()
}

// goes starts a goroutine that Close waits for, unless the pool is closed. The caller holds the lock.
func (p *Pool) goes(f func()) {
	if !p.closed {
		p.running.Go(f)
	}
}

func (p *Pool) subject(key string) (*subject, error) {
	s, known := p.subjects[key]
	if !known {
		return nil, fmt.Errorf("%w: guest cluster %s is not polled", hostagent.Internal, key)
	}
	return s, nil
}

package hostpool

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
)

// countingPacer returns a pacer whose readings take a while, and are numbered by their starts.
func countingPacer(ctx context.Context, pause, takes time.Duration) (*pacer, *atomic.Int64) {
	started := &atomic.Int64{}
	return &pacer{
		clock: clock.RealClock{}, pause: func() time.Duration { return pause }, background: func(work func(context.Context)) { go work(ctx) },
		read: func(context.Context) int {
			no := started.Add(1)
			<-time.After(takes)
			return int(no)
		},
	}, started
}

func TestCallersShareReadingsThatStartAfterTheirCalls(t *testing.T) {
	for name, tc := range map[string]struct {
		pause, takes time.Duration
		readings     int64
	}{
		"without a pause":   {0, time.Second, 100},
		"with a pause":      {2 * time.Second, time.Second / 2, 5},
		"a host that hangs": {2 * time.Second, time.Minute, 5},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p, started := countingPacer(t.Context(), tc.pause, tc.takes)
				var callers sync.WaitGroup
				for range 100 {
					callers.Go(func() {
						before, began := started.Load(), time.Now()
						if no := p.take(t.Context()); int64(no) <= before {
							t.Errorf("a caller got reading %d, which began before its call", no)
						}
						if waited := time.Since(began); waited > tc.pause+tc.takes {
							t.Errorf("a caller waited %s", waited)
						}
					})
					<-time.After(71 * time.Millisecond)
				}
				callers.Wait()
				if got := started.Load(); got != tc.readings {
					t.Errorf("%d readings, want %d", got, tc.readings)
				}
			})
		})
	}
}

func TestHostsRestAfterASlowReading(t *testing.T) {
	for name, tc := range map[string]struct{ pause, takes, want time.Duration }{
		"a quick reading":      {2 * time.Second, time.Second / 10, 2 * time.Second},
		"a slow one":           {2 * time.Second, time.Second, 4 * time.Second},
		"a very slow one":      {2 * time.Second, 10 * time.Second, longestRest},
		"a small host cluster": {0, time.Second, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p, _ := countingPacer(t.Context(), tc.pause, tc.takes)
				p.take(t.Context())
				first := time.Now()
				p.take(t.Context())
				if got := time.Since(first); got != tc.want {
					t.Errorf("two readings were %s apart, want %s", got, tc.want)
				}
			})
		})
	}
}

func TestASlowHostGetsOneReadingAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, started := countingPacer(t.Context(), time.Second, time.Minute)
		p.oneAtATime = true
		var callers sync.WaitGroup
		for range 10 {
			callers.Go(func() { p.take(t.Context()) })
			<-time.After(3 * time.Second)
		}
		during := started.Load()
		callers.Wait()
		if all := started.Load(); during != 1 || all != 2 {
			t.Errorf("%d readings while the first one runs, and %d in all; want 1 and 2", during, all)
		}
	})
}

func TestACallerThatGivesUpDoesNotEndASharedReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := countingPacer(t.Context(), time.Second, 0)
		p.take(t.Context())
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		if first, second := p.take(ended), p.take(t.Context()); first != partial || second != 2 {
			t.Errorf("the callers got the readings %d and %d, want none and 2", first, second)
		}
	})
}

package hostpool

import (
	"testing"
	"time"
)

func TestALargeFleetStretchesAShortPollInterval(t *testing.T) {
	var fleet fleetSize
	fast, usual := &Cluster{fleet: &fleet, conf: Config{PollInterval: 2 * time.Second}}, &Cluster{fleet: &fleet, conf: Config{PollInterval: 30 * time.Second}}
	fleet.add(fast)
	fleet.add(usual)
	expect := func(when string, want time.Duration) {
		t.Helper()
		if got, other := fast.PollInterval(), usual.PollInterval(); got != want || other != 30*time.Second {
			t.Errorf("%s: the intervals are %s and %s, want %s and 30s", when, got, other, want)
		}
	}
	fleet.set(fast, 400)
	expect("with 100 guest clusters", 2*time.Second)
	fleet.set(usual, 3600)
	expect("with 900 more on other hosts", 20*time.Second)
	fleet.remove(usual)
	fleet.set(usual, 3600)
	expect("after a late answer of removed hosts", 2*time.Second)
}

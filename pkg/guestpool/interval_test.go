package guestpool

import (
	"strconv"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"
)

func TestALargeFleetStretchesAShortPollInterval(t *testing.T) {
	for _, tc := range []struct {
		guestClusters    int
		configured, want time.Duration
	}{
		{100, 2 * time.Second, 2 * time.Second},
		{1000, 2 * time.Second, 20 * time.Second},
		{1000, 30 * time.Second, 30 * time.Second},
	} {
		p := &Pool{subjects: map[string]*subject{}}
		for i := range tc.guestClusters {
			p.subjects[strconv.Itoa(i)] = &subject{want: Subject{PollInterval: tc.configured, Members: make([]Member, 2)}}
		}
		if got := (&poller{pool: p}).interval(); got != tc.want {
			t.Errorf("%d guest clusters with an interval of %s are polled every %s, want %s", tc.guestClusters, tc.configured, got, tc.want)
		}
	}
}

// namedHosts only tell host clusters apart.
type namedHosts struct {
	Hosts
	name string
}

func TestLargeHostClustersTakeTurns(t *testing.T) {
	now := clocktesting.NewFakeClock(time.Unix(0, 0))
	p := &Pool{clock: now, subjects: map[string]*subject{}}
	pollerWith := func(name string, members int) *poller {
		hosts := namedHosts{name: name}
		p.subjects[name] = &subject{want: Subject{Hosts: hosts, Members: make([]Member, members)}}
		return &poller{pool: p, hosts: hosts}
	}
	first, second, small := pollerWith("first", 400), pollerWith("second", 400), pollerWith("small", 20)
	if got, want := [3]time.Duration{first.takeTurn(), second.takeTurn(), small.takeTurn()}, [3]time.Duration{0, 3 * time.Second, 0}; got != want {
		t.Errorf("the polls wait for %v, want %v", got, want)
	}
	now.Step(3 * time.Second)
	if wait := second.takeTurn(); wait != 0 {
		t.Errorf("the second poll waits another %s", wait)
	}
}

package hostcluster

import (
	"testing"
	"time"
)

func TestOnlyAHostClusterWithManyUsersRests(t *testing.T) {
	now := time.Unix(0, 0)
	for users, want := range map[int]time.Duration{0: 0, 100: 0, 400: 300 * time.Millisecond, 4000: longestRest} {
		var r rests
		r.begin("rack1", users, now)
		if got, other := r.left("rack1", now), r.left("rack2", now); got != want || other != 0 {
			t.Errorf("with %d users, the rest takes %s, and %s for other hosts; want %s and 0s", users, got, other, want)
		}
		if got := r.left("rack1", now.Add(want)); got != 0 {
			t.Errorf("with %d users, %s are left after the rest", users, got)
		}
	}
}

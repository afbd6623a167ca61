package hostcluster

import (
	"sync"
	"time"
)

// A reconcile reads every object on the hosts, and every change of one of them asks for a reconcile. A rest that grows with the objects keeps
// that work from growing with their square. It is short enough to show a host's failure in time.
const (
	restPerUser      = time.Millisecond
	usersWithoutRest = 100
	longestRest      = 750 * time.Millisecond
)

// rests has until when each HostCluster rests, by its name.
type rests struct{ until sync.Map }

// begin starts the rest of a HostCluster with some users.
func (r *rests) begin(name string, users int, now time.Time) {
	if users > usersWithoutRest {
		r.until.Store(name, now.Add(min(longestRest, restPerUser*time.Duration(users-usersWithoutRest))))
	}
}

// left returns how long a HostCluster still rests, or 0.
func (r *rests) left(name string, now time.Time) time.Duration {
	stored, _ := r.until.Load(name)
	if until, ok := stored.(time.Time); ok && now.Before(until) {
		return until.Sub(now)
	}
	r.until.Delete(name)
	return 0
}

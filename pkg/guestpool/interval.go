package guestpool

import "time"

const (
	// slowest is the longest interval between polls.
	slowest = 10 * time.Minute
	// pollTimePerMember limits the polls of a manager, which would otherwise leave no time for steps in a large fleet with a short interval.
	// The default interval holds for 3,000 members.
	pollTimePerMember = 10 * time.Millisecond
	// manyMembers is from how many members a host cluster takes turns with other large ones.
	manyMembers = 100
)

// interval returns the shortest interval of the guest clusters, unless the pool has too many members for it.
func (po *poller) interval() time.Duration {
	po.pool.mu.Lock()
	defer po.pool.mu.Unlock()
	shortest, members := slowest, 0
	for _, s := range po.pool.subjects {
		members += len(s.want.Members)
		if every := s.want.PollInterval; s.want.Hosts == po.hosts && every > 0 && every < shortest {
			shortest = every
		}
	}
	return max(shortest, pollTimePerMember*time.Duration(members))
}

// takeTurn returns how long a poll must wait, or 0 if it starts now. Large host clusters take turns, because the questions and answers of a
// poll take more memory than all that is known about its members. The intervals then keep them apart.
func (po *poller) takeTurn() time.Duration {
	p := po.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	members := 0
	for _, s := range p.subjects {
		if s.want.Hosts == po.hosts {
			members += len(s.want.Members)
		}
	}
	if members < manyMembers {
		return 0
	}
	now := p.clock.Now()
	if now.Before(p.nextTurn) {
		return p.nextTurn.Sub(now)
	}
	// All turns together fill three quarters of the shortest interval.
	p.nextTurn = now.Add(pollTimePerMember * time.Duration(members) * 3 / 4)
	return 0
}

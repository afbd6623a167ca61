package guestpool

import (
	"context"
	"slices"
	"time"

	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hostagent"
)

// trial is an attempt with a domain account that was accepted before, but not since the last poll. Its password may have changed, and every
// attempt with the old one counts towards a lockout. So one request tries the account, and the others wait for the result.
type trial struct {
	digest string
	over   chan struct{}
}

const (
	// mostTrials limits how many trials a request waits for. If none of them gets an answer, the next poll tries again.
	mostTrials = 4
	// trialPatience is how long the others wait for a trial before another request tries the account.
	trialPatience = 10 * time.Second
)

// takeTurns decides which requests are sent now, and which ones wait for a trial. Members that refused their account before do not try it
// first, because they may have no connection to their domain. The caller holds the lock.
func (p *Pool) takeTurns(asks []*ask) {
	slices.SortStableFunc(asks, func(a, b *ask) int { return a.member.problems() - b.member.problems() })
	for _, a := range asks {
		a.after, a.trials = nil, nil
		uncertain := slices.DeleteFunc(p.accountsOf(a), func(as account) bool { return p.isProven(a, as) })
		for _, as := range uncertain {
			if t := p.trials[as.digest]; t != nil {
				a.after = t
			}
		}
		if a.after != nil {
			continue
		}
		for _, as := range uncertain {
			t := &trial{digest: as.digest, over: make(chan struct{})}
			p.trials[as.digest], a.trials = t, append(a.trials, t)
		}
	}
}

// problems counts the reasons why an attempt of the member may say nothing about its account.
func (m *member) problems() int {
	if m.hangs || m.slow {
		return 1 + len(m.refused)
	}
	return len(m.refused)
}

// accountsOf returns the domain accounts that a request uses.
func (p *Pool) accountsOf(a *ask) []account {
	var out []account
	if a.as.name == guest.DomainAccount {
		out = append(out, a.as)
	}
	if a.directory != nil {
		for _, l := range p.logons(a.reading.s, a.batch()) {
			if !slices.ContainsFunc(out, func(as account) bool { return as.digest == l.as.digest }) {
				out = append(out, l.as)
			}
		}
	}
	return out
}

// isProven reports whether an account was accepted since the last poll, or since the request was planned.
func (p *Pool) isProven(a *ask, as account) bool {
	s := p.accountStates[as.digest]
	return s.isRight() && (!s.accepted.Before(a.began) || p.clock.Since(s.accepted) < a.reading.s.want.PollInterval/2)
}

// endTrials ends the trials of a request. After a refusal, no other member uses the account for a while. The caller holds the lock.
func (p *Pool) endTrials(a *ask, err error) {
	for _, t := range a.trials {
		p.end(t)
		if s := p.accountStates[t.digest]; t.digest == a.as.digest && hostagent.ClassOf(err) == hostagent.Unauthenticated {
			s.suspect = true
			p.accountStates[t.digest] = s
		}
	}
}

func (p *Pool) end(t *trial) {
	if p.trials[t.digest] == t {
		delete(p.trials, t.digest)
		close(t.over)
	}
}

// abandon ends the trials of requests that were not sent or got no answer.
func (p *Pool) abandon(asks []*ask) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, a := range asks {
		p.endTrials(a, nil)
	}
}

// afterTrials waits for the trials of other requests, and returns the requests that may still be sent.
func (p *Pool) afterTrials(ctx context.Context, asks []*ask) []*ask {
	late := p.clock.After(trialPatience)
	for _, a := range asks {
		select {
		case <-a.after.over:
		case <-late:
			return p.released(asks)
		case <-ctx.Done():
			return nil
		}
	}
	return p.released(asks)
}

// released returns the requests whose account was not refused, and lets one of them try it if no trial has proven it.
func (p *Pool) released(asks []*ask) []*ask {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, a := range asks {
		p.end(a.after)
	}
	asks = slices.DeleteFunc(asks, func(a *ask) bool {
		return !p.isStillChosen(a) || a.directory != nil && p.mayLogOn(a.reading.s, a.batch()).refused
	})
	p.takeTurns(asks)
	return asks
}

// isStillChosen reports whether a request that has waited may still use its account.
func (p *Pool) isStillChosen(a *ask) bool {
	c := p.choose(a.reading.s, a.member, a.want)
	return c.ok && c.digest == a.as.digest
}

package guestpool

import (
	"context"
	"slices"
	"strings"
	"time"

	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
)

const (
	// followInterval is how often a guest cluster is read while the operator waits for it. followAtOnce limits how many of a host cluster
	// are read each time; they take turns.
	followInterval = 5 * time.Second
	followAtOnce   = 16
	// lossPause is the shortest time between two rounds for members that were lost.
	lossPause = time.Second
	// These limit how long a failover, a start of Windows and a validation are followed. What takes longer can wait for the polls.
	failoverFor   = time.Minute
	startFor      = 3 * time.Minute
	validationFor = 10 * time.Minute
)

// promptHosts are Hosts that may be asked between polls; hostpool.Cluster implements it.
type promptHosts interface {
	ReadsBetweenPolls() bool
	AwaitRestart(vmID string)
}

func readsBetweenPolls(hosts Hosts) bool {
	prompt, is := hosts.(promptHosts)
	return is && prompt.ReadsBetweenPolls()
}

// awaitRestart lets the hosts show the restart of a guest. Only then is it asked between polls, because StartDelay begins with that.
func awaitRestart(hosts Hosts, vmID string) {
	if prompt, is := hosts.(promptHosts); is {
		prompt.AwaitRestart(vmID)
	}
}

// noteLoss wakes the poller if a member can no longer be reached. The caller holds the lock.
func (po *poller) noteLoss(s *subject) {
	if readsBetweenPolls(po.hosts) && s.reachesLess() {
		select {
		case po.lost <- struct{}{}:
		default:
		}
	}
}

// reachesLess reports whether a VM cannot be reached now that could be reached at the last reading.
func (s *subject) reachesLess() bool {
	hosts := s.hosts()
	return s.hasMember(func(m *member, want Member) bool {
		return m.host != "" && wayTo(hosts, want, s.want.Network != nil).host == ""
	})
}

func (s *subject) hasMember(matches func(*member, Member) bool) bool {
	return slices.ContainsFunc(s.want.Members, func(want Member) bool {
		m := s.members[hyperv.Key(want.VMID)]
		return m != nil && matches(m, want)
	})
}

// follow reads guest clusters between polls: at once all that have lost a member, which share their batches, and at an interval those that
// the operator waits for.
func (po *poller) follow(ctx context.Context) {
	clock := po.pool.clock
	timer := clock.NewTimer(followInterval)
	defer func() { timer.Stop() }()
	lost, paused := po.lost, (<-chan time.Time)(nil)
	for {
		select {
		case <-ctx.Done():
			return
		case <-paused:
			lost = po.lost
		case <-lost:
			po.roundBetween(ctx, (*subject).reachesLess)
			lost, paused = nil, clock.After(lossPause)
		case <-timer.C():
			if awaited := po.awaited(); len(awaited) > 0 {
				po.roundBetween(ctx, func(s *subject) bool { return slices.Contains(awaited, s) })
			}
			timer = clock.NewTimer(followInterval)
		}
	}
}

// roundBetween reads the matching guest clusters, except in lanes that still process earlier questions. Polls do not wait for it.
func (po *poller) roundBetween(ctx context.Context, matches func(*subject) bool) {
	busy := po.busyIn(po.busy, po.busyBetween)
	po.round(ctx, po.busyBetween, func(s *subject) (*reading, bool) {
		return &reading{s: s, poll: true, between: true, busy: busy}, !s.due && matches(s)
	})
}

// awaited returns the guest clusters to read before the next poll, those with the oldest readings first.
func (po *poller) awaited() []*subject {
	if !readsBetweenPolls(po.hosts) {
		return nil
	}
	p := po.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.clock.Now()
	var awaited []*subject
	for _, s := range p.subjects {
		if s.want.Hosts == po.hosts && now.Sub(s.readAt) >= followInterval/2 && p.isAwaitedBetween(s, now) {
			awaited = append(awaited, s)
		}
	}
	slices.SortFunc(awaited, func(a, b *subject) int { return a.readAt.Compare(b.readAt) })
	return awaited[:min(len(awaited), followAtOnce)]
}

func (p *Pool) isAwaitedBetween(s *subject, now time.Time) bool {
	return s.timedOut || s.isValidating(now) || s.hasMember(func(m *member, want Member) bool {
		return s.isComingUp(m, want, now) || now.Sub(m.lostAt) < failoverFor && s.isFailingOver(m, want) && !p.awaitsCluster(s)
	})
}

func (s *subject) isValidating(now time.Time) bool {
	return s.want.Questions.Validation != nil && s.validation != nil && !s.validated() && now.Sub(s.validatingSince) < validationFor
}

// endTimeout lets the next reading come before the poll, once the request that follows a timeout has ended.
func (a *ask) endTimeout() {
	if s := a.reading.s; !a.holds.IsZero() && a.holds.Equal(a.member.awaitedUntil) && readsBetweenPolls(s.want.Hosts) {
		a.member.awaitedUntil, s.timedOut = time.Time{}, true
	}
}

// keepWhileAwaited shows what the members have said about themselves, if the next answer about the failover cluster may take minutes.
func (p *Pool) keepWhileAwaited(r *reading) {
	if r.asks[0].patient && p.isClusterSlow(r.s) && readsBetweenPolls(r.s.want.Hosts) {
		r.s.keepCluster()
	}
}

// isComingUp reports whether a member has started a short time ago, and has yet to answer, to complete its set-up or to be up as a node.
func (s *subject) isComingUp(m *member, want Member, now time.Time) bool {
	if m.starting || now.Before(m.connectsAt) || now.Sub(m.connectsAt) >= startFor || m.waitsForPoll(now) {
		return false
	}
	return !m.facts.Answered || m.facts.SettingUp || s.isJoining(m, want)
}

// isJoining reports whether a member is a node that the failover cluster has not reported as back since its start.
func (s *subject) isJoining(m *member, want Member) bool {
	node, isNode := s.knownNode(want)
	return isNode && (node.State == guest.NodeDown || node.State == guest.NodeJoining || m.downAt >= s.clusterNo)
}

// leavesToPoll reports whether a reading between polls does not ask a member that can be reached.
func (r *reading) leavesToPoll(m *member) bool {
	return r.between && m.host != "" && m.waitsForPoll(r.s.readAt)
}

// waitsForPoll reports whether a member is going down, hung, or refused an account, which more attempts could lock.
func (m *member) waitsForPoll(now time.Time) bool {
	return m.isGoingDown(now) || m.hangs || len(m.refused) > 0 || m.pause > 0 || m.facts.Class == hostagent.Unauthenticated
}

// isGoingDown reports whether a member was asked to restart, and the hosts have not shown that yet.
func (m *member) isGoingDown(now time.Time) bool {
	return now.Before(m.goesDown) && m.lostAt.Before(m.goesDown.Add(-goingDown))
}

// isFailingOver reports whether a member cannot be reached, and the failover cluster has not yet reported that its roles have moved.
func (s *subject) isFailingOver(m *member, want Member) bool {
	node, isNode := s.knownNode(want)
	return isNode && m.host == "" && (node.State == guest.NodeUp || slices.ContainsFunc(s.known.Groups, func(g guest.Group) bool {
		return g.State == "Pending" || strings.EqualFold(g.OwnerNode, node.Name)
	}))
}

// knownNode returns a member's node as the failover cluster last reported it.
func (s *subject) knownNode(want Member) (guest.Node, bool) {
	if s.known == nil {
		return guest.Node{}, false
	}
	return s.known.Node(s.nameOf(want))
}

package act

// Name identifies an act.
type Name string

// The acts.
const (
	Power      Name = "power"
	Move       Name = "move"
	Quarantine Name = "quarantine"
	Replace    Name = "replace"
	Leave      Name = "leave"
	Renumber   Name = "renumber"
	Restart    Name = "restart"
)

// Stage is how far an act is.
type Stage int

// The stages.
const (
	// Idle is an act that holds no other one up.
	Idle Stage = iota
	// Unfinished is one that has work left, but takes nothing from clients now.
	Unfinished
	// Turn is one that takes a member or a role from its clients now.
	Turn
)

// Claim is what the other acts know about an act.
type Claim struct {
	Stage Stage
	// Until says what ends the stage, such as "the restart of FILES-1 has ended".
	Until string
	// Stuck is whether the turn does not end without a person. It then holds up no act that waits only for turns, because that act may be the
	// way out: a stop ends the turn, and a member that does not return can be replaced. Package health still protects the other members.
	Stuck bool
	// Member has the turn. Avoided says why it must get no role, such as "is about to restart", or is empty.
	Member, Avoided string
}

// givesWay reports whether a claim holds up less than an earlier one.
func (c Claim) givesWay(before Claim) bool {
	return before.Stage == Turn && !before.Stuck && (c.Stage != Turn || c.Stuck)
}

// wait says that an act does not begin while another one is at least at a stage.
type wait struct {
	waiter, other Name
	from          Stage
	// unless is the standing of a member with which the waiter goes ahead. The other act may be waiting for just that member.
	unless standing
}

// standing is how little the others can rely on a member. Each one includes those before it.
type standing int

const (
	// unreliable is a member that cannot take over from another one, although it may still have clients.
	unreliable standing = iota + 1
	// idle is one that serves no one.
	idle
)

func standingOf(m Member) standing {
	switch {
	case m.IsIdle():
		return idle
	case !m.Serves():
		return unreliable
	default:
		return 0
	}
}

// waits is the table of who waits for whom. An act that has its turn never waits here, and the rows with Unfinished form no circle, so no two acts
// wait for each other.
//
// A move and the end of a quarantine wait for no act: people use them to resolve what holds another one up. A move is refused instead if its
// target is Avoided. The pairs that are missing need no wait either, for the reasons in the comments.
var waits = []wait{
	// A stop ends all unfinished work, and a member that leaves can stop anywhere.
	{waiter: Power, other: Move, from: Turn},     // The request would get no result.
	{waiter: Power, other: Replace, from: Turn},  // After the start, the old VM would run again.
	{waiter: Power, other: Renumber, from: Turn}, // The check of the member needs the others.
	{waiter: Power, other: Restart, from: Turn},  // The member may be applying changes.

	// A replacement repairs, so it does not wait for a stop that waits itself, or for the other members' restarts.
	{waiter: Replace, other: Move, from: Unfinished, unless: idle},        // The role may be on its way to the member.
	{waiter: Replace, other: Leave, from: Unfinished, unless: unreliable}, // Its roles would go to a member that leaves.
	{waiter: Replace, other: Leave, from: Turn, unless: idle},             // Two members would be away.
	{waiter: Replace, other: Renumber, from: Unfinished, unless: idle},    // The new VM would have other networks than some members.
	{waiter: Replace, other: Restart, from: Turn, unless: idle},           // Two members would be away.

	// The planner holds a removal while a role moves on request, and health while a member checks its new networks.
	{waiter: Leave, other: Replace, from: Turn},               // One node is evicted at a time.
	{waiter: Leave, other: Restart, from: Turn, unless: idle}, // Two members would be away.

	// New networks may be what ends an outage, so they wait only for turns.
	{waiter: Renumber, other: Move, from: Turn},    // The member may be getting the role.
	{waiter: Renumber, other: Replace, from: Turn}, // Two members would be away.
	{waiter: Renumber, other: Leave, from: Turn},   // The member may be getting the roles of the one that leaves.
	{waiter: Renumber, other: Restart, from: Turn}, // Two members would be away.

	// A restart is never urgent, and gives up a turn in which its member still runs.
	{waiter: Restart, other: Power, from: Unfinished},    // The stop restarts every member.
	{waiter: Restart, other: Move, from: Unfinished},     // Someone waits for the role.
	{waiter: Restart, other: Replace, from: Unfinished},  // The new VM needs the other members to join.
	{waiter: Restart, other: Leave, from: Unfinished},    // The roles would move twice.
	{waiter: Restart, other: Renumber, from: Unfinished}, // A member could come back on other networks than its roles.
}

// holds reports whether a claim of the other act holds the waiter up.
func (w wait) holds(c Claim, member standing) bool {
	return c.Stage >= w.from && (w.from != Turn || !c.Stuck) && (w.unless == 0 || member < w.unless)
}

// Awaits returns what must happen before an act begins, such as "the restart of FILES-1 has ended", or "".
func (v View) Awaits(waiter Name) string { return v.awaits(waiter, 0) }

// AwaitsWith is Awaits for an act that begins with one member.
func (v View) AwaitsWith(waiter Name, m Member) string { return v.awaits(waiter, standingOf(m)) }

func (v View) awaits(waiter Name, member standing) string {
	for _, w := range waits {
		if c := v.claims[w.other]; w.waiter == waiter && w.holds(c, member) {
			return c.Until
		}
	}
	return ""
}

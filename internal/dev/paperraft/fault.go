package paperraft

import (
	"fmt"
	"slices"
	"time"
)

// A Fault changes the network or the program for some time. It has no expected diagnosis: only the [Truth] says what it did.
type Fault struct {
	Effect Effect

	// At is its start. A fault whose nodes depend on the leader waits until there is one.
	At time.Duration
	// For is its duration; 0 means to the end. A stopped node then restarts with its term, vote and log.
	For time.Duration

	On Nodes // the nodes that have the fault, or the senders of the dropped messages
	To Nodes // the receivers of the dropped messages

	Types     []Type // of the dropped messages; nil means all
	OnlyFull  bool   // only appends with entries
	OnlyEmpty bool   // neither those nor their replies

	AdvancesNext bool // of IgnoreAcks: the next index still moves
}

// An Effect is what a fault does.
type Effect int

// The effects.
const (
	DropBeforeSend Effect = iota
	DropOnWire
	DropAfterReceive
	Kill     // the node logs nothing
	ShutDown // the node logs a stop line
	IgnoreAcks
	RejectAppends
	FreezeCommit
	CampaignEarly // the election timer fires once; nothing is broken
	Pause         // timers and messages wait until the node resumes
	Suspend       // so does the rest of the process, which logs nothing meanwhile
	HoldOnWire    // messages arrive after the fault, which must end, as TCP delivers them after a partition
)

func (e Effect) String() string {
	return [...]string{"dropped before the send", "dropped on the wire", "dropped after the receipt", "killed", "shut down",
		"ignoring acknowledgements", "rejecting appends", "never committing", "campaigning early", "paused", "suspended", "held on the wire"}[e]
}

func (e Effect) dropsMessages() bool { return e <= DropAfterReceive }

func (e Effect) stopsNodes() bool { return e == Kill || e == ShutDown }

// Nodes is a set of nodes, by their roles at the start of a fault. Followers are voters.
type Nodes int

// The sets of nodes.
const (
	All Nodes = iota
	TheLeader
	Followers
	Majority       // of the voters, without the leader
	OneFollower    // the first
	OtherFollowers // all but the first
	Learners
)

func (n Nodes) String() string {
	return [...]string{"all", "leader", "followers", "majority", "follower", "others", "learners"}[n]
}

// resolve returns those of the members that are in the set.
func (n Nodes) resolve(m *Members, leader NodeID) []NodeID {
	followers := without(m.Voters, leader)

	switch n {
	case All:
		return m.all()
	case Learners:
		return m.Learners
	case TheLeader:
		return []NodeID{leader}
	case Majority:
		return followers[:min(len(m.Voters)/2+1, len(followers))]
	case OneFollower:
		return followers[:min(1, len(followers))]
	case OtherFollowers:
		return followers[min(1, len(followers)):]
	}
	return followers
}

// String describes the fault for a failed test.
func (f Fault) String() string {
	what := f.On.String()
	if f.Effect.dropsMessages() || f.Effect == HoldOnWire {
		what = fmt.Sprintf("%v->%v", f.On, f.To)
	}
	if f.Types != nil {
		what += fmt.Sprint(" ", f.Types)
	}

	switch {
	case f.OnlyFull:
		what += " if full"
	case f.OnlyEmpty:
		what += " if empty"
	case f.AdvancesNext:
		what += " raising next but"
	}

	if f.For > 0 {
		return fmt.Sprintf("{%s %v at %v for %v}", what, f.Effect, f.At, f.For)
	}
	return fmt.Sprintf("{%s %v at %v}", what, f.Effect, f.At)
}

func (f Fault) isLasting() bool { return f.For == 0 && f.Effect != CampaignEarly }

// selects reports whether a message has the chosen type and entries.
func (f Fault) selects(m *Message) bool {
	isFull := len(m.Entries) > 0
	answersFull := m.Request != nil && len(m.Request.Entries) > 0
	isExempt := f.OnlyFull && !isFull || f.OnlyEmpty && (isFull || answersFull)
	return !isExempt && (f.Types == nil || slices.Contains(f.Types, m.Type))
}

// An activeFault is a fault in effect, with its nodes resolved.
type activeFault struct {
	Fault
	on, to []NodeID
	since  time.Duration
}

// inject starts a fault as soon as its nodes are known.
func (s *simulation) inject(f Fault) {
	if len(s.changes) > 0 {
		s.after(s.Heartbeat, func() { s.inject(f) })
		return
	}

	var leader NodeID
	if n := s.leader(); n != nil {
		leader = n.id
	} else if f.On != All || f.To != All {
		s.awaitingLeader = append(s.awaitingLeader, f)
		return
	}

	// A fault that had to wait still gets its whole time.
	s.End = max(s.End, s.Duration+s.now-f.At)

	s.activate(&activeFault{Fault: f, on: f.On.resolve(s.Members, leader), to: f.To.resolve(s.Members, leader)})
}

// activate starts a fault whose nodes are known, and schedules its end.
func (s *simulation) activate(a *activeFault) {
	f := a.Fault
	a.since = s.now
	s.active = append(s.active, a)
	s.Injections = append(s.Injections, Injection{At: s.now, On: a.on, To: a.to})
	for _, id := range a.on {
		switch n := s.node(id); {
		case !n.isUp:
		case f.Effect.stopsNodes():
			n.stop(f.Effect)
		case f.Effect == CampaignEarly:
			n.campaign()
		case f.Effect == Suspend:
			n.record(Record{Kind: Suspended})
		}
	}

	if f.For > 0 {
		s.after(f.For, func() { s.heal(a) })
	}
}

// heal ends a fault, and restarts the nodes that no other fault keeps down.
func (s *simulation) heal(a *activeFault) {
	s.active = slices.DeleteFunc(s.active, func(other *activeFault) bool { return other == a })

	for _, id := range a.on {
		n := s.node(id)
		if n.isUp && a.Effect == Suspend {
			n.record(Record{Kind: Resumed})
		}
		if !n.isUp && n.fault(Kill) == nil && n.fault(ShutDown) == nil {
			n.start()
		}
		n.resume()
	}
}

func (n *node) isPaused() bool { return n.fault(Pause) != nil || n.fault(Suspend) != nil }

// run does a piece of the node's work now, or when the node resumes.
func (n *node) run(work func()) {
	if n.isPaused() {
		n.deferred = append(n.deferred, work)
		return
	}
	n.do(work)
}

func (n *node) resume() {
	deferred := n.deferred
	n.deferred = nil
	for _, work := range deferred {
		n.run(work)
	}
}

// drops reports whether a fault with the given effect applies to m.
func (s *simulation) drops(effect Effect, m *Message) bool {
	return slices.ContainsFunc(s.active, func(a *activeFault) bool { return a.Effect == effect && a.appliesTo(m) })
}

func (a *activeFault) appliesTo(m *Message) bool {
	return slices.Contains(a.on, m.From) && slices.Contains(a.to, m.To) && a.selects(m)
}

// drawHold returns for how long a partition holds back a message that is sent now.
func (s *simulation) drawHold(m *Message) (hold time.Duration) {
	for _, a := range s.active {
		// Each connection retransmits on a timer of its own, so newer messages overtake the backlog unless they share one.
		if a.Effect == HoldOnWire && a.appliesTo(m) {
			hold = max(hold, a.since+a.For-s.now+s.upTo(s.Heartbeat))
		}
	}
	return hold
}

// fault returns a fault of the node that has the given effect, or nil.
func (n *node) fault(effect Effect) *activeFault {
	for _, a := range n.sim.active {
		if a.Effect == effect && slices.Contains(a.on, n.id) {
			return a
		}
	}
	return nil
}

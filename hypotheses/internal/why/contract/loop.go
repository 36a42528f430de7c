package contract

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

const (
	longSilence = 2 * time.Second // longer than the pauses of a loaded machine
	manyTurns   = 100             // of a loop

	// In election timeouts:
	overdue     = 3
	longOverdue = 10
)

type loopState struct {
	skipped     *batch   // the first Ready with writes that was not advanced
	intruder    *call    // the first call that changed the state during the open Ready
	waiting     moment   // the oldest call whose work no Ready has returned
	unpersisted []moment // asynchronous advances with writes
	persisted   uint64   // the number of the last Ready that is known to be durable
	clock       int      // of the cluster, at the last tick
	polls       uint64
	sites       map[*raftdiag.Location]int
	busiest     *call // at the most frequent site
}

var (
	advances = []calltrace.Op{calltrace.Advance, calltrace.AdvanceAppend, calltrace.AdvanceAsync}
	inputs   = []calltrace.Op{calltrace.Step, calltrace.Tick, calltrace.Propose, calltrace.ProposeConfChange, calltrace.Campaign,
		calltrace.ReadIndex, calltrace.TransferLeader}
)

func (n *node) holdsReady() bool { return n.ready != nil && n.ready.advanced == nil }

func (n *node) hasWork() bool { return n.holdsReady() || n.waiting.call != nil }

func (n *node) checkOrder(c *call) {
	// Another goroutine may tick while the loop is blocked, so a tick is progress only if no work waits.
	if c.Op == calltrace.Ready || c.Op == calltrace.Advance || c.Op == calltrace.Tick && !n.hasWork() {
		n.resumed = cmp.Or(n.resumed, c)
	}

	switch {
	case c.Op == calltrace.Ready:
		n.intruder = nil
		if n.holdsReady() && (n.ready.writesLog() || n.ready.HardState != nil) {
			n.skipped = cmp.Or(n.skipped, n.ready)
		}
	case slices.Contains(advances, c.Op):
		n.checkAdvance(c)
	case c.Op == calltrace.Persisted:
		n.notePersisted(c.Number)
	case !n.HasAccessors(): // etcd's raft allows calls while a Ready is open
	case n.holdsReady() && slices.Contains(inputs, c.Op) && c.State != nil && *c.State != n.state:
		n.intruder = cmp.Or(n.intruder, c)
	}

	if c.Op == calltrace.Tick {
		n.checkTickGap(pastTickGap, c.Time)
		n.clock = max(n.clock+1, n.cluster.clock)
		n.cluster.clock = n.clock
	}

	if c.State == nil {
		return
	}

	// A leader that takes no Ready is deposed before its work is overdue, and then takes one as a follower.
	if w := n.waiting; w.call != nil && n.state.Role == raftdiag.Leader && c.State.Role != raftdiag.Leader && n.timeoutsSince(w) > 0 &&
		!n.holdsReady() {
		n.deviate(noReady, hint, w.call, values{"took": phrase.CountOf(n.counts[calltrace.Tick]-w.ticks, "tick")}).because(c)
	}

	if c.Op == calltrace.Ready || c.State.Queued+c.State.Unstable == 0 {
		n.waiting = moment{}
	} else if n.waiting.call == nil {
		n.waiting = n.now(c)
	}

	polls := max(n.polls, c.Polls) // one line of has_ready stands for many calls
	n.sites[c.Site] += max(1, int(polls-n.polls))
	n.polls = polls
	if n.busiest == nil || n.busiest.Op == calltrace.New || n.sites[c.Site] > n.sites[n.busiest.Site] {
		n.busiest = c
	}
}

func (n *node) checkAdvance(c *call) {
	if n.holdsReady() && n.ready.Number == c.Number {
		n.noteAdvanced(c)
		if n.intruder != nil {
			// raft-rs forbids the call, but it has done harm only if advancing panics.
			n.deviate(callInsideReady, faultIf(c.Panic != "", latent), n.intruder,
				values{"call": asCall(method(n.intruder))}).because(n.ready.call, c)
		}
	}
	if c.Op != calltrace.AdvanceAsync {
		n.notePersisted(c.Number)
	}
}

func (n *node) noteAdvanced(c *call) {
	n.ready.advanced = c
	if n.ready.writesLog() && len(n.unpersisted) < mostBatches {
		n.unpersisted = append(n.unpersisted, n.now(c))
	}
}

func (n *node) notePersisted(number uint64) {
	if b := n.ready; b != nil && b.Number == number && b.HardState != nil {
		n.hardState = b
	}
	n.persisted = max(n.persisted, number)
	n.unpersisted = slices.DeleteFunc(n.unpersisted, func(m moment) bool { return m.Number <= number })
}

// checkTickGap also requires real time to pass, because a simulation ticks one node many times in a row.
func (n *node) checkTickGap(rule *libraryRule, until raftdiag.Stamp) {
	tick, missed := n.latest[calltrace.Tick], n.cluster.clock-n.clock
	// Timers drift. A gap counts once it spans the longest randomised election timeout, which is twice ElectionTick.
	if tick != nil && missed >= 2*n.ElectionTick && time.Duration(until-tick.Time) > time.Second/2 {
		n.deviate(rule, hint, tick, values{"took": phrase.Duration(time.Duration(until - tick.Time)), "ticks": missed})
	}
}

func (n *node) checkDrop(c *call) {
	n.polls, n.latest[c.Op] = max(n.polls, c.Polls), c
	if n.last == nil || n.panic != nil || n.Next != nil {
		return
	}
	// A failed assertion also drops nodes while it unwinds, but all of them, and between two Readys.
	if c.IsPanicking && (c.IsOutlived || n.holdsReady()) {
		n.deviate(loopPanicked, hint, n.last, nil).because(c)
	}
	n.checkTickGap(tickGap, c.Time)
}

func (n *node) checkPanic(c *call) {
	n.panic = c
	text, _, _ := strings.Cut(c.Panic, ", raft_id") // the logger's context
	switch {
	case c.Op == calltrace.New && strings.HasPrefix(text, "applied("):
		n.deviate(appliedRefused, fault, c, values{"applied": n.Applied, "error": text})
	case c.Op == calltrace.AdvanceApply && strings.HasPrefix(text, "applied("):
		n.deviate(applyOutOfRange, fault, c, values{"error": text})
	case strings.Contains(text, "need non-empty snapshot"):
		n.deviate(badSnapshot, fault, c, nil)
	default:
		n.deviate(libraryPanic, fault, c, values{"call": asCall(method(c)), "error": text})
	}
}

func (n *node) checkAdvances() {
	if b := n.skipped; b != nil {
		hasAdvanced := slices.ContainsFunc(advances, func(op calltrace.Op) bool { return n.counts[op] > 0 })
		// A program that advances its other Readys may go on working after it skips one.
		n.deviate(noAdvance, faultIf(n.panic != nil || !hasAdvanced, latent), n.locate(b, ""), values{"number": b.Number}).because(b.call)
	}
}

func (n *node) checkLoopEnd() {
	for _, op := range []calltrace.Op{calltrace.New, calltrace.ApplyConfChange, calltrace.Step,
		calltrace.Propose, calltrace.ProposeConfChange} {
		if c, rule := n.latest[op], callRefused; c != nil && c.Error != "" {
			if slices.Contains(inputs, op) { // routine without a leader, and after a removal
				rule = rule.inPast()
			}
			n.deviate(rule, hint, c, values{"call": asCall(method(c)), "error": c.Error})
		}
	}

	if !n.hasStarted() {
		return
	}

	// A program ends the loop of a node that was removed.
	if n.panic == nil && n.Next == nil && !n.isRemoved() {
		n.checkActivity()
	}

	if len(n.unpersisted) > 0 {
		m, isNeverCalled := n.unpersisted[0], n.persisted == 0
		// A disk may be slow, so a late notice is a fault only if the program has never given one.
		if isOverdue := n.timeoutsSince(m) >= overdue; isOverdue || isNeverCalled && n.panic != nil {
			n.deviate(noPersistNotice, faultIf(isNeverCalled && isOverdue, hint), m.call, values{"number": m.Number})
		}
	}

	reportsApplied := n.counts[calltrace.Advance]+n.counts[calltrace.AdvanceApply] > 0 || n.state.Applied > n.Creation.State.Applied
	if b := n.firstCommit; b != nil && !reportsApplied && n.timeoutsSince(b.moment) >= overdue {
		// The library needs the applied index to finish a membership change. Other writes commit without it.
		isNeeded := n.hasChanges || n.counts[calltrace.ProposeConfChange] > 0
		n.deviate(noAdvanceApply, faultIf(isNeeded, latent), cmp.Or(b.advanced, b.call), values{"applied": n.state.Applied})
	}
}

// checkActivity finds a loop that has stopped, or that runs without one of its calls.
func (n *node) checkActivity() {
	if n.checkOverdue() {
		return
	}

	switch w := n.waiting; {
	case n.holdsReady() && n.skipped == nil && (n.livedAfter(n.ready.call) > longSilence || n.timeoutsSince(n.ready.moment) >= longOverdue):
		n.deviate(readyHeld, hint, cmp.Or(n.ready.lastLook, n.ready.call),
			values{"number": n.ready.Number, "took": phrase.Duration(n.livedAfter(n.ready.call))})
	case n.holdsReady() && n.skipped == nil && n.cluster.clock-n.readyTaken.clock >= overdueTicks:
		// Tests fail faster than a loop becomes overdue.
		n.deviate(readyHeld.brief(), hint, cmp.Or(n.ready.lastLook, n.ready.call),
			values{"number": n.ready.Number, "took": phrase.Duration(n.livedAfter(n.ready.call))})
	case !n.HasAccessors() && n.counts[calltrace.Tick] == 0 && !n.hasWork(): // a loop in Go does not poll, so without ticks it is silent
	case n.livedAfter(n.last) > longSilence:
		n.deviate(loopStopped, hint, n.last, values{"took": phrase.Duration(n.livedAfter(n.last))})
	case w.call != nil && !n.holdsReady() && (n.timeoutsSince(w) >= overdue || n.livedAfter(w.call) > longSilence):
		n.deviate(noReady, faultIf(n.timeoutsSince(w) >= longOverdue, hint), w.call,
			values{"took": phrase.CountOf(n.counts[calltrace.Tick]-w.ticks, "tick")})
	case n.latest[calltrace.Drop] == nil && !slices.ContainsFunc(n.cluster.nodes, n.isOutlivedBy):
		n.checkTickGap(tickGap, n.End)
	}

	isBusy, lived := n.polls+uint64(n.counts[calltrace.Ready]) >= manyTurns, n.livedAfter(n.Creation)
	if n.counts[calltrace.Tick] == 0 && (isBusy || lived > firstElection) {
		// A test may elect its leader with campaign() and never tick.
		hasCampaigned := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool {
			// A bootstrap sets the first term without an election.
			return p.hasStarted() && (p.state.Term > cmp.Or(p.bootstrap, p.Creation).State.Term || p.state.Role != raftdiag.Follower)
		})

		inLoop := n.busiest
		if !n.HasAccessors() { // a loop in Go does not poll, so its most frequent call may be anywhere
			inLoop = cmp.Or(n.latest[calltrace.Ready], inLoop)
		}

		// A loop that spins makes many turns before its first tick is due.
		isProlonged := !hasCampaigned && lived > firstElection
		o := n.deviate(noTick, faultIf(isBusy && isProlonged, hint), inLoop, nil)
		if isProlonged {
			o.preventsCampaign(n)
		}
	}
}

// isOutlivedBy reports whether p ran on after the process of n had ended, so that n could not have kept up with its ticks.
func (n *node) isOutlivedBy(p *node) bool { return time.Duration(p.LastUse-n.End) > time.Second/2 }

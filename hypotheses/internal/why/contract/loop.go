package contract

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	longSilence = 2 * time.Second // longer than the pauses of a loaded machine
	manyTurns   = 100             // of a loop

	// In election timeouts:
	overdue     = 3
	longOverdue = 10
)

type loopState struct {
	abandoned       *batch   // the first Ready since the last advance whose messages were never read
	abandonedCount  int      // of such Readys
	skippedReadys   []*batch // with writes, followed by another Ready, and not advanced since; oldest first
	nestsReadys     bool     // it has advanced a Ready after a later one, as a synchronous transport does
	callInReady     *call    // the first call that changed the state during the open Ready
	pendingWork     moment   // the oldest call whose work no Ready has returned
	unpersisted     []moment // asynchronous advances with writes
	lastPersisted   uint64   // the number of the last Ready that is known to be durable
	clockAtLastTick int      // the cluster's
	polls           uint64
	callsBySite     map[*model.Location]int
	busiestCall     *call // at the most frequent site
	busiestCount    int   // of the calls there
}

var (
	advances = []calltrace.Op{calltrace.Advance, calltrace.AdvanceAppend, calltrace.AdvanceAsync}
	inputs   = []calltrace.Op{calltrace.Step, calltrace.Tick, calltrace.Propose, calltrace.ProposeConfChange, calltrace.Campaign,
		calltrace.ReadIndex, calltrace.TransferLeader}
)

func (n *node) holdsReady() bool { return n.lastReady != nil && n.lastReady.advancedBy == nil }

func (n *node) hasWork() bool { return n.holdsReady() || n.pendingWork.call != nil }

func (n *node) checkOrder(c *call) {
	// Another goroutine may tick while the loop is blocked, so a tick is progress only if no work waits.
	isProgress := c.Op == calltrace.Ready || c.Op == calltrace.Advance || c.Op == calltrace.Tick && !n.hasWork()
	if isProgress {
		n.resumedBy = cmp.Or(n.resumedBy, c)
	}

	switch {
	case c.Op == calltrace.Ready:
		n.callInReady = nil
		if n.holdsReady() {
			n.lastReady.followedAt = c.Time
		}
		if n.holdsReady() && (n.lastReady.writesLog() || n.lastReady.HardState != nil) {
			n.skippedReadys = append(n.skippedReadys[:min(len(n.skippedReadys), mostBatches)], n.lastReady)
		}
		if n.holdsReady() && n.HasAccessors() && n.lastReady.hasUnreadMessages() {
			n.abandoned = cmp.Or(n.abandoned, n.lastReady)
			n.abandonedCount++
		}
	case slices.Contains(advances, c.Op):
		n.abandoned = nil
		n.abandonedCount = 0
		n.checkAdvance(c)
	case c.Op == calltrace.Persisted:
		n.notePersisted(c.Number)
	case !n.HasAccessors(): // etcd's raft allows calls while a Ready is open
	case n.holdsReady() && slices.Contains(inputs, c.Op) && c.State != nil && *c.State != n.state:
		n.callInReady = cmp.Or(n.callInReady, c)
	}

	if c.Op == calltrace.Tick {
		n.checkTickGap(pastTickGap, c.Time)
		n.clockAtLastTick = max(n.clockAtLastTick+1, n.cluster.clock)
		n.cluster.clock = n.clockAtLastTick
	}

	if c.State != nil {
		n.checkPendingWork(c)
		n.countSite(c)
	}
}

// checkPendingWork follows the work that no Ready has returned, from a call that shows the state.
func (n *node) checkPendingWork(c *call) {
	// A leader that takes no Ready is deposed before its work is overdue, and then takes one as a follower.
	isDeposed := n.state.Role == model.Leader && c.State.Role != model.Leader
	if w := n.pendingWork; isDeposed && w.call != nil && n.timeoutsSince(w) > 0 && !n.holdsReady() {
		n.omit(noReady, hint, w.call, values{"took": n.sayTicksSince(w)}, n.lacks(w.call, c.Time)).because(c)
	}

	if c.Op == calltrace.Ready || c.State.Queued+c.State.Unstable == 0 {
		n.pendingWork = moment{}
	} else if n.pendingWork.call == nil {
		n.pendingWork = n.now(c)
	}
}

// countSite finds the line that makes the most calls, which is presumably in the loop.
func (n *node) countSite(c *call) {
	polls := max(n.polls, c.Polls) // one line of has_ready stands for many calls
	count := n.callsBySite[c.Site] + max(1, int(polls-n.polls))
	n.callsBySite[c.Site], n.polls = count, polls

	isFirst := n.busiestCall == nil || n.busiestCall.Op == calltrace.New
	if isFirst || count > n.busiestCount && c.Site != n.busiestCall.Site {
		n.busiestCall = c
	}
	if c.Site == n.busiestCall.Site {
		n.busiestCount = count
	}
}

func (n *node) checkAdvance(c *call) {
	if !n.HasAccessors() && n.lastReady != nil && 0 < c.Number && c.Number < n.lastReady.Number {
		n.nestsReadys = true
		n.skippedReadys = slices.DeleteFunc(n.skippedReadys, func(b *batch) bool { return b.Number == c.Number })
	}

	if n.holdsReady() && n.lastReady.Number == c.Number {
		n.noteAdvanced(c)
		if n.callInReady != nil {
			// raft-rs forbids the call, but it has done harm only if advancing panics.
			n.deviate(callInsideReady, faultIf(c.Panic != "", latent), n.callInReady,
				values{"call": asCall(method(n.callInReady))}).because(n.lastReady.call, c)
		}
	}
	if c.Op != calltrace.AdvanceAsync {
		n.notePersisted(c.Number)
	}
}

func (n *node) noteAdvanced(c *call) {
	n.lastReady.advancedBy = c
	if n.lastReady.writesLog() && len(n.unpersisted) < mostBatches {
		n.unpersisted = append(n.unpersisted, n.now(c))
	}
}

func (n *node) notePersisted(number uint64) {
	if b := n.lastReady; b != nil && b.Number == number && b.HardState != nil {
		n.savedHardStateReady = b
	}
	n.lastPersisted = max(n.lastPersisted, number)
	n.unpersisted = slices.DeleteFunc(n.unpersisted, func(m moment) bool { return m.Number <= number })
}

// checkTickGap also requires real time to pass, because a simulation ticks one node many times in a row.
func (n *node) checkTickGap(rule *libraryRule, until model.Stamp) {
	tick := n.lastCallOf[calltrace.Tick]
	if tick == nil {
		return
	}

	// Timers drift. A gap counts once it spans the longest randomised election timeout, which is twice ElectionTick.
	missed := n.cluster.clock - n.clockAtLastTick
	gap := time.Duration(until - tick.Time)
	if missed >= 2*n.ElectionTick && gap > time.Second/2 {
		n.omit(rule, hint, tick, values{"took": say.SinceCall(tick, until), "ticks": say.Count(missed)}, n.lacks(tick, until))
	}
}

func (n *node) checkDrop(c *call) {
	n.polls = max(n.polls, c.Polls)
	n.lastCallOf[c.Op] = c
	if n.lastCall == nil || n.panic != nil || n.Next != nil {
		return
	}
	// A failed assertion also drops nodes while it unwinds, but all of them, and between two Readys.
	if c.IsPanicking && (c.IsOutlived || n.holdsReady()) {
		n.deviate(loopPanicked, hint, n.lastCall, nil).because(c)
	}
	n.checkTickGap(tickGap, c.Time)
}

func (n *node) checkPanic(c *call) {
	n.panic = c
	text, _, _ := strings.Cut(c.Panic, ", raft_id") // the logger's context
	switch {
	case c.Op == calltrace.New && strings.HasPrefix(text, "applied("):
		n.deviate(appliedRefused, fault, c, values{"applied": say.Recorded(c, n.Applied), "error": say.RecordedError(c, text)})
	case c.Op == calltrace.AdvanceApply && strings.HasPrefix(text, "applied("):
		n.deviate(applyOutOfRange, fault, c, values{"error": say.RecordedError(c, text)})
	case strings.Contains(text, "need non-empty snapshot"):
		n.deviate(badSnapshot, fault, c, nil)
	default:
		n.deviate(libraryPanic, fault, c, values{"call": asCall(method(c)), "error": say.RecordedError(c, text)})
	}
}

func (b *batch) hasUnreadMessages() bool {
	return slices.ContainsFunc(messageParts, func(p calltrace.Part) bool { return len(b.MessagesOf(p)) > 0 && b.accessOf(p) == nil })
}

func (n *node) checkAdvances() {
	hasAdvanced := slices.ContainsFunc(advances, n.hasCalled)

	// Raft repeats a lost message, but that is no use if a loop that used to work abandons every Ready up to the end.
	if b := n.abandoned; n.abandonedCount >= manyLost && hasAdvanced && len(n.skippedReadys) == 0 {
		n.reportSkipped(b, fault)
	}

	// A panic unwinds the calls that would have advanced the outer Readys.
	isInterrupted := n.nestsReadys && slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.panic != nil })
	if len(n.skippedReadys) > 0 && !isInterrupted {
		// A program that advances its other Readys may go on working after it skips one.
		n.reportSkipped(n.skippedReadys[0], faultIf(n.panic != nil || !hasAdvanced, latent))
	}
}

// reportSkipped takes a Ready that was not advanced before the next.
func (n *node) reportSkipped(b *batch, l level) {
	n.omit(noAdvance, l, n.locate(b, ""), values{"number": b.sayNumber()}, n.lacks(b.call, b.followedAt)).because(b.call)
}

func (n *node) checkLoopEnd() {
	n.checkErrors()
	if !n.hasStarted() {
		return
	}

	// A program ends the loop of a node that was removed.
	shouldRun := n.panic == nil && n.Next == nil && !n.isRemoved()
	if shouldRun && !n.checkOverdue() {
		n.checkActivity()
		n.checkNeverTicked()
	}

	n.checkPersistNotice()
	n.checkAppliedNotice()
}

// checkErrors reports each kind of call whose last one failed.
func (n *node) checkErrors() {
	fallible := []calltrace.Op{calltrace.New, calltrace.ApplyConfChange, calltrace.Step, calltrace.Propose, calltrace.ProposeConfChange}
	for _, op := range fallible {
		c := n.lastCallOf[op]
		if c == nil || c.Error == "" {
			continue
		}

		rule := callRefused
		if slices.Contains(inputs, op) { // routine without a leader, and after a removal
			rule = rule.inPast()
		}
		n.deviate(rule, hint, c, values{"call": asCall(method(c)), "error": say.RecordedError(c, c.Error)})
	}
}

// checkPersistNotice finds an asynchronous write that is never reported as durable.
func (n *node) checkPersistNotice() {
	if len(n.unpersisted) == 0 {
		return
	}

	oldest := n.unpersisted[0]
	isOverdue := n.timeoutsSince(oldest) >= overdue
	isNeverCalled := n.lastPersisted == 0

	// A disk may be slow, so a late notice is a fault only if the program has never given one.
	if isOverdue || isNeverCalled && n.panic != nil {
		n.omit(noPersistNotice, faultIf(isNeverCalled && isOverdue, hint), oldest.call, values{"number": oldest.sayNumber()},
			n.lacks(oldest.call, n.End))
	}
}

// checkAppliedNotice finds a program that gets committed entries, and never reports one as applied.
func (n *node) checkAppliedNotice() {
	b := n.firstCommitBatch
	reportsApplied := n.hasCalled(calltrace.Advance) || n.hasCalled(calltrace.AdvanceApply) || n.state.Applied > n.Creation.State.Applied
	if b == nil || reportsApplied || n.timeoutsSince(b.moment) < overdue {
		return
	}

	// The library needs the applied index to finish a membership change. Other writes commit without it.
	isNeeded := n.hasChanges || n.hasCalled(calltrace.ProposeConfChange)
	at := cmp.Or(b.advancedBy, b.call)
	n.omit(noAdvanceApply, faultIf(isNeeded, latent), at, values{"applied": say.Recorded(at, n.state.Applied)},
		n.lacks(b.call, n.lastCall.Time))
}

// checkActivity finds a loop that has stopped, or that runs without one of its calls.
func (n *node) checkActivity() {
	if n.holdsReady() && len(n.skippedReadys) == 0 && n.checkHeldReady() {
		return
	}

	switch w := n.pendingWork; {
	case !n.HasAccessors() && n.ticks == 0 && !n.hasWork():
		// A loop in Go does not poll, so without ticks it is silent.
	case n.livedAfter(n.lastCall) > longSilence:
		n.omit(loopStopped, hint, n.lastCall, values{"took": say.SinceCall(n.lastCall, n.End)}, n.lacks(n.lastCall, n.End))
	case w.call != nil && !n.holdsReady() && (n.timeoutsSince(w) >= overdue || n.livedAfter(w.call) > longSilence):
		n.omit(noReady, faultIf(n.timeoutsSince(w) >= longOverdue, hint), w.call, values{"took": n.sayTicksSince(w)}, n.lacks(w.call, n.End))
	case n.lastCallOf[calltrace.Drop] == nil && !slices.ContainsFunc(n.cluster.nodes, n.isOutlivedBy):
		n.checkTickGap(tickGap, n.End)
	}
}

// checkHeldReady records a deviation, and returns true, if the open Ready should have been advanced by now.
func (n *node) checkHeldReady() bool {
	b := n.lastReady
	held := n.livedAfter(b.call)

	rule := readyHeld
	switch {
	case held > longSilence || n.timeoutsSince(b.moment) >= longOverdue:
	case held < overdueTime && n.Shortfall() > 0: // its peers have ticked after its file or its process ended
		return false
	case n.cluster.clock-n.readyTaken.clock >= overdueTicks:
		rule = rule.brief() // tests fail faster than a loop becomes overdue
	default:
		return false
	}

	n.omit(rule, hint, cmp.Or(b.lastAccess, b.call), values{"number": b.sayNumber(), "took": say.SinceCall(b.call, n.End)},
		n.lacks(b.call, n.End))
	return true
}

func (n *node) checkNeverTicked() {
	isBusy := n.polls+uint64(n.readys) >= manyTurns
	isTickDue := n.livedAfter(n.Creation) > firstElection
	if n.ticks > 0 || !isBusy && !isTickDue {
		return
	}

	// A test may elect its leader with campaign() and never tick.
	hasCampaigned := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool {
		// A bootstrap sets the first term without an election.
		return p.hasStarted() && (p.state.Term > cmp.Or(p.bootstrap, p.Creation).State.Term || p.state.Role != model.Follower)
	})

	inLoop := n.busiestCall
	if !n.HasAccessors() { // a loop in Go does not poll, so its most frequent call may be anywhere
		inLoop = cmp.Or(n.lastCallOf[calltrace.Ready], inLoop)
	}

	// A loop that spins makes many turns before its first tick is due.
	isProlonged := !hasCampaigned && isTickDue
	o := n.omit(noTick, faultIf(isBusy && isProlonged, hint), inLoop, nil, n.lacks(n.Creation, n.End))
	if isProlonged {
		o.preventsCampaign(n)
	}
}

// isOutlivedBy reports whether p ran on after the process of n had ended, so that n could not have kept up with its ticks.
func (n *node) isOutlivedBy(p *node) bool { return time.Duration(p.LastUse-n.End) > time.Second/2 }

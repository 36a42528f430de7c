package replay

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// A savedState is what a node has on stable storage.
type savedState struct {
	termAndVote
	tip entry
}

// A promise is a term or an entry that a node has acknowledged to a peer.
type promise struct {
	entry
	at line
}

// promise notes that a peer has received the message m from n. A message that never arrives is not binding: a test harness
// discards the responses of a node whose storage it has already copied for a restart.
func (n *node) promise(m *message) {
	if !m.at.OK() || m.at.step < n.bootLine.step {
		return
	}
	if m.leader != nil { // its vote for itself has counted
		n.voteIn(m.term).isDelivered = true
	}

	q := m.request
	// A refusal promises nothing, and a guessed pairing must not prove a broken promise.
	if q == nil || q.isRefused || q.isGuessed {
		return
	}
	if q.term > n.promisedTerm.term {
		n.promisedTerm = promise{entry{term: q.term}, m.at}
	}

	switch {
	case q.kind == model.MsgVote:
		n.voteIn(q.term).isDelivered = true
	// A later leader may replace an acknowledged entry (section 5.3), which ends the promise of it.
	case q.kind == model.MsgApp && (q.end > n.promisedEntry.index || !n.log.holds(n.promisedEntry.entry)):
		n.promisedEntry = promise{q.source().at(q.end), m.at}
	}
}

func (r *replay) saveTermAndVote(n *node, e *model.Event) {
	if !r.tracesMemory() {
		r.setTermAndVote(n, e)
	}
	n.saved.termAndVote = r.readTermAndVote(e)
	n.unsavedTerm = nil
	n.unsavedVote = nil
}

func (r *replay) saveLog(n *node, e *model.Event) {
	tip := entry{max(e.Index, e.Last), termIf(e, model.HasTerm, e.Term)}
	switch {
	case r.tracesMemory():
	case e.Has(model.HasLast):
		r.observeLog(n, tip)
	case !n.log.holds(tip) && !r.storePending(n, tip): // the line does not say that the log ends there
		n.logAt = r.line
		r.setLog(n, r.likeliestLog(n, tip), nil)
	}
	n.saved.tip = tip
	n.unsavedLog = nil
}

// unappended returns the deviation, if any, by which the model's log may be ahead of the real one.
// Where only saves are traced, an entry that was not saved may not have been appended either.
func (r *replay) unappended(n *node) *deviation {
	if r.tracesMemory() {
		return nil
	}
	return n.unsavedLog
}

// An unsaved change is harmless until a restart loses it.

func (r *replay) checkTermSaved(n *node) {
	if n.saved.term >= n.term || n.unsavedTerm != nil || !r.covers(rules.CoversSaves) {
		return
	}
	// The line of a save may follow that of the response, as it does when a handler defers the save.
	if !n.logsSoon(model.HardStateSaved, func(e model.Event) bool { return e.Term >= n.term }) {
		n.unsavedTerm = r.deviate(n, rules.TermNotSaved, deviation{also: n.handler, because: n.saved.at, site: r.assignment(n.shownState.at),
			seemsHarmless: true})
	}
}

func (r *replay) checkVoteSaved(n *node, handler rules.Part) {
	// A node that has saved a later term can never vote in this one again.
	hasVote := func(s termAndVote) bool { return s.term > n.term || s.term == n.term && s.vote != 0 }
	if hasVote(n.saved.termAndVote) || n.unsavedVote != nil || !r.covers(rules.CoversSaves) {
		return
	}
	if !n.logsSoon(model.HardStateSaved, func(e model.Event) bool { return hasVote(r.readTermAndVote(&e)) }) {
		n.unsavedVote = r.deviate(n, rules.VoteNotSaved, deviation{also: handler, because: n.saved.at, site: r.assignment(n.shownState.at),
			seemsHarmless: true})
	}
}

func (r *replay) checkLogSaved(n *node, handler rules.Part) {
	if n.log.endsAt(n.saved.tip) || n.unsavedLog != nil || !r.covers(rules.CoversSaves|rules.CoversLog) {
		return
	}
	if !n.logsSoon(model.Appended, func(e model.Event) bool { return e.Last >= n.log.last }) {
		n.unsavedLog = r.deviate(n, rules.LogNotSaved, deviation{also: handler, got: n.log.tip(), because: n.logAt, site: r.assignment(n.logAt),
			damage: span{n.applied + 1, n.log.last}, seemsHarmless: true})
	}
}

// assignment returns a line about the state if it locates an assignment, and not a save.
func (r *replay) assignment(at line) line {
	if r.tracesMemory() {
		return at
	}
	return line{}
}

func (r *replay) stop(n *node) {
	r.abandonObligations(n)
	n.isUp = false
}

// boot starts a process, which must come back with the state that it had.
func (r *replay) boot(n *node, e *model.Event) {
	r.stop(n)

	before := n.flaws
	log := r.readBootLog(n, e)
	state := r.readTermAndVote(e)
	if !e.Has(model.HasTerm) {
		state.term = n.term
	}
	n.process = process{isUp: true, seq: e.Trace.Seq, shownState: state, restoredSnapshot: max(e.Snapshot, e.Applied)}

	switch {
	case n.starts > 0:
		r.checkLogRestored(n, log, before)
		r.checkTermRestored(n, e, before)
	case !e.Has(model.HasLast) && state.term > 0:
		// It has run before and does not say where its log ends, so any index may be committed.
		n.inheritedLast = mostIndex
	default:
		n.inheritedLast = log.last
	}

	// From here on, the model believes the trace.
	n.term = state.term
	n.log, n.shownLog = log, log
	n.logAt = r.line
	n.saved = savedState{state, log.tip()}
	n.promisedTerm.term = min(n.promisedTerm.term, state.term)

	n.starts++
	n.bootedAt = r.now
	n.bootLine = r.line

	r.restoreVote(n, state)
	if e.Config != nil && len(e.Config.Voters) > 0 {
		n.config = e.Config
	}
	r.resetTimer(n, nil)
}

// restoreVote takes the vote with which n starts, unless the trace has shown it being cast.
func (r *replay) restoreVote(n *node, state termAndVote) {
	v := n.voteIn(state.term)
	i := slices.IndexFunc(r.nodes, func(candidate *node) bool { return candidate.id == state.vote })
	if i < 0 || v.candidate != nil || state.term == 0 {
		return
	}

	v.candidate = r.nodes[i]
	v.at = r.line
	v.isRestored = true
}

// readBootLog returns the log that a node starts with. The term of its last entry is on a line of its own.
func (r *replay) readBootLog(n *node, e *model.Event) termLog {
	if !e.Has(model.HasLast) {
		return termLog{}.upTo(n.log.last)
	}

	tip := n.log.at(e.Last)
	if n.saved.tip.index == e.Last {
		tip = n.saved.tip
	}

	for _, next := range n.ahead(n.pos + 1) {
		if next.Kind == model.Appended && next.Last == e.Last {
			tip.term = termIf(&next, model.HasTerm, next.Term)
		}
		break
	}
	return r.likeliestLog(n, tip)
}

func (r *replay) checkLogRestored(n *node, log termLog, before flaws) {
	if n.log.endsAt(log.tip()) {
		return
	}

	acknowledged := n.promisedEntry
	// A crash may lose entries whose acknowledgement no leader has received.
	isBroken := n.log.holds(acknowledged.entry) && !log.holds(acknowledged.entry)
	d := deviation{got: log.tip(), want: n.log.tip(), because: n.logAt, cause: before.unsavedLog,
		damage: span{n.log.fork(log), max(n.log.last, log.last) + 1}}
	if isBroken {
		d.because, d.violation = acknowledged.at, provenIfComplete
	}
	r.deviate(n, rules.LogLost, d)
}

func (r *replay) checkTermRestored(n *node, e *model.Event, before flaws) {
	state := n.shownState
	v := n.voteIn(n.shownState.term)
	switch {
	case state.term < n.term:
		d := deviation{got: entry{term: state.term}, want: entry{term: n.term}, because: n.saved.at,
			cause: cmp.Or(before.unsavedTerm, before.unsavedVote)}
		// An empty state may have been traced before the real one was loaded.
		mayBeEarly := state.term == 0 && e.Last == 0 && !r.tracesMemory()
		if promised := n.promisedTerm; state.term < promised.term && (!mayBeEarly || n.actsBelow(promised.term)) {
			d.because, d.violation = promised.at, proven
		}
		n.forgotten = r.deviate(n, rules.TermForgotten, d)
	case v.candidate != nil && state.vote == 0:
		// A crash may lose a vote that no candidate received, and cannot lose one that was not in votedFor.
		isHeld := v.clearedBy == "" && (v.candidate != n || v.isOwnShown)
		n.forgotten = r.deviate(n, rules.VoteForgotten, deviation{rival: v.candidate, because: v.at, cause: before.unsavedVote,
			violation: proven.onlyIf(v.isDelivered && isHeld), seemsHarmless: !isHeld})
	}
}

// actsBelow reports whether the first action of a new process shows that it started below the term t.
func (n *node) actsBelow(t term) bool {
	for _, e := range n.ahead(n.pos + 1) {
		if e.Kind == model.Sent {
			return e.Term < t || e.Term == t && e.Type == model.MsgVote
		}
	}
	return false
}

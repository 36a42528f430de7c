package instrument

import (
	"cmp"
	"fmt"
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// termAndVote follows the event format, which has "0" for no vote and omits a vote for node 0.
func (r *run) termAndVote(s *probe.State) string {
	term := fmt.Sprintf(`,"term":%d`, max(s[probe.SlotTerm], 0))

	// Nobody votes in term 0, so a votedFor that still has its zero value is no vote for node 0.
	vote := r.names[s[probe.SlotVote]]
	if s[probe.SlotTerm] == 0 {
		vote = ""
	}

	if vote == "0" || !r.covers("vote") {
		return term
	}
	return fmt.Sprintf(`%s,"vote":%q`, term, cmp.Or(vote, "0"))
}

// section returns the assignments and saves from records[0] to the end of its critical section. Without the lock, that is
// those that follow it directly.
func section(records []*record) (steps []*record) {
	isLocked := records[0].what == probe.Assigned && records[0].holdsLock()
	for _, e := range records {
		switch {
		case e.what == probe.Unlocked, e.what == probe.Locked, e.time-records[0].time > maxSchedulingDelay && !isLocked:
			return steps
		case e.what == probe.Assigned:
			steps = append(steps, e)
		case e.what == probe.Saved:
			steps = append(steps, e)
			if !isLocked {
				return steps
			}
		case !isLocked && (e.what == probe.Answered || e.what == probe.Proposed):
			return steps
		}
	}
	return steps
}

// step shortens a section of a node without a lock, whose event loop may take many steps in a row. A step ends before the next
// request, before the term or the role changes a second time, and before a new leader changes either.
func step(before *probe.State, records []*record) []*record {
	const once = termMask | 1<<probe.SlotRole

	steps := section(records)
	if records[0].what == probe.Assigned && records[0].holdsLock() {
		return steps
	}

	seen := 0 // the slots that have changed
	for i, e := range records {
		if e.position > steps[len(steps)-1].position {
			break
		}

		mask := changed(before, e.state) & once
		hasWon := seen&(1<<probe.SlotRole) != 0 && roles[before[probe.SlotRole]] == "Leader"
		if e.what == probe.Entered || e.what == probe.Proposing || mask&seen != 0 || hasWon && mask != 0 {
			return section(records[:i])
		}

		before = e.state
		seen |= mask
	}
	return steps
}

// A stateWriter adds the events for the changes of one node's state.
type stateWriter struct {
	*run
	node   *incarnation
	before *probe.State // the next record

	// What the trace has said so far.
	termAndVoteText string
	log             logEnd
	commit          int64
	signedCommit    string // see signedField
	progress        map[progressKey]progress
	saved           probe.State
	savedLog        logEnd
}

// A logEnd is the last entry of a log. Its term is 0 if the state does not have it.
type logEnd struct{ index, term int64 }

func (r *run) logEndAt(e *record) logEnd {
	index, term := r.lastEntry(e)
	return logEnd{index, term}
}

// isStill reports whether the log has not changed since before. A compaction may take the last term with it.
func (l logEnd) isStill(before logEnd) bool {
	return l.index == before.index && (l.term == before.term || l.term == 0)
}

// A progressKey has the term, because a new leader may replace the whole slices.
type progressKey struct{ term, peer int64 }

type progress struct {
	next, match             uint64
	signedNext, signedMatch string // see signedField
}

func (r *run) addState(n *incarnation) {
	w := stateWriter{
		run:             r,
		node:            n,
		before:          n.boot.state,
		termAndVoteText: r.termAndVote(n.boot.state),
		log:             r.logEndAt(n.boot),
		progress:        map[progressKey]progress{},
		saved:           *n.boot.state,
		savedLog:        r.logEndAt(n.boot),
	}
	w.addCommit(n.boot, nil)

	done := 0 // the position at which the last section ended
	for i, e := range n.records {
		if e.what == probe.Progressed {
			w.addProgress(e, n.records[i+1:])
		} else if e.position > done && (e.what == probe.Assigned || e.what == probe.Saved) {
			steps := section(n.records[i:])
			if r.program.isUntagged {
				steps = step(w.before, n.records[i:])
			}
			w.addSection(steps)
			done = steps[len(steps)-1].position
		}
	}
}

// addSection adds the net change of the log, because its states between a truncation and an append, or between a compaction
// and the new offset, mean nothing.
func (w *stateWriter) addSection(steps []*record) {
	final := steps[len(steps)-1]
	roleSite := 0 // of a change of role that is not written yet

	for i, e := range steps {
		mask := changed(w.before, e.state)
		if mask&logMask != 0 {
			w.addLog(e, final)
		}
		if mask&(termMask|voteMask) != 0 {
			w.addVote(steps[i:], mask)
		}
		if mask&(1<<probe.SlotRole) != 0 {
			roleSite = e.site
		}

		// A role belongs to the term that the same section sets later.
		role := roles[e.state[probe.SlotRole]]
		if roleSite != 0 && changed(e.state, final.state)&termMask == 0 {
			if role != "" && w.covers("role") {
				e.emit(w.node, roleSite, "role", `,"role":%q,"term":%d`, role, max(e.state[probe.SlotTerm], 0))
			}
			roleSite = 0
		}

		isSettled := changed(e.state, final.state)&logMask == 0
		if mask&commitMask != 0 {
			w.addCommitIn(steps[i:], isSettled)
		}
		if e.what == probe.Saved && w.covers("persist") {
			isLastSave := !slices.ContainsFunc(steps[i+1:], func(o *record) bool { return o.what == probe.Saved })
			w.addSave(e, isSettled || isLastSave)
		}
		w.before = e.state
	}
}

func (w *stateWriter) addLog(e, final *record) {
	if end := w.logEndAt(final); !end.isStill(w.log) && w.covers("log") {
		w.log = end
		e.emit(w.node, e.site, "log", `,"last":%d%s`, end.index, optional("log_term", end.term))
	}
}

// addVote joins a new term with the assignment to the vote that goes with it.
func (w *stateWriter) addVote(steps []*record, mask int) {
	const both = termMask | voteMask

	e, state := steps[0], steps[0].state
	if i := slices.IndexFunc(steps, func(o *record) bool { return changed(state, o.state)&both != 0 }); i > 0 {
		// Programs assign the two in either order. The state in between would show a vote in the wrong term.
		switch next := changed(state, steps[i].state) & both; {
		case mask&both == voteMask && next == termMask:
			return
		case mask&both == termMask && next == voteMask && w.names[state[probe.SlotVote]] != "":
			state = steps[i].state
		case next == voteMask && steps[i].state[probe.SlotVote] == w.node.id:
			state = steps[i].state
		}
	}

	if vote := w.termAndVote(state); vote != w.termAndVoteText && w.covers("term") {
		w.termAndVoteText = vote
		e.emit(w.node, e.site, "state", "%s", vote)
	}
}

func (w *stateWriter) addSave(e *record, hasLog bool) {
	mask := e.savedMask()
	before := w.termAndVote(&w.saved)
	for slot := range w.saved {
		if mask>>slot&1 != 0 {
			w.saved[slot] = e.state[slot]
		}
	}

	if vote := w.termAndVote(&w.saved); vote != before {
		e.emit(w.node, e.site, "hardstate", "%s", vote)
	}

	if end := w.logEndAt(e); !end.isStill(w.savedLog) && hasLog && mask&logMask != 0 {
		w.savedLog = end
		e.emit(w.node, e.site, "appended", `%s,"index":%d,"last":%[2]d`, optional("term", end.term), end.index)
	}
}

// addCommitIn skips a value that the same section lowers again, as a minimum that is taken in two steps does.
func (w *stateWriter) addCommitIn(steps []*record, isLogSettled bool) {
	switch e := steps[0]; {
	case e.state[probe.SlotCommit] > steps[len(steps)-1].state[probe.SlotCommit]:
	case isLogSettled:
		w.addCommit(e, e.logTail())
	default:
		w.addCommit(e, nil)
	}
}

// addCommit takes the entry's term from tail, the run-length encoded terms at the end of the log.
func (w *stateWriter) addCommit(e *record, tail []int64) {
	isUnsigned := isUnsigned(w.program.state[probe.SlotCommit])
	commit := w.commitIndex(e.state[probe.SlotCommit], isUnsigned)
	signed := signedField("index", e.state[probe.SlotCommit], w.commitShift, isUnsigned)
	index := int64(commit) // negative after an underflow
	if index == w.commit && signed == w.signedCommit || !w.covers("commit") {
		return
	}

	var term int64
	behind := w.log.index - index
	isEntry := index > 0 && w.covers("log") && behind < e.state[probe.SlotLength]-probe.Flag(e.position >= w.compactedFrom) // not a dummy
	for ; isEntry && behind >= 0 && len(tail) >= 2; tail = tail[2:] {
		behind -= tail[0]
		if behind < 0 {
			term = tail[1]
		}
	}

	if w.commit >= 0 && index > w.commit+1 {
		e.emit(w.node, e.site, "committed", `,"first":%d,"last":%d,"count":%d`, w.commit+1, index, index-w.commit)
	}

	w.commit = index
	w.signedCommit = signed
	if commit > 0 || signed != "" {
		e.emit(w.node, e.site, "entry", `%s,"index":%d%s`, optional("term", term), commit, signed)
	}
}

// addProgress omits the moment between the assignments to matchIndex and nextIndex, at which they contradict each other.
func (w *stateWriter) addProgress(e *record, later []*record) {
	peer := e.peer()
	key := progressKey{term: e.state[probe.SlotTerm], peer: peer}

	now := w.progress[key]
	shift := w.requestShift[probe.TypeAppend]
	value := e.progress() + shift
	if e.isMatch() {
		now.match = toIndex(value, hasUnsignedElements(w.program.match))
		now.signedMatch = signedField("match", e.progress(), shift, hasUnsignedElements(w.program.match))
	} else {
		now.next = toIndex(value, hasUnsignedElements(w.program.next))
		now.signedNext = signedField("next", e.progress(), shift, hasUnsignedElements(w.program.next))
	}

	// If commitIndex has its own way of counting, so may these.
	countsAlike := w.covers("commit") && !w.hasExclusiveCommit && !w.isEncoded
	if peer == w.node.id || w.names[peer] == "" || now == w.progress[key] || !countsAlike {
		return
	}
	w.progress[key] = now

	// The two assignments are adjacent in the source, so only a few records of other goroutines can lie between them.
	isOtherHalf := func(o *record) bool { return o.what == e.what && o.peer() == peer && o.isMatch() != e.isMatch() }
	if now.next <= now.match && slices.ContainsFunc(later[:min(len(later), 20)], isOtherHalf) {
		return
	}
	e.emit(w.node, e.site, "progress", `,"peer":%q%s,"match":%d%s`, w.names[peer], optional("next", now.next), now.match,
		now.signedNext+now.signedMatch)
}

func hasUnsignedElements(f field) bool {
	return f != nil && isBasic(element(f.last().Type()), types.IsUnsigned)
}

package instrument

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// termAndVote follows the event format, which has "0" for no vote and omits a vote for node 0.
func (r *run) termAndVote(s *probe.State) string {
	term, vote := fmt.Sprintf(`,"term":%d`, max(s[probe.SlotTerm], 0)), r.names[s[probe.SlotVote]]
	// Nobody votes in term 0, so a votedFor that still has its zero value is no vote for node 0.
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
	isHeld := records[0].what == probe.Assigned && records[0].holdsLock()
	for _, e := range records {
		switch {
		case e.what == probe.Unlocked, e.what == probe.Locked, e.time-records[0].time > maxSchedulingDelay && !isHeld:
			return steps
		case e.what == probe.Assigned:
			steps = append(steps, e)
		case e.what == probe.Saved:
			steps = append(steps, e)
			if !isHeld {
				return steps
			}
		case !isHeld && (e.what == probe.Answered || e.what == probe.Proposed):
			return steps
		}
	}
	return steps
}

// step shortens a section of a node without a lock, whose event loop may take many steps in a row. A step ends before the next
// request, before the term or the role changes a second time, and before a new leader changes either.
func step(before *probe.State, records []*record) []*record {
	const once = termMask | 1<<probe.SlotRole

	steps, seen := section(records), 0
	if records[0].what == probe.Assigned && records[0].holdsLock() {
		return steps
	}

	for i, e := range records {
		if e.position > steps[len(steps)-1].position {
			break
		}

		mask := changed(before, e.state) & once
		hasWon := seen&(1<<probe.SlotRole) != 0 && roles[before[probe.SlotRole]] == "Leader"
		if e.what == probe.Entered || e.what == probe.Proposing || mask&seen != 0 || hasWon && mask != 0 {
			return section(records[:i])
		}
		before, seen = e.state, seen|mask
	}
	return steps
}

// A stateWriter adds the events for the changes of one node's state.
type stateWriter struct {
	*run
	node          *incarnation
	before        *probe.State
	saved         probe.State
	vote          string   // with the term, as written
	log, savedLog [2]int64 // the last index and term
	commit        int64
	progress      map[[2]int64][2]int64 // nextIndex and matchIndex by term and peer
}

func (r *run) addState(n *incarnation) {
	w := stateWriter{run: r, node: n, before: n.boot.state, vote: r.termAndVote(n.boot.state), progress: map[[2]int64][2]int64{}}
	w.log[0], w.log[1] = r.lastEntry(n.boot)
	w.saved, w.savedLog = *n.boot.state, w.log
	w.addCommit(n.boot, nil)
	done := 0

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
	final, roleSite := steps[len(steps)-1], 0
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
			w.addSave(e, isSettled || !slices.ContainsFunc(steps[i+1:], func(o *record) bool { return o.what == probe.Saved }))
		}
		w.before = e.state
	}
}

func (w *stateWriter) addLog(e, final *record) {
	index, term := w.lastEntry(final)
	isSame := index == w.log[0] && (term == w.log[1] || term == 0) // a compaction may take the last term with it
	if !isSame && w.covers("log") {
		w.log = [2]int64{index, term}
		e.emit(w.node, e.site, "log", `,"last":%d%s`, index, optional("log_term", term))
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

	if vote := w.termAndVote(state); vote != w.vote && w.covers("term") {
		w.vote = vote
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

	index, term := w.lastEntry(e)
	isSame := index == w.savedLog[0] && (term == w.savedLog[1] || term == 0)
	if !isSame && hasLog && mask&logMask != 0 {
		w.savedLog = [2]int64{index, term}
		e.emit(w.node, e.site, "appended", `%s,"index":%d,"last":%[2]d`, optional("term", term), index)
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
	index, term := max(e.state[probe.SlotCommit]+w.commitShift, 0), int64(0)
	if index == w.commit || !w.covers("commit") {
		return
	}

	behind := w.log[0] - index
	isEntry := w.covers("log") && behind < e.state[probe.SlotLength]-probe.Flag(e.position >= w.compactedFrom) // not a dummy
	for ; isEntry && behind >= 0 && len(tail) >= 2; tail = tail[2:] {
		behind -= tail[0]
		if behind < 0 {
			term = tail[1]
		}
	}

	if index > w.commit+1 {
		e.emit(w.node, e.site, "committed", `,"first":%d,"last":%d,"count":%d`, w.commit+1, index, index-w.commit)
	}

	w.commit = index
	if index > 0 {
		e.emit(w.node, e.site, "entry", `%s,"index":%d`, optional("term", term), index)
	}
}

// addProgress omits the moment between the assignments to matchIndex and nextIndex, at which they contradict each other.
func (w *stateWriter) addProgress(e *record, later []*record) {
	peer, isMatch := e.peer(), e.matchFlag()
	key := [2]int64{e.state[probe.SlotTerm], peer} // a new leader may replace the whole slices
	now := w.progress[key]
	now[isMatch] = max(e.progress()+w.requestShift[probe.TypeAppend], 0)

	// If commitIndex has its own way of counting, so may these.
	countsAlike := w.covers("commit") && !w.hasExclusiveCommit && !w.isEncoded
	if peer != w.node.id && w.names[peer] != "" && now != w.progress[key] && countsAlike {
		w.progress[key] = now
		isOtherHalf := func(o *record) bool { return o.what == e.what && o.peer() == peer && o.matchFlag() != isMatch }
		// The two assignments are adjacent in the source, so only a few records of other goroutines can lie between them.
		if now[0] <= now[1] && slices.ContainsFunc(later[:min(len(later), 20)], isOtherHalf) {
			return
		}
		e.emit(w.node, e.site, "progress", `,"peer":%q%s,"match":%d`, w.names[peer], optional("next", now[0]), now[1])
	}
}

package contract

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

type entryID struct {
	index index
	term  model.Term
}

type storageState struct {
	writtenEntries calltrace.Recent[entryID, calltrace.Entry]

	lastCommitted index // that a Ready has returned to the program
	lastStable    index // that it started with, or was told to store

	isAfterCheckpoint bool // it is unknown which committed entries the Readys before its checkpoint returned

	checkedHardState    calltrace.HardState // of the last Ready that was read back
	savedHardStateReady *batch
	unsavedReady        *batch // the last whose term or vote Storage did not return
	staleHardStateRead  *call

	lastConfChange *call
	lastConfRead   *call
	staleConfReads int // in a row
}

// checkReadBack compares Storage with the Ready that was advanced last.
func (n *node) checkReadBack(c *call) {
	if c.StoredConf != nil && n.lastConfChange != nil {
		n.lastConfRead = c
		n.staleConfReads++
		if c.StoredConf.Equal(n.conf) {
			n.staleConfReads = 0
		}
	}

	b := n.lastReady
	if b == nil || c.StoredFor != b.Number {
		return
	}

	// The call by which the program says that the writes are done.
	at := cmp.Or(b.advancedBy, c)
	if n.IsAsync {
		at = c
	}

	if c.StoredLog != nil && b.writesLog() {
		n.checkStoredLog(b, at, c)
	}
	if c.StoredHardState != nil && b.HardState != nil {
		n.checkStoredHardState(b, at, c)
	}
}

// checkStoredHardState only notes a term or a vote that Storage lacks. How grave that is depends on the next restart.
func (n *node) checkStoredHardState(b *batch, at, read *call) {
	// The commit index may be stored late or never: it is volatile state (figure 2).
	want := b.HardState
	differs := func(o calltrace.HardState) bool { return o.Term != want.Term || o.Vote != want.Vote }

	// After an asynchronous advance, another thread may still be writing the HardState that the loop has read.
	mayBeWriting := at.Op == calltrace.AdvanceAsync && b.accessOf(calltrace.HardStatePart) != nil

	if !differs(*read.StoredHardState) {
		n.unsavedReady = nil
	} else if differs(n.checkedHardState) && !mayBeWriting {
		n.unsavedReady = b
		n.staleHardStateRead = read
	}
	n.checkedHardState = *want
}

func (n *node) checkStoredLog(b *batch, at, read *call) {
	got := read.StoredLog
	s := b.Snapshot
	var end entryID
	if k := len(b.Entries); k > 0 {
		end = entryID{b.Entries[k-1].Index, b.Entries[k-1].Term}
	} else {
		end = entryID{s.Index, s.Term}
	}

	// The program may compact at once, and Storage then need not know the term of the entry.
	isCompacted := got.First > end.index+1 || got.First > end.index && len(b.Entries) > 0
	if got.Last >= end.index && (isCompacted || got.Term == end.term) {
		if got.Last > end.index {
			n.deviate(staleSuffix, fault, at, values{"index": say.Recorded(b.call, end.index), "last": say.Recorded(read, got.Last)})
		}
		return
	}

	has := say.Clause("which ends at {}", say.Recorded(read, got.Last))
	if got.Last >= end.index {
		has = say.Clause("which has term {} there", say.Recorded(read, got.Term))
	}

	if s != nil && (got.Last < s.Index || len(b.Entries) == 0) {
		n.deviate(snapshotNotStored, fault, at, values{"call": asCall(method(at)), "index": say.Recorded(b.call, s.Index), "stored": has})
	} else {
		n.deviate(entriesNotStored, fault, at, values{"call": asCall(method(at)),
			"index": say.Recorded(b.call, end.index), "term": say.Recorded(b.call, end.term), "stored": has})
	}
}

// checkEntries compares the entries that the library has read from Storage with those that it had stored.
func (n *node) checkEntries(b *batch) {
	if s := b.Snapshot; s != nil {
		n.lastCommitted, n.lastStable, n.confIndex = s.Index, s.Index, s.Index
	}

	for _, e := range b.Entries {
		n.writtenEntries.Put(entryID{e.Index, e.Term}, e)
	}

	for _, m := range b.Messages {
		if m.Type == model.MsgApp {
			n.checkRange(b, m.Index+1, m.Log)
		}
	}

	if k := len(b.Committed); k > 0 {
		due := n.lastCommitted + 1
		isSeeded := due > n.lastStable && n.writtenEntries.Get(entryID{due, b.Committed[0].Term}).Index == 0 // by the program, not from a Ready
		if isSeeded || n.isAfterCheckpoint {
			due = b.Committed[0].Index
		}
		n.isAfterCheckpoint = false
		n.checkRange(b, due, b.Committed)
		n.lastCommitted = b.Committed[k-1].Index
	}

	if k := len(b.Entries); k > 0 && b.Entries[0].Index <= n.lastStable+1 {
		n.lastStable = b.Entries[k-1].Index
	}
}

func (n *node) checkRange(b *batch, first index, entries []calltrace.Entry) {
	for i, e := range entries {
		switch due, was := first+index(i), n.writtenEntries.Get(entryID{e.Index, e.Term}); {
		case e.Index != due:
			n.deviate(storageRead, fault, b.call, values{"index": say.Recorded(b.call, e.Index), "expected": say.Recorded(b.call, due)})
			return
		case was.Index != 0 && was != e:
			field := differingField(was, e)
			// The context is for the program's own use, so a Storage may drop it without harm to Raft.
			n.deviate(entryChanged, faultIf(field != "context", latent), b.call,
				values{"index": say.Recorded(b.call, e.Index), "field": say.Words(field)})
		}
	}
}

// differingField names the most important difference between two unequal entries.
func differingField(a, b calltrace.Entry) say.Phrase {
	switch {
	case a.Index != b.Index || a.Term != b.Term:
		return "index or term"
	case a.Type != b.Type:
		return "entry type"
	case a.Data != b.Data:
		return "data"
	}
	return "context"
}

func (n *node) checkStart(c *call) {
	if c.State == nil {
		return
	}

	n.lastCommitted = max(c.State.Applied, max(c.First, 1)-1)
	n.lastStable = n.Last
	n.checkedHardState = c.State.HardState

	if c.IsCheckpoint {
		n.isAfterCheckpoint = true
		n.lastPersisted = c.Number
		return
	}

	old := n.cluster.nodeOf[n.Previous]
	if !old.hasStarted() {
		return
	}
	if !n.cluster.IsGuessed {
		n.writtenEntries = old.writtenEntries
	}

	isOwnLog := c.First <= n.Applied && n.Last <= old.state.Last // and not a snapshot or a backup from elsewhere
	switch replayed := min(old.state.Applied, n.Last); {
	case n.Applied > old.lastCommitted && isOwnLog && n.cluster.readsCommitted():
		n.deviate(appliedAtRestart, fault, c,
			values{"applied": say.Recorded(c, n.Applied), "index": say.Recorded(old.lastCall, old.lastCommitted)})
	case n.Applied == 0 && c.State.Applied < replayed:
		// A state machine in memory needs all entries again, so this is a hint.
		n.deviate(appliedAgain, hint, c, values{"index": say.Recorded(c, replayed)})
	}
}

// checkRestart compares what n should have stored with the start of its successor, if it has one.
func (n *node) checkRestart() {
	if !n.hasStarted() {
		return
	}

	var start *call
	next := n.cluster.nodeOf[n.Next]
	if next.hasStarted() && !next.IsResumed() && n.cluster.removedAt[n.ID] < n.Start { // a removed node may start empty
		start = next.Creation
		n.checkPromises(start)
	}

	if n.keepsLog(start) && !n.HasAccessors() {
		n.checkInitialState(start)
	}
	if n.unsavedReady != nil {
		n.reportUnsavedHardState(start)
	}
	if n.staleConfReads >= 3 { // the program may save it with the next writes
		n.reportUnsavedConf(start)
	}
}

// keepsLog reports whether there is a restart, and it finds a log. A node that lost its whole log was wiped or has no durable
// Storage, which checkPromises covers.
func (n *node) keepsLog(start *call) bool {
	return start != nil && (start.Boot.Last > 0 || n.state.Last == 0)
}

// isCurrent reports whether a read shows that Storage returns its current state. It may return the state of its start for as long
// as it runs, since the library asks only once.
func (n *node) isCurrent(read *call) bool {
	return read.StoredHardState != nil && *read.StoredHardState != n.Creation.State.HardState
}

// reportUnsavedHardState takes the start of the successor, which may be nil.
func (n *node) reportUnsavedHardState(start *call) {
	b := n.unsavedReady
	want, read := b.HardState, n.staleHardStateRead

	level := hint
	switch {
	case n.keepsLog(start) && b.Number <= n.lastPersisted && forgets(start.State, want.Term, want.Vote):
		level = fault
	case b.accessOf(calltrace.HardStatePart) == nil:
		level = latent
	}

	// Only a restart tells a Storage that does not save the state from one that does not show it.
	rule := hardStateNotStored
	if level == hint && !n.isCurrent(read) {
		if start != nil {
			return
		}
		rule = hardStateNotShown
	}

	o := n.deviate(rule, level, cmp.Or(b.advancedBy, b.call), values{
		"term": say.Recorded(b.call, want.Term), "storedTerm": say.Recorded(read, read.StoredHardState.Term),
		"vote": say.Recorded(b.call, n.NodeName(want.Vote)), "storedVote": say.Recorded(read, n.NodeName(read.StoredHardState.Vote))})
	o.because(start)
}

// reportUnsavedConf takes the start of the successor, which may be nil.
func (n *node) reportUnsavedConf(start *call) {
	differsAtRestart := n.keepsLog(start) && start.Conf != nil && !start.Conf.Equal(n.conf)
	isLost := differsAtRestart && start.State.Applied >= n.lastConfChange.State.Commit // otherwise replaying the log restores it
	if !isLost && !n.isCurrent(n.lastConfRead) {
		return
	}

	o := n.deviate(confNotStored, faultIf(isLost, hint), n.lastConfChange,
		values{"conf": n.sayConf(n.lastConfChange, n.conf), "storedConf": n.sayConf(n.lastConfRead, *n.lastConfRead.StoredConf)})
	o.because(start)
}

// checkInitialState stands in for reading it back, which is not safe while etcd's raft runs.
func (n *node) checkInitialState(start *call) {
	got := start.State
	if b := n.savedHardStateReady; b != nil && forgets(got, b.HardState.Term, b.HardState.Vote) {
		n.deviate(hardStateNotStored, fault, b.advancedBy, values{
			"term": say.Recorded(b.call, b.HardState.Term), "storedTerm": say.Recorded(start, got.Term),
			"vote": say.Recorded(b.call, n.NodeName(b.HardState.Vote)), "storedVote": say.Recorded(start, n.NodeName(got.Vote))})
	}

	if start.Conf == nil || start.Conf.Equal(n.conf) || n.confIndex == 0 {
		return
	}

	// The membership may differ if the log restores it, if a change was pending, or if the state is from a newer snapshot.
	next := n.cluster.nodeOf[n.Next]
	isReplayed := got.Applied < n.confIndex || next.hasCalled(calltrace.ApplyConfChange)
	wasPending := n.unappliedChanges > 0
	isNewer := got.Applied > n.lastCommitted
	if isReplayed || wasPending || isNewer {
		return
	}

	// A forced recovery replaces the members on purpose, but never by none.
	level := faultIf(len(next.conf.Voters) == 0, hint)
	n.deviate(confLost, level, start,
		values{"conf": n.sayConf(start, *start.Conf), "applied": say.Recorded(start, got.Applied), "oldConf": n.sayOwnConf()})
}

func forgets(s *calltrace.State, term model.Term, vote nodeID) bool {
	return s.Term < term || s.Term == term && vote != 0 && s.Vote != vote
}

// checkPromises reports a message of n that a peer has stepped, and that the start of its successor contradicts.
func (n *node) checkPromises(start *call) {
	restored := start.State

	switch ack, vote, term := n.promisedEntry, n.promisedVote, n.promisedTerm; {
	case ack != nil && start.Boot.Last < ack.Index && ack.Term == n.state.Term: // the leader of a later term may have truncated the log
		if !n.checkSentEarly(ack, start) {
			n.deviate(restartLost, fault, start,
				values{"index": say.Recorded(ack.firstStep, ack.Index), "last": say.Recorded(start, start.Boot.Last)})
		}
	case vote != nil && restored.Term == vote.Term && restored.Vote != vote.To:
		if !n.checkSentEarly(vote, start) {
			n.deviate(voteLost, fault, start,
				values{"peer": say.ID(n, vote.To), "term": say.Recorded(vote.firstStep, vote.Term),
					"vote": say.Recorded(start, n.NodeName(restored.Vote))})
		}
	case term != nil && restored.Term < term.Term:
		if !n.checkSentEarly(term, start) {
			n.deviate(termLost, fault, start, values{"type": term.sayType(),
				"term": say.Recorded(term.firstStep, term.Term), "storedTerm": say.Recorded(start, restored.Term)})
		}
	}
}

// checkSentEarly records a deviation, and returns true, if the promise m was broken because it left before its Ready was durable.
// Storage is then not at fault: it has kept what was reported as persisted.
func (n *node) checkSentEarly(m *sent, start *call) bool {
	isEarly := m.batch.Number > n.lastPersisted && start.Boot.Last >= min(n.state.Persisted, n.state.Commit)
	if isEarly {
		n.deviate(sentAndLost, fault, n.locate(m.batch, m.part), values{"type": m.sayType()}).because(start)
	}
	return isEarly
}

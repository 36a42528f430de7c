package contract

import (
	"cmp"
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

type entryID struct {
	index index
	term  raftdiag.Term
}

type storageState struct {
	written calltrace.Recent[entryID, calltrace.Entry]
	given   index               // the last committed entry that the program was given
	stable  index               // the last entry that it started with or was told to store
	voted   calltrace.HardState // of the last Ready that was read back

	hardState   *batch // the last Ready with one that was reported as stored
	unsaved     *batch // the last Ready whose term or vote Storage did not return
	unsavedRead *call
	confChange  *call // the last that changed the membership
	confRead    *call // the last read of the stored membership, if it was stale
	staleReads  int
}

// checkReadBack compares Storage with the Ready that was advanced last.
func (n *node) checkReadBack(c *call) {
	if c.StoredConf != nil && n.confChange != nil {
		n.confRead, n.staleReads = c, n.staleReads+1
		if c.StoredConf.Equal(n.conf) {
			n.staleReads = 0
		}
	}

	b := n.ready
	if b == nil || c.StoredFor != b.Number {
		return
	}

	at := cmp.Or(b.advanced, c)
	if n.IsAsync {
		at = c
	}
	if c.StoredLog != nil && b.writesLog() {
		n.checkStoredLog(b, at, c)
	}

	if want, got := b.HardState, c.StoredHardState; want != nil && got != nil {
		// The commit index may be stored late or never: it is volatile state (figure 2).
		differs := func(o calltrace.HardState) bool { return o.Term != want.Term || o.Vote != want.Vote }
		// After an asynchronous advance, another thread may still be writing the HardState that the loop has read.
		mayBeWriting := at.Op == calltrace.AdvanceAsync && b.look(calltrace.HardStatePart) != nil
		if !differs(*got) {
			n.unsaved = nil
		} else if differs(n.voted) && !mayBeWriting {
			n.unsaved, n.unsavedRead = b, c
		}
		n.voted = *want
	}
}

func (n *node) checkStoredLog(b *batch, at, read *call) {
	got, s := read.StoredLog, b.Snapshot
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
			n.deviate(staleSuffix, fault, at, values{"index": end.index, "last": got.Last}).because(b.call, read)
		}
		return
	}

	has := fmt.Sprint("which ends at ", got.Last)
	if got.Last >= end.index {
		has = fmt.Sprintf("which has term %d there", got.Term)
	}

	if s != nil && (got.Last < s.Index || len(b.Entries) == 0) {
		n.deviate(snapshotNotStored, fault, at, values{"call": asCall(method(at)), "index": s.Index, "stored": has}).because(b.call, read)
	} else {
		n.deviate(entriesNotStored, fault, at,
			values{"call": asCall(method(at)), "index": end.index, "term": end.term, "stored": has}).because(b.call, read)
	}
}

// checkEntries compares the entries that the library has read from Storage with those that it had stored.
func (n *node) checkEntries(b *batch) {
	if s := b.Snapshot; s != nil {
		n.given, n.stable, n.confIndex = s.Index, s.Index, s.Index
	}

	for _, e := range b.Entries {
		n.written.Put(entryID{e.Index, e.Term}, e)
	}

	for _, m := range b.Messages {
		if m.Type == raftdiag.MsgApp {
			n.checkRange(b, m.Index+1, m.Log)
		}
	}

	if k := len(b.Committed); k > 0 {
		due := n.given + 1
		if due > n.stable && n.written.Get(entryID{due, b.Committed[0].Term}).Index == 0 { // the program has seeded Storage itself
			due = b.Committed[0].Index
		}
		n.checkRange(b, due, b.Committed)
		n.given = b.Committed[k-1].Index
	}

	if k := len(b.Entries); k > 0 && b.Entries[0].Index <= n.stable+1 {
		n.stable = b.Entries[k-1].Index
	}
}

func (n *node) checkRange(b *batch, first index, entries []calltrace.Entry) {
	for i, e := range entries {
		switch due, was := first+index(i), n.written.Get(entryID{e.Index, e.Term}); {
		case e.Index != due:
			n.deviate(storageRead, fault, b.call, values{"index": e.Index, "expected": due})
			return
		case was.Index != 0 && was != e:
			field := differingField(was, e)
			// The context is for the program's own use, so a Storage may drop it without harm to Raft.
			n.deviate(entryChanged, faultIf(field != "context", latent), b.call, values{"index": e.Index, "field": field})
		}
	}
}

// differingField names the most important difference between two unequal entries.
func differingField(a, b calltrace.Entry) string {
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

	n.given, n.stable, n.voted = max(c.State.Applied, max(c.First, 1)-1), n.Last, c.State.HardState
	old := n.cluster.of[n.Previous]
	if !old.hasStarted() {
		return
	}
	if !n.cluster.IsGuessed {
		n.written = old.written
	}

	isOwnLog := c.First <= n.Applied && n.Last <= old.state.Last // and not a snapshot or a backup from elsewhere
	switch replayed := min(old.state.Applied, n.Last); {
	case n.Applied > old.given && isOwnLog && n.cluster.readsCommitted():
		n.deviate(appliedAtRestart, fault, c, values{"applied": n.Applied, "index": old.given})
	case n.Applied == 0 && c.State.Applied < replayed:
		// A state machine in memory needs all entries again, so this is a hint.
		n.deviate(appliedAgain, hint, c, values{"index": replayed})
	}
}

// checkRestart compares what n should have stored with the start of its successor, if it has one.
func (n *node) checkRestart() {
	if !n.hasStarted() {
		return
	}

	var start *call
	if next := n.cluster.of[n.Next]; next.hasStarted() && n.cluster.removed[n.ID] < n.Start { // a removed node may start empty
		start = next.Creation
		n.checkPromises(start)
	}

	// Storage may return the state of its start for as long as it runs, since the library asks only once.
	isLive := func(read *call) bool {
		return read.StoredHardState != nil && *read.StoredHardState != n.Creation.State.HardState
	}

	// A node that lost its whole log was wiped or has no durable Storage. checkPromises covers that.
	keptLog := start != nil && (start.Boot.Last > 0 || n.state.Last == 0)
	if keptLog && !n.HasAccessors() {
		n.checkInitialState(start)
	}

	if b := n.unsaved; b != nil {
		want, got, level := b.HardState, n.unsavedRead.StoredHardState, hint
		if b.look(calltrace.HardStatePart) == nil {
			level = latent
		}
		if keptLog && b.Number <= n.persisted && forgets(start.State, want.Term, want.Vote) {
			level = fault
		}

		// Only a restart tells a Storage that does not save the state from one that does not show it.
		rule := hardStateNotStored
		if level == hint && !isLive(n.unsavedRead) {
			rule = hardStateNotShown
		}
		if rule == hardStateNotStored || start == nil {
			o := n.deviate(rule, level, cmp.Or(b.advanced, b.call),
				values{"term": want.Term, "vote": want.Vote, "storedTerm": got.Term, "storedVote": got.Vote})
			o.because(b.call, start)
		}
	}

	if n.staleReads >= 3 { // the program may save it with the next writes
		// Replaying the log restores the membership too.
		isLost := keptLog && start.Conf != nil && !start.Conf.Equal(n.conf) && start.State.Applied >= n.confChange.State.Commit
		if isLost || isLive(n.confRead) {
			n.deviate(confNotStored, faultIf(isLost, hint), n.confChange,
				values{"conf": n.conf.Config(), "storedConf": n.confRead.StoredConf.Config()}).because(n.confRead, start)
		}
	}
}

// checkInitialState stands in for reading it back, which is not safe while etcd's raft runs.
func (n *node) checkInitialState(start *call) {
	if b, got := n.hardState, start.State; b != nil && forgets(got, b.HardState.Term, b.HardState.Vote) {
		o := n.deviate(hardStateNotStored, fault, b.advanced,
			values{"term": b.HardState.Term, "vote": b.HardState.Vote, "storedTerm": got.Term, "storedVote": got.Vote})
		o.because(b.call, start)
	}

	next := n.cluster.of[n.Next]
	// The membership may differ if the log restores it, if a change was pending, or if the state is from a newer snapshot.
	isReplayed := start.State.Applied < n.confIndex || next.counts[calltrace.ApplyConfChange] > 0
	if start.Conf == nil || start.Conf.Equal(n.conf) || isReplayed || n.confIndex == 0 || n.unapplied > 0 || start.State.Applied > n.given {
		return
	}

	// A forced recovery replaces the members on purpose, but never by none.
	n.deviate(confLost, faultIf(len(next.conf.Voters) == 0, hint), start,
		values{"conf": start.Conf.Config(), "applied": start.State.Applied, "oldConf": n.conf.Config()})
}

func forgets(s *calltrace.State, term raftdiag.Term, vote nodeID) bool {
	return s.Term < term || s.Term == term && vote != 0 && s.Vote != vote
}

// checkPromises reports a message of n that a peer has stepped, and that the start of its successor contradicts.
func (n *node) checkPromises(start *call) {
	restored := start.State

	switch ack, vote, term := n.ack, n.vote, n.term; {
	case ack != nil && start.Boot.Last < ack.Index && ack.Term == n.state.Term: // the leader of a later term may have truncated the log
		if !n.checkSentEarly(ack, start) {
			n.deviate(restartLost, fault, start, values{"index": ack.Index, "last": start.Boot.Last}).because(ack.step)
		}
	case vote != nil && restored.Term == vote.Term && restored.Vote != vote.To:
		if !n.checkSentEarly(vote, start) {
			n.deviate(voteLost, fault, start, values{"peer": vote.To, "term": vote.Term, "vote": restored.Vote}).because(vote.step)
		}
	case term != nil && restored.Term < term.Term:
		if !n.checkSentEarly(term, start) {
			n.deviate(termLost, fault, start,
				values{"type": term.Name, "term": term.Term, "storedTerm": restored.Term}).because(term.step)
		}
	}
}

// checkSentEarly records a deviation, and returns true, if the promise m was broken because it left before its Ready was durable.
// Storage is then not at fault: it has kept what was reported as persisted.
func (n *node) checkSentEarly(m *sent, start *call) bool {
	isEarly := m.batch.Number > n.persisted && start.Boot.Last >= min(n.state.Persisted, n.state.Commit)
	if isEarly {
		n.deviate(sentAndLost, fault, n.locate(m.batch, m.part), values{"type": m.Name}).because(m.step, start)
	}
	return isEarly
}

package paperraft

import "slices"

// The errors that a client gets.
const (
	NotLeader      = "not the leader"
	LeadershipLost = "leadership lost"
	TimedOut       = "timed out"
)

// applyBatch is how many entries the applier takes at a time.
const applyBatch = 4

// A waiter is a client whose write has reached a node. See [Config.HasService].
type waiter struct {
	write      WriteID
	index      Index // 0 until the write is appended
	isAnswered bool
}

func (s *simulation) nextWrite() WriteID {
	s.lastWrite++
	return s.lastWrite
}

// serveWrite handles a client's write. The client waits for the longest election timeout.
func (n *node) serveWrite() {
	w := &waiter{write: n.sim.nextWrite()}
	n.record(Record{Kind: WriteArrived, Write: w.write})
	n.afterUnlocked(n.sim.LongestElection(), func() { n.answer(w, TimedOut) })

	n.locked(func() {
		switch {
		case n.role != Leader, n.has(commandRefused):
			n.answer(w, NotLeader)
		case n.has(proposalStuck) && n.last() > n.lastAtElection+1: // the queue holds two writes
		default:
			w.index = n.indexOfNextEntry()
			n.waiters = append(n.waiters, w)
			n.propose(w.write)
		}
	})
}

// indexOfNextEntry returns the index that the leader gives out for its next entry.
func (n *node) indexOfNextEntry() Index {
	if n.has(wrongIndex) {
		return n.lastAtElection + 1
	}
	return n.last() + 1
}

func (n *node) termOfNextEntry() Term {
	if n.has(wrongEntryTerm) {
		return n.term + 1
	}
	return n.term
}

// answer gives a client its result, unless it has one. An empty failure is success.
func (n *node) answer(w *waiter, failure string) {
	if w.isAnswered {
		return
	}

	w.isAnswered = true
	n.waiters = slices.DeleteFunc(n.waiters, func(other *waiter) bool { return other == w })
	n.record(Record{Kind: Answered, Write: w.write, Index: w.index, Error: failure})
	n.sim.relayResult(w, failure)
}

// failWaiters answers the clients of a node that no longer leads.
func (n *node) failWaiters() {
	for _, w := range slices.Clone(n.waiters) {
		n.answer(w, LeadershipLost)
	}
}

// applyCommitted is the applier, which runs whenever the commit index has risen.
func (n *node) applyCommitted(commit Index) {
	if !n.sim.HasService || n.has(noApply) && n.role == Leader {
		return
	}

	// Only after a breach of safety is the log shorter than what was committed.
	for goal := min(commit, n.last()); n.applied < goal; {
		last := min(goal, n.applied+applyBatch)
		for index := n.applied + 1; index <= last; index++ {
			n.apply(index)
		}

		if n.has(applyAgain) {
			return
		}
		n.applied = last
	}
	n.compactIfDue()
}

func (n *node) apply(index Index) {
	n.record(Record{Kind: Applied, Index: index, EntryTerm: n.termAt(index), Write: n.writeAt(index)})

	i := slices.IndexFunc(n.waiters, func(w *waiter) bool { return w.index == index })
	if i >= 0 && !n.has(clientNotTold) {
		n.answer(n.waiters[i], "")
	}
}

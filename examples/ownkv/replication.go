package main

import "slices"

type AppendArgs struct {
	From, Term, PrevIndex, PrevTerm, Commit uint64
	Entries                                 []Entry
}

// appendEntry adds e to the leader's log.
func (r *Raft) appendEntry(e Entry) {
	e.Index, e.Term = r.last().Index+1, r.Term
	r.Log = append(r.Log, e)
	r.saveLog()
	r.match[r.id] = e.Index
	r.advanceCommit()
	r.broadcast()
}

func (r *Raft) broadcast() {
	for id := range r.members {
		if id == r.id {
			continue
		}
		if r.next[id] == 0 {
			r.next[id] = r.last().Index
		}
		if r.next[id] <= r.Log[0].Index {
			r.sendSnapshot(id)
		} else {
			r.sendAppend(id)
		}
	}
}

func (r *Raft) sendAppend(id uint64) {
	prev := r.entry(r.next[id] - 1)
	entries := slices.Clone(r.Log[r.next[id]-r.Log[0].Index:])
	args := AppendArgs{From: r.id, Term: r.Term, PrevIndex: prev.Index, PrevTerm: prev.Term, Commit: r.commit, Entries: entries}
	r.call(id, "Raft.AppendEntries", args, func(reply Reply) {
		if reply.OK {
			r.matched(id, prev.Index+uint64(len(entries)))
		} else {
			r.next[id] = max(r.match[id]+1, min(prev.Index, reply.LastIndex+1))
		}
	})
}

// matched records that a follower has the log up to index.
func (r *Raft) matched(id, index uint64) {
	r.match[id] = max(r.match[id], index)
	r.next[id] = max(r.next[id], index+1)
	r.advanceCommit()
}

func (r *Raft) advanceCommit() {
	for index := r.last().Index; index > r.commit && r.entry(index).Term == r.Term; index-- {
		copies := 0
		for id := range r.members {
			if r.match[id] >= index {
				copies++
			}
		}
		if copies >= r.quorum() {
			r.commitTo(index)
		}
	}
}

func (r *Raft) commitTo(index uint64) {
	for r.commit < index {
		r.commit++
		r.trace.Committed(int(r.commit), int(r.entry(r.commit).Term)) // raftdiag
	}
	r.committed.Signal()
}

func (r *Raft) AppendEntries(args AppendArgs, reply *Reply) error {
	return r.handle(args, reply, func() bool {
		r.resetElectionTimer()
		if args.PrevIndex > r.last().Index || args.PrevIndex > r.Log[0].Index && r.entry(args.PrevIndex).Term != args.PrevTerm {
			return false
		}
		for i, e := range args.Entries {
			if e.Index > r.last().Index || e.Index > r.Log[0].Index && r.entry(e.Index).Term != e.Term {
				r.Log = append(r.Log[:e.Index-r.Log[0].Index], args.Entries[i:]...)
				r.saveLog()
				break
			}
		}
		r.commitTo(min(args.Commit, args.PrevIndex+uint64(len(args.Entries))))
		return true
	})
}

package main

// maxEntries limits the size of an append.
const maxEntries = 32

// AppendEntriesArgs replicates entries. Without entries, it is a heartbeat.
type AppendEntriesArgs struct {
	Term         int
	LeaderID     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []Entry
	LeaderCommit int
}

// AppendEntriesReply has no index: the leader knows which request it belongs to.
type AppendEntriesReply struct {
	Term    int
	Success bool
}

func (a AppendEntriesArgs) lastIndex() int { return a.PrevLogIndex + len(a.Entries) }

func (r *Raft) sendHeartbeats() {
	for peer, next := range r.nextIndex {
		if next <= r.snapshot.Index {
			r.sendSnapshot(peer)
		} else {
			r.sendAppend(peer, nil, nil)
		}
	}
}

// replicate sends each follower the entries that it has not acknowledged. One that needs the snapshot gets it as its next heartbeat.
func (r *Raft) replicate() {
	for peer := range r.nextIndex {
		r.replicateTo(peer)
	}
}

func (r *Raft) replicateTo(peer int) {
	next := r.nextIndex[peer]
	if next > r.lastIndex() || next <= r.snapshot.Index {
		return
	}

	last := r.fault.limit(omittedEntries, min(r.lastIndex(), next+maxEntries-1))
	r.sendAppend(peer, r.entries(next, last), nil)
}

// sendAppend tells followed, unless that is nil, if the peer responds in the same term. The channel must have room.
func (r *Raft) sendAppend(peer int, entries []Entry, followed chan<- struct{}) {
	prev := r.nextIndex[peer] - 1
	args := AppendEntriesArgs{
		Term: r.currentTerm, LeaderID: r.id, PrevLogIndex: prev, PrevLogTerm: r.entry(prev).Term,
		Entries: entries, LeaderCommit: r.commitIndex,
	}
	r.logSending(peer, args)

	go func() {
		reply, err := r.callAppendEntries(peer, args)
		if err != nil {
			r.logger.Warn("send failed", "peer", peer, "type", "AppendEntries", "error", err)
			return
		}
		r.logReceived(peer, reply)
		if followed != nil && reply.Term == args.Term {
			followed <- struct{}{}
		}

		r.mu.Lock()
		defer r.mu.Unlock()
		r.handleAppendReply(peer, args, reply)
	}()
}

func (r *Raft) handleAppendReply(peer int, args AppendEntriesArgs, reply AppendEntriesReply) {
	r.observeTerm(reply.Term)
	if r.role != leader || r.currentTerm != args.Term {
		return
	}

	match := args.lastIndex()
	if r.fault.affects(lowMatch, args) {
		match--
	}

	// Replies may arrive out of order, so neither index moves back past a match.
	next, isCatchingUp := r.nextIndex[peer], false
	switch {
	case r.fault.affects(ignoredAcks, args):
	case !reply.Success:
		r.nextIndex[peer] = max(r.matchIndex[peer]+1, min(next, args.PrevLogIndex))
		isCatchingUp = r.nextIndex[peer] < next
	case match > r.matchIndex[peer]:
		r.matchIndex[peer] = match
		r.nextIndex[peer] = match + 1
		isCatchingUp = len(args.Entries) == maxEntries
	}
	r.logger.Debug("progress", "peer", peer, "match", r.matchIndex[peer], "next", r.nextIndex[peer])

	r.advanceCommit()
	if isCatchingUp {
		r.replicateTo(peer)
	}
}

// advanceCommit commits the last entry of the current term that a majority has.
func (r *Raft) advanceCommit() {
	for index := r.fault.limit(stuckCommit, r.lastIndex()); index > r.commitIndex; index-- {
		copies := 1
		for _, match := range r.matchIndex {
			if match >= index {
				copies++
			}
		}

		if copies >= r.majority() && r.entry(index).Term == r.currentTerm {
			r.commit(index)
			return
		}
	}
}

// AppendEntries is the follower's side of replication.
func (r *Raft) AppendEntries(args AppendEntriesArgs, reply *AppendEntriesReply) error {
	r.logReceived(args.LeaderID, args)
	r.mu.Lock()
	defer r.mu.Unlock()

	r.observeTerm(args.Term)
	if args.Term == r.currentTerm {
		r.setRole(follower)
		r.resetElectionTimer()
		reply.Success = r.accept(args)
	}
	reply.Term = r.currentTerm

	// Like a wait for a disk write whose completion is never signalled.
	if r.fault.affects(blockedHandler, args) {
		r.mu.Unlock()
		select {}
	}

	r.logSending(args.LeaderID, reply)
	return nil
}

// accept stores the entries of args, and reports whether the log matches the entry before them.
func (r *Raft) accept(args AppendEntriesArgs) bool {
	// The snapshot has only committed entries, which match those of any leader.
	isCompacted := args.PrevLogIndex < r.snapshot.Index
	if args.PrevLogIndex > r.lastIndex() || !isCompacted && r.entry(args.PrevLogIndex).Term != args.PrevLogTerm {
		if index := min(args.LeaderCommit, r.lastIndex()); r.fault == rejectedCommit && index > r.commitIndex {
			r.commit(index)
		}
		return false
	}

	// Only a conflict truncates the log, since a delayed request may be shorter than it.
	for i, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + i
		if index <= r.snapshot.Index {
			continue
		}
		if index > r.lastIndex() || r.entry(index).Term != entry.Term && !r.fault.affectsIndex(noTruncation, index) {
			r.log = append(r.log[:index-r.snapshot.Index], args.Entries[i:]...)
			r.stored = min(r.stored, index-1)
			r.persist()
			break
		}
	}

	if index := min(args.LeaderCommit, args.lastIndex()); index > r.commitIndex {
		r.commit(index)
	}
	return true
}

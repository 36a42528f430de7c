package paperraft

import (
	"fmt"
	"slices"
	"time"
)

// A node is one server of figure 2 of the paper. This file has its life cycle, its elections and its part as a follower.
type node struct {
	sim *simulation
	id  NodeID

	// These survive a restart.
	stored
	compacted Index // the last entry of its snapshot
	members   *Members

	isUp     bool
	role     Role
	commit   Index
	votes    int
	progress map[NodeID]*progress // nil unless it leads
	lock     lock

	knownLeader    NodeID // the last that it has followed
	lastAtElection Index  // of a leader

	applied Index
	waiters []*waiter // whose writes are appended

	syncedAt time.Duration // when its last write is on the disk
	unsynced Index         // how many of a leader's last entries are not
	withheld Index         // how many of them it does not send yet; see [SlowSend]

	busyUntil time.Duration // see [Server.HandlerTime]

	deferred []func() // while it is paused

	// A timer is cancelled by raising the counter that it was set under.
	stops, timerResets int
}

func (n *node) last() Index { return Index(len(n.log)) }

// termAt returns the term of an entry, 0 before the first, and -1 after the last.
func (n *node) termAt(i Index) Term {
	switch {
	case i == 0:
		return 0
	case i > n.last():
		return -1
	}
	return n.log[i-1].Term
}

// writeAt returns the write in an entry, or 0.
func (n *node) writeAt(i Index) WriteID {
	if i < 1 || i > n.last() {
		return 0
	}
	return n.log[i-1].Write
}

func (n *node) peers() []NodeID { return without(n.members.all(), n.id) }

func (n *node) isVoter() bool { return slices.Contains(n.members.Voters, n.id) }

func (n *node) record(r Record) {
	r.At = n.sim.now
	r.Node = n.id
	r.Term = n.term
	if r.Kind == Proposed {
		r.Term = n.termOfNextEntry()
	}
	r.Role = n.role
	r.Last = n.last()
	r.Commit = n.commit
	n.sim.Records = append(n.sim.Records, r)
}

// after sets a timer that takes the node's lock.
func (n *node) after(d time.Duration, fire func()) {
	n.afterUnlocked(d, func() { n.locked(fire) })
}

// afterUnlocked sets a timer that does not outlive the process.
func (n *node) afterUnlocked(d time.Duration, fire func()) {
	stops := n.stops
	n.sim.after(d, func() {
		n.run(func() {
			if n.stops == stops {
				fire()
			}
		})
	})
}

func (n *node) start() {
	// A new process has only what it loads.
	disk := n.stored
	n.stored = stored{}
	n.load(disk)

	n.isUp = true
	n.record(Record{Kind: Started, Members: n.members})
	n.resetElectionTimer()
}

func (n *node) stop(how Effect) {
	if n.sim.Linger > 0 {
		n.linger()
	}

	n.isUp = false
	n.stops++
	n.role = Follower
	n.progress = nil
	n.lock = lock{}
	n.knownLeader = 0
	n.waiters, n.busyUntil = nil, 0

	if how == Kill {
		n.record(Record{Kind: Crashed})
	} else {
		n.record(Record{Kind: Stopped})
	}
}

// crash ends the process with a panic. Nothing restarts it.
func (n *node) crash(function, reason string) {
	n.record(Record{Kind: Panicked, Function: function, Error: reason})
	n.sim.kill(0, n.id)
}

func (n *node) resetElectionTimer() {
	n.timerResets++
	resets := n.timerResets
	n.after(n.drawElectionTimeout(), func() {
		mayCampaign := n.role != Leader || n.has(leaderCampaigns)
		if n.timerResets == resets && mayCampaign && n.isVoter() {
			n.campaign()
		}
	})
}

func (n *node) drawElectionTimeout() time.Duration {
	switch {
	case n.has(repeatedSplitVote):
		return n.sim.Election
	case n.has(hastyCampaign) && n.role == Candidate:
		return n.sim.Heartbeat
	}
	return n.sim.Election + n.sim.upTo(n.sim.Election)
}

func (n *node) campaign() {
	if keepsTerm := n.has(noNewTerm) && n.role == Candidate; !keepsTerm {
		n.term++
	}
	n.role = Candidate
	n.votedFor = n.id
	n.votes = 1
	if n.has(winUnused) {
		n.votes = 0
	}
	n.progress = nil
	n.record(Record{Kind: RoleChanged})
	n.failWaiters()

	n.resetElectionTimer()
	n.requestVotes()

	if n.members.isMajority(n.votes) {
		n.becomeLeader()
	}
}

func (n *node) requestVotes() {
	if n.has(noVoteRequest) && n.knownLeader != 0 {
		return
	}

	last := n.last()
	if n.has(wrongLastEntry) {
		last = 0
	}
	for _, peer := range without(n.members.Voters, n.id) {
		n.send(&Message{Type: Vote, To: peer, Index: last, LogTerm: n.termAt(last)})
	}
}

func (n *node) becomeFollower(term Term) {
	if term > n.term {
		n.term = term
		if !n.has(voteRefused) {
			n.votedFor = 0
		}
	}

	// Only a leader has no timer running. Resetting the others' would let a stale candidate delay every election.
	if n.role == Leader {
		n.resetElectionTimer()
	}

	n.role = Follower
	n.progress = nil
	n.record(Record{Kind: RoleChanged})
	n.failWaiters()
}

// looksAtTerm reports whether the handler of m follows the rule for all servers, and adopts a higher term.
func (n *node) looksAtTerm(m *Message) bool {
	switch {
	case n.has(termIgnored):
		return m.Request == nil
	case n.has(oldTermKept) && n.role == Follower:
		return m.Type != Append && m.Type != Heartbeat
	}
	return true
}

func (n *node) handle(m *Message) {
	if m.Term > n.term && n.looksAtTerm(m) {
		if n.has(loopBlocked) && n.role == Leader {
			n.holdLockDuring(nil)
			return
		}
		n.becomeFollower(m.Term)
	}

	switch {
	case m.Type == Append:
		n.handleAppend(m)
	case m.Type == Heartbeat:
		n.handleHeartbeat(m)
	case m.Type == Vote:
		n.handleVote(m)
	case m.Type == Snapshot:
		n.handleSnapshot(m)
	case m.Request.Term != n.term, m.Term < n.term: // a reply from an earlier term
	case m.Type == VoteReply:
		n.countVote(m)
	case n.role == Leader:
		n.handleReply(m)
	}
}

func (n *node) handleVote(m *Message) {
	lastTerm := n.termAt(n.last())
	isUpToDate := m.LogTerm > lastTerm || m.LogTerm == lastTerm && m.Index >= n.last()
	isGranted := m.Term == n.term && n.votedFor == 0 && (isUpToDate || n.has(staleLogVote))

	if isGranted {
		if !n.has(doubleVote) {
			n.votedFor = m.From
		}
		n.resetElectionTimer()
	}
	n.replyAfterSync(isGranted, m, &Message{Success: isGranted})
}

func (n *node) countVote(m *Message) {
	isVote := m.Success || n.has(leaderWithoutMajority)
	if n.role != Candidate || !isVote {
		return
	}

	n.votes++
	if n.members.isMajority(n.votes) || n.has(leadsOneVoteShort) && n.members.isMajority(n.votes+1) {
		n.becomeLeader()
	}
}

// followSender accepts the sender of m as the leader, and reports false if its term is over.
func (n *node) followSender(m *Message) bool {
	if m.Term < n.term {
		return false
	}

	if n.role != Follower {
		n.becomeFollower(m.Term)
	}
	n.knownLeader = m.From

	switch {
	case n.has(needlessElection):
	case n.has(noCampaign):
		n.timerResets++
	default:
		n.resetElectionTimer()
	}
	return true
}

func (n *node) handleHeartbeat(m *Message) {
	if n.followSender(m) {
		n.learnCommit(min(m.Commit, n.last()))
	}
	n.reply(m, &Message{})
}

func (n *node) handleAppend(m *Message) {
	reply := &Message{}
	switch {
	case !n.followSender(m):
	case n.fault(RejectAppends) != nil:
		reply.IsRefusal = true
	case n.sim.failsToStore(m):
		if n.sim.returnsError(m) {
			return
		}
		reply.IsRefusal = true
	case n.has(panics) && m.Index > n.last():
		n.crash("AppendEntries", fmt.Sprintf("runtime error: index out of range [%d] with length %d", m.Index-1, n.last()))
		return
	case n.has(matchRejected) && m.Index > 0 && m.Index >= n.last():
	case n.termAt(m.Index) == m.LogTerm:
		n.store(m)
		n.adoptMembers()
		n.learnCommit(min(m.Commit, m.last()))
		if n.has(commitsWholeLog) {
			n.learnCommit(m.last())
		}
		reply.Success = true
	case n.has(commitsOnRejection):
		n.learnCommit(min(m.Commit, n.last()))
	}

	if reply.Success && len(m.Entries) > 0 {
		n.save()
		if n.has(requestUnanswered) {
			return
		}
	}

	switch style := n.sim.Dialect.Reply; {
	case style == LastIndex, n.has(statesLastIndex) && reply.Success:
		reply.Index = n.last()
	case style == MatchIndex && reply.Success:
		reply.Index = m.last()
	}
	reply.Hint = n.last()
	n.replyAfterSync(false, m, reply)
}

// store adds the entries of an append. It truncates only at a conflict, since a shorter append may have been overtaken.
func (n *node) store(m *Message) {
	for i, e := range m.Entries {
		if index := m.Index + 1 + Index(i); n.termAt(index) != e.Term {
			n.log = append(n.log[:index-1], e)
		}
	}
}

// learnCommit takes over the leader's commit index.
func (n *node) learnCommit(index Index) {
	if !n.has(commitNotLearned) {
		n.commitTo(index)
	}
}

func (n *node) commitTo(index Index) {
	if index > n.commit {
		n.commit = index
		n.record(Record{Kind: Committed})
		n.startApplier()
	}
}

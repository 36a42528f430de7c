package paperraft

import (
	"slices"
	"time"
)

// A node is one server of figure 2 of the paper. This file has its life cycle, its elections and its part as a follower.
type node struct {
	sim *simulation
	id  NodeID

	// These survive a restart.
	term     Term
	votedFor NodeID
	log      []Term
	members  *Members

	isUp     bool
	role     Role
	commit   Index
	votes    int
	progress map[NodeID]*progress // nil unless it leads

	syncedAt time.Duration // when its last write is on the disk
	unsynced Index         // how many of a leader's last entries are not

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
	return n.log[i-1]
}

func (n *node) peers() []NodeID { return without(n.members.all(), n.id) }

func (n *node) isVoter() bool { return slices.Contains(n.members.Voters, n.id) }

func (n *node) record(r Record) {
	r.At = n.sim.now
	r.Node = n.id
	r.Term = n.term
	r.Role = n.role
	r.Last = n.last()
	r.Commit = n.commit
	n.sim.Records = append(n.sim.Records, r)
}

// after sets a timer that does not outlive the process.
func (n *node) after(d time.Duration, fire func()) {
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
	n.isUp = true
	n.commit = 0
	n.record(Record{Kind: Started, Members: n.members})
	n.resetElectionTimer()
}

func (n *node) stop(how Effect) {
	n.isUp = false
	n.stops++
	n.role = Follower
	n.progress = nil

	if how == Kill {
		n.record(Record{Kind: Crashed})
	} else {
		n.record(Record{Kind: Stopped})
	}
}

func (n *node) resetElectionTimer() {
	n.timerResets++
	resets := n.timerResets
	n.after(n.sim.Election+n.sim.upTo(n.sim.Election), func() {
		if n.timerResets == resets && n.role != Leader && n.isVoter() {
			n.campaign()
		}
	})
}

func (n *node) campaign() {
	n.term++
	n.role = Candidate
	n.votedFor = n.id
	n.votes = 1
	n.progress = nil
	n.record(Record{Kind: RoleChanged})

	n.resetElectionTimer()
	for _, peer := range without(n.members.Voters, n.id) {
		n.send(&Message{Type: Vote, To: peer, Index: n.last(), LogTerm: n.termAt(n.last())})
	}

	if n.members.isMajority(n.votes) {
		n.becomeLeader()
	}
}

func (n *node) becomeFollower(term Term) {
	if term > n.term {
		n.term = term
		n.votedFor = 0
	}

	// Only a leader has no timer running. Resetting the others' would let a stale candidate delay every election.
	if n.role == Leader {
		n.resetElectionTimer()
	}

	n.role = Follower
	n.progress = nil
	n.record(Record{Kind: RoleChanged})
}

func (n *node) handle(m *Message) {
	if m.Term > n.term {
		n.becomeFollower(m.Term)
	}

	switch {
	case m.Type == Append:
		n.handleAppend(m)
	case m.Type == Heartbeat:
		n.handleHeartbeat(m)
	case m.Type == Vote:
		n.handleVote(m)
	case m.Request.Term != n.term: // the reply to a request of an earlier term
	case m.Type == VoteReply:
		n.countVote(m)
	case n.role == Leader:
		n.handleReply(m)
	}
}

func (n *node) handleVote(m *Message) {
	lastTerm := n.termAt(n.last())
	isUpToDate := m.LogTerm > lastTerm || m.LogTerm == lastTerm && m.Index >= n.last()
	isGranted := m.Term == n.term && n.votedFor == 0 && isUpToDate

	if isGranted {
		n.votedFor = m.From
		n.resetElectionTimer()
	}
	n.replyAfterSync(isGranted, m, &Message{Success: isGranted})
}

func (n *node) countVote(m *Message) {
	if n.role != Candidate || !m.Success {
		return
	}

	n.votes++
	if n.members.isMajority(n.votes) {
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
	n.resetElectionTimer()
	return true
}

func (n *node) handleHeartbeat(m *Message) {
	if n.followSender(m) {
		n.commitTo(m.Commit)
	}
	n.reply(m, &Message{})
}

func (n *node) handleAppend(m *Message) {
	reply := &Message{}
	switch {
	case !n.followSender(m):
	case n.fault(RejectAppends) != nil:
		reply.IsRefusal = true
	case n.termAt(m.Index) == m.LogTerm:
		n.store(m)
		n.adoptMembers()
		n.commitTo(min(m.Commit, m.last()))
		reply.Success = true
	}

	switch style := n.sim.Dialect.Reply; {
	case style == LastIndex:
		reply.Index = n.last()
	case style == MatchIndex && reply.Success:
		reply.Index = m.last()
	}
	reply.Hint = n.last()
	n.replyAfterSync(reply.Success && len(m.Entries) > 0, m, reply)
}

// store adds the entries of an append. It truncates only at a conflict, since a shorter append may have been overtaken.
func (n *node) store(m *Message) {
	for i, term := range m.Entries {
		if index := m.Index + 1 + Index(i); n.termAt(index) != term {
			n.log = append(n.log[:index-1], term)
		}
	}
}

func (n *node) commitTo(index Index) {
	if index > n.commit {
		n.commit = index
		n.record(Record{Kind: Committed})
	}
}

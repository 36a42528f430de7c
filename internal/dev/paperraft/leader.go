package paperraft

import (
	"slices"
	"time"
)

// progress is what a leader knows of one follower.
type progress struct {
	match, next Index
	call        *Message      // the append in flight, if the dialect allows only one
	heard       time.Duration // its last reply, or the election
}

func (n *node) becomeLeader() {
	n.role = Leader
	n.unsynced = 0
	n.resetProgress()
	n.record(Record{Kind: RoleChanged})

	if n.sim.Dialect.NoOp {
		n.appendEntry(NoOpAdded)
	}

	// A fault "from the start" must already apply to the first append.
	n.sim.injectAwaiting()
	n.tick(n.term)
}

func (n *node) resetProgress() {
	n.progress = map[NodeID]*progress{}
	for _, peer := range n.peers() {
		n.progress[peer] = &progress{next: n.last() + 1, heard: n.sim.now}
	}
}

// tick sends the heartbeats of a term for as long as the node leads in it.
func (n *node) tick(term Term) {
	if n.role != Leader || n.term != term {
		return
	}

	d := n.sim.Dialect
	if d.ChecksQuorum && !n.hasHeardMajority() {
		n.becomeFollower(n.term)
		return
	}

	for _, peer := range n.peers() {
		p := n.progress[peer]

		// A heartbeat has no consistency check, so it must not commit what the follower may not have.
		if d.OwnHeartbeats {
			n.send(&Message{Type: Heartbeat, To: peer, Commit: min(n.commit, p.match)})
		}

		// If the next index has run ahead, the append is empty, and its rejection reveals the loss.
		if !d.OwnHeartbeats || p.match < n.last() {
			n.sendAppend(peer)
		}
	}
	n.after(n.sim.Heartbeat, func() { n.tick(term) })
}

func (n *node) hasHeardMajority() bool {
	return n.isMajority(func(p *progress) bool { return n.sim.now-p.heard <= n.sim.LongestElection() })
}

// isMajority reports whether the leader and the other voters that satisfy is are a majority.
func (n *node) isMajority(is func(*progress) bool) bool {
	voters := 1
	for _, id := range n.members.Voters {
		if id != n.id && is(n.progress[id]) {
			voters++
		}
	}
	return n.members.isMajority(voters)
}

func (n *node) propose() {
	n.appendEntry(Proposed)

	if n.sim.Dialect.SendsAtOnce {
		for _, peer := range n.peers() {
			n.sendAppend(peer)
		}
	}
}

func (n *node) sendAppend(peer NodeID) {
	d, p := n.sim.Dialect, n.progress[peer]
	if p.call != nil {
		return
	}

	previous := p.next - 1
	entries := n.log[previous:]
	if d.MaxEntries > 0 {
		entries = entries[:min(len(entries), d.MaxEntries)]
	}

	m := &Message{Type: Append, To: peer, Index: previous, LogTerm: n.termAt(previous), Entries: slices.Clone(entries), Commit: n.commit}
	m.Fits = n.sim.node(peer).termAt(previous) == m.LogTerm
	m.Match = p.match
	n.send(m)

	if d.AdvancesOnSend {
		p.next = m.last() + 1
	}
	if d.OneInFlight && m.isSent() {
		p.call = m
	}
}

// handleReply processes the reply to an append or a heartbeat of the current term.
func (n *node) handleReply(m *Message) {
	d, p := n.sim.Dialect, n.progress[m.From]
	if p == nil {
		return // its sender has been removed
	}

	p.heard = n.sim.now
	if m.Type == HeartbeatReply {
		return
	}

	before := p.match
	var sendsAgain bool
	if m.Success {
		n.acknowledge(p, m)

		// Proposals that arrived during the call have waited for it.
		hasUnsent := m.Request.last() < p.next && p.next <= n.last()
		sendsAgain = d.OneInFlight && d.SendsAtOnce && hasUnsent
	} else {
		n.backOff(p, m)

		// Repeating the same append at once would fill the logs at the speed of the network.
		sendsAgain = d.RetriesAtOnce && p.next <= m.Request.Index
	}
	n.record(Record{Kind: Progressed, Peer: m.From, Match: p.match, Next: p.next, IsChange: p.match > before})

	n.advanceCommit()
	if sendsAgain {
		n.sendAppend(m.From)
	}
}

func (n *node) acknowledge(p *progress, m *Message) {
	f := n.fault(IgnoreAcks)
	if f == nil {
		p.match = max(p.match, m.Request.last())
	} else {
		m.IsIgnored = m.Request.last() > p.match
	}

	if f == nil || f.AdvancesNext {
		p.next = max(p.next, m.Request.last()+1)
	}
}

// backOff lowers the next index after a rejection, but never to an entry that is known to match.
func (n *node) backOff(p *progress, m *Message) {
	next := min(p.next, m.Request.Index)
	switch d := n.sim.Dialect; {
	case d.Reply == LastIndex:
		next = min(next, m.Index+1)
	case d.AdvancesOnSend && p.match > 0: // everything after the lost append has to be sent again
		next = p.match + 1
	case d.SkipsBack:
		next = min(next, m.Hint+1)
	}
	p.next = max(next, p.match+1)
}

// advanceCommit commits the highest entry of the leader's own term that a majority has (section 5.4.2).
func (n *node) advanceCommit() {
	if n.fault(FreezeCommit) != nil {
		return
	}

	for index := n.last() - n.unsynced; index > n.commit && n.termAt(index) == n.term; index-- {
		if n.isMajority(func(p *progress) bool { return p.match >= index }) {
			n.commitTo(index)
		}
	}
}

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
	n.unsynced, n.withheld = 0, 0
	n.lastAtElection = n.last()
	n.resetProgress()
	n.record(Record{Kind: RoleChanged})

	if n.sim.Dialect.NoOp {
		n.appendEntry(NoOpAdded, 0)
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

	peers := n.peers()
	if n.has(noHeartbeat) && len(peers) > 0 {
		peers = peers[:len(peers)-1]
	}

	for _, peer := range peers {
		p := n.progress[peer]

		// A heartbeat has no consistency check, so it must not commit what the follower may not have.
		if d.OwnHeartbeats {
			n.send(&Message{Type: Heartbeat, To: peer, Commit: min(n.commitToSend(), p.match)})
		}

		// If the next index has run ahead, the append is empty, and its rejection reveals the loss.
		if !d.OwnHeartbeats || p.match < n.last() {
			n.sendAppend(peer)
		}
	}
	n.after(n.heartbeatInterval(), func() { n.tick(term) })
}

func (n *node) heartbeatInterval() time.Duration {
	if n.has(lateHeartbeat) {
		return 3 * n.sim.Election
	}
	return n.sim.Heartbeat
}

func (n *node) commitToSend() Index {
	if n.has(wrongLeaderCommit) {
		return 0
	}
	return n.commit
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

func (n *node) propose(write WriteID) {
	n.appendEntry(Proposed, write)
	n.releaseEntry()
}

func (n *node) broadcastEntry() {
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

	var m *Message
	if p.next <= n.compacted {
		m = n.makeSnapshot(peer)
	} else {
		m = n.makeAppend(peer, p.next-1)
	}
	m.Fits = n.sim.node(peer).termAt(m.Index) == m.LogTerm
	m.Match, m.Next = p.match, p.next
	n.send(m)

	if d.AdvancesOnSend && m.Type == Append {
		p.next = n.lastSent(m) + 1
	}
	if d.OneInFlight && m.isSent() {
		p.call = m
	}
}

// makeAppend returns an append with the entries after previous.
func (n *node) makeAppend(peer NodeID, previous Index) *Message {
	entries := n.log[previous:max(previous, n.last()-n.withheld)]
	if most := n.sim.Dialect.MaxEntries; most > 0 {
		entries = entries[:min(len(entries), most)]
	}
	m := &Message{Type: Append, To: peer, Index: previous, LogTerm: n.termAt(previous), Entries: slices.Clone(entries),
		Commit: n.commitToSend()}

	switch {
	case n.has(prevIsNext):
		m.Index = previous + 1
	case n.has(wrongPrevTerm):
		m.LogTerm = 0
	case n.has(sentBeyondLog):
		m.Entries = slices.Concat(make([]Entry, len(entries)), entries)
	case n.has(entriesWithheld):
		m.Entries = nil
	}
	return m
}

// lastSent returns the last of the leader's entries that a request covers. Only with a bug does one reach beyond the log.
func (n *node) lastSent(request *Message) Index { return min(request.last(), n.last()) }

// handleReply processes the reply to an append or a heartbeat of the current term.
func (n *node) handleReply(m *Message) {
	d, p := n.sim.Dialect, n.progress[m.From]
	if p == nil {
		return // its sender has been removed
	}

	if !n.has(needlessStepDown) {
		p.heard = n.sim.now
	}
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
		sendsAgain = d.RetriesAtOnce && p.next < m.Request.Next
	}
	n.record(Record{Kind: Progressed, Peer: m.From, Match: p.match, Next: p.next, IsChange: p.match > before})

	n.advanceCommit()
	if sendsAgain {
		n.sendAppend(m.From)
	}
}

func (n *node) acknowledge(p *progress, m *Message) {
	match := n.lastSent(m.Request)
	next := match + 1
	switch {
	case n.has(ackNotCounted):
		match--
	case n.has(commitUnacknowledged):
		match = max(match, p.match+1)
	case n.has(nextNotAdvanced):
		next = p.next
	case n.has(snapshotRepeated) && m.Type == SnapshotReply:
		return
	}

	f := n.fault(IgnoreAcks)
	if f == nil {
		p.match = max(p.match, match)
	} else {
		m.IsIgnored = match > p.match
	}

	if f == nil || f.AdvancesNext {
		p.next = max(p.next, next)
	}
}

// backOff lowers the next index after a rejection, but never to an entry that is known to match.
func (n *node) backOff(p *progress, m *Message) {
	next := min(p.next, m.Request.Index)
	switch d := n.sim.Dialect; {
	case n.has(noBackOff):
		return
	case n.has(slowBackOff): // no hint applies
	case d.Reply == LastIndex:
		next = min(next, m.Index+1)
	case d.AdvancesOnSend && p.match > 0: // everything after the lost append has to be sent again
		next = p.match + 1
	case d.SkipsBack:
		next = min(next, m.Hint+1)
	}
	p.next = min(max(next, p.match+1), n.last()+1)
}

// advanceCommit commits the highest entry of the leader's own term that a majority has (section 5.4.2).
func (n *node) advanceCommit() {
	if n.fault(FreezeCommit) != nil {
		return
	}

	term := n.term
	if n.has(noCommit) {
		term--
	}

	for index := n.last() - n.unsynced; index > n.commit && n.termAt(index) == term; index-- {
		if n.has(commitWithoutMajority) || n.isMajority(func(p *progress) bool { return p.match >= index }) {
			n.commitTo(index)
		}
	}
}

package paperraft

// stored is the persistent state of figure 2 of the paper.
type stored struct {
	term     Term
	votedFor NodeID
	log      []Entry
}

// afterSync calls done when the node's earlier writes are on its disk, and a new one too if isWrite is set. Writes overlap, and
// the node goes on meanwhile.
func (n *node) afterSync(isWrite bool, done func()) {
	s := n.sim
	if isWrite {
		n.syncedAt = max(n.syncedAt, s.now+s.phase().Disk+s.delayOf(SlowCommit))
	}

	if n.syncedAt <= s.now {
		done()
		return
	}
	n.after(n.syncedAt-s.now, done)
}

// save starts the write of a follower's new entries.
func (n *node) save() {
	d := n.sim.phase().Disk + n.sim.delayOf(SlowFollower, n.id)
	if n.has(slowResponse) {
		d = n.sim.Dialect.CallTimeout * 3 / 2
	}
	n.syncedAt = max(n.syncedAt, n.sim.now+d)
}

// load sets the state of a node that starts to what is on its disk.
func (n *node) load(disk stored) {
	n.term = disk.term
	n.votedFor = disk.votedFor
	n.log = disk.log
	n.commit, n.applied = n.compacted, n.compacted

	if n.has(logLost) {
		n.log = nil
	}
	if n.has(confNotApplied) && n.stops > 0 {
		n.members = &Members{}
	}
	if n.has(voteForgotten) {
		n.votedFor = 0
	}
}

// replyAfterSync sends the response m to a request once all that it promises is on the disk.
func (n *node) replyAfterSync(isWrite bool, request, m *Message) {
	term := n.term
	n.afterSync(isWrite, func() {
		if n.term != term {
			m = &Message{Hint: n.last()}
		}
		n.reply(request, m)
	})
}

// appendEntry adds an entry to the leader's log. It may be sent at once, but is not committed until the leader has written it.
func (n *node) appendEntry(kind Kind, write WriteID) {
	index := n.indexOfNextEntry()
	n.log = append(n.log, Entry{n.termOfNextEntry(), write})
	n.record(Record{Kind: kind, Index: index})
	if n.sim.phase().Disk+n.sim.delayOf(SlowCommit) == 0 {
		return
	}

	term := n.term
	n.unsynced++
	n.afterSync(true, func() {
		if n.role == Leader && n.term == term {
			n.unsynced--
			n.advanceCommit()
		}
	})
}

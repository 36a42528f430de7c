package paperraft

import "slices"

// compact replaces the applied entries by a snapshot. The simulator keeps their terms, and the node no longer sends them.
func (n *node) compact() { n.compacted = n.applied }

func (n *node) makeSnapshot(peer NodeID) *Message {
	last := n.compacted
	return &Message{Type: Snapshot, To: peer, Index: last, LogTerm: n.termAt(last), Included: slices.Clone(n.log[:last])}
}

// handleSnapshot follows figure 13 of the paper, with the snapshot in one chunk.
func (n *node) handleSnapshot(m *Message) {
	isCurrent := n.followSender(m)
	isNew := isCurrent && m.Index > n.commit
	if isNew && !n.has(snapshotNotInstalled) {
		n.install(m)
	}
	n.replyAfterSync(isNew, m, &Message{Success: isCurrent})
}

func (n *node) install(m *Message) {
	if n.termAt(m.Index) != m.LogTerm {
		n.log = slices.Clone(m.Included)
	}
	n.adoptMembers()

	n.compacted, n.applied = m.Index, m.Index
	n.commitTo(m.Index)
	n.record(Record{Kind: Applied, Index: m.Index, EntryTerm: m.LogTerm, Write: n.writeAt(m.Index), IsSnapshot: true})
}

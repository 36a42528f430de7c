package eventlog

import "github.com/raftdiag/raftdiag"

// HandedOver writes that the transport was given the message.
func (l *Log) HandedOver(m Message) {
	if l.Enabled() && l.forPeer(&m) {
		l.message(raftdiag.HandedOver, &m, nil)
	}
}

// SendFailed writes that the transport could not deliver the message.
func (l *Log) SendFailed(m Message, err error) {
	if !l.Enabled() || !l.forPeer(&m) {
		return
	}
	e := l.event(raftdiag.SendFailed, raftdiag.HasPeer)
	header(e, &m)
	e.Peer = raftdiag.NodeID(m.To)
	text(e, err)
	l.emit(e)
}

// Received writes that a message arrived from the network.
func (l *Log) Received(m Message) {
	if l.Enabled() && !l.local(&m) {
		l.message(raftdiag.Received, &m, nil)
	}
}

// StepFailed writes that Raft rejected a received message.
func (l *Log) StepFailed(m Message, err error) {
	if l.Enabled() && !l.local(&m) {
		l.message(raftdiag.StepFailed, &m, err)
	}
}

// forPeer reports whether m is addressed to another node, rather than to this one or its storage threads.
func (l *Log) forPeer(m *Message) bool { return !isThread(m.To) && m.To != uint64(l.node) }

// local reports whether m comes from this node's storage threads or is self-addressed. A misrouted message from another
// process with this node's ID is not local.
func (l *Log) local(m *Message) bool {
	return isThread(m.From) || m.From == uint64(l.node) && m.To == uint64(l.node)
}

func (l *Log) message(k raftdiag.Kind, m *Message, err error) {
	e := l.event(k, 0)
	header(e, m)
	text(e, err)
	l.emit(e)
}

// header sets the fields that are meaningful for the type of m.
func header(e *raftdiag.Event, m *Message) {
	e.Set |= raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm
	e.Type = m.Type
	e.From, e.To, e.Term = raftdiag.NodeID(m.From), raftdiag.NodeID(m.To), raftdiag.Term(m.Term)
	switch m.Type {
	case raftdiag.MsgApp:
		e.Set |= raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit | raftdiag.HasEntries
		e.LogTerm, e.Index, e.Commit = raftdiag.Term(m.LogTerm), raftdiag.Index(m.Index), raftdiag.Index(m.Commit)
		e.Entries = uint64(m.Entries)
		if m.Entries > 0 {
			e.Set |= raftdiag.HasEntryTerm
			e.EntryTerm = raftdiag.Term(m.EntryTerm)
		}
	case raftdiag.MsgAppResp:
		e.Set |= raftdiag.HasIndex | raftdiag.HasReject
		e.Index, e.Reject = raftdiag.Index(m.Index), m.Reject
		if m.Reject {
			e.Set |= raftdiag.HasHint | raftdiag.HasLogTerm
			e.Hint, e.LogTerm = raftdiag.Index(m.RejectHint), raftdiag.Term(m.LogTerm)
		}
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		e.Set |= raftdiag.HasLogTerm | raftdiag.HasIndex
		e.LogTerm, e.Index = raftdiag.Term(m.LogTerm), raftdiag.Index(m.Index)
	case raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp:
		e.Set |= raftdiag.HasReject
		e.Reject = m.Reject
	case raftdiag.MsgSnap:
		if m.HasSnapshot {
			e.Set |= raftdiag.HasSnapshot
			e.Snapshot = raftdiag.Index(m.SnapshotIndex)
		}
	case raftdiag.MsgHeartbeat:
		e.Set |= raftdiag.HasCommit
		e.Commit = raftdiag.Index(m.Commit)
	case raftdiag.MsgProp:
		e.Set |= raftdiag.HasEntries
		e.Entries = uint64(m.Entries)
	case raftdiag.MsgReadIndexResp:
		e.Set |= raftdiag.HasIndex
		e.Index = raftdiag.Index(m.Index)
	}
}

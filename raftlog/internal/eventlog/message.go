package eventlog

import "github.com/raftdiag/raftdiag/model"

// HandedOver writes that the transport was given the message.
func (l *Log) HandedOver(m Message) {
	if l.Enabled() && l.forPeer(&m) {
		l.message(model.HandedOver, &m, nil)
	}
}

// SendFailed writes that the transport could not deliver the message.
func (l *Log) SendFailed(m Message, err error) {
	if !l.Enabled() || !l.forPeer(&m) {
		return
	}
	e := l.event(model.SendFailed, model.HasPeer)
	header(e, &m)
	e.Peer = model.NodeID(m.To)
	text(e, err)
	l.emit(e)
}

// Received writes that a message arrived from the network.
func (l *Log) Received(m Message) {
	if l.Enabled() && !l.local(&m) {
		l.message(model.Received, &m, nil)
	}
}

// StepFailed writes that Raft rejected a received message.
func (l *Log) StepFailed(m Message, err error) {
	if l.Enabled() && !l.local(&m) {
		l.message(model.StepFailed, &m, err)
	}
}

// forPeer reports whether m is addressed to another node, rather than to this one or its storage threads.
func (l *Log) forPeer(m *Message) bool { return !isThread(m.To) && m.To != uint64(l.node) }

// local reports whether m comes from this node's storage threads or is self-addressed. A misrouted message from another
// process with this node's ID is not local.
func (l *Log) local(m *Message) bool {
	return isThread(m.From) || m.From == uint64(l.node) && m.To == uint64(l.node)
}

func (l *Log) message(k model.Kind, m *Message, err error) {
	e := l.event(k, 0)
	header(e, m)
	text(e, err)
	l.emit(e)
}

// header sets the fields that are meaningful for the type of m.
func header(e *model.Event, m *Message) {
	e.Set |= model.HasType | model.HasFrom | model.HasTo | model.HasTerm
	e.Type = m.Type
	e.From, e.To, e.Term = model.NodeID(m.From), model.NodeID(m.To), model.Term(m.Term)
	switch m.Type {
	case model.MsgApp:
		e.Set |= model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries
		e.LogTerm, e.Index, e.Commit = model.Term(m.LogTerm), model.Index(m.Index), model.Index(m.Commit)
		e.Entries = uint64(m.Entries)
		if m.Entries > 0 {
			e.Set |= model.HasEntryTerm
			e.EntryTerm = model.Term(m.EntryTerm)
		}
	case model.MsgAppResp:
		e.Set |= model.HasIndex | model.HasReject
		e.Index, e.Reject = model.Index(m.Index), m.Reject
		if m.Reject {
			e.Set |= model.HasHint | model.HasLogTerm
			e.Hint, e.LogTerm = model.Index(m.RejectHint), model.Term(m.LogTerm)
		}
	case model.MsgVote, model.MsgPreVote:
		e.Set |= model.HasLogTerm | model.HasIndex
		e.LogTerm, e.Index = model.Term(m.LogTerm), model.Index(m.Index)
	case model.MsgVoteResp, model.MsgPreVoteResp:
		e.Set |= model.HasReject
		e.Reject = m.Reject
	case model.MsgSnap:
		if m.HasSnapshot {
			e.Set |= model.HasSnapshot
			e.Snapshot = model.Index(m.SnapshotIndex)
		}
	case model.MsgHeartbeat:
		e.Set |= model.HasCommit
		e.Commit = model.Index(m.Commit)
	case model.MsgProp:
		e.Set |= model.HasEntries
		e.Entries = uint64(m.Entries)
	case model.MsgReadIndexResp:
		e.Set |= model.HasIndex
		e.Index = model.Index(m.Index)
	}
}

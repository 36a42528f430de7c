package raftlog

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/raftlog/internal/eventlog"
)

// Boot logs the state that a group starts with, and begins a new incarnation. Call it once, after opening storage and before
// the first Ready.
func (l *Log) Boot(hs *raftpb.HardState, cs *raftpb.ConfState, first, last, applied uint64) {
	if l.Enabled() {
		l.log().Boot(hardState(hs), confState(cs), first, last, applied)
	}
}

// Open is Boot with the state read from s. applied is the last index that the state machine has applied.
func (l *Log) Open(s raft.Storage, applied uint64) {
	if !l.Enabled() {
		return
	}

	hs, cs, err := s.InitialState()
	if err != nil {
		l.StorageFailed(err)
		return
	}

	first, last, err := bounds(s)
	if err != nil {
		l.StorageFailed(err)
		return
	}
	l.Boot(hs, cs, first, last, applied)
}

func bounds(s IndexSource) (first, last uint64, err error) {
	if first, err = s.FirstIndex(); err == nil {
		last, err = s.LastIndex()
	}
	return first, last, err
}

// A StatusSource is a raft.Node or a *raft.RawNode.
type StatusSource interface{ Status() raft.Status }

// An IndexSource is a raft.Storage.
type IndexSource interface {
	FirstIndex() (uint64, error)
	LastIndex() (uint64, error)
}

// Took combines Status and Ready. It reads n and s only if the Log is enabled, because raft.Status copies every peer's
// progress. Call it right after RawNode.Ready or the receive from Node.Ready, before handling the Ready.
//
// It logs Raft's state as of the Ready. A Node may have advanced since; those changes are logged with the next Ready.
func (l *Log) Took(rd raft.Ready, n StatusSource, s IndexSource) {
	if !l.Enabled() {
		return
	}
	st := n.Status()
	first, last, err := bounds(s)
	sample := eventlog.NewSample()
	defer sample.Free()
	fillReady(&sample.Ready, &rd)
	fillStatus(&sample.Status, &st)
	l.log().Took(sample, first, last, err)
}

// Status logs Raft's state, each peer's progress on a leader, the configuration if it has changed, and the log; first and
// last are the bounds of storage. With a RawNode, call it before or after taking a Ready, or periodically. With a Node, use
// Took.
func (l *Log) Status(st raft.Status, first, last uint64) {
	if !l.Enabled() {
		return
	}
	sample := eventlog.NewSample()
	defer sample.Free()
	fillStatus(&sample.Status, &st)
	l.log().Status(&sample.Status, first, last)
}

// Ready logs a Ready with its messages to peers and its committed entries. An application that calls Status itself calls
// Ready in place of Took.
//
// With asynchronous storage writes, messages to the storage threads are not logged. The responses attached to them are,
// unless they are addressed to the node itself.
func (l *Log) Ready(rd raft.Ready) {
	if !l.Enabled() {
		return
	}
	sample := eventlog.NewSample()
	defer sample.Free()
	fillReady(&sample.Ready, &rd)
	l.log().Ready(&sample.Ready)
}

// Stored logs that the snapshot, entries and HardState of rd were persisted. Call it once they are as durable as the
// application makes them, and before Advance. With asynchronous storage writes use StoredMessage.
func (l *Log) Stored(rd raft.Ready) {
	if l.Enabled() {
		l.log().Stored(snapshot(rd.Snapshot), span(rd.Entries), hardState(rd.HardState))
	}
}

// StoredMessage is Stored for asynchronous storage writes: m is the MsgStorageAppend that the storage thread has persisted.
func (l *Log) StoredMessage(m *raftpb.Message) {
	if l.Enabled() && m.GetType() == raftpb.MsgStorageAppend {
		l.log().Stored(snapshot(m.Snapshot), span(m.Entries), eventlog.HardState{Term: m.GetTerm(), Vote: m.GetVote(), Commit: m.GetCommit()})
	}
}

// HandedOver logs that m was passed to the transport. Call it at that point, so that a message that the application drops
// shows up as missing.
func (l *Log) HandedOver(m *raftpb.Message) {
	if l.Enabled() {
		l.log().HandedOver(message(m))
	}
}

// SendFailed logs that the transport could not deliver m. Call it with the transport's error, next to
// Node.ReportUnreachable.
func (l *Log) SendFailed(m *raftpb.Message, err error) {
	if l.Enabled() {
		l.log().SendFailed(message(m), err)
	}
}

// Received logs that m arrived from the network. Call it before Step, even for messages that Step will ignore.
func (l *Log) Received(m *raftpb.Message) {
	if l.Enabled() {
		l.log().Received(message(m))
	}
}

// StepFailed logs that Step returned an error for m.
func (l *Log) StepFailed(m *raftpb.Message, err error) {
	if l.Enabled() {
		l.log().StepFailed(message(m), err)
	}
}

// Config logs the active configuration. Call it with the result of ApplyConfChange and the entry's index, or 0 if that is
// unknown. Without this call, the next Status logs the change.
func (l *Log) Config(cs *raftpb.ConfState, index uint64) {
	if l.Enabled() {
		l.log().Config(confState(cs), index)
	}
}

// Role logs a change of the node's role or of its known leader (0 for none). Call it where the application handles a
// SoftState. Ready logs the SoftState too.
func (l *Log) Role(from, to raft.StateType, term, lead uint64) {
	l.log().Role(role(from), role(to), term, lead)
}

package raftlog

// This file uses no Raft types. It is identical in raftlog and raftlog/raft37, which a test checks.

import (
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/raftlog/internal/eventlog"
)

// A Log writes the events of one Raft group on one node. It is safe for concurrent use, but call Status, Ready and Took from
// the Ready loop, so that their events stay in order.
//
// The methods of a nil Log, or of one whose Sink is disabled, do nothing, so callers need no check.
type Log struct{ events *eventlog.Log }

// New returns a Log for the group as node sees it. The group may be empty
// where a process has only one. A nil sink makes a Log that does nothing.
func New(s Sink, node uint64, group string) *Log {
	if s == nil {
		return nil
	}
	return &Log{eventlog.New(s, node, group)}
}

// log returns nil for a nil Log; a nil eventlog.Log does nothing either.
func (l *Log) log() *eventlog.Log {
	if l == nil {
		return nil
	}
	return l.events
}

// Enabled reports whether the Log writes anything. Use it to skip work that only the Log needs.
func (l *Log) Enabled() bool { return l.log().Enabled() }

// Proposing logs that a client's entry is about to be proposed. Call it before Propose.
func (l *Log) Proposing(size int) { l.log().Proposing(size) }

// Proposed logs that Raft accepted an entry. Call it when Propose succeeds. Pass 0 for an unknown index and term; that is
// the usual case, since Propose does not return them.
func (l *Log) Proposed(index, term uint64, size int) { l.log().Proposed(index, term, size) }

// ProposalDropped logs that an entry was rejected, by Propose or by the application itself.
func (l *Log) ProposalDropped(size int, err error) { l.log().ProposalDropped(size, err) }

// Waiting logs that a client is waiting for the entry at index to commit.
func (l *Log) Waiting(index uint64) { l.log().Waiting(index) }

// ProposalTimedOut logs that a client stopped waiting for its entry. index is 0 if unknown.
func (l *Log) ProposalTimedOut(index uint64, waited time.Duration) {
	l.log().Waited(model.ProposalTimedOut, index, waited)
}

// Applied logs that the state machine has applied all entries up to index, count of them in this batch.
func (l *Log) Applied(index uint64, count int) { l.log().Applied(index, count) }

// Replied logs that the client waiting for the entry at index was notified. Call it when the waiter is woken.
func (l *Log) Replied(index uint64, waited time.Duration) {
	l.log().Waited(model.Replied, index, waited)
}

// ApplyFailed logs that the state machine failed to apply the entry at index.
func (l *Log) ApplyFailed(index uint64, err error) { l.log().ApplyFailed(index, err) }

// SnapshotCreated logs that the application created a snapshot whose last entry has this index and term.
func (l *Log) SnapshotCreated(index, term uint64) { l.log().SnapshotCreated(index, term) }

// Operations for Slow: a slow storage write and a late tick.
const (
	SlowAppend = eventlog.SlowAppend
	SlowTick   = eventlog.SlowTick
)

// Slow logs that an operation took unusually long for the application. what names it: SlowAppend, SlowTick or "apply".
func (l *Log) Slow(what string, took time.Duration) { l.log().Slow(what, took) }

// StorageFailed logs that an append, a save or a snapshot was not persisted. Call it with the storage's error.
func (l *Log) StorageFailed(err error) { l.log().StorageFailed(err) }

// Stopped logs that the node shuts down, and why. Call it last: a log that just ends looks like a crash.
func (l *Log) Stopped(why string) { l.log().Stopped(why) }

// Panicked logs a fatal panic. The numbers in Raft's own panic messages are logged as fields too.
func (l *Log) Panicked(text string) { l.log().Panicked(text) }

// Recover logs a panic and re-panics. Defer it in the goroutine that drives Raft, which panics when storage has lost
// acknowledged entries.
func (l *Log) Recover() {
	if r := recover(); r != nil {
		l.Panicked(fmt.Sprint(r))
		panic(r)
	}
}

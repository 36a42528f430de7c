package eventlog

import (
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Log writes the events of one Raft group on one node. A nil Log, and a Log whose
// Sink is off, do nothing.
type Log struct {
	sink  Sink
	block BlockSink // sink, if it keeps blocks together
	node  model.NodeID
	group string

	mu     sync.Mutex
	config *model.Config // the last one written; never changed in place
	view   view
}

// New returns a Log for the group as node sees it; a nil sink makes a nil Log.
func New(s Sink, node uint64, group string) *Log {
	if s == nil {
		return nil
	}
	l := &Log{sink: s, node: model.NodeID(node), group: group}
	l.block, _ = s.(BlockSink)
	return l
}

// Enabled reports whether the Log writes anything.
func (l *Log) Enabled() bool { return l != nil && l.sink.Enabled() }

var events = sync.Pool{New: func() any { return new(model.Event) }}

// event returns a pooled event of kind k; emit releases it.
func (l *Log) event(k model.Kind, set model.Field) *model.Event {
	e := events.Get().(*model.Event)
	*e = model.Event{Kind: k, Set: set, Node: l.node, Group: l.group}
	return e
}

func (l *Log) emit(e *model.Event) {
	l.sink.Emit(e)
	e.Config, e.Text = nil, ""
	events.Put(e)
}

// Boot writes the state that a group starts with.
func (l *Log) Boot(hs HardState, c *model.Config, first, last, applied uint64) {
	if !l.Enabled() {
		return
	}

	l.mu.Lock()
	l.config = c
	l.view = view{known: true, hard: hs, soft: SoftState{Role: model.Follower}}
	l.mu.Unlock()
	e := l.event(model.Booted, model.HasTerm|model.HasVote|model.HasCommit|model.HasApplied|
		model.HasFirst|model.HasLast|model.HasConfig)
	e.Term, e.Vote, e.Commit = model.Term(hs.Term), model.NodeID(hs.Vote), model.Index(hs.Commit)
	e.First, e.Last, e.Applied = model.Index(first), model.Index(last), model.Index(applied)
	e.Config = c
	l.emit(e)
}

// Took writes a Ready and Raft's state as of that Ready. first and last are the bounds of storage, unless err is set.
func (l *Log) Took(s *Sample, first, last uint64, err error) {
	if !l.Enabled() {
		return
	}
	rd, st := &s.Ready, &s.Status
	l.mu.Lock()
	if !l.view.known {
		l.view.known, l.view.hard, l.view.soft = true, st.Hard, st.Soft
	}
	l.view.take(rd)
	v := l.view
	l.mu.Unlock()

	b := l.batch()
	defer b.end()
	if st.ID == 0 { // a Node that has stopped has no status
		b.ready(rd)
		b.contents(rd)
		return
	}
	current := st.Hard.Term == v.hard.Term
	st.Hard, st.Soft = v.hard, v.soft
	b.state(st)
	b.ready(rd)
	if current {
		b.peers(st)
	}
	b.config(st)
	if err != nil {
		e := l.event(model.StorageFailed, 0)
		text(e, err)
		b.emit(e)
	} else {
		end, unstable := v.end(last)
		b.logRow(st, first, end, unstable, model.HasLast|model.HasUnstable)
	}
	b.contents(rd)
}

// Status writes Raft's state. first and last are the bounds of storage.
func (l *Log) Status(st *Status, first, last uint64) {
	if !l.Enabled() || st.ID == 0 {
		return
	}

	l.mu.Lock()
	v := l.view
	l.mu.Unlock()
	b := l.batch()
	defer b.end()

	b.state(st)
	b.peers(st)
	b.config(st)
	end, unstable := v.end(last)
	set := model.HasLast

	switch {
	case v.known && st.Hard.Commit > v.hard.Commit && st.Hard.Commit > end:
		// Raft has accepted entries that are in neither the last Ready nor storage.
		set = 0
	case v.fresh && st.Hard.Commit == v.hard.Commit:
		set |= model.HasUnstable
	}
	b.logRow(st, first, end, unstable, set)
}

// Ready writes a Ready and its contents.
func (l *Log) Ready(rd *Ready) {
	if !l.Enabled() {
		return
	}
	l.mu.Lock()
	l.view.take(rd)
	l.mu.Unlock()
	b := l.batch()
	defer b.end()
	b.ready(rd)
	b.contents(rd)
}

// Stored writes that a snapshot, entries and a HardState were persisted.
func (l *Log) Stored(snap Snapshot, entries Span, hs HardState) {
	if !l.Enabled() {
		return
	}

	l.mu.Lock()
	l.view.stored(snap.Index, entries)
	l.mu.Unlock()
	b := l.batch()
	defer b.end()

	if snap.Index > 0 {
		b.emit(l.snapshot(model.SnapshotInstalled, snap))
	}

	if entries.Count > 0 {
		e := l.event(model.Appended, model.HasTerm|model.HasIndex|model.HasCount)
		e.Term, e.Index, e.Count = model.Term(entries.LastTerm), model.Index(entries.Last), uint64(entries.Count)
		b.emit(e)
	}

	if hs != (HardState{}) {
		e := l.event(model.HardStateSaved, model.HasTerm|model.HasVote|model.HasCommit)
		e.Term, e.Vote, e.Commit = model.Term(hs.Term), model.NodeID(hs.Vote), model.Index(hs.Commit)
		b.emit(e)
	}
}

// Proposing writes that an entry of the size is about to be proposed.
func (l *Log) Proposing(size int) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.Proposing, model.HasSize)
	e.Size = uint64(size)
	l.emit(e)
}

// Proposed writes that Raft accepted an entry; index and term may be 0.
func (l *Log) Proposed(index, term uint64, size int) {
	if !l.Enabled() {
		return
	}

	e := l.event(model.Proposed, model.HasSize)
	e.Size = uint64(size)
	setIndex(e, index)
	if term > 0 {
		e.Set |= model.HasTerm
		e.Term = model.Term(term)
	}
	l.emit(e)
}

// ProposalDropped writes that an entry was refused.
func (l *Log) ProposalDropped(size int, err error) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.ProposalDropped, model.HasSize)
	e.Size = uint64(size)
	text(e, err)
	l.emit(e)
}

// Waiting writes that a client waits for an entry.
func (l *Log) Waiting(index uint64) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.Waiting, model.HasIndex)
	e.Index = model.Index(index)
	l.emit(e)
}

// Waited writes how long a client waited for an entry; k is the outcome.
func (l *Log) Waited(k model.Kind, index uint64, waited time.Duration) {
	if !l.Enabled() {
		return
	}
	e := l.event(k, model.HasDuration)
	e.Duration = waited
	setIndex(e, index)
	l.emit(e)
}

// Applied writes that all entries up to index are applied.
func (l *Log) Applied(index uint64, count int) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.Applied, model.HasIndex|model.HasCount)
	e.Index, e.Count = model.Index(index), uint64(count)
	l.emit(e)
}

// ApplyFailed writes that the state machine failed to apply an entry.
func (l *Log) ApplyFailed(index uint64, err error) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.ApplyFailed, model.HasIndex)
	e.Index = model.Index(index)
	text(e, err)
	l.emit(e)
}

// Config writes the configuration in force since the entry at index, or 0.
func (l *Log) Config(c *model.Config, index uint64) {
	if !l.Enabled() {
		return
	}
	l.mu.Lock()
	l.config = c
	l.mu.Unlock()
	e := l.event(model.ConfigChanged, model.HasConfig)
	e.Config = c
	setIndex(e, index)
	l.emit(e)
}

// Role writes a change of the role or of the known leader.
func (l *Log) Role(from, to model.Role, term, lead uint64) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.RoleChanged, model.HasRole|model.HasOldRole|model.HasTerm|model.HasLead)
	e.OldRole, e.Role = from, to
	e.Term, e.Lead = model.Term(term), model.NodeID(lead)
	l.emit(e)
}

// SnapshotCreated writes that the application made a snapshot.
func (l *Log) SnapshotCreated(index, term uint64) {
	if l.Enabled() {
		l.emit(l.snapshot(model.SnapshotCreated, Snapshot{index, term}))
	}
}

func (l *Log) snapshot(k model.Kind, s Snapshot) *model.Event {
	e := l.event(k, model.HasIndex|model.HasTerm)
	e.Index, e.Term = model.Index(s.Index), model.Term(s.Term)
	return e
}

// Operations for Slow: a slow storage write and a late tick.
const (
	SlowAppend = "append"
	SlowTick   = "tick"
)

// Slow writes that the work took long.
func (l *Log) Slow(what string, took time.Duration) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.Slow, model.HasText|model.HasDuration)
	e.Text, e.Duration = what, took
	l.emit(e)
}

// StorageFailed writes that a storage read or write failed.
func (l *Log) StorageFailed(err error) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.StorageFailed, 0)
	text(e, err)
	l.emit(e)
}

// Stopped writes that the node shuts down.
func (l *Log) Stopped(why string) {
	if !l.Enabled() {
		return
	}
	e := l.event(model.Stopped, 0)
	say(e, why)
	l.emit(e)
}

// Panicked writes a fatal panic, with the numbers parsed from its text.
func (l *Log) Panicked(text string) {
	if !l.Enabled() {
		return
	}

	e := l.event(model.Panicked, 0)
	say(e, text)
	if n, ok := numberIn(text, "tocommit("); ok {
		e.Set |= model.HasCommit
		e.Commit = model.Index(n)
	}
	if n, ok := numberIn(text, "lastIndex("); ok {
		e.Set |= model.HasLast
		e.Last = model.Index(n)
	}
	l.emit(e)
}

// numberIn reads the number that follows the key in s.
func numberIn(s, key string) (uint64, bool) {
	_, s, ok := strings.Cut(s, key)
	if !ok {
		return 0, false
	}
	end := strings.IndexFunc(s, func(r rune) bool { return r < '0' || r > '9' })
	if end < 0 {
		end = len(s)
	}
	n, err := strconv.ParseUint(s[:end], 10, 64)
	return n, err == nil
}

func setIndex(e *model.Event, index uint64) {
	if index > 0 {
		e.Set |= model.HasIndex
		e.Index = model.Index(index)
	}
}

func text(e *model.Event, err error) {
	if err != nil {
		say(e, err.Error())
	}
}

func say(e *model.Event, s string) {
	if s != "" {
		e.Set |= model.HasText
		e.Text = s
	}
}

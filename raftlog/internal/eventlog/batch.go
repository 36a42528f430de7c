package eventlog

import (
	"cmp"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A batch is the events of one method call, in order.
type batch struct {
	l    *Log
	held []*model.Event // for a BlockSink
}

var batches = sync.Pool{New: func() any { return new(batch) }}

func (l *Log) batch() *batch {
	b := batches.Get().(*batch)
	b.l = l
	return b
}

func (b *batch) emit(e *model.Event) {
	if b.l.block != nil {
		b.held = append(b.held, e)
		return
	}
	b.l.emit(e)
}

func (b *batch) end() {
	if len(b.held) > 0 {
		b.l.block.EmitBlock(b.held)
		for i, e := range b.held {
			e.Config, e.Text = nil, ""
			events.Put(e)
			b.held[i] = nil
		}
		b.held = b.held[:0]
	}

	b.l = nil
	batches.Put(b)
}

func (b *batch) state(st *Status) {
	e := b.l.event(model.State, model.HasRole|model.HasTerm|model.HasVote|model.HasCommit|model.HasLead|model.HasApplied)
	e.Role, e.Term, e.Vote = st.Soft.Role, model.Term(st.Hard.Term), model.NodeID(st.Hard.Vote)
	e.Commit, e.Lead, e.Applied = model.Index(st.Hard.Commit), model.NodeID(st.Soft.Lead), model.Index(st.Applied)
	b.emit(e)
}

func (b *batch) peers(st *Status) {
	slices.SortFunc(st.Peers, func(p, q Progress) int { return cmp.Compare(p.Peer, q.Peer) })
	for i := range st.Peers {
		p := &st.Peers[i]
		e := b.l.event(model.ProgressRow, model.HasPeer|model.HasMatch|model.HasNext|model.HasProgressState|
			model.HasPaused|model.HasPendingSnapshot|model.HasRecentActive|model.HasLearner)
		e.Peer, e.Match, e.Next = model.NodeID(p.Peer), model.Index(p.Match), model.Index(p.Next)
		e.Progress.State, e.Paused = p.State, p.Paused
		e.PendingSnapshot, e.RecentActive, e.Learner = model.Index(p.PendingSnapshot), p.RecentActive, p.Learner
		if p.HasInflight {
			e.Set |= model.HasInflight
			e.Inflight = uint64(p.Inflight)
		}
		b.emit(e)
	}
}

// config writes the configuration if it has changed.
func (b *batch) config(st *Status) {
	b.l.mu.Lock()
	changed := !st.Members.equal(b.l.config)
	if changed {
		b.l.config = st.Members.config()
	}

	c := b.l.config
	b.l.mu.Unlock()
	if changed {
		e := b.l.event(model.ConfigChanged, model.HasConfig)
		e.Config = c
		b.emit(e)
	}
}

func (b *batch) logRow(st *Status, first, last, unstable uint64, set model.Field) {
	e := b.l.event(model.LogRow, set|model.HasFirst|model.HasCommit|model.HasApplied)
	e.First, e.Commit, e.Applied = model.Index(first), model.Index(st.Hard.Commit), model.Index(st.Applied)
	if set.Has(model.HasLast) {
		e.Last = model.Index(last)
	}
	if set.Has(model.HasUnstable) {
		e.Unstable = unstable
	}
	b.emit(e)
}

// ready writes a Ready's counts. "Persisted" messages are the vote and append responses, which Raft holds until the append
// is stored.
func (b *batch) ready(rd *Ready) {
	l := b.l
	e := l.event(model.Ready, model.HasImmediate|model.HasPersisted|model.HasEntries|model.HasCount)
	e.Entries, e.Count = uint64(rd.Entries.Count), uint64(len(rd.Committed))
	for i := range rd.Messages {
		switch m := &rd.Messages[i]; {
		case !l.forPeer(m):
		case m.afterAppend():
			e.Persisted++
		default:
			e.Immediate++
		}
	}

	if rd.HasSoft {
		e.Set |= model.HasRole | model.HasLead
		e.Role, e.Lead = rd.Soft.Role, model.NodeID(rd.Soft.Lead)
	}
	if rd.Hard != (HardState{}) {
		e.Set |= model.HasTerm | model.HasVote | model.HasCommit
		e.Term, e.Vote, e.Commit = model.Term(rd.Hard.Term), model.NodeID(rd.Hard.Vote), model.Index(rd.Hard.Commit)
	}
	b.emit(e)
}

// contents writes the messages, the snapshot and the committed entries.
func (b *batch) contents(rd *Ready) {
	l := b.l
	for i := range rd.Messages {
		if m := &rd.Messages[i]; l.forPeer(m) {
			e := l.event(model.Sent, 0)
			header(e, m)
			b.emit(e)
		}
	}

	if rd.Snapshot.Index > 0 {
		b.emit(l.snapshot(model.SnapshotReceived, rd.Snapshot))
	}

	n := len(rd.Committed)
	if n == 0 {
		return
	}

	e := l.event(model.Committed, model.HasCount|model.HasFirst|model.HasLast)
	e.Count = uint64(n)
	e.First, e.Last = model.Index(rd.Committed[0].Index), model.Index(rd.Committed[n-1].Index)
	b.emit(e)
	for i := range rd.Committed {
		ent := &rd.Committed[i]
		e := l.event(model.EntryCommitted, model.HasIndex|model.HasTerm|model.HasEntryType|model.HasSize)
		e.Index, e.Term = model.Index(ent.Index), model.Term(ent.Term)
		e.EntryType, e.Size = ent.Type, uint64(ent.Size)
		b.emit(e)
	}
}

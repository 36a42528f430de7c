package eventlog

import (
	"cmp"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag"
)

// A batch is the events of one method call, in order.
type batch struct {
	l    *Log
	held []*raftdiag.Event // for a BlockSink
}

var batches = sync.Pool{New: func() any { return new(batch) }}

func (l *Log) batch() *batch {
	b := batches.Get().(*batch)
	b.l = l
	return b
}

func (b *batch) emit(e *raftdiag.Event) {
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
	e := b.l.event(raftdiag.State, raftdiag.HasRole|raftdiag.HasTerm|raftdiag.HasVote|raftdiag.HasCommit|raftdiag.HasLead|raftdiag.HasApplied)
	e.Role, e.Term, e.Vote = st.Soft.Role, raftdiag.Term(st.Hard.Term), raftdiag.NodeID(st.Hard.Vote)
	e.Commit, e.Lead, e.Applied = raftdiag.Index(st.Hard.Commit), raftdiag.NodeID(st.Soft.Lead), raftdiag.Index(st.Applied)
	b.emit(e)
}

func (b *batch) peers(st *Status) {
	slices.SortFunc(st.Peers, func(p, q Progress) int { return cmp.Compare(p.Peer, q.Peer) })
	for i := range st.Peers {
		p := &st.Peers[i]
		e := b.l.event(raftdiag.ProgressRow, raftdiag.HasPeer|raftdiag.HasMatch|raftdiag.HasNext|raftdiag.HasProgressState|
			raftdiag.HasPaused|raftdiag.HasPendingSnapshot|raftdiag.HasRecentActive|raftdiag.HasLearner)
		e.Peer, e.Match, e.Next = raftdiag.NodeID(p.Peer), raftdiag.Index(p.Match), raftdiag.Index(p.Next)
		e.Progress.State, e.Paused = p.State, p.Paused
		e.PendingSnapshot, e.RecentActive, e.Learner = raftdiag.Index(p.PendingSnapshot), p.RecentActive, p.Learner
		if p.HasInflight {
			e.Set |= raftdiag.HasInflight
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
		e := b.l.event(raftdiag.ConfigChanged, raftdiag.HasConfig)
		e.Config = c
		b.emit(e)
	}
}

func (b *batch) logRow(st *Status, first, last, unstable uint64, set raftdiag.Field) {
	e := b.l.event(raftdiag.LogRow, set|raftdiag.HasFirst|raftdiag.HasCommit|raftdiag.HasApplied)
	e.First, e.Commit, e.Applied = raftdiag.Index(first), raftdiag.Index(st.Hard.Commit), raftdiag.Index(st.Applied)
	if set.Has(raftdiag.HasLast) {
		e.Last = raftdiag.Index(last)
	}
	if set.Has(raftdiag.HasUnstable) {
		e.Unstable = unstable
	}
	b.emit(e)
}

// ready writes a Ready's counts. "Persisted" messages are the vote and append responses, which Raft holds until the append
// is stored.
func (b *batch) ready(rd *Ready) {
	l := b.l
	e := l.event(raftdiag.Ready, raftdiag.HasImmediate|raftdiag.HasPersisted|raftdiag.HasEntries|raftdiag.HasCount)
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
		e.Set |= raftdiag.HasRole | raftdiag.HasLead
		e.Role, e.Lead = rd.Soft.Role, raftdiag.NodeID(rd.Soft.Lead)
	}
	if rd.Hard != (HardState{}) {
		e.Set |= raftdiag.HasTerm | raftdiag.HasVote | raftdiag.HasCommit
		e.Term, e.Vote, e.Commit = raftdiag.Term(rd.Hard.Term), raftdiag.NodeID(rd.Hard.Vote), raftdiag.Index(rd.Hard.Commit)
	}
	b.emit(e)
}

// contents writes the messages, the snapshot and the committed entries.
func (b *batch) contents(rd *Ready) {
	l := b.l
	for i := range rd.Messages {
		if m := &rd.Messages[i]; l.forPeer(m) {
			e := l.event(raftdiag.Sent, 0)
			header(e, m)
			b.emit(e)
		}
	}

	if rd.Snapshot.Index > 0 {
		b.emit(l.snapshot(raftdiag.SnapshotReceived, rd.Snapshot))
	}

	n := len(rd.Committed)
	if n == 0 {
		return
	}

	e := l.event(raftdiag.Committed, raftdiag.HasCount|raftdiag.HasFirst|raftdiag.HasLast)
	e.Count = uint64(n)
	e.First, e.Last = raftdiag.Index(rd.Committed[0].Index), raftdiag.Index(rd.Committed[n-1].Index)
	b.emit(e)
	for i := range rd.Committed {
		ent := &rd.Committed[i]
		e := l.event(raftdiag.EntryCommitted, raftdiag.HasIndex|raftdiag.HasTerm|raftdiag.HasEntryType|raftdiag.HasSize)
		e.Index, e.Term = raftdiag.Index(ent.Index), raftdiag.Term(ent.Term)
		e.EntryType, e.Size = ent.Type, uint64(ent.Size)
		b.emit(e)
	}
}

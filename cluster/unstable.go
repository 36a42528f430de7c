package cluster

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// An unstableLog holds what Readys have handed out and storage has not confirmed, which raft.Status does not show.
type unstableLog struct {
	first, last uint64 // of the entries; 0 if there are none
	lastTerm    uint64
	snapshot    uint64 // its index, or 0

	commit  uint64 // as of the last Ready
	isAsync bool   // several Readys may be outstanding
	isFresh bool   // nothing was confirmed since the last Ready
}

// take adds a Ready.
func (u *unstableLog) take(rd raft.Ready) {
	if !raft.IsEmptyHardState(rd.HardState) {
		u.commit = rd.Commit
	}

	isStorageAppend := func(m raftpb.Message) bool { return m.Type == raftpb.MsgStorageAppend }
	u.isAsync = u.isAsync || slices.ContainsFunc(rd.Messages, isStorageAppend)
	u.isFresh = true

	// Without asynchronous writes, a new Ready comes only after the last one was dealt with.
	if index := rd.Snapshot.Metadata.Index; index > 0 || !u.isAsync {
		u.first, u.last, u.snapshot = 0, 0, index
	}

	if n := len(rd.Entries); n > 0 {
		if u.last == 0 || rd.Entries[0].Index < u.first {
			u.first = rd.Entries[0].Index
		}
		u.last, u.lastTerm = rd.Entries[n-1].Index, rd.Entries[n-1].Term
	}
}

// confirm notes that storage has the snapshot and the entries of rd.
func (u *unstableLog) confirm(rd raft.Ready) {
	u.isFresh = false
	if rd.Snapshot.Metadata.Index >= u.snapshot {
		u.snapshot = 0
	}
	if len(rd.Entries) == 0 || u.last == 0 {
		return
	}

	switch stored := rd.Entries[len(rd.Entries)-1]; {
	case stored.Index < u.first:
	case stored.Index < u.last:
		u.first = stored.Index + 1
	case stored.Term == u.lastTerm:
		u.first, u.last = 0, 0
	}
}

// row returns the event that describes the log, with only the fields that are known. first and last are the bounds of storage.
func (u *unstableLog) row(st raft.Status, first, last uint64) *model.Event {
	e := &model.Event{
		Kind: model.LogRow, Set: model.HasFirst | model.HasCommit | model.HasApplied,
		First: model.Index(first), Message: model.Message{Commit: model.Index(st.Commit)}, Applied: model.Index(st.Applied),
	}

	end, count := max(last, u.snapshot), uint64(0)
	if u.last > 0 {
		end, count = u.last, u.last-u.first+1
	}

	// Raft has accepted entries that are in neither the last Ready nor storage.
	if st.Commit > u.commit && st.Commit > end {
		return e
	}

	e.Set |= model.HasLast
	e.Last = model.Index(end)
	if u.isFresh && st.Commit == u.commit {
		e.Set |= model.HasUnstable
		e.Unstable = count
	}
	return e
}

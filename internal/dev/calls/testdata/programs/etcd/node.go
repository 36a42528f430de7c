package onetcd

import (
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A node keeps its storage and its state machine across restarts.
type node struct {
	*raft.RawNode
	*cluster
	id      uint64
	storage *raft.MemoryStorage
	highest uint64 // the last index that it ever had

	// The state machine.
	applied uint64
	members pb.ConfState
	writes  int
	reads   int

	isDown     bool
	isQuiesced bool // it is not ticked
	isAsync    bool
	isDiskBusy bool         // no asynchronous write completes
	unsynced   []pb.Message // of the type MsgStorageAppend
	unapplied  []pb.Entry
	applyAcks  []pb.Message
}

// seed replaces all that the node has stored.
func (n *node) seed(voters ...uint64) {
	n.storage = raft.NewMemoryStorage()
	n.members = pb.ConfState{Voters: voters}
	n.applied = 0

	if len(voters) > 0 {
		n.storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: n.members}})
		n.applied = 1
	}
}

// start also restarts the node, as after a crash.
func (n *node) start() {
	config := quietConfig(n.id, storage{n.storage, n})
	config.Applied = n.applied
	if n.configure != nil {
		n.configure(config)
	}

	n.RawNode, _ = raft.NewRawNode(config)
	n.isAsync = config.AsyncStorageWrites
	n.isDown = false
	n.unsynced, n.unapplied, n.applyAcks = nil, nil, nil
}

func (n *node) isLeader() bool { return n.BasicStatus().RaftState == raft.StateLeader }

// work does what the node's goroutines would do side by side.
func (n *node) work() {
	if n.now%(n.diskTicks+1) == 0 && !n.isDiskBusy {
		n.sync()
	}
	if n.now%(n.applyTicks+1) == 0 {
		n.applyQueued()
	}
	if n.mistake == "no-ready" || !n.HasReady() {
		return
	}

	rd := n.Ready()
	n.reads += len(rd.ReadStates)
	if n.isAsync {
		n.dispatch(rd)
	} else {
		n.handle(rd)
	}
}

func (n *node) handle(rd raft.Ready) {
	if n.sendsEarly && n.isLeader() {
		n.send(rd.Messages...)
		n.deliver()
		rd.Messages = nil
	}

	state := rd.HardState
	if n.skipsCommit && !rd.MustSync {
		state = pb.HardState{}
	}
	n.save(state, rd.Snapshot, rd.Entries)
	n.send(rd.Messages...)

	if n.advancesEarly {
		n.unapplied = append(n.unapplied, rd.CommittedEntries...)
	} else {
		n.apply(rd.CommittedEntries)
	}
	n.Advance(rd)
}

// dispatch is handle for AsyncStorageWrites.
func (n *node) dispatch(rd raft.Ready) {
	for _, m := range rd.Messages {
		switch m.To {
		case raft.LocalAppendThread:
			n.unsynced = append(n.unsynced, m)
		case raft.LocalApplyThread:
			n.unapplied = append(n.unapplied, m.Entries...)
			n.applyAcks = append(n.applyAcks, m.Responses...)
		default:
			n.send(m)
		}
	}
}

// sync stores all waiting writes with one fsync.
func (n *node) sync() {
	for _, m := range n.unsynced {
		var snapshot pb.Snapshot
		if m.Snapshot != nil {
			snapshot = *m.Snapshot
		}
		n.save(pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}, snapshot, m.Entries)

		for _, response := range m.Responses {
			if n.mistake != "no-persist-notice" || response.Type != pb.MsgStorageAppendResp {
				n.send(response)
			}
		}
	}
	n.unsynced = nil
}

func (n *node) save(state pb.HardState, snapshot pb.Snapshot, entries []pb.Entry) {
	if !raft.IsEmptySnap(snapshot) && n.mistake != "snapshot-not-stored" {
		n.storage.ApplySnapshot(snapshot)
		n.applied = snapshot.Metadata.Index
		n.members = snapshot.Metadata.ConfState
		n.unapplied = nil
	}
	if n.mistake != "entries-not-stored" {
		n.storage.Append(entries)
	}
	if !raft.IsEmptyHardState(state) && n.mistake != "hardstate-not-stored" {
		n.storage.SetHardState(state)
	}
}

func (n *node) applyQueued() {
	n.apply(n.unapplied)
	if n.mistake != "no-advance-apply" {
		n.send(n.applyAcks...)
	}
	n.unapplied, n.applyAcks = nil, nil
}

func (n *node) apply(entries []pb.Entry) {
	for _, e := range entries {
		if e.Index <= n.applied {
			continue
		}
		n.applied = e.Index

		switch {
		case e.Type != pb.EntryNormal:
			n.applyChange(e)
		case len(e.Data) > 0:
			n.writes++
		}
	}
}

func (n *node) applyChange(e pb.Entry) {
	if n.rejectsChanges || n.mistake == "conf-not-applied" && n.id == 2 {
		return
	}

	if e.Type == pb.EntryConfChangeV2 {
		var change pb.ConfChangeV2
		change.Unmarshal(e.Data)
		n.members = *n.ApplyConfChange(change)
		return
	}

	var change pb.ConfChange
	change.Unmarshal(e.Data)
	if n.cancelsChanges {
		change.NodeID = raft.None
	}
	n.members = *n.ApplyConfChange(change)
}

func (n *node) compact() {
	n.storage.CreateSnapshot(n.applied, &n.members, []byte("state"))
	n.storage.Compact(n.applied)
}

// storage is what the library reads.
type storage struct {
	*raft.MemoryStorage
	node *node
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	if s.node.mistake == "conf-not-stored" {
		return state, pb.ConfState{}, err
	}

	// What has been applied is committed, even if the commit index was not stored.
	if s.node.skipsCommit && !raft.IsEmptyHardState(state) {
		state.Commit = max(state.Commit, s.node.applied)
	}
	return state, s.node.members, err
}

func (s storage) Snapshot() (pb.Snapshot, error) {
	if s.node.now < s.node.snapshotFrom {
		return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
	}
	if s.node.mistake == "bad-snapshot" {
		return pb.Snapshot{}, nil
	}
	return s.MemoryStorage.Snapshot()
}

func (s storage) LastIndex() (uint64, error) {
	last, err := s.MemoryStorage.LastIndex()
	if s.node.mistake == "stale-suffix" {
		s.node.highest = max(s.node.highest, last)
		return s.node.highest, err
	}
	return last, err
}

func (s storage) Entries(low, high, maxSize uint64) ([]pb.Entry, error) {
	switch s.node.mistake {
	case "storage-read":
		return s.MemoryStorage.Entries(low-1, high-1, math.MaxUint64)
	case "library-panic":
		return nil, raft.ErrUnavailable
	}
	return s.MemoryStorage.Entries(low, high, maxSize)
}

package cluster

import (
	"cmp"
	"fmt"
	"sync"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// A disk holds a node's persistent state for each group.
type disk interface {
	// openGroup opens the group's storage, or bootstraps it with conf.
	openGroup(group string, first persisted) (groupDisk, error)
	close() error
}

// A groupDisk is one group's storage on a disk. Each write is atomic. Only the Raft loop uses it, except for apply.
type groupDisk interface {
	load() (persisted, error)
	save(rd raft.Ready) error
	saveConf(cs raftpb.ConfState) error
	apply(index uint64, state []byte) error
	compact(snap raftpb.Snapshot) error
	forget(index uint64) error // loses the entries above index
}

// persisted is the content of a groupDisk.
type persisted struct {
	snap    raftpb.Snapshot
	hard    raftpb.HardState
	conf    raftpb.ConfState
	entries []raftpb.Entry
	applied uint64
	state   []byte
}

// bootstrapState returns a new group's state: a snapshot at index 1 with conf.
func bootstrapState(conf raftpb.ConfState) persisted {
	return persisted{
		snap: raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: conf}},
		hard: raftpb.HardState{Term: 1, Commit: 1}, conf: conf, applied: 1,
	}
}

// disks are the disks of a cluster.
type disks interface {
	open(id uint64) (disk, error)
	// Faults for the disk of a stopped node:
	corrupt(id uint64, group string) error // the group's newest entry is cut in half
	empty(id uint64) error                 // all but terms and votes is lost
	wipe(id uint64) error                  // all is lost
}

// A store is a group's raft.Storage. Reads are served from memory, and every write goes to disk first.
//
// Only the Raft loop calls it, except for apply and, with asynchronous writes, save and forget.
type store struct {
	groupDisk
	mu   sync.RWMutex // guards mem and conf
	mem  *raft.MemoryStorage
	conf raftpb.ConfState
	lost bool // entries were lost, so appends that would leave a gap are dropped too
	// wrongTerm, if set, overrides the stored term of the entry at index.
	wrongTerm func(index, term uint64) uint64
}

// openStore loads the group, or bootstraps it with the state first.
func openStore(d disk, group string, first persisted) (s *store, applied uint64, state []byte, err error) {
	s = &store{}
	if s.groupDisk, err = d.openGroup(group, first); err == nil {
		applied, state, err = s.reload()
	}
	if err != nil {
		return nil, 0, nil, fmt.Errorf("open group %s: %w", group, err)
	}
	return s, applied, state, nil
}

// reload rebuilds the in-memory copy from disk.
func (s *store) reload() (applied uint64, state []byte, err error) {
	k, err := s.load()
	if err != nil {
		return 0, nil, err
	}

	mem := raft.NewMemoryStorage()
	if !raft.IsEmptySnap(k.snap) {
		err = mem.ApplySnapshot(k.snap)
	}
	if err := cmp.Or(err, mem.SetHardState(k.hard), mem.Append(k.entries)); err != nil {
		return 0, nil, err
	}

	s.mu.Lock()
	s.mem, s.conf = mem, k.conf
	s.mu.Unlock()
	return k.applied, k.state, nil
}

func (s *store) memory() *raft.MemoryStorage {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.mem
}

func (s *store) configure(cs raftpb.ConfState) {
	s.mu.Lock()
	s.conf = cs
	s.mu.Unlock()
}

func (s *store) configured() raftpb.ConfState {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.conf
}

// save persists a Ready.
func (s *store) save(rd raft.Ready) error {
	if len(rd.Entries) == 0 && raft.IsEmptyHardState(rd.HardState) && raft.IsEmptySnap(rd.Snapshot) {
		return nil
	}

	mem := s.memory()
	if last, _ := mem.LastIndex(); s.lost && len(rd.Entries) > 0 && rd.Entries[0].Index > last+1 {
		rd.Entries = nil
	}
	if err := s.groupDisk.save(rd); err != nil {
		return err
	}

	if !raft.IsEmptySnap(rd.Snapshot) {
		if err := mem.ApplySnapshot(rd.Snapshot); err != nil {
			return err
		}
		s.configure(rd.Snapshot.Metadata.ConfState)
	}

	if !raft.IsEmptyHardState(rd.HardState) {
		if err := mem.SetHardState(rd.HardState); err != nil {
			return err
		}
	}
	return mem.Append(rd.Entries)
}

func (s *store) saveConf(cs raftpb.ConfState) error {
	s.configure(cs)
	return s.groupDisk.saveConf(cs)
}

// compact makes a snapshot of the state at index and drops the entries up to
// there. It returns the snapshot's term.
func (s *store) compact(index uint64, state []byte) (term uint64, err error) {
	mem, conf := s.memory(), s.configured()
	snap, err := mem.CreateSnapshot(index, &conf, state)
	if err != nil {
		return 0, err
	}
	if err := s.groupDisk.compact(snap); err != nil {
		return 0, err
	}
	return snap.Metadata.Term, mem.Compact(index)
}

// forget loses the entries above index, as a store does that keeps its log in
// the wrong place.
func (s *store) forget(index uint64) error {
	if last, _ := s.memory().LastIndex(); last <= index {
		return nil
	}
	s.lost = true
	err := s.groupDisk.forget(index)
	if err == nil {
		_, _, err = s.reload()
	}
	return err
}

// A store is a raft.Storage.

func (s *store) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	hs, _, err := s.memory().InitialState()
	return hs, s.configured(), err
}

func (s *store) Entries(lo, hi, max uint64) ([]raftpb.Entry, error) {
	return s.memory().Entries(lo, hi, max)
}
func (s *store) LastIndex() (uint64, error)         { return s.memory().LastIndex() }
func (s *store) FirstIndex() (uint64, error)        { return s.memory().FirstIndex() }
func (s *store) Snapshot() (raftpb.Snapshot, error) { return s.memory().Snapshot() }

func (s *store) Term(i uint64) (uint64, error) {
	t, err := s.memory().Term(i)
	if err == nil && s.wrongTerm != nil {
		t = s.wrongTerm(i, t)
	}
	return t, err
}

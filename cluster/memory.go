package cluster

import (
	"fmt"
	"slices"
	"sync"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// memDisks holds a cluster's disks in memory.
type memDisks struct {
	mu    sync.Mutex
	disks map[uint64]memDisk
}

// A memDisk is a disk in memory. It outlives the processes that open it.
type memDisk map[string]*memGroup

type memGroup struct {
	mu        sync.Mutex
	persisted persisted
	broken    uint64 // an entry that cannot be read; 0: none
}

func (r *memDisks) open(id uint64) (disk, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.disks == nil {
		r.disks = map[uint64]memDisk{}
	}
	if r.disks[id] == nil {
		r.disks[id] = memDisk{}
	}
	return r.disks[id], nil
}

func (r *memDisks) wipe(id uint64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.disks, id)
	return nil
}

func (r *memDisks) corrupt(id uint64, group string) error {
	s := r.disks[id][group]
	if s == nil || len(s.persisted.entries) == 0 {
		return fmt.Errorf("node %d has no entries to damage", id)
	}
	s.broken = s.persisted.entries[len(s.persisted.entries)-1].Index
	return nil
}

func (r *memDisks) empty(id uint64) error {
	for _, s := range r.disks[id] {
		k := bootstrapState(s.persisted.conf)
		k.hard.Term, k.hard.Vote = s.persisted.hard.Term, s.persisted.hard.Vote
		s.persisted = k
	}
	return nil
}

func (d memDisk) close() error { return nil }

func (d memDisk) openGroup(group string, first persisted) (groupDisk, error) {
	if d[group] == nil {
		d[group] = &memGroup{persisted: first}
	}
	return d[group], nil
}

func (s *memGroup) load() (persisted, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	k := s.persisted
	k.entries = slices.Clone(k.entries)
	for _, e := range k.entries {
		if e.Index != s.broken {
			continue
		}
		data, err := e.Marshal()
		if err == nil {
			err = new(raftpb.Entry).Unmarshal(data[:len(data)/2])
		}
		return k, fmt.Errorf("entry %d: %w", e.Index, err)
	}
	return k, nil
}

func (s *memGroup) save(rd raft.Ready) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if !raft.IsEmptySnap(rd.Snapshot) {
		m := rd.Snapshot.Metadata
		s.persisted.snap, s.persisted.conf, s.persisted.entries = rd.Snapshot, m.ConfState, nil
		s.persisted.applied, s.persisted.state = m.Index, rd.Snapshot.Data
	}

	if len(rd.Entries) > 0 {
		s.cut(rd.Entries[0].Index)
		s.persisted.entries = append(s.persisted.entries, rd.Entries...)
	}
	if !raft.IsEmptyHardState(rd.HardState) {
		s.persisted.hard = rd.HardState
	}
	return nil
}

// cut drops the entries from index on.
func (s *memGroup) cut(index uint64) {
	i, _ := slices.BinarySearchFunc(s.persisted.entries, index, func(e raftpb.Entry, index uint64) int { return int(e.Index) - int(index) })
	if i < len(s.persisted.entries) { // Clip keeps later appends from overwriting slices already returned
		s.persisted.entries = slices.Clip(s.persisted.entries[:i])
	}
}

func (s *memGroup) saveConf(cs raftpb.ConfState) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.persisted.conf = cs
	return nil
}

func (s *memGroup) apply(index uint64, state []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.persisted.applied, s.persisted.state = index, state
	return nil
}

func (s *memGroup) compact(snap raftpb.Snapshot) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.persisted.snap = snap
	s.persisted.entries = slices.DeleteFunc(slices.Clone(s.persisted.entries),
		func(e raftpb.Entry) bool { return e.Index <= snap.Metadata.Index })
	return nil
}

func (s *memGroup) forget(index uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cut(index + 1)
	return nil
}

package hashicorptrace

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"
)

// A snapshotStore leaves sinks and readers unwrapped, because an FSM may assert their types.
type snapshotStore struct {
	raft.SnapshotStore
	t *tracer
}

func (s snapshotStore) Create(version raft.SnapshotVersion, index, term uint64, c raft.Configuration, configIndex uint64,
	trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, c, configIndex, trans)
	s.t.createdSnapshot.Store(index)
	return sink, s.t.snapshotFailed(err)
}

func (s snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, data, err := s.SnapshotStore.Open(id)
	if meta != nil {
		s.t.openedSnapshot.Store(meta.Index)
	}
	return meta, data, s.t.snapshotFailed(err)
}

// List is called on a leader when a follower needs a snapshot. BootstrapCluster calls it too, and expects none.
func (s snapshotStore) List() ([]*raft.SnapshotMeta, error) {
	list, err := s.SnapshotStore.List()
	if r := s.t.raft.Load(); err == nil && len(list) == 0 && r != nil && r.State() == raft.Leader {
		s.t.begin().Event("snapshot_failed").Word("text", "SnapshotStore.List returns no snapshot").Flush()
	}
	return list, s.t.snapshotFailed(err)
}

func (t *tracer) snapshotFailed(err error) error {
	if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		t.begin().Event("snapshot_failed").Err(err).Flush()
	}
	return err
}

func (m stateMachine) Snapshot() (raft.FSMSnapshot, error) {
	s, err := m.FSM.Snapshot()
	if err != nil {
		return s, m.t.snapshotFailed(err)
	}
	return fsmSnapshot{s, m.t}, nil
}

type fsmSnapshot struct {
	raft.FSMSnapshot
	t *tracer
}

func (s fsmSnapshot) Persist(sink raft.SnapshotSink) error {
	index := s.t.createdSnapshot.Load()
	err := s.FSMSnapshot.Persist(sink)
	if err == nil {
		s.t.begin().Event("snapshot_created").Num("index", index).Flush()
	}
	return s.t.snapshotFailed(err)
}

// Restore is called with the snapshot that was opened last: at startup, after InstallSnapshot and by Raft.Restore.
func (m stateMachine) Restore(data io.ReadCloser) error {
	index := m.t.openedSnapshot.Load()
	m.t.begin().Event("snapshot_restoring").Num("index", index).Flush()
	err := m.FSM.Restore(data)
	b := m.t.begin()
	if err != nil {
		b.Event("apply_failed").Num("index", index).Err(err).Flush()
	} else if b != nil {
		m.t.setApplied(b, index).Num("snapshot", index).Flush()
	}
	return err
}

package hashicorptrace

import "github.com/hashicorp/raft"

const currentTermKey = "CurrentTerm"

type stableStore struct {
	raft.StableStore
	t *tracer
}

func (s stableStore) SetUint64(key []byte, value uint64) error {
	err := s.StableStore.SetUint64(key, value)
	if err != nil {
		s.t.log.Begin().Event("storage_failed").Err(err).Flush()
	} else if string(key) == currentTermKey && s.t.term.Swap(value) != value {
		b := s.t.log.Begin().Event("hardstate").Num("term", value)
		if r := s.t.raft.Load(); r != nil && r.State() == raft.Candidate {
			s.t.role(b, "Candidate").ID("lead", 0)
		}
		b.Flush()
	}
	return err
}

type logStore struct {
	raft.LogStore
	t *tracer
}

// commitTracker is what raft.CommitTrackingLogStore of v1.8 adds to a log store.
type commitTracker interface {
	StageCommitIndex(index uint64) error
	GetCommitIndex() (uint64, error)
}

func (t *tracer) wrapLogs(logs raft.LogStore) raft.LogStore {
	if tracker, ok := logs.(commitTracker); ok {
		return struct {
			logStore
			commitTracker
		}{logStore{logs, t}, tracker}
	}
	return logStore{logs, t}
}

func (s logStore) IsMonotonic() bool {
	inner, ok := s.LogStore.(raft.MonotonicLogStore)
	return ok && inner.IsMonotonic()
}

func (s logStore) StoreLog(entry *raft.Log) error {
	return s.store([]*raft.Log{entry}, func() error { return s.LogStore.StoreLog(entry) })
}

func (s logStore) StoreLogs(entries []*raft.Log) error {
	return s.store(entries, func() error { return s.LogStore.StoreLogs(entries) })
}

// store traces a write. The library has no hook for proposals, but a leader stores each one as soon as it accepts it.
func (s logStore) store(entries []*raft.Log, write func() error) error {
	if r := s.t.raft.Load(); r != nil && r.State() == raft.Leader {
		b := s.t.log.Begin()
		for _, e := range entries {
			if e.Type == raft.LogCommand && !s.t.logsClients.Load() {
				b.Event("proposing").Num("size", uint64(len(e.Data)))
			}
			b.Event("proposed").Num("term", e.Term).Num("index", e.Index)
		}
		if b != nil {
			s.t.proposedIn = s.t.term.Load()
		}
		b.Flush()
	}

	err := write()
	b := s.t.log.Begin()
	if b == nil {
		return err
	}
	defer b.Flush()

	if err != nil {
		b.Event("storage_failed").Err(err)
	} else if n := len(entries); n > 0 {
		b.Event("appended").Num("term", entries[n-1].Term).Num("index", entries[n-1].Index).Num("count", uint64(n))
		for _, e := range entries {
			s.t.noteStored(e)
			if e.Type == raft.LogConfiguration {
				addConfig(b.Event("config").Num("index", e.Index), raft.DecodeConfiguration(e.Data))
			}
		}
	}
	return err
}

package onhashicorp

import (
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// A counter is the state machine.
type counter struct {
	value   atomic.Int64
	mistake string // the rule that it breaks
	onApply func() // may be nil
}

func (c *counter) Apply(*raft.Log) any {
	if c.onApply != nil {
		c.onApply()
	}
	return c.value.Add(1)
}

func (c *counter) Snapshot() (raft.FSMSnapshot, error) {
	return snapshot{c.value.Load(), c.mistake}, nil
}

func (c *counter) Restore(r io.ReadCloser) error {
	var value int64
	if _, err := fmt.Fscan(r, &value); err != nil && c.mistake != "snapshot-empty" {
		return err
	}

	c.value.Store(value)
	return nil
}

type snapshot struct {
	value   int64
	mistake string
}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	switch s.mistake {
	case "snapshot-error":
		return errors.New("no encoder for the state")
	case "snapshot-empty":
		return sink.Close()
	case "restore-failed":
		fmt.Fprint(sink, "value=")
	case "snapshot-not-kept":
		return sink.Cancel()
	}

	fmt.Fprint(sink, s.value)
	return sink.Close()
}

func (snapshot) Release() {}

// A faultyStore breaks the rule that mistake names.
type faultyStore struct {
	raft.LogStore
	mistake *atomic.Value
}

func (s faultyStore) StoreLogs(entries []*raft.Log) error {
	if s.mistake.Load() == "store-failed" {
		return errors.New("the store is read-only")
	}
	return s.LogStore.StoreLogs(entries)
}

func (s faultyStore) GetLog(index uint64, e *raft.Log) error {
	err := s.LogStore.GetLog(index, e)
	switch {
	case err != nil && s.mistake.Load() == "entry-unreadable":
		return errors.New("no such key")
	case e.Type == raft.LogCommand && s.mistake.Load() == "data-changed":
		e.Data = nil
	}
	return err
}

// An anonymousTransport clears the sender's ID in each append.
type anonymousTransport struct{ *raft.InmemTransport }

func (t anonymousTransport) AppendEntries(id raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest,
	response *raft.AppendEntriesResponse) error {
	copied := *request
	copied.ID = nil
	return t.InmemTransport.AppendEntries(id, to, &copied, response)
}

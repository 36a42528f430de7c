package onetcd

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A server is a Node of a group of one, with a Ready loop on the real clock.
type server struct {
	raft.Node
	storage *raft.MemoryStorage
	writes  atomic.Int64

	// The loop looks at these for a write whose data is "last".
	mistake string
	onApply func() // may be nil
}

// startServer returns a leader that has committed a write.
func startServer(ctx context.Context, s *server) *server {
	s.storage = raft.NewMemoryStorage()
	s.Node = raft.StartNode(quietConfig(1, s.storage), []raft.Peer{{ID: 1}})
	go s.serve(ctx)

	s.write(ctx, "first")
	return s
}

// write returns once the data is applied.
func (s *server) write(ctx context.Context, data string) {
	before := s.writes.Load()
	s.Propose(ctx, []byte(data))

	for s.writes.Load() == before {
		time.Sleep(5 * time.Millisecond)
	}
}

func (s *server) serve(ctx context.Context) {
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			s.Stop()
			return

		case <-ticker.C:
			s.Tick()

		case rd := <-s.Ready():
			s.storage.Append(rd.Entries)
			if !raft.IsEmptyHardState(rd.HardState) {
				s.storage.SetHardState(rd.HardState)
			}

			isLast := s.apply(rd.CommittedEntries)
			if isLast && s.mistake == "loop-stopped" {
				return
			}
			if isLast && s.mistake == "no-advance" {
				continue
			}
			s.Advance()
		}
	}
}

func (s *server) apply(entries []pb.Entry) (isLast bool) {
	for _, e := range entries {
		if e.Type == pb.EntryConfChange {
			var change pb.ConfChange
			change.Unmarshal(e.Data)
			s.ApplyConfChange(change)
			continue
		}
		if len(e.Data) == 0 {
			continue
		}

		isLast = string(e.Data) == "last"
		if isLast && s.onApply != nil {
			s.onApply()
		}
		s.writes.Add(1)
	}
	return isLast
}

// A table is a state machine whose put takes its mutex twice.
type table struct {
	mu   sync.Mutex
	rows int
}

func (t *table) put() {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.rows = t.size() + 1
}

func (t *table) size() int {
	t.mu.Lock()
	defer t.mu.Unlock()

	return t.rows
}

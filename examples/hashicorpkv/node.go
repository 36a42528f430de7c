package main

import (
	"context"
	"errors"
	"strconv"

	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

// A node passes the requests of clients to Raft.
type node struct {
	raft  *raft.Raft
	store kv.Store
}

func (n *node) Propose(ctx context.Context, payload []byte) error {
	return n.await(ctx, func() raft.Future { return n.raft.Apply(payload, 0) })
}

func (n *node) AddMember(ctx context.Context, id uint64, addr string) error {
	return n.await(ctx, func() raft.Future { return n.raft.AddVoter(serverID(id), raft.ServerAddress(addr), 0, 0) })
}

func (n *node) RemoveMember(ctx context.Context, id uint64) error {
	return n.await(ctx, func() raft.Future { return n.raft.RemoveServer(serverID(id), 0, 0) })
}

// await calls propose and waits for its result. The library's own timeout ends once the entry is queued.
func (n *node) await(ctx context.Context, propose func() raft.Future) error {
	done := make(chan error, 1)
	go func() { done <- propose().Error() }()
	select {
	case err := <-done:
		if errors.Is(err, raft.ErrNotLeader) {
			return kv.ErrNotLeader
		}
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *node) Status() kv.Status {
	snapshot, _ := strconv.ParseUint(n.raft.Stats()["last_snapshot_index"], 10, 64) // always a number
	return kv.Status{Leader: n.raft.State() == raft.Leader, Term: n.raft.CurrentTerm(), Commit: n.raft.CommitIndex(), Snapshot: snapshot}
}

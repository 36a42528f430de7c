package main

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

// A node drives Raft and applies what it commits.
type node struct {
	raft    raft.Node
	disk    *storage
	net     *transport
	store   kv.Store
	waiters sync.Map // payload -> chan struct{}, which is closed when the entry is applied

	// Only run uses these.
	members       raftpb.ConfState
	snapshotIndex uint64
	snapshotEvery uint64
}

// snapshotData is the application's part of a snapshot.
type snapshotData struct {
	Values map[string]string
	Addrs  map[uint64]string
}

// run is the Ready loop.
func (n *node) run(stop <-chan struct{}) {
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-stop:
			return
		case <-ticker.C:
			n.raft.Tick()
		case rd := <-n.raft.Ready():
			must(n.disk.save(rd))
			for _, m := range rd.Messages {
				n.net.send(m)
			}
			if !raft.IsEmptySnap(rd.Snapshot) {
				n.restore(rd.Snapshot)
			}
			for _, e := range rd.CommittedEntries {
				n.apply(e)
				n.notify(e)
				n.maybeSnapshot(e.Index)
			}
			n.raft.Advance()
		}
	}
}

func (n *node) apply(e raftpb.Entry) {
	switch {
	case e.Type == raftpb.EntryConfChange:
		var cc raftpb.ConfChange
		must(cc.Unmarshal(e.Data))
		n.members = *n.raft.ApplyConfChange(cc)
		if cc.Type == raftpb.ConfChangeAddNode {
			n.net.addPeer(cc.NodeID, string(cc.Context))
		}
	case len(e.Data) > 0:
		must(n.store.Apply(e.Data))
	}
}

func (n *node) notify(e raftpb.Entry) {
	if done, ok := n.waiters.LoadAndDelete(string(e.Data)); ok {
		close(done.(chan struct{}))
	}
}

func (n *node) maybeSnapshot(applied uint64) {
	if applied < n.snapshotIndex+n.snapshotEvery {
		return
	}
	data, err := json.Marshal(snapshotData{n.store.Snapshot(), n.net.addrs()})
	must(err)
	must(n.disk.compact(applied, &n.members, data))
	n.snapshotIndex = applied
}

func (n *node) restore(snap raftpb.Snapshot) {
	var data snapshotData
	must(json.Unmarshal(snap.Data, &data))
	n.store.Restore(data.Values)
	for id, addr := range data.Addrs {
		n.net.addPeer(id, addr)
	}
	n.members, n.snapshotIndex = snap.Metadata.ConfState, snap.Metadata.Index
}

// await calls propose and waits until the entry with that payload is applied.
func (n *node) await(ctx context.Context, payload []byte, propose func() error) error {
	done := make(chan struct{})
	n.waiters.Store(string(payload), done)
	defer n.waiters.Delete(string(payload))

	if err := propose(); err != nil {
		return err
	}
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *node) Propose(ctx context.Context, payload []byte) error {
	return n.await(ctx, payload, func() error { return n.raft.Propose(ctx, payload) })
}

func (n *node) AddMember(ctx context.Context, id uint64, addr string) error {
	return n.changeMembers(ctx, raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: id, Context: []byte(addr)})
}

func (n *node) RemoveMember(ctx context.Context, id uint64) error {
	return n.changeMembers(ctx, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: id})
}

func (n *node) changeMembers(ctx context.Context, cc raftpb.ConfChange) error {
	payload, err := cc.Marshal()
	if err != nil {
		return err
	}
	return n.await(ctx, payload, func() error { return n.raft.ProposeConfChange(ctx, cc) })
}

func (n *node) Status() kv.Status {
	s := n.raft.Status()
	snap, _ := n.disk.Snapshot() // MemoryStorage returns no error
	return kv.Status{Leader: s.RaftState == raft.StateLeader, Term: s.Term, Commit: s.Commit, Snapshot: snap.Metadata.Index}
}

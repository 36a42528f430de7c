// Package relay is a log of commands on etcd's raft v3.6, over TCP. $BUG selects a mistake, which starts after the first write.
// A comment that starts with "ends:" marks the line that the answer must name for a bug.
package relay

import (
	"errors"
	"io"
	"log"
	"os"
	"sync/atomic"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

var (
	bug     = os.Getenv("BUG")
	isArmed atomic.Bool
)

func has(name string) bool { return bug == name && isArmed.Load() }

type node struct {
	id      uint64
	raft    raft.Node
	storage *raft.MemoryStorage
	net     *transport
	batches chan []string
	applied atomic.Int64
}

func start(id uint64, net *transport) *node {
	n := &node{id: id, storage: raft.NewMemoryStorage(), net: net, batches: make(chan []string, 64)}
	c := &raft.Config{ID: id, ElectionTick: 50, HeartbeatTick: 2, Storage: n.storage, MaxSizePerMsg: 4096, MaxInflightMsgs: 16,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}
	n.raft = raft.StartNode(c, []raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}})
	return n
}

func (n *node) run() {
	go func() {
		for batch := range n.batches {
			n.applied.Add(int64(len(batch)))
		}
	}()

	for rd := range n.raft.Ready() { // ends: read-states
		n.storage.ApplySnapshot(rd.Snapshot)
		if !raft.IsEmptyHardState(rd.HardState) {
			n.storage.SetHardState(rd.HardState)
		}
		n.storage.Append(rd.Entries)
		if bug == "crowded" {
			crowd()
		}
		n.net.sendAll(n.prepare(rd.Messages))
		n.publish(rd.CommittedEntries)
		n.raft.Advance()
	}
}

// crowd handles other messages while a Ready waits, as the goroutines of a busy program do.
func crowd() {
	others := make([]pb.Message, 100)
	for i := range others {
		discard(&others[i])
	}
}

func discard(m *pb.Message) {
	if m.To == 0 {
		return
	}
	m.Reset()
}

func (n *node) prepare(ms []pb.Message) []pb.Message {
	for i := 0; i < len(ms); i++ {
		if has("no-recipient") && ms[i].Type == pb.MsgAppResp {
			ms[i].To = 0 // ends: no-recipient
		}
		if has("removed") && ms[i].Type == pb.MsgApp {
			ms = append(ms[:i], ms[i+1:]...) // ends: removed
			i--
		}
	}
	return ms
}

func (n *node) publish(entries []pb.Entry) {
	var batch []string
	for i := range entries {
		switch entries[i].Type {
		case pb.EntryConfChange:
			var cc pb.ConfChange
			cc.Unmarshal(entries[i].Data)
			n.raft.ApplyConfChange(cc)
		case pb.EntryNormal:
			if len(entries[i].Data) == 0 {
				break
			}
			if bug == "apply-error" || bug == "normal-error" {
				_ = n.check(entries[i].Data) // ends: apply-error
			}
			batch = append(batch, string(entries[i].Data))
		}
	}

	select {
	case n.batches <- batch:
	default:
	}
}

func (n *node) check(command []byte) error {
	if has("normal-error") || has("apply-error") && n.id == 3 {
		return errors.New("no such key: hunter2")
	}
	return nil
}

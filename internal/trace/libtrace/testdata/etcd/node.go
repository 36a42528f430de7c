// Package counter is a replicated counter on etcd's raft v3.7. The test of the hooks converts it for older versions.
package counter

import (
	"context"
	"io"
	"log"
	"os"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

var (
	style, bug = os.Getenv("STYLE"), os.Getenv("BUG")
	ctx        = context.Background()
	peers      = []raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}}
)

type network [4]chan *pb.Message

type node struct {
	id, applied uint64
	net         *network
	storage     *raft.MemoryStorage
	proposals   chan []byte
	stop, done  chan struct{}
	count       atomic.Int64
	conf        atomic.Value
	change      func(pb.ConfChange) *pb.ConfState
}

func (n *node) start() {
	n.stop, n.done = make(chan struct{}), make(chan struct{})
	c := &raft.Config{ID: n.id, ElectionTick: 10, HeartbeatTick: 1, Storage: n.storage, MaxSizePerMsg: 4096, MaxInflightMsgs: 16,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}
	c.AsyncStorageWrites = style == "async"
	if last, _ := n.storage.LastIndex(); style == "raw" {
		r, _ := raft.NewRawNode(c)
		_ = r.Bootstrap(peers) // refused after a restart
		go n.runRaw(r)
	} else if last == 0 {
		go n.run(raft.StartNode(c, peers))
	} else {
		go n.run(raft.RestartNode(c))
	}
}

func (n *node) run(r raft.Node) {
	defer close(n.done)
	defer r.Stop()
	n.change = func(cc pb.ConfChange) *pb.ConfState { return r.ApplyConfChange(&cc) }
	for ticks := time.Tick(10 * time.Millisecond); ; {
		select {
		case <-n.stop:
			return
		case <-ticks:
			r.Tick()
		case data := <-n.proposals:
			go r.Propose(ctx, data)
		case m := <-n.net[n.id]:
			if m.GetType() == pb.MsgProp { // it waits for a leader
				go r.Step(ctx, m)
			} else {
				r.Step(ctx, m)
			}
		case rd := <-r.Ready():
			if n.handle(rd); style != "async" && bug != "no-advance" {
				r.Advance()
			}
			reportSnapshots(rd, r.ReportSnapshot)
		}
	}
}

func (n *node) runRaw(r *raft.RawNode) {
	defer close(n.done)
	n.change = func(cc pb.ConfChange) *pb.ConfState { return r.ApplyConfChange(&cc) }
	for ticks := time.Tick(10 * time.Millisecond); ; {
		rd := r.Ready()
		n.handle(rd)
		r.Advance(rd)
		reportSnapshots(rd, r.ReportSnapshot)
		select {
		case <-n.stop:
			return
		case <-ticks:
			r.Tick()
		case data := <-n.proposals:
			r.Propose(data)
		case m := <-n.net[n.id]:
			r.Step(m)
		}
	}
}

func reportSnapshots(rd raft.Ready, report func(uint64, raft.SnapshotStatus)) {
	for _, m := range rd.Messages {
		if m.GetType() == pb.MsgSnap {
			report(m.GetTo(), raft.SnapshotFinish)
		}
	}
}

func (n *node) handle(rd raft.Ready) {
	if !raft.IsEmptySnap(rd.Snapshot) {
		n.storage.ApplySnapshot(rd.Snapshot)
	}
	if !raft.IsEmptyHardState(rd.HardState) && bug != "hardstate-not-stored" {
		n.storage.SetHardState(rd.HardState)
	}
	if bug != "entries-not-stored" {
		n.storage.Append(rd.Entries)
	}
	for _, e := range rd.CommittedEntries {
		n.apply(e)
	}
	n.send(rd.Messages)
}

func (n *node) apply(e *pb.Entry) {
	if e.GetType() == pb.EntryConfChange {
		var cc pb.ConfChange
		proto.Unmarshal(e.Data, &cc)
		n.conf.Store(n.change(cc))
	} else if len(e.Data) > 0 && e.GetIndex() > n.applied {
		n.applied = e.GetIndex()
		if n.count.Add(1); bug == "loop-blocked" {
			n.proposals <- nil
		}
	}
}

func (n *node) send(messages []*pb.Message) {
	for _, m := range messages {
		if m.GetTo() >= uint64(len(n.net)) { // to a storage thread, whose work is done
			n.send(m.GetResponses())
			continue
		}
		var copied pb.Message
		data, _ := proto.Marshal(m)
		proto.Unmarshal(data, &copied)
		select {
		case n.net[m.GetTo()] <- &copied:
		default:
		}
	}
}

package onetcd

import (
	"context"
	"flag"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

var (
	hasBug = flag.Bool("bug", false, "do not store the entries of a Ready")
	writes = flag.Int("writes", 5, "how many entries to commit")
)

func serve(ctx context.Context, nodes []raft.Node, i int, storage *raft.MemoryStorage, applied chan<- bool) {
	for n, ticks := nodes[i], time.Tick(10*time.Millisecond); ; {
		select {
		case <-ctx.Done():
			n.Stop()
			return
		case <-ticks:
			n.Tick()
		case rd := <-n.Ready():
			if !raft.IsEmptyHardState(rd.HardState) {
				storage.SetHardState(rd.HardState)
			}
			if !*hasBug {
				storage.Append(rd.Entries)
			}
			for _, m := range rd.Messages {
				go nodes[m.To-1].Step(ctx, m)
			}
			for _, e := range rd.CommittedEntries {
				if i == 0 && len(e.Data) > 0 {
					applied <- true
				}
			}
			n.Advance()
		}
	}
}

func TestWrites(t *testing.T) {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	nodes, storages, applied := make([]raft.Node, 3), make([]*raft.MemoryStorage, 3), make(chan bool, 1000)
	for i := range nodes {
		storages[i] = raft.NewMemoryStorage()
		members := raftpb.ConfState{Voters: []uint64{1, 2, 3}}
		storages[i].ApplySnapshot(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{ConfState: members, Index: 1, Term: 1}})
		storages[i].SetHardState(raftpb.HardState{Term: 1, Commit: 1})
		nodes[i] = raft.RestartNode(&raft.Config{ID: uint64(i + 1), ElectionTick: 10, HeartbeatTick: 1, Storage: storages[i],
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 64})
	}
	for i := range nodes {
		go serve(ctx, nodes, i, storages[i], applied)
	}
	for done, lost := 0, 0; done < *writes; time.Sleep(5 * time.Millisecond) {
		nodes[0].Propose(ctx, []byte("x"))
		select {
		case <-applied:
			done++
		case <-time.After(time.Second):
			if lost++; *hasBug || lost > 30 {
				t.Fatal("a write was not applied")
			}
		}
	}
}

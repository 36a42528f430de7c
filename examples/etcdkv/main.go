// Etcdkv is a key-value server on go.etcd.io/raft/v3. It has no instrumentation: raftdiag traces it with --trace.
package main

import (
	"maps"
	"slices"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

func main() {
	cfg := kv.ParseFlags()
	disk, restarted, err := openStorage(cfg.Dir)
	must(err)
	snap, err := disk.Snapshot()
	must(err)

	n := &node{disk: disk, snapshotEvery: cfg.SnapshotEvery}
	c := &raft.Config{
		ID: cfg.ID, Storage: disk, Applied: snap.Metadata.Index,
		ElectionTick: 10, HeartbeatTick: 1, PreVote: true, CheckQuorum: true,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
	}
	if restarted || cfg.Join {
		n.raft = raft.RestartNode(c)
	} else {
		var peers []raft.Peer
		for _, id := range slices.Sorted(maps.Keys(cfg.Peers)) {
			peers = append(peers, raft.Peer{ID: id, Context: []byte(cfg.Peers[id])})
		}
		n.raft = raft.StartNode(c, peers)
	}
	n.net = &transport{raft: n.raft, peers: map[uint64]*peer{}}
	for id, addr := range cfg.Peers {
		n.net.addPeer(id, addr)
	}
	if !raft.IsEmptySnap(snap) {
		n.restore(snap)
	}
	go func() { must(n.net.listen(cfg.Peers[cfg.ID])) }()

	stop := make(chan struct{})
	go n.run(stop)
	kv.Serve(cfg.HTTP, n, &n.store)
	stop <- struct{}{}
	n.raft.Stop()
}

// must ends the process: a Raft node cannot go on after its storage or its listener has failed.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

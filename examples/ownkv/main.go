// Ownkv is a key-value server with its own Raft, after the paper: elections, replication, snapshots and single-server membership changes.
// Its instrumentation is trace.go and the lines marked "raftdiag".
package main

import (
	"log"
	"path/filepath"
	"sync"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
	"github.com/raftdiag/raftdiag/rafttrace"
)

func main() {
	cfg := kv.ParseFlags()
	r := start(cfg, roundTrip)
	must(serveRPC(cfg.Peers[cfg.ID], r))
	kv.Serve(cfg.HTTP, r, &r.store)
	r.Stop()
}

// start loads a node's state and starts its loops.
func start(cfg kv.Config, send transport) *Raft {
	r := &Raft{id: cfg.ID, path: filepath.Join(cfg.Dir, "raft.json"), snapshotEvery: cfg.SnapshotEvery, send: send}
	r.committed, r.waiters = sync.NewCond(&r.mu), map[uint64]chan Entry{}

	restarted, err := kv.LoadFile(r.path, &r.durable)
	must(err)
	if !restarted {
		r.Log = []Entry{{Members: cfg.Peers}}
		if cfg.Join {
			r.Log[0].Members = nil
		}
	}
	r.store.Restore(r.Snapshot)
	r.commit, r.applied = r.Log[0].Index, r.Log[0].Index
	r.trace = rafttrace.Start(rafttrace.Config{ID: int(r.id), State: r.state()}) // raftdiag
	r.updateMembers()
	r.resetElectionTimer()

	go r.tickLoop()
	go r.applyLoop()
	return r
}

// Stop ends the node's loops. It then handles no further request or response.
func (r *Raft) Stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopped = true
	r.committed.Signal()
	r.trace.Stop() // raftdiag
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

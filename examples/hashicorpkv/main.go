// Hashicorpkv is a key-value server on github.com/hashicorp/raft. The line marked "raftdiag" is its instrumentation.
package main

import (
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
	"github.com/raftdiag/raftdiag/rafttrace/hashicorptrace"
)

func main() {
	cfg := kv.ParseFlags()
	c := raft.DefaultConfig()
	c.LocalID, c.LogLevel = serverID(cfg.ID), "INFO"
	c.LeaderLeaseTimeout, c.CommitTimeout = time.Second, 100*time.Millisecond
	c.SnapshotThreshold, c.SnapshotInterval, c.TrailingLogs = cfg.SnapshotEvery, 200*time.Millisecond, 4

	db, err := raftboltdb.NewBoltStore(filepath.Join(cfg.Dir, "raft.db"))
	must(err)
	snapshots, err := raft.NewFileSnapshotStore(cfg.Dir, 2, os.Stderr)
	must(err)
	tcp, err := raft.NewTCPTransport(cfg.Peers[cfg.ID], nil, 3, 2*time.Second, os.Stderr)
	must(err)
	restarted, err := raft.HasExistingState(db, db, snapshots)
	must(err)

	n := &node{}
	n.raft, err = hashicorptrace.NewRaft(c, fsm{&n.store}, db, db, snapshots, tcp, cfg.Trace) // raftdiag
	must(err)

	if !restarted && !cfg.Join {
		var servers []raft.Server
		for _, id := range slices.Sorted(maps.Keys(cfg.Peers)) {
			servers = append(servers, raft.Server{ID: serverID(id), Address: raft.ServerAddress(cfg.Peers[id])})
		}
		must(n.raft.BootstrapCluster(raft.Configuration{Servers: servers}).Error())
	}

	kv.Serve(cfg.HTTP, n, &n.store)
	must(n.raft.Shutdown().Error())
}

func serverID(id uint64) raft.ServerID { return raft.ServerID(strconv.FormatUint(id, 10)) }

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// Command dragonboat is a replicated counter on Dragonboat; see ../../libraries.go. It logs only what the library does.
//
//	dragonboat DIR CLIENT-ADDRESS OWN-ADDRESS ADDRESS,...
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	sm "github.com/lni/dragonboat/v3/statemachine"
)

const group = 1

type counter struct{ n uint64 }

func (c *counter) Update([]byte) (sm.Result, error) { c.n++; return sm.Result{Value: c.n}, nil }
func (c *counter) Lookup(any) (any, error)          { return c.n, nil }
func (c *counter) Close() error                     { return nil }

func (c *counter) SaveSnapshot(w io.Writer, _ sm.ISnapshotFileCollection, _ <-chan struct{}) error {
	_, err := fmt.Fprintln(w, c.n)
	return err
}

func (c *counter) RecoverFromSnapshot(r io.Reader, _ []sm.SnapshotFile, _ <-chan struct{}) error {
	_, err := fmt.Fscan(r, &c.n)
	return err
}

func main() {
	dir, client, own, all := os.Args[1], os.Args[2], os.Args[3], strings.Split(os.Args[4], ",")
	id, members := uint64(slices.Index(all, own)+1), map[uint64]string{}
	for i, address := range all {
		members[uint64(i+1)] = address
	}
	host, err := dragonboat.NewNodeHost(config.NodeHostConfig{NodeHostDir: dir, RTTMillisecond: 200, RaftAddress: own,
		Expert: config.ExpertConfig{LogDB: config.GetTinyMemLogDBConfig()}})
	if err != nil {
		log.Fatal(err)
	}
	defer host.Stop()
	node := config.Config{NodeID: id, ClusterID: group, ElectionRTT: 10, HeartbeatRTT: 1, CheckQuorum: true}
	if err := host.StartCluster(members, false, func(_, _ uint64) sm.IStateMachine { return new(counter) }, node); err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("/put", func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), 3*time.Second)
		defer cancel()
		if _, err := host.SyncPropose(ctx, host.GetNoOPSession(group), []byte{1}); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	http.HandleFunc("/status", func(w http.ResponseWriter, _ *http.Request) {
		leader, ok, _ := host.GetLeaderID(group)
		fmt.Fprint(w, ok && leader == id)
	})
	go func() { log.Fatal(http.ListenAndServe(client, nil)) }()
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	<-stop
}

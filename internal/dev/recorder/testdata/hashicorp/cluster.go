package main

import (
	"errors"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// A cluster has only one voter, so that a busy machine changes nothing.
type cluster struct{ leader, learner *raft.Raft }

func start() *cluster {
	_, first := raft.NewInmemTransport("1")
	_, second := raft.NewInmemTransport("2")
	first.Connect("2", second)

	c := &cluster{startNode(first, 20*time.Millisecond), startNode(second, time.Hour)}
	members := []raft.Server{{ID: "1", Address: "1"}, {ID: "2", Address: "2", Suffrage: raft.Nonvoter}}
	must(c.leader.BootstrapCluster(raft.Configuration{Servers: members}).Error())
	<-c.leader.LeaderCh()
	return c
}

func startNode(net raft.Transport, timeout time.Duration) *raft.Raft {
	c, store := raft.DefaultConfig(), &heldStore{raft.NewInmemStore(), string(net.LocalAddr())}
	c.LocalID, c.LogOutput, c.CommitTimeout = raft.ServerID(net.LocalAddr()), io.Discard, time.Millisecond
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = timeout, timeout, timeout
	r, err := raft.NewRaft(c, machine{}, store, store, raft.NewInmemSnapshotStore(), net)
	must(err)
	return r
}

func (c *cluster) stop() {
	must(c.leader.Shutdown().Error())
	must(c.learner.Shutdown().Error())
}

func (c *cluster) tick()  {}
func (c *cluster) write() { must(c.leader.Apply([]byte("secret"), 0).Error()) }

func (c *cluster) inject(fault string) {
	switch fault {
	case "hold":
		held.Store("1")
	case "release":
		held.Store("")
	case "stall":
		c.leader.Apply([]byte(fault), 0)
	default:
		must(c.leader.Apply([]byte(fault), 0).Error())
	}
}

// held has the ID of the node whose store blocks.
var held atomic.Value

func init() { held.Store(os.Getenv("HELD")) }

type heldStore struct {
	*raft.InmemStore
	id string
}

func (s *heldStore) StoreLogs(entries []*raft.Log) error {
	for held.Load() == s.id {
		time.Sleep(time.Millisecond)
	}
	return s.InmemStore.StoreLogs(entries)
}

type machine struct{}

func (machine) Apply(e *raft.Log) interface{} {
	switch string(e.Data) {
	case "stall":
		<-make(chan bool) // the stall
	case "slow":
		time.Sleep(1800 * time.Millisecond)
	}
	return nil
}

func (machine) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
func (machine) Restore(io.ReadCloser) error         { return errors.New("no snapshots") }

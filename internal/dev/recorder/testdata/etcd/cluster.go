package main

import (
	"io"
	"log"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A cluster runs on one goroutine, so that a busy machine changes nothing.
type cluster struct {
	nodes     [3]*raft.RawNode
	storages  [3]*raft.MemoryStorage
	abandoned *raft.RawNode
	fault     string
	value     string
}

func start() *cluster {
	c := &cluster{}
	for i := range c.nodes {
		s := raft.NewMemoryStorage()
		must(s.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{ConfState: pb.ConfState{Voters: []uint64{1, 2, 3}}, Index: 1, Term: 1}}))
		must(s.SetHardState(pb.HardState{Term: 1, Commit: 1}))
		n, err := raft.NewRawNode(&raft.Config{ID: uint64(i + 1), ElectionTick: 10, HeartbeatTick: 1, Storage: s, MaxSizePerMsg: 4096,
			MaxInflightMsgs: 16, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
		must(err)
		c.nodes[i], c.storages[i] = n, s
	}
	must(c.nodes[0].Campaign())
	c.settle()
	return c
}

func (c *cluster) stop() {}

func (c *cluster) write() {
	must(c.nodes[1].Propose([]byte("secret")))
	c.tick()
}

func (c *cluster) inject(fault string) {
	c.fault = fault
	switch fault {
	case "no-leader":
		must(c.nodes[1].Campaign())
		return
	case "no-advance":
		c.abandoned = start().nodes[0]
		c.abandoned.Tick()
		c.abandoned.Ready()
		return
	}

	must(c.nodes[1].Propose([]byte("last secret")))
	if fault == "lose-proposal" { // the follower's log still grows once
		must(c.nodes[0].Propose([]byte("secret")))
	}
	c.settle()
}

func (c *cluster) tick() {
	// The probes write the paths of lost messages once in each pulse. At full speed, the small ring would wrap between two pulses.
	if c.fault == "stall" {
		time.Sleep(5 * time.Millisecond)
	}

	for _, n := range c.nodes {
		n.Tick()
	}
	c.settle()
}

func (c *cluster) settle() {
	for isBusy := true; isBusy; {
		isBusy = false
		for i, n := range c.nodes {
			if n.HasReady() {
				isBusy = true
				c.handleReady(n, c.storages[i])
			}
		}
	}
}

func (c *cluster) handleReady(n *raft.RawNode, s *raft.MemoryStorage) {
	rd := n.Ready()
	if !raft.IsEmptyHardState(rd.HardState) {
		must(s.SetHardState(rd.HardState))
	}
	must(s.Append(rd.Entries))

	for _, m := range rd.Messages {
		if c.fault == "stall" && m.Type == pb.MsgAppResp || c.fault == "lose-proposal" && m.Type == pb.MsgProp {
			continue // the stall
		}
		if c.fault == "no-leader" {
			continue
		}
		must(c.nodes[m.To-1].Step(m))
	}
	for _, e := range rd.CommittedEntries {
		c.apply(e.Data)
	}
	n.Advance(rd)
}

func (c *cluster) apply(command []byte) { c.value = string(command) }

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

const (
	tickInterval = 100 * time.Millisecond
	timeoutTicks = 20 // of a proposal
)

// A command sets a key.
type command struct {
	ID         uint // from 1
	Key, Value string
}

// A proposal is a command whose client waits.
type proposal struct {
	index    uint64 // of its entry
	deadline int    // the tick at which it times out
}

// A node is one replica. It keeps its log and its data in memory, and only its run goroutine touches them.
type node struct {
	raft      *raft.RawNode
	storage   *raft.MemoryStorage
	transport *transport
	fault     fault
	log       *slog.Logger

	data    map[string]string
	ticks   int
	pending map[uint]proposal // by the command's ID

	// These are the values that were last logged.
	role         raft.StateType
	term, commit uint64
}

func newNode(id uint64, voters []uint64, t *transport, f fault, log *slog.Logger) (*node, error) {
	storage := raft.NewMemoryStorage()
	bootstrap := raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: voters}}
	if err := storage.ApplySnapshot(raftpb.Snapshot{Metadata: bootstrap}); err != nil {
		return nil, err
	}
	if err := storage.SetHardState(raftpb.HardState{Term: 1, Commit: 1}); err != nil {
		return nil, err
	}

	log.Info("starting node", "term", bootstrap.Term, "last_index", bootstrap.Index, "voters", voters)
	raw, err := raft.NewRawNode(&raft.Config{
		ID:              id,
		ElectionTick:    10,
		HeartbeatTick:   1,
		Storage:         faultyStorage{storage, f},
		MaxSizePerMsg:   maxDatagram / 2,
		MaxInflightMsgs: 256,
		Logger:          &raft.DefaultLogger{Logger: slog.NewLogLogger(log.Handler(), slog.LevelInfo)},
	})
	if err != nil {
		return nil, err
	}
	return &node{
		raft: raw, storage: storage, transport: t, fault: f, log: log,
		data: map[string]string{}, pending: map[uint]proposal{}, term: bootstrap.Term, commit: bootstrap.Index,
	}, nil
}

// run drives Raft until ctx ends. The node takes requests only while it is the leader.
func (n *node) run(ctx context.Context, requests <-chan command) error {
	ticks := time.Tick(tickInterval)
	for {
		var accepted <-chan command
		if n.isLeader() {
			accepted = requests
		}

		select {
		case <-ticks:
			n.tick()
		case m := <-n.transport.inbox:
			n.receive(m)
		case c := <-accepted:
			n.propose(c)
		case <-ctx.Done():
			n.log.Info("stopping node")
			return nil
		}

		for n.raft.HasReady() {
			if err := n.handleReady(n.raft.Ready()); err != nil {
				return err
			}
		}
	}
}

func (n *node) isLeader() bool { return n.raft.BasicStatus().RaftState == raft.StateLeader }

func (n *node) tick() {
	n.raft.Tick()
	n.ticks++

	for id, p := range n.pending {
		if n.ticks >= p.deadline {
			n.log.Warn("proposal failed", "index", p.index, "error", "timed out")
			delete(n.pending, id)
		}
	}
}

func (n *node) propose(c command) {
	n.log.Debug("proposing")
	data, err := json.Marshal(c)
	if err == nil {
		err = n.raft.Propose(data)
	}
	if err != nil {
		n.log.Warn("proposal failed", "error", err)
		return
	}

	// Each Ready is handled before the next request, so the new entry follows the last one in storage.
	last, _ := n.storage.LastIndex() // never fails in memory
	n.pending[c.ID] = proposal{index: last + 1, deadline: n.ticks + timeoutTicks}
	n.log.Debug("proposed", "index", last+1, "term", n.term)
}

func (n *node) handleReady(rd raft.Ready) error {
	n.logChanges()

	// The log is never compacted, so a Ready has no snapshot.
	if err := n.storage.Append(rd.Entries); err != nil {
		return fmt.Errorf("store entries: %w", err)
	}
	if !raft.IsEmptyHardState(rd.HardState) {
		if err := n.storage.SetHardState(rd.HardState); err != nil {
			return fmt.Errorf("store the hard state: %w", err)
		}
	}

	for _, m := range rd.Messages {
		n.log.Debug("created message", "raft", describe(m))
		n.send(m)
	}

	for _, e := range rd.CommittedEntries {
		if err := n.apply(e); err != nil {
			return fmt.Errorf("apply entry %d: %w", e.Index, err)
		}
	}

	n.raft.Advance(rd)
	return nil
}

func (n *node) apply(e raftpb.Entry) error {
	var c command
	if len(e.Data) > 0 { // a new leader appends an empty entry
		if err := json.Unmarshal(e.Data, &c); err != nil {
			return err
		}
		n.data[c.Key] = c.Value
	}
	n.log.Debug("applied", "index", e.Index)

	if _, ok := n.pending[c.ID]; ok {
		n.log.Debug("proposal done", "index", e.Index)
		delete(n.pending, c.ID)
	}
	return nil
}

func (n *node) send(m raftpb.Message) {
	if n.fault.dropsBeforeSend(m) {
		return
	}
	n.log.Debug("sending message", "raft", describe(m))

	if n.fault.dropsInTransit(m) {
		return
	}
	if err := n.transport.send(m); err != nil {
		n.log.Warn("send failed", "peer", m.To, "type", m.Type.String(), "error", err)
		n.raft.ReportUnreachable(m.To)
	}
}

func (n *node) receive(m raftpb.Message) {
	n.log.Debug("received message", "raft", describe(m))

	if !n.fault.dropsBeforeStep(m) {
		err := n.raft.Step(m)
		n.log.Debug("stepped message", "raft", describe(m), "error", err)
	}

	if m.Type == raftpb.MsgAppResp && n.isLeader() {
		p := n.raft.Status().Progress[m.From]
		n.log.Debug("progress", "peer", m.From, "match", p.Match, "next", p.Next)
	}
}

// describe returns a message without the data of its entries.
func describe(m raftpb.Message) string {
	return raft.DescribeMessage(m, func([]byte) string { return "" })
}

var roles = map[raft.StateType]string{raft.StateFollower: "follower", raft.StateCandidate: "candidate", raft.StateLeader: "leader"}

// logChanges logs the role and the commit index, if they have changed.
func (n *node) logChanges() {
	s := n.raft.BasicStatus()
	if s.RaftState != n.role || s.Term != n.term {
		n.role, n.term = s.RaftState, s.Term
		n.log.Info("role changed", "role", roles[n.role], "term", n.term)
	}

	if s.Commit != n.commit {
		n.commit = s.Commit
		n.log.Debug("committed", "commit", n.commit)
	}
}

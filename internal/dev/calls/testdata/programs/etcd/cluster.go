// Package onetcd drives etcd's raft, in ways that its documentation allows and in ways that it forbids.
package onetcd

import (
	"io"
	"log"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// electionTicks is small, so that a trace of many election timeouts is short.
const electionTicks = 5

// A cluster is three RawNodes on a simulated clock and network. Its zero value is the loop of the library's README.
type cluster struct {
	mistake   string             // the rule that the loop breaks
	configure func(*raft.Config) // may be nil
	transport func(*pb.Message)  // may be nil; edits a message in transit, or drops it by clearing its recipient

	diskTicks     int // how often asynchronous writes are synced
	applyTicks    int // how often queued entries are applied
	snapshotTicks int // how long a snapshot is in transit
	snapshotFrom  int // the time until which Storage is still building its snapshot

	sendsEarly     bool // a leader sends while it writes
	advancesEarly  bool // committed entries are queued, and applied after Advance
	skipsCommit    bool // a HardState is stored only if MustSync is set
	cancelsChanges bool // by clearing the NodeID
	rejectsChanges bool // by not calling ApplyConfChange
	skipsReports   bool // of snapshots that have arrived

	nodes    []*node
	now      int // in ticks
	inFlight []packet
}

type packet struct {
	pb.Message
	due int
}

func quietConfig(id uint64, storage raft.Storage) *raft.Config {
	return &raft.Config{
		ID:              id,
		ElectionTick:    electionTicks,
		HeartbeatTick:   1,
		Storage:         storage,
		PreVote:         true,
		MaxSizePerMsg:   1 << 20,
		MaxInflightMsgs: 256,
		Logger:          &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
}

// add starts a node whose storage is seeded with the voters. A node without any waits to join.
func (c *cluster) add(id uint64, voters ...uint64) *node {
	n := &node{cluster: c, id: id}
	n.seed(voters...)
	n.start()

	c.nodes = append(c.nodes, n)
	return n
}

// start creates the nodes, elects node 1 and commits some writes.
func (c *cluster) start() {
	for id := uint64(1); id <= 3; id++ {
		c.add(id, 1, 2, 3)
	}

	c.node(1).Campaign()
	c.settle()
	c.write(2)
}

// node returns nil for an unknown ID.
func (c *cluster) node(id uint64) *node {
	for _, n := range c.nodes {
		if n.id == id {
			return n
		}
	}
	return nil
}

// leader waits for an election if need be.
func (c *cluster) leader() *node {
	for range 40 * electionTicks {
		for _, n := range c.nodes {
			if !n.isDown && n.isLeader() {
				return n
			}
		}
		c.run(1)
	}
	panic("no node leads")
}

func (c *cluster) write(count int) {
	leader := c.leader()
	for i := range count {
		leader.Propose([]byte{'a' + byte(i)})
	}
	c.settle()
}

// settle runs until a proposal has been applied.
func (c *cluster) settle() { c.run(2 + 4*c.diskTicks + 2*c.applyTicks) }

func (c *cluster) run(ticks int) {
	for range ticks {
		c.now++
		for _, n := range c.nodes {
			if !n.isDown && !n.isQuiesced {
				n.Tick()
			}
		}
		c.exchange()
	}
}

// exchange handles Readys and delivers messages for some round trips, in no time.
func (c *cluster) exchange() {
	for range 6 {
		for _, n := range c.nodes {
			if !n.isDown {
				n.work()
			}
		}
		c.deliver()
	}
}

func (c *cluster) send(messages ...pb.Message) {
	for _, m := range messages {
		p := packet{m, c.now}
		if m.Type == pb.MsgSnap {
			p.due += c.snapshotTicks
		}
		c.inFlight = append(c.inFlight, p)
	}
}

func (c *cluster) deliver() {
	packets := c.inFlight
	c.inFlight = nil

	for _, p := range packets {
		if p.due > c.now {
			c.inFlight = append(c.inFlight, p)
			continue
		}

		m := p.Message
		if c.transport != nil {
			m.Entries = slices.Clone(m.Entries)
			c.transport(&m)
		}

		to := c.node(m.To)
		if c.mistake == "wrong-recipient" && m.To == 3 {
			to = c.node(2)
		}
		if to == nil || to.isDown {
			continue
		}

		to.Step(m)
		if m.Type == pb.MsgSnap && !c.skipsReports {
			c.node(m.From).ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

// outrun restarts node 3 behind the leader's compacted log.
func (c *cluster) outrun() {
	c.node(3).isDown = true
	c.write(3)

	leader := c.leader()
	leader.ReportUnreachable(3)
	leader.compact()
	c.node(3).start()
}

package onetcd

import (
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// long is longer than any wait that a rule counts in election timeouts.
const long = 12 * electionTicks

// A use is something that the documentation of etcd's raft allows.
type use struct {
	cluster cluster
	play    func(*cluster) // may be nil; runs between two series of writes
	idle    time.Duration  // before the test fails
}

// The comments say where the documentation allows each use.
var uses = map[string]use{
	"plain": {},

	// Usage, step 2: messages may be sent while the entries of their Ready are written. A leader may then lose them.
	"send-while-writing": {cluster: cluster{sendsEarly: true}},
	"crash-after-early-send": {play: func(c *cluster) {
		c.node(1).Propose([]byte("x"))
		c.send(c.node(1).Ready().Messages...)
		c.deliver()
		c.node(1).start()
	}},

	// Usage, step 4, and Node.Advance: it may be called before the entries are applied.
	"advance-before-apply": {cluster: cluster{advancesEarly: true, applyTicks: 3}, play: change(addLearner)},

	// Ready.MustSync: a change of the commit index need not be durable.
	"commit-index-not-stored": {cluster: cluster{skipsCommit: true}, play: func(c *cluster) { c.node(2).start() }},

	// Config.Applied may be left at 0, and the entries are then returned again.
	"replay-at-restart": {play: func(c *cluster) {
		c.node(2).applied = 0
		c.node(2).start()
	}},

	// Config.AsyncStorageWrites.
	"async":          {cluster: cluster{configure: async, diskTicks: 1, applyTicks: 2}},
	"async-snapshot": {cluster: cluster{configure: async, diskTicks: 1}, play: outrunFor(3 * electionTicks)},
	"async-crash-before-sync": {cluster: cluster{configure: async, diskTicks: 1}, play: func(c *cluster) {
		c.run(c.now % 2)
		c.node(1).Propose([]byte("x"))
		c.run(1)
		c.node(1).start()
		c.run(4 * electionTicks)
	}},
	"async-slow-follower": {cluster: cluster{configure: async}, play: func(c *cluster) {
		c.node(3).isDiskBusy = true
		c.write(1)
		c.run(long)
		c.node(3).isDiskBusy = false
	}},

	// Config.MaxCommittedSizePerReady, MaxSizePerMsg and MaxInflightMsgs.
	"small-batches": {
		cluster: cluster{configure: func(c *raft.Config) {
			c.MaxCommittedSizePerReady = 1
			c.MaxSizePerMsg = 0
			c.MaxInflightMsgs = 1
		}},
		play: func(c *cluster) {
			c.write(8)
			c.run(electionTicks)
		},
	},

	// Node.Propose: a proposal may be lost or refused, and the program repeats it.
	"proposal-lost": {play: func(c *cluster) {
		c.transport = drop(pb.MsgProp)
		c.node(2).Propose([]byte("x"))
		c.run(2 * electionTicks)

		c.transport = nil
		c.node(2).Propose([]byte("x"))
		c.settle()
	}},
	"forwarding-disabled": {
		cluster: cluster{configure: func(c *raft.Config) { c.DisableProposalForwarding = true }},
		play:    func(c *cluster) { c.node(2).Propose([]byte("x")) },
	},

	// Node.ProposeConfChange: a change may be dropped while another is pending.
	"change-dropped": {play: func(c *cluster) {
		c.node(1).ProposeConfChange(addLearner)
		change(addVoter)(c)
	}},

	// Usage, step 3, and Node.ApplyConfChange: the program may cancel or reject a change.
	"cancelled-change": {cluster: cluster{cancelsChanges: true}, play: change(addVoter)},
	"rejected-change":  {cluster: cluster{rejectsChanges: true}, play: change(addVoter)},

	// ConfChangeV2.
	"joint-change": {play: change(pb.ConfChangeV2{
		Transition: pb.ConfChangeTransitionJointImplicit,
		Changes:    []pb.ConfChangeSingle{{Type: pb.ConfChangeAddLearnerNode, NodeID: 3}},
	})},

	// Usage: a node joins without peers, after it was added.
	"late-joiner": {play: func(c *cluster) {
		change(addVoter)(c)
		c.node(1).compact()
		c.add(4)
		c.run(electionTicks)
	}},

	// Config.StepDownOnRemoval.
	"leader-removed": {
		cluster: cluster{configure: func(c *raft.Config) { c.StepDownOnRemoval = true }},
		play: func(c *cluster) {
			change(pb.ConfChange{Type: pb.ConfChangeRemoveNode, NodeID: 1})(c)
			c.node(1).isDown = true
			time.Sleep(stallTime)
		},
	},

	// Node.ReadIndex, whose context is the program's own. A request may be lost.
	"read-index": {play: readOnFollower},
	"lease-read": {
		cluster: cluster{configure: func(c *raft.Config) {
			c.CheckQuorum = true
			c.ReadOnlyOption = raft.ReadOnlyLeaseBased
		}},
		play: readOnFollower,
	},
	"read-index-rewritten": {
		cluster: cluster{transport: func(m *pb.Message) {
			if m.Type == pb.MsgReadIndex {
				m.Entries[0].Data = m.Entries[0].Data[:6]
			}
		}},
		play: readOnFollower,
	},
	"read-lost": {play: func(c *cluster) {
		c.transport = drop(pb.MsgReadIndex)
		c.node(2).ReadIndex([]byte("lost"))
		c.settle()

		c.transport = nil
		readOnFollower(c)
	}},

	// Node.ReportSnapshot is due once the transfer has ended, and does nothing after the follower's response.
	"snapshot-not-reported": {cluster: cluster{skipsReports: true}, play: outrunFor(electionTicks)},
	"snapshot-slow":         {cluster: cluster{snapshotTicks: long}, play: outrunFor(long + electionTicks)},
	"snapshot-in-transit":   {cluster: cluster{snapshotTicks: 2 * long}, play: outrunFor(long)},

	// Storage.Snapshot may return ErrSnapshotTemporarilyUnavailable.
	"snapshot-being-built": {cluster: cluster{snapshotFrom: 2 * long}, play: outrunFor(long)},

	// Storage.Term: the entry before the first one may be gone, so the log may be compacted at once.
	"compact-at-once": {play: func(c *cluster) {
		for _, n := range c.nodes {
			n.compact()
		}
	}},

	// RawNode.TickQuiesced: an idle group need not be ticked.
	"quiesced-then-awake": {play: func(*cluster) { time.Sleep(stallTime) }},
	"quiesced-at-end":     {idle: stallTime},

	// Node.TransferLeadership and ForgetLeader.
	"transfer-and-forget": {play: func(c *cluster) {
		c.node(3).TransferLeader(3)
		c.settle()
		c.node(1).ForgetLeader()
		c.settle()
	}},
}

var addVoter = pb.ConfChange{Type: pb.ConfChangeAddNode, NodeID: 4}

func change(members pb.ConfChangeI) func(*cluster) {
	return func(c *cluster) {
		c.node(1).ProposeConfChange(members)
		c.run(3 * electionTicks)
	}
}

func outrunFor(ticks int) func(*cluster) {
	return func(c *cluster) {
		c.outrun()
		c.run(ticks)
	}
}

func readOnFollower(c *cluster) {
	c.node(2).ReadIndex([]byte("read 1 of keys a to z"))
	c.settle()

	if c.node(2).reads != 1 {
		panic("the read got no index")
	}
}

func TestLegal(t *testing.T) {
	for name, u := range uses {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			c := &u.cluster
			c.start()
			if u.play != nil {
				u.play(c)
			}

			leader := c.leader()
			c.settle()
			before := leader.writes
			c.write(2)
			if leader.writes != before+2 {
				t.Fatal("nothing commits")
			}

			time.Sleep(u.idle)
			t.Error("the greeting is misspelt")
		})
	}

	// The loop has no deadline for applying an entry.
	t.Run("slow-apply", func(t *testing.T) {
		t.Parallel()

		s := startServer(t.Context(), &server{onApply: func() { time.Sleep(stallTime) }})
		s.write(t.Context(), "last")
		s.write(t.Context(), "one more")
		t.Error("the greeting is misspelt")
	})
}

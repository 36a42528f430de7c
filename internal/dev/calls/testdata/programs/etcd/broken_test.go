package onetcd

import (
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// stallTime is longer than the time for which the tracer and the rules allow a loop to pause.
const stallTime = 3 * time.Second

var addLearner = pb.ConfChange{Type: pb.ConfChangeAddLearnerNode, NodeID: 3}

func async(c *raft.Config) { c.AsyncStorageWrites = true }

// breakLater makes the mistake once the cluster works.
func breakLater(c *cluster, mistake string) {
	c.start()
	c.mistake = mistake
}

// cut drops all messages from and to a node.
func cut(id uint64) func(*pb.Message) {
	return func(m *pb.Message) {
		if m.From == id || m.To == id {
			m.To = raft.None
		}
	}
}

// electTwo lets node 3 vote for node 1, forget it in a restart, and vote for node 2 in the same term.
func electTwo(c *cluster) {
	c.configure = func(config *raft.Config) { config.PreVote = false }
	for id := uint64(1); id <= 3; id++ {
		c.add(id, 1, 2, 3)
	}

	for id := uint64(1); id <= 2; id++ {
		c.transport = cut(3 - id)
		c.node(id).Campaign()
		c.exchange()
		c.node(id).Propose([]byte{byte(id)})
		c.exchange()

		c.node(3).seed(1, 2, 3)
		c.node(3).start()
	}
}

// mistakes break the rule of their name.
var mistakes = map[string]func(c *cluster, rule string){
	"no-voters": func(c *cluster, _ string) {
		c.add(1)
		c.run(3 * electionTicks)
	},
	"snapshot-not-stored": func(c *cluster, rule string) {
		breakLater(c, rule)
		c.outrun()
		c.run(electionTicks)
	},
	"entries-not-stored": writeWithMistake,
	"storage-read":       writeWithMistake,
	"library-panic":      writeWithMistake,
	"wrong-recipient":    writeWithMistake,
	"stale-suffix": func(c *cluster, rule string) {
		breakLater(c, rule)
		c.transport = cut(1)
		c.write(4)

		// The next leader replaces the four entries of node 1 by one.
		c.run(6 * electionTicks)
		c.transport = nil
		c.run(2)
	},
	"no-ready": func(c *cluster, rule string) {
		writeWithMistake(c, rule)
		c.run(11 * electionTicks)
	},
	"never-ticked": func(c *cluster, _ string) {
		for id := uint64(1); id <= 3; id++ {
			c.add(id, 1, 2, 3)
		}
		time.Sleep(stallTime)
		c.exchange()
	},
	"tick-gap": func(c *cluster, _ string) {
		c.start()
		c.node(3).isQuiesced = true
		for range 3 * electionTicks {
			time.Sleep(60 * time.Millisecond)
			c.run(1)
		}
	},
	"no-persist-notice": runAsyncWithMistake,
	"no-advance-apply":  runAsyncWithMistake,
	"hardstate-not-stored": func(c *cluster, rule string) {
		c.mistake = rule
		c.start()
		c.node(2).applied = 1
		c.node(2).start()
		c.run(2)
	},
	"sent-before-stored": func(c *cluster, _ string) {
		c.start()
		c.node(1).Propose([]byte("x"))
		c.node(1).work()
		c.deliver()

		c.send(c.node(2).Ready().Messages...)
		c.deliver()
		c.node(2).start()
		c.run(2)
	},
	"conf-not-stored": func(c *cluster, rule string) {
		c.start()
		c.node(1).ProposeConfChange(addLearner)
		c.settle()

		c.mistake = rule
		c.node(2).start()
		c.run(2)
	},
	"restart-lost": func(c *cluster, _ string) {
		c.start()
		c.node(2).seed(1, 2, 3)
		c.node(2).start()
		c.run(2)
	},
	"applied-at-restart": func(c *cluster, _ string) {
		c.start()
		c.node(2).applied += 5
		c.node(2).start()
	},
	"conf-not-applied": func(c *cluster, rule string) {
		breakLater(c, rule)
		c.node(1).ProposeConfChange(addLearner)
		c.run(2 * electionTicks)
	},
	"conf-differs": func(c *cluster, _ string) {
		c.add(1, 1, 2, 3).Campaign()
		c.add(2, 1, 2)
		c.add(3, 1, 2, 3)
		c.settle()
		c.write(2)
	},
	"bad-snapshot": func(c *cluster, rule string) {
		breakLater(c, rule)
		c.outrun()
		c.run(electionTicks)
	},
	"no-snapshot-report": func(c *cluster, _ string) {
		c.start()
		c.transport = drop(pb.MsgSnap)
		c.outrun()
		c.run(7 * electionTicks)
	},
	"message-changed": func(c *cluster, _ string) {
		c.start()
		c.transport = func(m *pb.Message) { m.Entries = nil }
		c.write(2)
	},
	"voter-missing": func(c *cluster, _ string) {
		c.add(1, 1, 2, 3)
		c.run(4 * electionTicks)
	},
	"separate-groups": func(c *cluster, _ string) {
		c.add(1, 1)
		c.add(2, 2)
		c.write(2)
	},
	"never-stepped": func(c *cluster, _ string) {
		c.transport = drop(pb.MsgAppResp)
		c.start()
		c.run(2 * electionTicks)
	},
	"double-vote":        func(c *cluster, _ string) { electTwo(c) },
	"two-leaders":        func(c *cluster, _ string) { electTwo(c) },
	"committed-conflict": func(c *cluster, _ string) { electTwo(c) },
	"call-refused": func(c *cluster, _ string) {
		for id := uint64(1); id <= 3; id++ {
			c.add(id, 1, 2, 3)
		}
		c.run(1)
		c.node(1).Propose([]byte("before any election"))
	},
}

func writeWithMistake(c *cluster, rule string) {
	breakLater(c, rule)
	c.write(2)
}

func runAsyncWithMistake(c *cluster, rule string) {
	c.mistake = rule
	c.configure = async
	c.start()
	c.run(4 * electionTicks)
}

func drop(kind pb.MessageType) func(*pb.Message) {
	return func(m *pb.Message) {
		if m.Type == kind {
			m.To = raft.None
		}
	}
}

func TestBroken(t *testing.T) {
	for rule, play := range mistakes {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()

			// A panic of the library would end the other tests too.
			defer func() {
				_ = recover()
				t.Error("the cluster does not work")
			}()
			play(&cluster{}, rule)
		})
	}

	for rule, s := range map[string]*server{
		"no-advance":   {mistake: "no-advance"},
		"loop-stopped": {mistake: "loop-stopped"},
		"loop-blocked": {onApply: new(table).put},
	} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()

			startServer(t.Context(), s).Propose(t.Context(), []byte("last"))
			time.Sleep(stallTime)
			t.Error("the cluster does not work")
		})
	}
}

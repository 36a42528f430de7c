package onhashicorp

import (
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// simulate runs a test on a simulated clock.
func simulate(t *testing.T, play func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{}
		t.Cleanup(func() {
			for _, n := range c.nodes {
				c.stop(n)
			}
			time.Sleep(time.Minute) // until calls of the transport have timed out
		})
		play(t, c)
	})
}

func bootstrapAlone(n *node) {
	n.BootstrapCluster(raft.Configuration{Servers: []raft.Server{n.server()}}).Error()
}

func breakSnapshots(t *testing.T, c *cluster, rule string) {
	c.adjust = func(n *node) {
		n.counter.mistake = rule
		if rule == "snapshot-not-kept" { // the store in memory ignores Cancel
			n.snapshots, _ = raft.NewFileSnapshotStore(t.TempDir(), 1, io.Discard)
		}
	}
	c.start()
	c.write(2)
	c.outrun()
}

// startWithFaultyStores returns the switch that breaks the stores.
func startWithFaultyStores(c *cluster) *atomic.Value {
	var mistake atomic.Value
	c.adjust = func(n *node) { n.logs = faultyStore{n.logs, &mistake} }
	c.start()
	c.write(2)
	return &mistake
}

func breakStores(_ *testing.T, c *cluster, rule string) {
	startWithFaultyStores(c).Store(rule)
	leader, _ := c.roles()
	leader.Apply([]byte("x"), 0)
}

// mistakes break the rule of their name.
var mistakes = map[string]func(t *testing.T, c *cluster, rule string){
	"snapshot-not-kept": breakSnapshots,
	"restore-failed":    breakSnapshots,
	"snapshot-error":    breakSnapshots,
	"snapshot-empty":    breakSnapshots,
	"store-failed":      breakStores,
	"data-changed":      breakStores,
	"entry-unreadable": func(_ *testing.T, c *cluster, rule string) {
		startWithFaultyStores(c).Store(rule)
		c.outrun()
	},
	"bootstrap-conflict": func(_ *testing.T, c *cluster, _ string) {
		bootstrapAlone(c.add())
		time.Sleep(time.Millisecond)
		bootstrapAlone(c.add())
		time.Sleep(3 * time.Second)

		second := c.nodes[1].server()
		c.nodes[0].AddVoter(second.ID, second.Address, 0, 0)
	},
	"start-refused": func(_ *testing.T, c *cluster, _ string) {
		c.adjust = func(n *node) { n.config.LeaderLeaseTimeout = time.Hour }
		c.add()
	},
	"state-not-kept": func(_ *testing.T, c *cluster, _ string) {
		c.start()
		c.write(2)

		_, follower := c.roles()
		c.stop(follower)
		time.Sleep(time.Second)
		follower.wipe()
		c.boot(follower)
	},
	"bootstrap-refused": func(_ *testing.T, c *cluster, _ string) { c.add().BootstrapCluster(raft.Configuration{}).Error() },
	"not-bootstrapped":  func(_ *testing.T, c *cluster, _ string) { c.add() },
	"member-id": func(_ *testing.T, c *cluster, _ string) {
		bootstrapAlone(c.add())
		c.write(2)
		c.nodes[0].AddVoter("7", c.add().server().Address, 0, 0)
	},
	"member-address": func(_ *testing.T, c *cluster, _ string) {
		bootstrapAlone(c.add())
		c.write(2)
		c.nodes[0].AddNonvoter(c.add().server().ID, "nowhere", 0, 0)
	},
	"change-refused": func(_ *testing.T, c *cluster, _ string) {
		c.start()
		c.write(2)

		_, follower := c.roles()
		follower.AddVoter("4", "host4", 0, 0).Error()
	},
	"header-lost": func(_ *testing.T, c *cluster, _ string) {
		c.adjust = func(n *node) {
			n.wrap = func(t *raft.InmemTransport) raft.Transport { return anonymousTransport{t} }
		}
		c.start()
		c.write(2)
	},
}

// blockages need the real clock, by which the tracer records stacks.
var blockages = map[string]func(*node){
	"callback-blocked": func(n *node) { n.counter.onApply = func() { n.Barrier(0).Error() } },
	"notify-unread":    func(n *node) { n.config.NotifyCh = make(chan bool) },
}

func TestBroken(t *testing.T) {
	for rule, play := range mistakes {
		t.Run(rule, func(t *testing.T) {
			simulate(t, func(t *testing.T, c *cluster) {
				play(t, c, rule)
				time.Sleep(8 * time.Second)
				t.Error("the cluster does not work")
			})
		})
	}

	for rule, block := range blockages {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()

			c := &cluster{adjust: block}
			bootstrapAlone(c.add())
			leader, _ := c.roles()
			go leader.Apply([]byte("x"), 0)

			time.Sleep(3 * time.Second)
			t.Error("the cluster does not work")
		})
	}
}

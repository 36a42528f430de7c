// Package onhashicorp uses hashicorp/raft, in ways that its documentation allows and in ways that it forbids.
package onhashicorp

import (
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"
)

// A node keeps its stores across restarts. A test may replace any of its parts before it starts.
type node struct {
	*raft.Raft
	config    *raft.Config
	counter   *counter
	fsm       raft.FSM
	logs      raft.LogStore
	stable    raft.StableStore
	snapshots raft.SnapshotStore
	net       *raft.InmemTransport
	wrap      func(*raft.InmemTransport) raft.Transport // may be nil
}

func (n *node) server() raft.Server {
	return raft.Server{ID: n.config.LocalID, Address: raft.ServerAddress("host" + n.config.LocalID)}
}

// wipe gives the node empty stores.
func (n *node) wipe() {
	store := raft.NewInmemStore()
	n.logs = store
	n.stable = store
	n.snapshots = raft.NewInmemSnapshotStore()
}

type cluster struct {
	nodes  []*node
	adjust func(*node) // may be nil; called for each new node
}

// add starts a node that has no configuration.
func (c *cluster) add() *node {
	n := &node{config: raft.DefaultConfig(), counter: &counter{}}
	n.config.LocalID = raft.ServerID(fmt.Sprint(len(c.nodes) + 1))
	n.config.LogOutput = io.Discard
	n.config.TrailingLogs = 2
	n.config.CommitTimeout = 300 * time.Millisecond // fewer idle appends, for a shorter trace
	n.fsm = n.counter
	n.wipe()
	if c.adjust != nil {
		c.adjust(n)
	}

	c.nodes = append(c.nodes, n)
	c.boot(n)
	return n
}

// start bootstraps three voters.
func (c *cluster) start() {
	var members raft.Configuration
	for range 3 {
		members.Servers = append(members.Servers, c.add().server())
	}
	c.nodes[0].BootstrapCluster(members).Error()
}

// boot also restarts a node that was stopped. It leaves n.Raft nil if the library refuses.
func (c *cluster) boot(n *node) {
	_, n.net = raft.NewInmemTransport(n.server().Address)
	for _, peer := range c.nodes {
		peer.net.Connect(n.net.LocalAddr(), n.net)
		n.net.Connect(peer.net.LocalAddr(), peer.net)
	}

	var transport raft.Transport = n.net
	if n.wrap != nil {
		transport = n.wrap(n.net)
	}
	n.Raft, _ = raft.NewRaft(n.config, n.fsm, n.logs, n.stable, n.snapshots, transport)
}

func (c *cluster) stop(n *node) {
	for _, peer := range c.nodes {
		peer.net.Disconnect(n.net.LocalAddr())
	}
	if n.Raft != nil {
		n.Shutdown().Error()
	}
}

// roles waits for an election, and returns the leader and another node.
func (c *cluster) roles() (leader, follower *node) {
	for range 300 {
		for i, n := range c.nodes {
			if n.State() == raft.Leader {
				return n, c.nodes[(i+1)%len(c.nodes)]
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	panic("no node leads")
}

// write commits some entries, and leaves time for the followers to apply them.
func (c *cluster) write(count int) {
	for attempts := 0; count > 0; attempts++ {
		if attempts > 100 {
			panic("nothing commits")
		}

		leader, _ := c.roles()
		if leader.Apply([]byte("x"), 0).Error() == nil {
			count--
		} else {
			time.Sleep(100 * time.Millisecond)
		}
	}
	time.Sleep(time.Second)
}

// outrun restarts a follower behind the leader's snapshot.
func (c *cluster) outrun() {
	leader, follower := c.roles()
	c.stop(follower)
	c.write(6)

	leader.Snapshot().Error()
	c.boot(follower)
}

// restart restarts a follower that has a snapshot and later entries.
func (c *cluster) restart() *node {
	_, follower := c.roles()
	follower.Snapshot().Error()
	c.write(3)

	c.stop(follower)
	c.boot(follower)
	return follower
}

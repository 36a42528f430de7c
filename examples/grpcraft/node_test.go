package grpcraft

import (
	"flag"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"grpcraft/pb"
)

var patience = flag.Duration("patience", 30*time.Second, "how long a write may take")

// A cluster is three nodes that listen on loopback.
type cluster struct {
	nodes map[string]*Node

	mu      sync.Mutex
	applied map[string]map[string]bool // the nodes, by command
}

func startCluster(t *testing.T) *cluster {
	servers := map[string]*httptest.Server{}
	for _, id := range []string{"n1", "n2", "n3"} {
		servers[id] = httptest.NewUnstartedServer(nil)
	}

	c := &cluster{nodes: map[string]*Node{}, applied: map[string]map[string]bool{}}
	for id, server := range servers {
		peers := map[string]pb.RaftClient{}
		for peer, other := range servers {
			if peer != id {
				peers[peer] = pb.NewRaftClient(other.Listener.Addr().String())
			}
		}

		c.nodes[id] = NewNode(id, peers, c.stateMachine(id))
		server.Config.Handler = pb.NewHandler(c.nodes[id])
		server.Start()
		t.Cleanup(server.Close)
	}

	for _, n := range c.nodes {
		go n.Run()
		t.Cleanup(n.Stop)
	}
	return c
}

func (c *cluster) stateMachine(id string) func([]byte) {
	return func(command []byte) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.applied[string(command)][id] = true
	}
}

// write proposes a command until enough nodes have applied it, and returns the leader that took it last.
func (c *cluster) write(t *testing.T, command string, enough int) (leader *Node) {
	t.Helper()
	applied := map[string]bool{}
	c.mu.Lock()
	c.applied[command] = applied
	c.mu.Unlock()

	for start := time.Now(); time.Since(start) < *patience; time.Sleep(4 * heartbeatInterval) {
		c.mu.Lock()
		count := len(applied)
		c.mu.Unlock()
		if count >= enough {
			return leader
		}

		for _, n := range c.nodes {
			if n.Propose([]byte(command)) == nil {
				leader = n
			}
		}
	}
	t.Fatalf("%q was not applied within %s", command, *patience)
	return nil
}

func TestWritesSurviveTheLeader(t *testing.T) {
	c := startCluster(t)
	c.write(t, "first", 3).Stop()
	c.write(t, "second", 2)
}

package miniraft

import (
	"net"
	"net/rpc"
	"testing"
	"testing/synctest"
	"time"
)

// TestCommit fails until the bug in raft.go is fixed. It runs on a simulated clock.
func TestCommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		leader := startCluster(t)[0]
		time.Sleep(1050 * time.Millisecond) // between two heartbeats
		for i, command := range []string{"a", "b", "c"} {
			if !leader.Submit(command) {
				t.Fatal("node 1 is not the leader")
			}
			time.Sleep(3 * time.Second)
			leader.mu.Lock()
			committed := leader.commitIndex
			leader.mu.Unlock()
			if committed <= i {
				t.Fatalf("command %q was not committed", command)
			}
		}
	})
}

// startCluster starts nodes 1 to 3. Each has its own latency and election timeout, so that node 1 wins every run in the same way.
func startCluster(t *testing.T) (nodes []*Raft) {
	servers := map[int]*rpc.Server{1: rpc.NewServer(), 2: rpc.NewServer(), 3: rpc.NewServer()}
	for id := 1; id <= len(servers); id++ {
		peers := map[int]*rpc.Client{}
		for peer, server := range servers {
			if peer != id {
				near, far := net.Pipe()
				go server.ServeConn(slowConn{far, time.Duration(peer) * time.Millisecond})
				peers[peer] = rpc.NewClient(near)
				t.Cleanup(func() { near.Close() })
			}
		}
		node := New(id, peers)
		if err := servers[id].Register(node); err != nil {
			t.Fatal(err)
		}
		go node.Run(t.Context(), time.Duration(id)*300*time.Millisecond)
		nodes = append(nodes, node)
	}
	t.Cleanup(func() { time.Sleep(100 * time.Millisecond) }) // until each Run has returned
	return nodes
}

// A slowConn delays what it receives.
type slowConn struct {
	net.Conn
	latency time.Duration
}

func (c slowConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err == nil {
		time.Sleep(c.latency)
	}
	return n, err
}

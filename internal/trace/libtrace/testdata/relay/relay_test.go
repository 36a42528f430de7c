package relay

import (
	"context"
	"net"
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// TestCluster always fails in the end. It waits by ticks, so that a busy machine changes nothing.
func TestCluster(t *testing.T) {
	tr := &transport{addresses: map[uint64]string{}, nodes: map[uint64]raft.Node{}, queues: map[uint64]chan *envelope{},
		forgotten: make(chan *envelope, 1<<10)}
	var nodes []*node
	listeners := map[uint64]net.Listener{}
	for id := uint64(1); id <= 3; id++ {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		nodes = append(nodes, start(id, tr))
		listeners[id], tr.addresses[id], tr.nodes[id], tr.queues[id] = l, l.Addr().String(), nodes[id-1].raft, make(chan *envelope, 1<<10)
	}
	for _, n := range nodes {
		id := n.id
		go func() {
			for conn, err := listeners[id].Accept(); err == nil; conn, err = listeners[id].Accept() {
				go tr.receive(conn, id)
			}
		}()
		go tr.serveQueue(id)
		go n.run()
	}

	tick := func() {
		for _, n := range nodes {
			n.raft.Tick()
			n.raft.Status()
		}
		time.Sleep(2 * time.Millisecond)
	}
	for nodes[0].raft.Status().Lead == 0 {
		tick()
	}
	leader := nodes[nodes[0].raft.Status().Lead-1].raft

	leader.Propose(context.Background(), []byte("secret"))
	for _, n := range nodes {
		for n.applied.Load() == 0 {
			tick()
		}
	}

	isArmed.Store(true)
	leader.Propose(context.Background(), []byte("a longer secret"))
	if bug == "read-states" {
		leader.ReadIndex(context.Background(), []byte("1"))
	}
	for i := 0; i < 200; i++ {
		tick()
	}
	if bug == "in-hand" {
		hold()
	}
	t.Fatal("an assertion fails")
}

func TestSyntax(t *testing.T) {
	ms := []pb.Message{{To: 1}, {To: 2}}
	if got := jumps(ms, nil, nil, ms[0]) + jumps(nil, &raft.Ready{}, &boxed{}, (*pb.Message)(nil)); got != 3 {
		t.Errorf("jumps: %d", got)
	}
	if got := terminates(pb.Message{To: 5}, nil); got != 4 {
		t.Errorf("terminates: %d", got)
	}
	if got := generic(0, &ms[0], &ms[1])[1](); got != 2 {
		t.Errorf("generic: %d", got)
	}
}

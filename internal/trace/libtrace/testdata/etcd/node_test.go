package counter

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func (n *node) halt() { close(n.stop); <-n.done }

// write proposes until each node has applied another proposal.
func write(t *testing.T, nodes ...*node) {
	for _, n := range nodes {
		for before := n.count.Load(); n.count.Load() == before; time.Sleep(10 * time.Millisecond) {
			select {
			case n.proposals <- []byte("secret of " + t.Name()):
			default:
			}
			if (bug == "loop-blocked" || bug == "no-advance") && isOverdue() {
				t.Fatal("no progress")
			}
		}
	}
}

// isOverdue waits for the tracer instead of a timeout, which a busy machine would miss.
func isOverdue() bool {
	paths, _ := filepath.Glob(os.Getenv("RAFTDIAG_TEST_DIR") + "/calls-*")
	trace, _ := os.ReadFile(paths[0])
	return bytes.Contains(trace, []byte(`"waited_ms":2000`))
}

func TestCluster(t *testing.T) {
	var nodes []*node
	net := &network{}
	for _, p := range peers {
		net[p.ID] = make(chan *pb.Message, 1<<14)
		nodes = append(nodes, &node{id: p.ID, net: net, storage: raft.NewMemoryStorage(), proposals: make(chan []byte)})
	}
	for _, n := range nodes {
		n.start()
	}
	write(t, nodes...)
	write(t, nodes...)

	// The last node restarts behind the others' snapshots.
	nodes[2].halt()
	for i := 0; i < 5; i++ {
		write(t, nodes[:2]...)
	}
	applied := uint64(nodes[0].count.Load()) + 3
	for i := 0; i < 5 || uint64(nodes[1].count.Load()) < applied+5; i++ { // until both have advanced past it
		write(t, nodes[:2]...)
	}
	for _, n := range nodes[:2] {
		n.storage.CreateSnapshot(applied, n.conf.Load().(*pb.ConfState), []byte("secret"))
		n.storage.Compact(applied)
	}
	for len(net[3]) > 0 {
		<-net[3]
	}
	if nodes[2].start(); bug == "hardstate-not-stored" {
		t.Fatal("the term is lost")
	}
	write(t, nodes...)
	write(t, nodes...)
	for _, n := range nodes {
		n.halt()
	}
}

func TestParallel(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			TestCluster(t)
		})
	}
}

// Only the tracer's lock and file could order the two writes.
func TestRace(t *testing.T) {
	create := func() *raft.RawNode {
		c := &raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: raft.NewMemoryStorage(), MaxInflightMsgs: 1}
		r, _ := raft.NewRawNode(c)
		return r
	}
	a, b, shared, done := create(), create(), 0, make(chan bool)
	go func() {
		shared++
		a.Tick()
		done <- true
	}()
	time.Sleep(100 * time.Millisecond) // it is a race in either order
	b.Tick()
	shared++
	<-done
}

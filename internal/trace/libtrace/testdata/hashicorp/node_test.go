package counter

import (
	"os"
	"path/filepath"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// await waits for a condition. With a bug, the test fails once its trace matches $UNTIL.
func await(t *testing.T, holds func() bool) {
	done, until := make(chan bool), regexp.MustCompile(os.Getenv("UNTIL"))
	go func() {
		for !holds() {
			time.Sleep(20 * time.Millisecond)
		}
		close(done)
	}()
	for {
		select {
		case <-done:
			return
		case <-time.After(100 * time.Millisecond):
		}
		paths, _ := filepath.Glob(os.Getenv("RAFTDIAG_TEST_DIR") + "/calls-*")
		if trace, _ := os.ReadFile(paths[0]); until.String() != "" && until.Match(trace) {
			t.Fatal("no progress")
		}
	}
}

func newNode(t *testing.T, id string, leads bool) *node {
	n := &node{id: id, store: &store{raft.NewInmemStore()}}
	n.dir, _ = os.MkdirTemp(os.Getenv("RAFTDIAG_TEST_DIR"), "")
	_, n.net = raft.NewInmemTransport("")
	if err := n.start(leads); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { n.Shutdown() })
	return n
}

// A member joins from a snapshot, and restarts.
func TestCluster(t *testing.T) {
	leader := newNode(t, "node0", true)
	write := func() bool {
		f := leader.Apply([]byte("secret"), 0)
		if f.Error() != nil {
			return false
		}
		_, hasFailed := f.Response().(error)
		return !hasFailed
	}
	await(t, write)
	await(t, func() bool { return leader.Snapshot().Error() == nil })
	member := newNode(t, "east", false)
	leader.net.Connect(member.net.LocalAddr(), member.net)
	await(t, func() bool { return leader.add(member) == nil })
	isCurrent := func() bool { return atomic.LoadInt64(&member.count) == atomic.LoadInt64(&leader.count) }
	await(t, write)
	await(t, isCurrent)
	await(t, func() bool { return member.Shutdown().Error() == nil && member.start(false) == nil })
	await(t, write)
	await(t, isCurrent)
}

func TestParallel(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			TestCluster(t)
		})
	}
}

// Only the tracer's lock orders the write and the read.
func TestRace(t *testing.T) {
	n := newNode(t, "node0", true)
	<-n.LeaderCh()
	n.Apply(nil, 0)
	for {
		time.Sleep(100 * time.Millisecond)
		_ = raft.BootstrapCluster(&raft.Config{}, nil, nil, nil, nil, raft.Configuration{})
		if n.racy > 0 {
			return
		}
	}
}

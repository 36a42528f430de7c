package hashicorptrace

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

type countingTransport struct {
	*raft.InmemTransport
	pipelines *atomic.Int32
}

func (c countingTransport) AppendEntriesPipeline(id raft.ServerID, addr raft.ServerAddress) (raft.AppendPipeline, error) {
	c.pipelines.Add(1)
	return c.InmemTransport.AppendEntriesPipeline(id, addr)
}

type lockedBuffer struct {
	sync.Mutex
	bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.Lock()
	defer b.Unlock()
	return b.Buffer.Write(p)
}

func TestPipelinedReplication(t *testing.T) {
	var out lockedBuffer
	var pipelines atomic.Int32
	_, first := raft.NewInmemTransport("node1")
	_, second := raft.NewInmemTransport("node2")
	first.Connect("node2", second)
	second.Connect("node1", first)
	store := raft.NewInmemStore()
	start := func(trans *raft.InmemTransport, store *raft.InmemStore, timeout time.Duration) *raft.Raft {
		c := raft.DefaultConfig()
		c.LocalID, c.LogOutput, c.CommitTimeout = raft.ServerID(trans.LocalAddr()), io.Discard, 5*time.Millisecond
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = timeout, timeout, timeout
		r, err := NewRaft(c, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), countingTransport{trans, &pipelines}, &out)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = r.Shutdown().Error() })
		return r
	}
	leader, follower := start(first, store, 200*time.Millisecond), start(second, raft.NewInmemStore(), time.Hour)
	leader.BootstrapCluster(raft.Configuration{Servers: []raft.Server{{ID: "node1", Address: "node1"}, {ID: "node2", Address: "node2"}}})
	// The second of two successful writes in a row goes through the pipeline.
	for done, end := 0, time.Now().Add(time.Minute); done < 2; time.Sleep(time.Millisecond) {
		if err := leader.Apply([]byte("secret"), 0).Error(); err == nil && pipelines.Load() > 0 {
			done++
		} else if time.Now().After(end) {
			t.Fatalf("%d pipelines, error %v", pipelines.Load(), err)
		}
	}
	_, _ = leader.Shutdown().Error(), follower.Shutdown().Error()
	last := leader.Stats()["applied_index"]
	_ = start(first, store, time.Hour).Shutdown().Error()

	out.Lock()
	defer out.Unlock()
	text := strings.ReplaceAll(out.String(), `"`, "")
	want := []string{"node:1,kind:boot,tracer:hashicorptrace,term:0,last:0", `node:1,kind:config,index:1,config:{voters:\[1,2\]}`,
		"node:2,kind:received,type:MsgPreVote,from:1,to:2,term:2,log_term:1,index:1",
		"node:1,kind:received,type:MsgVoteResp,from:2,to:1,term:2,reject:false", "node:1,kind:role,role:Leader,term:2",
		`node:1,kind:proposed,term:\d+,index:` + last, `node:2,kind:appended,term:\d+,index:` + last,
		`node:2,kind:sent,type:MsgAppResp,from:2,to:1,term:\d+,index:` + last,
		`node:1,kind:received,type:MsgAppResp,from:2,to:1,term:\d+,index:` + last,
		"node:1,kind:applied,index:" + last, "node:1,kind:stop", `node:1,kind:boot,tracer:hashicorptrace,term:[1-9]\d*,last:` + last}
	if strings.Contains(text, "snapshot_failed") {
		t.Error("BootstrapCluster was traced as a failed snapshot")
	}
	if !regexp.MustCompile(`node:2,kind:committed,commit:[2-9]`).MatchString(text) {
		t.Errorf("the follower's commit index is missing:\n%s", text)
	}
	if !regexp.MustCompile("(?s)"+strings.Join(want, ".*")).MatchString(text) || strings.Contains(text, "secret") {
		t.Errorf("want %q in:\n%s", want, text)
	}
}

type batchingFSM struct{ raft.MockFSM }

func (*batchingFSM) ApplyBatch(entries []*raft.Log) []any { return make([]any, len(entries)) }

type trackingStore struct {
	*raft.MockMonotonicLogStore
	commitTracker
}

// The library changes its behaviour by these interfaces, so a wrapper has exactly those of what it wraps.
func TestOptionalInterfaces(t *testing.T) {
	tr := &tracer{}
	for _, fsm := range []raft.FSM{&raft.MockFSM{}, &batchingFSM{}, &raft.MockFSMConfigStore{}} {
		w := tr.wrapFSM(fsm)
		if has[raft.BatchingFSM](w) != has[raft.BatchingFSM](fsm) || has[raft.ConfigurationStore](w) != has[raft.ConfigurationStore](fsm) {
			t.Errorf("%T wraps %T", w, fsm)
		}
	}
	for _, trans := range []raft.Transport{&raft.InmemTransport{}, struct{ raft.Transport }{}} {
		if w := tr.wrapTransport(trans); has[raft.WithPreVote](w) != has[raft.WithPreVote](trans) {
			t.Errorf("%T wraps %T", w, trans)
		}
	}
	for _, logs := range []raft.LogStore{raft.NewInmemStore(), trackingStore{}} {
		w := tr.wrapLogs(logs)
		if has[commitTracker](w) != has[commitTracker](logs) || w.(raft.MonotonicLogStore).IsMonotonic() != has[raft.MonotonicLogStore](logs) {
			t.Errorf("%T wraps %T", w, logs)
		}
	}
}

func has[I any](v any) bool {
	_, ok := v.(I)
	return ok
}

func TestServerIDs(t *testing.T) {
	for id, want := range map[raft.ServerID]uint64{"3": 3, "node0": 0, "Server-12": 12} {
		if n, isHashed := number(id); n != want || isHashed {
			t.Errorf("%s is node %d", id, n)
		}
	}
	seen := map[uint64]bool{}
	for _, id := range []raft.ServerID{"east-1", "west-1", "10.0.0.1:7000", "10.0.0.2:7000", "", "node"} {
		n, isHashed := number(id)
		if !isHashed || seen[n] {
			t.Errorf("%s is node %d", id, n)
		}
		seen[n] = true
	}
}

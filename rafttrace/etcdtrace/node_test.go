package etcdtrace

// These tests compile against raft v3.6 and v3.7, so they name no type that differs between them.

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

type trace struct {
	mu   sync.Mutex
	text strings.Builder
}

func (tr *trace) Write(p []byte) (int, error) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return tr.text.Write(p)
}

// String returns the trace without quotes.
func (tr *trace) String() string {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return strings.ReplaceAll(tr.text.String(), `"`, "")
}

// await waits until the trace has lines that match the patterns, in that order.
func (tr *trace) await(t *testing.T, patterns ...string) {
	t.Helper()
	want := regexp.MustCompile("(?s)" + strings.Join(patterns, ".*"))
	for end := time.Now().Add(time.Minute); !want.MatchString(tr.String()); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("want %q in:\n%s", patterns, tr)
		}
	}
}

// start starts a node whose log ends at index 1, in a group of voters.
func start(t *testing.T, id uint64, voters string, out io.Writer) (raft.Node, *raft.MemoryStorage) {
	c, storage := configure(t, id, voters)
	n := Wrap(raft.RestartNode(c), c, out)
	t.Cleanup(n.Stop)
	return n, storage
}

// strictStorage fails the test if Term is called outside its documented range.
type strictStorage struct {
	*raft.MemoryStorage
	t *testing.T
}

func (s strictStorage) Term(i uint64) (uint64, error) {
	term, err := s.MemoryStorage.Term(i)
	if err != nil {
		s.t.Errorf("Term(%d): %v", i, err)
	}
	return term, err
}

func configure(t *testing.T, id uint64, voters string) (*raft.Config, *raft.MemoryStorage) {
	storage := raft.NewMemoryStorage()
	snap, _ := storage.Snapshot()
	err := json.Unmarshal([]byte(`{"metadata":{"index":1,"term":1,"conf_state":{"voters":`+voters+`}}}`), &snap)
	if err := errors.Join(err, storage.ApplySnapshot(snap)); err != nil {
		t.Fatal(err)
	}
	c := &raft.Config{ID: id, Storage: strictStorage{storage, t}, Applied: 1, ElectionTick: 10, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 8, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}
	return c, storage
}

func TestReplication(t *testing.T) {
	for _, isDetailed := range []bool{false, true} {
		var out trace
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		nodes, storages := map[uint64]raft.Node{}, map[uint64]*raft.MemoryStorage{}
		for id := uint64(1); id <= 2; id++ {
			nodes[id], storages[id] = start(t, id, "[1,2]", &out)
		}
		for id, n := range nodes {
			go func() {
				for {
					select {
					case <-ctx.Done():
						return
					case rd := <-n.Ready():
						_ = storages[id].Append(rd.Entries) // never fails
						for _, m := range rd.Messages {
							if isDetailed {
								HandedOver(n, m)
								Arrived(nodes[num(m.To)], m)
							}
							_ = nodes[num(m.To)].Step(ctx, m)
						}
						if last := lastEntry(rd.CommittedEntries).index; isDetailed && last > 0 {
							Applied(n, last)
						}
						n.Advance()
					}
				}
			}()
		}
		if err := errors.Join(nodes[1].Campaign(ctx), nodes[1].Propose(ctx, []byte("secret"))); err != nil {
			t.Fatal(err)
		}
		out.await(t, `node:2,kind:boot,tracer:etcdtrace,term:0,vote:0,commit:0,applied:1,first:2,last:1,config:{voters:\[1,2\]}`,
			"node:1,kind:sent,type:MsgVote,from:1,to:2,term:1,log_term:1,index:1",
			"node:2,kind:sent,type:MsgVoteResp,from:2,to:1,term:1,reject:false",
			"node:1,kind:state,term:1,vote:1,commit:1,role:Leader,lead:1",
			"node:2,kind:received,type:MsgApp,from:1,to:2,term:1,log_term:1,index:1,entries:[12],",
			"node:1,kind:received,type:MsgAppResp,from:2,to:1,term:1,index:3,reject:false",
			"node:2,kind:entry,term:1,index:3,entry_type:EntryNormal,size:6", "node:2,kind:applied,index:3")
		out.await(t, "node:2,kind:appended,term:1,index:3")
		nodes[2].ReportUnreachable(1)
		nodes[2].ReportSnapshot(1, raft.SnapshotFailure)
		nodes[2].Stop()
		out.await(t, "node:2,kind:send_failed,peer:1", "node:2,kind:snapshot_reported,peer:1,reject:true", "node:2,kind:stop")
		text := out.String()
		if strings.Count(text, "kind:received,type:MsgVote,") != 1 || strings.Count(text, "node:2,kind:applied,index:3") != 1 ||
			strings.Contains(text, "handed_over") != isDetailed || strings.Contains(text, "secret") {
			t.Errorf("with the optional calls: %t\n%s", isDetailed, text)
		}
	}
}

// Appended is read from storage: it appears without Advance, and Advance alone does not produce it.
func TestAppendedFollowsStorage(t *testing.T) {
	for _, stores := range []bool{true, false} {
		var out trace
		n, storage := start(t, 1, "[1,2]", &out)
		m := messageFrom(t, n.Step, raftpb.MsgApp, `"from":2,"to":1,"term":2,"index":1,"logTerm":1,"entries":[{"Index":2,"Term":2}]`)
		if err := n.Step(context.Background(), m); err != nil {
			t.Fatal(err)
		}
		rd := <-n.Ready()
		if stores {
			_ = storage.Append(rd.Entries)
			out.await(t, "kind:appended,term:2,index:2")
			continue
		}

		n.Advance()
		if strings.Contains(out.String(), "appended") {
			t.Errorf("nothing was stored:\n%s", &out)
		}
	}
}

// messageFrom decodes a message of the type that step takes.
func messageFrom[M Message](t *testing.T, _ func(context.Context, M) error, kind raftpb.MessageType, fields string) (m M) {
	number, _ := json.Marshal(int32(kind))
	if err := json.Unmarshal([]byte(`{"type":`+string(number)+`,`+fields+`}`), &m); err != nil {
		t.Fatal(err)
	}
	return m
}

func TestDiscardWrapsNothing(t *testing.T) {
	n, _ := start(t, 1, "[1]", io.Discard)
	Applied(n, 1)
	if tracerOf(n) != nil {
		t.Error("the node is wrapped")
	}
}

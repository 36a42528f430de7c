package raftlog

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/raftdiag/raftdiag/model"
)

// The same scenario gives the same events on each Raft release. The expected events are those of the v3.6 package.
func TestStory(t *testing.T) {
	var out strings.Builder
	for _, async := range []bool{false, true} {
		kept := &keeper{}
		newCluster(t, async, kept).story()
		fmt.Fprintf(&out, "asynchronous storage writes: %v\n", async)
		for _, e := range kept.events {
			fmt.Fprintf(&out, "%d %s\n", e.Node, e.String())
		}
	}
	data, err := os.ReadFile("../testdata/story.txt")
	must(t, err)
	got, want := strings.Split(out.String(), "\n"), strings.Split(string(data), "\n")
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("event %d: %s\nwant: %s", i, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		t.Errorf("%d events, want %d", len(got), len(want))
	}
}

// The files without Raft types are identical in both packages.
func TestSharedFiles(t *testing.T) {
	for _, name := range []string{"calls.go", "sinks.go"} {
		here, err := os.ReadFile(name)
		must(t, err)
		there, err := os.ReadFile("../" + name)
		must(t, err)
		if string(here) != string(there) {
			t.Errorf("%s differs from ../%s: copy the newer one", name, name)
		}
	}
}

// A program on this release of Raft adds the same lines as one on v3.6, apart from the
// import.
func TestSameLines(t *testing.T) {
	added := func(file string) []string {
		data, err := os.ReadFile(file)
		must(t, err)
		var lines []string
		for line := range strings.Lines(string(data)) {
			line = strings.TrimSpace(line)
			if code, ok := strings.CutSuffix(line, "// raftlog"); ok && !strings.Contains(code, "github.com") {
				lines = append(lines, strings.ReplaceAll(code, ".GetIndex()", ".Index"))
			}
		}
		return lines
	}
	here, there := added("example_test.go"), added("../example_test.go")
	if len(here) == 0 || !slices.Equal(here, there) {
		t.Errorf("added lines:\n%s\nfor v3.6:\n%s", strings.Join(here, "\n"), strings.Join(there, "\n"))
	}
}

// A keeper is a Sink that keeps copies of events.
type keeper struct{ events []model.Event }

func (k *keeper) Enabled() bool       { return true }
func (k *keeper) Emit(e *model.Event) { k.events = append(k.events, *e) }

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A peer is one node of a cluster in memory.
type peer struct {
	rn      *raft.RawNode
	storage *raft.MemoryStorage
	log     *Log
	inbox   []*raftpb.Message
}

type cluster struct {
	t     testing.TB
	peers []*peer // by id-1
	async bool
	lose  func(m *raftpb.Message) bool
	// silent suppresses the transport's errors for lost messages.
	silent bool
}

var voters = []uint64{1, 2, 3}

func newCluster(t testing.TB, async bool, s Sink) *cluster {
	c := &cluster{t: t, async: async}
	for _, id := range voters {
		storage := raft.NewMemoryStorage()
		must(t, storage.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{
			Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &raftpb.ConfState{Voters: voters},
		}}))
		rn, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, Applied: 1, AsyncStorageWrites: async,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 64, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		must(t, err)
		p := &peer{rn: rn, storage: storage, log: New(s, id, "g")}
		p.log.Open(storage, 1)
		c.peers = append(c.peers, p)
	}
	return c
}

// settle runs all peers until none has anything to do.
func (c *cluster) settle() {
	for busy := true; busy; {
		busy = false
		for _, p := range c.peers {
			inbox := p.inbox
			p.inbox = nil
			for _, m := range inbox {
				busy = true
				p.log.Received(m)
				if err := p.rn.Step(m); err != nil {
					p.log.StepFailed(m, err)
				}
			}
			for p.rn.HasReady() {
				busy = true
				c.ready(p)
			}
		}
	}
}

func (c *cluster) ready(p *peer) {
	rd := p.rn.Ready()
	p.log.Took(rd, p.rn, p.storage)
	if !c.async {
		c.save(p, rd.Entries, rd.HardState, rd.Snapshot)
		p.log.Stored(rd)
		c.send(p, rd.Messages)
		c.apply(p, rd.CommittedEntries)
		p.rn.Advance(rd)
		return
	}
	for _, m := range rd.Messages {
		switch m.GetTo() {
		case raft.LocalAppendThread:
			c.save(p, m.Entries, &raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}, m.Snapshot)
			p.log.StoredMessage(m)
			c.send(p, m.Responses)
		case raft.LocalApplyThread:
			c.apply(p, m.Entries)
			c.send(p, m.Responses)
		default:
			c.send(p, []*raftpb.Message{m})
		}
	}
}

func (c *cluster) save(p *peer, entries []*raftpb.Entry, hs *raftpb.HardState, snap *raftpb.Snapshot) {
	if !raft.IsEmptySnap(snap) {
		must(c.t, p.storage.ApplySnapshot(snap))
	}
	if !raft.IsEmptyHardState(hs) {
		must(c.t, p.storage.SetHardState(hs))
	}
	must(c.t, p.storage.Append(entries))
}

func (c *cluster) apply(p *peer, entries []*raftpb.Entry) {
	for _, e := range entries {
		if e.GetType() == raftpb.EntryConfChangeV2 {
			var cc raftpb.ConfChangeV2
			must(c.t, proto.Unmarshal(e.Data, &cc))
			p.log.Config(p.rn.ApplyConfChange(&cc), e.GetIndex())
		}
		p.log.Applied(e.GetIndex(), 1)
	}
}

func (c *cluster) send(p *peer, messages []*raftpb.Message) {
	for _, m := range messages {
		p.log.HandedOver(m)
		if c.lose != nil && c.lose(m) {
			if !c.silent {
				p.log.SendFailed(m, errors.New("connection refused"))
				p.rn.ReportUnreachable(m.GetTo())
			}
			continue
		}
		to := c.peers[m.GetTo()-1]
		to.inbox = append(to.inbox, m)
	}
}

// story is an election, proposals, a loss, a snapshot, a rejection and a change of
// membership.
func (c *cluster) story() {
	lead := c.peers[0]
	must(c.t, lead.rn.Campaign())
	c.settle()
	propose := func(n int) {
		for range n {
			lead.log.Proposing(3)
			must(c.t, lead.rn.Propose([]byte("x=1")))
			c.settle()
		}
	}
	propose(3)
	c.lose, c.silent = func(m *raftpb.Message) bool { return m.GetTo() == 2 && m.GetType() == raftpb.MsgApp }, true
	propose(1)
	c.lose = nil
	propose(1) // rejected by 2, which lacks the one before
	c.lose, c.silent = func(m *raftpb.Message) bool { return m.GetTo() == 3 || m.GetFrom() == 3 }, false
	propose(3)
	last, err := lead.storage.LastIndex()
	must(c.t, err)
	_, err = lead.storage.CreateSnapshot(last, &raftpb.ConfState{Voters: voters}, nil)
	must(c.t, err)
	must(c.t, lead.storage.Compact(last))
	lead.log.SnapshotCreated(last, 2)
	c.lose = nil
	lead.rn.Tick()
	c.settle()
	lead.rn.ReportSnapshot(3, raft.SnapshotFinish)
	lead.rn.Tick()
	c.settle()
	must(c.t, lead.rn.ProposeConfChange(&raftpb.ConfChangeV2{
		Transition: raftpb.ConfChangeTransitionAuto.Enum(), // v3.6 writes it always: the size is the same
		Changes:    []*raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeAddLearnerNode.Enum(), NodeId: new(uint64(3))}},
	}))
	c.settle()
	must(c.t, c.peers[1].rn.Campaign())
	c.settle()
}

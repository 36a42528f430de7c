package workload

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// writeCalls writes the call trace of one healthy process, as run --trace records it, until it has c.Size bytes. The process
// runs c.Groups groups of three nodes on etcd's raft. Each leader takes two proposals between two ticks, on average.
//
// It uses only Seed, Groups and Size of c.
func writeCalls(c Config, out io.Writer) (Stats, error) {
	w := &callWriter{
		out:  bufio.NewWriter(out),
		rand: rand.New(rand.NewPCG(c.Seed, 0)),
		now:  time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC),
	}

	groups := make([]tracedGroup, max(c.Groups, 1))
	for i := range groups {
		w.startGroup(&groups[i], i)
	}

	for w.stats.Bytes < c.Size && w.err == nil {
		w.now = w.now.Add(10 * time.Millisecond)
		for i := range groups {
			w.runRound(&groups[i])
		}
	}

	if err := errors.Join(w.err, w.out.Flush()); err != nil {
		return w.stats, fmt.Errorf("write the call trace: %w", err)
	}
	return w.stats, nil
}

// WriteCallFile is writeCalls into a new file, whose folder it creates.
func WriteCallFile(c Config, path string) (Stats, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return Stats{}, err
	}
	f, err := os.Create(path)
	if err != nil {
		return Stats{}, err
	}

	stats, err := writeCalls(c, f)
	return stats, errors.Join(err, f.Close())
}

// A callWriter drives nodes, and writes a line for each call.
type callWriter struct {
	out   *bufio.Writer
	rand  *rand.Rand
	now   time.Time
	stats Stats
	err   error // the first
}

// A tracedGroup has its leader first.
type tracedGroup [Nodes]tracedNode

type tracedNode struct {
	*raft.RawNode
	storage  *raft.MemoryStorage
	instance int
	readys   int
	last     uint64 // index of its log, with the unstable entries
}

func (w *callWriter) check(err error) {
	if w.err == nil {
		w.err = err
	}
}

// startGroup creates the nodes of a group, and elects the first.
func (w *callWriter) startGroup(g *tracedGroup, number int) {
	members := raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: []uint64{1, 2, 3}}}

	for i := range g {
		n := &g[i]
		*n = tracedNode{storage: raft.NewMemoryStorage(), instance: Nodes*number + i + 1, last: 1}
		w.check(n.storage.ApplySnapshot(raftpb.Snapshot{Metadata: members}))

		var err error
		n.RawNode, err = raft.NewRawNode(&raft.Config{
			ID:              uint64(i + 1),
			ElectionTick:    10,
			HeartbeatTick:   1,
			Storage:         n.storage,
			MaxSizePerMsg:   1 << 20,
			MaxInflightMsgs: 256,
			Logger:          &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		if err != nil {
			w.check(err)
			return
		}
		w.write(n, 41, "start", `"op":"new","program":"kv.test","library":"etcd-raft","applied":0,"election_tick":10,`+
			`"last":1,"first":2,"last_term":1,"conf":[[1,2,3],[],[]]`)
	}

	w.check(g[0].Campaign())
	w.write(&g[0], 58, "start", `"op":"campaign"`)
	w.settle(g)
}

// runRound runs a group from one tick to the next.
func (w *callWriter) runRound(g *tracedGroup) {
	for i := range g {
		g[i].Tick()
		w.write(&g[i], 97, "run", `"op":"tick"`)
	}
	w.settle(g)

	leader := &g[0]
	for range w.rand.IntN(5) {
		w.check(leader.Propose(fmt.Append(nil, 1+w.rand.Uint32()>>1))) // the payload is its own hash
		leader.last++
		w.write(leader, 73, "Put", `"op":"propose"`)
		w.settle(g)
	}
}

// settle handles Readys until a group has none.
func (w *callWriter) settle(g *tracedGroup) {
	for isBusy := true; isBusy; {
		isBusy = false
		for i := range g {
			if g[i].HasReady() {
				w.handleReady(g, &g[i])
				isBusy = true
			}
		}
	}
}

func (w *callWriter) handleReady(g *tracedGroup, n *tracedNode) {
	rd := n.Ready()
	n.readys++
	if k := len(rd.Entries); k > 0 {
		n.last = rd.Entries[k-1].Index
	}
	w.write(n, 104, "run", n.describeReady(rd))

	w.check(n.storage.Append(rd.Entries))
	if !raft.IsEmptyHardState(rd.HardState) {
		w.check(n.storage.SetHardState(rd.HardState))
	}
	n.Advance(rd)
	w.write(n, 131, "run", fmt.Sprintf(`"op":"advance","number":%d`, n.readys))

	for _, m := range rd.Messages {
		to := &g[m.To-1]
		w.check(to.Step(m))
		to.last = max(to.last, m.Index+uint64(len(m.Entries)))
		w.write(to, 162, "receive", `"op":"step","message":`+describeMessage(m))
	}
}

func (n *tracedNode) describeReady(rd raft.Ready) string {
	var messages, responses []string
	for _, m := range rd.Messages {
		if m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgVoteResp {
			responses = append(responses, describeMessage(m))
		} else {
			messages = append(messages, describeMessage(m))
		}
	}

	text := fmt.Sprintf(`"op":"ready","number":%d,"messages":%s`, n.readys, describeList(messages))
	if responses != nil {
		text += `,"persisted_messages":` + describeList(responses)
	}
	if len(rd.Entries) > 0 {
		text += `,"entries":` + describeEntries(rd.Entries)
	}
	if len(rd.CommittedEntries) > 0 {
		text += `,"committed_entries":` + describeEntries(rd.CommittedEntries)
	}
	if h := rd.HardState; !raft.IsEmptyHardState(h) {
		text += fmt.Sprintf(`,"hard_state":[%d,%d,%d]`, h.Term, h.Vote, h.Commit)
	}
	if n.BasicStatus().RaftState != raft.StateLeader {
		return text
	}

	var rows []string
	n.WithProgress(func(id uint64, _ raft.ProgressType, p tracker.Progress) {
		rows = append(rows, fmt.Sprintf(`[%d,%d,%d,%q,%t]`, id, p.Match, p.Next, trimState(p.State), p.MsgAppFlowPaused))
	})
	return text + `,"progress":` + describeList(rows) + `,"first":2`
}

func describeMessage(m raftpb.Message) string {
	return fmt.Sprintf(`[%q,%d,%d,%d,%d,%d,%d,0,%t,%d,0,%s,null]`,
		m.Type, m.From, m.To, m.Term, m.LogTerm, m.Index, m.Commit, m.Reject, m.RejectHint, describeEntries(m.Entries))
}

func describeEntries(entries []raftpb.Entry) string {
	var items []string
	for _, e := range entries {
		hash := "0"
		if len(e.Data) > 0 {
			hash = string(e.Data)
		}
		items = append(items, fmt.Sprintf(`[%d,%d,%d,%s,0]`, e.Index, e.Term, e.Type, hash))
	}
	return describeList(items)
}

func describeList(items []string) string { return "[" + strings.Join(items, ",") + "]" }

// trimState returns Leader for StateLeader.
func trimState(s fmt.Stringer) string { return strings.TrimPrefix(s.String(), "State") }

// write writes a call that n has made at a line of a function, with its state afterwards.
func (w *callWriter) write(n *tracedNode, line int, function, fields string) {
	w.now = w.now.Add(time.Duration(100 + w.rand.IntN(200)))
	w.stats.Lines++

	s := n.BasicStatus()
	stored, err := n.storage.LastIndex()
	w.check(err)

	size, err := fmt.Fprintf(w.out, `{"time":%q,"node":"%d","kind":"call","seq":%d,"at":"internal/store/node.go:%d","func":%q,`+
		`"call":{"pid":4711,"instance":%d,%s,"state":[%q,%d,%d,%d,%d,%d,%d,%d,%d,0]}}`+"\n",
		w.now.Format(time.RFC3339Nano), s.ID, w.stats.Lines, line, function, n.instance, fields,
		trimState(s.RaftState), s.Term, s.Vote, s.Lead, s.Commit, s.Applied, stored, n.last, n.last-stored)
	w.check(err)
	w.stats.Bytes += int64(size)
}

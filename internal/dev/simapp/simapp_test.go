package simapp

import (
	"bytes"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// eventfulPaper has lost appends, a leader that is deposed, and a restart.
var eventfulPaper = paperraft.Config{
	Nodes: 3, Dialect: paperraft.Dialect{RPC: true, CallTimeout: 200 * time.Millisecond, OwnHeartbeats: true, NoOp: true},
	Heartbeat: 100 * time.Millisecond, Election: 500 * time.Millisecond, Latency: 2 * time.Millisecond,
	WriteEvery: 200 * time.Millisecond, Duration: 10 * time.Second,
	Faults: []paperraft.Fault{
		{Effect: paperraft.DropOnWire, Types: []paperraft.Type{paperraft.Append}, At: 2 * time.Second, For: 2 * time.Second},
		{Effect: paperraft.CampaignEarly, On: paperraft.OneFollower, At: 5 * time.Second},
		{Effect: paperraft.ShutDown, On: paperraft.OneFollower, At: 7 * time.Second, For: time.Second},
	},
}

// runEventfulEtcd returns a run with lost messages, timeouts, a leader that is deposed, and a restart.
func runEventfulEtcd(t *testing.T) *lab.Run {
	c, _ := cluster.Lookup("leader-restart")
	plan, err := lab.Draw(c, 1, func(conf *cluster.Config) { conf.Nodes, conf.Groups, conf.Learners = 3, 1, 0 })
	if err != nil {
		t.Fatal(err)
	}

	conf := &plan.Config
	conf.Disruptions = []cluster.Disruption{{Site: cluster.OnWire, From: "leader", To: "followers", At: conf.Duration, For: 2 * conf.Timeout}}
	conf.Duration += 4 * conf.Timeout
	run, err := plan.Do(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func selectLines(logs Logs, s *stage.Stage) (lines []*Line) {
	for _, log := range logs {
		for _, l := range log.Lines {
			if l.Stage == s {
				lines = append(lines, l)
			}
		}
	}
	return lines
}

// Each simulator logs every statement, each placement changes its logs, and none lets a node's time run backwards.
func TestPlacements(t *testing.T) {
	sweep.OnlyFull(t)
	etcd := runEventfulEtcd(t)
	for name, simulate := range map[string]func(Placements) Logs{
		"etcd":  func(set Placements) Logs { return FromEtcd(etcd, set) },
		"paper": func(set Placements) Logs { _, logs := SimulatePaper(eventfulPaper, set); return logs },
	} {
		bootstrapped := simulate(StartWithoutVoters)
		for _, s := range stage.All {
			if selectLines(bootstrapped, s) == nil {
				t.Errorf("%s never logs %q", name, s.Text)
			}
		}

		documented := Plain().Write(simulate(0))
		for _, set := range append(EachPlacement(), ^Placements(0)) {
			logs := simulate(set)
			if slices.EqualFunc(documented, Plain().Write(logs), func(a, b File) bool { return bytes.Equal(a.Data, b.Data) }) {
				t.Errorf("%s: %v changes no line", name, set)
			}

			for _, log := range logs {
				if !slices.IsSortedFunc(log.Lines, func(a, b *Line) int { return a.Time.Compare(b.Time) }) {
					t.Errorf("%s: with %v, the lines of node %d are not in the order of time", name, set, log.Node)
				}
			}
		}
	}
}

// The statements agree with the simulator's own records of messages and proposals.
func TestEtcdAgreesWithTruth(t *testing.T) {
	run := runEventfulEtcd(t)
	logs := FromEtcd(run, 0)

	var sent, arrived int
	for _, m := range run.Truth.Messages {
		arrived += len(m.Arrivals)
		if m.Fate != cluster.Withheld {
			sent++
		}
	}
	if got := len(selectLines(logs, stage.Sending)); got != sent {
		t.Errorf("got %d sends, want %d", got, sent)
	}
	if got := len(selectLines(logs, stage.Received)); got != arrived {
		t.Errorf("got %d receipts, want %d", got, arrived)
	}

	proposed := selectLines(logs, stage.Proposed)
	for _, e := range run.Events {
		want := Fields{stage.Index: int64(e.Index), stage.Term: int64(e.Term)}
		if e.Kind == model.Proposed && !slices.ContainsFunc(proposed, func(l *Line) bool { return reflect.DeepEqual(l.Fields, want) }) {
			t.Errorf("no line proposes %v", want)
		}
	}
}

func TestDrawsCoverAll(t *testing.T) {
	for first := range uint64(30) {
		var placed Placements
		for seed := first; seed < first+30; seed++ {
			placed |= DrawPlacements(seed)
		}
		if placed.String() != (^Placements(0)).String() {
			t.Errorf("30 seeds from %d have only %v", first, placed)
		}
	}
}

var noon = time.Date(2025, time.March, 4, 12, 0, 0, 250_000_000, time.UTC)

func TestWrite(t *testing.T) {
	logs := Logs{{Node: 1, Lines: []*Line{
		{Time: noon, Stage: stage.Starting, Fields: Fields{stage.Term: int64(0), stage.Voters: []NodeID{1, 2}, stage.Learners: []NodeID(nil)}},
		{Time: noon, Stage: stage.Sending, Group: "g", Fields: Fields{stage.Peer: NodeID(2), stage.MessageType: "RequestVoteReply",
			stage.Granted: true}},
	}}, {Node: 2}}

	for _, c := range []struct {
		style Style
		want  string
	}{
		{Style{Format: prefix{}.asJSON(pinoLogger), Naming: FromZero, IsNilNull: true, Layout: Kubectl}, `
[pod/raft-0/server] {"time":1741089600250,"level":30,"node":0,"term":0,"voters":[0,1],"learners":null,"msg":"starting node"}
[pod/raft-0/server] {"time":1741089600250,"level":20,"node":0,"group":"g","peer":1,"type":"RequestVoteReply","granted":true,"msg":"sending message"}
`},
		{Style{
			Format: prefix{
				time: simlog.TimeOfDay, levelFormat: " %-5s", logger: "NodeImpl", loggerFormat: "%s - ", isUnquoted: true,
			}.asText(KeyValue),
			Notation: KeyValue, Naming: ByName, List: JavaList, True: "True",
		}, `
12:00:00.250 INFO  NodeImpl - starting node node=kv-a term=0 voters=[kv-a, kv-b] learners=[]
12:00:00.250 DEBUG NodeImpl - sending message node=kv-a group=g peer=kv-b type=RequestVoteReply granted=True
`},
		{Style{
			Format:   prefix{time: simlog.Zoned, levelFormat: "|%-5v|"}.asText(TextAndJSON),
			Notation: TextAndJSON, Constants: []Pair{{"server", "kv"}}, True: "1",
		}, `
2025-03-04T14:00:00.250+02:00|info |starting node {"server":"kv","node":1,"term":0,"voters":[1,2],"learners":[]}
2025-03-04T14:00:00.250+02:00|debug|sending message {"server":"kv","node":1,"group":"g","peer":2,"type":"RequestVoteReply","granted":1}
`},
	} {
		if got := string(c.style.Write(logs)[0].Data); got != c.want[1:] {
			t.Errorf("got:\n%swant:%s", got, c.want)
		}
	}
}

// A whole message looks as it does under slog's handlers.
func TestWholeMessageIsSlogs(t *testing.T) {
	m := rebuildMessage(&model.Message{Type: model.MessageType(raftpb.MsgApp), From: 1, To: 2, Term: 3, Entries: 2, EntryTerm: 3})
	logs := Logs{{Node: 1, Lines: []*Line{{Time: noon, Stage: stage.Sending, Fields: Fields{stage.Raft: m}}}}}

	var printed bytes.Buffer
	for notation, handler := range map[Notation]slog.Handler{JSON: slog.NewJSONHandler(&printed, nil),
		KeyValue: slog.NewTextHandler(&printed, nil)} {
		printed.Reset()
		slog.New(handler).Info("sending message", "node", 1, "raft", m)
		_, want, _ := strings.Cut(printed.String(), "sending message")

		style := Plain()
		style.Notation, style.Messages = notation, Whole
		if notation == KeyValue {
			style.Format = prefix{}.asLogfmt(slogLogger)
		}
		if _, got, _ := strings.Cut(string(style.Write(logs)[0].Data), "sending message"); got != want {
			t.Errorf("%v: got %s, want %s", notation, got, want)
		}
	}
}

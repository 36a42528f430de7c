package simapp

import (
	"bytes"
	"reflect"
	"slices"
	"testing"
	"time"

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
			if s.Level != stage.OnLibrary && selectLines(bootstrapped, s) == nil { // the reference cluster has those
				t.Errorf("%s never logs %q", name, s.Text)
			}
		}

		documented := simulate(0).Write(simlog.Plain())
		for _, set := range append(EachPlacement(), ^Placements(0)) {
			logs := simulate(set)
			if slices.EqualFunc(documented, logs.Write(simlog.Plain()), func(a, b simlog.File) bool { return bytes.Equal(a.Data, b.Data) }) {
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
		want := simlog.Fields{stage.Index: int64(e.Index), stage.Term: int64(e.Term)}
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

// Lines are merged by their times, but a node's own keep their order when its clock steps back.
func TestWriteInterleaves(t *testing.T) {
	at := func(second int64, s *stage.Stage) *Line { return NewLine(time.Unix(second, 0), s, nil) }
	logs := Logs{{1, []*Line{at(2, stage.Progress), at(0, stage.Stopping)}}, {2, []*Line{at(1, stage.Proposing), at(3, stage.SendFailed)}}}
	style := simlog.Plain()
	style.Layout, style.Format.Pattern = simlog.Merged, "%l %m"

	const want = "INFO proposing\nDEBUG progress\nINFO stopping node\nWARN send failed\n"
	if got := string(logs.Write(style)[0].Data); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

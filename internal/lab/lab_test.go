package lab

import (
	"bytes"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

func run(t *testing.T, name string, seed uint64) *Run {
	t.Helper()
	r, err := Stage(t.Context(), name, seed)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// One case and one seed give the same files under every damage.
func TestLogsAreDeterministic(t *testing.T) {
	sweep.OnlyFull(t)
	a, b := run(t, "partition", 3), run(t, "partition", 3)
	for _, d := range Damages() {
		x, y := a.Logs(d), b.Logs(d)
		if len(x) != len(y) || len(x) == 0 && d.Name != "level" {
			t.Fatalf("%s: %d and %d files", d.Name, len(x), len(y))
		}
		for i := range x {
			if x[i].Name != y[i].Name || !bytes.Equal(x[i].Data, y[i].Data) {
				t.Errorf("%s: %s differs", d.Name, x[i].Name)
			}
		}
	}
}

// Every case has a plan for every seed, and its fault round-trips through the text form.
func TestDraw(t *testing.T) {
	for _, c := range Cases() {
		for seed := range sweep.Size[uint64](2, 12) {
			p, err := Draw(c, seed)
			if err != nil {
				t.Errorf("%s %d: %v", c.Name, seed, err)
				continue
			}
			for _, f := range p.Config.Faults {
				again, err := cluster.ParseFault(f.String())
				if err != nil || !reflect.DeepEqual(again, f) {
					t.Errorf("%s is read as %v, %v", f, again, err)
				}
			}
		}
	}
}

// Explicit settings override the seed, and a run with many groups is still deterministic.
func TestDrawSet(t *testing.T) {
	c, _ := cluster.Lookup("healthy")
	outcome := func() *Run {
		p, err := Draw(c, 7, func(c *cluster.Config) { c.Nodes, c.Groups, c.Duration, c.AsyncWrites = 5, 20, time.Second, true })
		if err != nil {
			t.Fatal(err)
		}
		if n := len(p.Config.IDs); n != 5 || len(p.Config.Names) != 20 || !p.Config.AsyncWrites {
			t.Fatalf("%d nodes, %d groups", n, len(p.Config.Names))
		}
		r, err := p.Do(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	a, b := outcome(), outcome()
	if !reflect.DeepEqual(a.Truth, b.Truth) || !reflect.DeepEqual(a.Events, b.Events) {
		t.Error("the outcomes differ")
	}
	if len(a.Truth.States) < 200 {
		t.Errorf("%d states", len(a.Truth.States))
	}
}

// Recording events does not change the nodes' behaviour.
func TestRecordingChangesNothing(t *testing.T) {
	r := run(t, "partition", 5)
	unrecorded, err := runCluster(t.Context(), r.Config, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(unrecorded.Proposals, r.Truth.Proposals) || len(unrecorded.Messages) != len(r.Truth.Messages) {
		t.Error("recording changed the cluster's behaviour")
	}
}

// A fault that stops the writes has an impact; healthy runs have none.
func TestImpact(t *testing.T) {
	for name, want := range map[string]impact{"healthy": NoImpact, "drop-responses": Blocked, "node-down": Harm, "one-node-groups": Harm} {
		if r := run(t, name, 3); r.Impact < want || want == NoImpact && r.Impact != want {
			t.Errorf("%s: impact %s and not %s", name, r.Impact, want)
		}
	}
}

// The ground truth has the event number of each message at both ends.
func TestTruthHasLines(t *testing.T) {
	r := run(t, "healthy", 4)
	events := map[uint64]map[int]simlog.NodeEvent{}
	for _, w := range r.Events {
		if events[w.Node] == nil {
			events[w.Node] = map[int]simlog.NodeEvent{}
		}
		events[w.Node][w.Number] = w
	}
	n := 0
	for _, m := range r.Truth.Messages {
		for _, a := range m.Arrivals {
			s, got := events[m.From][m.Line], events[m.To][a.Line]
			if s.Kind.String() != "sent" || got.Kind.String() != "received" || s.Type != got.Type || s.Index != got.Index || uint64(s.To) != m.To || uint64(got.From) != m.From {
				t.Fatalf("%+v: sent as %v, received as %v", m, s.Event.Line(), got.Event.Line())
			}
			n++
		}
	}
	if n < 100 {
		t.Errorf("%d messages arrived", n)
	}
}

// Each fault has a small, deterministic run, whose required and forbidden findings do not overlap.
func TestPlain(t *testing.T) {
	for _, c := range Cases() {
		if _, err := Plain(c, 1); err != nil && !Harmless(c) {
			t.Errorf("%s: %v", c.Name, err)
		}
	}
	c, _ := cluster.Lookup("drop-responses")
	var data [2][]byte
	for i := range data {
		p, err := Plain(c, 2)
		if err != nil {
			t.Fatal(err)
		}
		r, err := p.Do(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range r.Logs(Damages()[0]) {
			data[i] = append(data[i], f.Data...)
		}
		g := r.Expect().Groups["orders-0"]
		for _, p := range g.FailurePoint {
			if slices.Contains(g.NotConfirmed, p) {
				t.Errorf("%s is both required and forbidden", p)
			}
		}
	}
	if len(data[0]) == 0 || !bytes.Equal(data[0], data[1]) {
		t.Error("two runs differ")
	}
}

// A node that deposes one leader after another leaves its group without a leader, though
// never for long at a time. A healthy run has no such finding.
func TestManyShortElections(t *testing.T) {
	sweep.OnlyFull(t)
	if why := run(t, "connection-refused", 32422).refutes("no-leader"); why != "" {
		t.Errorf("no-leader is refuted: %s", why)
	}
	if run(t, "healthy", 32422).refutes("no-leader") == "" {
		t.Error("no-leader is not refuted in a healthy run")
	}
}

// A fault from boot that prevents the first election is expected to be reported as that.
func TestFromBoot(t *testing.T) {
	for name, want := range map[string]string{"drop-requests": "no-delivery", "partition": "no-leader"} {
		c, _ := cluster.Lookup(name)
		p, err := Draw(c, 1)
		if err != nil {
			t.Fatal(err)
		}
		p.FromBoot()
		r, err := p.Do(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if n := r.Truth.Count(cluster.Committed, r.Truth.Start); r.Case.Hypothesis != want || n > 0 {
			t.Errorf("%s: expects %s, and %d proposals committed", name, r.Case.Hypothesis, n)
		}
	}
}

package export_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/export"
)

type traceEvent struct {
	Name *string        `json:"name"`
	Cat  string         `json:"cat"`
	Ph   string         `json:"ph"`
	TS   *int64         `json:"ts"`
	Dur  *int64         `json:"dur"`
	PID  *int           `json:"pid"`
	TID  *int           `json:"tid"`
	ID   int            `json:"id"`
	BP   string         `json:"bp"`
	S    string         `json:"s"`
	Args map[string]any `json:"args"`
}

// Traces follow the trace event format: required keys are present, the slices of a track are nested or disjoint, and each
// flow begins and ends at its own slice.
func TestPerfetto(t *testing.T) {
	for _, dir := range fixtures {
		t.Run(dir, func(t *testing.T) { checkTrace(t, analyze(t, dir)) })
	}
	t.Run("crowded", func(t *testing.T) { checkTrace(t, crowded(t)) })
}

func checkTrace(t *testing.T, run *export.Run) {
	var b bytes.Buffer
	if err := export.Perfetto(&b, run); err != nil {
		t.Fatal(err)
	}
	if s := b.String(); strings.Contains(s, "\x1b") || strings.Contains(s, "##vso") {
		t.Error("text of the logs is not made safe")
	}
	var trace struct{ TraceEvents []traceEvent }
	d := json.NewDecoder(&b)
	if err := d.Decode(&trace); err != nil {
		t.Fatal(err)
	}
	tracks := map[int][]traceEvent{}
	names := map[int]string{}
	flows := map[int][2]*traceEvent{}
	arrived, instants := 0, 0
	for i, e := range trace.TraceEvents {
		if e.Name == nil || *e.Name == "" || e.TS == nil || *e.TS < 0 || e.PID == nil || e.TID == nil {
			t.Fatalf("event %d lacks a key: %+v", i, e)
		}
		switch e.Ph {
		case "M":
			if *e.Name == "thread_name" {
				names[*e.TID], _ = e.Args["name"].(string)
			}
		case "X":
			if e.Dur == nil || *e.Dur <= 0 {
				t.Fatalf("slice without a duration: %+v", e)
			}
			tracks[*e.TID] = append(tracks[*e.TID], e)
		case "i":
			if e.S != "t" {
				t.Fatalf("instant without a scope: %+v", e)
			}
			instants++
		case "s", "f":
			pair, k := flows[e.ID], strings.Index("sf", e.Ph)
			if e.ID == 0 || pair[k] != nil || e.Ph == "f" && e.BP != "e" {
				t.Fatalf("flow that does not bind: %+v", e)
			}
			pair[k] = &e
			flows[e.ID] = pair
		default:
			t.Fatalf("phase %q", e.Ph)
		}
	}
	starts := map[[2]int64]int{} // messages that begin on a track at a time
	for id, list := range tracks {
		if names[id] == "" {
			t.Errorf("track %d has no name", id)
		}
		slices.SortStableFunc(list, func(x, y traceEvent) int { return cmp.Compare(*x.TS, *y.TS) })
		var open []int64
		for _, e := range list {
			for len(open) > 0 && open[len(open)-1] <= *e.TS {
				open = open[:len(open)-1]
			}
			end := *e.TS + *e.Dur
			if len(open) > 0 && open[len(open)-1] < end {
				t.Fatalf("track %s: %q from %d to %d crosses the end of another slice at %d", names[id], *e.Name, *e.TS, end, open[len(open)-1])
			}
			open = append(open, end)
			if e.Cat == "message" {
				starts[[2]int64{int64(id), *e.TS}]++
			}
		}
	}
	for id, f := range flows {
		if f[0] == nil || f[1] == nil {
			t.Fatalf("flow %d has one end", id)
		}
		if *f[0].TS >= *f[1].TS || *f[0].Name != *f[1].Name || f[0].Cat != f[1].Cat {
			t.Fatalf("flow %d does not go forward: %+v %+v", id, f[0], f[1])
		}
		for _, e := range f {
			if n := starts[[2]int64{int64(*e.TID), *e.TS}]; n != 1 {
				t.Fatalf("flow %d begins or ends at %d slices", id, n)
			}
		}
	}
	for m := range run.Model.All() {
		if m.Arrived && m.SentLine > 0 {
			arrived++
		}
	}
	if arrived != len(flows) || instants != len(run.Model.Messages.Sent)-arrived {
		t.Errorf("%d flows and %d instants for %d messages, of which %d arrived", len(flows), instants, len(run.Model.Messages.Sent), arrived)
	}
	if names[1] != "incidents" || len(tracks[1]) == 0 {
		t.Error("the verdict is not on a track of its own")
	}
	for _, n := range run.Model.Nodes {
		if len(n.Runs) > 0 && !slices.ContainsFunc(trace.TraceEvents, func(e traceEvent) bool { return e.Cat == "process" }) {
			t.Errorf("node %s has no process run", n.Name)
		}
	}
}

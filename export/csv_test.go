package export_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"iter"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/export"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// table writes a run as CSV and reads it back, each row by the names of its columns.
func table(t *testing.T, run *export.Run) []map[string]string {
	t.Helper()
	var b bytes.Buffer
	if err := export.CSV(&b, run); err != nil {
		t.Fatal(err)
	}
	if strings.Count(b.String(), "\n") != strings.Count(b.String(), "\r\n") {
		t.Error("a line does not end in CR LF")
	}
	rows, err := csv.NewReader(&b).ReadAll() // fails unless all rows have the same number of cells
	if err != nil {
		t.Fatal(err)
	}
	var out []map[string]string
	for _, row := range rows[1:] {
		named := map[string]string{}
		for i, cell := range row {
			named[rows[0][i]] = cell
			if text := strings.TrimSpace(cell); text != "" && strings.ContainsRune("=+-@＝＋－＠", []rune(text)[0]) || strings.HasPrefix(cell, "\t") || strings.HasPrefix(cell, "\r") {
				t.Errorf("a spreadsheet takes %s %q for a formula", rows[0][i], cell)
			}
		}
		out = append(out, named)
	}
	return out
}

// TestCSV compares the table with the transcript of the same logs.
func TestCSV(t *testing.T) {
	for _, dir := range []string{"all-well", "answers-lost", "leader-restarts", "appends-rejected", "leader-log-regressed"} {
		t.Run(dir, func(t *testing.T) {
			logs, err := diagnose.Open(context.Background(), []string{"../fixtures/" + dir}, diagnose.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer logs.Close()
			r, err := logs.Report(diagnose.Options{})
			if err != nil {
				t.Fatal(err)
			}
			var want model.Transcript
			run := &export.Run{Report: r, Traffic: func(yield func(export.Traffic) bool) {
				for _, g := range logs.Timelines.Groups() {
					for _, life := range logs.Timelines.Build(g) {
						s := life.Transcript(timeline.Filter{})
						if got := slices.Collect(life.Proposals(timeline.Filter{})); !reflect.DeepEqual(got, append([]model.ProposalPath(nil), s.Proposals...)) {
							t.Errorf("group %s: Proposals and Transcript differ", g)
						}
						want.Passages, want.Proposals = append(want.Passages, s.Passages...), append(want.Proposals, s.Proposals...)
						if !yield(export.Traffic{Group: g, Messages: life.Passages(timeline.Filter{}), Proposals: life.Proposals(timeline.Filter{})}) {
							return
						}
					}
				}
			}}
			rows := table(t, run)
			records := map[string]int{}
			for _, r := range rows {
				records[r["record"]]++
				if r["source"] == "" || r["line"] == "" || r["node"] == "" || r["fate"] == "" || r["start"]+r["end"] == "" {
					t.Fatalf("a row lacks a cell: %v", r)
				}
			}
			if len(want.Passages) == 0 || records["message"] != len(want.Passages) || records["proposal"] != len(want.Proposals) {
				t.Errorf("%v, want %d messages and %d proposals", records, len(want.Passages), len(want.Proposals))
			}
		})
	}
}

func TestCSVFormulas(t *testing.T) {
	for _, text := range []string{"=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "\r=1", "\n=1", " =1", "＝1", "\x1b[31m=1", "a,\"b\"\r\n=1"} {
		e := &model.Event{Kind: model.Sent, Pos: model.Position{Source: text, Line: 1}, Message: model.Message{From: 1, To: 2}}
		messages := func(yield func(model.Passage) bool) {
			yield(model.Passage{Sent: e, Received: e, Fate: model.Fate(text), Why: text})
		}
		run := &export.Run{Report: &model.Report{Groups: []model.Group{{Group: text, Nodes: []model.NodeState{{Node: text, Also: []string{"1", "2"}}}}}},
			Traffic: func(yield func(export.Traffic) bool) {
				yield(export.Traffic{Group: text, Messages: messages, Proposals: func(func(model.ProposalPath) bool) {}})
			}}
		if rows := table(t, run); len(rows) != 1 || !strings.Contains(rows[0]["node"], "1") {
			t.Errorf("%q: %v", text, rows)
		}
	}
}

func TestCSVWithoutMessages(t *testing.T) {
	v := model.Healthy
	run := &export.Run{Report: &model.Report{Verdict: &v}, Traffic: iter.Seq[export.Traffic](func(func(export.Traffic) bool) {})}
	if rows := table(t, run); len(rows) != 1 || rows[0]["record"] != "note" || !strings.Contains(rows[0]["note"], "no messages") {
		t.Errorf("%v", rows)
	}
}

// The messages of a failed go test are not kept.
func TestCSVWithoutTraffic(t *testing.T) {
	v := model.Unsafe
	if rows := table(t, &export.Run{Report: &model.Report{Verdict: &v}}); len(rows) != 1 || !strings.Contains(rows[0]["note"], "failed tests") {
		t.Errorf("%v", rows)
	}
}

func TestCSVNames(t *testing.T) {
	north, east := model.HashName("north"), model.HashName("east")
	names := model.NodeNames{}
	names.Add("north")
	names.Add("east")

	sent := &model.Event{Kind: model.Sent, Message: model.Message{From: north, To: east}}
	messages := slices.Values([]model.Passage{{Sent: sent, Why: "node east's log ends too soon"}})
	traffic := export.Traffic{Messages: messages, Proposals: slices.Values([]model.ProposalPath{}), Names: names}
	row := table(t, &export.Run{Report: &model.Report{}, Traffic: slices.Values([]export.Traffic{traffic})})[0]
	if row["node"] != "north" || row["peer"] != "east" || row["note"] != "node east's log ends too soon" {
		t.Error(row)
	}
}

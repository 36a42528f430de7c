package screen_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestTableBesideMessagesNeedsAMemberDown(t *testing.T) {
	a := &model.Answer{State: model.Impaired, Hypotheses: []model.HypothesisRow{{IsInapplicable: true}}}
	for status, isShown := range map[model.MemberStatus]bool{model.MemberRunning: false, model.MemberDown: true, model.MemberStopped: true} {
		s := layOut(a, &model.Group{Members: model.Members{{Name: "1", Status: model.MemberRunning}, {Name: "2", Status: status}}})
		if (s.Members != nil) != isShown || (s.AllMembers != nil) == isShown {
			t.Errorf("%s: got %v, and %v for the full report", status, s.Members, s.AllMembers)
		}
	}
}

func TestCellsAreLoggedValuesOrFactsOfTheJournal(t *testing.T) {
	member := func(name, log string) model.MemberState {
		return model.MemberState{Name: name, Status: model.MemberRunning, Role: new("follower"), LastIndex: new(uint64(5)),
			LastLine: &model.LineTime{Source: log, Line: 7}}
	}
	g := &model.Group{Members: model.Members{member("0", "east.log"), member("1", "west.log")},
		Nodes: []model.NodeState{{Node: "0", Applied: new(uint64(6))}},
		Stress: &model.StressRun{Nodes: []string{"east", "west"}, Faults: []model.StressFault{
			{Kind: model.StressKilled, Nodes: []string{"east"}, Until: "2026-04-03T08:00:00Z"},
			{Kind: model.StressPaused, Nodes: []string{"west"}}}}}

	rows := layOut(&model.Answer{State: model.Down}, g).Members.Rows
	for i, want := range [][]string{{"east", "running", "follower", "", "line 7"}, {"west", "paused", "", "5", "line 7"}} {
		if !slices.Equal(rows[i].Cells, want) {
			t.Errorf("got %q, want %q", rows[i].Cells, want)
		}
	}
}

// The clients do not know which group has their writes.
func TestLostWriteNamesNoGroup(t *testing.T) {
	run := &model.StressRun{Outcome: model.StressLost, Step: "steady", Summary: "1 write was lost.", RepeatFrom: "raftdiag stress --from .",
		Data: &model.StressData{Path: "data"}}
	r := &model.Report{Groups: []model.Group{{Group: "kv", Verdict: model.Unsafe, Stress: run}, {Group: "meta", Verdict: model.Healthy}}}
	a := &model.Answer{State: model.Impaired, Unsafe: true, Headline: run.Summary}

	s := screen.Of(answer.NewSource(r), r, a, &r.Groups[0], screen.Options{Arguments: "."})
	if !slices.Equal(s.Lines, []string{"Step: steady."}) {
		t.Errorf("got %q", s.Lines)
	}
	if !slices.Equal(s.More, []string{"raftdiag analyze --full ."}) || s.Further != "raftdiag timeline ." {
		t.Errorf("got %q beside the command that repeats the run, and %q for the full report", s.More, s.Further)
	}

	isKept := func(text string) bool { return strings.HasSuffix(text, "in data") }
	if slices.ContainsFunc(textsOf(s.Notes), isKept) || !slices.ContainsFunc(textsOf(s.Details), isKept) {
		t.Errorf("got %v, and %v for the full report", s.Notes, s.Details)
	}
}

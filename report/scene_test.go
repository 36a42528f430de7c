package report_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
)

// lostResponse returns a write whose response does not arrive.
func lostResponse(leader, follower, message string) *chart.Entry {
	w := chart.Write{IsStuck: true, Scene: model.Scene{Title: "Entry 5 is stuck", Nodes: []model.SceneNode{{Node: leader}, {Node: follower}},
		Steps: []model.SceneStep{
			{From: leader, To: follower, Label: message, Text: "#5", State: model.StepDone},
			{From: follower, To: leader, Label: "reply", Text: "#5 ×3 not received", State: model.StepLost},
			{From: leader, Label: "quorum", Text: "expected", State: model.StepExpected},
		}}}
	return &chart.Entry{Index: 5, Outcome: chart.Stuck, Summary: "Entry 5 is stuck.", IsHeldUp: true, Leader: leader,
		Diagram: &chart.Diagram{Writes: []chart.Write{w}, Finding: "H3 no delivery: from " + follower + "."}}
}

func drawMermaid(t *testing.T, w *chart.Entry) string {
	t.Helper()
	var b strings.Builder
	if err := report.PostMortem(&b, &model.Report{}, report.Options{StuckWrite: w}); err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(b.String(), "```mermaid\n")
	diagram, below, _ := strings.Cut(rest, "\n```\n")
	if strings.Contains(below, "H3 no delivery") {
		t.Errorf("the caption repeats the finding: %s", below)
	}
	return diagram
}

func TestMermaid(t *testing.T) {
	const want = `sequenceDiagram
  participant n0 as leader 1
  participant n1 as node 2
  n0->>n1: append #35;5
  rect rgba(220, 60, 30, 0.25); n1-xn0: ✗ reply #35;5 ×3 not received; end
  Note over n0: quorum expected`
	if got := drawMermaid(t, lostResponse("1", "2", "append")); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestSequenceEscapesNames(t *testing.T) {
	w := lostResponse("a\n```\n<img src=x>", "\x1b[2J%%{init}%%", "m;click n0")
	if got := drawMermaid(t, w); strings.ContainsAny(got, "`<%{\x1b") || strings.Contains(got, "m;") || strings.Count(got, "\n") != 5 {
		t.Errorf("a name escapes from its label:\n%s", got)
	}

	var b strings.Builder
	view := report.TimelineView{Parts: []report.TimelinePart{{Transcript: &model.Transcript{}, Write: w}}}
	if err := view.WriteSummary(&b, report.Options{Width: 40, ASCII: true}); err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(b.String(), "\n") {
		if len(line) > 40 || strings.ContainsFunc(line, func(c rune) bool { return c < ' ' || c > '~' }) || strings.Contains(line, "<U+25") {
			t.Errorf("not a line of 40 ASCII characters: %q", line)
		}
	}
}

// Where the lifelines would leave the labels no room, each label names its nodes.
func TestManyNodesHaveNoLifelines(t *testing.T) {
	s := &model.Scene{}
	for peer := 2; peer <= 30; peer++ {
		s.Steps = append(s.Steps, model.SceneStep{From: "1", To: strconv.Itoa(peer), Label: "MsgApp", IsLost: peer == 30})
	}

	var b strings.Builder
	if err := (&report.SceneView{Scene: s}).Write(&b, report.Options{Width: 80}); err != nil {
		t.Fatal(err)
	}
	if text := b.String(); strings.Contains(text, "│") || !strings.Contains(text, "1->30 MsgApp (not received)\n") {
		t.Errorf("got\n%s", text)
	}
}

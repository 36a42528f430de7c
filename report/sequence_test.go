package report_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/sequence"
)

// lostResponse returns a write whose response does not arrive.
func lostResponse(leader, follower, message string) *report.WritePath {
	w := sequence.Write{Title: "Entry 5 is stuck", IsStuck: true, Nodes: []string{leader, follower}, Steps: []sequence.Step{
		{To: 1, Name: message, Detail: "#5", State: sequence.Done},
		{From: 1, Name: "reply", Detail: "#5 ×3 not received", State: sequence.Lost},
		{Name: "quorum", Detail: "expected", State: sequence.Expected},
	}}
	return &report.WritePath{Index: 5, Outcome: report.WriteStuck,
		Sequence: &sequence.Diagram{Writes: []sequence.Write{w}, Finding: "H3 no delivery: from " + follower + "."}}
}

func drawMermaid(t *testing.T, w *report.WritePath) string {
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

func TestInheritedWriteNamesBothLeaders(t *testing.T) {
	for appender, isNamed := range map[string]bool{"1": false, "2": true} {
		w := &report.WritePath{Index: 7, Outcome: report.WriteStuck, Leader: appender, Appended: &report.Instant{Time: model.NoStamp},
			Nodes: []report.WriteNode{{Name: "1", IsLeader: true}, {Name: "2"}}}

		var b strings.Builder
		if err := report.StuckWrite(&b, w, report.Options{}); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(b.String(), "those of leader 1") != isNamed {
			t.Errorf("appended by node %s, and led by node 1:\n%s", appender, &b)
		}
	}
}

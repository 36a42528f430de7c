package report_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

func reportFailedTest() *raftdiag.Report {
	long := strings.Repeat("Words fill the rows. ", 9)
	a := &raftdiag.Answer{State: raftdiag.Down, Headline: "Writes fail.", Because: long, Detail: long,
		Proof: []raftdiag.Quote{{Source: "a.log", Line: 1, Text: long}}}
	run := raftdiag.TestRun{Name: "TestAgree", Outcome: raftdiag.TestFailed, Failure: &raftdiag.TestFailure{Message: "no agreement"}}
	return &raftdiag.Report{Verdict: new(raftdiag.Fault), Answer: a,
		Groups: []raftdiag.Group{{Verdict: raftdiag.Fault, Answer: a, Test: run.Name, TestRun: run}}}
}

func TestFailedTestIsNeverDropped(t *testing.T) {
	for rows := 4; rows <= 22; rows++ {
		var b strings.Builder
		err := report.Brief(&b, reportFailedTest(), report.Options{Width: 80, Rows: rows})
		if err != nil || !strings.Contains(b.String(), "TestAgree failed: no agreement") {
			t.Errorf("%d rows: %v\n%s", rows, err, &b)
		}
	}
}

func TestSecondarySceneIsNotFirst(t *testing.T) {
	const title = "Node 2 voted twice"
	for _, isSecondary := range []bool{false, true} {
		scenes := []raftdiag.Scene{{Title: title, IsSecondary: isSecondary, Nodes: []raftdiag.SceneNode{{Node: "2"}},
			Steps: []raftdiag.SceneStep{{From: "2", Label: "votes"}}}}
		view := report.TimelineView{Parts: []report.TimelinePart{{Transcript: &raftdiag.Transcript{}, Scenes: scenes}}}

		var page, summary strings.Builder
		o := report.Options{Scenes: &scenes}
		if err := errors.Join(report.PostMortem(&page, reportFailedTest(), o), view.WriteSummary(&summary, o)); err != nil {
			t.Fatal(err)
		}

		_, fold, _ := strings.Cut(page.String(), "<details>")
		if strings.Contains(fold, title) != isSecondary || strings.Contains(summary.String(), title) == isSecondary {
			t.Errorf("secondary: %t\n%s\n%s", isSecondary, &page, &summary)
		}
	}
}

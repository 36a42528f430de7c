package hypotheses

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
)

func brief(r *model.Report) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n", *r.Verdict, r.Summary)
	for _, g := range r.Groups {
		for _, v := range g.Violations {
			fmt.Fprintf(&b, "impossible %s %v: %s\n", v.Name, v.Nodes, v.Summary)
		}
		for _, e := range g.Episodes {
			point := "?"
			if e.FailurePoint != nil {
				point = *e.FailurePoint
				if e.Gate != nil {
					point += " before " + *e.Gate
				}
			}
			if e.OpenPoints != nil {
				point = strings.Join(e.OpenPoints, " or ")
			}
			over := ""
			if e.EndAt != nil {
				over = fmt.Sprintf(", over at %s:%d", e.EndAt.Source, e.EndAt.Line)
			}
			fmt.Fprintf(&b, "episode %s, %s%s: %s\n", point, e.Impact, over, e.Summary)
			if e.MemberPoint != "" {
				fmt.Fprintf(&b, "  for these members: %s\n", e.MemberPoint)
			}
			if e.Mistake != "" {
				fmt.Fprintf(&b, "  mistake %s\n", e.Mistake)
			}
			if e.Assumes != "" {
				fmt.Fprintf(&b, "  assumes %s\n", e.Assumes)
			}
			for _, c := range e.Causes {
				fmt.Fprintf(&b, "  cause %s %v: %s", c.Name, c.Nodes, c.Summary)
				for _, q := range c.Evidence {
					fmt.Fprintf(&b, " [%s:%d]", q.Source, q.Line)
				}
				b.WriteByte('\n')
			}
			for _, p := range e.Followers {
				fmt.Fprintf(&b, "  node %s %s at %s: %s\n", p.Node, p.Status, p.Gate, p.Summary)
			}
			if e.FailurePoint == nil && e.Impact != model.NoImpact {
				for _, s := range e.Suspects {
					fmt.Fprintf(&b, "  suspect %s %.2f\n", s.Name, s.Score)
				}
				fmt.Fprintf(&b, "  %s\n", e.Remedy)
			}
		}
		for _, n := range g.Notes {
			if n.Name == "skipped-rules" { // scripts leave out most fields; replay's TestProfile covers it
				continue
			}
			fmt.Fprintf(&b, "note %s: %s\n", n.Name, n.Summary)
		}
	}
	return b.String()
}

// briefAnswer returns the headline and the rows of the answer, and checks the laws of those.
func briefAnswer(t *testing.T, r *model.Report) string {
	Decide(r)
	a, g := answer.OfReport(r)
	for _, breach := range corpus.CheckRows(a, g) {
		t.Errorf("%s, below %q", breach, a.Headline)
	}
	return corpus.DescribeAnswer(a)
}

// TestJudge checks the report of each script. The argument "words" marks its logs as heuristically parsed, "raft-rs" as that
// library's, and "test=OUTCOME" as the output of a Go test.
func TestJudge(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		if strings.Contains(path, "fuzz") {
			return // the fuzz corpus
		}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			lines, o := corpus.RunScript(t, d.Input), Options{Complete: d.HasArg("complete")}
			if d.HasArg("words") {
				o.ByWords = func(string) bool { return true }
			}
			if d.HasArg("test") {
				d.ScanArgs(t, "test", (*string)(&o.Test.Outcome))
			}
			if d.HasArg("raft-rs") {
				o.LibraryOf = func(string) model.System { return model.RaftRs }
			}
			r := Judge(lines, o)
			return brief(r) + briefAnswer(t, r)
		})
	})
}

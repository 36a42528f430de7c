package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// For every recording with Raft messages, an ongoing stall is reported as DOWN on one screen, with its failure point, rule,
// evidence and a next step for the program's author.
func TestAnswersOfFixtures(t *testing.T) {
	for _, f := range fixtures(t) {
		logs, err := filepath.Glob(filepath.Join("..", "..", "fixtures", f.name, "node*.log*"))
		if err != nil || len(logs) == 0 {
			t.Fatalf("%s has no logs: %v", f.name, err)
		}
		r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: logs})
		if err != nil {
			t.Fatal(err)
		}
		var b strings.Builder
		if err := report.Brief(&b, r, report.Options{Width: 80, Command: "raftdiag analyze"}); err != nil {
			t.Fatal(err)
		}
		a, screen := r.Answer, b.String()
		g := answer.MainGroup(r)
		e := g.WorstEpisode()
		switch {
		case strings.Count(screen, "\n") > 22, strings.Contains(screen, "kubectl"):
		case (a.State == model.Fine) != (*r.Verdict == model.Healthy):
		case a.State != model.Fine && (len(a.Steps) == 0 && a.State != model.Recovered || len(a.Proof) == 0):
		case *r.Verdict == model.Fault && (a.FailurePoint == nil || a.Rule == "" || !slices.Contains(f.expect.Groups[g.Group].FailurePoint, *a.FailurePoint)):
		case e != nil && e.Ongoing && e.Index != nil && e.Impact == model.Blocked && a.State != model.Down:
		default:
			continue
		}
		t.Errorf("%s, verdict %s:\n%s", f.name, *r.Verdict, screen)
	}
}

package fromlogs

import (
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
)

// The findings of servers' logs are complete as their judge returns them, and a symptom keeps its lines without its cause.
func TestFindingsOfServersAreComplete(t *testing.T) {
	const cases = "../../../cmd/raftdiag/testdata/cases/"
	for _, pattern := range []string{"ending-*", "present-*", "untested-*"} {
		for _, path := range corpus.Glob(t, cases+pattern+".txtar") {
			t.Run(filepath.Base(path), func(t *testing.T) {
				logs, err := diagnose.Open(t.Context(), corpus.UnpackLogs(t, path), diagnose.Options{Workers: 1})
				if err != nil {
					t.Fatal(err)
				}
				defer logs.Close()

				o := check.Options{System: logs.System(), SystemOf: logs.SystemOf, ByWords: logs.ByWords}
				results, _ := serverlogs.Judge(logs.Timelines.Speakers(), o)
				for _, r := range results {
					checkComplete(t, r.End.Claim)
				}
			})
		}
	}
}

func checkComplete(t *testing.T, claim *check.Claim) {
	t.Helper()
	s := claim.Symptom
	lacksLines := len(s.Lines) == 0 && s.State != model.Fine
	isUnrated := s.Basis == "" || s.Scope == "" || s.Certainty == ""
	if isUnrated || s.Summary == "" || lacksLines {
		t.Errorf("incomplete symptom: %+v", s)
	}

	if c := claim.Cause; c != nil && (c.Basis == "" || c.Certainty == "" || c.Rule+c.Summary == "" || len(c.Lines) == 0) {
		t.Errorf("incomplete cause: %+v", c)
	}

	for _, f := range claim.Others {
		if f.Basis == "" || f.Summary == "" || len(f.Lines) == 0 {
			t.Errorf("incomplete finding: %+v", f)
		}
	}
}

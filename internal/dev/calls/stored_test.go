package calls

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// judge returns the report on the trace of a failed test, and its first screen.
func judge(t *testing.T, trace string) (*model.Report, string) {
	t.Helper()

	failed := diagnose.Options{Test: model.TestRun{Outcome: model.TestFailed}}
	r, err := diagnose.Read(t.Context(), []string{trace}, failed)
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Answer.Withdrawn) > 0 {
		t.Errorf("withdrawn claims: %+v", r.Answer.Withdrawn)
	}

	var screen strings.Builder
	if err := report.Brief(&screen, r, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return r, screen.String()
}

// checkBroken returns an error unless the report names the rule, as a deviation at a line of the program or as a mistake.
func checkBroken(t *testing.T, trace, rule string) error {
	r, screen := judge(t, trace)

	var named []string
	for _, g := range r.Groups {
		for _, e := range g.Episodes {
			named = append(named, e.Mistake)
		}
		if g.Replay == nil {
			continue
		}
		for _, d := range g.Replay.Deviations {
			if d.Location != nil {
				named = append(named, d.Rule)
			}
		}
	}

	if !slices.Contains(named, rule) {
		return fmt.Errorf("got the rules %q, want %s:\n%s", named, rule, screen)
	}
	return nil
}

func TestStored(t *testing.T) {
	for _, trace := range corpus.Glob(t, "testdata/traces/*/*/trace.log.gz") {
		folder := filepath.Dir(trace)
		library, rule := filepath.Base(filepath.Dir(folder)), filepath.Base(folder)

		t.Run(library+"/"+rule, func(t *testing.T) {
			t.Parallel()

			if err := checkBroken(t, trace, rule); err != nil {
				t.Error(err)
			}
		})
	}
}

// No message connects the two halves of these traces, so they may be two clusters. The screen neither accuses nor clears the program.
func TestUnprovenConflictIsSuspect(t *testing.T) {
	for _, library := range []string{"etcd", "raftrs"} {
		r, screen := judge(t, filepath.Join("testdata/traces", library, "double-vote/trace.log.gz"))
		text := strings.Join(strings.Fields(screen), " ")

		isOffered := strings.Contains(text, "if these nodes are one cluster, node 3 voted for both node 1 and node 2 in term 1.")
		if !isOffered || strings.Contains(text, "explains the failure") || r.Answer.State != model.Open {
			t.Errorf("%s:\n%s", library, screen)
		}
	}
}

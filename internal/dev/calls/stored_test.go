package calls

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/report"
)

// judge returns the report on the trace of a failed test, and its first screen.
func judge(t *testing.T, trace string) (*raftdiag.Report, string) {
	t.Helper()

	failed := diagnose.Options{Test: raftdiag.TestRun{Outcome: raftdiag.TestFailed}}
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

func deviationsOf(r *raftdiag.Report) (all []raftdiag.Deviation) {
	for _, g := range r.Groups {
		if g.Replay != nil {
			all = append(all, g.Replay.Deviations...)
		}
	}
	return all
}

// checkBroken returns an error unless the report names the rule, at a line of the program.
func checkBroken(r *raftdiag.Report, rule string) error {
	var named []string
	for _, d := range deviationsOf(r) {
		if d.Location != nil {
			named = append(named, d.Rule)
		}
	}

	if !slices.Contains(named, rule) {
		return fmt.Errorf("got the rules %q, want %s", named, rule)
	}
	return nil
}

func TestStored(t *testing.T) {
	for _, trace := range corpus.Glob(t, "testdata/traces/[ehr]*/*/trace.log.gz") {
		folder := filepath.Dir(trace)
		library, rule := filepath.Base(filepath.Dir(folder)), filepath.Base(folder)

		t.Run(library+"/"+rule, func(t *testing.T) {
			t.Parallel()

			r, screen := judge(t, trace)
			if err := checkBroken(r, rule); err != nil {
				t.Errorf("%v:\n%s", err, screen)
			}
		})
	}
}

package diff_test

import (
	"iter"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/command/diff"
	"github.com/raftdiag/raftdiag/model"
)

// A long run has more latencies than a survey keeps. Those that it keeps must cover the whole run.
func TestSurveySamplesLongRun(t *testing.T) {
	const entries = 200_000

	// Entry i takes i microseconds.
	paths := func(yield func(model.ProposalPath) bool) {
		proposed, committed := &model.Event{Time: 1}, &model.Event{}
		steps := []model.Step{{Gate: "proposed", At: proposed}, {Gate: "committed", At: committed}}
		for i := range entries {
			committed.Time = proposed.Time + model.Stamp(time.Duration(i)*time.Microsecond)
			if !yield(model.ProposalPath{Steps: steps}) {
				return
			}
		}
	}
	r := &model.Report{Groups: []model.Group{{}}, Verdict: new(model.Undecided)}
	run := diff.Survey(r, func(string) iter.Seq[model.ProposalPath] { return paths })

	got := diff.Compare(run, run, 0).Good.Commit
	if got.Median.Round(time.Millisecond) != 100*time.Millisecond || got.Most.Round(time.Millisecond) != 180*time.Millisecond {
		t.Errorf("got %+v, want a median of 100ms and a 90th percentile of 180ms", got)
	}
}

package testrun

import (
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

const (
	unsplitAttempts  = "the output does not show which attempt or subtest printed each Raft line"
	separateAttempts = "run the test without retries, and start one cluster in each test"
)

// judgeRepeated judges the lines p of a test that may have run several attempts or subtests, and compares nothing across those.
// It reports false if the lines are those of one cluster, and so can be judged like any test's.
func (d *Diagnosis) judgeRepeated(ctx context.Context, p *excerpt, r *gotest.Run) (bool, error) {
	s, err := separate(ctx, p.held(), d.q.Formats)
	if err != nil {
		return false, err
	}

	hasStarts := slices.ContainsFunc(s.all, func(c *testCluster) bool { return c.hasStart })
	if len(s.all) <= 1 && (hasStarts || !r.IsRepeated) {
		return false, nil
	}

	u := unsplitOutput{s, p, &gotest.Run{TestRun: r.TestRun, ToCapture: separateAttempts}}
	switch {
	case !hasStarts: // nothing shows where one ends
		return true, d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun, isMixed: true, toSplit: separateAttempts}, p)
	case r.Outcome == model.TestFailed:
		return true, d.judgeUnplaced(ctx, u, []*gotest.Run{r}, unsplitAttempts)
	}
	return true, d.judgeEachCluster(ctx, u, []*gotest.Run{r})
}

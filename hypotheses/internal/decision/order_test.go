package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

// A conflict between nodes that may be of different clusters is a suspect only if a test has failed, and no stall explains that.
func TestStandingOfUnprovenConflict(t *testing.T) {
	for name, c := range map[string]struct {
		mayBeUnsafe bool
		outcome     model.TestOutcome
		stall       *model.Episode
		want        standing
	}{
		"failed test":  {true, model.TestFailed, nil, mayBeViolation},
		"another hint": {false, model.TestFailed, nil, isAside},
		"no test":      {true, model.NoTest, nil, isAside},
		"stall":        {true, model.TestFailed, &model.Episode{}, isAside},
	} {
		run := trial{Calls: &check.Calls{}, outcome: c.outcome, stall: c.stall, hasFailed: true}
		lead := check.Lead{Level: model.HintLevel, MayBeUnsafe: c.mayBeUnsafe}
		if got := run.weigh(&lead); got != c.want {
			t.Errorf("%s: got the standing %d, want %d", name, got, c.want)
		}
	}
}

package replay

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// TestExcuses runs each script twice. The left side of each {broken|excused} must break the rule, and the right side must not.
func TestExcuses(t *testing.T) {
	const (
		boot    = " boot term=0 vote=0 last=0 voters=1,2,3 tracer=overlay; "
		start   = "2" + boot + "3" + boot + "1" + boot
		elected = "1 state term=1 vote=1; ask 1 2 1 0/0; 2 state term=1 vote=1; grant 2 1 1; "
		stored  = elected + "1 log last=1 log_term=1; append 1 2 1 0/0 1 0; 2 log last=1 log_term=1; accept 2 1 1 1; "
	)
	for name, c := range map[string]struct {
		rule   *rules.Rule
		script string
	}{
		"exclusive commit": {rules.CommitWithoutMajority, start + "1 entry index=1; " + stored + "1 entry index=2; apply 1 {2|1}"},
		"pre-vote":         {rules.DoubleVote, start + "ask 1 2 1 0/0; grant 2 1 1; ask 3 2 1 0/0; grant 2 3 1; {|" + elected + "}"},
		"encoded entries": {rules.WrongLog,
			start + "{" + stored + "|" + elected + "} append 1 2 1 0/0 0 0; 2 log last=2 log_term=1; accept 2 1 1 0"},
		"own timeout":       {rules.NoNewTerm, start + "ask 2 1 1 0/0; 1 state term=1 vote=0; {|1 role role=Candidate term=1}; ask 1 3 1 0/0"},
		"late step-down":    {rules.OldTermKept, start + "1 state term=1 vote=1; ask 2 1 2 0/0; refuse 1 2 1; {|1 state term=2 vote=0}"},
		"forwarded command": {rules.UnelectedLeader, "{" + start + "|start;} ask 2 3 1 0/0; 1 proposed term=0 index=1"},
		"gap in seq":        {rules.CommitWithoutMajority, "running; 2 proposing seq=1; propose 1 2/1; commit 1 2/1; 2 proposing seq={2|5}"},
		"missing leader": {rules.MismatchAccepted,
			"running; {|2 received from=4 to=2 type=MsgApp term=1 index=1 entries=1}; heartbeat 1 2 1 5/1 0"},
		"handler error": {rules.NoResponse, "running; append 1 2 1 1/1 0 1; " +
			"{|2 step_failed type=MsgApp from=1 to=2 term=1 index=1 log_term=1 entries=0 commit=1}; wait 3s; 2 stop"},
	} {
		for side, want := range map[string]bool{"$1": true, "$2": false} {
			if got := len(replayScript(t, c.script, side).found[c.rule]) > 0; got != want {
				t.Errorf("%s: %s is broken: %t, want %t", name, c.rule.Name, got, want)
			}
		}
	}
}

func replayScript(t *testing.T, script, side string) *replay {
	r := newReplay(splitRuns(buildScript(t, alternatives.ReplaceAllString(script, side)), model.TestFailed)[0], check.Options{})
	r.run(nil)
	return r
}

func TestNeedsElection(t *testing.T) {
	for side, want := range map[string]bool{"$1": true, "$2": false} {
		end := replayScript(t, "running; wait 3s; ask 2 3 2 1/1; {refuse 3 2 2|}", side).ending()
		if got := end.NeedsElection(&model.Episode{Leader: new("1")}); got != want {
			t.Errorf("got %t, want %t", got, want)
		}
	}
}

// The timeline starts a new life where most nodes restart empty. Node 3 may belong to either life.
func TestLivesAreReplayedTogether(t *testing.T) {
	lives := buildScript(t, "running; ask 2 3 2 1/1; boot 1 0 0 0/0; 3 stop; boot 2 0 0 0/0; "+
		"2 received type=MsgVoteResp from=3 to=2 term=2 reject=true")
	if p := ProfileOf(lives, check.Options{Test: model.TestFailed}); len(lives) < 2 || !p.IsReplayable() {
		t.Errorf("got %d lives and the obstacle %q", len(lives), p.obstacle)
	}
}

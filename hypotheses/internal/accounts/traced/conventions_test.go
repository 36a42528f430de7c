package traced

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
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
		rule   string
		script string
	}{
		"exclusive commit": {"commit-without-majority", start + "1 entry index=1; " + stored + "1 entry index=2; apply 1 {2|1}"},
		"pre-vote":         {causes.DoubleVote, start + "ask 1 2 1 0/0; grant 2 1 1; ask 3 2 1 0/0; grant 2 3 1; {|" + elected + "}"},
		"encoded entries": {"wrong-log",
			start + "{" + stored + "|" + elected + "} append 1 2 1 0/0 0 0; 2 log last=2 log_term=1; accept 2 1 1 0"},
		"own timeout":       {"no-new-term", start + "ask 2 1 1 0/0; 1 state term=1 vote=0; {|1 role role=Candidate term=1}; ask 1 3 1 0/0"},
		"forwarded command": {"follower-appends", "{" + start + "|start;} ask 2 3 1 0/0; 1 proposed term=0 index=1"},
		"gap in seq":        {"commit-without-majority", "running; 2 proposing seq=1; propose 1 2/1; commit 1 2/1; 2 proposing seq={2|5}"},
		"missing leader": {"mismatch-accepted",
			"running; {|2 received from=4 to=2 type=MsgApp term=1 index=1 entries=1}; heartbeat 1 2 1 5/1 0"},
		"handler error": {"request-unanswered", "running; propose 1 2/1\n9 times: wait 300ms; heartbeat 1 3 1 1/1 1; append 1 2 1 1/1 1 1; " +
			"{|2 step_failed type=MsgApp from=1 to=2 term=1 index=1 log_term=1 entries=1 commit=1}"},
	} {
		for side, want := range map[string]bool{"$1": true, "$2": false} {
			if got := findSuspect(t, alternatives.ReplaceAllString(c.script, side), c.rule) != nil; got != want {
				t.Errorf("%s: %s is broken: %t, want %t", name, c.rule, got, want)
			}
		}
	}
}

func TestNeedsElection(t *testing.T) {
	for side, want := range map[string]bool{"$1": true, "$2": false} {
		end := judgeFailed(t, alternatives.ReplaceAllString("running; wait 3s; ask 2 3 2 1/1; {refuse 3 2 2|}", side), "").Ending
		if got := end.NeedsElection(&model.Episode{Leader: new("1"), Term: new(uint64(1))}); got != want {
			t.Errorf("got %t, want %t", got, want)
		}
	}
}

// The timeline starts a new life where most nodes restart empty. Node 3 may belong to either life.
func TestLivesAreJudgedTogether(t *testing.T) {
	lives := buildScript(t, "running; ask 2 3 2 1/1; boot 1 0 0 0/0; 3 stop; boot 2 0 0 0/0; "+
		"2 received type=MsgVoteResp from=3 to=2 term=2 reject=true")
	if p := ProfileOf(lives, check.Options{Test: model.TestFailed}); len(lives) < 2 || !p.HasEachStep() {
		t.Errorf("got %d lives and the obstacle %q", len(lives), p.obstacle)
	}
}

package replay

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

func judgeFailed(t *testing.T, script, message string) *Result {
	return Judge(buildScript(t, script), check.Options{Test: model.TestFailed, Failure: &model.TestFailure{Message: message}}, nil)
}

func TestOwedAtFailure(t *testing.T) {
	const stored = "running; propose 1 2/1; replicate 1 2 1 1/1 2; wait 40ms; heartbeat 1 3 1 1/1 1"

	for script, want := range map[string][]model.ObligationKind{
		"running":                            nil,
		stored:                               {model.PendingCommit},
		stored + "; commit 1 2/1":            {model.PendingApply},
		stored + "; commit 1 2/1; apply 1 2": nil,
	} {
		var got []model.ObligationKind
		for _, o := range judgeFailed(t, script, "oops").Replay.Ending.Pending {
			got = append(got, o.Kind)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", script, got, want)
		}
	}
}

// An omission has the basis absent only once its line is proven to be overdue.
func TestBasisOfOmission(t *testing.T) {
	const stored = "running; propose 1 2/1; replicate 1 2 1 1/1 2\n"

	for _, c := range []struct {
		script, rule string
		want         model.Basis
	}{
		{stored + "5 times: wait 300ms; heartbeat 1 3 1 1/1 1", "no-commit", model.AbsentBasis},
		{stored + "wait 300ms; heartbeat 1 3 1 1/1 1", "no-commit", model.InferredBasis},
		{"ahead\n6 times: wait 300ms; heartbeat 1 2 1 3/1 3", "commit-not-learned", model.AbsentBasis},
		{"ahead\n4 times: wait 50ms; heartbeat 1 2 1 3/1 3", "commit-not-learned", model.InferredBasis},
		{"running; wait 300ms; save 2 2 2", "late-heartbeat", model.AbsentBasis},
	} {
		r := newReplay(splitRuns(buildScript(t, c.script), model.TestFailed)[0], check.Options{})
		r.run(nil)

		found := r.listDeviations()
		i := slices.IndexFunc(found, func(d *deviation) bool { return d.rule.Name == c.rule })
		if i < 0 {
			t.Errorf("%s: want %s", c.script, c.rule)
			continue
		}
		if d := r.report(ranked{deviation: found[i], effect: found[i], explains: true}); answer.BasisOf(&d) != c.want {
			t.Errorf("%s: got %s, want %s", c.script, answer.BasisOf(&d), c.want)
		}
	}
}

func TestViolationOutranksTiming(t *testing.T) {
	const (
		earlyCommit = "running; propose 1 2/1; 1 progress peer=2 next=3 match=2 at=raft.go:7; commit 1 2/1; apply 1 2; " +
			"replicate 1 2 1 1/1 2; replicate 1 3 1 1/1 2"
		silence = "; wait 250ms; 1 stop"
	)

	list := judgeFailed(t, earlyCommit+silence, "want a leader, got none").Deviations
	if len(list) < 2 || list[0].Rule != rules.CommitWithoutMajority.Name || list[1].Rule != rules.NoHeartbeat.Name {
		t.Fatalf("got %+v", list)
	}
	if d := list[0]; d.Location == nil || d.Location.Line != 7 || !strings.Contains(d.NextStep, "Set matchIndex") {
		t.Errorf("the wrong matchIndex is not blamed: %+v", d)
	}
}

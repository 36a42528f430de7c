package traced

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func judgeFailed(t *testing.T, script, message string) *Result {
	return judge(buildScript(t, script), model.TestFailed, message)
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

// An omission counts only once its line is proven to be overdue.
func TestBasisOfOmission(t *testing.T) {
	const stored = "running; propose 1 2/1; replicate 1 2 1 1/1 2\n"

	for _, c := range []struct {
		script, rule string
		want         model.Basis
	}{
		{stored + "5 times: wait 300ms; heartbeat 1 3 1 1/1 1", "no-commit", model.ProvenBasis}, // its appends state the old index
		{"ahead; wait 3s; end", "no-apply", model.AbsentBasis},
		{"ahead; wait 300ms; end", "no-apply", ""},
		{"ahead\n6 times: wait 300ms; heartbeat 1 2 1 3/1 3", "commit-not-learned", model.AbsentBasis},
		{"ahead\n4 times: wait 50ms; heartbeat 1 2 1 3/1 3", "commit-not-learned", ""},
	} {
		var got model.Basis
		if x := findSuspect(t, c.script, c.rule); x != nil {
			got = x.Basis
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.script, got, c.want)
		}
	}
}

func TestViolationOutranksTiming(t *testing.T) {
	const (
		earlyCommit = "running; propose 1 2/1; 1 progress peer=2 next=3 match=2 at=raft.go:7; commit 1 2/1; apply 1 2; " +
			"replicate 1 2 1 1/1 2; replicate 1 3 1 1/1 2"
		silence = "; 1 stop; wait 6s; 2 stop; 3 stop"
	)

	list := judgeFailed(t, earlyCommit+silence, "want a leader, got none").Deviations
	if len(list) < 2 || list[0].Rule != "commit-without-majority" || list[1].Rule != "no-campaign" {
		t.Fatalf("got %+v", list)
	}
	if d := list[0]; d.Location == nil || d.Location.Line != 7 || !strings.Contains(d.NextStep, "Set matchIndex") {
		t.Errorf("the wrong matchIndex is not blamed: %+v", d)
	}
}

package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

func TestHeldMutexExplainsBlockedLoop(t *testing.T) {
	held := model.Deviation{Rule: "waits-while-locked", Summary: "Put waits.", IsSuspect: true, Certainty: model.Possible,
		Location: &model.Location{}, Related: []model.RelatedLocation{{Label: "locked at"}},
		Stacks: []model.Stack{{Frames: []model.Location{{File: "kv.go", Line: 41}}}}}
	var g model.Group
	g.TestRun.Failure = &model.TestFailure{Context: &model.FailureContext{Deviations: []model.Deviation{held}}}
	for line, want := range map[int]string{41: held.Rule, 50: "loop-blocked"} {
		a := model.Answer{State: model.Down, FailurePoint: new("no-response"), Deviations: []model.Deviation{
			{Rule: "loop-blocked", Explains: true, Level: model.FaultLevel, Location: &model.Location{File: "/kv/kv.go", Line: line}}}}
		a = *flatten(&g, findInStacks(&g, facts.FindingsOf(&a)))
		if d := a.Deviations; d[0].Rule != want || !d[0].Explains || a.FailurePoint == nil {
			t.Errorf("with the loop at line %d: got %+v, want %s under the same hypothesis", line, a, want)
		}
	}
}

func TestStepFitsUnexplainedFailure(t *testing.T) {
	g := model.Group{TestRun: model.TestRun{Failure: &model.TestFailure{Message: "sent too many idle RPCs"}}}
	if found := findUnexplainedFailure(&g, "", ""); found.Steps()[0].Says != testfail.OverBudget.NextStep() {
		t.Errorf("got the step %q", found.Steps()[0].Says)
	}
}

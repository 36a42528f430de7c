package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Hypotheses after the gate at which an entry stops are consequences. Those before it were passed.
func TestIsConsequence(t *testing.T) {
	e := &model.Episode{Impact: model.Blocked, FailurePoint: new("no-delivery"), Gate: new("heard"), Index: new(uint64(6))}
	for name, want := range map[string]bool{"no-leader": false, "no-broadcast": false, "no-response": false, "no-quorum": true, "apply-stalled": true} {
		if got := IsConsequence(e, &model.HypothesisResult{Name: name, Verdict: model.RuledOut}); got != want {
			t.Errorf("%s: %v", name, got)
		}
	}
	e = &model.Episode{Impact: model.Blocked, FailurePoint: new("no-quorum")}
	if !IsConsequence(e, &model.HypothesisResult{Name: "no-leader", Verdict: model.RuledOut}) {
		t.Error("without a quorum, no-leader is ruled out")
	}
}

// After a recovery, destructive steps apply only if the fault recurs.
func TestRecoveredRepairsOnlyIfItRecurs(t *testing.T) {
	a := &model.Answer{State: model.Recovered, Cause: new("log-corrupt"), Certainty: model.Proven}
	AddAdvice(a, &model.Group{}, []model.Remedy{{Cause: "log-corrupt", Title: "Replace it", Destroys: "its data", Steps: []model.RemedyStep{{Run: "mv a b"}}}}, nil)
	if len(a.Steps) != 2 || a.Steps[0].When == nil || a.Steps[1].When == nil {
		t.Errorf("%+v", a.Steps)
	}
}

// A crash loop gets no restart step.
func TestCrashLoopIsNotRestarted(t *testing.T) {
	start := []model.Remedy{{Cause: "node-down", Title: "Start it",
		Steps: []model.RemedyStep{{Run: "systemctl start etcd", Does: "start it"}}}}
	for kind, starts := range map[model.ClaimKind]bool{model.ClaimDown: true, model.ClaimCrashLoop: false} {
		a := &model.Answer{State: model.Down, Cause: new("node-down"), Certainty: model.Proven, Claim: &model.Claim{Kind: kind}}
		AddAdvice(a, &model.Group{}, start, nil)
		if len(a.Steps) == 0 || (FirstCommand(a) != "") != starts {
			t.Errorf("%s: %+v", kind, a.Steps)
		}
	}
}

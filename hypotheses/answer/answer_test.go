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
	replace := []model.Remedy{{Cause: "log-corrupt", Title: "Replace it", Destroys: "its data", Steps: []model.RemedyStep{{Run: "mv a b"}}}}
	steps := Advise(&model.Group{}, proven(model.StateFinding{State: model.Recovered}, "log-corrupt"), nil, replace, nil)
	if len(steps) != 2 || steps[0].When == nil || steps[1].When == nil {
		t.Errorf("%+v", steps)
	}
}

func proven(symptom model.StateFinding, cause string) *model.Findings {
	return &model.Findings{Symptom: &symptom, Cause: &model.CauseFinding{Finding: model.Finding{Rule: cause}, Certainty: model.Proven}}
}

// A crash loop gets no restart step.
func TestCrashLoopIsNotRestarted(t *testing.T) {
	start := []model.Remedy{{Cause: "node-down", Title: "Start it",
		Steps: []model.RemedyStep{{Run: "systemctl start etcd", Does: "start it"}}}}
	for kind, starts := range map[model.ClaimKind]bool{model.ClaimDown: true, model.ClaimCrashLoop: false} {
		found := proven(model.StateFinding{State: model.Down, Claim: &model.Claim{Kind: kind}}, "node-down")
		a := &model.Answer{Steps: Advise(&model.Group{}, found, nil, start, nil)}
		if len(a.Steps) == 0 || (FirstCommand(a) != "") != starts {
			t.Errorf("%s: %+v", kind, a.Steps)
		}
	}
}

// A step that destroys data is unconditional only for a proven cause, and only if another member has the data.
func TestLossesAreGuarded(t *testing.T) {
	for name, c := range map[string]struct {
		certainty model.Certainty
		keep      string
		isGuarded bool
	}{
		"another copy":   {model.Proven, "m2", false},
		"the only copy":  {model.Proven, "m1", true},
		"a likely cause": {model.Likely, "m2", true},
	} {
		found := &model.Findings{Symptom: &model.StateFinding{State: model.Impaired}, Cause: &model.CauseFinding{Certainty: c.certainty,
			Finding: model.Finding{Rule: "log-corrupt", Nodes: []string{"m1"}}, Steps: []model.AnswerStep{{Destroys: true}}}}
		g := &model.Group{Server: &model.ServerFindings{Findings: *found, Data: &model.Data{Keep: []string{c.keep}}, Advice: found.Steps()}}

		steps := listSteps(g, found, Location{})
		if last := steps[len(steps)-1]; (last.When != nil) != c.isGuarded || steps[0].Destroys == c.isGuarded {
			t.Errorf("%s: got %+v", name, steps)
		}
	}
}

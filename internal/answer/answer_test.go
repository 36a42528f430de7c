package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// Hypotheses after the gate at which an entry stops are consequences. Those before it were passed.
func TestIsConsequence(t *testing.T) {
	e := &raftdiag.Episode{Impact: raftdiag.Blocked, FailurePoint: new("no-delivery"), Gate: new("heard"), Index: new(uint64(6))}
	for name, want := range map[string]bool{"no-leader": false, "no-broadcast": false, "no-response": false, "no-quorum": true, "apply-stalled": true} {
		if got := IsConsequence(e, &raftdiag.Finding{Name: name, Verdict: raftdiag.RuledOut}); got != want {
			t.Errorf("%s: %v", name, got)
		}
	}
	e = &raftdiag.Episode{Impact: raftdiag.Blocked, FailurePoint: new("no-quorum")}
	if !IsConsequence(e, &raftdiag.Finding{Name: "no-leader", Verdict: raftdiag.RuledOut}) {
		t.Error("without a quorum, no-leader is ruled out")
	}
}

// After a recovery, destructive steps apply only if the fault recurs.
func TestRecoveredRepairsOnlyIfItRecurs(t *testing.T) {
	a := &raftdiag.Answer{State: raftdiag.Recovered, Cause: new("log-corrupt"), Certainty: raftdiag.Proven}
	AddAdvice(a, &raftdiag.Group{}, []raftdiag.Remedy{{Cause: "log-corrupt", Title: "Replace it", Destroys: "its data", Steps: []raftdiag.RemedyStep{{Run: "mv a b"}}}}, nil)
	if len(a.Steps) != 2 || a.Steps[0].When == nil || a.Steps[1].When == nil {
		t.Errorf("%+v", a.Steps)
	}
}

// A crash loop gets no restart step.
func TestCrashLoopIsNotRestarted(t *testing.T) {
	start := []raftdiag.Remedy{{Cause: "node-down", Title: "Start it",
		Steps: []raftdiag.RemedyStep{{Run: "systemctl start etcd", Does: "start it"}}}}
	for kind, starts := range map[raftdiag.ClaimKind]bool{raftdiag.ClaimDown: true, raftdiag.ClaimCrashLoop: false} {
		a := &raftdiag.Answer{State: raftdiag.Down, Cause: new("node-down"), Certainty: raftdiag.Proven, Claim: &raftdiag.Claim{Kind: kind}}
		AddAdvice(a, &raftdiag.Group{}, start, nil)
		if len(a.Steps) == 0 || (FirstCommand(a) != "") != starts {
			t.Errorf("%s: %+v", kind, a.Steps)
		}
	}
}

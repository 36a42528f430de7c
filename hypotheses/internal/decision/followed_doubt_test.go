package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Requests that wait for a hung state machine look slow in a server's log.
func TestUnconfirmedApplyOutranksUnprovenCause(t *testing.T) {
	for certainty, want := range map[model.Certainty]string{model.Likely: "", model.Proven: causes.Overloaded} {
		s := newTracedServer()
		s.trace.Episodes = nil
		addDoubt(&s.trace, &model.Note{Name: follow.ApplyUnconfirmed, Summary: "no line shows that node 1 applied entry 7"})
		s.claim.Symptom.State = model.Impaired
		s.claim.Cause = &model.CauseFinding{Finding: model.Finding{Rule: causes.Overloaded}, Certainty: certainty}

		ends := check.Endings{}
		mergeWithCalls(&s.trace, &serverlogs.Result{Group: s.logs, End: &check.Result{Claim: &s.claim}}, ends)
		if got := ends[""][0].Claim; got.CauseName() != want || got.State() != model.Impaired {
			t.Errorf("a %s cause: got %s, with the cause %q", certainty, got.State(), got.CauseName())
		}

		s.trace.Answer = &model.Answer{State: model.Impaired}
		if got := leastVerdict(&s.trace); got != model.Undecided {
			t.Errorf("a %s cause: got the verdict %s", certainty, got)
		}
	}
}

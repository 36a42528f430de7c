package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The findings of the member table. They say less than those of a judge, and so are chosen only if those are not supported.

// findAbsentMembers returns the symptom that voters are down or unreachable in spite of an all-clear, or nil if none is.
func findAbsentMembers(g *model.Group, allClear *model.StateFinding) *model.StateFinding {
	absent := g.Members.AbsentAfter(phrase.ParseTime(allClear.Until))
	if len(absent) == 0 {
		return nil
	}

	if allClear.State == model.Fine { // its lines show health, and not that
		symptom := check.NewSymptom(model.Open, model.InferredBasis, answer.Say("absent", answer.About(g, absent)), absent, nil)
		symptom.Harmless, symptom.UnknownError = allClear.Harmless, allClear.UnknownError
		return symptom
	}

	says := answer.Say("still-absent", answer.About(g, absent))
	symptom := check.NewSymptom(model.Impaired, model.ProvenBasis, says, absent, allClear.Lines)
	symptom.Until = allClear.Until
	return symptom
}

// findUnreachable returns the cause that nodes do not respond. lines are the errors of their peers.
func findUnreachable(g *model.Group, nodes []string, lines []model.Quote) *model.CauseFinding {
	says := answer.SayCause(causes.Unreachable, "", answer.About(g, nodes))
	cause := check.NewCause(causes.Unreachable, model.ProvenBasis, says, nodes, lines)
	cause.Certainty = model.Likely
	return cause
}

// findLostQuorum returns the symptom that the lines of an outage show, whatever has become of its voters.
func findLostQuorum(outage *model.Findings) *model.StateFinding {
	says := answer.Say("plain/no-quorum", phrase.Values{})
	symptom := check.NewSymptom(outage.State(), model.InferredBasis, says, outage.Nodes(), outage.Lines())
	symptom.Scope = outage.Scope()
	return symptom
}

// findSilentVoters returns the cause that voters are stopped, paused or blocked. observed has their lines, and the check that tells which.
func findSilentVoters(g *model.Group, e *model.Episode, observed *model.Findings) *model.CauseFinding {
	v := answer.About(g, observed.Suspects())
	v.IsPast = !e.IsOngoing()

	cause := check.NewCause(causes.DeadVoters, model.InferredBasis, answer.Say("silent", v), observed.Cause.Nodes, observed.Cause.Lines)
	cause.Certainty, cause.Steps, cause.Requirement = model.Likely, observed.Cause.Steps, observed.Cause.Requirement
	return cause
}

package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/model"
)

// doubtSteps has the measurement that settles each doubt of the probes, by the name of its note.
var doubtSteps = map[string]string{
	follow.ApplyUnconfirmed: "Check whether writes succeed. If they do not, dump the goroutines, " +
		"and find what the one that applies entries is waiting for.",
	follow.DeliveryUnconfirmed: "Check whether reads and writes succeed on every node. If they do not, check that line.",
}

// addDoubt keeps a trace of calls that shows no fault at its end from being healthy. doubt may be nil.
func addDoubt(g *model.Group, doubt *model.Note) {
	isStalled := slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	if doubt == nil || isStalled || g.Replay.IsExplained() || len(g.Violations) > 0 {
		return
	}

	g.Notes = append(g.Notes, *doubt)
	if g.Verdict == model.Healthy {
		g.Verdict, g.Summary = model.Undecided, doubt.Summary
	}
}

// findProbesDoubt returns the note that addDoubt has added as a symptom, or nil.
func findProbesDoubt(g *model.Group) *model.StateFinding {
	i := slices.IndexFunc(g.Notes, func(n model.Note) bool { return doubtSteps[n.Name] != "" })
	if i < 0 {
		return nil
	}

	note := &g.Notes[i]
	symptom := answer.NewSymptom(answer.Headline{State: model.Open, Says: answer.ToSentence(note.Summary)},
		model.Finding{Basis: model.InferredBasis, Lines: note.Evidence})
	symptom.Detail = "The probes can lose sight of an entry or a message, so this proves no fault."
	symptom.Steps = []model.AnswerStep{{Says: doubtSteps[note.Name]}}
	return symptom
}

// weighAgainstDoubt returns the end of a server's logs as it stands beside the trace of g. The logs do not show what the probes doubt,
// so a cause that only fits them gives way to the step that settles the doubt.
func weighAgainstDoubt(end *check.Result, g *model.Group) *check.Result {
	claim, doubt := end.Claim, findProbesDoubt(g)
	if doubt == nil || claim.Cause == nil || claim.Cause.Basis != model.InferredBasis {
		return end
	}

	possible := &model.CauseFinding{Finding: doubt.Finding, Certainty: model.Possible, Steps: doubt.Steps}
	weighed := *end
	weighed.Claim = &check.Claim{Source: claim.Source,
		Findings: model.Findings{Symptom: claim.Symptom, Cause: possible, Others: claim.Others, Limits: claim.Limits}}
	return &weighed
}

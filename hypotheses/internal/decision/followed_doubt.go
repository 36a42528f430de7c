package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/model"
)

// probesDoubts has the words for each doubt of the probes, by the name of its note.
var probesDoubts = map[string]struct{ limit, step string }{
	follow.ApplyUnconfirmed: {
		limit: "The trace does not show that the newest entries were applied. If writes hang, dump the goroutines.",
		step:  "Check whether writes succeed. If they do not, dump the goroutines, and find what the one that applies entries is waiting for.",
	},
	follow.DeliveryUnconfirmed: {
		limit: "The trace shows messages that do not arrive. Pass it without the logs to see where they end.",
		step:  "Check whether reads and writes succeed on every node. If they do not, check that line.",
	},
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

// findProbesDoubt returns the note that addDoubt has added, or nil.
func findProbesDoubt(g *model.Group) *model.Note {
	if i := slices.IndexFunc(g.Notes, func(n model.Note) bool { return probesDoubts[n.Name].step != "" }); i >= 0 {
		return &g.Notes[i]
	}
	return nil
}

func newSymptomOfProbesDoubt(doubt *model.Note) *model.StateFinding {
	symptom := answer.NewSymptom(answer.Headline{State: model.Open, Says: answer.ToSentence(doubt.Summary)},
		model.Finding{Basis: model.InferredBasis, Lines: doubt.Evidence})
	symptom.Detail = "The probes can lose sight of an entry or a message, so this proves no fault."
	symptom.Steps = []model.AnswerStep{{Says: probesDoubts[doubt.Name].step}}
	return symptom
}

// weighAgainstDoubt returns the end of a server's logs as it stands beside the trace of g. The logs do not show what the probes doubt,
// so that outranks an unproven cause of what they take for a mere impairment.
func weighAgainstDoubt(end *check.Result, g *model.Group) *check.Result {
	claim, doubt := end.Claim, findProbesDoubt(g)
	if doubt == nil || claim.State() != model.Impaired || claim.IsProven() {
		return end
	}

	limit := probesDoubts[doubt.Name].limit
	weighed := *end
	weighed.Claim = &check.Claim{Source: claim.Source,
		Findings: model.Findings{Symptom: claim.Symptom, Others: claim.Others, Limits: append([]string{limit}, claim.Limits...)}}
	return &weighed
}

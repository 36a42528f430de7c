package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// The claims about how a cause is known. An answer without a kind of cause makes none of them.

// checkStated requires a quoted line, which must be more than an assertion if the cause needs a second line.
func checkStated(in *Input, _ model.Claim) string {
	if len(in.Lines()) == 0 {
		return "no line is quoted"
	}
	return unless(!in.RestsOnAssertion(), "an assertion proves only its comparison")
}

// checkInferred limits an inferred cause by what wrote the lines.
func checkInferred(in *Input, _ model.Claim) string {
	switch origin := in.Origin(); {
	case origin == answer.UntestedServer:
		return "no recording of this system confirms the inference"
	case in.Certainty() == model.Proven:
		return "an inference is no proof"
	case origin == answer.Program && in.Certainty() != model.Possible && !answer.BlamesSilentVoters(in.CauseName(), in.FindEpisode()):
		return "a program's own code can cause the same symptoms"
	}
	return unless(len(in.Cause.Possible) <= answer.MostPossibleCauses, "too many causes are offered")
}

// checkExact keeps lines that may be misread from proving a cause, and from supporting a fault of identity or safety at all.
func checkExact(in *Input, _ model.Claim) string {
	if !in.RestsOnHeuristics() {
		return ""
	}
	return unless(in.Certainty() != model.Proven && !causes.Has(in.CauseName(), causes.NeedsExactLines), "the lines were parsed heuristically")
}

// passesHeartbeats reports whether the leader keeps hearing from every voter at which the answer's entry stops.
func (in *Input) passesHeartbeats() bool {
	e := in.FindEpisode()
	if e == nil || e.Gate == nil {
		return false
	}

	found := false
	for _, f := range e.Followers {
		if f.Leader || f.Gate != *e.Gate {
			continue
		}
		if !answer.PassesHeartbeats(&f) {
			return false
		}
		found = true
	}
	return found
}

// Origin returns what wrote the lines of the answer.
func (in *Input) Origin() answer.Origin {
	return answer.OriginOf(in.Group, in.FindEpisode(), in.System, !in.IsUntested)
}

// RestsOnHeuristics reports whether the answer quotes lines, and no exact rule has read any of them.
func (in *Input) RestsOnHeuristics() bool {
	var guessed []model.Position
	if in.Events != nil {
		for _, l := range in.Events.findQuoted(in.Lines()) {
			if l.symptom().What == model.Hint {
				guessed = append(guessed, l.Pos)
			}
		}
	}

	isExact := func(q model.Quote) bool {
		isOfHeuristicLog := in.IsHeuristic != nil && in.IsHeuristic(q.Source)
		return !q.IsHeuristic && !isOfHeuristicLog && !slices.Contains(guessed, q.Position())
	}
	return len(in.Lines()) > 0 && !slices.ContainsFunc(in.Lines(), isExact)
}

// RestsOnAssertion reports whether the cause needs a second line, and has only a failed comparison of indexes. One that fails
// again after a restart is about stored data, and counts as that line.
func (in *Input) RestsOnAssertion() bool {
	if !causes.Has(in.CauseName(), causes.NeedsSecondLine) || len(in.Lines()) == 0 {
		return false
	}
	if in.Symptom.Claim != nil && in.Symptom.Claim.Kind == model.ClaimCrashLoop {
		return false
	}
	return errclass.IsAssertion(in.Lines()[0].Text) && !slices.ContainsFunc(in.Lines()[1:], func(q model.Quote) bool {
		return errclass.Trouble(q.Text) == model.Corrupted
	})
}

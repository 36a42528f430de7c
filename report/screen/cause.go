package screen

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Summary is an answer's headline and its cause in one text, for alerts and CI annotations.
func Summary(a *model.Answer) string {
	text := a.Headline
	if hasOwnCause(a) && !isCauseWithheld(a) {
		text += " " + labelCause(a)
	}
	return strings.TrimSpace(text + " " + answer.SayPossibleCauses(a))
}

// describeCause returns the cause of the first screen, or "".
func (b *builder) describeCause(s *Screen) string {
	a := b.answer
	areVotersProvenDead := deref(a.Cause) == causes.DeadVoters && a.Certainty == model.Proven
	if !hasOwnCause(a) || isCauseWithheld(a) || areVotersProvenDead && b.namesCauseNodes(s) {
		return ""
	}
	return labelCause(a)
}

// hasOwnCause reports whether an answer has a cause that its headline does not state.
func hasOwnCause(a *model.Answer) bool { return a.Because != "" && a.Because != a.Headline }

// isCauseWithheld reports whether the cause is only a guess, and so left to the full report: the single possible cause of a state that is
// not known, or one that is inferred for a program whose failure point is not.
func isCauseWithheld(a *model.Answer) bool {
	// Because is then an observation, or what a trace or a stack shows at a line of code. Only that it explains the symptom is a guess.
	if len(a.PossibleCauses) > 0 || len(a.Deviations) > 0 && a.Deviations[0].IsSuspect {
		return false
	}

	isIdleGuess := LabelOf(a) == Unknown && a.Certainty == model.Possible
	return isIdleGuess || isInferredForProgram(a) && !isLocated(a)
}

// isInferredForProgram reports whether the cause only fits the lines of a program. Unlike those of a tested server, no recording confirms
// such an inference. Silent voters are the exception: a running voter would have campaigned.
func isInferredForProgram(a *model.Answer) bool {
	isOfProgram := a.Hypotheses != nil || len(a.Deviations) > 0
	isInferred := slices.ContainsFunc(a.Findings, func(f model.Finding) bool {
		return f.Role == model.CauseRole && f.Basis == model.InferredBasis
	})
	return isOfProgram && isInferred && deref(a.Cause) != causes.DeadVoters
}

// labelCause returns the cause of an answer behind the label for its certainty.
func labelCause(a *model.Answer) string {
	if len(a.PossibleCauses) > 0 { // an observation, which those explain
		return a.Because
	}

	// The certainty of an answer may be that of its violation, for which a broken rule is only the likely cause.
	isRuleOnlyLikely := len(a.Deviations) > 0 && a.Deviations[0].Explains && a.Deviations[0].Certainty == model.Likely

	label := "Likely cause: "
	switch {
	case a.Certainty == model.Possible, isInferredForProgram(a):
		label = "Possible cause: "
	case a.Certainty == model.Proven && !isRuleOnlyLikely:
		label = "Cause: "
	}
	return label + answer.Uncapitalize(a.Because, slices.Concat(a.Nodes, a.CauseNodes))
}

// isExplained reports whether the screen says why the symptom occurs. Otherwise any error or hint may be the reader's only lead.
func (b *builder) isExplained() bool {
	a := b.answer
	isGuess := a.Certainty == model.Possible || len(a.PossibleCauses) > 0 || isInferredForProgram(a)
	isBrokenRule := b.deviation != nil || slices.ContainsFunc(a.Deviations, answer.IsFirmBreach) && b.isOfBreach()
	return isBrokenRule || a.Because != "" && !isGuess
}

// namesCauseNodes reports whether the headline, the rows or the table have the voters that are down.
func (b *builder) namesCauseNodes(s *Screen) bool {
	if !s.IsOfRows {
		return len(b.group.Members) > 1
	}
	return b.episode == nil || !b.episode.IsOngoing() || answer.FollowsEntry(b.episode) // without an entry, the rows only count them
}

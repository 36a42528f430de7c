package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// listSteps returns the steps of an answer. Every answer but an all-clear has a first one that destroys nothing, unless the cause is
// proven and a better copy exists.
func listSteps(g *model.Group, found *model.Findings, at Location) []model.AnswerStep {
	steps := guardLosses(g, found, withStretch(g, found, at, chooseSteps(g, found)))

	// A guessed cause or a misread line may be wrong, and a cluster whose errors have stopped may have recovered.
	if found.Certainty() == model.Possible || found.Support.IsHeuristic || hasCeased(found.Symptom) {
		steps = WithoutLosses(steps)
	}

	// A full quota is the exception: that cluster has a leader, and its remedies touch no data directory.
	data := deref(g.Server).Data
	isBestCopyUnknown := data != nil && len(data.Keep) == 0
	touchesData := slices.ContainsFunc(steps, destroys) && found.CauseName() != causes.QuotaExceeded
	if found.State() == model.Down && isBestCopyUnknown && touchesData {
		steps = withBackup(steps, data)
	}

	isLossJustified := found.IsProven() && hasBetterCopy(g, found.Suspects())
	lacksStep, beginsWithLoss := len(steps) == 0 && !found.IsAllClear(), len(steps) > 0 && steps[0].Destroys && !isLossJustified
	if lacksStep || beginsWithLoss {
		steps = slices.Concat([]model.AnswerStep{readingStep(g, found)}, steps)
	}

	// The steps for causes that the answer does not name come after the one that decides.
	if at.Step != nil {
		isSame := func(s model.AnswerStep) bool { return s.Says == at.Step.Says }
		steps = slices.Concat([]model.AnswerStep{*at.Step}, slices.DeleteFunc(slices.Clone(steps), isSame))
	}
	if ask := askToExplain(g, found); ask != "" && len(steps) > 0 {
		steps = slices.Clone(steps)
		steps[0].Says += " " + ask
	}
	return steps
}

// chooseSteps returns the steps of the findings that lead. A server's have the remedies of its system.
func chooseSteps(g *model.Group, found *model.Findings) []model.AnswerStep {
	isOfServer := g.Server != nil && (found.Symptom == g.Server.Symptom || found.Cause != nil && found.CauseName() == g.Server.CauseName())
	if isOfServer {
		return g.Server.Advice
	}

	// The steps went with the cause.
	if e := episodeAt(g, found.Episode()); found.Cause == nil && found.Support.LeftOut != nil && len(found.Steps()) == 0 {
		return AskSteps(cmp.Or(deref(e).ToDecide, g.ToDecide))
	}
	return slices.CompactFunc(found.Steps(), func(a, b model.AnswerStep) bool { return a.Says == b.Says && slices.Equal(a.Run, b.Run) })
}

// readingStep is a step that changes nothing, for findings that have no better one.
func readingStep(g *model.Group, found *model.Findings) model.AnswerStep {
	key := "read-logs"
	switch steps := probeSteps(g.ToDecide); {
	case g.Test != "":
		key = "read-test"
	case len(steps) > 0:
		return steps[0]
	case len(found.Lines()) > 0:
		key = "read-proof"
	}
	return model.AnswerStep{Says: Say(key, phrase.Values{})}
}

// askToExplain returns the sentence on what to log so that another rule of the broken step can be tested. It may be empty.
func askToExplain(g *model.Group, found *model.Findings) string {
	e := deref(StallOf(found, g))
	missing := deref(e.Explanation).Missing
	hasCode := e.Stretch != nil && found.IsProven()
	if len(missing) == 0 || hasCode || e.ToDecide != nil || deref(found.Cause).Basis == model.ObservedBasis {
		return ""
	}
	return "To name the bug, also log " + phrase.List(missing) + "."
}

package conditions

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// For a system that we have not run, no recording shows what else produces the symptoms of a cause. Its answer therefore
// has only what lines state or show directly. Inferred causes stay in the episodes, which the full report prints.

// limitUntested keeps a cause that no line states from being proven.
func (v *view) limitUntested(a *model.Answer) {
	cause := generic.Deref(a.Cause)
	if !v.IsTested() && causes.Has(cause, causes.FromSymptoms) && !v.isCauseStated(cause) {
		a.Certainty = lower(a.Certainty, model.Likely)
	}
}

// isUntestedGuess reports whether a pattern would replace what the lines of root say with an inference about an untested
// system. Lines state a restart, but not that it is why a later problem goes on.
func (v *view) isUntestedGuess(f *Finding, root *condition) bool {
	blamesRestart := f.Cause == causes.NodeRestart && slices.Contains(v.open, root)
	return !v.IsTested() && (blamesRestart || v.isInferred(f.Cause, f.Nodes) || causes.Has(f.Cause, causes.IsOfIdentity))
}

// isBriefLinkError reports whether an untested system has logged a link error too briefly to show that it goes on. A shutdown
// whose lines are not recognised causes such errors too. A single log may be an excerpt, which has only a sample of them.
func (v *view) isBriefLinkError(c *condition) bool {
	if v.IsTested() || !c.isRetriedLinkError() || c.isStated() || !v.HasStamps || v.countLogs() == 1 {
		return false
	}
	return c.last.End-c.first.At < briefErrors
}

// briefErrors is about as long as the members of a cluster take to shut down together.
const briefErrors = model.Stamp(5 * time.Second)

// withholdInference removes an inferred cause and its step from the answer about an untested system.
func (v *view) withholdInference(a *model.Answer) {
	if a.Cause == nil || v.IsTested() {
		return
	}

	// The node that reports a lost quorum is not the one to repair.
	if *a.Cause == causes.QuorumLost {
		a.CauseNodes = []string{}
	}

	// A lost quorum calls for action while it lasts. Afterwards it is what happened, and no line states why.
	if *a.Cause == causes.QuorumLost && v.isPast {
		a.Cause, a.CauseKind = nil, ""
		return
	}

	if a.CauseKind != model.InferredCause || v.MayInfer(*a.Cause) {
		return
	}

	a.Cause, a.CauseKind, a.CauseNodes, a.Certainty = nil, "", []string{}, model.Likely

	if v.source != nil && v.isObservation(v.source) {
		return
	}

	a.Because = ""
	if isFromQuote := len(a.Steps) > 0 && a.Steps[0].IsFromQuote; isFromQuote && !v.isPast { // that step needs no cause
		return
	}

	a.Steps = []model.AnswerStep{}
	if !v.isPast {
		a.Steps = []model.AnswerStep{{Says: v.States["check-members"]}}
	}
}

// isObservation reports whether the sentence of a condition only repeats its lines, and its step only checks them: the error of a
// link, such as a refused connection, or a node's own report of a storage error, a failed join or a conflict.
func (v *view) isObservation(c *condition) bool {
	isOwnReport := c.depth() < processDepth && c.lines > 0 && slices.Contains(v.open, c)
	return isOwnReport || c.Layer == "link" && c.reason != nil
}

package conditions

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// For a system that we have not run, no recording shows what else produces the symptoms of a cause. Its findings therefore
// have only what lines state or show directly. Inferred causes stay in the episodes, which the full report prints.

// findCertainty returns the certainty of a candidate. For an untested system, a cause that no line states is not proven.
func (v *view) findCertainty(c candidate, isPast bool) model.Certainty {
	if !v.IsTested() && causes.Has(c.name, causes.FromSymptoms) && !v.isCauseStated(c, isPast) {
		return lower(c.certainty, model.Likely)
	}
	return cmp.Or(c.certainty, model.Proven)
}

// isProven reports whether a candidate for a lasting symptom is a proven cause.
func (v *view) isProven(c candidate) bool {
	return c.name != "" && v.findCertainty(c, false) == model.Proven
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

// mayName reports whether a candidate has a name that its finding may give.
func (v *view) mayName(c candidate, isPast bool) bool {
	switch {
	case c.name == "":
		return false
	case v.IsTested():
		return true
	case c.name == causes.QuorumLost && isPast:
		return false // it calls for action while it lasts; afterwards it is what happened, and no line states why
	}
	return v.findBasis(c, isPast) != model.InferredBasis || v.MayInfer(c.name)
}

// isObservation reports whether the sentence of a condition only repeats its lines, and its step only checks them: the error of a
// link, such as a refused connection, or a node's own report of a storage error, a failed join or a conflict.
func (v *view) isObservation(c *condition) bool {
	isOwnReport := c.depth() < processDepth && c.lines > 0 && slices.Contains(v.open, c)
	return isOwnReport || c.Layer == "link" && c.reason != nil
}

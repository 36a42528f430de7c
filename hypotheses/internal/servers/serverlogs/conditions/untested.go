package conditions

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// For a system that we have not run, no recording shows what else produces the symptoms of a cause. Its answer therefore
// has only what lines state or show directly. Inferred causes stay in the episodes, which the full report prints.

// limitUntested keeps a cause that no line states from being proven.
func (v *view) limitUntested(a *raftdiag.Answer) {
	cause := generic.Deref(a.Cause)
	if !v.IsTested() && causes.Has(cause, causes.FromSymptoms) && !v.isCauseStated(cause) {
		a.Certainty = lower(a.Certainty, raftdiag.Likely)
	}
}

// isCauseStated reports whether a line states the cause of the answer.
func (v *view) isCauseStated(cause string) bool {
	if cause == "dead-voters" && !v.isPast {
		return !slices.ContainsFunc(v.listDeadVoters(), func(m *history.Member) bool { return !v.Table.LoggedExit(m) })
	}

	c := v.source
	return c != nil && len(c.parts) == 0 && (c.isStated() || c.Cause == cause && c.Certainty == raftdiag.Proven)
}

// isInferred reports whether a cause that no line states goes beyond what the lines show of its nodes.
func (v *view) isInferred(cause string, nodes []*history.Member) bool {
	if causes.Has(cause, causes.NodeIsDown) {
		isShownDown := func(m *history.Member) bool { return v.hasExited(m) || len(v.Runs[m.Index]) > 1 }
		return len(nodes) == 0 || len(generic.Filter(nodes, isShownDown)) < len(nodes)
	}
	return causes.Has(cause, causes.FromSymptoms|causes.BlamesNetwork)
}

// isUntestedGuess reports whether a pattern would replace what the lines of root say with an inference about an untested
// system. Lines state a restart, but not that it is why a later problem goes on.
func (v *view) isUntestedGuess(f *Finding, root *condition) bool {
	blamesRestart := f.Cause == "node-restart" && slices.Contains(v.open, root)
	return !v.IsTested() && (blamesRestart || v.isInferred(f.Cause, f.Nodes))
}

// restatesLines reports whether a cause only names what its lines report: a missing majority, or a peer that does not respond.
func (v *view) restatesLines(a *raftdiag.Answer) bool {
	if v.source == nil || a.Certainty == raftdiag.Possible {
		return false
	}

	switch c := v.source; {
	case *a.Cause == "quorum-lost": // a missing leader alone has other causes too
		return len(c.parts) > 0
	case c.best.Condition() != "" && c.Cause == *a.Cause: // the rule of its line names it
		return true
	}
	return *a.Cause == "unreachable" && len(v.suspects) > 0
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
const briefErrors = raftdiag.Stamp(5 * time.Second)

// withholdInference removes an inferred cause and its step from the answer about an untested system.
func (v *view) withholdInference(a *raftdiag.Answer) {
	if a.Cause == nil || v.IsTested() {
		return
	}

	// The node that reports a lost quorum is not the one to repair.
	if *a.Cause == "quorum-lost" {
		a.CauseNodes = []string{}
	}

	nodes := v.suspects
	if *a.Cause == "dead-voters" && len(nodes) == 0 {
		nodes = v.listDeadVoters()
	}
	if v.isCauseStated(*a.Cause) || v.restatesLines(a) || !v.isInferred(*a.Cause, nodes) {
		return
	}

	a.Cause, a.CauseNodes, a.Certainty = nil, []string{}, raftdiag.Likely

	// The error of a link, such as a refused connection, is an observation. Its step only checks that link.
	if c := v.source; c != nil && c.Layer == "link" && c.reason != nil {
		return
	}

	a.Because, a.Steps = "", []raftdiag.AnswerStep{}
	if !v.isPast {
		a.Steps = []raftdiag.AnswerStep{{Says: v.States["check-members"]}}
	}
}

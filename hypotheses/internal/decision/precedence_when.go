package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The conditions of the rows of precedence. Those about metrics are in precedence_metrics.go.

func (p *pair) cause() string { return p.best.CauseName() }

func always(*pair) bool       { return true }
func isFine(p *pair) bool     { return p.best.State() == model.Fine }
func isAllClear(p *pair) bool { return p.best.IsAllClear() }
func isFailing(p *pair) bool  { return p.best.IsFailing() }
func isHealthy(p *pair) bool {
	return p.group.Verdict == model.Healthy && !isFailing(p) && p.best.Source != check.UnknownError
}

func isAtStart(p *pair) bool { return p.best.IsAtStart && p.best.CauseName() == "" }

func isUnexplained(p *pair) bool {
	return p.best.Source == check.LogEnd && p.best.State() == model.Open && p.best.CauseName() == ""
}

func isRecoveredAmidErrors(p *pair) bool {
	return p.best.State() == model.Recovered && hasOngoingError(&p.claim)
}

// hasOngoingError reports whether a claim is about errors that recur until their log ends.
func hasOngoingError(c *check.Claim) bool {
	return generic.Deref(generic.Deref(c.Symptom).UnknownError).IsOngoing
}

func isClearOrUndecided(p *pair) bool { return isAllClear(p) || isStatusUndecided(p) }

// isUndecided reports whether the messages and states show neither a fault nor a commit.
func isUndecided(p *pair) bool {
	isOpen := p.best.State() == model.Open || isFine(p) && !answer.SeesCommits(p.group)
	return isOpen && p.best.Source == check.Episodes && len(p.group.Violations) == 0
}

func hasCause(name string) func(*pair) bool {
	return func(p *pair) bool { return isFailing(p) && p.cause() == name }
}

func hasProven(name string) func(*pair) bool {
	return func(p *pair) bool {
		return p.best.Source == check.LogEnd && hasCause(name)(p) && p.best.IsProven()
	}
}

func hasProvenFault(p *pair) bool {
	isProvenByLogs := p.best.Source == check.LogEnd && p.best.IsProven()
	return isProvenByLogs && isFailing(p) && !isAboutAbsence(p)
}

func hasCauseBesideDamage(p *pair) bool {
	// Damaged data is why a log is corrupt, and can be why a node is down, so these causes do not compete with it.
	isCompatible := p.cause() == causes.LogCorrupt || p.cause() == causes.NodeDown
	isEstablished := p.best.Certainty() == model.Proven || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && !isCompatible && isEstablished
}

// isAboutAbsence reports whether all that the logs show is that nodes or a leader are missing.
func isAboutAbsence(p *pair) bool {
	switch cause := p.cause(); {
	case p.best.Source != check.LogEnd || isAllClear(p) || cause == causes.PacketLoss:
		return false
	case cause == "" || cause == causes.QuotaExceeded:
		return !isFailing(p)
	default:
		return cause == causes.Sealed || causes.Has(cause, causes.EndsProcess|causes.LacksQuorum|causes.LooksLikeDown)
	}
}

func missesClaimedNodes(p *pair) bool {
	isBlamed := slices.Contains(p.best.Suspects(), p.claim.Cause.Nodes[0])
	isMissed := isBlamed || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && isAboutAbsence(p) && isMissed
}

func blamesOnlyClaimedNodes(p *pair) bool {
	// A node that its peers cannot reach may still run. A response refutes that guess, but not a logged exit.
	isPresumedDown := causes.Has(p.cause(), causes.NodeIsDown) && p.best.Certainty() != model.Proven
	isGuess := isFailing(p) && isAboutAbsence(p) && isPresumedDown
	return isGuess && slices.Equal(p.best.Suspects(), p.claim.Cause.Nodes)
}

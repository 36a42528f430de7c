package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The conditions of the rows of precedence. Those about metrics are in choose_metrics.go.

func (p *pair) cause() string { return generic.Deref(p.best.Cause) }

func always(*pair) bool       { return true }
func isFine(p *pair) bool     { return p.best.State == model.Fine }
func isAllClear(p *pair) bool { return answer.IsAllClear(&p.best.Answer) }
func isFailing(p *pair) bool  { return answer.IsFailing(&p.best.Answer) }
func isHealthy(p *pair) bool {
	return p.group.Verdict == model.Healthy && !isFailing(p) && p.best.Basis != check.UnknownError
}

func isAtStart(p *pair) bool { return p.best.IsAtStart && p.best.Cause == nil }

func isUnexplained(p *pair) bool {
	return p.best.Basis == check.LogEnd && p.best.State == model.Open && p.best.Cause == nil
}

func isClearOrUndecided(p *pair) bool { return isAllClear(p) || isStatusUndecided(p) }

// isUndecided reports whether the messages and states show neither a fault nor a commit.
func isUndecided(p *pair) bool {
	isOpen := p.best.State == model.Open || isFine(p) && !answer.SeesCommits(p.group)
	return isOpen && p.best.Basis == check.Episodes && len(p.group.Violations) == 0
}

func hasCause(name string) func(*pair) bool {
	return func(p *pair) bool { return isFailing(p) && p.cause() == name }
}

func hasProven(name string) func(*pair) bool {
	return func(p *pair) bool {
		return p.best.Basis == check.LogEnd && hasCause(name)(p) && answer.IsProven(&p.best.Answer)
	}
}

func hasProvenFault(p *pair) bool {
	isProvenByLogs := p.best.Basis == check.LogEnd && answer.IsProven(&p.best.Answer)
	return isProvenByLogs && isFailing(p) && !isAboutAbsence(p)
}

func hasCauseBesideDamage(p *pair) bool {
	// Damaged data is why a log is corrupt, and can be why a node is down, so these causes do not compete with it.
	isCompatible := p.cause() == causes.LogCorrupt || p.cause() == causes.NodeDown
	isEstablished := p.best.Certainty == model.Proven || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && !isCompatible && isEstablished
}

// isAboutAbsence reports whether all that the logs show is that nodes or a leader are missing.
func isAboutAbsence(p *pair) bool {
	switch cause := p.cause(); {
	case p.best.Basis != check.LogEnd || isAllClear(p) || cause == causes.PacketLoss:
		return false
	case cause == "" || cause == causes.QuotaExceeded:
		return !isFailing(p)
	default:
		return cause == causes.Sealed || causes.Has(cause, causes.EndsProcess|causes.LacksQuorum|causes.LooksLikeDown)
	}
}

func missesClaimedNodes(p *pair) bool {
	isBlamed := slices.Contains(answer.CauseNodes(&p.best.Answer), p.claim.CauseNodes[0])
	isMissed := isBlamed || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && isAboutAbsence(p) && isMissed
}

func blamesOnlyClaimedNodes(p *pair) bool {
	// A node that its peers cannot reach may still run. A response refutes that guess, but not a logged exit.
	isPresumedDown := causes.Has(p.cause(), causes.NodeIsDown) && p.best.Certainty != model.Proven
	isGuess := isFailing(p) && isAboutAbsence(p) && isPresumedDown
	return isGuess && slices.Equal(answer.CauseNodes(&p.best.Answer), p.claim.CauseNodes)
}

package answer

import (
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// IsFailing reports whether an answer is down or impaired.
func IsFailing(a *model.Answer) bool {
	return a.State == model.Down || a.State == model.Impaired
}

// IsAllClear reports whether an answer is fine or recovered.
func IsAllClear(a *model.Answer) bool {
	return a.State == model.Fine || a.State == model.Recovered
}

// IsUnexplainedDelay reports whether an answer states how long something takes, and at most guesses why.
func IsUnexplainedDelay(a *model.Answer) bool {
	isGuess := !IsProven(a) && causes.Has(deref(a.Cause), causes.MayBeLatency)
	statesDuration := a.Claim != nil && a.Claim.Kind == model.ClaimDuration
	return statesDuration && (a.Cause == nil || isGuess)
}

// IsProven reports whether an answer has a proven cause.
func IsProven(a *model.Answer) bool { return a.Cause != nil && a.Certainty == model.Proven }

// CauseNodes are the nodes that an answer's remedy is for.
func CauseNodes(a *model.Answer) []string {
	if len(a.CauseNodes) > 0 {
		return a.CauseNodes
	}
	return a.Nodes
}

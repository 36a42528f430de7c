// Package answer chooses the answer of a group and checks it. Package screen lays it out.
//
// [Source.Choose] is the only function that decides an answer. It weighs the judges' claims by the table in
// choose.go. Without claims it derives the answer from the group's episodes and violations, as it does for Raft
// messages, status outputs, stored reports and reports that a program built. Every answer then passes the same checks.
package answer

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// IsTrouble reports whether an answer is down or impaired.
func IsTrouble(a *raftdiag.Answer) bool {
	return a.State == raftdiag.Down || a.State == raftdiag.Impaired
}

// IsCalm reports whether an answer is fine or recovered.
func IsCalm(a *raftdiag.Answer) bool {
	return a.State == raftdiag.Fine || a.State == raftdiag.Recovered
}

// IsUnexplainedDelay reports whether an answer states how long something takes, and at most guesses why.
func IsUnexplainedDelay(a *raftdiag.Answer) bool {
	isGuess := !IsProven(a) && causes.Has(deref(a.Cause), causes.MayBeLatency)
	return (a.Cause == nil || isGuess) && a.Claim != nil && a.Claim.Kind == raftdiag.ClaimDuration
}

func IsProven(a *raftdiag.Answer) bool { return a.Cause != nil && a.Certainty == raftdiag.Proven }

// CauseNodes are the nodes that an answer's remedy is for.
func CauseNodes(a *raftdiag.Answer) []string {
	if len(a.CauseNodes) > 0 {
		return a.CauseNodes
	}
	return a.Nodes
}

package ending

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// ownClusters returns that several nodes each lead a cluster of which they are the only voter
// where their logs end, or nil. That is no fault for sure: they may be meant to be apart.
func (r *Judge) ownClusters(group string) *patterns.Outcome {
	var who []*history.Member
	var lines []raftdiag.Quote
	var last *history.Fact
	for _, m := range r.Members {
		said := generic.Filter(r.FactsBy[m.Index], func(f *history.Fact) bool { return f.Group == group && f.At < r.ShutdownAt })
		listed := generic.LastIndex(said, func(f *history.Fact) bool { _, size := r.ListedVoters(f); return size > 0 })
		led := generic.LastIndex(said, func(f *history.Fact) bool { return f.View != history.NoView })
		if listed < 0 || led < 0 || said[led].View != history.Leads {
			continue
		}
		if voters, size := r.ListedVoters(said[listed]); size == 1 && slices.Contains(voters, m) {
			who, last = append(who, m), said[listed]
			lines = append(lines, r.Quote(last, m.Name+" is its only voter"))
		}
	}
	if len(who) < 2 {
		return nil
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: last, Causes: []raftdiag.Cause{patterns.PossibleCause("one-node-groups", who, lines...)},
		Summary: "if these logs are of one cluster, its nodes do not replicate to one another"}
}

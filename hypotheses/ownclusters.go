package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// ownClusters returns that several nodes each lead a cluster of which they are the only voter
// where their logs end, or nil. That is no fault for sure: they may be meant to be apart.
func (r *rows) ownClusters(group string) *outcome {
	var who []*member
	var lines []raftdiag.Quote
	var last *fact
	for _, m := range r.members {
		said := filter(r.said[m.no], func(f *fact) bool { return f.Group == group && f.at < r.over })
		listed := lastIndex(said, func(f *fact) bool { _, size := r.listed(f); return size > 0 })
		led := lastIndex(said, func(f *fact) bool { return f.view != noView })
		if listed < 0 || led < 0 || said[led].view != leads {
			continue
		}
		if voters, size := r.listed(said[listed]); size == 1 && slices.Contains(voters, m) {
			who, last = append(who, m), said[listed]
			lines = append(lines, r.quote(last, m.name+" is its only voter"))
		}
	}
	if len(who) < 2 {
		return nil
	}
	return &outcome{open: true, unsure: true, first: last, causes: []raftdiag.Cause{perhaps("one-node-groups", who, lines...)},
		words: "if these logs are of one cluster, its nodes do not replicate to one another"}
}

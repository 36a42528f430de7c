package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// addOwnClusters adds a condition for each of several nodes that lead a single-voter cluster at the same time.
// An idle leader logs nothing, so once two logs overlap, a third also counts if it ends just before them.
func (v *view) addOwnClusters() {
	var own []*condition
	for _, m := range v.Members {
		if f := v.findSoleLeadership(m); f != nil {
			own = append(own, v.derive("own-clusters", m, f))
		}
	}

	within := func(a *condition, among []*condition, gap raftdiag.Stamp) bool {
		return slices.ContainsFunc(among, func(b *condition) bool {
			from, to := max(a.node.FirstLineAt(), b.node.FirstLineAt()), min(a.node.LastLineAt(), b.node.LastLineAt())
			return a != b && (!v.HasStamps || from <= to+gap)
		})
	}

	concurrent := generic.Filter(own, func(c *condition) bool { return within(c, own, 0) })
	v.open = append(v.open, generic.Filter(own, func(c *condition) bool {
		return within(c, concurrent, 0) || v.FinalStop[c.node.Index] == nil && within(c, concurrent, v.Timeouts(history.Quiet))
	})...)
}

// findSoleLeadership returns the line that shows a member to be the only voter of the group that it leads where
// its log ends: its last configuration, or an election that it won with one vote. It returns nil if there is none.
func (v *view) findSoleLeadership(m *history.Member) *history.Fact {
	facts := generic.Filter(v.FactsBy[m.Index], func(f *history.Fact) bool { return f.Group == v.group && f.At < v.ShutdownAt })
	led := generic.LastIndex(facts, func(f *history.Fact) bool { return f.View != history.NoView })
	if led < 0 || facts[led].View != history.Leads {
		return nil
	}

	for _, f := range slices.Backward(facts) {
		switch voters, size := v.ListedVoters(f); {
		case size == 1 && (slices.Contains(voters, m) || len(v.Duplicates) > 0): // a shared ID resolves to only one of its users
			return f
		case size > 0, f.HasSign(raftdiag.MemberAdded, raftdiag.MemberPromoted) && f.About != m:
			return nil
		case f.Sign == raftdiag.RoleTaken && f.View == history.Leads && f.Has(raftdiag.HasCount):
			if f.Count == 1 {
				return f
			}
			return nil
		}
	}
	return nil
}

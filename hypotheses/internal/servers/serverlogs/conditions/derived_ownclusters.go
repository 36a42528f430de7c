package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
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

	within := func(a *condition, among []*condition, gap model.Stamp) bool {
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
	facts := v.listGroupFacts(m)
	led := generic.LastIndex(facts, func(f *history.Fact) bool { return f.View != history.NoView })
	if led < 0 || facts[led].View != history.Leads {
		return nil
	}

	var alone *history.Fact
	for _, f := range facts {
		alone = v.updateSoleVoter(m, alone, f)
	}
	return alone
}

// listGroupFacts returns the lines of a member about the group, up to the shutdown of the cluster.
func (v *view) listGroupFacts(m *history.Member) []*history.Fact {
	return generic.Filter(v.FactsBy[m.Index], func(f *history.Fact) bool { return f.Group == v.group && f.At < v.ShutdownAt })
}

// updateSoleVoter returns the line that shows m to be the only voter after its line f, or nil. alone is that line before f.
func (v *view) updateSoleVoter(m *history.Member, alone, f *history.Fact) *history.Fact {
	switch voters, size := v.ListedVoters(f); {
	case size == 1 && (slices.Contains(voters, m) || len(v.Duplicates) > 0): // a shared ID resolves to only one of its users
		return f
	case size > 0, f.HasSign(model.MemberAdded, model.MemberPromoted) && f.About != m:
		return nil
	case f.Sign == model.RoleTaken && f.View == history.Leads && f.Has(model.HasCount):
		if f.Count == 1 {
			return f
		}
		return nil
	}
	return alone
}

// findMerge returns the lines in which m leads a single-voter cluster, and then follows a leader that has added it to another.
// Raft takes entries with the same index and term to be equal, so m keeps what it had applied. It returns nil if there are none,
// or if m has since been removed or has replaced its state with a snapshot.
func (v *view) findMerge(m *history.Member) (lines []*history.Fact) {
	var alone, ledAlone *history.Fact
	hasLed := false // in this run, and has followed nobody since
	for _, f := range v.listGroupFacts(m) {
		alone = v.updateSoleVoter(m, alone, f)
		if f.View == history.NoView { // it may add voters after its last line as a leader
			ledAlone = v.updateSoleVoter(m, ledAlone, f)
		}

		switch {
		case f.BeginsRun: // it may have been emptied
			hasLed = false
		case f.Sign == model.SnapshotApplied:
			lines = nil
		case f.View == history.Leads:
			hasLed, ledAlone = true, alone
		case hasLed && f.View == history.KnowsLeader && f.IsAboutPeer():
			if ledAlone != nil && v.isLastAddedBy(m, f.About) {
				lines = []*history.Fact{ledAlone, f}
			}
			hasLed = false
		}
	}
	return lines
}

// isLastAddedBy reports whether a leader has added m to the group, and no line removes m after that.
func (v *view) isLastAddedBy(m, leader *history.Member) bool {
	about := v.FactsAbout[m.Index]
	added := slices.IndexFunc(about, func(f *history.Fact) bool { return f.Sign == model.MemberAdded && f.By == leader })
	return added >= 0 && !slices.ContainsFunc(about[added:], history.WithSign(model.MemberRemoved))
}

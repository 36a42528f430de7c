package history

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// FindInterleaved returns the member of the only log, if that log mixes the lines of several nodes and identifies none of them.
// Otherwise it returns nil.
func (h *History) FindInterleaved() *Member {
	logged := generic.Filter(h.Members, (*Member).HasLog)
	if len(logged) != 1 || len(logged[0].Aliases) > 0 || !h.HasStamps {
		return nil
	}

	if facts := h.FactsBy[logged[0].Index]; leadsAndFollows(facts) || h.hasBothRoles(facts) {
		return logged[0]
	}
	return nil
}

// hasBothRoles reports whether a line that only a leader logs and one that only a follower logs come within an election timeout,
// in a log without an election. A node that changed its role would have logged that.
func (h *History) hasBothRoles(facts []*Fact) bool {
	type role struct {
		group string
		model.Role
	}

	opposite := map[model.Role]model.Role{model.Leader: model.Follower, model.Follower: model.Leader}
	last, hasBoth := map[role]*Fact{}, false
	for _, f := range facts {
		if f.HasSign(model.RoleTaken, model.LeaderKnown, model.HigherTermSeen) || f.View == Leaderless {
			return false
		}

		other, isOfRole := opposite[f.Role]
		if !f.Has(model.HasRole) || !isOfRole {
			continue
		}

		before := last[role{f.Group, other}]
		hasBoth = hasBoth || before != nil && f.At-before.End <= h.Timeouts(Around)
		last[role{f.Group, f.Role}] = f
	}
	return hasBoth
}

// leadsAndFollows reports whether a follower loses its leader between two reports of a leader about the same silence of a
// peer. One node cannot log both, since a new leader measures silence from its own election.
func leadsAndFollows(facts []*Fact) bool {
	var lost *Fact
	reported := map[*Member]*Fact{}
	for _, f := range facts {
		switch {
		case !f.IsAboutPeer():
		case f.Sign == model.LeaderLost:
			lost = f
		case f.Sign == model.ContactLost && f.Duration > 0:
			before := reported[f.About]
			isSameSilence := before != nil && before.Group == f.Group && f.End-model.Stamp(f.Duration) < before.At
			if isSameSilence && lost != nil && lost.Group == f.Group && lost.About != f.About && lost.At > before.At {
				return true
			}
			reported[f.About] = f
		}
	}
	return false
}

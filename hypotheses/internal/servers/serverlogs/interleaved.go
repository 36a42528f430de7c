package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// withdrawMembers removes the member table if the only log interleaves nodes that it does not identify. The table would
// show the file as a member, and the nodes that wrote it as having no log.
func (r *groupBuilder) withdrawMembers(g *raftdiag.Group, a *raftdiag.Answer) {
	logged := generic.Filter(r.Members, (*history.Member).HasLog)
	if len(logged) != 1 || len(logged[0].Aliases) > 0 || !r.HasStamps || !leadsAndFollows(r.FactsBy[logged[0].Index]) {
		return
	}
	g.Members = raftdiag.Members{}
	a.Unknown = slices.Insert(a.Unknown, 0, `This log mixes several nodes or groups, so "this node" may be any of them. Split it by node.`)
}

// leadsAndFollows reports whether a follower loses its leader between two reports of a leader about the same silence of a
// peer. One node cannot log both, since a new leader measures silence from its own election.
func leadsAndFollows(facts []*history.Fact) bool {
	var lost *history.Fact
	reported := map[*history.Member]*history.Fact{}
	for _, f := range facts {
		switch {
		case !f.IsAboutPeer():
		case f.Sign == raftdiag.LeaderLost:
			lost = f
		case f.Sign == raftdiag.ContactLost && f.Duration > 0:
			before := reported[f.About]
			isSameSilence := before != nil && before.Group == f.Group && f.End-raftdiag.Stamp(f.Duration) < before.At
			if isSameSilence && lost != nil && lost.Group == f.Group && lost.About != f.About && lost.At > before.At {
				return true
			}
			reported[f.About] = f
		}
	}
	return false
}

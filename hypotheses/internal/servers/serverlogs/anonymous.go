package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// withdrawPeers removes the peers that are known only by address from an inconclusive group, if each may have written one of the
// logs that give no address of their own. Otherwise a node would be listed twice, and its log requested although it was read.
func (r *groupBuilder) withdrawPeers(g *model.Group, a *model.Answer) {
	isAddress := func(alias string) bool { return history.KindOf(alias) == history.AddressAlias }
	anonymous := generic.Filter(r.Members, func(m *history.Member) bool {
		return m.HasLog() && !m.IsWitness && !slices.ContainsFunc(m.Aliases, isAddress)
	})
	peers := generic.Filter(answer.NodesWithoutLog(g), isAddress)
	mayBeSame := len(peers) > 0 && len(anonymous) >= max(len(peers), 2) && len(g.Members.AbsentVoters()) == 0
	if !mayBeSame || a.State != model.Open || a.Cause != nil && a.Certainty != model.Possible {
		return
	}

	g.Members = slices.DeleteFunc(slices.Clone(g.Members), func(m model.MemberState) bool { return slices.Contains(peers, m.Name) })
	g.Nodes = slices.DeleteFunc(g.Nodes, func(n model.NodeState) bool { return slices.Contains(peers, n.Node) })
	a.Unknown = slices.Insert(a.Unknown, 0, "No line shows which of these logs, if any, come from "+phrase.SomeNodes(peers, "")+".")
}

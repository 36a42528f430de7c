package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// hideAnonymousPeers removes the peers that are known only by address from an inconclusive group, if each may have written one of the
// logs that give no address of their own. Otherwise a node would be listed twice, and its log requested although it was read.
// It returns the limit that says so.
func (r *groupBuilder) hideAnonymousPeers(g *model.Group, end *conditions.End) []string {
	isAddress := func(alias string) bool { return history.KindOf(alias) == history.AddressAlias }
	anonymous := generic.Filter(r.Members, func(m *history.Member) bool {
		return m.HasLog() && !m.IsWitness && !slices.ContainsFunc(m.Aliases, isAddress)
	})
	peers := generic.Filter(answer.NodesWithoutLog(g), isAddress)
	mayBeSame := len(peers) > 0 && len(anonymous) >= max(len(peers), 2) && len(g.Members.AbsentVoters()) == 0
	isExplained := end.Cause != nil && end.Cause.Rule != "" && end.Cause.Certainty != model.Possible
	if !mayBeSame || end.Final != model.Open || isExplained {
		return nil
	}

	g.Members = slices.DeleteFunc(slices.Clone(g.Members), func(m model.MemberState) bool { return slices.Contains(peers, m.Name) })
	g.Nodes = slices.DeleteFunc(g.Nodes, func(n model.NodeState) bool { return slices.Contains(peers, n.Node) })
	return []string{"No line shows which of these logs, if any, come from " + phrase.SomeNodes(peers, "") + "."}
}

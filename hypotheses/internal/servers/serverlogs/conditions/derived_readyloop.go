package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// With etcd's raft and raft-rs, the application runs the timer and the transport. Both libraries log their start,
// every campaign and every vote request at the same level, so a log that has the start would have the others.

// addReadyLoopFaults adds a condition if the voters never campaign, or never receive each other's vote requests.
func (v *view) addReadyLoopFaults() {
	if v.Options.System != model.EtcdRaft && v.Options.System != model.RaftRs {
		return
	}

	voters, size := v.Voters(v.group)
	if size == 0 || len(voters) < size || slices.ContainsFunc(voters, func(m *history.Member) bool { return !v.runsWithoutLeader(m) }) {
		return
	}

	campaigns := func(m *history.Member) []*history.Fact {
		return history.Between(v.Campaigns[m.Index], v.Table.LastStart(m).At, history.Forever)
	}
	isLate := func(m *history.Member) bool {
		return v.HasStamps && m.LastLineAt()-v.Table.LastStart(m).At > v.Timeouts(history.Quiet)
	}
	votesLost, logsConnections := "votes-lost", true

	// raft-rs has no transport. A user's pack of that name may lack the condition.
	if v.Options.System == model.RaftRs && v.packs.Condition("raft-rs/votes-not-received") != nil {
		votesLost, logsConnections = "raft-rs/votes-not-received", false
	}

	isUnheard := func(m *history.Member) bool {
		mayBeConnected := !logsConnections || v.IsConnectedSince(m, v.Table.LastStart(m).At)
		return history.CountLines(campaigns(m)) >= history.Repeated && mayBeConnected &&
			!slices.ContainsFunc(v.FactsAbout[m.Index], isElectionMessage)
	}

	hasCampaigns := slices.ContainsFunc(voters, func(m *history.Member) bool { return len(campaigns(m)) > 0 })
	areAllUnheard := len(generic.Filter(voters, isUnheard)) == size
	for _, m := range voters {
		switch {
		case areAllUnheard:
			v.addOpen(v.derive(votesLost, m, campaigns(m)[0]))
		case hasCampaigns:
		case !v.HasVoterList(v.group):
			v.addOpen(v.derive("no-voters-listed", m, v.Table.LastStart(m)))
		default:
			c := v.derive("no-campaign", m, v.Table.LastStart(m))
			c.isProven = isLate(m)
			v.addOpen(c)
		}
	}
}

// runsWithoutLeader reports whether a member's last run is in its log, has known no leader, and has no other explanation for that.
func (v *view) runsWithoutLeader(m *history.Member) bool {
	return v.hasStart(m) && !v.KnowsLeaderSince(m, v.Table.LastStart(m).At) &&
		v.find(m, func(c *condition) bool { return c.Layer != "election" && c.Layer != "request" }) == nil
}

// isElectionMessage reports whether a line shows that a peer's vote request or response arrived.
var isElectionMessage = history.WithSign(model.VoteGot, model.VoteDenied, model.VoteGranted, model.VoteRefused,
	model.VoteIgnored, model.HigherTermSeen, model.LowerTermIgnored)

package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// An Isolation is a voter that needs a majority, and misses too many of its peers for one.
type Isolation struct {
	Member *history.Member
	Misses []*Miss // one for each of those peers

	IsLeaderless bool // otherwise it has not noticed the loss: some leaders do not step down without a quorum
	IsCertain    bool // its writes fail
}

// ListIsolated returns the isolated voters of a group. A follower needs no majority of its own, so they can only be the last leader,
// members without a leader, and the writer of a single log whose connection to the leader timed out.
func (l *Logs) ListIsolated(group string) (list []Isolation) {
	h, p := l.h, l.Present(group)
	_, size := h.Voters(group)
	logged := generic.Filter(h.Members, (*history.Member).HasLog)
	if !h.HasVoterList(group) {
		size = max(size, AssumedVoters)
	}

	for _, m := range logged {
		isLeaderless := l.ReportsNoLeader(m, group)
		leads := m == p.LastLeader && !l.hasLoweredQuorum(m, group)
		needsMajority := isLeaderless || leads || len(logged) == 1 && l.hasTimedOutOn(m, p.LastLeader)
		mayVote := h.IsVoter(m, group) || !h.HasVoterList(group)
		if !needsMajority || !mayVote || l.IsOutlived(m) {
			continue
		}

		misses := l.listMissedVoters(m, group)
		if majority.LostWithout(len(misses), max(size, len(misses)+1)) {
			areCertain := len(generic.Filter(misses, (*Miss).isCertain)) == len(misses)
			list = append(list, Isolation{m, misses, isLeaderless, isLeaderless || areCertain})
		}
	}
	return list
}

// hasTimedOutOn reports whether a member has lost its persistent connection to a peer, which may be nil, to a timeout.
func (l *Logs) hasTimedOutOn(m, peer *history.Member) bool {
	k := l.findLink(m, peer)
	return k != nil && k.isDisconnected && k.Timeout != nil && k.Timeout.IsConnectionLoss()
}

// listMissedVoters returns a series for each voter that m still misses. Without a list of voters, any peer may be one.
func (l *Logs) listMissedVoters(m *history.Member, group string) (list []*Miss) {
	for _, x := range l.listMisses(m, group) {
		isVoter := x.Peer == nil && !l.h.HasVoterList(group) || l.h.IsVoter(x.Peer, group)
		if x.PeerName == "" || !isVoter {
			continue
		}

		if i := slices.IndexFunc(list, func(o *Miss) bool { return o.PeerName == x.PeerName }); i < 0 {
			list = append(list, x)
		} else if !list[i].isCertain() {
			list[i] = x
		}
	}
	return list
}

// listMisses returns the series of a member that last to the end, in a group and in its whole process.
func (l *Logs) listMisses(m *history.Member, group string) []*Miss {
	all := l.missesBy[scope{m, ""}]
	if group != "" {
		all = slices.Concat(all, l.missesBy[scope{m, group}])
	}
	return generic.Filter(all, func(x *Miss) bool { return l.Lasts(x, group) })
}

// IsRefusedByPeers reports whether the only member without a leader reaches its peers, and they deny all of its vote requests.
// They may well have a leader.
func (l *Logs) IsRefusedByPeers(m *history.Member, group string) bool {
	p := l.Present(group)
	isOfOther := func(s *history.Span) bool { return s.First.By != m && !l.IsOutlived(s.First.By) }
	if !p.Lacks(m) || slices.ContainsFunc(p.Leaderless, isOfOther) || len(l.listMisses(m, group)) > 0 {
		return false
	}

	// An excerpt may begin with the denial.
	facts := history.Between(l.h.FactsBy[m.Index], l.LeaderlessSince(m, group)-l.h.Timeouts(history.Around), history.Forever)
	return slices.ContainsFunc(facts, history.WithSign(model.VoteDenied)) && !slices.ContainsFunc(facts, func(f *history.Fact) bool {
		return f.HasSign(model.VoteRefused, model.QuorumLost) || f.Sign == model.VoteGot && f.IsAboutPeer()
	})
}

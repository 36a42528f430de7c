package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// Quorum arithmetic on the table of the present.

// ListDeadVoters returns the absent voters of a group, if they leave no quorum. Voters without a log that merely do not respond
// are not counted if they are a majority, since they may be the larger side of a partition.
func (l *Logs) ListDeadVoters(group string) []*history.Member {
	h, p := l.h, l.Present(group)
	voters, size := h.Voters(group)
	if !p.LacksQuorum || size < AssumedVoters {
		return nil
	}

	// A log that no line ties to a voter may be that of one which a cut-off node cannot reach.
	hasSpareLog := slices.ContainsFunc(h.Members, func(m *history.Member) bool {
		return h.LogsAsServer(m) && len(h.Runs[m.Index]) == 0 && !h.IsVoter(m, group) && l.IsRunning(m) && !p.Lacks(m)
	})
	absent := generic.Filter(voters, func(m *history.Member) bool {
		if !l.IsAbsent(m) || hasSpareLog && !l.isShownAbsent(m) {
			return false
		}

		f := l.EvidenceOf(m)
		if f.Sign == model.SelfRemoved || f.Trouble == model.PeerRemoved {
			return false // the others have a newer list of voters, without it
		}
		return f.Sign != model.ContactLost || f.Duration == 0 || f.IsConnectionLoss() // else it may only be late
	})
	unseen := len(absent) - len(generic.Filter(absent, l.isShownAbsent))
	if !majority.LostWithout(len(absent), size) || majority.Reached(unseen, size) {
		return nil
	}

	// Healthy voters may simply be unmentioned. An unread log may show one, but cannot refute a list of the voters and their exits.
	areAllKnown := h.HasVoterList(group) || h.ShowsAllMembers
	isProven := h.HasVoterList(group) && len(generic.Filter(absent, l.HasExited)) == len(absent)
	if !areAllKnown && len(p.Outage) == 0 || h.Options.HasUnreadMember && !isProven {
		return nil
	}
	return absent
}

// isShownAbsent reports whether more than its peers' timeouts shows that a member is absent.
func (l *Logs) isShownAbsent(m *history.Member) bool {
	return l.IsAbsent(m) && (m.HasLog() || l.HasExited(m))
}

// LacksQuorumWithout reports whether no majority is left without the absent voters and the given members.
func (l *Logs) LacksQuorumWithout(group string, faulty []*history.Member) bool {
	voters, size := l.h.Voters(group)
	out := generic.Filter(voters, func(m *history.Member) bool { return l.isShownAbsent(m) || slices.Contains(faulty, m) })
	isSizeCredible := size >= AssumedVoters && !l.h.Options.HasUnreadMember || l.h.HasVoterList(group)
	return isSizeCredible && majority.LostWithout(len(out), size)
}

// KeepsQuorumWithout reports whether the given members alone do not cost the known voters their majority.
func (l *Logs) KeepsQuorumWithout(group string, faulty []*history.Member) bool {
	_, size := l.h.Voters(group)
	return majority.Reached(size-len(faulty), size)
}

// IsOnlyVoterDead reports whether a cluster has a single member, which has crashed.
func (l *Logs) IsOnlyVoterDead(group string) bool {
	h := l.h
	voters, size := h.Voters(group)
	return size == 1 && len(voters) == 1 && len(h.Members) == 1 && h.HasVoterList(group) && h.FindDeath(voters[0]) != nil
}

// IsFragmented reports whether every voter has lost too many persistent connections to reach a majority.
func (l *Logs) IsFragmented(group string) bool {
	voters, size := l.h.Voters(group)
	areAllKnown := len(voters) == size && (l.h.HasVoterList(group) || l.h.ShowsAllMembers)
	return size > 1 && areAllKnown && !slices.ContainsFunc(voters, func(m *history.Member) bool {
		return !majority.LostWithout(l.CountDisconnected(m, voters), size)
	})
}

// AreUnloggedMissing reports whether the absent voters without a log cost the majority by themselves.
func (l *Logs) AreUnloggedMissing(group string) bool {
	p := l.Present(group)
	voters, size := l.h.Voters(group)
	absent := generic.Filter(voters, func(m *history.Member) bool { return !m.HasLog() && l.IsAbsent(m) })

	// A named group may have fewer voters than the cluster, and then its own lines show what their silence costs.
	if group != "" && !l.h.HasVoterList(group) && !slices.ContainsFunc(p.Absent, l.HasExited) && len(l.listCuts()) == 0 {
		return len(absent) > 0 && !p.HasLeader
	}
	return len(absent) > 1 && majority.LostWithout(len(absent), size)
}

package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Whether a member that failed has come back, or has left the cluster.

// LastStart returns the first line of a member's last run, or nil if its log shows no start.
func (l *Logs) LastStart(m *history.Member) *history.Fact {
	if runs := l.h.Runs[m.Index]; len(runs) > 0 {
		return runs[len(runs)-1]
	}
	return nil
}

// IsRestartedAfter reports whether the writer of a line began a run after it.
func (l *Logs) IsRestartedAfter(f *history.Fact) bool {
	start := l.LastStart(f.By)
	return start != nil && start.Seq > f.Seq
}

// HasRejoinedAfter reports whether the writer of a line has been restarted since, and is back in a group.
func (l *Logs) HasRejoinedAfter(f *history.Fact, group string) bool {
	return l.IsRestartedAfter(f) && l.isBack(f.By, group)
}

// hasLeftGroupAfter reports whether the writer of a line has been restarted since, and has found a leader in other groups without
// mentioning the group of the line.
func (l *Logs) hasLeftGroupAfter(f *history.Fact) bool {
	if f.Group == "" || !l.IsRestartedAfter(f) {
		return false
	}

	run := history.Between(l.h.FactsBy[f.By.Index], l.LastStart(f.By).At, history.Forever)
	if slices.ContainsFunc(run, func(x *history.Fact) bool { return x.Group == f.Group }) {
		return false
	}
	return slices.ContainsFunc(run, func(x *history.Fact) bool { return x.Group != "" && x.ShowsLeader() })
}

// isBack reports whether m has known a leader since its last start, or a peer has reached it while another member leads.
// Its log must show a start.
func (l *Logs) isBack(m *history.Member, group string) bool {
	h, start, leader := l.h, l.LastStart(m), l.Present(group).LastLeader
	isDead := l.StatusOf(m) == model.MemberDown && l.LoggedExit(m)
	isReached := h.IsAligned && leader != nil && leader != m && h.IsConnectedSince(m, start.At)
	return !isDead && (isReached || h.KnowsLeaderSince(m, start.At))
}

// HasPeerReturned reports whether the peer of the errors from first to last has since restarted and rejoined a group.
func (l *Logs) HasPeerReturned(first, last *history.Fact, group string) bool {
	h, peer := l.h, last.About
	if !last.IsAboutPeer() || !h.IsAligned || l.LastStart(peer) == nil {
		return false
	}

	// A process refuses connections until it listens, and a follower may show that it is back only by voting.
	start := l.LastStart(peer).At
	wasStarting := last.Trouble == model.Refused && start > first.At && last.End-start < h.Timeouts(history.Quiet)
	takesPart := func(f *history.Fact) bool { return f.ShowsLeader() || f.Sign == model.VoteGranted }
	later := history.Between(h.FactsBy[peer.Index], max(start, last.End), history.Forever)
	return start > last.End && l.isBack(peer, group) || wasStarting && l.IsRunning(peer) && slices.ContainsFunc(later, takesPart)
}

// IsAboutFormerMember reports whether a line is about a peer that its writer has dropped from a group since.
func (l *Logs) IsAboutFormerMember(f *history.Fact, group string) bool {
	return f.IsAboutPeer() && (l.IsRestartedAfter(f) || l.IsShrunkAfterLoss(f.By, group)) && l.isDropped(f.About, group)
}

// isDropped reports whether m is missing from the newest voter list, and a voter has either shrunk the group, or started since
// the last line of m with no peer still trying to reach m.
func (l *Logs) isDropped(m *history.Member, group string) bool {
	h := l.h
	voters, size := h.Voters(group)
	isUnlisted := h.HasVoterList(group) && len(voters) == size && !slices.Contains(voters, m)
	return isUnlisted && slices.ContainsFunc(voters, func(n *history.Member) bool {
		if l.IsShrunkAfterLoss(n, group) {
			return true
		}
		if l.LastStart(n) == nil || l.LastStart(n).At <= m.LastLineAt() {
			return false
		}
		return len(history.Between(h.Unreached[m.Index], l.LastStart(n).At+h.Timeouts(history.Quiet), history.Forever)) == 0
	})
}

// IsShrunkAfterLoss reports whether the group was forced down to the running member m after m had lost all its peers, and m
// has led since. A peer that is seen afterwards may have a cluster of its own.
func (l *Logs) IsShrunkAfterLoss(m *history.Member, group string) bool {
	h := l.h
	if voters, size := h.Voters(group); size != 1 || !slices.Contains(voters, m) || l.Present(group).LastLeader != m {
		return false
	}

	facts := h.FactsBy[m.Index]
	i := generic.LastIndex(facts, func(f *history.Fact) bool { return f.Group == group && f.IsForcedShrink() })
	if i < 0 || len(h.Members) == 1 || !h.KnowsLeaderSince(m, facts[i].At) {
		return false
	}

	return !slices.ContainsFunc(h.Members, func(peer *history.Member) bool {
		wasLost := slices.ContainsFunc(history.Between(h.FactsAbout[peer.Index], -history.Forever, facts[i].At), history.IsLinkError)
		return peer != m && (!wasLost || l.IsRunning(peer) || peer.LastLineAt() > facts[i].At)
	})
}

// HasRunSince reports whether one run of a member began well before the given time, logged after it, and still goes on.
func (l *Logs) HasRunSince(m *history.Member, at model.Stamp) bool {
	start := l.LastStart(m)
	return l.h.IsAligned && start != nil && start.At < at-LongestRetry && m.LastLineAt() > at && l.IsRunning(m)
}

// IsAwaitedSince reports whether a member has neither rejoined a group nor left it since a line.
func (l *Logs) IsAwaitedSince(m *history.Member, f *history.Fact, group string) bool {
	h := l.h
	if m.HasLog() && !h.LogsAsServer(m) { // such as the log of a host
		return false
	}

	hasRejoined := h.KnowsLeaderSince(m, f.At) || h.IsConnectedSince(m, f.End)
	return !hasRejoined && !h.IsRetired(m, history.Forever) && !l.isDropped(m, group)
}

// IsStillStarting reports whether the log of a member ends soon after its start, before it knows a leader.
func (l *Logs) IsStillStarting(m *history.Member) bool {
	h, start := l.h, l.LastStart(m)
	if start == nil || !h.HasStamps {
		return false
	}
	return min(m.LastLineAt(), h.ShutdownAt)-start.At < h.Timeouts(history.Quiet) && !h.KnowsLeaderSince(m, start.At)
}

// IsServing reports whether the last run of m has loaded its replicated state or has long accepted clients, and the group
// does not end leaderless. Its log must show a start.
func (l *Logs) IsServing(m *history.Member, group string) bool {
	h := l.h
	return !l.IsLeaderless(group) && slices.ContainsFunc(l.ListLastRun(m), func(f *history.Fact) bool {
		hasServedLong := f.Sign == model.Serving && h.HasStamps && m.LastLineAt()-f.At > h.Timeouts(history.Retried)
		return f.IsReady() || hasServedLong
	})
}

// ListLastRun returns the lines of a member since its last start. It must have one.
func (l *Logs) ListLastRun(m *history.Member) []*history.Fact {
	return generic.Filter(l.h.FactsBy[m.Index], func(f *history.Fact) bool { return f.Seq >= l.LastStart(m).Seq })
}

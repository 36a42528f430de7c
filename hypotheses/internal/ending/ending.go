package ending

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// A Judge tells how logs end: with a leader, without one, or too soon to tell.
type Judge struct {
	*history.History
	incidents []*patterns.ExplainedIncident
	troubled  bool // the logs end in trouble
}

// New returns the judge of a history and its incidents.
func New(h *history.History, incidents []*patterns.ExplainedIncident) *Judge {
	n := len(incidents)
	return &Judge{h, incidents, n > 0 && incidents[n-1].IsLast && incidents[n-1].IsOngoing()}
}

// Outcome is that nobody is known to lead where the logs end, nil if somebody is.
func (r *Judge) Outcome(name string) *patterns.Outcome {
	if voters, size := r.Voters(name); size == 1 && len(voters) == 1 && len(r.Members) == 1 && r.HasVoterList(name) {
		if f := r.FindDeath(voters[0]); f != nil {
			return &patterns.Outcome{Point: catalogue.NoLeader, IsOngoing: true, IsBlocked: true, First: f, Summary: fmt.Sprintf("%s, the only voter, died", f.By)}
		}
	}
	if o := r.ownClusters(name); o != nil {
		return o
	}
	stuck, stale := r.LeaderlessAtEnd(name)
	switch {
	case len(stuck) > 0:
		o := &patterns.Outcome{Outages: stuck, IsOngoing: true, IsBlocked: true, First: stuck[0].First, Summary: "no leader is known where the logs end"}
		o.IsUncertain = stale
		if r.refusedAlone(stuck) {
			o.IsBlocked, o.IsUncertain = false, true
			o.Summary = fmt.Sprintf("%s knows no leader, and the others answer it and refuse their votes: they may have one", stuck[0].First.By)
		} else if !stale && r.proven(stuck) {
			o.Point = catalogue.NoLeader
		}
		return o
	case !r.HasKnownLeader(name):
		if o := r.LastErrors(name); o != nil {
			return o
		}
		return &patterns.Outcome{IsUncertain: true, Summary: "no line names a leader"}
	}
	if f := r.leaderDied(name); f != nil {
		return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("%s, the last leader that is known, died, and no line names another", f.By)}
	}
	return cmp.Or(r.LeaderStopped(name), r.LastLinks(name), r.UnstableLeader(name), r.LastElection(name))
}

// refusedAlone reports whether one node alone knows no leader, and others refuse it again and
// again: they do so while they hear one.
func (r *Judge) refusedAlone(stuck []*history.Span) bool {
	m := stuck[0].First.By
	if len(r.incidents) == 0 || slices.ContainsFunc(stuck, func(s *history.Span) bool { return s.First.By != m || s.First.Sign == raftdiag.QuorumLost }) {
		return false
	}
	t := r.incidents[len(r.incidents)-1]
	others := t.OwnLines(m, func(f *history.Fact) bool { return history.IsLink[f.Sign] || f.Sign == raftdiag.VoteRefused }) // they are down, or campaign too
	return len(t.Observe(patterns.OnlyRefused, m)) > 0 && len(others) == 0
}

// proven reports whether nodes that know no leader where the logs end have gone
// without one for longer than an election takes. Where no campaign shows how long
// that is, they are not just starting, and lose a leader at different times, or one says so more than once.
func (r *Judge) proven(stuck []*history.Span) bool {
	end := min(r.End, r.ShutdownAt)
	var lost []*history.Fact
	for _, s := range stuck {
		var said []*history.Fact
		lasts := end-s.From > r.Timeouts(history.Missed)
		if r.IsTimeoutKnown && lasts {
			return true
		}
		if r.IsTimeoutKnown && r.IsPlannedHandover(r.Groups[s.Group], s.From) {
			continue // the leader was stopped on purpose, and an election has not had its time yet
		}
		runs := r.Runs[s.First.By.Index]
		starts := len(runs) > 0 && runs[len(runs)-1].At <= s.From && s.From-runs[len(runs)-1].At < r.Timeouts(history.Missed) && !lasts
		for _, f := range history.Between(r.FactsBy[s.First.By.Index], s.From, end) {
			if f.Group == s.Group && (history.ShowsLeaderlessTerms(f) || r.IsFutileCampaign(f) || f.Sign == raftdiag.QuorumLost) {
				return true // who says that a quorum does not answer has waited for it
			}
			if !starts && history.IsTrouble[f.Sign] && (f.Group == s.Group || f.Group == "" || f.View == history.Leaderless) {
				said = append(said, f)
			}
		}
		// To lose the leader and to campaign is one event.
		lost = append(lost, generic.Filter(said, history.WithSign(raftdiag.LeaderLost))...)
		if history.CountEvents(generic.Filter(said, func(f *history.Fact) bool { return f.Sign != raftdiag.LeaderLost }), r.Timeout/4) >= 2 {
			return true
		}
	}
	slices.SortFunc(lost, func(a, b *history.Fact) int { return a.Seq - b.Seq })
	return history.CountEvents(lost, r.Timeout/4) >= 2
}

// leaderDied is the line with which the last known leader's process dies, if no log goes
// on long enough to tell whether another was elected.
func (r *Judge) leaderDied(group string) *history.Fact {
	l := r.Groups[group]
	if l == nil || l.Leader == nil {
		return nil
	}
	f := r.FindDeath(l.Leader)
	if f == nil || slices.ContainsFunc(r.Members, func(m *history.Member) bool { return m != l.Leader && m.LastLineAt() > f.At+r.Timeouts(history.Missed) }) {
		return nil
	}
	return f
}

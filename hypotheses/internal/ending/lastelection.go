package ending

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// LastElection returns that the logs end within an election, though no node says that it
// lacks a leader, or nil.
func (r *Judge) LastElection(name string) *patterns.Outcome {
	if l := r.Groups[name]; l != nil && l.LastYield != nil && min(r.End, r.ShutdownAt)-l.LastYield.At <= r.Timeouts(history.Missed) {
		// It may have given way to another candidate. Only a quiet time after it shows heartbeats.
		return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: l.LastYield, Summary: fmt.Sprintf("%s stops campaigning where the logs end, and no line names a leader", l.LastYield.By)}
	}
	if f := r.lastVote(name); f != nil {
		return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("%s votes where the logs end, and no line names a leader after that", f.By)}
	}
	if f := r.newerTerm(name); f != nil {
		o := &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("%s learns of term %d where the logs end, and no line names a leader of it", f.By, f.Term)}
		if f.About != nil && (f.Type == raftdiag.MsgAppResp || f.Type == raftdiag.MsgHeartbeatResp) {
			o.Causes = []raftdiag.Cause{patterns.PossibleCause("disruptive-node", []*history.Member{f.About}, r.Quote(f, f.About.Name+" answers the leader in a higher term"))}
		}
		return o
	}
	return r.unaware(name)
}

// unaware returns that the log of the last leader but one goes on and does not tell of its
// successor, though followers do so in this system; or nil.
func (r *Judge) unaware(group string) *patterns.Outcome {
	l := r.Groups[group]
	if l == nil || l.IsMixed || len(l.Changes) == 0 || !r.HasStamps {
		return nil
	}
	c := l.Changes[len(l.Changes)-1]
	if c.Old == nil || c.Old == c.New || c.IsUnplanned || r.IsPlannedHandover(l, c.At) || l.LastViewAt[c.Old] >= c.At-r.Timeouts(history.Around) || c.Old.LastLineAt() <= c.At+r.Timeouts(history.Missed) {
		return nil
	}
	named := slices.ContainsFunc(history.Between(r.Facts, c.At, c.At+r.Timeouts(history.Around)), func(f *history.Fact) bool {
		return f.Group == group && f.Sign == raftdiag.LeaderKnown && f.View == history.KnowsLeader && f.About == c.New
	})
	if !named {
		return nil
	}
	line, who := r.Quote(c.Line, c.New.Name+" is elected"), []*history.Member{c.Old}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: c.Line, Causes: []raftdiag.Cause{patterns.PossibleCause("partition", who, line), patterns.PossibleCause("one-way-partition", who, line)},
		Summary: fmt.Sprintf("%s replaced %s as the leader, whose log goes on and does not say so", c.New, c.Old)}
}

// LastRequest returns that a request for votes is turned down just before the logs end, which
// is no part of the last election or of an incident, or nil. Who asks has missed its leader
// for an election timeout.
func (r *Judge) LastRequest(group string) *patterns.Outcome {
	l := r.Groups[group]
	if l == nil || !r.IsAligned {
		return nil
	}
	from := min(r.End, r.ShutdownAt) - r.Timeouts(history.Around)
	if n := len(l.Changes); n > 0 {
		from = max(from, l.Changes[n-1].At+r.Timeouts(history.AtOnce)+1)
	}
	if n := len(r.incidents); n > 0 {
		from = max(from, r.incidents[n-1].To+1)
	}
	for _, f := range history.Between(l.Votes, from, r.ShutdownAt-1) {
		if f.Sign == raftdiag.VoteIgnored && f.About == nil && !r.IsRoutine(f) {
			return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("a node asks %s for its vote where the logs end, so it does not hear the leader", f.By)}
		}
		if f.HasSign(raftdiag.VoteIgnored, raftdiag.VoteRefused) && f.About != nil && f.About != f.By && !r.IsRoutine(f) && !r.KnowsLeaderSince(f.About, f.At-r.Timeouts(history.AtOnce)) {
			return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("%s asks for votes where the logs end, and no line shows that it hears a leader", f.About)}
		}
	}
	return nil
}

// LastWait returns that the log of a member ends with a line which says that it has no leader,
// and no incident covers that line, or nil. The followers of its group say when they have one.
func (r *Judge) LastWait(group string) *patterns.Outcome {
	l := r.Groups[group]
	if l == nil || l.LastNamed == nil || l.LastNamed.Sign != raftdiag.LeaderKnown {
		return nil
	}
	for _, m := range r.Members {
		s := l.OpenLeaderless[m]
		if s == nil || s.First.Sign != raftdiag.NoLeaderKnown || r.FinalStop[m.Index] != nil || m.LastLineAt()-l.LeaderlessUntil[m] > r.Timeouts(history.Around) {
			continue
		}
		if n := len(r.incidents); n == 0 || r.incidents[n-1].To < s.From {
			return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: s.First, Summary: fmt.Sprintf("the log of %s ends without a leader, though another log names one", m)}
		}
	}
	return nil
}

// newerTerm is the line with which a node learns of a term after that of every leader that
// is known, if no line tells of a leader since.
func (r *Judge) newerTerm(group string) *history.Fact {
	l := r.Groups[group]
	if l == nil || l.LastHigherTerm == nil || l.LastNamed == nil || !l.LastNamed.Has(raftdiag.HasTerm) {
		return nil
	}
	if f := l.LastHigherTerm; f.Seq > l.LastNamed.Seq && f.Term > l.LastNamed.Term && l.LeaderOfTerm[f.Term] == nil && !r.IsRoutine(f) {
		return f
	}
	return nil
}

// lastVote is a vote that is granted just before the logs end, and after the last line that
// tells of a leader.
func (r *Judge) lastVote(group string) *history.Fact {
	l := r.Groups[group]
	if l == nil || l.LastNamed == nil || !r.IsAligned {
		return nil
	}
	end := min(r.End, r.ShutdownAt)
	for _, f := range history.Between(l.Votes, max(l.LastNamed.End+r.Timeouts(history.AtOnce)+1, end-r.Timeouts(history.Around)), r.ShutdownAt-1) {
		if f.Sign == raftdiag.VoteGranted && !r.IsRoutine(f) && (f.Type == raftdiag.MsgPreVote || l.LeaderOfTerm[f.Term] == nil) {
			return f
		}
	}
	return nil
}

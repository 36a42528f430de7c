package ending

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// One new leader is what Raft is for. A leader that is lost or replaced again, before
// it led as long as the one before it, is none that a group can work with.

// A break is a time from when the leader of a group is missed, or another is elected,
// until one is known again.
type leaderBreak struct {
	from, to raftdiag.Stamp
	first    *history.Fact
	by       *history.Member // who says so, or asks for votes; nil if another was elected
	missed   bool            // a line says that the leader was missed; else it may have handed over
}

// breaks are the times in which the leadership of a group broke, in order, and when
// the leader before the first one was elected: forever if the logs do not show that.
// Starts, orderly stops and transfers are left out, and a member that misses a leader
// whom another log knows all the while.
func (r *Judge) breaks(l *history.Leadership) (list []leaderBreak, elected raftdiag.Stamp) {
	elected = history.Forever
	var given []raftdiag.Stamp // when leadership was given away
	for _, f := range l.Votes {
		if f.HasSign(raftdiag.TransferBegun, raftdiag.TransferDone) {
			given = append(given, f.At)
		}
	}
	expected := func(f *history.Fact, of *history.Member) bool {
		runs := r.Runs[f.By.Index]
		return f.At >= r.ShutdownAt || len(runs) > 0 && runs[len(runs)-1].At > f.At || // before the last start
			r.IsStarting(f.By, f.At) || r.IsPlannedStop(of, f.At) || history.IsNear(given, f.At, r.Timeouts(history.Missed))
	}
	own := false // the group, or a node whose log is here, missed its leader
	for m, gaps := range l.Leaderless {
		for _, s := range gaps {
			if s.IsOpen() || !slices.ContainsFunc(r.KnewLeaderAt[m.Index], func(at raftdiag.Stamp) bool { return at <= s.From }) {
				continue // who still knows none is judged apart, and who knew none before lost none
			}
			if expected(s.First, m) || r.knownElsewhere(l, m, s) {
				continue
			}
			// Who learns of the next leader at once, and did not campaign, missed none.
			missed := s.To-s.From > r.Timeouts(history.AtOnce) || len(history.Between(r.Campaigns[m.Index], s.From-r.Timeouts(history.AtOnce), s.To)) > 0
			list, own = append(list, leaderBreak{s.From, s.To, s.First, m, missed}), true
		}
	}
	for i, c := range l.Changes {
		switch {
		case expected(c.Line, c.Old):
		case c.Old != nil && c.Old != c.New:
			list, own = append(list, leaderBreak{c.At, c.At, c.Line, nil, false}), true
		case i == 0 && c.Old == nil:
			elected = c.At // who does not start says so when it changes
		}
	}
	for _, f := range l.Votes { // who asks for votes misses its leader
		if f.About != nil && !f.About.HasLog() && f.HasSign(raftdiag.VoteGranted, raftdiag.VoteRefused, raftdiag.VoteIgnored) && !expected(f, f.About) {
			list = append(list, leaderBreak{f.At, f.At, f, f.About, false})
		}
	}
	if !own && !slices.ContainsFunc(list, func(b leaderBreak) bool { return b.by != list[0].by }) {
		return nil, history.Forever // one member alone may be cut off
	}
	slices.SortFunc(list, func(a, b leaderBreak) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.first.Seq, b.first.Seq))
	})
	var out []leaderBreak
	for _, b := range list {
		if n := len(out); n > 0 && b.from-out[n-1].to <= r.Timeouts(history.Around) {
			out[n-1].to, out[n-1].missed = max(out[n-1].to, b.to), out[n-1].missed || b.missed
			continue
		}
		out = append(out, b)
	}
	return out, elected
}

// knownElsewhere reports whether another log runs on with a leader while a member knows
// none: then the group has one.
func (r *Judge) knownElsewhere(l *history.Leadership, m *history.Member, s *history.Span) bool {
	return slices.ContainsFunc(r.Members, func(n *history.Member) bool {
		return n != m && n.HasLog() && n.FirstLineAt() <= s.From && n.LastLineAt()+r.Timeouts(history.Missed) >= s.To && len(r.KnewLeaderAt[n.Index]) > 0 && r.KnewLeaderAt[n.Index][0] <= s.From &&
			len(l.LeaderlessTouching(n, s.From-r.Timeouts(history.Around), s.To)) == 0
	})
}

// UnstableLeader finds that a group's leader is lost or replaced again and again where the
// logs end: the last one has not led for as long as the one before it.
func (r *Judge) UnstableLeader(group string) *patterns.Outcome {
	l := r.Groups[group]
	if l == nil {
		return nil
	}
	list, since := r.breaks(l)
	n := len(list)
	if n == 0 {
		return r.barelyElected(l)
	}
	last := list[n-1]
	enough := history.Repeated // changes alone may be wanted: some systems do not log that leadership is given away
	if slices.ContainsFunc(list, func(b leaderBreak) bool { return b.missed }) {
		enough = 2
	}
	switch {
	case n >= enough:
		since = list[n-2].to
	case n != 1 || !last.missed:
		return nil
	}
	led, now := last.from-since, min(r.End, r.ShutdownAt)-last.to
	if since >= last.from || now >= led || r.SeparatesIncidents(led) || !r.unquiet(last.to) {
		return nil
	}
	from := n - 1 // of those that follow one another as closely
	for from > 0 && list[from].from-list[from-1].to <= max(led, r.Timeouts(history.Quiet)) {
		from--
	}
	first := list[from].first
	words := fmt.Sprintf("the leader was lost or replaced %d times", n-from)
	if n == 1 {
		words = "a leader was elected and lost again"
	}
	if d := time.Duration(last.to - min(list[from].from, since)); r.HasStamps && d > 0 {
		words += " within " + phrase.Duration(d)
	}
	o := &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: first, Summary: words + ", and the logs end too soon after that to show that one stays"}
	if n-from >= history.Repeated {
		o.FallbackCauses = []raftdiag.Cause{patterns.PossibleCause("leader-flapping", nil, r.Quote(first, "the first of these changes"), r.Quote(last.first, "the last one"))}
	}
	return o
}

// barelyElected returns that the logs begin within an election that takes several rounds, and end sooner
// after it is won than it lasted; or nil.
func (r *Judge) barelyElected(l *history.Leadership) *patterns.Outcome {
	if len(l.Changes) != 1 || !r.HasStamps {
		return nil
	}
	c := l.Changes[0]
	said := history.Between(l.Votes, 0, c.At)
	rival := slices.IndexFunc(said, func(f *history.Fact) bool { return f.By == c.Line.By && f.What() == raftdiag.VotedAlready })
	if rival < 0 || len(r.Runs[c.Line.By.Index]) > 0 || len(history.Between(r.Campaigns[c.Line.By.Index], said[rival].At, c.At)) == 0 || min(r.End, r.ShutdownAt)-c.At >= c.At-said[rival].At {
		return nil
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: said[rival], Summary: "an election took several rounds, and the logs end too soon after it to show that the leader stays"}
}

// unquiet reports whether the logs end soon after a moment, or in trouble.
func (r *Judge) unquiet(at raftdiag.Stamp) bool {
	return r.troubled || min(r.End, r.ShutdownAt)-at <= r.Timeouts(history.Missed)
}

package logs

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// accountForEntries returns the spans in which a leader's writes do not commit. It is the ledger's half of the account of writes.
func (in *input) accountForEntries() (spans []*span) {
	stuck := slices.Clone(in.listStuckEntries())
	for _, flapping := range in.findFlappingLeaders() {
		if in.areCutShort(stuck, flapping) {
			stuck = slices.DeleteFunc(stuck, func(s *span) bool { return slices.Contains(flapping.LeaderTerms, s.term()) })
		}
	}

	// Only the newest stuck entry can still be owed.
	var newest *span
	if k := generic.LastIndex(stuck, func(s *span) bool { return s.IsStuck && s.State == check.Down }); k >= 0 {
		newest = stuck[k]
	}

	// A stall continues across terms, until the commit index moves.
	stalls := generic.Filter(stuck, func(s *span) bool { return s.Stall != nil })
	for len(stalls) > 0 {
		n := 1
		for n < len(stalls) && stallContinues(in.timeline, stalls[n-1].Stall, stalls[n].Stall) {
			n++
		}
		spans = append(spans, in.spanTerms(stalls[:n], stalls[n-1] == newest))
		stalls = stalls[n:]
	}

	for _, s := range stuck {
		if s.Stall == nil {
			spans = append(spans, in.spanTerms(one(s), s == newest))
		}
	}
	return spans
}

// listStuckEntries returns a span for each time that one leader's writes are stuck, in the order of the terms.
func (in *input) listStuckEntries() []*span {
	if in.stuck != nil {
		return *in.stuck
	}

	spans := append(in.findStalls(), in.findOrphanStalls()...)
	spans = in.enter(raftdiag.WritesAccount, append(in.addFrozenLoops(spans), in.findDroppedProposals()...))
	slices.SortStableFunc(spans, func(a, b *span) int { return cmp.Compare(a.term(), b.term()) })

	in.stuck = &spans
	return spans
}

// addFrozenLoops returns the stalls with a span for each leader whose loop stands still. Where an entry waits then is chance, so that
// span takes the place of its stall.
func (in *input) addFrozenLoops(stalls []*span) []*span {
	for _, f := range in.timeline.Freezes(in.patience) {
		waitsForLoop := func(s *span) bool {
			// If the freeze also delayed the leader's rows, one term may appear as two tenures.
			isOfLeader := s.Stall != nil && s.Stall.Tenure.Lane == f.Tenure.Lane && s.term() == f.Tenure.Term
			return isOfLeader && f.Covers(s.Stall.From) && !s.lacksVoters()
		}
		isStuckAnyway := func(s *span) bool { return s.IsStuck && s.term() == f.Tenure.Term && !waitsForLoop(s) }

		if frozen := in.judgeFreeze(f); frozen != nil && !slices.ContainsFunc(stalls, isStuckAnyway) {
			stalls = append(slices.DeleteFunc(stalls, waitsForLoop), frozen)
		}
	}
	return stalls
}

// lacksVoters reports whether too many voters are down or silent for a quorum.
func (s *span) lacksVoters() bool {
	if len(s.entries) == 0 {
		return s.fault() == causes.DeadVoters
	}
	c := s.entries[0]
	return s.Point() == catalogue.NoQuorum && c.LacksQuorumWithout(c.AbsentVoters())
}

// areCutShort reports whether the stalls under flapping leaders only show how far each entry had got when its term ended. They then
// stop at different points, or most of those leaders commit. One broken step would stop them all at the same point.
func (in *input) areCutShort(stuck []*span, flapping *span) bool {
	stalls := generic.Filter(stuck, func(s *span) bool { return s.Stall != nil && slices.Contains(flapping.LeaderTerms, s.term()) })

	// A step may have broken under the last leaders, after earlier ones have committed.
	last := generic.Filter(stalls, func(s *span) bool { return s.IsStuck && !s.entries[0].isSuperseded() && in.findCommitAfter(s) == nil })
	hasStopped := len(last) >= manyRounds
	if hasStopped {
		stalls = last
	}

	points := map[*catalogue.Hypothesis]bool{}
	for _, s := range stalls {
		points[s.Point()] = true
	}
	delete(points, nil)

	stillCommits := flapping.State == check.Delayed && !hasStopped
	return len(points) >= 3 || stillCommits && (len(points) == 2 || 2*len(stalls) < len(flapping.LeaderTerms))
}

// spanTerms returns the one span for the stalls of successive leaders. While it lasts, the newest failure point is the one to fix.
// Once it is over, the first is what began it.
func (in *input) spanTerms(series []*span, isNewest bool) *span {
	first, last := series[0], series[len(series)-1]
	located := generic.Filter(series, func(s *span) bool { return s.Point() != nil })
	if len(located) == 0 {
		located = series
	}

	end := last.To
	if isNewest && in.outlastsLeader(last, len(series) > 1) {
		end = check.Moment{}
	}

	s := *located[0]
	if neverCommits := last.State == check.Down && in.findCommitAfter(last) == nil; neverCommits || end == (check.Moment{}) {
		s = *located[len(located)-1]
		s.State = last.State
	}
	s.From, s.To = first.From, end

	for _, o := range series {
		if o.IsStuck {
			s.LeaderTerms = append(s.LeaderTerms, o.term())
		}
		if o.Stall != s.Stall && o.Point() == s.Point() {
			s.entries = append(slices.Clip(s.entries), o.entries...)
		}
	}

	if who := in.leaderlessNodes(); s.IsStuck && s.term() == in.lastLeaderTerm() && len(who) > 0 {
		s.Says += phrase.Values{Nodes: formatIDs(who)}.Fill("; then {node} {is|are} left without a leader")
	}
	if len(series) > 1 {
		s.Says += fmt.Sprintf("; the stall spans terms %d to %d", first.term(), last.term())
	}
	return &s
}

// outlastsLeader reports whether the newest stuck entry is still owed after its leader's term. hasRecurred says that earlier leaders
// were stuck too, so that the election of one more proves nothing.
func (in *input) outlastsLeader(s *span, hasRecurred bool) bool {
	leads := func(l *timeline.Lane) bool { _, ok := l.LeadsAtEnd(); return ok }
	isLeaderless := s.term() == in.lastLeaderTerm() && len(in.leaderlessNodes()) > 0 && !slices.ContainsFunc(in.timeline.Lanes, leads)
	later := generic.Filter(in.timeline.Tenures(), func(ten *timeline.Tenure) bool { return ten.Term > s.term() })
	hasSuccessor := len(later) > 0 && in.lastTenure() != nil

	switch {
	case isLeaderless:
		return true
	case s.Stall != nil && in.timeline.CommitUnderLaterLeader(s.Stall).OK(), in.isPassedLater(s):
		return false
	case hasRecurred && in.seesAllVoters():
		return true
	case in.findCommitAfter(s) != nil:
		return false
	case hasSuccessor && !slices.ContainsFunc(later, (*timeline.Tenure).IsAccepted):
		return true
	case hasSuccessor && in.isIdle(in.lastTenure()): // it replicates, and has nothing to commit
		return false
	}
	return s.Stall != nil && in.seesAllVoters() // a missing log may have the commit
}

// isPassedLater reports whether the logs end as a later leader gets a majority's acknowledgements for a stuck entry, so that no
// append shows whether it commits.
func (in *input) isPassedLater(r *span) bool {
	ten := in.lastTenure()
	if r.Stall == nil || ten == nil || ten.Term <= r.term() || !r.failsBeforeCommit() {
		return false
	}

	voters, matches := in.allVoters(), map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		match, _ := ten.Match(n)
		isUnfollowed := ten.Lane.Count(raftdiag.Sent, min(ten.FirstAccept(n, r.Stall.Index), ten.End), ten.End) == 0
		matches[n] = n == ten.Leader || match >= r.Stall.Index && isUnfollowed
	}
	return voters.Vote(matches) == quorum.VoteWon
}

// isIdle reports whether a leader has had its appends accepted for a while, and no entry or proposal of its own waits.
func (in *input) isIdle(ten *timeline.Tenure) bool {
	s, waits := ten.Waiting()
	own := in.timeline.OwnTerm(ten)
	hasDemand := waits && own != 0 && own <= s.Last || ten.Lane.Count(raftdiag.Proposing, ten.Begin, ten.End) > 0
	return !hasDemand && ten.IsAccepted() && ten.Heartbeats() >= 3*manyRounds*in.patience.Rounds
}

// stallContinues reports whether nothing commits from the start of one stall to the start of a later leader's.
func stallContinues(t *timeline.Timeline, s, later *timeline.Stall) bool {
	if !s.Open || later.Tenure.Term == s.Tenure.Term {
		return false
	}

	// A new leader's commit index may rise just by learning of earlier commits.
	before := max(s.Commit, t.CommitThrough(s.Tenure.Term))
	return max(later.Commit, t.CommitThrough(later.Tenure.Term-1)) <= before
}

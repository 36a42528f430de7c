package logs

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stall is a period in which the commit index stands still below an entry. It continues across terms, so it has the ledger of each
// leader that it outlasts.
type stall []*stalledEntry

// accountForEntries returns the spans in which a leader's writes do not commit. It is the ledger's half of the account of writes.
//
// The first break leads its incident. A leader that waits for responses falls silent once its window is full, and so looks frozen. But
// where an entry waits that arrives during a freeze is chance, unless too few voters run for any entry to commit.
func (in *input) accountForEntries() []*span {
	freezes := in.timeline.Freezes(in.patience)

	var first, later []*span
	for _, s := range in.listStalls() {
		r := in.newStallSpan(s)
		covers := func(f timeline.Freeze) bool { return f.Tenure.Lane == r.Stall.Tenure.Lane && f.Covers(r.Stall.From) }
		if slices.ContainsFunc(freezes, covers) && !r.lacksVoters() {
			later = append(later, r)
		} else {
			first = append(first, r)
		}
	}

	for _, f := range freezes {
		first = append(first, in.judgeFreeze(f)...)
	}
	if !slices.ContainsFunc(slices.Concat(first, later), (*span).IsOngoing) {
		first = append(first, in.judgeStoppedLeader()...)
	}
	return slices.Concat(first, later, in.findDroppedProposals())
}

func (in *input) listStalls() (stalls []stall) {
	entries := in.listStalledEntries()
	for i, c := range entries {
		if i == 0 || !stallContinues(in.timeline, entries[i-1].Stall, c.Stall) {
			stalls = append(stalls, nil)
		}
		stalls[len(stalls)-1] = append(stalls[len(stalls)-1], c)
	}
	return stalls
}

// newStallSpan returns the span of a stall. While that lasts, the newest failure point is the one to fix. Once it is over, the first is
// what began it.
func (in *input) newStallSpan(s stall) *span {
	first, last := s[0], s[len(s)-1]
	located := generic.Filter(s, (*stalledEntry).isLocated)
	if len(located) == 0 {
		located = s
	}

	state, end := last.findEnd()
	if state == check.Down && in.outlastsLeader(s) {
		end = timeline.Proof{}
	}

	var r *span
	if neverCommits := state == check.Down && !last.isFollowedByCommit(); neverCommits || !end.OK() {
		newest := located[len(located)-1]
		if newest.isRefutedBy(last) {
			newest = last
		}
		r = newest.newConfirmedSpan()
		r.State = state
	} else {
		r = located[0].newConfirmedSpan()
	}
	r.From, r.To = momentAt(first.Begin()), momentAt(end)

	for _, c := range s {
		if c.Stall.Open {
			r.LeaderTerms = append(r.LeaderTerms, c.term())
		}
		if c.Stall != r.Stall && c.point == r.Point() {
			r.entries = append(r.entries, c)
		}
	}

	// A loop that stops right after the entry leaves no line that would locate its stall.
	if r.Point() == nil && r.Stall.Open {
		r.handOvers = in.findStoppedLeader(r.Stall.Tenure)
	}

	if who := in.leaderlessNodes(); r.Stall.Open && r.term() == in.lastLeaderTerm() && len(who) > 0 {
		r.Says += say.Format("; then {} left without a leader", sayAre(in, who))
	}
	if len(s) > 1 {
		r.Says += say.Format("; the stall spans terms {} to {}", first.sayTerm(), last.sayTerm())
	}
	return r
}

// isRefutedBy reports whether a later leader's ledger shows that the break of an entry no longer holds.
//
// Only a break at the voters' own step, the response, can be refuted so. The other steps are those of the earlier leader or of its links,
// about which the success of another leader says nothing. A voter that now leads owes no response.
func (c *stalledEntry) isRefutedBy(later *stalledEntry) bool {
	isStillStopped := func(p *timeline.Place) bool {
		return p.Stop != timeline.Answered || !slices.ContainsFunc(later.Places, func(q timeline.Place) bool {
			return q.Node == p.Node && (q.Leader || q.Marks[timeline.Answered].Answer == timeline.Yes)
		})
	}
	return c != later && len(c.blocked) > 0 && !slices.ContainsFunc(c.blocked, isStillStopped)
}

// outlastsLeader reports whether the entry of a stall is still owed after the term of its last leader.
func (in *input) outlastsLeader(s stall) bool {
	c, all := s[len(s)-1], in.listStalledEntries()
	leads := func(l *timeline.Lane) bool { _, ok := l.LeadsAtEnd(); return ok }
	isLeaderless := c.term() == in.lastLeaderTerm() && len(in.leaderlessNodes()) > 0 && !slices.ContainsFunc(in.timeline.Lanes, leads)
	later := generic.Filter(in.timeline.Tenures(), func(ten *timeline.Tenure) bool { return ten.Term > c.term() })
	hasSuccessor := len(later) > 0 && in.lastTenure() != nil

	switch {
	case c != all[len(all)-1]: // something has committed before the next stall
		return false
	case isLeaderless:
		return true
	case in.timeline.CommitUnderLaterLeader(c.Stall).OK(), c.isPassedLater():
		return false
	case len(s) > 1 && in.seesAllVoters(): // earlier leaders were stuck too, so the election of one more proves nothing
		return true
	case c.isFollowedByCommit():
		return false
	case hasSuccessor && !slices.ContainsFunc(later, (*timeline.Tenure).IsAccepted):
		return true
	case hasSuccessor && in.isIdle(in.lastTenure()): // it replicates, and has nothing to commit
		return false
	}
	return in.seesAllVoters() // a missing log may have the commit
}

// isFollowedByCommit reports whether a commit index rises after the entry's first line, and one reaches the entry. A follower that only
// learns of earlier commits does not end a stall.
func (c *stalledEntry) isFollowedByCommit() bool {
	coversEntry := func(l *timeline.Lane) bool { return len(l.CommitRange()) > 0 && l.CommitRange()[1] >= c.Stall.Index }
	return slices.ContainsFunc(c.Timeline.Lanes, coversEntry) && c.in.findCommitSince(c.Begin()).OK()
}

// isPassedLater reports whether the logs end as a later leader gets a majority's acknowledgements for a stuck entry, so that no
// append shows whether it commits.
func (c *stalledEntry) isPassedLater() bool {
	ten := c.in.lastTenure()
	if ten == nil || ten.Term <= c.term() || !c.failsBeforeCommit() {
		return false
	}

	voters, matches := c.in.allVoters(), map[model.NodeID]bool{}
	for _, n := range voters.All() {
		match, _ := ten.Match(n)
		isUnfollowed := ten.Lane.Count(model.Sent, min(ten.FirstAccept(n, c.Stall.Index), ten.End), ten.End) == 0
		matches[n] = n == ten.Leader || match >= c.Stall.Index && isUnfollowed
	}
	return voters.Vote(matches) == quorum.VoteWon
}

// isIdle reports whether a leader has had its appends accepted for a while, and no entry or proposal of its own waits.
func (in *input) isIdle(ten *timeline.Tenure) bool {
	s, waits := ten.Waiting()
	own := in.timeline.OwnTerm(ten)
	hasDemand := waits && own != 0 && own <= s.Last || ten.Lane.Count(model.Proposing, ten.Begin, ten.End) > 0
	if hasDemand || !ten.IsAccepted() || ten.Heartbeats() < 3*manyRounds*in.patience.Rounds {
		return false
	}
	return in.prove(expectInTenure(ten, timeline.WriteLine(), in.patience.Rounds)).OK()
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

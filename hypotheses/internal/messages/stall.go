package messages

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stalledEntry is one stall, with how far its entry got towards each voter.
type stalledEntry struct {
	in        *input
	s         *timeline.Stall
	voters    timeline.Voters
	places    []timeline.Place
	later     timeline.Proof   // a later leader's commit of the entry
	ownAt     raftdiag.Index   // an index known to be from the leader's term, or 0
	described []raftdiag.Place // parallel to places; cached by place

	isOfOneVoter      bool // the entry has committed, and this voter lacks it
	isFirstCauseGuess bool // the lines fit the later causes just as well
}

// findStalls judges the stuck entries of every tenure.
func (in *input) findStalls() (results []*result) {
	for _, ten := range in.t.Tenures() {
		for _, s := range ten.Stalls(in.pat) {
			r := in.judgeStall(&s)
			if s.Unlogged && r.isHeldByMajority { // it may have committed, and a later entry be stuck
				if later, ok := s.After(r.majorityMatch, in.pat); ok {
					r = in.judgeStall(&later)
				}
			}
			if in.isProvenStall(r) {
				results = append(results, r)
			}
		}
	}
	return results
}

// isProvenStall reports whether the entry of a stall should have committed, and is known not to have.
func (in *input) isProvenStall(r *result) bool {
	s, l := r.Stall, r.Stall.Tenure.Lane
	if r.isHeldByMajority && (in.awaitsOwnEntry(r) || in.isEmptyFirstEntry(r)) {
		return false
	}
	if !s.Unlogged || r.failsBeforeCommit() {
		return true // an entry that no majority has accepted cannot have committed
	}
	r.Assumes = "the program logs every entry that it commits"
	return r.Point() != nil && l.Shows(raftdiag.Applied) == 0 && in.showsClientFailure(l, s.From, s.To)
}

// awaitsOwnEntry reports whether a stall may consist of entries from earlier terms only. A Raft whose leaders append no
// empty entry commits those with its next proposal.
func (in *input) awaitsOwnEntry(r *result) bool {
	own := in.t.OwnTerm(r.Stall.Tenure)
	hasOwnEntry := own != 0 && own <= r.Stall.Last
	return r.Point() == nil && !hasOwnEntry && r.Stall.Tenure.Lane.Prints(timeline.Out, raftdiag.MsgHeartbeat) == 0
}

// isEmptyFirstEntry reports whether a stall ends at a new leader's empty entry, whose commit the program may not log.
func (in *input) isEmptyFirstEntry(r *result) bool {
	s, l := r.Stall, r.Stall.Tenure.Lane
	if s.Last != in.t.OwnTerm(s.Tenure) || l.SamplesCommit() || l.Shows(raftdiag.Proposed) == 0 {
		return false
	}
	proposal, _ := l.Last(raftdiag.Proposing, s.To)
	return termAt(proposal) < s.Tenure.Term && l.Count(raftdiag.Sent, s.Tenure.Begin, s.From) <= len(r.Followers)
}

// findOrphanStalls judges the stuck entries of leaders whose logs are missing.
func (in *input) findOrphanStalls() (results []*result) {
	for _, s := range in.t.Orphans(in.pat) {
		results = append(results, in.judgeStall(&s))
	}
	return results
}

// judgeStall returns the result of a stall, confirmed if the gates show where its entry stopped.
func (in *input) judgeStall(s *timeline.Stall) *result {
	r, ruling, proof := in.followEntry(s)
	if ruling.point != nil {
		r.Confirm(ruling.point, proof)
		r.Gate = ruling.gate
	} else if l := s.Tenure.Lane; l != nil && s.Open && !in.pat.Complete {
		// Ready blocks follow each other at any speed: only timestamps or heartbeats measure the wait.
		r.IsTentative = r.From.Time == nil && l.Prints(timeline.Out, raftdiag.MsgHeartbeat) == 0
	}
	return r
}

// followEntry follows the stuck entry through the gates. If they show where it stopped, the
// caller has to confirm or suspect that point with the proof; all else is in the result.
func (in *input) followEntry(s *timeline.Stall) (r *result, ruling gateRuling, proof []raftdiag.Quote) {
	c := &stalledEntry{in: in, s: s, ownAt: in.t.OwnTerm(s.Tenure)}
	var note *raftdiag.Note
	if c.ownAt > s.Index && c.ownAt <= s.Last {
		if c.isHeldByMajority(s.Index) {
			note = c.noteOldTerm()
		}
		s.Index = c.ownAt // Raft requires entries of earlier terms to wait for it
	}
	c.voters = in.t.VotersOf(s.Tenure.Lane, s.To)
	voters := c.voters.All()
	c.places = make([]timeline.Place, 0, len(voters))
	for _, n := range voters {
		c.places = append(c.places, in.t.Place(s, n, in.pat))
	}
	r = c.newResult()
	r.Note, ruling = note, c.findGate()
	c.explain(r, ruling)
	if ruling.point != nil {
		proof = c.quoteProof(r, ruling)
	}
	r.isHeldByMajority = c.vote(timeline.Matched) == quorum.VoteWon
	r.majorityMatch = c.majorityMatch()
	for _, p := range ruling.because {
		r.Assumes = cmp.Or(r.Assumes, p.Marks[p.Stop].Assumes)
	}
	return r, ruling, proof
}

// majorityMatch returns the highest index that a majority is known to match.
func (c *stalledEntry) majorityMatch() (most raftdiag.Index) {
	for _, candidate := range c.places {
		votes := map[raftdiag.NodeID]bool{}
		for _, p := range c.places {
			votes[p.Node] = p.Leader || p.Match >= candidate.Match
		}
		if !candidate.Leader && c.voters.Vote(votes) == quorum.VoteWon {
			most = max(most, candidate.Match)
		}
	}
	return most
}

// isHeldByMajority reports whether a majority matches the entry.
func (c *stalledEntry) isHeldByMajority(i raftdiag.Index) bool {
	s := *c.s
	s.Index = i
	voters := c.in.t.VotersOf(s.Tenure.Lane, s.To)
	votes := map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		p := c.in.t.Place(&s, n, c.in.pat)
		votes[n] = p.Marks[timeline.Matched].Answer == timeline.Yes
	}
	return voters.Vote(votes) == quorum.VoteWon
}

func (c *stalledEntry) noteOldTerm() *raftdiag.Note {
	return &raftdiag.Note{
		Name: "old-term-entries",
		Summary: fmt.Sprintf("a majority has entry %d, which is from before leader %s's term %d; "+
			"Raft requires it to wait for entry %d of the leader's own term",
			c.s.Index, c.s.Tenure.Leader, c.s.Tenure.Term, c.ownAt),
		Evidence: c.in.quote(timeline.Proof{Lane: c.s.Tenure.Lane, I: c.s.From}, "the leader's log extends past it"),
	}
}

// vote reports whether a quorum passed gate g. A voter that stopped there or earlier votes no, and one whose progress is
// unknown does not vote.
func (c *stalledEntry) vote(g timeline.Gate) quorum.VoteResult {
	votes := map[raftdiag.NodeID]bool{}
	for _, p := range c.places {
		switch c.answer(&p, g) {
		case timeline.Yes:
			votes[p.Node] = true
		case timeline.No:
			votes[p.Node] = false
		}
	}
	return c.voters.Vote(votes)
}

// answer returns the voter's mark at a gate; a voter that was stopped before it does
// not pass it, and one that is down passes none.
func (c *stalledEntry) answer(p *timeline.Place, g timeline.Gate) timeline.Answer {
	if p.Down.OK() && p.Stop != timeline.Committed {
		return timeline.No
	}
	if p.Marks[g].Answer == timeline.Yes {
		return timeline.Yes
	}
	for h := timeline.Sent; h <= g; h++ {
		if p.Marks[h].Answer == timeline.No {
			return timeline.No
		}
	}
	return timeline.CannotSay
}

// stoppedAt returns the followers that are known to have stopped at gate g.
func (c *stalledEntry) stoppedAt(g timeline.Gate) []*timeline.Place {
	var out []*timeline.Place
	for i := range c.places {
		p := &c.places[i]
		if p.Stop == g && p.Marks[g].Answer == timeline.No && !p.Leader {
			out = append(out, p)
		}
	}
	return out
}

// downVoters returns the voters that are down, with proof.
func (c *stalledEntry) downVoters() []*timeline.Place {
	var out []*timeline.Place
	for i := range c.places {
		if p := &c.places[i]; p.Down.OK() && p.Stop != timeline.Committed {
			out = append(out, p)
		}
	}
	return out
}

// ghostVoters returns the voters that never appear, provided that every voter with a log has the entry.
func (c *stalledEntry) ghostVoters() []*timeline.Place {
	if c.voters.From != "config" {
		return nil
	}
	var out []*timeline.Place
	others := 0
	for i := range c.places {
		p := &c.places[i]
		switch {
		case p.Lane != nil && p.Marks[timeline.Matched].Answer == timeline.Yes:
			if !p.Leader {
				others++
			}
		case p.Lane != nil:
			return nil
		case c.in.t.EverHeard(p.Node):
			return nil
		default:
			out = append(out, p)
		}
	}
	if others == 0 {
		return nil
	}
	return out
}

// lacksQuorumWithout reports whether no quorum can form without the given voters.
func (c *stalledEntry) lacksQuorumWithout(without []*timeline.Place) bool {
	votes := map[raftdiag.NodeID]bool{}
	for _, n := range c.voters.All() {
		votes[n] = true
	}
	for _, p := range without {
		votes[p.Node] = false
	}
	return len(without) > 0 && c.voters.Vote(votes) == quorum.VoteLost
}

// A gateRuling is the gate at which an entry lost its quorum, or the range of gates at which it may have.
type gateRuling struct {
	point   *catalogue.Hypothesis // nil if unknown
	gate    timeline.Gate
	from    timeline.Gate // from and to bound an unknown point
	to      timeline.Gate
	why     string
	because []*timeline.Place
}

// findGate finds the first gate at which the vote is lost.
func (c *stalledEntry) findGate() gateRuling {
	if c.s.Tenure.Lane == nil && !c.voters.Printed() {
		return gateRuling{from: timeline.Received, to: timeline.Committed,
			why: fmt.Sprintf("node %s's log was not provided, and the voters are not logged", c.s.Tenure.Leader)}
	}
	if c.s.Tenure.Lane == nil && !c.s.Open {
		return gateRuling{from: timeline.Received, to: timeline.Committed, why: fmt.Sprintf("node %s's log was not provided", c.s.Tenure.Leader)}
	}
	if gone := c.downVoters(); c.lacksQuorumWithout(gone) {
		return gateRuling{point: catalogue.NoQuorum, gate: timeline.Matched, because: gone,
			why: fmt.Sprintf("%s %s down, so no quorum can form", phrase.NodeIDs(nodesOf(gone)), phrase.Plural(len(gone), "is", "are"))}
	}
	if ghosts := c.ghostVoters(); c.lacksQuorumWithout(ghosts) {
		return gateRuling{point: catalogue.NoQuorum, gate: timeline.Matched, because: ghosts,
			why: fmt.Sprintf("the configuration includes %s, which never %s",
				phrase.NodeIDs(nodesOf(ghosts)), phrase.Plural(len(ghosts), "appears", "appear"))}
	}
	pending := timeline.NumGates
	for g := timeline.Sent; g <= timeline.Matched; g++ {
		v := c.vote(g)
		switch {
		case v == quorum.VotePending && pending == timeline.NumGates:
			pending = g
		case v == quorum.VoteLost && pending < g:
			return gateRuling{from: pending, to: g, why: c.pendingWhy(pending)}
		case v == quorum.VoteLost:
			if g == timeline.Matched && !c.voters.Printed() && c.someFollowerMatches() {
				return gateRuling{from: g, to: timeline.Committed, why: "the voters are not logged, and some Progress rows may belong to learners"}
			}
			if refused := c.refusingVoters(); len(refused) > 0 && g == timeline.Received && !c.lacksQuorumWithout(c.stoppedExcept(g, refused)) {
				return gateRuling{from: g, to: timeline.Matched,
					why: fmt.Sprintf("%s %s connections; to find out whether %s down or unreachable, check %s own log",
						phrase.NodeIDs(nodesOf(refused)), phrase.Plural(len(refused), "refuses", "refuse"),
						phrase.Plural(len(refused), "it is", "they are"), phrase.Plural(len(refused), "its", "their"))}
			}
			if g == timeline.Matched && !c.hadTimeToStep() && !c.waitsForStorage() {
				return gateRuling{from: g, to: timeline.Committed,
					why: "responses that cover the entry arrived, but the log does not show whether the leader had time to process them"}
			}
			return gateRuling{point: catalogue.PointAt(g), gate: g, because: c.stoppedAt(g)}
		}
	}
	if pending < timeline.NumGates {
		return gateRuling{from: pending, to: timeline.Committed, why: c.pendingWhy(pending)}
	}
	// A majority matches.
	switch {
	case c.voters.From == "seen" && !c.s.Tenure.Lane.BeginsWithBoot(),
		c.voters.From != "config" && !c.everyoneMatches() && !c.areInitialVoters():
		return gateRuling{from: timeline.Matched, to: timeline.Committed,
			why: "the voters are not logged, and some Progress rows may belong to learners"}
	case c.hasUnprintedConfig():
		return gateRuling{from: timeline.Matched, to: timeline.Committed,
			why: "a configuration change is committed, but no log shows the new configuration"}
	case c.ownAt == 0 || c.ownAt > c.s.Last:
		return gateRuling{from: timeline.Committed, to: timeline.Committed,
			why: fmt.Sprintf("the logs do not show whether entry %d is from the leader's own term %d, "+
				"and entries from an earlier term are expected to wait", c.s.Index, c.s.Tenure.Term)}
	case !c.s.Open && c.isCommitLate():
	case !c.hadTimeToCommit():
		return gateRuling{from: timeline.Committed, to: timeline.Committed,
			why: "the leader's log does not show its commit index long enough after a majority acknowledged the entry"}
	case !c.s.Open:
		return gateRuling{from: timeline.Received, to: timeline.Committed,
			why: "the entry eventually committed, and the logs do not show where it was delayed"}
	}
	return gateRuling{point: catalogue.NoCommitAdvance, gate: timeline.Committed}
}

// hasUnprintedConfig reports whether the configuration changed and no log shows the new voters.
func (c *stalledEntry) hasUnprintedConfig() bool {
	if c.s.Tenure.Lane == nil {
		return false
	}
	_, ok := c.in.t.Unprinted(c.voters, c.s.Tenure.Lane, c.s.To)
	return ok
}

// hadTimeToCommit reports whether the leader's loop kept running for the length of the patience after a majority matched. A
// receipt is logged before Raft processes it, so it proves nothing if the loop is blocked.
func (c *stalledEntry) hadTimeToCommit() bool {
	l := c.s.Tenure.Lane
	if l == nil || c.in.pat.Complete {
		return l != nil
	}
	at, ok := c.majorityAt()
	if !ok || l.Count(raftdiag.Slow, c.s.From, c.s.To) >= c.in.pat.Rounds {
		return false // incoming messages queue behind slow operations
	}
	row, ok := l.LoopRow(at, c.s.To)
	return ok && l.Passed(c.in.pat, 1, at, row.I+1)
}

// hadTimeToStep reports whether the quorum is lost even without the voters whose acknowledgements the leader may not have
// processed yet. An acknowledgement counts as processed once the loop has run for the length of the patience after it.
// Rejections, and responses that do not cover the entry, need no such wait.
func (c *stalledEntry) hadTimeToStep() bool {
	l := c.s.Tenure.Lane
	if l == nil || c.in.pat.Complete || !c.s.Open {
		return true
	}
	var early []*timeline.Place
	slow := l.Count(raftdiag.Slow, c.s.From, c.s.To) >= c.in.pat.Rounds // incoming messages queue up
	for _, p := range c.stoppedAt(timeline.Matched) {
		at, ok := c.firstAccept(p)
		if !ok {
			continue
		}
		if row, ok := l.LoopRow(at, c.s.To); slow || !ok || !l.Passed(c.in.pat, 1, at, row.I+1) {
			early = append(early, p)
		}
	}
	return len(early) == 0 || c.lacksQuorumWithout(c.stoppedExcept(timeline.Matched, early))
}

// waitsForStorage reports whether acknowledgements queue behind the leader's writes: it repeatedly reports slow storage
// during the stall, and its loop runs for the length of the patience after each of them.
func (c *stalledEntry) waitsForStorage() bool {
	l := c.s.Tenure.Lane
	if l == nil || c.slowLoopCause() != "slow-disk" {
		return false
	}
	for _, p := range c.stoppedAt(timeline.Matched) {
		at, ok := c.firstAccept(p)
		if row, turned := l.LoopRow(at, c.s.To); ok && (!turned || !l.Passed(c.in.pat, 1, at, row.I+1)) {
			return false
		}
	}
	return true
}

// slowLoopCause returns the name of the cause if the leader repeatedly reports slow operations during the stall, or "".
func (c *stalledEntry) slowLoopCause() string {
	l := c.s.Tenure.Lane
	if l == nil {
		return ""
	}
	disk, other := 0, 0
	for _, q := range l.All(raftdiag.Slow, c.s.From, c.s.To) {
		if isAboutStorage(q.Event().Text) {
			disk++
		} else {
			other++
		}
	}
	switch {
	case disk >= c.in.pat.Rounds:
		return "slow-disk"
	case disk+other >= c.in.pat.Rounds:
		return "overloaded"
	}
	return ""
}

// firstAccept returns the position at which the leader first received the voter's acknowledgement of the entry.
func (c *stalledEntry) firstAccept(p *timeline.Place) (int, bool) {
	l := c.s.Tenure.Lane
	for _, i := range l.Receives(timeline.Channel{From: p.Node, To: c.s.Tenure.Leader, Type: raftdiag.MsgAppResp}) {
		e := l.Event(int(i))
		isDuringStall := int(i) > c.s.From && int(i) < c.s.To
		coversEntry := !e.Reject && e.Has(raftdiag.HasIndex) && e.Index >= c.s.Index
		isFromOtherTerm := e.Has(raftdiag.HasTerm) && e.Message.Term != c.s.Tenure.Term
		if isDuringStall && coversEntry && !isFromOtherTerm {
			return int(i), true
		}
	}
	return 0, false
}

// isCommitLate reports whether a majority matched long before the entry finally committed.
func (c *stalledEntry) isCommitLate() bool {
	at, ok := c.majorityAt()
	if c.s.Tenure.Lane.Count(raftdiag.Slow, c.s.From, c.s.To) >= c.in.pat.Rounds {
		return false // a slow disk makes commits late
	}
	return ok && c.s.Tenure.Lane.Passed(c.in.pat, 3, at, c.s.To)
}

// majorityAt returns the first position in the leader's lane at which a majority is known to match.
func (c *stalledEntry) majorityAt() (int, bool) {
	var places []int
	for _, p := range c.places {
		if p.MatchAt >= 0 {
			places = append(places, p.MatchAt)
		}
	}
	slices.Sort(places)
	for _, at := range places {
		votes := map[raftdiag.NodeID]bool{}
		for _, p := range c.places {
			votes[p.Node] = p.MatchAt >= 0 && p.MatchAt <= at
		}
		if c.voters.Vote(votes) == quorum.VoteWon {
			return at, true
		}
	}
	return 0, false
}

// refusingVoters returns the voters that refuse connections and have no log. They may be down or just unreachable.
func (c *stalledEntry) refusingVoters() []*timeline.Place {
	var out []*timeline.Place
	for i := range c.places {
		if p := &c.places[i]; p.Refused && !p.Down.OK() {
			out = append(out, p)
		}
	}
	return out
}

// stoppedExcept returns the voters that do not pass gate g, other than those in except.
func (c *stalledEntry) stoppedExcept(g timeline.Gate, except []*timeline.Place) []*timeline.Place {
	var out []*timeline.Place
	for i := range c.places {
		if p := &c.places[i]; !slices.Contains(except, p) && c.answer(p, g) == timeline.No {
			out = append(out, p)
		}
	}
	return out
}

func (c *stalledEntry) someFollowerMatches() bool {
	return slices.ContainsFunc(c.places, func(p timeline.Place) bool { return !p.Leader && p.Marks[timeline.Matched].Answer == timeline.Yes })
}

// areInitialVoters reports whether the voters come from a campaign in a log that begins at boot, and no other node appears.
// None of them can then be a learner.
func (c *stalledEntry) areInitialVoters() bool {
	l := c.s.Tenure.Lane
	isFromBoot := l != nil && l.BeginsWithBoot()
	hasAskedAll := c.voters.From == "campaign" && slices.Equal(c.voters.All(), c.in.t.Nodes)
	return isFromBoot && hasAskedAll && l.Shows(raftdiag.ProgressRow) == 0
}

func (c *stalledEntry) everyoneMatches() bool {
	return !slices.ContainsFunc(c.places, func(p timeline.Place) bool { return !p.Leader && p.Marks[timeline.Matched].Answer != timeline.Yes })
}

func (c *stalledEntry) pendingWhy(g timeline.Gate) string {
	for _, p := range c.places {
		if m := p.Marks[g]; c.answer(&p, g) == timeline.CannotSay && m.Why != "" {
			return m.Why
		}
	}
	return "the logs do not show it"
}

func nodesOf(places []*timeline.Place) []raftdiag.NodeID {
	var out []raftdiag.NodeID
	for _, p := range places {
		out = append(out, p.Node)
	}
	return out
}

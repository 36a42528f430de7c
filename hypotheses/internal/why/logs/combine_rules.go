package logs

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// The general rules and edits of gateSteps. Those for impossible states are in combine_states.go.

// replaceBlockedStalls drops the stalls that the frozen loop r caused. It drops r instead if an entry of the same term got
// stuck for another reason.
func replaceBlockedStalls(c *combiner, r *result) bool {
	f := r.Freeze
	isBlocked := func(o *result) bool {
		// If the freeze also delayed the leader's rows, one term may appear as two tenures.
		isSameLeadership := o.Stall != nil && o.Stall.Tenure.Lane == f.Tenure.Lane && o.Stall.Tenure.Term == f.Tenure.Term
		lacksVoters := len(o.Causes) > 0 && o.Causes[0].Name == causes.DeadVoters
		return isSameLeadership && f.Covers(o.Stall.From) && !lacksVoters
	}

	if slices.ContainsFunc(c.results, func(o *result) bool { return o.IsStuck && o.term() == f.Tenure.Term && !isBlocked(o) }) {
		return false
	}

	c.results = slices.DeleteFunc(c.results, isBlocked)
	return true
}

// findStuck returns the first result that left entries stuck in one of the terms, or nil.
func (c *combiner) findStuck(terms ...raftdiag.Term) *result {
	for _, r := range c.results {
		if r.IsStuck && slices.Contains(terms, r.term()) {
			return r
		}
	}
	return nil
}

// extendStallToVacancy adds to the last leader's stall which nodes were then left without a leader.
func extendStallToVacancy(c *combiner) {
	who := c.in.leaderlessNodes()
	if len(who) == 0 {
		return
	}

	r := c.findStuck(c.in.lastLeaderTerm())
	if r == nil {
		return
	}
	hasLeader := slices.ContainsFunc(c.timeline.Lanes, func(l *timeline.Lane) bool {
		_, leads := l.LeadsAtEnd()
		return leads
	})
	if r.State == check.Down && !hasLeader {
		r.To = check.Moment{} // the outage outlasts the leader's term
	}
	r.Says += fmt.Sprintf("; then %s %s left without a leader", phrase.NodeIDs(who), phrase.Plural(len(who), "is", "are"))
}

// unlessLeaderWasStuck drops elections that follow from a stuck entry.
func unlessLeaderWasStuck(c *combiner, r *result) bool {
	return c.findStuck(r.LeaderTerms...) == nil
}

// passOnStalls gives the later checks the stalls that are kept.
func passOnStalls(c *combiner) {
	for _, r := range c.results {
		if r.Stall != nil {
			c.in.stalls = append(c.in.stalls, r.Stall)
		}
	}
}

// extendStallToLaterTerms keeps the last stuck entry from ending with its leader's term. A stall lasts until the commit index
// moves past it, unless a later leader replicates and has nothing to commit, or a missing log may have the commit.
func extendStallToLaterTerms(c *combiner) {
	for _, r := range slices.Backward(c.results) {
		if !r.IsStuck || r.State != check.Down {
			continue
		}
		if r.Stall != nil && c.timeline.CommitUnderLaterLeader(r.Stall).OK() || c.in.findCommitAfter(r) != nil || c.in.isPassedLater(r) {
			return
		}

		later := generic.Filter(c.timeline.Tenures(), func(ten *timeline.Tenure) bool { return ten.Term > r.term() })
		hasLastLeader := len(later) > 0 && later[len(later)-1].Term == c.in.lastLeaderTerm()
		isUnaccepted := hasLastLeader && !slices.ContainsFunc(later, (*timeline.Tenure).IsAccepted)
		if isUnaccepted || r.Stall != nil && c.in.seesAllVoters() && !(hasLastLeader && c.in.isIdle(later[len(later)-1])) {
			r.To = check.Moment{}
		}
		return
	}
}

// isPassedLater reports whether the logs end as a later leader gets a majority's acknowledgements for a stuck entry, so that no
// append shows whether it commits.
func (in *input) isPassedLater(r *result) bool {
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

// unlessLeaderlessAlready drops a leaderless period if an earlier check has found an ongoing one with the cause no-tick.
func unlessLeaderlessAlready(c *combiner, _ *result) bool {
	return !slices.ContainsFunc(c.earlier, func(o *result) bool {
		return o.Point() == catalogue.NoLeader && o.IsOngoing() && len(o.Causes) > 0 && o.Causes[len(o.Causes)-1].Name == causes.NoTick
	})
}

// replaceIncidentalStalls drops the stalls under flapping leaders if they have three or more different failure points, if
// they have two while writes still commit, or if most of those leaders commit.
// Each stall then only shows how far its entry had got when the term ended.
func replaceIncidentalStalls(c *combiner, r *result) bool {
	isUnder := func(o *result) bool { return o.Stall != nil && slices.Contains(r.LeaderTerms, o.term()) }

	// Earlier leaders may have committed, but the last ones have not. Their elections are a consequence, unless the voters were
	// in a later term before the append arrived.
	isStuck := func(o *result) bool {
		followsElection := len(o.Causes) > 0 && o.Causes[0].Name == causes.TermMismatch
		return isUnder(o) && o.IsStuck && !followsElection && c.in.findCommitAfter(o) == nil
	}
	stalls := generic.Filter(c.results, isUnder)
	last := generic.Filter(stalls, isStuck)
	if len(last) >= manyRounds {
		stalls = last
	}

	points := map[*catalogue.Hypothesis]bool{}
	for _, o := range stalls {
		points[o.Point()] = true
	}

	delete(points, nil)
	if len(points) >= 3 || r.State == check.Delayed && len(last) < manyRounds && (len(points) == 2 || 2*len(stalls) < len(r.LeaderTerms)) {
		c.results = slices.DeleteFunc(c.results, isUnder)
	}
	return true
}

// replaceUnloggedCommits drops the stalls that follow a leader's ongoing apply stall and may only lack a commit line. A
// program that logs commits entry by entry does so as it applies them, so those lines stop too.
func replaceUnloggedCommits(c *combiner, r *result) bool {
	c.results = slices.DeleteFunc(c.results, func(o *result) bool {
		followsApplyStall := o.Stall != nil && o.At.Lane == r.At.Lane && o.At.I >= r.At.I
		if !followsApplyStall || !r.IsOngoing() || o.failsBeforeCommit() {
			return false
		}
		return !o.At.Lane.SamplesCommit()
	})
	return true
}

// unlessStallExplainsTimeouts drops an apply stall of a node that logs no applies, if its clients wait for a stalled entry.
func unlessStallExplainsTimeouts(c *combiner, r *result) bool {
	return r.Assumes == "" || unlessEntryIsStalled(c, r)
}

// joinAlike merges an ongoing result into another ongoing result of the same step that has the same first cause.
func joinAlike(c *combiner, r *result) bool {
	for i, o := range c.results {
		if slices.Contains(c.earlier, o) || !o.IsOngoing() || !r.IsOngoing() || o.Causes[0].Name != r.Causes[0].Name {
			continue
		}
		if o.Point() == nil && r.Point() != nil {
			o, r, c.results[i] = r, o, r
		}
		to := &o.Causes[0]
		from := &r.Causes[0]
		to.Nodes = append(to.Nodes, generic.Filter(from.Nodes, func(n string) bool { return !slices.Contains(to.Nodes, n) })...)
		to.Summary += "; " + from.Summary
		to.Evidence = check.AddQuotes(to.Evidence, from.Evidence[:min(len(from.Evidence), 1)]...)
		return false
	}
	return true
}

// unlessOngoing drops a result if an earlier one blocks writes until the end of the logs.
func unlessOngoing(c *combiner, _ *result) bool {
	return !slices.ContainsFunc(c.earlier, func(o *result) bool { return o.State != check.Impaired && o.IsOngoing() })
}

// unlessClientsSearchLeader drops a follower's rejections while another fault blocks writes: clients that time out try other
// nodes.
func unlessClientsSearchLeader(c *combiner, r *result) bool {
	return r.Causes[0].Name != causes.NotLeader || unlessOngoing(c, r)
}

// unlessProposalsAreExplained drops a result if an earlier one blocks writes in its term, or until the end of the logs.
func unlessProposalsAreExplained(c *combiner, r *result) bool {
	return unlessOngoing(c, r) && !slices.ContainsFunc(c.earlier, func(o *result) bool {
		return o.State != check.Impaired && o.term() == r.term()
	})
}

// unlessApplyStalls drops a commit lag if an apply stall names one of its nodes: programs log a commit where they apply it.
func unlessApplyStalls(c *combiner, r *result) bool {
	return !slices.ContainsFunc(c.earlier, func(o *result) bool {
		return o.MemberPoint == catalogue.ApplyStalled.Name && o.IsOngoing() && slices.ContainsFunc(o.Causes[0].Nodes, func(n string) bool {
			return slices.Contains(r.Causes[0].Nodes, n)
		})
	})
}

// unlessQuorumIsDown drops a result if lines prove that too many voters are down, which is more specific.
func unlessQuorumIsDown(c *combiner, _ *result) bool {
	return len(quorumDown.Run(c.in)) == 0
}

// dropInjectedFaults drops faults that a Go test may have injected. If the test passed, only ongoing bugs remain, and none in
// the statements, whose breaches are reported instead. If it failed with an ongoing fault, the injectable faults that do not explain
// the failure are dropped.
func dropInjectedFaults(c *combiner) {
	if c.in.owed.Failure() != nil { // it knows which nodes were connected, and the decision asks it
		return
	}

	hasPassed := c.in.test == raftdiag.TestPassed
	if !hasPassed && (c.in.test != raftdiag.TestFailed || !slices.ContainsFunc(c.results, (*result).IsOngoing)) {
		return
	}

	before, isStated := len(c.results), slices.ContainsFunc(c.timeline.Lanes, (*timeline.Lane).HasLooseLines)
	isLocated := slices.ContainsFunc(c.results, func(r *result) bool { return r.IsOngoing() && r.Point() != nil })
	c.results = slices.DeleteFunc(c.results, func(r *result) bool {
		isInjected := r.Point() != catalogue.NoResponse && r.Point() != catalogue.NoCommitAdvance // those are a running node's own steps
		if len(r.Causes) > 0 {
			isInjected = causes.Has(r.Causes[0].Name, causes.IsInjectable)
		}
		if hasPassed {
			return isInjected || !r.IsOngoing() || isStated
		}
		isSideIssue := r.State == check.Impaired && isLocated
		return isInjected && (!r.IsOngoing() || isSideIssue)
	})

	if n := before - len(c.results); n > 0 {
		c.notes = append(c.notes, answer.NoteInjected(n))
	}
}

// keepAsHint turns needless elections into a note. If they deposed a third of an earlier result's leaders, they are its first cause.
func keepAsHint(c *combiner, r *result) bool {
	hint := r.Causes[0]
	c.notes = append(c.notes, raftdiag.Note{Name: hint.Name, Summary: hint.Summary, Evidence: hint.Evidence})
	for _, o := range c.earlier {
		deposed := generic.Filter(o.LeaderTerms, func(t raftdiag.Term) bool { return slices.Contains(r.LeaderTerms, t) })
		if o.Point() == catalogue.NoLeader && len(deposed) > 1 && 3*len(deposed) >= len(o.LeaderTerms) {
			o.Causes = slices.Insert(o.Causes, 0, hint)
		}
	}
	return false
}

// fileUnderAbsenceOrLeader explains lost forwards by the absence of their sender. Otherwise it adds them as a cause to an
// earlier result about their leader: a fault that stops the leader's appends or its loop also stops incoming proposals.
func fileUnderAbsenceOrLeader(c *combiner, r *result) bool {
	isOfLeader := func(o *result) bool {
		return o.State != check.Impaired && o.Leader != nil && *o.Leader == *r.Leader
	}
	isOfLink := func(o *result) bool { return isOfLeader(o) && o.Point() != catalogue.NoCommitAdvance }
	if !slices.ContainsFunc(c.earlier, isOfLink) && c.in.explainByAbsence(r) {
		return true
	}

	for _, o := range c.earlier {
		if isOfLeader(o) {
			o.Causes = check.AppendNewCauses(o.Causes, r.Causes[0])
			return false
		}
	}
	return true
}

// unlessEntryIsStalled drops a result if a stuck or still waiting entry is already reported.
func unlessEntryIsStalled(c *combiner, _ *result) bool {
	return !slices.ContainsFunc(c.results, func(o *result) bool { return o.Stall != nil && (o.IsStuck || o.IsOngoing()) })
}

// unlessNodeIsNamed drops a result whose node already appears in a cause of its incident, or in an impossible state.
func unlessNodeIsNamed(c *combiner, r *result) bool {
	return !isNamedIn(c.states, r) && !isNamedIn(c.results, r)
}

// unlessCauseNamesNode is unlessNodeIsNamed without the impossible states.
func unlessCauseNamesNode(c *combiner, r *result) bool { return !isNamedIn(c.earlier, r) }

// isNamedIn reports whether one of some results of r's incident names its node.
func isNamedIn(results []*result, r *result) bool {
	return slices.ContainsFunc(results, func(o *result) bool { return namesNode(o, r.Node) && !isOverBefore(o, r) })
}

// isOverBefore reports whether o belongs to an earlier incident than r, and so does not explain it. Without times it may.
func isOverBefore(o, r *result) bool {
	if o.Violation != nil || o.To.Time == nil || r.From.Time == nil || !r.At.OK() {
		return false
	}

	// The clocks of two logs may differ, so o's end is taken from r's own log: there, its entry commits.
	end := phrase.ParseTime(o.To.Time)
	if l := r.At.Lane; o.To.Line == nil || o.To.Line.Source != r.At.Position().Source {
		if o.Stall == nil {
			return false
		}
		commit := l.Reaches(l.CommitAt, o.Stall.Index)
		if !commit.OK() || commit.Time() == raftdiag.NoStamp {
			return false
		}
		end = commit.Time().Time()
	}
	return phrase.ParseTime(r.From.Time).Sub(end) > answer.Aftermath
}

// namesNode reports whether n appears in r's violation or, if r has none, in one of its causes.
func namesNode(r *result, n raftdiag.NodeID) bool {
	if r.Violation != nil {
		return slices.Contains(r.Violation.Nodes, n.String())
	}
	return slices.ContainsFunc(r.Causes, func(x raftdiag.Cause) bool { return slices.Contains(x.Nodes, n.String()) })
}

// unlessBlamed drops a result whose node was named before noteBlamedNodes. Unlike unlessNodeIsNamed, it lets later checks report several
// faults of one node.
func unlessBlamed(c *combiner, r *result) bool { return !isNamedIn(c.blaming, r) }

// unlessStallMatchesNode drops H4 for a member if an ongoing stall shows that the leader matches it at the stuck entry. A leader
// that has lost that entry keeps sending snapshots, although it counts the member's responses.
func unlessStallMatchesNode(c *combiner, r *result) bool {
	isMatched := func(p raftdiag.Place) bool { return p.Node == r.Node.String() && p.Status == "passed" }
	matchesNode := func(o *result) bool {
		return o.Point() == catalogue.NoCommitAdvance && o.IsOngoing() && slices.ContainsFunc(o.Followers, isMatched)
	}
	return r.MemberPoint != catalogue.NoQuorum.Name || !slices.ContainsFunc(c.results, matchesNode)
}

// noteBlamedNodes records for unlessBlamed the results and impossible states so far.
func noteBlamedNodes(c *combiner) { c.blaming = slices.Concat(c.results, c.states) }

// unlessWritesWereBlocked drops a result if writes may have been blocked in its incident or after it. One that outlasts a stall
// whose entry has committed is a fault of its own.
func unlessWritesWereBlocked(c *combiner, r *result) bool {
	return !slices.ContainsFunc(c.earlier, func(o *result) bool {
		return o.State != check.Impaired && !isOverBefore(o, r) && !c.outlasts(r, o)
	})
}

// outlasts reports whether r lasts to the end of its log, and that goes on for an election timeout after the entry of o has committed.
func (c *combiner) outlasts(r, o *result) bool {
	if !r.IsOngoing() || !r.At.OK() || o.Stall == nil || o.IsOngoing() {
		return false
	}
	l := r.At.Lane
	commit := l.Reaches(l.CommitAt, o.Stall.Index)
	return commit.OK() && l.Overdue(c.in.patience, commit.I, l.End().I)
}

// unlessFaultExplainsIt drops a lost quorum if one is already confirmed, or if another confirmed failure has no end time.
func unlessFaultExplainsIt(c *combiner, _ *result) bool {
	return !slices.ContainsFunc(c.results, func(o *result) bool {
		return o.Point() == catalogue.NoQuorum || o.Point() != nil && o.To.Time == nil
	})
}

// lowerInferredPoints turns a failure point into a suspect if all its lines rest on inferred fields.
func lowerInferredPoints(c *combiner) {
	for _, r := range c.results {
		if r.Point() != nil && !slices.ContainsFunc(r.Finding(r.Point()).Proof, func(q raftdiag.Quote) bool { return !c.in.isInferred(q) }) {
			r.Lower(askExact, "the details that these lines omit")
		}
	}
}

// noteLaterCommits attaches the line of a later commit to each result that blocked no write.
func noteLaterCommits(c *combiner) {
	for _, r := range c.results {
		if r.State == check.Impaired {
			r.Served = c.in.findCommitAfter(r)
		}
	}
}

package logs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// A logEnd is the last entry of a log, and the line that shows it.
type logEnd struct {
	term  raftdiag.Term
	index raftdiag.Index
	at    timeline.Proof
}

// isBehind reports whether a log that ends at a is less up to date than one that ends at b (Raft, section 5.4.1).
func (a logEnd) isBehind(b logEnd) bool {
	return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index)) < 0
}

// findStaleLogVotes looks for a vote for a candidate whose log is less up to date than the voter's.
func (in *input) findStaleLogVotes(l *timeline.Lane) []*result {
	if l.Adrift {
		return nil
	}

	for _, grant := range listGrants(l) {
		g := grant.Event()
		request, ok := findVoteRequest(grant)
		if !ok {
			continue
		}

		theirs, ok := in.findCandidateEnd(request, g.To)
		if !ok {
			continue
		}

		own, ok := findStoredEnd(request, grant)
		says := fmt.Sprintf("its log ends at index %d of term %d", own.index, own.term)
		if !ok {
			own, ok = in.findAcknowledgedEnd(grant, theirs.index)
			says = fmt.Sprintf("it acknowledged index %d of term %d", own.index, own.term)
		}
		if !ok || !theirs.isBehind(own) || in.mayHold(g.To, g.Term, theirs, own) {
			continue
		}

		lines := slices.Concat(in.cite(own.at, says), in.quote(request, "the candidate's log ends at index %d", theirs.index),
			in.quote(grant, "it grants the vote"))
		ends := fmt.Sprintf("index %d", theirs.index)
		if r := request.Event(); r.LogTerm > 0 {
			ends += fmt.Sprintf(" of term %d", r.LogTerm)
		}

		return one(in.newViolation(causes.StaleLogVote, true, []raftdiag.NodeID{l.Node}, grant, g.Term, check.AddQuotes(nil, lines...),
			"node %s had index %d of term %d, and in term %d voted for node %s, whose log ends at %s",
			l.Node, own.index, own.term, g.Term, g.To, ends))
	}
	return nil
}

// listGrants returns the first vote that a node grants in each term. A repeated request may be
// granted again without a look at the log.
func listGrants(l *timeline.Lane) (grants []timeline.Proof) {
	seen := map[raftdiag.Term]bool{}
	for _, p := range listSent(l, raftdiag.MsgVoteResp) {
		e := p.Event()
		isGrant := e.Has(raftdiag.HasReject|raftdiag.HasTo) && !e.Reject && e.To != l.Node
		if isGrant && !seen[e.Term] && !mayAnswerLaterTerm(p) {
			grants = append(grants, p)
			seen[e.Term] = true
		}
	}
	return grants
}

// mayAnswerLaterTerm reports whether the candidate of a grant had already asked in a later term than the grant states.
// A vote belongs to the request's term, and many handlers set the response's term before they adopt that.
func mayAnswerLaterTerm(grant timeline.Proof) bool {
	g := grant.Event()
	direction := timeline.In
	if g.Kind == raftdiag.Received {
		direction = timeline.Out
	}
	isRequest := func(c timeline.Channel) bool { return c.Type == raftdiag.MsgVote && c.From == g.To && c.To == g.From }
	return findLastBefore(grant, direction, isRequest, func(e *raftdiag.Event) bool { return e.Term > g.Term }).OK()
}

// findVoteRequest returns the voter's receipt of the request that a grant responds to.
func findVoteRequest(grant timeline.Proof) (timeline.Proof, bool) {
	g := grant.Event()
	p := findLastBefore(grant, timeline.In, func(c timeline.Channel) bool { return c.Type == raftdiag.MsgVote && c.From == g.To },
		func(e *raftdiag.Event) bool { return e.Has(raftdiag.HasTerm|raftdiag.HasIndex) && e.Term == g.Term })
	return p, p.OK()
}

type campaign struct {
	candidate raftdiag.NodeID
	term      raftdiag.Term
}

// findCampaign returns a candidate's own line for its first vote request of a term.
func (in *input) findCampaign(candidate raftdiag.NodeID, term raftdiag.Term) (timeline.Proof, bool) {
	if in.campaigns == nil {
		in.campaigns = map[campaign]timeline.Proof{}
		for _, l := range in.timeline.Lanes {
			for _, p := range slices.Backward(listSent(l, raftdiag.MsgVote)) {
				t, _ := p.Term()
				in.campaigns[campaign{l.Node, t}] = p
			}
		}
	}

	p, ok := in.campaigns[campaign{candidate, term}]
	return p, ok && !p.Lane.Adrift
}

// findCandidateEnd returns the end of the log that a vote request states. Without the last term, it takes
// the highest that the candidate's own log allows: that in which it last received entries or led.
func (in *input) findCandidateEnd(request timeline.Proof, candidate raftdiag.NodeID) (logEnd, bool) {
	r := request.Event()
	end := logEnd{r.LogTerm, r.Index, request}
	if r.LogTerm > 0 && r.Index > 0 {
		return end, true
	}

	asks, ok := in.findCampaign(candidate, r.Term)
	if !ok {
		return end, false
	}

	l := asks.Lane
	if r.Index == 0 { // an empty log, or a field that the program does not fill in
		last, _ := l.LastAt(asks.I)
		return end, last == 0 && l.BeginsWithBoot() && len(l.Incarnations) == 1
	}
	if p := findLastBefore(asks, timeline.Out, isAppendResponse, isAccept); p.OK() {
		end.term, _ = p.Term()
	}

	for _, ten := range l.Tenures() {
		if ten.Term < r.Term {
			end.term = max(end.term, ten.Term)
		}
	}
	return end, end.term > 0 && !hasAppendAbove(asks, end.term)
}

// hasAppendAbove reports whether the last append that a node received before p may come from the leader of a later term.
func hasAppendAbove(p timeline.Proof, term raftdiag.Term) bool {
	last := findLastBefore(p, timeline.In, isAppend, func(e *raftdiag.Event) bool { return !e.Has(raftdiag.HasTerm) || e.Term >= term })
	if !last.OK() {
		return !slices.ContainsFunc(p.Lane.Tenures(), func(ten *timeline.Tenure) bool { return ten.Term == term })
	}
	t, _ := last.Term()
	return t != term || findLastBefore(p, timeline.Out, isAppendResponse, func(*raftdiag.Event) bool { return true }).I < last.I
}

// mayHold reports whether the candidate's own lines show that it has entry, although its request states a lower index. The
// request's index is then logged wrongly, for example by a program that counts from 0.
func (in *input) mayHold(candidate raftdiag.NodeID, term raftdiag.Term, stated, entry logEnd) bool {
	asks, ok := in.findCampaign(candidate, term)
	if r := stated.at.Event(); !ok || r.LogTerm > 0 && r.LogTerm < entry.term {
		return false
	}
	last, _ := asks.Lane.LastAt(asks.I)
	return last >= entry.index
}

// statesLogEnd reports whether a lane's Appended events are the end of the log as Raft sees it. With a Ready loop, storage lags.
func statesLogEnd(l *timeline.Lane) bool {
	return l.Shows(raftdiag.Appended) > 0 && l.Shows(raftdiag.Ready) == 0
}

// findStoredEnd returns the end of the voter's log by its own Appended events. The vote was decided somewhere between
// the request and the grant, so it takes the least up to date end in that range.
func findStoredEnd(request, grant timeline.Proof) (least logEnd, ok bool) {
	l := grant.Lane
	before, ok := l.Last(raftdiag.Appended, request.I)
	if !ok || !statesLogEnd(l) || before.I < incarnationAt(grant).Begin {
		return least, false
	}

	for i, p := range l.All(raftdiag.Appended, before.I, grant.I) {
		e := p.Event()
		if !e.Has(raftdiag.HasLast | raftdiag.HasTerm) {
			return least, false
		}
		if end := (logEnd{e.Term, e.Last, p}); i == 0 || end.isBehind(least) {
			least = end
		}
	}
	return least, true
}

// findAcknowledgedEnd returns an entry above an index that the voter acknowledged to the leader that created it,
// if no later leader can have replaced it before the grant. It skips logs with a Ready loop: a library
// compares with its storage, and if that has lost the entry, the bug is there.
func (in *input) findAcknowledgedEnd(grant timeline.Proof, above raftdiag.Index) (logEnd, bool) {
	ack := findLastBefore(grant, timeline.Out, isAppendResponse, isAccept)
	if !ack.OK() || grant.Lane.Shows(raftdiag.Ready) > 0 {
		return logEnd{}, false
	}

	a := ack.Event()
	if term, _ := grant.Term(); a.Term >= term || a.Index <= above || hasAppendAbove(grant, a.Term) {
		return logEnd{}, false
	}

	for _, ten := range in.timeline.Tenures() {
		if ten.Term == a.Term && ten.Leader == a.To {
			own := in.timeline.OwnTerm(ten)
			return logEnd{a.Term, a.Index, ack}, own > 0 && own <= a.Index
		}
	}
	return logEnd{}, false
}

// findDoubleVotes looks for a node that grants its vote to two candidates in one term.
func (in *input) findDoubleVotes() (results []*result) {
	if in.allowsSharedTerms() {
		return nil
	}

	type ballot struct {
		voter raftdiag.NodeID
		term  raftdiag.Term
	}

	firstGrant := map[ballot]timeline.Proof{}
	for _, l := range in.timeline.Lanes {
		if l.Adrift {
			continue
		}

		for _, g := range slices.Concat(in.listBindingVotes(l, timeline.Out), in.listBindingVotes(l, timeline.In)) {
			b := ballot{g.From, g.at.Event().Term}
			first, hasVoted := firstGrant[b]
			if !hasVoted {
				firstGrant[b] = g.at
				continue
			}

			// A line that names no recipient is the candidate's own.
			if rival := cmp.Or(first.Event().To, first.Lane.Node); rival != cmp.Or(g.To, l.Node) {
				results = in.addViolation(results, in.newDoubleVote(first, rival, g))
			}
		}
	}
	return results
}

// A bindingVote is a line with a granted vote that its voter must keep.
type bindingVote struct {
	timeline.Channel
	at timeline.Proof
}

// listBindingVotes returns the votes that a lane sends, or those that it receives.
func (in *input) listBindingVotes(l *timeline.Lane, d timeline.Direction) (grants []bindingVote) {
	for _, c := range l.Channels(d) {
		isUnattributed := d == timeline.Out && (c.From != l.Node || c.To == 0)
		if c.Type != raftdiag.MsgVoteResp || c.From == 0 || isUnattributed {
			continue
		}

		positions := l.Sends(c)
		if d == timeline.In {
			positions = l.Receives(c)
		}

		for _, i := range positions {
			p := l.Proof(int(i))
			if e := p.Event(); e.Reject || !e.Has(raftdiag.HasTerm) || !e.Has(raftdiag.HasReject) {
				continue
			}

			isLost := d == timeline.Out && isLostInCrash(in.timeline, p)
			isMisaddressed := c.From == c.To && !isOfCandidate(p)
			if !isLost && !isMisaddressed && !mayAnswerLaterTerm(p) {
				grants = append(grants, bindingVote{c, p})
			}
		}
	}
	return grants
}

// isOfCandidate reports whether the writer of a vote is a candidate in its term. No other node votes for itself.
func isOfCandidate(vote timeline.Proof) bool {
	l, term := vote.Lane, vote.Event().Term
	if role, ok := l.RoleAt(vote.I); ok && role.Term == term && (role.Role == raftdiag.Candidate || role.Role == raftdiag.Leader) {
		return true
	}

	isOfTerm := func(i int32) bool { return l.Event(int(i)).Term == term }
	return slices.ContainsFunc(l.Channels(timeline.Out), func(c timeline.Channel) bool {
		return c.Type == raftdiag.MsgVote && slices.ContainsFunc(l.Sends(c), isOfTerm)
	})
}

// newDoubleVote returns the violation of a voter that grants second in the term in which it has voted for rival, at first.
func (in *input) newDoubleVote(first timeline.Proof, rival raftdiag.NodeID, second bindingVote) *result {
	voter := second.From
	term := second.at.Event().Term
	firstQuote := in.quote(first, "a vote for node %s in term %d", rival, term)
	secondQuote := in.quote(second.at, "a vote for node %s in term %d", second.To, term)

	if restart, ok := in.findRestartBetween(voter, first, second.at); ok {
		return in.newViolation(causes.DoubleVote, true, []raftdiag.NodeID{voter}, second.at, term,
			check.AddQuotes(firstQuote, slices.Concat(in.quote(restart, "it restarts"), secondQuote)...),
			"node %s lost its vote in a restart: in term %d it voted for node %s before the restart and for node %s after it",
			voter, term, rival, second.To)
	}

	return in.newViolation(causes.DoubleVote, true, []raftdiag.NodeID{voter}, second.at, term, check.AddQuotes(firstQuote, secondQuote...),
		"node %s voted for node %s and for node %s in term %d", voter, rival, second.To, term)
}

// findRestartBetween returns the line with which n restarts between a and b. Lines of other logs are compared by timestamp.
func (in *input) findRestartBetween(n raftdiag.NodeID, a, b timeline.Proof) (timeline.Proof, bool) {
	l := in.timeline.Lane(n)
	if l == nil {
		return timeline.Proof{}, false
	}

	for _, inc := range l.Incarnations[min(1, len(l.Incarnations)):] {
		start := l.Proof(inc.Begin)
		if a.Lane == l && b.Lane == l {
			if a.I < inc.Begin && inc.Begin <= b.I {
				return start, true
			}
			continue
		}
		at := l.StampNear(inc.Begin)
		if at != raftdiag.NoStamp && a.Lane.StampNear(a.I) < at && at < b.Lane.StampNear(b.I) {
			return start, true
		}
	}
	return timeline.Proof{}, false
}

// findVoteAfterOwn looks for a candidate that stores its vote for itself, and in the same term grants one to
// another. No message shows the first of these votes, so findDoubleVotes misses it.
func (in *input) findVoteAfterOwn(l *timeline.Lane) []*result {
	if l.Adrift || l.Shows(raftdiag.HardStateSaved) == 0 || l.Node == 0 || in.allowsSharedTerms() {
		return nil
	}

	for _, grant := range listGrants(l) {
		g := grant.Event()
		begin := incarnationAt(grant).Begin
		for _, p := range l.All(raftdiag.HardStateSaved, max(begin, grant.I-lookBack), grant.I) {
			if e := p.Event(); e.Term == g.Term && e.Has(raftdiag.HasVote) && e.Vote == l.Node {
				lines := check.AddQuotes(in.quote(p, "a vote for itself in term %d", g.Term), in.quote(grant, "a vote for node %s", g.To)...)
				return one(in.newViolation(causes.DoubleVote, true, []raftdiag.NodeID{l.Node}, grant, g.Term, lines,
					"node %s voted for itself and for node %s in term %d", l.Node, g.To, g.Term))
			}
		}
	}
	return nil
}

// isLostInCrash reports whether a Ready loop created a response, and its node restarted before anything shows that it was sent.
func isLostInCrash(t *timeline.Timeline, p timeline.Proof) bool {
	l := p.Lane
	restartsLater := p.I < l.Incarnations[len(l.Incarnations)-1].Begin
	return l.Shows(raftdiag.Ready) > 0 && restartsLater && !t.HasLeft(p)
}

package rules

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Several rules fit most symptoms. One is named as the cause only if all of these premises hold:
//
//  1. The node was given right inputs: findWrongInput.
//  2. The node worked on past that step: findHang, findBacklog.
//  3. It still holds, and no line refutes it: refutes.
//  4. Its values are logged, and the pairing is certain: hasLoggedValues, hasCertainPairs.
//  5. It precedes the symptom, and reaches it: isUnrelated.
//  6. The program's own error comes first: followsCrash, blamesFailingHandler.
//  7. The step fits the evidence: fitStep.

// A Claim is a possible cause. Its Rule is nil if it blames no code, such as a full disk or a lost connection.
type Claim struct {
	Rule *Rule
	*Finding

	isOfOtherJudge bool // which has compared other fields than the rule would
}

// test returns what the claim's rule declares.
func (c *Claim) test() *Check {
	if c.Rule == nil {
		return &Check{}
	}
	return c.Rule.Check
}

// quotes reports whether one of the claim's lines fits.
func (c *Claim) quotes(fits func(*recent.Line) bool) bool {
	return slices.ContainsFunc(c.Lines, func(m Mark) bool { return m.Line != nil && fits(m.Line) })
}

// mostParts is how many parts of a program a cause may leave open. With more, it says no more than the step at which writes stop.
const mostParts = 2

// admit returns a claim if its premises hold, another one that explains the same lines better, or nil.
func (s *Symptom) admit(c *Claim) *Claim {
	if !c.hasLoggedValues() || !c.hasCertainPairs() || s.refutes(c) || s.isUnrelated(c) {
		return nil
	}
	if earlier := s.findWrongInput(c); earlier != nil {
		return earlier
	}
	if s.blamesFailingHandler(c) {
		return s.Test(requestFails)
	}
	c = cmp.Or(s.findHang(c), s.findBacklog(c), c)
	if s.followsCrash(c) {
		return nil
	}

	s.fitStep(c)
	if len(c.Parts) > mostParts {
		return nil
	}
	return c
}

// AdmitsCause reports whether the premises hold for a cause that another judge has found. If it stands for the breach of a rule, it has
// the premises of that rule.
func (s *Symptom) AdmitsCause(f *Finding) bool {
	c := &Claim{Rule: findRuleOf(f.Cause), Finding: f, isOfOtherJudge: true}
	if c.Rule != nil {
		f.Parts = []Part{c.Rule.Part}
	}
	return s.admit(c) == c
}

// HasPremises reports whether [Symptom.AdmitsCause] can refuse a cause.
func HasPremises(cause string) bool {
	return findRuleOf(cause) != nil || cause == causes.Undecodable || slices.Contains(causesOfNoContact, cause)
}

// causesOfNoContact say that a peer cannot be reached at all.
var causesOfNoContact = []string{causes.ConnectionRefused, causes.Unreachable, causes.Partition}

// findRuleOf returns the rule for whose breach a cause of another judge stands, or nil.
func findRuleOf(cause string) *Rule {
	for _, r := range slices.Backward(InOrderOfCause) {
		if r.Check.Replaces == cause || slices.Contains(r.Check.Covers, cause) {
			return r
		}
	}
	return nil
}

// CanTest reports whether a rule is about the program's own code, and the logs have what it needs.
func (s *Symptom) CanTest(r *Rule) bool {
	facts := s.Facts
	if facts.Has(stage.States) { // a node's vote for itself shows its candidacy
		facts |= stage.Roles
	}
	return r.Check.Suits(s) && facts.Has(r.Check.Needs)
}

// Test returns what is admitted of a rule's deviation, or nil.
func (s *Symptom) Test(r *Rule) *Claim {
	f := r.Check.Find(s)
	if f == nil {
		return nil
	}
	if f.Parts == nil {
		f.Parts = []Part{r.Part}
	}
	return s.admit(&Claim{Rule: r, Finding: f})
}

// hasLoggedValues reports whether each number that a claim compares, states or has computed comes from the logs.
func (c *Claim) hasLoggedValues() bool {
	if !c.isOfOtherJudge && c.quotes(func(l *recent.Line) bool { return l.Lacks()&c.test().Needs != 0 }) {
		return false
	}

	if len(c.Values.Render()) < len(c.Values) {
		return false
	}
	return !slices.ContainsFunc(c.Lines, func(m Mark) bool { return m.Line != nil && m.hasUnknown })
}

// hasCertainPairs reports whether a claim about the responses to some appends quotes none whose response is a guess.
func (c *Claim) hasCertainPairs() bool {
	isOfResponses := c.Rule == NoResponse || c.test().Needs.Has(stage.AppendOutcomes)
	return !isOfResponses || !c.quotes(func(l *recent.Line) bool { return l.HasGuessedReply })
}

// refutes reports whether a claim rests on send errors that no longer hold, or that show something else.
func (s *Symptom) refutes(c *Claim) bool {
	isUnreached := slices.Contains(causesOfNoContact, c.Cause)
	isOfCodec := c.Rule == messageUnsendable || c.Cause == causes.Undecodable

	isFailure := func(l *recent.Line) bool { return l.Kind == model.SendFailed }
	stands := func(l *recent.Line) bool {
		switch {
		case !isFailure(l):
			return false
		case isOfCodec: // the body of such a reply is not a message, so no codec can read it
			return !errclass.IsHandlerError(l.Text)
		case isUnreached:
			return !errclass.IsErrorReply(l.Text) && !s.isRetired(l)
		}
		return true
	}
	return c.quotes(isFailure) && !c.quotes(stands)
}

// isUnrelated reports whether a broken rule cannot have led to the symptom: its lines all follow the end of that, or it is of a node or
// a request that writes do not depend on.
func (s *Symptom) isUnrelated(c *Claim) bool {
	if c.Rule == nil {
		return false
	}

	hasLines := c.quotes(func(*recent.Line) bool { return true })
	isLater := s.IsOver() && hasLines && !c.quotes(func(l *recent.Line) bool { return l.At <= s.Until })
	isOfUnneededRequest := c.Rule == requestFails && c.quotes(s.isOffWritePath)
	return isLater || isOfUnneededRequest || s.isBystander(c)
}

// isBystander reports whether a claim blames only followers for an entry that the leader already counts on a majority.
func (s *Symptom) isBystander(c *Claim) bool {
	if s.Steps != Committed || s.Tenure == nil {
		return false
	}
	blamesFollowers := len(c.Nodes) > 0 && !slices.Contains(c.Nodes, s.Tenure.Leader)
	return blamesFollowers && s.countsMajorityAt(s.CommitAt(s.End)+1)
}

// isOffWritePath reports whether a line is a failed request without which a lasting leader could commit. Where leaders change, any
// failed request may have started an election.
func (s *Symptom) isOffWritePath(failure *recent.Line) bool {
	if failure.Kind != model.SendFailed || !s.IsDown || !s.HasLeader() || !s.isLasting(s.Tenure) {
		return false
	}
	if failure.Node != s.Tenure.Leader { // a follower's responses and forwarded writes are on the path
		return failure.Type == model.MsgVote || failure.Type == model.MsgPreVote
	}

	return s.hasResponsiveMajority() || failsOnlyHeartbeats(s.Tenure.Lines.Since(s.Since).With(failure.Peer))
}

// hasResponsiveMajority reports whether the leader and the voters that respond to it without an error or a rejection are a majority.
// Any failure since the symptom began counts, because the leader may retry rarely.
func (s *Symptom) hasResponsiveMajority() bool {
	count := 1
	for _, n := range s.Voters {
		link := s.Tenure.Lines.Since(s.Since).With(n)
		responses := link.Received(model.MsgAppResp, model.MsgHeartbeatResp)
		hasTrouble := len(link.Of(model.SendFailed)) > 0 || responses.Any((*recent.Line).Fails)
		if len(responses.Since(s.Due())) > 0 && !hasTrouble {
			count++
		}
	}
	return count >= s.Majority()
}

// failsOnlyHeartbeats reports whether a leader sends a follower entries, and only its requests without any fail. One that sends no
// entries may be waiting for the response to a probe.
func failsOnlyHeartbeats(link recent.Lines) bool {
	var request *recent.Line // the newest append, until a response arrives: a later error may be that of an earlier append
	for _, l := range link {
		switch {
		case l.Kind == model.Sent && l.Type == model.MsgApp:
			request = l
		case l.Kind == model.Received && l.Type == model.MsgAppResp:
			request = nil
		case l.Kind == model.SendFailed:
			isOfEmptyAppend := l.Type == model.MsgApp && request != nil && request.Entries == 0
			if l.Type != model.MsgHeartbeat && !isOfEmptyAppend {
				return false
			}
		}
	}
	return link.Sent(model.MsgApp).Any((*recent.Line).HasEntries)
}

// isRetired reports whether the peer of a failed send keeps responding after the last such failure.
func (s *Symptom) isRetired(failure *recent.Line) bool {
	link := s.Of(failure.Node).With(failure.Peer)
	if last := link.Of(model.SendFailed).Last(); last != nil {
		link = link.After(last)
	}
	responses := link.Received().Where(func(l *recent.Line) bool { return l.Type.IsResponse() })
	return len(responses) >= repeated && responses.Span() >= s.Grace
}

// findWrongInput returns the deviation from a rule that the claim's rule requires, whichever steps that one explains by itself.
func (s *Symptom) findWrongInput(c *Claim) *Claim {
	for _, r := range c.test().Requires {
		if s.CanTest(r) {
			if earlier := s.Test(r); earlier != nil {
				return earlier
			}
		}
	}
	return nil
}

// findHang returns the claim that a node is hung, if it is blamed for what it did not do with a message, and never takes another although
// it keeps sending.
//
//	node1.log  received message peer=2 type=AppendEntriesReply success=true    its last receipt, and no "progress" follows
//	node1.log  sending message  peer=2 type=AppendEntries                      many more
func (s *Symptom) findHang(c *Claim) *Claim {
	if !c.test().NeedsLaterWork || c.Site == nil {
		return nil
	}

	n := c.Site.Node
	last := s.Run(n).Received().Last()
	if last == nil || last.Proof.I > c.Site.Proof.I || len(s.Run(n).Since(last.At+handling).Of(model.ProgressRow)) > 0 {
		return nil
	}
	requests := s.Run(n).Since(last.At + handling).Sent()
	if len(requests) < repeated {
		return nil
	}

	f := blame(last, 1, nil, mark(last, "the last message that it takes"), mark(requests.Last(), "it still sends")).
		given(s.ProveAbsence(n, timeline.LineOf(model.Received), len(requests), requests[0], nil))
	if f == nil {
		return nil
	}

	f.Step = "Read a stack dump of that node, and look for an endless loop or a wait in the handler of the quoted message"
	f.Says = "{Node} did not act on a reply, and has taken no message since"
	return &Claim{Rule: LoopBlocked, Finding: f.in(HangPart, c.Parts[0])}
}

// findBacklog returns the claim that a leader handles a follower's replies late, if it is blamed for not counting an accept. It then
// still logs a row for each of the earlier accepts, which have a lower index, and falls behind the later ones.
//
//	node1.log  received message peer=2 type=AppendEntriesReply match=3    50 times
//	node1.log  received message peer=2 type=AppendEntriesReply match=4    100 times
//	node1.log  progress         peer=2 match=3                            30 times among them
func (s *Symptom) findBacklog(c *Claim) *Claim {
	if c.Rule != AckNotCounted || c.Site == nil || s.Tenure == nil {
		return nil
	}

	link := s.Tenure.Lines.With(c.Site.Peer)
	row := link.Of(model.ProgressRow).Last()
	if row == nil {
		return nil
	}

	// Some leaders log a row for the reply to a heartbeat too.
	accepted := link.Sent(model.MsgApp).Where((*recent.Line).IsAccepted)
	handled := accepted.Where(func(l *recent.Line) bool { return l.End() < row.Match })
	if lower := link.Of(model.ProgressRow).Where(func(l *recent.Line) bool { return l.Match < row.Match }); len(lower) < len(handled) {
		accepted = accepted.Where((*recent.Line).HasEntries)
	}

	earlier := accepted.Where(func(l *recent.Line) bool { return l.End() == row.Match })
	later := accepted.Where(func(l *recent.Line) bool { return l.End() > row.Match })
	if len(later) == 0 {
		return nil
	}

	rows := link.Of(model.ProgressRow).Where(func(l *recent.Line) bool { return l.Match == row.Match })
	rowsSince := rows.After(later[0].Reply)
	fallsBehind := len(rowsSince) >= repeated && len(rowsSince) < len(later)
	if !fallsBehind || len(rows) > len(earlier) {
		return nil
	}

	values := say.Values{"peer": say.Node(s, row.Peer), "count": say.Count(len(earlier)), "got.index": field(row, model.HasMatch)}
	f := blame(row, len(later), values, mark(later[0].Reply, "it accepts entry {}", indexAt(later[0].Reply, later[0].End())),
		mark(row, "its newest match index"))
	f.Says = "{Leader} handles the replies of {peer} late: it was still working through {count} that accept entry {got.index}"
	f.Basis = model.InferredBasis
	f.Step = "Measure how long the handler of a reply waits and runs. Send a follower no further append while one is unanswered"
	return &Claim{Rule: LoopBlocked, Finding: f.in(HangPart, LockPart)}
}

// blamesFailingHandler reports whether a node that answers with errors is blamed for what that handler leaves undone. The errors refute
// the claim even if they are not the cause.
func (s *Symptom) blamesFailingHandler(c *Claim) bool {
	if !c.test().NeedsReturn {
		return false
	}
	failure := findErrorReplies(s)
	return failure != nil && slices.Contains(c.Nodes, failure.Nodes[0])
}

// followsCrash reports whether the program's own uncaught error comes before a deviation, which is then its effect.
func (s *Symptom) followsCrash(c *Claim) bool {
	return c.Rule != nil && !c.test().PrecedesCrash && s.HasCrash(c.Finding)
}

// fitStep names the part of a required rule that these logs cannot test, and asks for a statement only if they lack it.
func (s *Symptom) fitStep(c *Claim) {
	for _, r := range c.test().Requires {
		part := r.ForAuthors().Part
		isUntested := r.Check.Suits(s) && !s.Facts.Has(r.Check.Needs)
		if isUntested && len(c.Parts) == 1 && c.Parts[0] != part {
			c.Parts, c.Asks = append(c.Parts, part), c.Asks|r.Check.Needs
		}
	}
	c.Asks &^= s.Facts

	// A required rule may read the end of a message that lacks a field.
	for _, r := range c.test().Requires {
		if part := r.ForAuthors().Part; s.CanTest(r) && r.Check.Needs&s.OneSided != 0 && !slices.Contains(c.Parts, part) {
			c.Parts, c.Asks = append(c.Parts, part), c.Asks|r.Check.Needs&s.OneSided
		}
	}
}

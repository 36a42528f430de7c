package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeFreeze returns the span of a leader whose loop does nothing while proposals come in, if its log would show that.
func (in *input) judgeFreeze(f timeline.Freeze) []*span {
	e := expectAfter(f.First, timeline.LineOf(model.Sent), f.Waiting+f.Received)
	e.From = f.Last.I
	if f.Next.OK() {
		e.To = f.Next.I
	}

	proof := in.prove(e, timeline.LineOf(model.Ready), timeline.LineOf(model.State))
	if in.patience.MayUseCalls && f.MayAwaitResponse() {
		return nil
	}

	// A leader without peers has nobody to send to, so a log of messages does not show whether its loop works.
	voters := in.timeline.VotersOf(f.Tenure.Lane, f.First.I)
	isAlone := voters.From == "config" && len(voters.All())+len(voters.Learners) == 1
	if isAlone && !showsLoop(f.Tenure.Lane) {
		return nil
	}

	// A log that shows some sends may still omit those of a leader, and its rows of state do not make up for that.
	e.Line = timeline.SendLine(model.MsgApp)
	hidesSends := in.prove(e, timeline.SendLine(model.MsgHeartbeat), timeline.LineOf(model.Ready)).Doubt() == timeline.NoStatement
	if proof.Doubt() == timeline.NoStatement || hidesSends && e.Log.Shows(model.Sent) > 0 {
		return nil
	}

	leader := f.Tenure.Leader
	name := causes.LeaderStalled
	what := say.Phrase("sends nothing")
	detail := say.Format("node {}'s Raft loop is stalled: its log continues with {} and {}, but no {} or outgoing message",
		say.ID(in, leader), say.CountOf(f.Waiting, "proposal"), say.CountOf(f.Received, "incoming message"),
		say.Part(in.word("Ready, state", "state")))
	if f.States > 1 {
		name, what = causes.ReadyNotDrained, "processes no Ready"
		detail = say.Format("node {} logs {} times that a Ready is available, but none is consumed and no message is sent",
			say.ID(in, leader), say.Count(f.States))
	}

	evidence := check.AddQuotes(in.quote(f.Last, "the loop's last activity"), in.quote(f.First, "the first proposal after that")...)
	evidence = check.AddQuotes(evidence, in.quote(f.Next, "the loop resumes")...)

	// The later proposals have no count here, since a node whose loop is frozen can step down without a line.
	says := say.Format("leader {} of term {} receives a proposal, and its Raft loop {} after that",
		say.ID(in, leader), sayTenure(f.Tenure), say.Words(what))
	r := in.newSpan(check.Down, f.First, f.Tenure.Term, says, cause{name, []model.NodeID{leader}, detail, evidence})
	r.Leader = new(in.NodeName(leader))
	if f.Next.OK() {
		r.State, r.To = check.Delayed, momentAt(f.Next)
	} else {
		r.LeaderTerms = []model.Term{f.Tenure.Term}
	}

	if stopped := in.findStoppedLeader(f.Tenure); stopped != nil && !f.Next.OK() {
		r.handOvers, r.Causes = stopped, nil
	}

	if l := f.Tenure.Lane; !f.Next.OK() && !showsLoop(l) {
		// A log of messages alone does not show that the node still takes itself for the leader.
		commit, _ := l.CommitAt(f.Tenure.End)
		r.To = momentAt(in.timeline.CommitUnderLaterLeader(&timeline.Stall{Tenure: f.Tenure, Index: commit + 1, Last: commit}))
	}
	return in.restOn(in.confirm(r, catalogue.NoBroadcast), proof,
		say.Format("a message from leader {} after its proposals", say.ID(in, leader)))
}

// judgeStoppedLeader returns the span of a leader that takes writes after its Ready loop has stopped. "created message" shows that within
// an election timeout, which is sooner than a freeze counts.
func (in *input) judgeStoppedLeader() []*span {
	ten := in.lastTenure()
	if ten == nil || ten.Term < in.lastLeaderTerm() {
		return nil
	}
	stopped := in.findStoppedLeader(ten)
	if stopped == nil || stopped[0].isLikely {
		return nil
	}

	last := stopped[0].passed
	_, hi := ten.Lane.Bounds()
	proposal, ok := ten.Lane.First(model.Proposing, last.I, hi)
	if !ok {
		return nil
	}

	r := in.newSpan(check.Down, proposal, ten.Term, say.Format("leader {} of term {} receives a proposal, and sends nothing after that",
		say.ID(in, ten.Leader), sayTenure(ten)))
	r.Leader, r.LeaderTerms, r.handOvers = new(in.NodeName(ten.Leader)), []model.Term{ten.Term}, stopped
	return in.restOn(in.confirm(r, catalogue.NoBroadcast), in.prove(expectAfter(last, timeline.LineOf(model.Created), 1)),
		say.Format("a message from leader {} after its proposals", say.ID(in, ten.Leader)))
}

func showsLoop(l *timeline.Lane) bool { return l.Shows(model.Ready)+l.Shows(model.State) > 0 }

// doubtProposals completes H1 for a stall that only proposals show. Unless a later append has their entries, the leader may also
// have dropped them, so that remains a suspect. It returns the proof with the proposals in front.
func (c *stalledEntry) doubtProposals(r *span, u *timeline.Unsent, proof []model.Quote) []model.Quote {
	if u.Appended != timeline.Yes {
		*r.Finding(catalogue.ProposalDropped) = check.Finding{Says: "no line shows whether the leader appended these proposals",
			Missing: []string{"the leader's last index"}, Ask: "log the leader's last index, or the result of each proposal"}
	}
	return check.AddQuotes(c.in.quoteUnsent(u), proof...)
}

func (in *input) quoteUnsent(u *timeline.Unsent) []model.Quote {
	return check.AddQuotes(nil, slices.Concat(
		in.quote(u.First, "the first proposal without an append"),
		in.quote(u.Heartbeat, "heartbeats are sent, but the commit index is still {}", sayIndex(u.Heartbeat, u.Commit)),
		in.quote(u.Next, "appends are sent again"),
		in.quote(u.Last, "the last proposal without an append"))...)
}

// findDroppedProposals looks for periods in which a leader accepts proposals, and its log shows that they become no entries.
func (in *input) findDroppedProposals() (spans []*span) {
	for _, ten := range in.timeline.Tenures() {
		for _, u := range ten.Unsent(in.patience) {
			if u.Appended == timeline.No {
				proof := in.prove(u.Expectation())
				spans = append(spans, in.restOn(in.judgeDroppedProposals(&u), proof, "an entry for the leader's proposals")...)
			}
		}
	}
	return spans
}

func (in *input) judgeDroppedProposals(u *timeline.Unsent) *span {
	ten, proposals, commit := u.Tenure, sayProposals(u.Proposals), sayIndex(u.First, u.Commit)
	summary := say.Format("leader {} accepts {}, but its log does not grow beyond entry {}", say.ID(in, ten.Leader), proposals, commit)
	if u.Next.OK() {
		summary = say.Format("leader {} accepted {} while commit was stuck at {}, and most of them never became entries",
			say.ID(in, ten.Leader), proposals, commit)
	}

	r := in.newSpan(check.Lost, u.First, ten.Term, summary)
	r.Leader = new(in.NodeName(ten.Leader))
	if !u.Next.OK() {
		r.LeaderTerms = []model.Term{ten.Term}
	}
	r.Remedy = say.Format("On node {}, check that each proposal is passed to {}.", say.ID(in, ten.Leader),
		say.Part(in.word("{Propose} or {Step}, and log the error that they return", "Raft, and log its error")))

	// It ends with the next append, or else with the leadership.
	_, hi := ten.Lane.Bounds()
	if u.Next.OK() {
		r.To = momentAt(u.Next)
	} else if ten.End < hi {
		r.To = momentAt(ten.Lane.Proof(ten.End))
	}

	if u.First.Kind() == model.Proposing {
		r.handOvers = []handOver{{passed: u.First, missed: stage.Sending, missedType: model.MsgApp, missedOn: ten.Leader}}
		if ten.Lane.Shows(model.Created) > 0 {
			r.handOvers[0].missed = stage.Created
		}
	}

	r.ruleOutOthers(catalogue.ProposalDropped)
	r.Confirm(catalogue.ProposalDropped, in.quoteUnsent(u))
	return r
}

// sayProposals counts the local proposals. If there are none, they were all forwarded by other nodes.
func sayProposals(n int) say.Value {
	switch n {
	case 0:
		return say.Words("proposals from other nodes")
	case 1:
		return say.Words("a proposal")
	}
	return say.CountOf(n, "proposal")
}

package logs

import (
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These checks follow the stages of an election: a node campaigns, its requests reach the transport, the voters respond, and
// a candidate with a majority becomes leader.

// findIdleVoters looks for a group in which no node has campaigned, led or committed since it started.
func (in *input) findIdleVoters() []*span {
	if len(in.timeline.Lanes) < 2 || len(in.votersWithoutLog()) > 0 || !in.hasRoutineLines() {
		return nil
	}

	var who []model.NodeID
	var starts []model.Quote
	var boot, waited timeline.Proof
	for _, l := range in.timeline.Lanes {
		start, ok := l.IdleSinceBoot()
		if !ok {
			return nil
		}
		who = append(who, l.Node)
		starts = check.AddQuotes(starts, in.quote(start, "node {} starts", say.ID(in, l.Node))...)
		if late, ok := in.findWaitForLeader(l, start.I); ok && !waited.OK() {
			boot, waited = start, late
		}
	}

	if !waited.OK() && in.test == model.TestFailed && len(in.emptyVoterCauses()) >= len(who) {
		boot, _ = in.timeline.Lanes[0].IdleSinceBoot() // waiting cannot help without voters, and a simulated wait takes no time
		waited = in.timeline.Lanes[0].End()
	}
	if !waited.OK() {
		return nil
	}

	lines := check.AddQuotes(in.quote(waited, "still no campaign"), starts...)
	found := append(in.emptyVoterCauses(), cause{causes.NoTick, who, say.Format("{} never campaign", say.Nodes(in, who)), lines})
	summary := say.Format("none of {} nodes has campaigned or heard from a leader since it started", say.Count(len(who)))
	r := in.confirm(in.newSpan(check.Down, boot, termAt(waited), summary, found...), catalogue.NoLeader)

	e := expectAfter(boot, timeline.LineOf(model.State), 1)
	e.To = waited.I
	proof := in.prove(e, timeline.LineOf(model.RoleChanged), timeline.SendLine(model.MsgVote))
	return in.restOn(r, proof, "a campaign or a leader")
}

// findWaitForLeader returns a line that shows a node still without a leader long after its start.
func (in *input) findWaitForLeader(l *timeline.Lane, start int) (timeline.Proof, bool) {
	_, hi := l.Bounds()
	last := l.Proof(hi - 1)
	_, late, n := in.countUnserved(l)
	failsClients := n >= manyRounds*in.patience.Rounds && late.I > start
	if failsClients && (in.isSparse() || l.Overdue(in.patience, start, late.I)) {
		return late, true
	}

	count := func(k model.Kind) int { return l.Count(k, start, hi) }
	isAsked := count(model.Proposing)+count(model.ProposalDropped)+count(model.ProposalTimedOut) > 0
	if (isAsked || l.Shows(model.State) > 0) && l.Overdue(in.patience, start, last.I) {
		return last, true
	}
	return last, in.test == model.TestFailed && !in.shows.IsAllGuessed() && l.Outlasts(start, testElection)
}

// voteCause follows the vote requests from a candidate to a voter whose responses do not arrive.
// It returns false if the logs do not show where they stop.
func (in *input) voteCause(v *timeline.Vacancy, t *timeline.Tally, n model.NodeID) (cause, bool) {
	l := v.Lane
	me := v.Lane.Node
	request := timeline.Channel{From: me, To: n, Type: t.Ask.Event().Type}
	if held := l.HeldBack(request, v.From, v.To, in.patience); in.areHeldBack(held, v.To) {
		return cause{causes.DroppedBeforeSend, []model.NodeID{me},
			say.Format("node {} creates vote requests but never hands them to the transport", say.ID(in, me)),
			in.quote(held[0], heldCaption)}, true
	}

	other := in.timeline.Lane(n)
	link := []model.NodeID{me, n}
	if other == nil {
		return cause{}, false
	}

	lo, hi := other.Bounds()
	e := expectIn(other, lo, hi, t.Ask, timeline.ReceiptLine(request.Type), len(l.Sends(request)))
	e.Wait = time.Duration(t.Ask.Time() - l.StampNear(v.From))

	// Under an earlier leader, a log without any receipt would have had some.
	showsReceipts := other.ShowsIn() && (t.HearsVotes || l.ShowsIn())
	if !showsReceipts && (len(in.timeline.Leaders()) > 0 || in.prove(e).Doubt() == timeline.NoStatement) {
		return cause{}, false
	}

	if !other.Heard(me, model.MsgVote, model.MsgPreVote) || !v.Open && !mostArrive(l, other) {
		unreceived := in.prove(e, timeline.LineOf(model.Received))
		if !other.ShowsIn() {
			in.assume(unreceived.Assumes(), t.Ask)
		}
		return cause{causes.Partition, link, say.Format("node {}'s requests do not reach node {}", say.ID(in, me), say.ID(in, n)),
			in.quote(t.Ask, "a request that does not arrive")}, unreceived.OK()
	}

	response := timeline.Channel{From: n, To: me, Type: model.MsgVoteResp}
	if request.Type == model.MsgPreVote {
		response.Type = model.MsgPreVoteResp
	}

	if held := other.HeldBack(response, lo, hi, in.patience); in.areHeldBack(held, hi) {
		return cause{causes.AnswerNotSent, []model.NodeID{n},
			say.Format("node {} creates vote responses but never hands them to the transport", say.ID(in, n)),
			in.quote(held[0], heldCaption)}, true
	}

	if ready, ok := other.Unlisted(lo, hi, in.patience); ok && !l.Heard(n, response.Type) && in.areUnsent(ready, hi, response.Type) {
		return in.unlistedCause(causes.AnswerNotSent, ready), true
	}

	if receipts := other.Receives(request); len(receipts) > 1 && other.Prints(timeline.Out, response.Type) == 0 {
		receipt := other.Proof(int(receipts[0]))
		if unsent := in.prove(expectAfter(receipt, timeline.SendLine(response.Type), len(receipts))); unsent.OK() {
			in.assume(unsent.Assumes(), receipt)
			return cause{causes.StepError, []model.NodeID{n}, say.Format("node {} receives vote requests but responds to none", say.ID(in, n)),
				in.quote(receipt, "received; no response follows")}, true
		}
	}

	if c, ok := in.repeatedErrorCause(other, me, lo, hi); ok {
		return c, true
	}

	unheard := in.prove(expectUntil(t.Ask, v.To, timeline.ReceiptLine(response.Type), e.Count), timeline.LineOf(model.Received))
	return cause{causes.OneWayPartition, link,
		say.Format("node {} receives node {}'s requests, but its responses do not arrive", say.ID(in, n), say.ID(in, me)),
		in.quote(t.Ask, "a request that was received")}, unheard.OK()
}

// areHeldBack reports whether several created messages are proven not to be handed to the transport before position end.
func (in *input) areHeldBack(held []timeline.Proof, end int) bool {
	if len(held) < 2 {
		return false
	}
	proof := in.prove(timeline.ExpectHandOver(held[0], end, len(held)))
	in.assume(proof.Assumes(), held[0])
	return proof.OK()
}

// areUnsent reports whether the persisted messages that a Ready and the later ones count are proven not to be sent before position end.
func (in *input) areUnsent(ready timeline.Proof, end int, t model.MessageType) bool {
	proof := in.prove(expectUntil(ready, end, timeline.SendLine(t), in.patience.Rounds))
	in.assume(proof.Assumes(), ready)
	return proof.OK()
}

// uncountedVoteCauses names the candidates that receive the votes of a majority in time, term
// after term, and do not lead.
func (in *input) uncountedVoteCauses(vacs []timeline.Vacancy, voters timeline.Voters) (out []cause) {
	wins := 0
	for _, v := range vacs {
		grants := map[model.Term]map[model.NodeID]bool{}
		won := timeline.Proof{}
		for _, p := range v.Lane.All(model.Received, v.From, v.To) {
			e := p.Event()
			role, _ := v.Lane.RoleAt(p.I)
			if e.Type != model.MsgVoteResp || e.Reject || role.Role != model.Candidate || role.Term != e.Term {
				continue
			}
			if grants[e.Term] == nil {
				grants[e.Term] = map[model.NodeID]bool{v.Lane.Node: true}
			}
			hadMajority := voters.Vote(grants[e.Term]) == quorum.VoteWon
			grants[e.Term][e.From] = true
			if !hadMajority && voters.Vote(grants[e.Term]) == quorum.VoteWon {
				won = p
				wins++
			}
		}

		if won.OK() {
			out = append(out, cause{causes.VotesNotCounted, []model.NodeID{v.Lane.Node},
				say.Format("node {} receives votes from a majority but does not become leader", say.ID(in, v.Lane.Node)),
				in.quote(won, "this vote completes a majority")})
		}
	}

	if wins < in.patience.Rounds || !voters.Printed() {
		return nil
	}
	return out
}

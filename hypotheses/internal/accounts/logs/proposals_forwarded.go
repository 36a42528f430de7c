package logs

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// lostForwards are the proposals that one node forwards to a leader, and that do not arrive.
type lostForwards struct {
	timeline.Channel
	lines      []timeline.Proof
	failure    timeline.Proof // a transport error that confirms the loss
	isHeldBack bool           // they never reach the transport
}

// findLostForwards returns a span for the proposals that each follower has lost while it was absent, and one for all others.
func (in *input) findLostForwards() (spans []*span) {
	var open []lostForwards
	for _, l := range in.timeline.Lanes {
		for _, c := range l.Channels(timeline.Out) {
			if c.Type != model.MsgProp || c.To == l.Node {
				continue
			}

			f := in.followForwards(l, c)
			if isRepeated := len(f.lines) >= in.patience.Rounds || in.patience.Complete && len(f.lines) > 0; !isRepeated {
				continue
			}

			a, ok := in.findAbsenceAround(f.lines[0], f.lines[len(f.lines)-1])
			if !ok {
				open = append(open, f)
				continue
			}

			for _, r := range in.judgeForwards([]lostForwards{f}) {
				r.At, r.From, r.To, r.absences = a.First, momentAt(a.First), momentAt(a.Back), []absence{in.locateAbsence(a)}
				if !r.isDoubt() { // it is over
					spans = append(spans, r)
				}
			}
		}
	}

	if len(open) > 0 {
		spans = append(spans, in.judgeForwards(open)...)
	}
	return spans
}

// followForwards returns what is lost of the proposals that l sends on a channel.
func (in *input) followForwards(l *timeline.Lane, c timeline.Channel) lostForwards {
	lo, hi := l.Bounds()
	f := lostForwards{Channel: c, lines: in.timeline.LostSends(c)}

	if tail := in.timeline.UnpairedTail(c); len(tail) > 0 {
		if p, failed := l.FailuresTo(c.To, tail[0].I, hi); failed && in.timeline.GoesOn(c.To, c.From, in.patience) {
			if to := in.timeline.Lane(c.To); to == nil || to.Prints(timeline.In, c.Type) == 0 {
				// Proposals sent before the transport error may have arrived without being logged.
				tail = slices.DeleteFunc(tail, func(s timeline.Proof) bool { return s.I < p.I-nearFailure })
			}
			f.lines, f.failure = tail, p
		}
	}

	// Rows whose heading is missing may be attributed to the wrong group, in which their recipient never led.
	hasLed := slices.ContainsFunc(in.timeline.Leaders(), func(claim timeline.Claim) bool { return claim.Leader == c.To })
	if held := l.HeldBack(c, lo, hi, in.patience); hasLed && len(held) > len(f.lines) {
		f.lines, f.isHeldBack = held, true
	} else if hasLed && len(f.lines) == 0 {
		f.lines = in.findUnreceivedForwards(l, c)
	}
	return f
}

// judgeForwards returns the span of some lost proposals, which begins with the first node's.
func (in *input) judgeForwards(all []lostForwards) []*span {
	var found []cause
	for _, f := range all {
		sender := f.lines[0].Lane.Node
		who, detail := []model.NodeID{sender, f.To}, "they do not arrive"
		if f.isHeldBack {
			who, detail = who[:1], "never hands them to the transport"
		}

		found = append(found, cause{causes.ForwardLost, who,
			say.Format("node {} forwards proposals to node {}, but {}", say.ID(in, sender), say.ID(in, f.To), say.Part(detail)),
			check.AddQuotes(in.quote(f.lines[0], "the first lost proposal"), in.quote(f.lines[len(f.lines)-1], "the last lost proposal")...)})
		if f.failure.OK() {
			found = append(found, in.transportCause(f.To, f.failure)...)
		}
	}

	f, first := all[0], all[0].lines[0]
	says := say.Format("{} proposals that node {} forwards to node {} do not arrive",
		say.Count(len(f.lines)), say.ID(in, first.Lane.Node), say.ID(in, f.To))
	r := in.newSpan(check.Lost, first, termAt(first), says, found...)
	r.setLeader(f.To)
	in.confirm(r, catalogue.ProposalDropped).Gate = timeline.Forwarded

	proof := in.proveUnreceived(in.timeline.Pair(f.Channel), first, len(f.lines))
	if f.isHeldBack {
		proof = in.prove(timeline.ExpectHandOver(first, first.Lane.End().I+1, len(f.lines)))
	} else if f.failure.OK() && !proof.OK() { // the transport's error states the loss
		return one(r)
	}
	return in.restOn(r, proof, say.Format("that the proposals of node {} reach node {}", say.ID(in, first.Lane.Node), say.ID(in, f.To)))
}

// findAbsenceAround returns the absence of a follower that has ended, and is long enough to have lost its messages from first to last.
func (in *input) findAbsenceAround(first, last timeline.Proof) (timeline.Absence, bool) {
	l := first.Lane
	a, ok := in.lastAbsence(l.Node)
	if !ok || !a.Back.OK() || termAt(first) != a.Tenure.Term {
		return a, false
	}

	// Only the durations are compared: the clocks of two nodes may differ.
	return a, time.Duration(l.StampNear(last.I)-l.StampNear(first.I)) <= 2*absenceDuration(&a)
}

// findUnreceivedForwards returns the proposals that a node forwards to a leader that logs every
// message, receives none of them, and has not made entries of them either.
func (in *input) findUnreceivedForwards(l *timeline.Lane, c timeline.Channel) (lost []timeline.Proof) {
	to := in.timeline.Lane(c.To)
	if to == nil || !to.BeginsWithBoot() {
		return nil
	}
	if to.Prints(timeline.In, c.Type) > 0 {
		return nil
	}

	entries := 0
	for _, ten := range to.Tenures() {
		first, _ := to.LastAt(ten.Begin)
		last, _ := to.LastAt(ten.End)
		entries += int(last-min(first, last)) - 1 - to.Count(model.Proposing, ten.Begin, ten.End) // less its empty entry and its own clients'
	}

	_, hi := l.Bounds()
	for _, i := range l.Sends(c) {
		if l.Passed(in.patience, 1, int(i), hi) {
			lost = append(lost, l.Proof(int(i)))
		}
	}

	if 2*entries >= len(lost) || len(lost) == 0 || !in.timeline.IsHeardAfter(lost[len(lost)-1], c.To) {
		return nil
	}

	// Many programs take a forwarded proposal on another path than the other messages, so their lines are no precedent.
	if proof := in.proveUnreceived(in.timeline.Pair(c), lost[0], len(lost)); !proof.OK() || proof.Assumes() != "" {
		return nil
	}
	return lost
}

// findUnappendedProposals looks for a leader that appends far fewer entries than it receives MsgProp messages, each of which
// carries at least one.
func (in *input) findUnappendedProposals() []*span {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	l := ten.Lane
	var forwards []timeline.Proof
	for _, c := range l.Channels(timeline.In) {
		for _, i := range l.Receives(c) {
			if c.Type != model.MsgProp {
				break
			}
			if int(i) > ten.Begin && int(i) < ten.End && l.Passed(in.patience, 1, int(i), ten.End) {
				forwards = append(forwards, l.Proof(int(i)))
			}
		}
	}

	if len(forwards) < manyRounds*in.patience.Rounds || l.Shows(model.LogRow) == 0 || l.Transferring(ten.End) {
		return nil
	}

	first := slices.MinFunc(forwards, func(a, b timeline.Proof) int { return a.I - b.I })
	before, isKnown := l.LastAt(first.I)
	after, isEndKnown := l.LastAt(ten.End) // unknown if a restart ends the tenure
	missing := len(forwards) - l.Count(model.StepFailed, first.I, ten.End) - int(after-before)
	if !isKnown || !isEndKnown || after < before || missing < max(in.patience.Rounds, len(forwards)/4) {
		return nil
	}

	summary := say.Format("leader {} receives {} forwarded proposals, but its last index goes only from {} to {}",
		say.ID(in, l.Node), say.Count(len(forwards)), sayIndex(first, before), sayIndex(l.Proof(ten.End-1), after))
	r := in.newSpan(check.Lost, first, ten.Term, summary,
		cause{causes.StepError, []model.NodeID{l.Node}, summary, in.quote(first, "a forwarded proposal arrives")})
	r.setLeader(l.Node)
	in.confirm(r, catalogue.ProposalDropped).Gate = timeline.Forwarded
	return one(r)
}

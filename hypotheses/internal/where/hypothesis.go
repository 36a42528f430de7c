package where

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A hypothesis is the claim that writes stop at one step.
type hypothesis struct {
	Point *catalogue.Hypothesis // its ID, its name and its gates
	Step  string
	claim string // the text of its broken row, where no entry is followed

	// breaksAt is its predicate on the ledger of one voter. It returns the gate at which the hypothesis holds for that voter, or
	// NumGates. H5 has none, since it is about the leader.
	breaksAt func(*timeline.Ledger) timeline.Gate

	// Each of these returns the counts of the step, or the zero fact if no line is about it.
	inLog func(*Path) fact            // over the whole log
	works func(*Path) fact            // for the followers that the entry passes it for
	fails func(*Path, followers) fact // for those that it stops here for

	// holds counts the messages that were created for the step and are not sent yet. It is nil for a step without a send.
	holds func(*Path, followers) fact
}

// five are the hypotheses in the order of their rows.
var five = []*hypothesis{broadcast, response, delivery, quorumOfVoters, commitAdvance}

// findBreak returns the first gate that a hypothesis holds at for one voter, or NumGates.
func findBreak(l *timeline.Ledger) timeline.Gate {
	first := timeline.NumGates
	for _, h := range five {
		if h.breaksAt != nil {
			first = min(first, h.breaksAt(l))
		}
	}
	return first
}

// firstBroken returns the first of some gates that no exchange passes within the patience, or NumGates. A stage that is not
// trusted is never broken.
func firstBroken(l *timeline.Ledger, gates ...timeline.Gate) timeline.Gate {
	for _, g := range gates {
		if l.Stages[g].IsBroken() {
			return g
		}
	}
	return timeline.NumGates
}

// Check returns the row of h.
func (h *hypothesis) Check(p *Path) Row {
	o := h.weigh(p)
	f, isGiven := p.given[h.Point]
	if !isGiven {
		f = h.describe(p, o)
	}

	// A step that worked before a cut may fail after it. If writes stop before the cut, the ticks are what locates that.
	doubt, isDoubted := p.doubts[h.Point]
	mayFailLater := p.isCut && p.findBreak() == timeline.NumGates

	mark := model.MarkUndecided
	switch {
	case o == unreached:
		mark = model.MarkNotReached
	case o == failed && p.locate().Open == nil:
		mark = model.MarkBroken
	case isGiven && o != passed: // its text has the reason
	case o == passed && !isDoubted && !mayFailLater:
		mark = model.MarkShown
		if p.isCut {
			f = f.after("before the cut: ")
		}
	case p.isCut:
		f = f.after("before the cut: ")
	case o != failed && !f.isReason:
		if doubt == "" {
			f.text = cmp.Or(f.ifUndecided, f.text)
		}
		f = f.after("undecided: ")
		f.text += doubt
	}
	return Row{ID: h.Point.ID, Step: h.Step, Point: h.Point.Name, Mark: mark, Counts: f.text, Count: f.count, Total: f.total}
}

// weigh returns the outcome of the step. H3 has two gates, and works if the write passes as many of them as it reaches.
func (h *hypothesis) weigh(p *Path) outcome {
	gates := h.Point.Gates
	first, last := p.at(gates[0]), p.at(gates[len(gates)-1])
	if last == failed || first == passed && last != unreached {
		return last
	}
	return first
}

// describe returns the counts that show an outcome.
func (h *hypothesis) describe(p *Path, o outcome) fact {
	switch {
	case o == unreached:
		return h.describeUnreached(p)
	case o == waiting:
		return h.describeWait(p)
	case o == failed:
		return h.noteHeartbeats(p, h.describeBreak(p))
	case p.followsEntry():
		return h.noteHeartbeats(p, cmp.Or(h.works(p), p.describeMissing()))
	}
	return cmp.Or(h.inLog(p), p.describeMissing())
}

// noteHeartbeats qualifies a count of messages that leaves out those of the same type without entries.
func (h *hypothesis) noteHeartbeats(p *Path, f fact) fact {
	omitsSome := func(f model.Place) bool {
		t := generic.Deref(f.Traffic)
		return t.WithEntries != nil && generic.Deref(t.WithEntries.Sent) < generic.Deref(t.AppendsSent)
	}
	if f.count == nil || h.Point.Gates[0] >= timeline.Matched || !slices.ContainsFunc(p.followers, omitsSome) {
		return f
	}
	return f.before(", excluding heartbeats")
}

func (h *hypothesis) describeBreak(p *Path) fact {
	stopped := p.followers.with("blocked", "late", "down")
	if here := stopped.at(p.findBreak()); len(here) > 0 {
		stopped = here
	}

	// H5 is the leader's own step, so no follower is late at it.
	isLate := len(stopped) > 0 && len(stopped.with("late")) == len(stopped) && h != commitAdvance

	switch {
	case isLate:
		return newFact("{} was delayed here for {}", p.entry, stopped.names())
	case p.followsEntry():
		return h.fails(p, stopped)
	case p.isOfMinority:
		return fact{text: say.ForNodes("fails for {node}", answer.InvolvedNodes(p.episode))}
	}
	return fact{text: h.claim}
}

func (h *hypothesis) describeUnreached(p *Path) fact {
	gate := h.Point.Gates[0]
	down := p.followers.with("down")
	running := p.followers.with("blocked", "late")

	var ended followers
	if p.mayLackRunningVoters() {
		ended = p.followers.with("unknown").at(timeline.Answered)
	}

	switch match := p.describeMatch(p.followers); {
	case gate == timeline.Matched && match != "":
		return newFact("not reached: {}", say.Part(match))
	case gate < timeline.Matched && len(down) > 0 && len(running) == 0:
		return newFact("not reached: {}", down.say("{node} {is|are} down"))
	case gate < timeline.Matched && len(p.followers.silent()) > 0 && len(running) == 0:
		return newFact("not reached: {}", p.describeSilence(p.followers.silent()))
	case gate == timeline.Answered && len(ended) > 0:
		return newFact("not reached: {}", ended.say("the {log|logs} of {node} {ends|end} as the append arrives"))
	}
	return newFact("not reached")
}

// describeSilence says that some followers log nothing during the stall. After one that is over, their logs may go on.
func (p *Path) describeSilence(list followers) say.Value {
	if !p.episode.IsOngoing() {
		return list.say("{node} logged nothing at that time")
	}
	return list.say("the {log|logs} of {node} {ends|end} early")
}

// describeMissing says why a step has no counts.
func (p *Path) describeMissing() fact {
	switch missing := p.followers.where(func(f *model.Place) bool { return !f.Logged }); {
	case len(missing) > 0 && p.isHeuristic: // their logs may be among the inputs
		return newReason("not recognised: no line from {}", missing.names())
	case len(missing) > 0:
		return newReason("not logged: no log of {}", missing.names())
	case p.isHeuristic:
		return newReason("not recognised")
	case len(p.followers.where(hasAmbiguousResponses)) > 0:
		return newReason("undecided: the responses may be those to heartbeats")
	case p.followsEntry() && logsEveryStage(p.group):
		return newReason("undecided for {}", p.entry)
	}
	return newReason("not logged")
}

// logsEveryStage reports whether both ends log appends and their responses, at some time.
func logsEveryStage(g *model.Group) bool {
	isDelivered := func(t model.MessageType) bool {
		return slices.ContainsFunc(g.Ledgers.Pairs, func(p model.PairRow) bool {
			return p.Type == t.String() && p.Sent > 0 && p.Delivered > 0
		})
	}
	return isDelivered(model.MsgApp) && isDelivered(model.MsgAppResp)
}

// hasAmbiguousResponses reports whether both ends log a follower's responses, and those to the appends with entries have no count.
func hasAmbiguousResponses(f *model.Place) bool {
	t := generic.Deref(f.Traffic)
	isLogged := generic.Deref(t.ResponsesSent) > 0 && generic.Deref(t.ResponsesReceived) > 0
	return isLogged && t.WithEntries != nil && t.WithEntries.Heard == nil
}

// describeWait gives the age of the entry, the nodes for which it waits, and the messages that wait to be sent.
func (h *hypothesis) describeWait(p *Path) fact {
	f := newFact("{} is waiting here", p.entry)
	at := p.followers.at(stopGateOf(p.episode))
	if len(at) > 0 {
		f.text += say.Format(" for {}", at.names())
	}
	f.text += say.Format(", {} old", p.age)

	if h.holds == nil {
		return f
	}
	if held := h.holds(p, at); held.count != nil {
		return held.before("; " + f.text)
	}
	return f
}

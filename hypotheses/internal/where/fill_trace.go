package where

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An End is the state of the writes at the end of a trace. It confirms no hypothesis: a test may fail, or stop its nodes, while
// a write is merely under way.
type End struct {
	Group    *model.Group // for its nodes and ledgers
	Timeline *timeline.Timeline
	Patience timeline.Patience

	HidesCommits bool // the trace does not record commits
}

// Path returns the path of the oldest uncommitted write, or of all writes if none waits.
func (end End) Path() *Path {
	p := newPath(end.Group, nil)
	ten := end.findLeader()
	if ten == nil {
		p.set(unreached, timeline.Sent, timeline.Committed)
		p.given[catalogue.NoBroadcast] = newFact("not reached: no leader at the end of the trace")
		return p
	}

	if s, ok := ten.Waiting(); ok && !end.HidesCommits && len(end.Group.Voters) > 1 {
		return end.follow(&s)
	}
	end.fillFromCommitted(p, ten)
	return p
}

// Waiting returns the write that Path follows to each voter, or nil if none waits.
func (end End) Waiting() *model.Episode {
	if p := end.Path(); p.followsEntry() {
		return p.episode
	}
	return nil
}

// findLeader returns the newest leadership, or nil if its node or a majority has given it up.
func (end End) findLeader() *timeline.Tenure {
	tenures := end.Timeline.Tenures()
	if len(tenures) == 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	later := generic.Filter(end.Group.Nodes, func(n model.NodeState) bool {
		return generic.Deref(n.Term) > uint64(ten.Term) || n.Role == model.PreCandidate.String() // a pre-vote raises no term
	})

	// A leader also steps down or stops while a test shuts its nodes down, so that counts only if the trace goes on.
	hasResigned := ten.Lane.Outlasts(ten.End, end.Patience.Clock)
	if ten.Ended == "term" || hasResigned || majority.Reached(len(later), len(end.Group.Nodes)) {
		return nil
	}
	return ten
}

// follow returns the path of an entry that has not committed yet, however briefly it has waited.
func (end End) follow(s *timeline.Stall) *Path {
	entry := Follow(end.Timeline, s, end.Patience)
	e := &model.Episode{Leader: new(end.Timeline.NodeName(s.Tenure.Leader)), Term: new(uint64(s.Tenure.Term)),
		Index: new(uint64(s.Tenure.Lane.Logged(s.Index)))}
	for i := range entry.Places {
		e.Followers = append(e.Followers, entry.Describe(&entry.Places[i]))
	}
	if hidesTransport(end.Group) {
		HideSending(e)
	}

	p := newPath(end.Group, e)
	first, last := s.Tenure.Lane.Proof(s.From), s.Tenure.Lane.Proof(s.To-1)
	if age := time.Duration(last.Time() - first.Time()); first.Time() != model.NoStamp && age >= time.Millisecond {
		p.age = say.Elapsed(first, last, age)
	}

	// A voter that the test stopped afterwards still counts.
	gate := timeline.Sent
	for gate < timeline.Committed && p.isQuorum(p.voters().thatPassed(gate)) {
		gate++
	}
	e.Gate = new(gate.String())

	for g := timeline.Sent; g < gate; g++ {
		p.gates[g] = p.weighBeforeBreak(g)
	}
	p.gates[gate] = waiting
	p.set(unreached, gate+1, timeline.Committed)
	return p
}

// fillFromCommitted fills the gates by the whole trace, where no write waits.
func (end End) fillFromCommitted(p *Path, ten *timeline.Tenure) {
	for _, h := range five {
		p.setStep(h.Point, passed)
		if h.inLog(p).text == "" {
			p.give(h.Point, unreached, newFact("not reached: none in this trace"))
		}
	}

	if appends := sumPairs(end.Group, model.MsgApp); appends.Sent > 0 && appends.Delivered == 0 {
		p.give(catalogue.NoDelivery, unknown, newFact("undecided: 0 of {} {} received", say.Total(appends.Sent), p.append))
		if hidesTransport(end.Group) {
			p.give(catalogue.NoBroadcast, unknown, newFact("{} {} created; sending is not traced", say.Total(appends.Sent), p.append))
		}
	}

	switch commit, _ := ten.Lane.CommitAt(ten.End); {
	case end.HidesCommits:
		p.give(catalogue.NoQuorum, unknown, newFact("commits are not traced"))
		p.give(catalogue.NoCommitAdvance, unknown, newFact("commits are not traced"))
	case !answer.IsHandWritten(end.Group):
	case commit == 0:
		p.give(catalogue.NoQuorum, unreached, newFact("not reached: the last leader has committed nothing"))
	default: // a hand-written Raft may commit without a majority, so its commit index does not stand for the acknowledgements
		last := end.follow(&timeline.Stall{Tenure: ten, Index: commit, Last: commit, Commit: commit - 1, From: ten.Begin, To: ten.End,
			Open: true})
		p.give(catalogue.NoQuorum, passed, last.describeMatched())
		if last.gates[timeline.Matched] != passed {
			p.doubts[catalogue.NoQuorum] = ""
		}
	}
}

// give sets the outcome of a step together with its counts.
func (p *Path) give(point *catalogue.Hypothesis, o outcome, f fact) {
	p.setStep(point, o)
	p.given[point] = f
}

// ofLastWrite rebuilds the result of [End.Path] from the rows that a report keeps of it.
func ofLastWrite(g *model.Group) *Path {
	p := newPath(g, nil)
	for _, r := range g.LastWrite {
		if point := findPoint(r.Point); point != nil {
			p.give(point, outcomes[r.Mark], fact{text: r.Counts, count: r.Count, total: r.Total})
		}
	}
	return p
}

// doubtLastQuorum doubts H4 below the answer that a node commits or acknowledges wrongly.
func (p *Path) doubtLastQuorum(found *model.Findings) {
	if len(found.Deviations) == 0 {
		return
	}
	if d := found.Deviations[0]; d.Unsafe && slices.Contains(d.Parts, "commit") || d.Rule == "mismatch-accepted" {
		p.doubts[catalogue.NoQuorum] = ""
	}
}

// LeadingLoss returns the lost messages that some findings are about without a stall, as when a test fails early. It may be nil.
func LeadingLoss(found *model.Findings) *model.Deviation {
	if len(found.Deviations) == 0 || found.Symptom.Episode != nil || found.State() == model.Open {
		return nil
	}
	if d := &found.Deviations[0]; d.Explains && findPoint(generic.Deref(d.Loss).Point) != nil {
		return d
	}
	return nil
}

// addLoss ends the path where the probes saw messages end. Other writes may still commit.
func (p *Path) addLoss(d *model.Deviation) {
	lost, _ := model.MessageTypeByName(d.Loss.Type)
	messages := say.Clause("{} {}", say.Total(d.Count), say.Message(msgname.OfGroup(p.group), lost))
	show := func(point *catalogue.Hypothesis, text string) {
		if p.gates[point.Gates[0]] != passed {
			p.give(point, passed, fact{text: text})
		}
	}

	p.isOfMinority = true
	sending := catalogue.NoBroadcast
	if lost == model.MsgAppResp {
		sending = catalogue.NoResponse
		show(catalogue.NoBroadcast, "the appends that these responses answer were sent")
		show(catalogue.NoDelivery, "the appends that these responses answer arrived")
	} else {
		p.give(catalogue.NoResponse, unreached, newFact("not reached by these messages"))
		p.give(catalogue.NoDelivery, unreached, newFact("not reached by these messages"))
	}

	if d.Loss.Point == sending.Name {
		p.give(sending, failed, newFact("{} created and not sent", messages))
		return
	}
	show(sending, say.Format("{} sent", messages))
	p.gates[sending.Gates[0]+1] = failed
	p.given[catalogue.NoDelivery] = newFact("{} sent and not stepped", messages)
}

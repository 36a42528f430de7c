package where

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Exchange is what a trace shows between a leader and some followers, while a deviation lasted.
type Exchange struct {
	Leader, Followers string // as a sentence names them

	Sent, Received      int // requests
	Responses, Returned int // sent by the followers, and received by the leader

	Commit model.Index // the highest of any node

	// The entry that the leader should have committed, if that is the deviation.
	Entry                model.Index
	Acknowledged, Voters int
}

// Record gives r its findings on the steps before the one whose rule is broken. [OfEpisode] rebuilds the path from those.
func (x Exchange) Record(r *check.Result, stop *catalogue.Hypothesis) {
	p := x.path()
	p.gates[stop.Gates[0]] = failed

	for _, h := range five {
		if h.Point.Gates[0] < p.findBreak() {
			*r.Finding(h.Point) = check.Finding{IsRuledOut: h.weigh(p) == passed, Says: p.given[h.Point].text}
		}
	}
}

// path fills the gates. Tests drop messages on purpose, and a deviation is about one that got through, so one is enough.
func (x Exchange) path() *Path {
	leader, followers, commit := say.Part(x.Leader), say.Part(x.Followers), say.Reported(uint64(x.Commit))
	arrived := say.CountOf(x.Received, "request")
	if x.Responses > 0 {
		arrived = say.Clause("{} and {}", arrived, say.CountOf(x.Returned, "response"))
	}

	p := &Path{given: map[*catalogue.Hypothesis]fact{
		catalogue.NoBroadcast:     newFact("leader {} sent {} to {}", leader, say.CountOf(x.Sent, "request"), followers),
		catalogue.NoResponse:      newFact("{} sent {}", followers, say.CountOf(x.Responses, "response")),
		catalogue.NoDelivery:      newFact("{} arrived", arrived),
		catalogue.NoQuorum:        newFact("a majority acknowledged entry {}", commit),
		catalogue.NoCommitAdvance: newFact("commit reached {}", commit),
	}}

	for g, n := range []int{timeline.Sent: x.Sent, timeline.Received: x.Received, timeline.Answered: x.Responses, timeline.Heard: x.Returned} {
		if n > 0 {
			p.gates[g] = passed
		}
	}
	if x.Commit > 0 {
		p.set(passed, timeline.Matched, timeline.Committed)
	}
	if x.Voters > 0 {
		p.give(catalogue.NoQuorum, passed,
			newFact("{} of {} voters acknowledged entry {}", say.Count(x.Acknowledged), say.Count(x.Voters), say.Reported(uint64(x.Entry))))
	}
	return p
}

// isOfTracedRule reports whether the episode is the stall that a broken rule causes in a traced test. That is the first of its group.
func (p *Path) isOfTracedRule() bool {
	g, e := p.group, p.episode
	isTracedTest := answer.IsHandWritten(g) && g.Replay.Scene != nil && g.TestRun.Outcome.IsFinished()
	return isTracedTest && e.Leader != nil && e == &g.Episodes[0] && !answer.FollowsEntry(e)
}

// fillFromRule fills the gates by the messages that a trace shows while a rule was broken.
func (p *Path) fillFromRule() {
	for _, point := range catalogue.Points {
		f := findFinding(p.episode.Hypotheses, point)
		o := unknown
		if f.IsConsequence {
			o = unreached
		} else if f.Verdict == model.RuledOut {
			o = passed
		}
		p.give(point, o, fact{text: f.Summary})
	}
}

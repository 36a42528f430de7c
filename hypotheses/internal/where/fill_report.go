package where

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// newPath returns a path on which nothing is known yet. e may be nil.
func newPath(g *model.Group, e *model.Episode) *Path {
	e = cmp.Or(e, &model.Episode{})
	p := &Path{group: g, episode: e, leader: say.Words("the leader"), entry: say.Words("the new entries"),
		doubts: map[*catalogue.Hypothesis]string{}, given: map[*catalogue.Hypothesis]fact{}}
	p.isCut = generic.Deref(g.Replay).Cut != nil
	p.followers = followers(e.Followers).where(func(f *model.Place) bool { return !f.Leader })

	names := answer.NameMessages(g)
	// The paper gives the reply to a snapshot a name of its own, and the counts have both kinds.
	if answer.UsesPaperNames(g) && p.countsSnapshots() {
		names.Response, names.Responses = "reply", "replies"
	}
	p.append, p.snapshot = say.Part(names.Append), say.Part(names.Snapshot)
	p.response, p.responses = say.Part(names.Response), say.Part(names.Responses)

	if e.Leader != nil {
		p.leader = say.Clause("leader {}", say.Part(*e.Leader))
	}
	if e.Index != nil {
		p.entry = say.Clause("entry {}", say.Reported(*e.Index))
	}
	return p
}

// countsSnapshots reports whether a snapshot is among the messages that the rows count.
func (p *Path) countsSnapshots() bool {
	if p.followsEntry() {
		return slices.ContainsFunc(p.followers, func(f model.Place) bool { return generic.Deref(f.Traffic).SnapshotsSent > 0 })
	}

	snapshots := sumPairs(p.group, model.MsgSnap)
	return snapshots.Sent+snapshots.Delivered > 0
}

// OfFindings returns the path that some findings are about. isHeuristic says that all lines were parsed heuristically.
func OfFindings(found *model.Findings, g *model.Group, isHeuristic bool) *Path {
	point := found.Symptom.Point
	p := OfEpisode(g, answer.StallOf(found, g), point)

	// On a trace, an answer without a stall of its own shows where the last write stands. "Writes commit" counts all of them.
	loss := LeadingLoss(found)
	isOfWholeLog := point == "" && !p.followsEntry()
	commitsNormally := found.State() == model.Fine && answer.ShowsCommit(g)

	switch {
	case loss != nil:
		p = ofLastWrite(g)
		p.addLoss(loss)
	case isOfWholeLog && g.LastWrite != nil && !commitsNormally:
		p = ofLastWrite(g)
		p.doubtLastQuorum(found)
	case generic.Deref(p.episode.Overdue).What == model.OwedResult: // the entries commit
	case generic.Deref(p.episode.Overdue).What == model.OwedCommit && found.State() != model.Down:
		p.doubts[catalogue.NoQuorum], p.doubts[catalogue.NoCommitAdvance] = "", ", but late"
	case isOfWholeLog && found.State() == model.Down: // earlier writes do not show that a step still works
		for _, h := range five {
			p.doubts[h.Point] = ""
		}
	case isOfWholeLog && found.Symptom.IsUnsafe: // a commit then does not stand for a majority
		p.doubts[catalogue.NoQuorum] = ""
	}

	if loss == nil && causes.Get(point).ID == "" {
		p.doubtByOtherStalls()
	}
	p.addOtherStep(found)
	p.isHeuristic = isHeuristic
	return p
}

// WithoutStall returns the ruling for a finding that is not a commit stall: the rows H1 to H5, with none of the marks and counts of r.
func (r Ruling) WithoutStall() Ruling {
	return r.withoutCounts(Row{Counts: "this finding is not a commit stall", IsInapplicable: true})
}

// WithoutEntry is WithoutStall for a finding that stops writes before any has an entry to follow.
func (r Ruling) WithoutEntry() Ruling {
	return r.withoutCounts(Row{Counts: "undecided: no entry is pending"})
}

func (r Ruling) withoutCounts(like Row) Ruling {
	var rows []Row
	for _, row := range r.Rows {
		if row.ID != "" {
			like.ID, like.Step, like.Point, like.Mark = row.ID, row.Step, row.Point, model.MarkUndecided
			rows = append(rows, like)
		}
	}
	return Ruling{Rows: rows}
}

// doubtByOtherStalls doubts each step at which an episode still stops writes. That is often a consequence of the answer, as when
// a loop that is blocked in applying no longer sends.
func (p *Path) doubtByOtherStalls() {
	for i := range p.group.Episodes {
		if e := &p.group.Episodes[i]; e.IsOngoing() {
			p.doubts[findPoint(answer.StopPoint(e))] = ", but a later write stops here"
		}
	}
}

// OfEpisode returns the path of the writes of e, which are seen to stop at the named point. e may be nil, and point empty.
func OfEpisode(g *model.Group, e *model.Episode, point string) *Path {
	p := newPath(g, e)
	stop := findPoint(point)
	p.isOfMinority = p.episode.MemberPoint != ""

	switch {
	case stop != nil && p.isOfTracedRule():
		p.fillFromRule()
	case p.followsEntry():
		p.fillFromFollowers(stop)
	default:
		p.fillFromLedgers(e, stop)
	}

	if stop != nil {
		p.gates[p.gateOf(stop)] = failed
		hasNoMajority := stop == catalogue.NoQuorum && answer.LacksRunningQuorum(g, e)
		p.isStated = hasNoMajority || stop.ID == "" || !HasAppends(g)
	}
	return p
}

// gateOf returns the gate of a point at which the episode stops.
func (p *Path) gateOf(point *catalogue.Hypothesis) timeline.Gate {
	if g := stopGateOf(p.episode); slices.Contains(point.Gates, g) {
		return g
	}
	return point.Gates[0]
}

// fillFromFollowers fills the gates by how far the episode's entry got towards each voter. stop may be nil.
func (p *Path) fillFromFollowers(stop *catalogue.Hypothesis) {
	for g := timeline.Sent; g <= timeline.Committed; g++ {
		isRuledOut := findFinding(p.episode.Hypotheses, catalogue.PointAt(g)).Verdict == model.RuledOut

		switch {
		case p.isOfMinority && g >= timeline.Matched:
			p.gates[g] = passed
		case stop != nil:
			p.gates[g] = p.weighBeforeBreak(g)
		case !isRuledOut:
			p.gates[g] = unknown
		case g == timeline.Committed, g > timeline.Sent && !p.isQuorum(p.voters().thatPassed(g)):
			p.gates[g] = unreached
		default:
			p.gates[g] = p.weighBeforeBreak(g)
		}
	}
}

// weighBeforeBreak returns the outcome at a gate that is not where the entry is seen to stop.
func (p *Path) weighBeforeBreak(g timeline.Gate) outcome {
	seen, _ := p.splitBySend(g)
	stopsEarlier := func(f model.Place) bool { return f.Status == "down" || parseGate(f.Gate) < g }

	switch {
	case g >= timeline.Matched:
		if p.isQuorum(p.holders()) {
			return passed
		}
	case len(seen) > 0:
		return passed
	case len(p.followers.thatPassed(g)) > 0: // their messages are only seen to be created
	case slices.ContainsFunc(p.followers.with("blocked", "late", "down"), stopsEarlier), len(p.followers.silent()) == len(p.followers):
		return unreached
	}
	return unknown
}

// fillFromLedgers fills the gates by the counts of the whole log. e and stop may be nil.
func (p *Path) fillFromLedgers(e *model.Episode, stop *catalogue.Hypothesis) {
	// Without a majority, there is no write to follow.
	if stop == catalogue.NoQuorum && !p.isOfMinority && !p.isMiscounted() {
		p.set(unreached, timeline.Sent, timeline.Heard)
		p.given[stop] = p.describeAbsentVoters()
		return
	}

	findings := p.group.Hypotheses
	if e != nil {
		findings = e.Hypotheses
	}

	for _, h := range five {
		o := outcomes[answer.MarkOf(p.group, e, new(findFinding(findings, h.Point)))]
		if stop != nil && h.Point.Gates[0] < p.gateOf(stop) {
			o = passed
		}
		if o == passed && h.inLog(p).text == "" {
			o = unknown
		}
		p.setStep(h.Point, o)
	}
}

// isMiscounted reports whether the leader's own count of its running voters is impossible, so that they may well have the entry.
func (p *Path) isMiscounted() bool {
	e := p.episode
	isCause := func(v model.Violation) bool { return len(e.Causes) > 0 && v.Name == e.Causes[0].Name }
	return slices.ContainsFunc(p.group.Violations, isCause) && !answer.LacksRunningQuorum(p.group, e)
}

// outcomes are what a mark says of the gates of its step. A step that is broken for other writes is unknown for these.
var outcomes = map[model.Mark]outcome{model.MarkShown: passed, model.MarkNotReached: unreached}

func (p *Path) setStep(point *catalogue.Hypothesis, o outcome) {
	for _, g := range point.Gates {
		p.gates[g] = o
	}
}

// findFinding returns the finding on a point, or the zero value.
func findFinding(findings []model.HypothesisResult, point *catalogue.Hypothesis) model.HypothesisResult {
	if i := slices.IndexFunc(findings, func(f model.HypothesisResult) bool { return f.Name == point.Name }); i >= 0 {
		return findings[i]
	}
	return model.HypothesisResult{}
}

// findPoint returns the failure point with a name, or nil.
func findPoint(name string) *catalogue.Hypothesis {
	if i := slices.IndexFunc(catalogue.Points, func(h *catalogue.Hypothesis) bool { return h.Name == name }); i >= 0 {
		return catalogue.Points[i]
	}
	return nil
}

// OngoingPoint returns where writes stop at the end of the logs, or nil. e may be nil.
func OngoingPoint(e *model.Episode) *catalogue.Hypothesis {
	if e == nil || !e.IsOngoing() {
		return nil
	}
	return findPoint(cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint))
}

// HasAppends reports whether the logs of g show the messages that replicate entries.
func HasAppends(g *model.Group) bool {
	return slices.ContainsFunc(g.Ledgers.Pairs, func(p model.PairRow) bool {
		return p.Type == model.MsgApp.String() || p.Type == model.MsgAppResp.String()
	})
}

package chart

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// stopOf returns the first stage that a follower is not known to pass. A status output shows a match index and no message, so it
// passes none.
func stopOf(p *model.Place) stage {
	for g, gate := range gates {
		if p.Status != "passed" && !slices.Contains(p.Passed, gate) {
			return stage(g)
		}
	}
	return numStages
}

func (s *stuckWrite) drawLink(link *Link) (model.SceneStep, model.SceneStep) {
	p := s.places[link.Node]
	if p == nil {
		return s.drawUnjudged(link)
	}

	stop := stopOf(p)
	request, response := s.newArrows(link, s.leader, countMessages(link, p))
	first := s.drawArrow(&request, p, stop)
	if first.State.IsFault() && first.State != model.StepLate {
		return first, response.absent(model.StepExpected, "expected")
	}
	return first, s.drawArrow(&response, p, stop)
}

// drawUnjudged draws a link of an episode that was decided without following the entry to each voter.
func (s *stuckWrite) drawUnjudged(link *Link) (model.SceneStep, model.SceneStep) {
	request, response := s.newArrows(link, s.leader, &link.Counts)
	expected := response.absent(model.StepExpected, "expected")

	switch {
	case s.Point == causes.NoQuorum && s.isDown(link.Node) && link.Lines[received] == nil:
		return s.drawAbsentNode(&request, "down"), expected
	case s.Point == causes.NoBroadcast && request.line() == nil:
		step := s.drawUnsent(&request)
		s.blameStage(&step, sent, link.Node)
		return step, expected
	case s.Stall.Index == nil:
		return request.absent(model.StepExpected, "expected"), expected
	}
	return request.byLines(), response.byLines()
}

// drawArrow draws a message of a follower whose entry stops at a stage.
func (s *stuckWrite) drawArrow(a *arrow, p *model.Place, stop stage) model.SceneStep {
	var step model.SceneStep
	hasHypothesis := s.Point != "" || len(s.OpenPoints) > 0 // otherwise the answer has withdrawn what the place says
	isJudged := stop < numStages && p.Gate == gates[stop] && hasHypothesis && !s.IsWaiting
	switch {
	case stop > a.first+1:
		return s.drawPassed(a, p)
	case stop < a.first: // the request was late, or is not logged
		return a.byLines()
	case p.Status == "down":
		step = s.drawAbsentNode(a, "down")
	case p.IsSilent:
		step = s.drawAbsentNode(a, "silent")
	case isJudged && p.Status == "late":
		a.count = a.counts[stop] // the others did not pass at all
		step = a.draw(model.StepLate, lateness[stop])
		s.blameStage(&step, stop, p.Node)
	case isJudged && p.Status == "blocked":
		step = s.drawBreak(a, p, stop)
		s.blameStage(&step, stop, p.Node)
	case stop == a.first && a.link.Lines[a.first] == nil:
		step = a.absent(model.StepNotLogged, "not logged")
	default:
		step = drawUndecided(a)
	}

	if len(step.Lines) == 0 {
		step.Lines = slices.Clone(p.Evidence)
	}
	return step
}

var lateness = [numStages]string{"sent late", "received late", "sent late", "received late"}

func (s *stuckWrite) drawPassed(a *arrow, p *model.Place) model.SceneStep {
	isUnmatched := p.Status == "blocked" || p.Status == "late"
	hasOnlyRejections := p.Traffic != nil && p.Traffic.Rejections > 0 && !p.Traffic.IsAcknowledged && a.line() == nil
	isRejected := a.link.IsRejected || hasOnlyRejections || isMostlyRejected(p.Traffic)
	switch {
	case a.first == responded && isUnmatched && isRejected:
		if p.Traffic != nil && p.Traffic.Rejections > 0 {
			a.count = min(a.count, p.Traffic.Rejections)
		}
		if !a.link.IsRejected { // its lines are those of some other response
			a.link = &Link{Node: a.link.Node, Lines: [numStages]*model.Event{a.link.Lines[sent], a.link.Lines[received]}}
		}
		s.blame(causes.NoQuorum, "append rejected by {nodes}", p.Node)
		return a.draw(model.StepRejected, "rejected")
	case a.first == responded && a.link.IsRejected:
		return a.draw(model.StepDone, "rejected")
	case a.line() == nil && (s.Stuck != nil || a.count == 0):
		return a.absent(model.StepNotLogged, "not logged")
	}
	return a.draw(model.StepDone, a.latency())
}

// isMostlyRejected reports whether the responses that the leader gets are rejections, apart from those to earlier appends. t may be nil.
func isMostlyRejected(t *model.Traffic) bool {
	return t != nil && t.Rejections > 0 && !t.IsAcknowledged && 2*t.Rejections > *cmp.Or(t.ResponsesReceived, new(0))
}

// drawUndecided draws a message whose arrival the judge leaves open, even if some line may belong to it.
func drawUndecided(a *arrow) model.SceneStep {
	if a.IsWaiting && a.link.Lines[a.first+1] == nil {
		return a.draw(model.StepNotLogged, "no receipt yet")
	}
	if a.link.Lines[a.first+1] != nil {
		return a.draw(model.StepNotLogged, "undecided")
	}
	return a.draw(model.StepNotLogged, "receipt not logged")
}

// drawAbsentNode draws the first message that a follower misses because it is down or silent.
func (s *stuckWrite) drawAbsentNode(a *arrow, status string) model.SceneStep {
	s.blameAbsence(a.link.Node, status)
	remark := "(node " + status + ")"
	if a.first == responded {
		return a.absent(model.StepBlocked, remark)
	}
	return a.draw(model.StepUnavailable, remark)
}

// drawBreak draws the message at whose send or receipt the entry is known to stop.
func (s *stuckWrite) drawBreak(a *arrow, p *model.Place, stop stage) model.SceneStep {
	switch {
	case stop == a.first && a.link.Ends[stop] != nil && isHeld(p.Traffic, stop):
		return a.draw(model.StepBlocked, "created, not sent")
	case stop == a.first:
		return s.drawUnsent(a)
	}

	// The last few of the repeats may still be in flight, so they are not called lost.
	s.hasUnseenSend = s.hasUnseenSend || p.IsSendUnseen
	return a.draw(model.StepLost, "not received")
}

// drawUnsent draws a message that does not exist, with the index that it should have had.
func (s *stuckWrite) drawUnsent(a *arrow) model.SceneStep {
	index := ""
	if a.first == responded {
		index = a.index()
	} else if s.Stall.Index != nil {
		index = fmt.Sprintf("#%d", s.index())
	}
	return a.absent(model.StepBlocked, join(index, "not sent"))
}

// isHeld reports whether messages of a stage were created, and never passed to the transport.
func isHeld(t *model.Traffic, g stage) bool {
	return t != nil && (g == sent && t.AppendsHeld > 0 || g == responded && t.ResponsesHeld > 0)
}

// countMessages returns the counts that the rows H1 to H3 print. If other messages among those get through a broken stage, only
// the ledger's counts are true of the arrow.
func countMessages(link *Link, p *model.Place) *[numStages]int {
	t := p.Traffic
	if t == nil {
		return &link.Counts
	}

	logged := [numStages]*int{t.AppendsSent, t.AppendsReceived, t.ResponsesSent, t.ResponsesReceived}
	if x := t.WithEntries; x != nil {
		logged = [numStages]*int{x.Sent, x.Received, x.Answered, x.Heard}
	}

	var counts [numStages]int
	for g, n := range logged {
		counts[g] = *cmp.Or(n, new(0))
	}
	if stop := stopOf(p); p.Status != "late" && (stop == received || stop == responseReceived) && counts[stop] > 0 {
		counts[stop-1], counts[stop] = link.Counts[stop-1], 0
	}
	return &counts
}

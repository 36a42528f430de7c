package diagnose

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// StuckWrite returns the write that the answer of r is about, or else the last committed write of its group. It returns nil if
// the logs show no messages or no write. o are the options of the report.
func (l *Logs) StuckWrite(r *model.Report, o Options) *chart.Entry {
	g := answer.MainGroup(r)
	if g == nil || len(g.Ledgers.Pairs) == 0 || l.Timelines.CountNodes(g.Group) > hypotheses.MostNodes {
		return nil
	}

	lives := l.Timelines.Build(g.Group)
	if len(lives) == 0 {
		return nil
	}
	s := l.findSubject(r, g, lives, o)
	return s.follow(s.life, timeline.Filter{})
}

// A subject is the write that the answer on a group is about.
type subject struct {
	group   *model.Group       // may be nil
	life    *timeline.Timeline // that has the stall, or the last one
	stall   *model.Episode     // nil if the answer follows no entry
	outcome chart.Outcome

	// The hypotheses of the answer, which the diagram marks. outage is its episode, even if that follows no entry.
	point      string
	openPoints []string
	outage     *model.Episode

	harm []model.Quote // the proof of a safety violation

	patience    timeline.Patience
	isUncounted bool // the rows H1 to H3 count another period than the wait of the write
}

// answerOn returns the answer on a group of r, or nil. g may be nil.
func answerOn(r *model.Report, g *model.Group) *model.Answer {
	switch {
	case g == nil:
		return nil
	case r.Answer != nil && r.Answer.Group == g.Group:
		return r.Answer
	}
	return g.Answer
}

// findSubject chooses the same write as the rows H1 to H5 do. lives must not be empty.
func (l *Logs) findSubject(r *model.Report, g *model.Group, lives []*timeline.Timeline, o Options) *subject {
	s := &subject{group: g, life: lives[len(lives)-1]}
	s.patience = hypotheses.Patience(s.life, l.judgeOptions(o))
	a := answerOn(r, g)
	if a == nil {
		return s
	}

	if a.Unsafe {
		s.harm = a.Proof
	}
	if a.IsNoStall() { // any write that waits belongs to another incident
		return s
	}

	// The path of the write would show the changed response, such as a rejection, as the follower's.
	if d := answer.MainDeviation(g); d != nil && d.Rule == chart.MessageChanged && g.Replay == nil {
		return s
	}

	s.openPoints, s.outage = a.OpenPoints, answer.FindStall(a, g)
	if a.FailurePoint != nil {
		s.point = *a.FailurePoint
	}

	// A trace without a stall of its own shows the write that waits at its end, unless it is healthy.
	e := s.outage
	hasOwnStall := e != nil && e.Index != nil && (len(e.Followers) > 0 || a.FailurePoint != nil)
	if !hasOwnStall && (a.State != model.Fine || !answer.ShowsCommit(g)) {
		if waiting := hypotheses.WaitingWrite(g, lives, l.judgeOptions(o)); waiting != nil {
			s.stall, s.outcome, s.isUncounted = waiting, chart.Waiting, a.FailurePoint != nil
			if a.State == model.Down && a.FailurePoint != nil && causes.Get(*a.FailurePoint).ID != "" {
				s.outcome = chart.Stuck // a broken rule stops writes at one of H1 to H5
			}
			return s
		}
	}
	if e == nil || e.Index == nil {
		return s
	}

	s.stall, s.outcome = e, outcomeOf(e, a)
	s.life = findLife(lives, e)
	return s
}

// findLife returns the life in which the leader of an episode led, or else the last one.
func findLife(lives []*timeline.Timeline, e *model.Episode) *timeline.Timeline {
	for _, t := range slices.Backward(lives) {
		if slices.ContainsFunc(t.Tenures(), func(ten *timeline.Tenure) bool { return isTenureOf(e, ten, t.Names) }) {
			return t
		}
	}
	return lives[len(lives)-1]
}

func isTenureOf(e *model.Episode, ten *timeline.Tenure, names model.NodeNames) bool {
	return e.Term != nil && *e.Term == uint64(ten.Term) && e.Leader != nil && *e.Leader == names.NodeName(ten.Leader)
}

func outcomeOf(e *model.Episode, a *model.Answer) chart.Outcome {
	switch {
	case e.Impact == model.Lost:
		return chart.Replaced
	case !e.IsOngoing():
		return chart.Delayed
	case e.IsTentative, a.State == model.Open:
		return chart.Waiting
	}
	return chart.Stuck
}

// follow returns the path of the write at f.Index, or else of the subject, or else of the last write that committed in the time
// range of f. It returns nil if there is none.
func (s *subject) follow(t *timeline.Timeline, f timeline.Filter) *chart.Entry {
	var stall *model.Episode
	index, outcome := f.Index, chart.Selected
	switch {
	case t == s.life && s.stall != nil && (index == 0 || index == t.IndexOf(*s.stall.Index)):
		index, outcome, stall = t.IndexOf(*s.stall.Index), s.outcome, s.stall
	case index == 0:
		index, outcome = findLastWrite(t, f)
	}
	if index == 0 {
		return nil
	}

	isQuoted := slices.ContainsFunc(s.harm, func(q model.Quote) bool {
		p := t.FindLine(q.Position())
		return p.OK() && findIndex(t, p) == index
	})
	e := chart.OfEntry(chart.Input{Group: cmp.Or(s.group, &model.Group{}), Lives: []*timeline.Timeline{t}},
		chart.Choice{Life: t, Index: index, Outcome: outcome, Stall: stall, IsUnsafe: len(s.harm) > 0, IsQuoted: isQuoted})
	if e.Outcome == chart.Absent && f.Index == 0 {
		return nil
	}
	if s.isUncounted {
		e.Places = nil
	}
	if e.Outcome != chart.Replaced {
		e.Times = describeTimes(t, s.group, t.Writes().Find(index))
	}

	switch {
	case stall != nil:
		e.Diagram = s.drawStall()
	case outcome == chart.Last:
		e.Diagram = s.drawCommitted(t, index)
	}
	return e
}

// findLastWrite returns the highest index that some node commits in the time range of f. If no commit is logged, it returns the
// last index of the last leader, or 0.
func findLastWrite(t *timeline.Timeline, f timeline.Filter) (last model.Index, outcome chart.Outcome) {
	// valueIn returns the value at the end of a range of positions, cut to the time range, if it changed within that.
	valueIn := func(l *timeline.Lane, lo, hi int, valueAt func(int) (model.Index, bool)) model.Index {
		after := func(at model.Stamp) int {
			return lo + sort.Search(hi-lo, func(k int) bool { return l.StampNear(lo+k) > at })
		}

		end := hi
		if f.Until != model.NoStamp {
			end = after(f.Until)
		}
		if end == lo {
			return 0
		}
		value, _ := valueAt(end)

		if begin := after(f.Since); f.Since != model.NoStamp && begin > lo {
			if before, _ := valueAt(begin); before >= value {
				return 0
			}
		}
		return value
	}

	for _, l := range t.Lanes {
		lo, hi := l.Bounds()
		last = max(last, valueIn(l, lo, hi, l.CommitAt))
	}
	if last > 0 {
		return last, chart.Last
	}

	for _, ten := range slices.Backward(t.Tenures()) {
		if ten.Lane != nil {
			return valueIn(ten.Lane, ten.Begin, ten.End, ten.Lane.LastAt), chart.LastAppended
		}
	}
	return 0, chart.Absent
}

package diagnose

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/scene"
	"github.com/raftdiag/raftdiag/timeline"
)

// StuckWrite returns the write that the answer of r is about, or else the last committed write of its group. It returns nil if
// the logs show no messages or no write. o are the options of the report.
func (l *Logs) StuckWrite(r *model.Report, o Options) *report.WritePath {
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
	outcome report.WriteOutcome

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
	if d := answer.MainDeviation(g); d != nil && d.Rule == scene.MessageChanged && g.Replay == nil {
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
			s.stall, s.outcome, s.isUncounted = waiting, report.WriteWaiting, a.FailurePoint != nil
			if a.State == model.Down && a.FailurePoint != nil && causes.Get(*a.FailurePoint).ID != "" {
				s.outcome = report.WriteStuck // a broken rule stops writes at one of H1 to H5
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

func outcomeOf(e *model.Episode, a *model.Answer) report.WriteOutcome {
	switch {
	case e.Impact == model.Lost:
		return report.WriteReplaced
	case !e.IsOngoing():
		return report.WriteDelayed
	case e.IsTentative, a.State == model.Open:
		return report.WriteWaiting
	}
	return report.WriteStuck
}

// follow returns the path of the write at f.Index, or else of the subject, or else of the last write that committed in the time
// range of f. It returns nil if there is none.
func (s *subject) follow(t *timeline.Timeline, f timeline.Filter) *report.WritePath {
	var stall *model.Episode
	index, outcome := f.Index, report.WriteSelected
	switch {
	case t == s.life && s.stall != nil && (index == 0 || index == t.IndexOf(*s.stall.Index)):
		index, outcome, stall = t.IndexOf(*s.stall.Index), s.outcome, s.stall
	case index == 0:
		index, outcome = findLastWrite(t, f)
	}
	if index == 0 {
		return nil
	}

	x := &model.Transcript{Group: t.Group, Names: t.Names, Entry: t.Entry(index)}
	if s.group != nil && t.Life == t.Lives-1 {
		x.Losses = answer.ListLosses(s.group)
	}

	w := report.NewWritePath(x, stall, outcome)
	if w.Outcome == report.WriteAbsent && f.Index == 0 {
		return nil
	}
	if s.isUncounted {
		for k := range w.Nodes {
			w.Nodes[k].Traffic = nil
		}
	}

	w.Result, w.IsDisputed = findResult(w, t), s.disputes(w, t)
	addClocks(w, t)
	if w.Outcome != report.WriteReplaced {
		timed := t.Writes().Find(index)
		w.Times = describeTimes(t, s.group, timed)
		addResponses(w, t, timed)
	}

	switch {
	case stall != nil:
		w.Sequence = s.drawStall()
	case outcome == report.WriteLast:
		w.Sequence = s.drawCommitted(t, index)
	}
	return w
}

// findLastWrite returns the highest index that some node commits in the time range of f. If no commit is logged, it returns the
// last index of the last leader, or 0.
func findLastWrite(t *timeline.Timeline, f timeline.Filter) (last model.Index, outcome report.WriteOutcome) {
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
		return last, report.WriteLast
	}

	for _, ten := range slices.Backward(t.Tenures()) {
		if ten.Lane != nil {
			return valueIn(ten.Lane, ten.Begin, ten.End, ten.Lane.LastAt), report.WriteLastAppended
		}
	}
	return 0, report.WriteAbsent
}

// addClocks records how the clocks of the nodes relate to the leader's.
func addClocks(w *report.WritePath, t *timeline.Timeline) {
	w.HasOneClock, w.Resolution = t.HasOneClock(), t.Resolution()
	leader := slices.IndexFunc(w.Nodes, func(n report.WriteNode) bool { return n.IsLeader })
	if leader < 0 {
		return
	}

	for k := range w.Nodes { // in the order of t.Nodes
		w.Nodes[k].Offset, _ = t.Offset(t.Nodes[leader], t.Nodes[k])
	}
}

// findResult returns the first result with the index of a write that its leader logs, before it uses that index again or restarts.
func findResult(w *report.WritePath, t *timeline.Timeline) *report.WriteResult {
	if w.Appended == nil {
		return nil
	}
	p := t.FindLine(model.Position{Source: w.Appended.Source, Line: w.Appended.Line})
	if !p.OK() {
		return nil
	}

	index := t.IndexOf(w.Index)
	_, hi := p.Lane.Bounds()
	for i := p.I + 1; i < hi; i++ {
		e := p.Lane.Event(i)
		isOwn, isTimeout := e.Index == index, e.Kind == model.ProposalTimedOut
		switch {
		case e.Kind == model.Booted, isOwn && e.Kind == model.Proposed:
			return nil
		case isOwn && (isTimeout || e.Kind == model.Replied):
			return &report.WriteResult{Instant: report.Instant{Time: e.Time, Source: e.Pos.Source, Line: e.Pos.Line},
				Node: w.Leader, HasFailed: isTimeout || e.Text != "", IsTimeout: isTimeout}
		}
	}
	return nil
}

// disputes reports whether the answer is a safety violation, and quotes the index of a write or that index has had another entry.
func (s *subject) disputes(w *report.WritePath, t *timeline.Timeline) bool {
	if len(s.harm) > 0 && w.Earlier > 0 {
		return true
	}
	return slices.ContainsFunc(s.harm, func(q model.Quote) bool {
		p := t.FindLine(q.Position())
		return p.OK() && findIndex(t, p) == t.IndexOf(w.Index)
	})
}

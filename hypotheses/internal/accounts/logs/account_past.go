package logs

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The accounts have a past. The leaders' logs show when the quorum or a voter was out of step, and when it was in step again. Each such
// disturbance is a closed span, if something was owed while it lasted.

// A period begins when every voter is in step again.
type period struct {
	timeline.Period
	begin, end timeline.Cut
}

// mostRecalled bounds the disturbances of one period that are read as they were, since each takes a pass over the period. A member that
// stays down keeps the whole log in one period. The newest ones count.
const mostRecalled = 8

// readHistory returns the spans of a life that may have recovered from disturbances.
func (in *input) readHistory() []*span {
	for _, p := range in.timeline.Periods(in.patience) {
		in.periods = append(in.periods, period{p, in.timeline.CutAt(p.Begin, 0), in.timeline.CutAt(p.End, 0)})
	}

	switch len(in.periods) {
	case 0:
		return in.readAccounts()
	case 1:
		return in.withDisturbances(in.periods[0], in.readAccounts())
	}

	// The newest come first, so that they lead a fault that lasts through several periods.
	var spans []*span
	for k, p := range slices.Backward(in.periods) {
		w := in.window(p.begin, p.end)
		if p.Recovered.OK() {
			w.period = &in.periods[k]
		}
		spans = append(spans, in.withDisturbances(p, w.readAccounts())...)
	}
	return append(spans, in.readWholeLife()...)
}

// periodOf returns the number of the period that has a line, from 1, or 0 if there are none. Without a line, it is the last.
func (in *input) periodOf(at timeline.Proof) int {
	return sort.Search(len(in.periods), func(k int) bool { return at.OK() && !in.periods[k].begin.Precedes(at) })
}

// isOfPeriod reports whether a span opens in the period that is read. A doubt, or a span that opens after the recovery and is still open,
// only says that the period's lines end too soon.
func (in *input) isOfPeriod(s *span) bool {
	p := in.period
	switch {
	case p == nil:
		return true
	case !s.IsOngoing():
		return &in.life.periods[in.life.periodOf(s.At)-1] == p
	}
	return s.State != check.Open && s.At.OK() && !in.life.timeline.CutAt(p.Recovered, 0).Precedes(s.At)
}

// withDisturbances returns the spans of a period together with those of its disturbances, the one that says more first.
func (in *input) withDisturbances(p period, own []*span) []*span {
	outages := generic.Filter(p.Disturbances, func(d timeline.Disturbance) bool { return d.Node == 0 })

	// During an outage, every voter is out of step.
	absences := generic.Filter(p.Disturbances, func(d timeline.Disturbance) bool {
		return d.Node != 0 && !slices.ContainsFunc(outages, func(o timeline.Disturbance) bool { return o.IsMostOf(d) })
	})

	var first, last []*span
	for _, list := range [][]timeline.Disturbance{outages, absences} {
		for _, d := range list[max(0, len(list)-mostRecalled):] {
			switch s := in.readDisturbance(p, d); {
			case s == nil:
			case slices.ContainsFunc(own, s.isSharpenedBy):
				last = append(last, s)
			default:
				first = append(first, s)
			}
		}
	}
	return slices.Concat(first, own, last)
}

// readDisturbance returns the span of a disturbance, or nil if nothing was overdue in it.
//
// Once a fault has healed, its messages are sent again and arrive, which makes most faults look like a delay in transit. So this reads
// only the first two thirds. In the last, the cluster may merely be electing a leader or catching up.
func (in *input) readDisturbance(p period, d timeline.Disturbance) *span {
	moment := in.timeline.CutInto(d, 2)
	if start, ok := in.timeline.ResumesWithStart(d.Node, moment); ok && d.Node != 0 && followsCleanStop(start) { // that is routine
		return nil
	}

	// The windows of one period overlap, so keeping them all would take several times its memory.
	w := in.window(p.begin, moment)
	defer w.release()

	var spans []*span
	if d.Node == 0 {
		spans = w.readOutages()
	} else {
		spans = w.enter(model.MembersAccount, w.accountForMembers())
	}

	k := slices.IndexFunc(spans, func(s *span) bool {
		if d.Node != 0 {
			return s.IsOngoing() && !s.affectsWrites() && slices.Contains(s.Nodes, d.Node)
		}
		return s.IsOngoing() && s.State == check.Down && !s.isDoubt() && !s.isInterrupted
	})
	if k < 0 {
		return nil
	}

	s := spans[k]
	s.To = momentAt(d.To)
	s.recalled = explainAt(incident{s}.symptom(), moment)
	s.At, s.entries, s.vacancies, s.absences = in.inLife(s.At), nil, nil, nil

	if d.Node != 0 {
		s.Says = say.Format("node {} did not keep up with the leader for {}", say.ID(in, d.Node), sayLength(d))
		return s
	}

	s.Says = say.Format("writes did not commit for {}; meanwhile, {}", sayLength(d), say.Part(s.Says))
	if s.Stall != nil {
		s.State = check.Delayed
	}

	// Without a write, the first line of an outage is a campaign or an error, which may come long after its start.
	if in.timeline.CutInto(d, 1).Precedes(s.At) {
		s.From = momentAt(d.From)
	}
	return s
}

// isSharpenedBy reports whether a span of the whole period says all that the span of a disturbance does. Later lines can prove that
// voters were down or paused, but must not turn an incident into another.
func (s *span) isSharpenedBy(o *span) bool {
	if !s.overlaps(o) || s.affectsWrites() != o.affectsWrites() {
		return false
	}
	if !s.affectsWrites() {
		return s.sharesNode(o)
	}

	hasSlept := func(p *timeline.Place) bool { return p.Asleep.OK() }
	wasPaused := o.Point() != nil && len(o.entries) > 0 && slices.ContainsFunc(o.entries[0].blocked, hasSlept)
	return s.Point() == nil || s.Point() == o.Point() || o.lacksVoters() || wasPaused
}

// endEarlierRun returns the spans of an earlier life. Writes that succeed in this one close them.
func (in *input) endEarlierRun(spans []*span) (ended []*span) {
	for _, s := range spans {
		if s.IsOngoing() && in.owed != nil && in.owed.FindService(s.in.inLife(s.At)).OK() {
			if s.Point() == nil && s.fault() == "" && s.affectsWrites() { // it only says that its logs end too soon
				continue
			}

			ten := in.lastTenure()
			s.To = momentAt(ten.Lane.Proof(ten.Begin))
			if s.fault() == causes.NodeDown {
				s.Says = say.Format("{} {} down until the cluster started again", say.Nodes(in, s.Nodes), say.Plural(len(s.Nodes), "was", "were"))
			}
		}
		ended = append(ended, s)
	}
	return ended
}

func sayLength(d timeline.Disturbance) say.Value {
	if d.Lasts == 0 {
		return say.CountOf(d.Rounds, "round")
	}
	return say.Elapsed(d.From, d.To, d.Lasts)
}

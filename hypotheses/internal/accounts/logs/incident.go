package logs

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An incident is spans that overlap, and share a node or a blocked write. The first one leads: it gives the symptom and the state.
type incident []*span

func (x incident) lead() *span { return x[0] }

// join returns the incidents of a life's spans, in the order of time. An earlier span in the list leads a later one of its class.
func (in *input) join(spans []*span) (incidents []incident) {
	spans = slices.Concat(slices.DeleteFunc(slices.Clone(spans), (*span).isOutdated), generic.Filter(spans, (*span).isOutdated))
	slices.SortStableFunc(spans, func(a, b *span) int { return cmp.Compare(a.class(), b.class()) })

	// Trying each pair would be quadratic in a long log. An incident that has ended has spans only of its own period, and its aftermath
	// in the next. Two stalls that have ended are never one, since something has committed between them.
	var open []int
	stalls, others := map[int][]int{}, map[int][]int{}

	for _, s := range spans {
		s.Period = in.periodOf(s.At)
		isEndedStall := s.Stall != nil && s.recalled == nil && !s.IsOngoing()

		// A fault that lets voters respond, such as a slow disk, outlasts its period.
		if k := s.findSequel(incidents); k >= 0 {
			incidents[k] = append(incidents[k], s)
			continue
		}

		near := slices.Concat(open, others[s.Period], others[s.Period-1])
		if !isEndedStall {
			near = slices.Concat(near, stalls[s.Period], stalls[s.Period-1])
		}
		slices.Sort(near)

		switch k := slices.IndexFunc(near, func(i int) bool { return incidents[i].lead().includes(s) }); {
		case k >= 0:
			incidents[near[k]] = append(incidents[near[k]], s)
			continue
		case s.IsOngoing():
			open = append(open, len(incidents))
		case isEndedStall:
			stalls[s.Period] = append(stalls[s.Period], len(incidents))
		default:
			others[s.Period] = append(others[s.Period], len(incidents))
		}
		incidents = append(incidents, incident{s})
	}

	slices.SortStableFunc(incidents, func(x, y incident) int {
		a, b := x.lead(), y.lead()
		return cmp.Or(a.Period-b.Period, cmp.Compare(a.term(), b.term()), a.At.I-b.At.I)
	})
	return incidents
}

// isOutdated reports whether a span is still open only because its leader's log ends, and the voters that it missed have restarted since.
// It then leads only if no other span says why writes still fail.
func (s *span) isOutdated() bool {
	if !s.IsOngoing() || !s.affectsWrites() || !s.At.OK() {
		return false
	}

	var leader model.NodeID
	var missed []model.NodeID
	switch {
	case len(s.absences) > 0:
		leader, missed = s.absences[0].Tenure.Leader, s.Nodes
	case len(s.entries) > 0:
		leader, missed = s.entries[0].Stall.Tenure.Leader, where.NodesOf(s.entries[0].DownVoters())
	}

	hasRestarted := func(n model.NodeID) bool {
		l := s.in.timeline.Lane(n)
		if l == nil || s.in.isDown(n) {
			return false
		}
		start, hasStart := l.Last(model.Booted, l.End().I+1)
		return hasStart && start.Time() > s.At.Time()
	}
	return slices.ContainsFunc(missed, hasRestarted) && (s.in.isDown(leader) || s.in.isStopped(leader))
}

// A class says how much a span proves.
type class int

const (
	ofWrites class = iota // they fail or wait
	ofMember              // a quorum works without it
	ofShare               // some writes fail or are late, which a member may be the reason for
	ofDoubt
)

func (s *span) class() class {
	switch {
	case s.isDoubt():
		return ofDoubt
	case s.affectsWrites():
		return ofWrites
	case s.outcome != "":
		return ofShare
	}
	return ofMember
}

// includes reports whether o belongs to the incident that s leads.
func (s *span) includes(o *span) bool {
	isStuckTerm := func(t model.Term) bool { return slices.Contains(s.LeaderTerms, t) }
	isElectionForStall := s.account == model.WritesAccount && o.account == model.LeadershipAccount &&
		slices.ContainsFunc(o.LeaderTerms, isStuckTerm)

	switch {
	case isElectionForStall, o.isAftermath && s.affectsWrites():
		return true
	case s.isBreach, o.isBreach, !s.overlaps(o):
		return false
	case o.IsOngoing() && !s.IsOngoing():
		return o.isRecoveringFrom(s)
	case !o.IsOngoing() && o.isOverBefore(s, 0):
		return false
	case o.class() == ofWrites:
		return s.blocksSameWrites(o)
	case s.sharesNode(o):
		return true
	case o.class() == ofDoubt:
		// That a member is missing does not show whether writes commit. The clients' results do, and a crash is reason enough.
		return s.class() != ofMember || o.Overdue != nil || s.Overdue != nil && s.fault() != ""
	}

	// While writes do not commit, no member keeps up with a leader.
	return s.affectsWrites() && !s.isPartial && !o.isOwnFault
}

// findSequel returns the incident that has the fault of s again before the lines of its period end, or -1.
func (s *span) findSequel(incidents []incident) int {
	if s.closedBy == nil || s.fault() == "" {
		return -1
	}
	return slices.IndexFunc(incidents, func(x incident) bool {
		return slices.ContainsFunc(x, func(o *span) bool { return o.Period > s.Period && s.isSameFault(o) && !s.closedBy.end.Precedes(o.At) })
	})
}

func (s *span) isSameFault(o *span) bool {
	return s.fault() == o.fault() && slices.Equal(s.Nodes, o.Nodes)
}

// blocksSameWrites reports whether the writes of o wait for s, which overlaps it.
func (s *span) blocksSameWrites(o *span) bool {
	switch {
	case o.isInterrupted && s.account == model.LeadershipAccount:
		return true
	case s.Stall != nil && o.Stall != nil && s.in == o.in && !o.IsOngoing():
		return false // something has committed between them
	case o.Point() == catalogue.ApplyStalled && o.Assumes == "" && o.fault() != causes.FollowerLagging:
		return s.Point() == catalogue.ApplyStalled // those have committed
	}
	return s.state() == model.Down || o.state() != model.Down || !o.IsOngoing()
}

// overlaps reports whether two spans share a moment. Without times, they may.
func (s *span) overlaps(o *span) bool {
	return !s.isOverBefore(o, answer.Aftermath) && !o.isOverBefore(s, answer.Aftermath)
}

// isOverBefore reports whether s has been over for some time when o opens.
func (s *span) isOverBefore(o *span, by time.Duration) bool {
	switch {
	case s.IsOngoing():
		return false
	case s.Period != o.Period:
		return s.Period < o.Period
	case s.To.Time == nil || o.From.Time == nil || !o.At.OK():
		return false
	}

	// The clocks of two logs may differ, so the end of a stall is taken from o's own log: there, its entry commits.
	end := phrase.ParseTime(s.To.Time)
	commit := s.findCommitIn(o.At.Lane)
	if commit.OK() && generic.Deref(s.To.Line).Source != o.At.Position().Source && commit.Time() != model.NoStamp {
		end = commit.Time().Time()
	}
	return phrase.ParseTime(o.From.Time).Sub(end) >= by
}

// findCommitIn returns the line at which a node commits the entry of s, if there is one.
func (s *span) findCommitIn(l *timeline.Lane) timeline.Proof {
	if s.Stall == nil {
		return timeline.Proof{}
	}
	return l.Reaches(l.CommitAt, s.Stall.Index)
}

// isRecoveringFrom reports whether the open span s may be what is left of an outage that is over. A member gets an election timeout to
// catch up, and one that does not has a fault of its own.
func (s *span) isRecoveringFrom(outage *span) bool {
	saysMore := s.isOwnFault || s.Overdue != nil || len(s.entries) > 0 && outage.Point() == nil
	if s.class() != ofMember || saysMore || !outage.affectsWrites() {
		return false
	}

	l := s.At.Lane
	commit := outage.findCommitIn(l)
	return commit.OK() && !l.Overdue(s.in.patience, commit.I, l.End().I)
}

// describe returns the episode of an incident. Its symptom, state and times come from its spans, and its causes from the explainers.
func (x incident) describe() model.Episode {
	s := x.lead()
	r := s.Result

	// A fault that outlasts periods began in the oldest, which comes last.
	for _, o := range x[1:] {
		if o.closedBy != nil && o.Period < s.Period && o.isSameFault(s) {
			r.From = o.From
		}
	}

	// The lines of one span may end with the term or the process of a leader, which need not be when writes commit again.
	for _, o := range x[1:] {
		if o.recalled == nil || !o.affectsWrites() || r.To.Time == nil {
			continue
		}
		from, to := phrase.ParseTime(o.From.Time), phrase.ParseTime(o.To.Time)
		if phrase.ParseTime(r.From.Time).Sub(from) > to.Sub(from)/3 {
			r.From = o.From
		}
		if to.Sub(phrase.ParseTime(r.To.Time)) > to.Sub(from)/3 {
			r.To = o.To
		}
	}

	e := check.NewEpisode(&r)
	e.Basis = s.findBasis()
	nodes := slices.Compact(slices.Sorted(slices.Values(s.Nodes)))
	e.Span = &model.AccountSpan{Account: s.account, State: s.state(), Nodes: formatIDs(s.in, nodes)}
	return withExplanation(e, s.in, explain(x.symptom()))
}

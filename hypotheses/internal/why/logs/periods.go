package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// The checks look for one fault, and most of them at the end of the logs. In the log of a running cluster, they would mix the lines
// of several incidents, and miss those that have ended. So each period of such a log is judged from its own lines.

// A period is a part of a life, with its results.
type period struct {
	timeline.Period
	begin, recovered, end timeline.Cut
	results               []*result
}

// judgePeriods replaces the results of the whole life by those of its periods, if it has a disturbance that is over.
func (c *combiner) judgePeriods() {
	// A test is about what explains its failure, and an impossible state may be the cause of anything later.
	if c.in.test != raftdiag.NoTest || len(c.states) > 0 {
		return
	}

	t := c.timeline
	var periods []*period
	for _, p := range t.Periods(c.in.patience) {
		periods = append(periods, &period{Period: p, begin: t.CutAt(p.Begin, 0), recovered: t.CutAt(p.Recovered, 0), end: t.CutAt(p.End, 0)})
	}
	if periods == nil {
		return
	}

	for k, p := range periods {
		found := c.results
		if len(periods) > 1 {
			if own, ok := c.judgeWindow(p.begin, p.end); ok {
				found = own
			}
		}

		// Neighbours share their healthy traffic, and a result belongs to the period in which it begins.
		p.results = generic.Filter(found, func(r *result) bool {
			if k == len(periods)-1 {
				return !r.At.OK() || p.begin.Precedes(r.At)
			}
			next := periods[k+1].begin
			return p.begin.Precedes(r.At) && (!next.Precedes(r.At) || r.endsBefore(next))
		})
		c.recallDisturbances(p)
		if k > 0 {
			periods[k-1].handOver(p)
		}
	}

	c.results = nil
	for k, p := range periods {
		for _, r := range p.results {
			r.Period = k + 1
		}
		c.results = append(c.results, p.results...)
	}
	noteLaterCommits(c)
}

// judgeBeforeFailure judges the last period of a failed test from its own lines, unless the whole life already shows an entry or a member
// that is stuck in it. Otherwise the test's earlier changes of leader can hide that.
func (c *combiner) judgeBeforeFailure() {
	f := c.in.owed.Failure()
	if f == nil || !f.Begin().OK() {
		return
	}
	if slices.ContainsFunc(c.results, func(r *result) bool {
		return r.Point() != catalogue.NoLeader && f.Concerns(new(check.NewEpisode(&r.Result)))
	}) {
		return
	}

	if own, ok := c.judgeWindow(c.timeline.CutAt(f.Begin(), 0), nil); ok {
		c.results = append(slices.DeleteFunc(c.results, (*result).IsOngoing), generic.Filter(own, (*result).IsOngoing)...)
		noteLaterCommits(c)
	}
}

// judgeWindow runs the checks on the rows between two cuts. It reports false if they find an impossible state that the whole life does
// not have, which only the cuts can have caused.
func (c *combiner) judgeWindow(from, to timeline.Cut) (results []*result, ok bool) {
	c.timeline.VisitWindow(from, to, func(t *timeline.Timeline) {
		w := &combiner{timeline: t, in: c.in.forWindow(t, to == nil)}
		w.runSteps()
		results, ok = w.results, len(w.states) == 0

		// The reply to a client, or the entry that replaced its own, may lie outside the window.
		isAboutApply := func(r *result) bool { return r.Point() == catalogue.ApplyStalled }
		if !slices.ContainsFunc(c.results, isAboutApply) {
			results = slices.DeleteFunc(results, isAboutApply)
		}

		// The lanes of the window end with it.
		for _, r := range results {
			if r.At.OK() {
				r.At.Lane = c.timeline.Lane(r.At.Lane.Node)
			}
		}
	})
	return results, ok
}

// forWindow returns the input for a part of the life. reachesEnd is set if that part lasts to the end of the logs.
func (in *input) forWindow(t *timeline.Timeline, reachesEnd bool) *input {
	w := &input{test: in.test, timeline: t, options: in.options, shows: in.shows, patience: in.patience, owed: in.owed}
	if !reachesEnd {
		w.owed = nil
		w.options.Complete, w.options.Quiet, w.options.Probes = false, 0, nil
		w.patience.Complete, w.patience.Probes = false, nil
	}
	return w
}

// handOver settles the results that are ongoing at the end of p. A fault that does not keep voters from responding, such as a blocked
// state machine, continues in the next period. Any other is over, since every voter is in step again.
func (p *period) handOver(next *period) {
	p.results = slices.DeleteFunc(p.results, func(r *result) bool {
		if !r.IsOngoing() {
			return false
		}

		k := slices.IndexFunc(next.results, func(o *result) bool { return o.check == r.check && o.Node == r.Node && !p.end.Precedes(o.At) })
		if k >= 0 {
			next.results[k].From = r.From
			return true
		}

		r.To = momentAt(p.Recovered)
		return r.State == check.Open || p.recovered.Precedes(r.At) // these only say that the window ends too soon
	})
}

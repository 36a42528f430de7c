package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// Later lines may sharpen an incident, but must not erase it or turn it into another. Once a fault has healed, its messages are sent
// again and arrive, which makes most faults look like a delay in transit. So an incident that is over is also judged as it was while
// it lasted.

// mostRecalled bounds the disturbances of one period that are judged again, since each takes a pass over the period. A member that is
// down for good keeps the whole log in one period. The newest ones count.
const mostRecalled = 8

// recallDisturbances adds to a period what the checks find in each of its disturbances before that ends.
func (c *combiner) recallDisturbances(p *period) {
	outages := generic.Filter(p.Disturbances, func(d timeline.Disturbance) bool { return d.Node == 0 })
	for _, d := range outages[max(0, len(outages)-mostRecalled):] {
		c.recallOutage(p, d)
		c.coverOutage(p, d)
	}

	// During an outage, every voter is out of step.
	impairments := generic.Filter(p.Disturbances, func(d timeline.Disturbance) bool {
		return d.Node != 0 && !slices.ContainsFunc(outages, func(o timeline.Disturbance) bool { return o.IsMostOf(d) })
	})
	for _, d := range impairments[max(0, len(impairments)-mostRecalled):] {
		c.recallImpairment(p, d)
	}
}

// judgeDuring returns the results that are ongoing in a disturbance, and the moment at which they are. That leaves out its last
// third, in which the fault may have healed while the cluster still elects a leader or catches up.
func (c *combiner) judgeDuring(p *period, d timeline.Disturbance) (ongoing []*result, moment timeline.Cut) {
	moment = c.timeline.CutInto(d, 2)
	found, ok := c.judgeWindow(p.begin, moment)
	if !ok {
		return nil, moment
	}
	return generic.Filter(found, (*result).IsOngoing), moment
}

// listDuring returns the results of a period that begin during a disturbance, or begin earlier and have not ended by then.
func (c *combiner) listDuring(p *period, d timeline.Disturbance) []*result {
	from, to := c.timeline.CutAt(d.From, 0), c.timeline.CutAt(d.To, 0)
	return generic.Filter(p.results, func(r *result) bool {
		return r.At.OK() && !to.Precedes(r.At) && (from.Precedes(r.At) || !r.endsBefore(from))
	})
}

// endsBefore reports whether a result is over at a cut, by the clock of the log in which it begins, or else by the line that ends it.
func (r *result) endsBefore(cut timeline.Cut) bool {
	l := r.At.Lane
	if _, hi := l.Bounds(); r.To.Time == nil && r.To.Line != nil {
		at := l.Proof(min(cut[l.Node], hi-1)).Position()
		return at.Source == r.To.Line.Source && r.To.Line.Line < at.Line
	}
	return r.To.Time != nil && phrase.DecodeStamp(r.To.Time) < l.StampNear(cut[l.Node])
}

func describeLength(d timeline.Disturbance) string {
	if d.Lasts == 0 {
		return phrase.CountOf(d.Rounds, "round")
	}
	return phrase.Duration(d.Lasts)
}

func (c *combiner) recallOutage(p *period, d timeline.Disturbance) {
	ongoing, moment := c.judgeDuring(p, d)

	// A result with neither a failure point nor a stuck entry only says that no commit has been seen yet.
	k := slices.IndexFunc(ongoing, func(r *result) bool { return r.State == check.Down && (r.Point() != nil || r.Stall != nil) })
	if k < 0 {
		return
	}

	then := ongoing[k]
	later := generic.Filter(c.listDuring(p, d), func(r *result) bool { return r.State != check.Impaired })
	isAsGood := func(r *result) bool {
		// Only the later lines can prove that voters were down, or paused.
		isSharper := len(r.Causes) > 0 && (r.Causes[0].Name == causes.DeadVoters || r.Causes[0].Name == causes.ProcessPaused)
		return then.Point() == nil || r.Point() == then.Point() || isSharper && r.Point() != nil
	}
	if slices.ContainsFunc(later, isAsGood) {
		return
	}

	c.endRecalled(then, d, moment)
	then.Says = fmt.Sprintf("writes did not commit for %s; meanwhile, %s", describeLength(d), then.Says)
	if then.Stall != nil && !slices.ContainsFunc(later, func(r *result) bool { return r.State == check.Lost }) {
		then.State = check.Delayed
	}
	p.results = append(slices.DeleteFunc(p.results, func(r *result) bool { return slices.Contains(later, r) && !r.IsOngoing() }), then)
}

// coverOutage gives the results of an outage its whole duration. Their own lines end with the term or the process of a leader, which
// need not be when writes commit again.
func (c *combiner) coverOutage(p *period, d timeline.Disturbance) {
	found := generic.Filter(c.listDuring(p, d), func(r *result) bool { return r.State != check.Impaired && r.To.Time != nil })
	if len(found) != 1 {
		return
	}

	r := found[0]
	if c.timeline.CutInto(d, 1).Precedes(r.At) {
		r.From = momentAt(d.From)
	}
	if r.endsBefore(c.timeline.CutInto(d, 2)) {
		r.To = momentAt(d.To)
	}
}

func (c *combiner) recallImpairment(p *period, d timeline.Disturbance) {
	isOfNode := func(r *result) bool { return r.State == check.Impaired && (r.Node == d.Node || namesNode(r, d.Node)) }
	if slices.ContainsFunc(c.listDuring(p, d), isOfNode) {
		return
	}

	ongoing, moment := c.judgeDuring(p, d)
	k := slices.IndexFunc(ongoing, isOfNode)
	if k >= 0 && !c.isCleanRestart(d.Node, moment) {
		c.endRecalled(ongoing[k], d, moment)
		ongoing[k].Says = fmt.Sprintf("node %s did not keep up with the leader for %s", d.Node, describeLength(d))
		p.results = append(p.results, ongoing[k])
	}
}

// endRecalled ends a result that was found at some moment of a disturbance, and adds what the later lines show of nodes that it takes
// for down. One that resumes with a start was down. Without a start, it may as well have been paused.
func (c *combiner) endRecalled(r *result, d timeline.Disturbance, moment timeline.Cut) {
	r.To = momentAt(d.To)
	if len(r.Causes) == 0 || !causes.Has(r.Causes[0].Name, causes.NodeIsDown) {
		return
	}

	cause, restarts := &r.Causes[0], 0
	for _, l := range c.timeline.Lanes {
		if start, ok := c.timeline.ResumesWithStart(l.Node, moment); ok && slices.Contains(cause.Nodes, l.Node.String()) {
			cause.Evidence = check.AddQuotes(cause.Evidence, c.in.quote(start, "node %s restarts", l.Node)...)
			restarts++
		}
	}
	cause.Proven = cause.Proven || restarts == len(cause.Nodes)
	r.Assumes = "" // that their logs were not cut short
}

// isCleanRestart reports whether a node has shut down before some moment and starts after it, which is routine.
func (c *combiner) isCleanRestart(n raftdiag.NodeID, moment timeline.Cut) bool {
	start, ok := c.timeline.ResumesWithStart(n, moment)
	return ok && followsCleanStop(start)
}

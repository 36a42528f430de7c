package logs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// joinStalls merges the stalls of successive leaders into one incident if nothing commits between them.
func joinStalls(c *combiner) {
	stalls := generic.Filter(c.results, func(r *result) bool { return r.Stall != nil })
	slices.SortStableFunc(stalls, func(a, b *result) int { return cmp.Compare(a.term(), b.term()) })
	for len(stalls) > 0 {
		n := 1
		for n < len(stalls) && stallContinues(c.timeline, stalls[n-1].Stall, stalls[n].Stall) {
			n++
		}
		if n > 1 {
			c.join(stalls[:n])
		}
		stalls = stalls[n:]
	}
}

// join keeps the stall that explains a series best, and gives it the times of the whole series.
// That is the newest with a failure point if writes are still stuck, and otherwise the first.
func (c *combiner) join(series []*result) {
	first, last := series[0], series[len(series)-1]
	located := generic.Filter(series, func(r *result) bool { return r.Point() != nil })
	if len(located) == 0 {
		located = series
	}

	// After several leaders in a row have failed, only a commit ends the stall, and not the election of one more.
	if last.State == check.Down && c.in.seesAllVoters() && !c.timeline.CommitUnderLaterLeader(last.Stall).OK() && !c.in.isPassedLater(last) {
		last.To = check.Moment{}
	}

	kept := located[0]
	if isNeverCommitted := last.State == check.Down && c.in.findCommitAfter(last) == nil; last.IsOngoing() || isNeverCommitted {
		kept = located[len(located)-1]
		kept.State = last.State
	}

	kept.From, kept.To = first.From, last.To
	kept.Says += fmt.Sprintf("; the stall spans terms %d to %d", first.term(), last.term())
	for _, r := range located {
		if r.Point() == kept.Point() {
			kept.Causes = check.AppendNewCauses(kept.Causes, r.Causes...)
		}
	}
	c.results = slices.DeleteFunc(c.results, func(r *result) bool { return r != kept && slices.Contains(series, r) })
}

// stallContinues reports whether nothing commits from the start of one stall to the start of a later leader's.
func stallContinues(t *timeline.Timeline, s, later *timeline.Stall) bool {
	if !s.Open || later.Tenure.Term == s.Tenure.Term {
		return false
	}

	// A new leader's commit index may rise just by learning of earlier commits.
	before := max(s.Commit, t.CommitThrough(s.Tenure.Term))
	return max(later.Commit, t.CommitThrough(later.Tenure.Term-1)) <= before
}

package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// callResults are the results of both judges of calls on one cluster.
type callResults struct {
	rules  *contract.Result
	probes *follow.Result   // may be nil
	onsets []*follow.Result // on other windows of the same stall
}

// checkCalls returns the results by the name of the cluster. t may be nil.
func checkCalls(t *calltrace.Trace, names model.NodeNames) map[string]*callResults {
	if t == nil {
		return nil
	}
	results := checkWindow(t, names)

	// A mistake that is made once, such as a dropped snapshot, shows only in the window in which the stall began.
	for _, window := range t.OtherWindows() {
		others := checkWindow(window, names)
		for _, c := range window.Clusters {
			for _, r := range results {
				if other := others[c.Name]; other != nil && r.rules.Continues(c) {
					r.addWindow(other)
				}
			}
		}
	}
	return results
}

// checkWindow gives each call to both of its judges in one pass.
func checkWindow(t *calltrace.Trace, names model.NodeNames) map[string]*callResults {
	rules := contract.Checker{Names: names}
	probes := follow.NewChecker(t.Clusters)
	for c, rec := range t.CallsAndRecords() {
		if rec != nil {
			probes.AddRecord(rec)
			continue
		}
		rules.Add(c)
		probes.Add(c)
	}

	results := map[string]*callResults{}
	followed := probes.Finish()
	for name, r := range rules.Finish() {
		results[name] = &callResults{rules: r, probes: followed[name]}
	}
	return results
}

func (r *callResults) addWindow(other *callResults) {
	isSameStall := r.rules.IsStuckSince(other.rules.Cluster)
	r.rules.AddWindow(other.rules, isSameStall)
	if isSameStall {
		r.onsets = append(r.onsets, other.probes)
	}
}

// findFollowed returns the findings of the probes. Messages that are still being lost come before those of an earlier window.
func (r *callResults) findFollowed(lives []*timeline.Timeline, o check.Options) follow.Findings {
	found := r.probes.Find(lives, o)
	for _, onset := range r.onsets {
		if len(found.Losses) == 0 {
			found.Losses = r.probes.StillOpen(onset.Find(lives, o).Losses)
		}
	}
	return found
}

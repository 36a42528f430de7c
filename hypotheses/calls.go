package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// checkCalls gives each call to both of its judges in one pass, and returns their results by cluster. t may be nil.
func checkCalls(t *calltrace.Trace) (map[string]*contract.Result, map[string]*follow.Result) {
	if t == nil {
		return nil, nil
	}

	var rules contract.Checker
	probes := follow.NewChecker(t.Clusters)
	for c, rec := range t.CallsAndRecords() {
		if rec != nil {
			probes.AddRecord(rec)
			continue
		}
		rules.Add(c)
		probes.Add(c)
	}
	return rules.Finish(), probes.Finish()
}

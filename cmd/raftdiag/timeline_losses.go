package main

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
)

// addLosses gives the last transcript of each group the statements at which its messages end. Only a trace of calls has them.
func addLosses(r *analysis.Logs, q analysis.Query, list []raftdiag.Transcript) {
	if r.Calls == nil || len(r.Calls.Clusters) == 0 {
		return
	}
	judged := r.JudgeFor(q)
	q.Module = gotest.FindModule(".")
	q.QuoteSource(judged)

	last := map[string]*raftdiag.Transcript{}
	for i := range list {
		last[list[i].Group] = &list[i]
	}
	for i := range judged.Groups {
		if g := &judged.Groups[i]; last[g.Group] != nil {
			last[g.Group].Losses = answer.ListLosses(g)
		}
	}
}

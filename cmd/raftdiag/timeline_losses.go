package main

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
)

// addLosses gives the last transcript of each group the statements at which its messages end. Only a trace of calls has them.
func (r *openedLogs) addLosses(q query, list []raftdiag.Transcript) {
	if r.Calls == nil || len(r.Calls.Clusters) == 0 {
		return
	}
	judged := r.judge(q)
	q.module = gotest.FindModule(".")
	q.quoteSource(judged)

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

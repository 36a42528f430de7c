package analysis

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// StuckWrite returns the write that the answer of rep is about, or else the last one. It is nil for logs without messages.
func (r *Logs) StuckWrite(q Query, rep *model.Report) *chart.Entry {
	return r.Logs.StuckWrite(rep, r.WithRecordedTest(q).options())
}

// Timeline sums up the lives of one group of rep, and returns the events of its nodes.
func (r *Logs) Timeline(q Query, rep *model.Report, lives []*timeline.Timeline, f timeline.Filter) ([]report.TimelinePart, []model.Saying) {
	return r.Logs.Timeline(rep, lives, f, r.WithRecordedTest(q).options())
}

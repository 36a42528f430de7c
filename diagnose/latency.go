package diagnose

import (
	"errors"

	"github.com/raftdiag/raftdiag/hypotheses/answer/latency"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

// WriteTime returns the time by step of the entry at an index of a life of g, or nil if the logs do not show it. g may be nil.
func WriteTime(t *timeline.Timeline, g *model.Group, index model.Index) *model.WriteTime {
	return latency.Reconcile(t.Writes().Find(index), g)
}

// describeTimes returns the steps of a write as the outputs show them. It returns nil if w is nil.
func describeTimes(t *timeline.Timeline, g *model.Group, w *timeline.Write) *chart.Times {
	if w == nil {
		return nil
	}

	hexIDs := screen.HexIDs(g)
	name := func(id model.NodeID) string { return hexIDs.Replace(t.NodeName(id)) }
	return chart.NewTimes(uint64(t.Logged(w.Index)), latency.Reconcile(w, g), name, w.Resolution)
}

// ErrNoTimedWrite explains why [SlowestWrite] has found none.
var ErrNoTimedWrite = errors.New("the logs time no committed write (hint: that needs the leader's log, with its commits and milliseconds)")

// SlowestWrite returns the write of some lives that took longest, among those that begin in the time range of f. It returns nil if the
// logs time none. count is how many they do.
func SlowestWrite(lives []*timeline.Timeline, f timeline.Filter) (slowest *timeline.Write, life *timeline.Timeline, count int) {
	for _, t := range lives {
		for w := range t.Writes().All(f) {
			count++
			if slowest == nil || w.Total() > slowest.Total() {
				slowest, life = w, t
			}
		}
	}
	return slowest, life, count
}

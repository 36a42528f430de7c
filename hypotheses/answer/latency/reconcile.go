package latency

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// stepOfPoint is the step in which a write waits under each hypothesis.
var stepOfPoint = map[string]model.LatencyStep{
	causes.NoBroadcast:     model.LeaderStep,
	causes.NoResponse:      model.FollowerStep,
	causes.NoDelivery:      model.NetworkStep,
	causes.NoQuorum:        model.CommitStep,
	causes.NoCommitAdvance: model.CommitStep,
}

// Reconcile returns the time of a write, which may be nil. If an incident of g held the write up, its hypothesis knows better where. The
// time for which a follower was down would count as the network's. Unless the two agree, the steps are therefore joined.
func Reconcile(w *timeline.Write, g *model.Group) *model.WriteTime {
	if w == nil {
		return nil
	}
	return reconcile(w, listDelays(g))
}

// A delay is an episode whose hypothesis names a step.
type delay struct {
	from, to model.Stamp // to is NoStamp if it goes on
	step     model.LatencyStep
}

// listDelays returns the delays of a group, which may be nil.
func listDelays(g *model.Group) (delays []delay) {
	if g == nil {
		return nil
	}
	for i := range g.Episodes {
		if e := &g.Episodes[i]; e.FailurePoint != nil && e.Start != nil && stepOfPoint[*e.FailurePoint] != "" {
			delays = append(delays, delay{phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End), stepOfPoint[*e.FailurePoint]})
		}
	}
	return delays
}

func reconcile(w *timeline.Write, delays []delay) *model.WriteTime {
	if !isContradicted(w, delays) {
		return &w.WriteTime
	}

	joined, step := w.WriteTime, model.UnsplitStep
	if w.EndsAtQuorum {
		step = model.ReplicationStep
	}
	joined.Steps = []model.StepTime{{Step: step, Node: w.Tenure.Leader, Took: w.Latency}}
	if last := w.Steps[len(w.Steps)-1]; last.Step.Includes(model.ApplyStep) {
		joined.Steps = append(joined.Steps, last)
	}
	return &joined
}

// isContradicted reports whether a write spent most of its time in a delay whose step is not its largest.
func isContradicted(w *timeline.Write, delays []delay) bool {
	from, to := w.Start.Time(), w.Committed.Time()
	byTime := func(a, b model.StepTime) int { return cmp.Compare(a.Took, b.Took) }
	return slices.ContainsFunc(delays, func(d delay) bool {
		overlap := min(to, cmp.Or(d.to, to)) - max(from, d.from)
		return 2*overlap > to-from && !slices.MaxFunc(w.Steps, byTime).Step.Includes(d.step)
	})
}

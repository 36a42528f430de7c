package latency

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// stepOfPoint is the step in which a write waits under each hypothesis.
var stepOfPoint = map[string]raftdiag.LatencyStep{
	causes.NoBroadcast:     raftdiag.LeaderStep,
	causes.NoResponse:      raftdiag.FollowerStep,
	causes.NoDelivery:      raftdiag.NetworkStep,
	causes.NoQuorum:        raftdiag.CommitStep,
	causes.NoCommitAdvance: raftdiag.CommitStep,
}

// Reconcile returns the time of a write, which may be nil. If an incident of g held the write up, its hypothesis knows better where. The
// time for which a follower was down would count as the network's. Unless the two agree, the steps are therefore joined.
func Reconcile(w *timeline.Write, g *raftdiag.Group) *raftdiag.WriteTime {
	if w == nil {
		return nil
	}
	if g == nil || !slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return contradicts(&e, w) }) {
		return &w.WriteTime
	}

	joined, step := w.WriteTime, raftdiag.UnsplitStep
	if w.EndsAtQuorum {
		step = raftdiag.ReplicationStep
	}
	joined.Steps = []raftdiag.StepTime{{Step: step, Node: w.Tenure.Leader, Took: w.Latency}}
	if last := w.Steps[len(w.Steps)-1]; last.Step.Includes(raftdiag.ApplyStep) {
		joined.Steps = append(joined.Steps, last)
	}
	return &joined
}

// contradicts reports whether a write spent most of its time in an episode whose hypothesis is not its largest step.
func contradicts(e *raftdiag.Episode, w *timeline.Write) bool {
	if e.FailurePoint == nil || e.Start == nil || stepOfPoint[*e.FailurePoint] == "" {
		return false
	}

	from, to := w.Start.Time(), w.Committed.Time()
	overlap := min(to, cmp.Or(phrase.DecodeStamp(e.End), to)) - max(from, phrase.DecodeStamp(e.Start))
	largest := slices.MaxFunc(w.Steps, func(a, b raftdiag.StepTime) int { return cmp.Compare(a.Took, b.Took) })
	return 2*overlap > to-from && !largest.Step.Includes(stepOfPoint[*e.FailurePoint])
}

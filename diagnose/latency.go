package diagnose

import (
	"cmp"
	"errors"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/screen"
	"github.com/raftdiag/raftdiag/internal/sequence"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/report"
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

// reconcile returns the time of a write, which may be nil. If an incident of g held the write up, its hypothesis knows better where. The
// time for which a follower was down would count as the network's. Unless the two agree, the steps are therefore joined.
func reconcile(w *timeline.Write, g *raftdiag.Group) *raftdiag.WriteTime {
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

// WriteTime returns the time by step of the entry at an index of a life of g, or nil if the logs do not show it. g may be nil.
func WriteTime(t *timeline.Timeline, g *raftdiag.Group, index raftdiag.Index) *raftdiag.WriteTime {
	return reconcile(t.Writes().Find(index), g)
}

// describeTimes returns the steps of a write as the outputs show them. It returns nil if w is nil.
func describeTimes(t *timeline.Timeline, g *raftdiag.Group, w *timeline.Write) *sequence.Times {
	if w == nil {
		return nil
	}

	hexIDs := screen.HexIDs(g)
	name := func(id raftdiag.NodeID) string { return hexIDs.Replace(t.Names.Replace(id.String())) }
	return sequence.NewTimes(uint64(w.Index), reconcile(w, g), name, w.Resolution)
}

// addResponses gives the table of a write the responses from which its times come. One without an index is missing there, or has an
// index that was inferred. timed may be nil.
func addResponses(w *report.WritePath, t *timeline.Timeline, timed *timeline.Write) {
	if timed == nil {
		return
	}

	steps := map[timeline.Gate]report.WriteStep{timeline.Answered: report.StepAnswered, timeline.Heard: report.StepAcknowledged}
	for _, link := range timed.Links {
		k := slices.Index(t.Nodes, link.Node) // w.Nodes has the same order
		if k < 0 || k >= len(w.Nodes) || w.Nodes[k].Stop != nil {
			continue
		}

		for gate, step := range steps {
			if line := link.Lines[gate]; line.OK() {
				e := line.Event()
				w.Nodes[k].Steps[step] = &report.Instant{Time: e.Time, Source: e.Pos.Source, Line: e.Pos.Line, Term: uint64(e.Term)}
			}
		}
	}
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

package chart

import (
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Times account for the whole time of a committed write, along the path that completed its quorum.
type Times struct {
	Title string `json:"title"`
	Parts []Part `json:"parts"` // in order, without gaps

	latency time.Duration // up to the commit; negative if that is not logged
}

// A Part is one step of that path.
type Part struct {
	Step  model.LatencyStep `json:"step"`
	Label string            `json:"label"` // with its node
	Text  string            `json:"text"`  // Took, for people
	Took  time.Duration     `json:"took_ns"`
}

// partLabels have a verb for the step's node.
var partLabels = map[model.LatencyStep]string{
	model.LeaderStep:      "waiting on leader %s",
	model.NetworkStep:     "network to %s and back",
	model.FollowerStep:    "follower %s",
	model.RoundTripStep:   "network + follower %s",
	model.ReplicationStep: "leader %s + network + follower",
	model.CommitStep:      "committing on leader %s",
	model.UnsplitStep:     "replicating + committing on leader %s",
	model.ApplyStep:       "applying on leader %s",
	model.CommitApplyStep: "committing + applying on leader %s",
}

// NewTimes describes the time of the entry at an index. It returns nil if w is nil.
func NewTimes(index uint64, w *model.WriteTime, name func(model.NodeID) string, resolution time.Duration) *Times {
	if w == nil {
		return nil
	}

	t := &Times{latency: w.Latency}
	for _, s := range w.Steps {
		t.Parts = append(t.Parts, Part{s.Step, fmt.Sprintf(partLabels[s.Step], name(s.Node)), phrase.Span(s.Took, resolution), s.Took})
	}

	from, goal := "its proposal", "the commit"
	if w.StartsAtSend {
		from = "its first append"
	}
	if w.EndsAtQuorum {
		goal, t.latency = "the quorum", -1
	}

	t.Title = fmt.Sprintf("Entry %d took %s from %s to %s", index, phrase.Span(w.Latency, resolution), from, goal)
	if total := phrase.Span(w.Total(), resolution); total != phrase.Span(w.Latency, resolution) {
		t.Title += ", and " + total + " until it was applied"
	}
	t.Title += "."
	return t
}

// Total returns the sum of the parts.
func (t *Times) Total() (sum time.Duration) {
	for _, p := range t.Parts {
		sum += p.Took
	}
	return sum
}

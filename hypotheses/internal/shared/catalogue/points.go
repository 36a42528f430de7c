package catalogue

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Hypothesis is a failure point: a stage at which a proposal can get stuck or lost.
type Hypothesis struct {
	ID     string // H1 to H5, or empty
	Name   string
	Title  string
	Lines  []string        // the log lines without which it cannot be decided
	Gates  []timeline.Gate // the gates before which a proposal stops
	Remedy string
	Ask    string
}

// Points lists the failure points in the order of the gates.
var Points = []*Hypothesis{
	ProposalDropped, NoLeader, NoBroadcast, NoDelivery, NoResponse, NoQuorum, NoCommitAdvance, ApplyStalled,
}

// PointAt returns the failure point of a proposal that stops before gate g, from Sent on.
func PointAt(g timeline.Gate) *Hypothesis {
	for _, h := range []*Hypothesis{NoBroadcast, NoDelivery, NoResponse, NoQuorum, NoCommitAdvance, ApplyStalled} {
		if slices.Contains(h.Gates, g) {
			return h
		}
	}
	return nil
}

// The failure points. Their texts are rows of causes.yaml.
var (
	ProposalDropped = newPoint(causes.ProposalDropped, timeline.Forwarded, timeline.Proposed)
	NoLeader        = newPoint(causes.NoLeader, timeline.Proposed)
	NoBroadcast     = newPoint(causes.NoBroadcast, timeline.Sent)
	NoDelivery      = newPoint(causes.NoDelivery, timeline.Received, timeline.Heard)
	NoResponse      = newPoint(causes.NoResponse, timeline.Answered)
	NoQuorum        = newPoint(causes.NoQuorum, timeline.Matched)
	NoCommitAdvance = newPoint(causes.NoCommitAdvance, timeline.Committed)
	ApplyStalled    = newPoint(causes.ApplyStalled, timeline.Applied)
)

func newPoint(name string, gates ...timeline.Gate) *Hypothesis {
	r := causes.Get(name)
	return &Hypothesis{ID: r.ID, Name: name, Title: r.Title, Lines: r.Needs,
		Gates: gates, Remedy: r.Remedy, Ask: r.Ask}
}

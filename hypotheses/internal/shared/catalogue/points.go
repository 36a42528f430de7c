package catalogue

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Hypothesis is a failure point: a stage at which a proposal can get stuck or lost.
type Hypothesis struct {
	ID     string // H1 to H5, or empty
	Name   string
	Title  string
	Doc    string
	Needs  []model.Kind    // kinds of events without which it cannot be decided
	Lines  []string        // Needs, described as log lines for users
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
	ProposalDropped = newPoint(causes.ProposalDropped, kinds{model.Proposing, model.ProposalDropped},
		timeline.Forwarded, timeline.Proposed)
	NoLeader        = newPoint(causes.NoLeader, kinds{model.State, model.Sent}, timeline.Proposed)
	NoBroadcast     = newPoint(causes.NoBroadcast, kinds{model.Sent}, timeline.Sent)
	NoDelivery      = newPoint(causes.NoDelivery, kinds{model.Sent, model.Received}, timeline.Received, timeline.Heard)
	NoResponse      = newPoint(causes.NoResponse, kinds{model.Received, model.Sent}, timeline.Answered)
	NoQuorum        = newPoint(causes.NoQuorum, kinds{model.Received, model.ProgressRow}, timeline.Matched)
	NoCommitAdvance = newPoint(causes.NoCommitAdvance, kinds{model.ProgressRow, model.LogRow}, timeline.Committed)
	ApplyStalled    = newPoint(causes.ApplyStalled, kinds{model.LogRow, model.Applied}, timeline.Applied)
)

type kinds = []model.Kind

func newPoint(name string, needs kinds, gates ...timeline.Gate) *Hypothesis {
	r := causes.Get(name)
	return &Hypothesis{ID: r.ID, Name: name, Title: r.Title, Doc: r.Doc, Needs: needs, Lines: r.Needs,
		Gates: gates, Remedy: r.Remedy, Ask: r.Ask}
}

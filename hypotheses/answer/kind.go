package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/model"
)

// KindOf returns how a cause of an episode is known. A judge sets the kind where the lines decide it; otherwise it follows
// from the catalogue.
func KindOf(g *model.Group, e *model.Episode, c *model.Cause) model.CauseKind {
	isPresumedDown := e.IsOngoing() && causes.Has(c.Name, causes.NodeIsDown) && mayStillRun(g, c.Nodes)

	// A known mistake has a pattern of lines that show it. Without one, the missing lines are all the evidence.
	isAssumed := e.Assumes != "" && e.Mistake == ""

	switch {
	case c.Suggested, isAssumed, isPresumedDown:
		return model.InferredCause
	case c.Kind != "":
		return c.Kind
	case !c.Proven && causes.Has(c.Name, causes.IsInferred|causes.RestsOnSilence):
		return model.InferredCause
	case hasMessages(g, e):
		return model.ProvenCause
	case !causes.Has(c.Name, causes.FromSymptoms):
		return model.StatedCause
	case c.Proven, causes.Has(c.Name, causes.NodeIsDown):
		return model.ProvenCause
	}
	return model.InferredCause
}

// An Origin is what wrote the lines of a finding. It decides what may be said of an inferred cause.
type Origin uint8

// The origins.
const (
	TestedServer   Origin = iota // or the log of a tested library; recordings confirm the inferences
	UntestedServer               // or an unidentified one
	Program                      // its reader can change the code, so any part of that code may be at fault
)

// OriginOf returns what wrote the lines of an episode, which may be nil. isTested says whether raftdiag has been run against
// the system.
func OriginOf(g *model.Group, e *model.Episode, system model.System, isTested bool) Origin {
	e = cmp.Or(e, &model.Episode{})
	isOfOwnCode := len(g.Ledgers.Pairs) > 0 || g.IsInstrumented || !isTested

	switch {
	case isOfOwnCode && isForAuthor(g, e, system):
		return Program
	case isTested:
		return TestedServer
	}
	return UntestedServer
}

// IsTested reports whether raftdiag has been run against the systems of a report. infoOf describes a system.
func IsTested(r *model.Report, infoOf func(model.System) model.SystemInfo) bool {
	if r.System != model.UnknownSystem {
		return tested.HasLogs(infoOf(r.System))
	}

	// The logs have no system in common, as when one has only the lines of a server's library.
	isIdentified := func(in model.Input) bool { return in.System != model.UnknownSystem && !in.IsPassedOver }
	isUntested := func(in model.Input) bool { return isIdentified(in) && !tested.HasLogs(infoOf(in.System)) }
	return slices.ContainsFunc(r.Inputs, isIdentified) && !slices.ContainsFunc(r.Inputs, isUntested)
}

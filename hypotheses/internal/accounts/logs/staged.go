package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Tests and stress runs stop nodes and cut links on purpose. A span that such a fault accounts for is expected, and makes no incident.

// findLastStaging returns the moment from which the processes and links stayed as they were at a failure, or nil.
func (in *input) findLastStaging() timeline.Cut {
	if f := in.owed.Failure(); f != nil {
		return in.timeline.CutAt(f.Begin(), 0)
	}
	if j := in.options.Journal; j != nil {
		// The outage that has failed the step begins after the last write that succeeded.
		if j.Outcome == model.StressNoWrites && phrase.ParseTime(&j.LastSuccess).After(phrase.ParseTime(&j.LastAction)) {
			return in.cutAtRecord(j.LastSuccess)
		}
		return in.cutAtRecord(j.LastAction)
	}
	return nil
}

// isAllStaged reports whether a run's result accounts for any span, which spares reading its thousands of stalls.
func (in *input) isAllStaged() bool {
	if j := in.options.Journal; j != nil {
		return !j.EndsInStall() || in.timeline.Life < in.timeline.Lives-1
	}
	return in.shows.HasEachStep() && in.test == model.TestPassed
}

// isStaged reports whether a span is expected.
func (in *input) isStaged(s *span) bool {
	switch f, trace := in.owed.Failure(), in.options.Staging; {
	case in.options.Journal != nil:
		return !in.canFailStep(s)
	case f != nil && s.IsOngoing() && s.hasOwnError():
		return false
	case f != nil:
		return !f.Concerns(s.unexplained(), s.Nodes, s.canBeStaged())
	case trace != nil && trace.Expects(s.unexplained(), s.origin()):
		return true
	case s.Mistake == "groups-unnamed": // that is about the trace, and not about the cluster
		return false
	case in.test == model.TestPassed:
		// For the statements, the audit reports what a test misses.
		hasAudit := slices.ContainsFunc(in.timeline.Lanes, (*timeline.Lane).HasLooseLines)
		mayAwaitCutPeer := s.Stall != nil && s.Point() == catalogue.NoBroadcast // its call to that peer has not returned
		return !s.IsOngoing() || s.canBeStaged() || mayAwaitCutPeer || hasAudit
	case in.test == model.TestFailed:
		return !s.IsOngoing() && (s.canBeStaged() || in.owed != nil)
	}
	return false
}

// unexplained returns the episode of a span alone.
func (s *span) unexplained() *model.Episode {
	e := check.NewEpisode(&s.Result)
	e.Causes = s.in.withKinds(e.Causes)
	return &e
}

// canBeStaged reports whether stopping nodes or cutting links can give the lines of a span.
func (s *span) canBeStaged() bool {
	isUnanswered := func(a absence) bool { return a.kind == responsesUnsent }

	switch {
	case s.fault() != "":
		return causes.Has(s.fault(), causes.IsInjectable)
	case s.violation != nil, s.hasOwnError():
		return false
	case len(s.absences) > 0:
		return !slices.ContainsFunc(s.absences, isUnanswered)
	case len(s.entries) > 0: // a test may also drop some messages and pass others
		point := s.entries[0].ruling.Point
		return point == nil || s.lacksVoters() || point == catalogue.NoDelivery
	}
	return s.Overdue == nil && s.MemberPoint == "" && s.Point() != catalogue.ApplyStalled
}

func (s *span) origin() check.Origin {
	switch {
	case s.hasOwnError():
		return check.OwnError
	case s.canBeStaged():
		return check.MayBeStaged
	}
	return check.OwnStep
}

// isProgramsError reports whether a send has failed for another reason than a missing peer.
func isProgramsError(failure timeline.Proof) bool {
	name := errclass.Of(failure.Event().Text).InTransport
	return name != "" && !causes.Has(name, causes.IsInjectable)
}

// hasOwnError reports whether the sends of a stuck entry, or those to an absent member, fail with such an error.
func (s *span) hasOwnError() bool {
	isOfAbsence := func(a absence) bool { return a.kind == requestsLost && a.failure.OK() && isProgramsError(a.failure) }
	isOfVoter := func(p *timeline.Place) bool { return slices.ContainsFunc(p.Failures, isProgramsError) }
	return slices.ContainsFunc(s.absences, isOfAbsence) || len(s.entries) > 0 && slices.ContainsFunc(s.entries[0].blocked, isOfVoter)
}

package answer

import (
	"cmp"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The author of a program needs to know which part of the code to read, not how to repair a server.

// CodeStep returns where an author should look for a cause, or for a failure point without one. It is
// empty if the catalogue's remedy says that already. The failure point may be empty.
func CodeStep(cause, point string, library model.System) string {
	return causes.For(cmp.Or(cause, point), library).Under(point).Code
}

// LibraryOf returns the library in whose words a group is described. system wrote its logs.
func LibraryOf(g *model.Group, system model.System) model.System {
	if g.Library == model.UnknownSystem && system.IsLibrary() { // only an instrumented group names its library
		return system
	}
	if g.Library == model.UnknownSystem && UsesPaperNames(g) {
		return causes.OwnRaft
	}
	return g.Library
}

// isForAuthor reports whether an episode was found in logs whose reader can change the code that wrote them.
func isForAuthor(g *model.Group, e *model.Episode, system model.System) bool {
	isOwnProgram := hasMessages(g, e) && !IsProduct(system)
	return g.IsOfTest() || g.IsInstrumented || e.Overdue != nil || isOwnProgram
}

func (s *Source) isForAuthor(g *model.Group, e *model.Episode) bool {
	return isForAuthor(g, e, cmp.Or(e.System, s.report.System))
}

// findRequirement returns the rule of the Raft paper that the code with an episode breaks. It is empty for an operator, and for a known
// mistake, whose sentence is more exact.
func (s *Source) findRequirement(g *model.Group, e *model.Episode) string {
	if !s.isForAuthor(g, e) || e.Mistake != "" {
		return ""
	}
	ofPoint := causes.For(cmp.Or(e.MemberPoint, deref(e.FailurePoint)), LibraryOf(g, s.report.System)).Rule
	return cmp.Or(deref(firstCause(e)).Rule, ofPoint)
}

// adviseAuthor returns the steps that point at the code for the findings of an episode.
func adviseAuthor(g *model.Group, e *model.Episode, found *model.Findings, library model.System) (steps []model.AnswerStep) {
	point, cause := found.Point(), found.CauseName()
	step := CodeStep(cause, point, library)
	isDownCause := causes.Has(cause, causes.NodeIsDown)
	hasJudgesStep := e.Index == nil && e.Remedy != "" && e.MemberPoint == ""

	switch {
	case g.IsOfTest() && causes.Has(cause, causes.EndsProcess):
		step = Say("test-stops-nodes", phrase.Values{})
	case isDownCause && !e.IsOngoing() && len(found.Cause.Nodes) > 0 && !found.IsFailing(): // they are back
		step = Say("read-exit", About(g, found.Cause.Nodes))
	case isDownCause && e.Overdue != nil: // they have crashed
		step = e.Remedy
	case len(e.Causes) > 0:
		step = cmp.Or(step, e.Causes[0].Remedy)
	case e.Overdue != nil, point != "" && (step == "" || hasJudgesStep):
		step = e.Remedy
	}

	if step != "" {
		movesData := CodeStep(cause, point, library) == "" && causes.Has(cause, causes.RemedyMovesData)
		steps = append(steps, model.AnswerStep{Says: ToSentence(step), Destroys: movesData})
	}
	if len(e.Causes) > 1 && e.Causes[0].Suggested && CodeStep(e.Causes[1].Name, point, library) != "" {
		steps = append(steps, model.AnswerStep{Says: CodeStep(e.Causes[1].Name, point, library)})
	}
	if point == "" && e.Overdue == nil && e.ToDecide != nil && e.ToDecide.Logs != "" {
		steps = append(steps, model.AnswerStep{Says: ToSentence(e.ToDecide.Logs)})
	}
	return steps
}

// SaySuspects lists the failure points that are still possible. It is empty for one, for many, and if e is nil.
func SaySuspects(e *model.Episode) string {
	if e == nil || len(e.Suspects) < 2 || len(e.Suspects) > phrase.MostNamed {
		return ""
	}
	var names []string
	for _, x := range e.Suspects {
		names = append(names, WithID(x.Name))
	}
	return Say("suspects", phrase.Values{Nodes: names, Who: phrase.List(names)})
}

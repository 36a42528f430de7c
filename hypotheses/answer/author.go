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
	if g.Library == model.UnknownSystem && causes.IsRust(system) { // only an instrumented group names its library
		return system
	}
	if g.Library == model.UnknownSystem && g.MessageNames != nil {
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

// addAuthorsAdvice gives an answer the rule of the Raft paper that is broken, the step that
// points at the code, and the failure points that are still possible.
func addAuthorsAdvice(a *model.Answer, g *model.Group, e *model.Episode, library model.System) {
	point, cause := deref(a.FailurePoint), deref(a.Cause)
	a.Rule = causes.For(point, library).Rule
	step := CodeStep(cause, point, library)
	hasJudgesStep := e.Index == nil && e.Remedy != "" && e.MemberPoint == ""
	switch {
	case g.IsOfTest() && causes.Has(cause, causes.EndsProcess):
		step = Say("test-stops-nodes", phrase.Values{})
	case !e.IsOngoing() && causes.Has(cause, causes.NodeIsDown) && len(a.CauseNodes) > 0 && !IsFailing(a): // they are back
		step = Say("read-exit", About(g, a.CauseNodes))
	case e.Overdue != nil && causes.Has(cause, causes.NodeIsDown): // they have crashed
		step = e.Remedy
	case len(e.Causes) > 0:
		a.Rule, step = cmp.Or(e.Causes[0].Rule, a.Rule), cmp.Or(step, e.Causes[0].Remedy)
	case e.Overdue != nil, point != "" && (step == "" || hasJudgesStep):
		step = e.Remedy
	}

	if step != "" {
		a.Steps = []model.AnswerStep{{Says: ToSentence(step),
			Destroys: CodeStep(cause, point, library) == "" && causes.Has(cause, causes.RemedyMovesData)}}
	}
	if len(e.Causes) > 1 && e.Causes[0].Suggested && CodeStep(e.Causes[1].Name, point, library) != "" {
		a.Steps = append(a.Steps, model.AnswerStep{Says: CodeStep(e.Causes[1].Name, point, library)})
	}
	if point == "" && e.Overdue == nil && e.ToDecide != nil && e.ToDecide.Logs != "" {
		a.Steps = append(a.Steps, model.AnswerStep{Says: ToSentence(e.ToDecide.Logs)})
	}
	if text := SaySuspects(e); point == "" && text != "" {
		a.Unknown = append(a.Unknown, text)
	}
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

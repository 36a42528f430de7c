package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// DropLosses removes the procedures that lose data. It is for a cause that is a guess: one of several that fit, or
// taken from lines that were parsed heuristically.
func DropLosses(a *raftdiag.Answer) {
	kept, isDropped := []raftdiag.AnswerStep{}, false
	for _, step := range a.Steps {
		if isDropped = step.Destroys || isDropped && step.IsPart; !isDropped {
			kept = append(kept, step)
		}
	}
	a.Steps = kept
}

func (s *Source) isHeuristic(source string) bool {
	return slices.ContainsFunc(s.report.Inputs, func(in raftdiag.Input) bool { return in.Source == source && in.IsHeuristic })
}

// IsAllHeuristic reports whether there are logs, and all were parsed heuristically.
func (s *Source) IsAllHeuristic() bool {
	return s.logs > 0 && !slices.ContainsFunc(s.report.Inputs, func(in raftdiag.Input) bool { return in.Events > 0 && !in.IsHeuristic })
}

// FindUnreadLog returns the input that is named after a node and has no recognised line, or the empty string.
func FindUnreadLog(g *raftdiag.Group, node string) string {
	for _, n := range g.Nodes {
		if n.Node == node {
			return n.UnreadLog
		}
	}
	return ""
}

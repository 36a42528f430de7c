package report

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A markedHypothesis is one of a group's eight hypotheses, in agreement with the rows of its answer.
type markedHypothesis struct {
	*model.HypothesisResult
	mark   screen.Mark
	reason string
	isRow  bool // the answer has a row for it, which gives the mark and the reason
}

// stepsBeforeRows are the hypotheses about what precedes H1.
var stepsBeforeRows = []string{causes.ProposalDropped, causes.NoLeader}

// markHypotheses returns the hypotheses of a group, given its answer.
func markHypotheses(a *model.Answer, g *model.Group) (list []markedHypothesis) {
	reachesRows := slices.ContainsFunc(a.Hypotheses, func(r model.HypothesisRow) bool {
		return r.ID != "" && (r.Mark == model.MarkShown || r.Mark == model.MarkBroken)
	})

	for i := range g.Hypotheses {
		f := &g.Hypotheses[i]
		h := markedHypothesis{HypothesisResult: f, mark: screen.MarkOf(answer.MarkOf(g, g.WorstEpisode(), f)), reason: f.Summary}

		row := slices.IndexFunc(a.Hypotheses, func(r model.HypothesisRow) bool { return r.Point == f.Name })
		switch {
		case row >= 0:
			h.mark, h.reason, h.isRow = screen.MarkOf(a.Hypotheses[row].Mark), a.Hypotheses[row].Counts, true
		case h.mark == screen.NotReached && reachesRows && slices.Contains(stepsBeforeRows, f.Name):
			h.mark = screen.Passed
		case h.mark == screen.NotLogged && f.Verdict == model.RuledOut: // its summary argues from another hypothesis
			h.reason = "no line bears on it"
		}
		list = append(list, h)
	}

	// The report lists them in the order of a write's steps, in which H3 precedes H2.
	find := func(name string) int {
		return slices.IndexFunc(list, func(h markedHypothesis) bool { return h.Name == name })
	}
	if h2, h3 := find(causes.NoResponse), find(causes.NoDelivery); h3 >= 0 && h3 < h2 {
		list[h2], list[h3] = list[h3], list[h2]
	}
	return list
}

package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An UnknownError is the last error of a log that no rule recognises.
type UnknownError struct {
	model.ErrorLine
	At model.Stamp // NoStamp if the line has no time

	IsExit bool // a program has ended with it
}

// judgeUnknownErrors adds a result to each group for the first of these errors that no sign of health follows.
func judgeUnknownErrors(groups []model.Group, ends check.Endings, histories history.Histories, errors []UnknownError) {
	if len(errors) == 0 {
		return
	}

	isOpen := map[*history.History]map[int]bool{} // many groups share one history
	for _, h := range histories {
		isOpen[h] = map[int]bool{}
		for k, e := range errors {
			isOpen[h][k] = slices.ContainsFunc(h.Members, func(m *history.Member) bool {
				wrote := slices.ContainsFunc(h.FactsBy[m.Index], func(f *history.Fact) bool { return f.Pos.Source == e.Last.Source })
				return wrote && !h.HasOutlived(m, e.At) && !h.IsHealthyAfter(m, e.Last.Position(), e.At)
			})
		}
	}

	for i := range groups {
		g := &groups[i]
		h, _ := histories.FindGroup(g.Group)
		for k, e := range errors {
			isDuring, isAfter := decision.CompareWithMessages(g, &model.Where{Source: e.Last.Source, Line: e.Last.Line})
			if isAfter || !isDuring && isOpen[h][k] {
				ends[g.Group] = append(ends[g.Group], claimUnknownError(e, ends[g.Group]))
				break
			}
		}
	}
}

// claimUnknownError returns the result for e. It keeps what the other results quote from the lines below e.
func claimUnknownError(e UnknownError, others []*check.Result) *check.Result {
	says := "These logs do not show whether the cluster is healthy: no sign of health follows an unrecognised error."
	if e.IsExit {
		says = "These logs end with a fatal error, and do not show whether the cluster is healthy."
	}

	lines := []model.Quote{e.Last}
	for _, r := range others {
		isBelow := func(q model.Quote) bool { return q.Source == e.Last.Source && q.Line > e.Last.Line }
		lines = check.AddQuotes(lines, generic.Filter(r.Claim.Lines(), isBelow)...)
	}

	symptom := check.NewSymptom(model.Open, model.ObservedBasis, says, nil, lines)
	symptom.Detail, symptom.UnknownError = e.Reason, &e.ErrorLine
	symptom.Steps = []model.AnswerStep{{Says: "Read this error and the lines around it.", Run: []string{}}}
	if e.At != model.NoStamp && e.Lines == 1 {
		symptom.Since = phrase.Stamp(e.At)
	}

	r := check.NewClaim(check.UnknownError, "", model.Findings{Symptom: symptom})
	r.Claim.IsExit = e.IsExit
	return r
}

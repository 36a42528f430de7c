package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// The step of a condition fits all of its lines. This file replaces it where the quoted line says more.

// followLine gives an answer the advice for the error in f, the quoted line of c. Without a condition, any advice applies.
func (v *view) followLine(a *model.Answer, c *condition, f *history.Fact) {
	trouble := f.Trouble
	if trouble == model.NoTrouble && c != nil && c.Layer == "request" && f.Duration == 0 { // its rule captures no error
		trouble = errclass.Trouble(v.Quote(f, "").Text)
	}

	if advice := v.findAdvice(c, trouble); advice != "" {
		a.Steps = []model.AnswerStep{{Says: advice, Run: []string{}, IsFromQuote: true}}
	}
}

// followSizeLimit gives an answer without a proven cause the advice for a size limit that one of its quotes states.
func (v *view) followSizeLimit(a *model.Answer) {
	i := slices.IndexFunc(v.quoted, func(f *history.Fact) bool {
		isOverLimit := f.Trouble == model.TooLarge && f.Sign != model.Overload // a large entry is still accepted
		return isOverLimit && slices.ContainsFunc(a.Proof, func(q model.Quote) bool { return q.Position() == f.Pos })
	})
	if i >= 0 && v.source == nil && !v.isPast && !answer.IsProven(a) {
		v.followLine(a, nil, v.quoted[i])
	}
}

// findAdvice returns the step for an error in a line of c, which may be nil, or "".
func (t *tables) findAdvice(c *condition, trouble model.Trouble) string {
	class := trouble.String()
	if c == nil {
		return t.advice[class]
	}

	// A pack that words a step of its own knows which limit or timeout its lines mean.
	hasExactStep := c.reason != nil && c.reason.Step.Says != "" || c.isOfPack() && c.HasOwnStep()
	if hasExactStep || !slices.Contains(c.Follows, class) {
		return ""
	}
	return t.advice[class]
}

// followBacktracking replaces the step for rejected appends if their index falls. The leader then does what it should, only slowly.
func (v *view) followBacktracking(a *model.Answer) {
	i := slices.IndexFunc(v.open, v.isBacktracking)
	if i < 0 || generic.Deref(a.Cause) != causes.Rejected {
		return
	}

	c := v.open[i]
	a.Proof = check.AddQuotes([]model.Quote{v.Quote(c.first, ""), v.Quote(c.last, "")}, a.Proof...)
	a.Proof = a.Proof[:min(len(a.Proof), maxProofs)]
	a.Steps = []model.AnswerStep{{Says: v.States["backtracks"], Run: []string{}, IsFromQuote: true}}
}

// isBacktracking reports whether c is a series of rejected appends whose last index is lower than all before it.
func (v *view) isBacktracking(c *condition) bool {
	if !c.is("entries-rejected") || c.first == c.last || c.last.Times > 1 || !c.last.Has(model.HasIndex) {
		return false
	}

	earlier := generic.Filter(history.Between(v.FactsBy[c.node.Index], c.first.At, c.last.At), func(f *history.Fact) bool {
		return f != c.last && f.Group == c.group && statementOf(f) == statementOf(c.last) && f.Has(model.HasIndex)
	})
	return len(earlier) > 0 && !slices.ContainsFunc(earlier, func(f *history.Fact) bool { return f.Index <= c.last.Index })
}

package answer

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// addExplanation makes the broken rule of x the likely cause of an answer, and quotes the program's own error. x may be nil.
func addExplanation(a *model.Answer, x *model.Explanation) {
	if x == nil {
		return
	}

	if d := x.Deviation; d != nil {
		a.Deviations = []model.Deviation{*d}
		if deref(d.Cause) != causes.DeadVoters { // which may be more than those that have crashed
			a.CauseNodes = d.Nodes
		}
		a.Cause, a.CauseKind, a.Certainty = d.Cause, model.ProvenCause, model.Likely
		a.Because, a.Rule, a.PossibleCauses = d.Summary, "", nil
		a.Steps = []model.AnswerStep{{Says: d.NextStep}}
		if len(d.Proof) > 0 {
			a.Proof = d.Proof
		}
	}

	// The first screen quotes the first lines, and an error says more than the second of those.
	a.Proof = slices.Insert(slices.Clone(a.Proof), min(1, len(a.Proof)), x.Errors...)
}

// FindUnexplained returns the explanation of the subject's finding, unless its cause is more than a guess or an observation. It may be nil.
func (about Subject) FindUnexplained(g *model.Group) *model.Explanation {
	if about.Violation != nil {
		return about.Violation.Explanation
	}

	e := about.Episode
	if e == nil || len(e.Causes) == 0 {
		return deref(e).Explanation
	}

	// An error on the failing path says more than a cause that rests on missing messages.
	kind := KindOf(g, e, &e.Causes[0])
	isObservation := len(causes.Get(e.Causes[0].Name).Observed.Possible) > 0
	hasOwnError := deref(e.Explanation).NextStep != "" && kind != model.StatedCause
	if isObservation || hasOwnError || kind == model.InferredCause {
		return e.Explanation
	}
	return nil
}

// AddHistory gives an answer whose cause is not known the history and the measurement of x, which may be nil. The steps that it had list
// what might be wrong, and are left to the full report.
func AddHistory(a *model.Answer, x *model.Explanation) {
	if x == nil || x.Deviation != nil {
		return
	}

	a.Detail = strings.TrimSpace(x.History + " " + a.Detail)
	a.Proof = slices.Clone(a.Proof)
	for _, q := range x.HistoryLines {
		if !slices.ContainsFunc(a.Proof, func(o model.Quote) bool { return o.Position() == q.Position() }) {
			a.Proof = append(a.Proof, q)
		}
	}
	if x.NextStep != "" {
		a.Steps = slices.Insert(slices.Clone(a.Steps), 0, model.AnswerStep{Says: x.NextStep})
	}
}

// waitsForAll names the rule that a node breaks if it waits for more than a majority.
const waitsForAll = "waits-for-all"

// LikelyCause begins the sentence for a cause that is not proven.
const LikelyCause = "Likely cause: "

// explainViolation is addExplanation for an impossible state, which stays the proven cause.
func explainViolation(a *model.Answer, v *model.Violation) {
	x := v.Explanation
	if x == nil || x.Deviation == nil {
		addExplanation(a, x)
		return
	}

	// The violation may be the broken rule itself.
	if deref(x.Deviation.Cause) == v.Name {
		a.Deviations = []model.Deviation{*x.Deviation}
		return
	}

	proof, steps := a.Proof, a.Steps
	addExplanation(a, x)
	a.Cause = new(v.Name)
	if v.Unsafe {
		a.Certainty, a.Because = model.Proven, ""
		a.Also = append([]string{LikelyCause + Uncapitalize(x.Deviation.Summary, x.Deviation.Nodes)}, a.Also...)
		a.Proof, a.Steps = slices.Concat(proof, a.Proof), slices.Concat(a.Steps, steps)
	}
}

// AskToExplain adds to the first step what to log so that another rule of the broken step can be tested. e may be nil.
func AskToExplain(a *model.Answer, e *model.Episode) {
	missing := deref(deref(e).Explanation).Missing
	if len(missing) == 0 || len(a.Steps) == 0 || e.ToDecide != nil || a.CauseKind == model.StatedCause {
		return
	}

	ask := " To name the bug, also log " + phrase.List(missing) + "."
	if !strings.HasSuffix(a.Steps[0].Says, ask) {
		a.Steps = slices.Clone(a.Steps)
		a.Steps[0].Says += ask
	}
}

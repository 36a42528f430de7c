package decision

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// addBreaches puts the audit's result into an answer. Another fault that leads keeps its rows and its cause.
func addBreaches(a *model.Answer, g *model.Group, about answer.Subject) {
	breaches := g.Breaches()
	if len(breaches) == 0 {
		return
	}

	harm := &breaches[0]
	cause := &breaches[max(0, slices.IndexFunc(breaches, func(d model.Deviation) bool { return d.Explains }))]
	switch {
	case about.Deviation == nil:
		if !hasRule(a.Deviations, harm.Rule) && generic.Deref(harm.Cause) != cmp.Or(generic.Deref(a.Cause), harm.Rule) {
			a.Also = slices.Insert(slices.Clone(a.Also), 0, answer.SayDeviation(harm))
		}
	case about.Violation != nil:
		explainViolation(a, harm, cause)

		// A breach that does not explain the harm is still a bug.
		isBug := func(d model.Deviation) bool { return d.Rule != harm.Rule && len(d.Parts) > 0 }
		if k := slices.IndexFunc(breaches, isBug); cause == harm && k >= 0 && !hasRule(a.Deviations, breaches[k].Rule) {
			addAlso(a, answer.SayDeviation(&breaches[k]))
		}
	default:
		a.Scope, a.Nodes, a.Cause = model.NodeScope, harm.Nodes, harm.Cause
		a.Certainty = cmp.Or(harm.Certainty, model.Proven)
		leadWithBreach(a, harm, cause)
		if harm.Certainty == "" {
			a.Detail = "That puts writes at risk. No line shows that one was lost."
		}
	}

	a.Deviations = slices.Clone(a.Deviations)
	for _, d := range breaches {
		if k := slices.IndexFunc(a.Deviations, func(o model.Deviation) bool { return o.Rule == d.Rule }); k >= 0 {
			a.Deviations[k].IsInvariant = true
		} else {
			d.Explains = false
			a.Deviations = append(a.Deviations, d)
		}
	}
}

func hasRule(list []model.Deviation, name string) bool {
	return slices.ContainsFunc(list, func(d model.Deviation) bool { return d.Rule == name })
}

// isBreach reports whether a violation is among the breaches, which the answer lists as deviations.
func isBreach(g *model.Group, v *model.Violation) bool {
	return slices.ContainsFunc(g.Breaches(), func(d model.Deviation) bool { return generic.Deref(d.Cause) == v.Name })
}

// explainViolation rewords the answer about the violation of a breach. A rule that explains an ongoing stall becomes a further finding.
func explainViolation(a *model.Answer, harm, cause *model.Deviation) {
	others := generic.Filter(a.Deviations, func(d model.Deviation) bool { return d.Rule != harm.Rule && d.Rule != cause.Rule })
	a.Also = slices.DeleteFunc(slices.Clone(a.Also), func(text string) bool { return strings.HasPrefix(text, answer.LikelyCause) })
	a.Certainty = model.Proven

	leadWithBreach(a, harm, cause)
	for _, d := range others {
		d.Explains = false
		a.Deviations, a.Also = append(a.Deviations, d), append(a.Also, answer.SayDeviation(&d))
	}
}

// leadWithBreach gives an answer about a harm its lines, and the breach that explains it as the cause.
func leadWithBreach(a *model.Answer, harm, cause *model.Deviation) {
	a.Because, a.Detail, a.Rule = "", "", ""
	a.CauseNodes, a.CauseKind, a.Proof = cause.Nodes, model.ProvenCause, harm.Proof
	a.Steps = []model.AnswerStep{{Says: cause.NextStep}}
	a.Deviations = []model.Deviation{*cause}
	a.Deviations[0].Explains = true

	if cause != harm {
		a.Because, a.Deviations[0].Certainty = cause.Summary, model.Likely
		a.Proof = check.AddQuotes(keyLines(cause), keyLines(harm)...)
	}
	if at := keyLines(cause); len(at) > 0 && at[len(at)-1].Time != "" {
		a.Since = new(at[len(at)-1].Time)
	}
}

// keyLines returns the line that breaks an invariant, and the first other one.
func keyLines(d *model.Deviation) []model.Quote {
	if k := slices.IndexFunc(d.Proof, func(q model.Quote) bool { return q.IsDecisive }); k > 1 {
		return []model.Quote{d.Proof[0], d.Proof[k]}
	}
	return slices.Clone(d.Proof[:min(2, len(d.Proof))])
}

// DropBreaches removes some breaches of a group, and returns their number.
func DropBreaches(g *model.Group, isDropped func(model.Deviation) bool) int {
	before := g.Breaches()
	if !slices.ContainsFunc(before, isDropped) {
		return 0
	}

	// Without any, the audit would seem to have found nothing.
	kept := slices.DeleteFunc(slices.Clone(before), isDropped)
	g.Audit = &model.Audit{Breaches: kept, Untested: g.Audit.Untested}
	if len(kept) == 0 {
		g.Audit = nil
	}
	return len(before) - len(kept)
}

// DropRisks removes the breaches that are only a risk, and reports whether the group then needs a new answer.
func DropRisks(g *model.Group) bool {
	isAboutRisk := answer.IsRisk(generic.Deref(answer.MainDeviation(g))) && g.Answer.Episode == nil && !g.Answer.Unsafe
	if DropBreaches(g, answer.IsRisk) == 0 || !isAboutRisk {
		return false
	}

	restoreVerdict(g)
	if g.Verdict == model.Degraded {
		g.Verdict = g.Rank()
	}
	g.Answer = nil
	return true
}

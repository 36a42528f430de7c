package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
)

// A Decider decides the answers of one report.
type Decider struct {
	*answer.Source
	report     *model.Report
	isUntested bool // the system of the report
}

// New returns a Decider for r.
func New(r *model.Report) *Decider {
	// Only a user's pack knows whether the system that it describes runs a tested one, so that gets the benefit of the doubt.
	_, isBuiltIn := model.SystemByName(string(r.System))
	isOfUsersPack := r.System != model.UnknownSystem && !isBuiltIn
	isUntested := !isOfUsersPack && !answer.IsTested(r, model.System.Info)

	return &Decider{Source: answer.NewSource(r), report: r, isUntested: isUntested}
}

// Fill sets the answers and the headlines of the report and of its groups, and raises each verdict to what its answer reports.
// Shortened groups get no answer.
func (dc *Decider) Fill() {
	r := dc.report
	for i := range r.Groups {
		restoreVerdict(&r.Groups[i])
	}

	r.Answer = nil
	if r.Verdict != nil {
		r.Answer = dc.decideGroups()
	}
	setHeadlines(r)
	raiseVerdicts(r)
}

// decide returns the final answer of g, which it does not change.
func (dc *Decider) decide(g *model.Group) *model.Answer {
	g = observe(g)
	if g.Stress != nil && !showsWhyRunFailed(g) {
		return dc.ofJournal(g)
	}

	a, isKept := dc.draft(g)
	if !isKept {
		dc.review(&a, g)
	}

	if g.Stress != nil && saysLessThanJournal(&a, g.Stress) {
		return dc.ofJournal(g)
	}

	a.TestFailure = g.TestRun.Failure

	// The remedies may have added steps since Weigh.
	answer.GuardUnjustifiedLosses(&a, g)
	dc.NameLastError(&a)
	answer.AddFirstStep(&a, g)
	dc.NameRecovery(&a, g)

	// An answer with open points is final, and its rows fit them.
	if a.OpenPoints == nil {
		dc.addRuling(&a, g)
	}
	answer.AskToExplain(&a, answer.FindStall(&a, g))
	answer.ReferToSavedStacks(&a, g.Stress)
	answer.SpellMessages(&a, g)
	return &a
}

// draft returns the answer that g has, if that fits its verdict, and otherwise derives one.
func (dc *Decider) draft(g *model.Group) (a model.Answer, isKept bool) {
	isKept = fitsVerdict(g.Answer, g.Verdict)
	if isKept {
		a = *g.Answer
	} else {
		chosen, _ := dc.choose(g, nil)
		a = chosen.Answer
	}

	if where.LeadingLoss(&a) != nil {
		a.FailurePoint = nil // it rests on no episode, and addRuling sets it again
	}

	// A judge sets only the fields that it knows.
	a.Group = g.Group
	a.Scope = cmp.Or(a.Scope, model.NodeScope)
	a.Certainty = cmp.Or(a.Certainty, model.Likely)
	if !slices.Contains(statesWorstFirst, a.State) {
		leaveOpen(&a, g, a.Headline)
	}
	return a, isKept
}

// review keeps a derived answer within its evidence, and then adds what the output of a failed test shows.
func (dc *Decider) review(a *model.Answer, g *model.Group) {
	excuseStoppedNodes(a, g)

	in := verify.Input{Answer: a, Group: g, IsHeuristic: dc.IsHeuristic, System: dc.report.System, IsUntested: dc.isUntested}
	limitByKind(in)
	withdrawUnsupported(in)

	reportPanic(a, g)
	reportStacks(a, g)
}

// decideGroups gives each group its answer and its incidents. It returns the worst answer, with that group's members and the
// report's harmless lines.
func (dc *Decider) decideGroups() *model.Answer {
	r := dc.report
	var worst model.Answer
	var group *model.Group
	for i := range r.Groups {
		g := &r.Groups[i]
		if group != nil && g.Short() { // it is healthy, and so cannot be the worst
			continue
		}

		a := dc.decide(g)
		if !g.Short() {
			g.Answer, g.Incidents = a, dc.listIncidents(g, a)
		}
		if group == nil || isWorse(a, g, &worst, group) {
			worst = *a
			group = g
			worst.Members = g.Members
		}
	}

	if group == nil {
		worst = *dc.decide(&model.Group{Verdict: *r.Verdict, Summary: r.Summary})
	}

	worst.Harmless = slices.Clip(worst.Harmless)
	for _, h := range r.Harmless {
		if !slices.ContainsFunc(worst.Harmless, func(o model.Harmless) bool { return o.Kind == h.Kind }) {
			worst.Harmless = append(worst.Harmless, h)
		}
	}
	return &worst
}

// fitsVerdict reports whether a is set, and does not hide a violation or a fault that another judge has proven.
func fitsVerdict(a *model.Answer, v model.RunVerdict) bool {
	switch {
	case a == nil:
		return false
	case v == model.Unsafe:
		return a.Unsafe
	}
	return v != model.Fault || a.State != model.Fine
}

var statesWorstFirst = []model.AnswerState{model.Down, model.Impaired, model.Open, model.Recovered, model.Fine}

// isWorse orders answers by safety, then a broken call, then state, then verdict. Of two that are fine, the
// one that leaves more unknown is worse.
func isWorse(a *model.Answer, g *model.Group, than *model.Answer, thanGroup *model.Group) bool {
	if g.Stress != thanGroup.Stress { // the other groups may only be waiting for a node that the run has stopped
		return g.Stress != nil
	}
	if a.Unsafe != than.Unsafe {
		return a.Unsafe
	}
	if hasBrokenCall(g) != hasBrokenCall(thanGroup) {
		return hasBrokenCall(g)
	}
	if order := cmp.Compare(slices.Index(statesWorstFirst, a.State), slices.Index(statesWorstFirst, than.State)); order != 0 {
		return order < 0
	}
	if hasSuspectCall(a) != hasSuspectCall(than) {
		return hasSuspectCall(a)
	}
	if isBystander := answer.HasNote(g, answer.NotAtFailure); isBystander != answer.HasNote(thanGroup, answer.NotAtFailure) {
		return !isBystander
	}

	if isCleared(g) != isCleared(thanGroup) { // the service is blamed only if every group is cleared
		return isCleared(thanGroup)
	}
	if g.Verdict != thanGroup.Verdict {
		return g.Verdict.Worse(thanGroup.Verdict)
	}
	return a.State == model.Fine && len(a.Unknown) > len(than.Unknown)
}

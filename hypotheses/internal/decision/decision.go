package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/model"
)

// A Decider decides the answers of one report.
type Decider struct {
	*answer.Source
	Reading answer.Reading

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
// Shortened groups get no answer, and a group that has one keeps it.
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

// decideGroups gives each group its answer and its incidents, and returns the answer of the report.
func (dc *Decider) decideGroups() *model.Answer {
	r := dc.report
	var worst *model.Answer
	var group *model.Group
	for i := range r.Groups {
		g := &r.Groups[i]
		if group != nil && g.Short() { // it is healthy, and so cannot be the worst
			continue
		}

		a := dc.decide(g)
		if !g.Short() {
			g.Answer, g.Server = a, nil
			g.Incidents = dc.listIncidents(g, a)
		}
		if group == nil || isWorse(a, g, worst, group) {
			worst, group = a, g
		}
	}

	// A report that combines others also has the verdict of those without a group.
	if group == nil || worst.State == model.Fine && group.Stress == nil && !passes(*r.Verdict) {
		group = &model.Group{Verdict: *r.Verdict, Summary: r.Summary}
		worst = dc.decide(group)
	}

	var notes *answer.Footnotes
	if dc.Reading.Annotate != nil {
		notes = dc.Reading.Annotate(worst, group)
	}
	return answer.ForReport(r, group, worst, notes)
}

// decide returns the answer of g, which it does not change.
func (dc *Decider) decide(g *model.Group) *model.Answer {
	if g.Answer != nil {
		return answer.Renamed(g)
	}

	g = observe(g)
	in := answer.Input{Group: g, Reading: dc.Reading}
	if g.Server != nil {
		in.Logs, in.Withdrawn = g.Server.Findings, g.Server.Withdrawn
	} else {
		in.Logs, in.Withdrawn = dc.findVerified(g)
	}
	in.Logs = limitToVerdict(g, in.Logs)

	switch {
	case g.Stress != nil:
		in.Run = new(findInRun(g, &in.Logs))
	case g.Server == nil:
		in.Gaps, in.Remarks = dc.listGaps(g, &in.Logs), dc.countEndedIncidents(g, &in.Logs)
	}

	in.Locate = func(found *model.Findings) answer.Location {
		// Without a stall in the logs, the rows would describe the last write, which may have met a staged fault.
		isOnlyObserved := in.Run != nil && found.Symptom == in.Run.Symptom && found.Episode() == nil
		if isOnlyObserved && !isNoStall(found, g) {
			return answer.Location{}
		}
		return dc.locate(found, g)
	}
	return dc.Choose(in)
}

// findVerified returns the findings of a group's messages, traces and test, and the claims that those do not support.
func (dc *Decider) findVerified(g *model.Group) (model.Findings, []model.Claim) {
	found := dc.find(g)
	if isStagedStop(g, &found) {
		found = findStagedStop(g, &found)
	}

	// A test's own output needs no verification.
	verified, withdrawn := chooseSupported(dc.inputOf(g, found))
	if comesAfterPanic(g, &verified) {
		verified, withdrawn = findInPanic(g, &verified), nil
	}
	return findInStacks(g, &verified), withdrawn
}

// find returns the findings of the judge that a group's evidence calls for.
func (dc *Decider) find(g *model.Group) model.Findings {
	switch {
	case hasCalls(g):
		return dc.findInCalls(g)
	case g.Replay != nil:
		return dc.findInTrace(g)
	}
	return dc.findInGroup(g)
}

func (dc *Decider) inputOf(g *model.Group, found model.Findings) verify.Input {
	return verify.Input{Findings: found, Group: g, IsHeuristic: dc.IsHeuristic, System: dc.report.System, IsUntested: dc.isUntested}
}

// fitsVerdict reports whether findings do not hide a violation or a fault that another judge has proven.
func fitsVerdict(found *model.Findings, v model.RunVerdict) bool {
	if v == model.Unsafe {
		return found.Symptom.IsUnsafe
	}
	return v != model.Fault || found.State() != model.Fine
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
	if hasSuspect(a.Deviations) != hasSuspect(than.Deviations) {
		return hasSuspect(a.Deviations)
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

package watch

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A risk is a broken invariant without harm. It is announced once, and is never open.
type risk struct {
	incident
	since       time.Time // when it was first found
	isAnnounced bool
}

// listRisks returns an incident for each invariant that puts some groups of a report at risk.
func listRisks(r *model.Report) (list []incident) {
	if !slices.ContainsFunc(r.Groups, func(g model.Group) bool { return slices.ContainsFunc(g.Breaches(), answer.IsRisk) }) {
		return nil
	}

	for _, g := range redact.ShownReport(r).Groups {
		for _, d := range g.Breaches() {
			k := slices.IndexFunc(list, func(x incident) bool { return x.Cause == d.Rule })
			switch {
			case !answer.IsRisk(d):
			case k >= 0:
				list[k].Groups = append(list[k].Groups, g.Group)
			default:
				list = append(list, incidentOfRisk(g.Group, &d))
			}
		}
	}
	return list
}

func incidentOfRisk(group string, d *model.Deviation) incident {
	x := incident{Groups: []string{group}, Verdict: model.Degraded, What: d.Summary, Cause: d.Rule, Nodes: d.Nodes, State: true,
		label: screen.Impaired, next: answer.Uncapitalize(d.NextStep, nil)}
	if answer.IsFirmBreach(*d) {
		x.Verdict = model.Fault
	}

	for i := range d.Proof {
		if q := &d.Proof[i]; q.IsDecisive {
			x.setEvidence(q)
			x.Start = phrase.ParseTime(&q.Time)
			x.End = x.Start
		}
	}
	return x
}

// Verdict returns that of the look's report, which must have one, or that of a risk if it is worse.
func (l *diagnosis) Verdict() model.RunVerdict {
	worst := *l.Report.Verdict
	if l.risks == nil {
		return worst
	}

	for _, x := range *l.risks {
		if x.Verdict.Worse(worst) {
			worst = x.Verdict
		}
	}
	return worst
}

// observeRisks records the risks of the newest report. One that vanishes before it is announced came from logs that were out of step.
func (l *incidentTracker) observeRisks(found []incident, now time.Time) {
	l.risks = slices.DeleteFunc(l.risks, func(known *risk) bool {
		return !known.isAnnounced && !slices.ContainsFunc(found, func(x incident) bool { return x.Cause == known.Cause })
	})
	for _, x := range found {
		if !slices.ContainsFunc(l.risks, func(known *risk) bool { return known.Cause == x.Cause }) {
			l.risks = append(l.risks, &risk{incident: x, since: now})
		}
	}
}

// takeRisks is takeChanges for the risks.
func (l *incidentTracker) takeRisks(now time.Time, final bool) (news []Change) {
	for _, r := range l.risks {
		if !r.isAnnounced && (final || now.Sub(r.since) >= settle) {
			r.isAnnounced = true
			news = append(news, Change{Opened, r.incident})
		}
	}
	return news
}

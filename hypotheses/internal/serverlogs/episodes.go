package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/patterns"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// addEpisodes gives a group an episode for each of its incidents, and returns the result of the
// conditions about the end of its logs. That result joins the last incident, or is an episode of its own.
func (r *groupBuilder) addEpisodes(g *raftdiag.Group) *check.Result {
	var incidents []*patterns.ExplainedIncident
	var outcomes []patterns.Outcome
	for _, t := range r.incidents {
		if t.Concerns(g.Group) {
			incidents, outcomes = append(incidents, t), append(outcomes, t.OutcomeFor(g.Group))
		}
	}
	var finding *conditions.Finding
	n := len(incidents) - 1
	if n >= 0 {
		finding = newFinding(incidents[n], &outcomes[n])
	}
	end, own := r.conditions.Judge(g.Group, finding), n
	outage := generic.LastIndex(outcomes, func(o patterns.Outcome) bool { return o.Point != nil })
	if outage >= 0 && outage < n && end.Claim.State == raftdiag.Fine { // it says more than slowness after it
		end, own = r.conditions.Judge(g.Group, newFinding(incidents[outage], &outcomes[outage])), outage
	}
	claim := end.Claim
	if end.IsPast && claim.Cause != nil {
		claim.Because = answer.SayPastCause(g, *claim.Cause, answer.CauseNodes(&claim.Answer))
	}
	isJoined := !end.IsSettled && n >= 0 && r.continues(incidents[n], &outcomes[n], end)
	if isJoined {
		outcomes[n].Join(end.Result, end.First != nil, end.Outages)
	}
	switch {
	case claim.State == raftdiag.Fine:
	case end.First != nil && !isJoined:
		claim.Episode = new(n + 1)
	case end.First != nil:
		claim.Episode, outcomes[n].Cause = &n, end.Causes
	case end.IsPast && own >= 0:
		claim.Episode, outcomes[own].Cause = &own, end.Causes
	}
	for i, t := range incidents {
		for _, x := range t.Causes {
			if x.Cause.Name == "log-lost" && x.IsProven {
				c := t.DescribeCause(x)
				g.Violations = append(g.Violations, raftdiag.Violation{Name: c.Name, Nodes: c.Nodes, Summary: c.Summary, Evidence: c.Evidence, Remedy: c.Remedy})
			}
		}
		g.Episodes = append(g.Episodes, r.buildEpisode(t, &outcomes[i]))
	}
	if !end.IsSettled && !isJoined {
		last := patterns.Outcome{IsUncertain: true} // only an incident that was weighed can show that writes went on
		last.Join(end.Result, end.First != nil, end.Outages)
		var causes []raftdiag.Cause
		if end.First != nil {
			causes = end.Causes
		}
		g.Episodes = append(g.Episodes, r.describeOutcome(end.First, &last, end.Says, causes))
	}
	if len(g.Episodes) > 0 {
		e := &g.Episodes[len(g.Episodes)-1]
		if f := &e.Hypotheses[slices.Index(catalogue.Points, catalogue.NoLeader)]; len(e.Causes) == 0 && f.Verdict == raftdiag.Unknown {
			f.Evidence = generic.OrEmpty(claim.Proof)
		}
		if e.FailurePoint != nil && (e.IsOngoing() || end.First == nil) {
			claim.FailurePoint = e.FailurePoint
		}
	}
	return end.Result
}

// continues reports whether the end of the logs belongs to an incident.
func (r *groupBuilder) continues(t *patterns.ExplainedIncident, o *patterns.Outcome, end *conditions.End) bool {
	isClose := end.First == nil || !r.SeparatesIncidents(end.First.At-t.To)
	return t.IsLast && (o.IsOngoing || isClose && (o.Point == nil || end.Point() != nil || !end.HasLeader))
}

// newFinding returns what the weights make of an incident, for the conditions.
func newFinding(t *patterns.ExplainedIncident, o *patterns.Outcome) *conditions.Finding {
	f := &conditions.Finding{First: t.Errors[0], Last: history.Latest(t.Errors), To: t.To, HadOutage: o.Point != nil,
		IsOngoing: t.IsLast && (o.IsOngoing || t.IsOngoing())}
	if o.IsOngoing {
		f.Dead = o.Dead
	}
	if len(t.Causes) > 0 {
		x := t.Causes[0]
		f.Cause, f.Nodes, f.Lines, f.Certainty = x.Cause.Name, t.MembersOf(x), x.Lines, t.CertaintyOf(x)
	}
	if len(o.Dead) > 0 && !o.IsOngoing {
		f.Cause, f.Nodes, f.Certainty = "dead-voters", o.Dead, raftdiag.Likely
	}
	return f
}

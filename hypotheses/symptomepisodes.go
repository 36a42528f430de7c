package hypotheses

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// addEpisodes gives a group its answer, and an episode for each of its incidents. The
// conditions say whether the last one goes on, and what else the logs end in.
func (r *groupBuilder) addEpisodes(g *raftdiag.Group) {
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
	end := r.conditions.Judge(g.Group, finding)
	if i := generic.LastIndex(outcomes, func(o patterns.Outcome) bool { return o.Point != nil }); i >= 0 && i < n && end.Answer.State == raftdiag.Fine {
		end = r.conditions.Judge(g.Group, newFinding(incidents[i], &outcomes[i])) // the last outage says more than slowness after it
	}
	g.Answer = end.Answer
	if a := end.Answer; end.IsPast && a.Cause != nil {
		doc, _ := catalogue.Lookup(*a.Cause)
		a.Because = answer.SayPastCause(g, doc.Name, doc.Title, answer.CauseNodes(a))
	}
	last := r.findLastOutcome(g.Group, end)
	if last != nil && n >= 0 && incidents[n].IsLast && (end.First == nil || outcomes[n].IsOngoing || !r.SeparatesIncidents(end.First.At-incidents[n].To)) &&
		(outcomes[n].Point == nil || outcomes[n].IsOngoing || last.Point != nil || !end.HasLeader) {
		outcomes[n].Join(last)
		last = nil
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
	if last != nil {
		last.IsUncertain = true // only an incident that was weighed can show that writes went on
		g.Episodes = append(g.Episodes, r.describeOutcome(last.First, last, last.Summary, withCause(nil, last.Cause)))
	}
	if n := len(g.Episodes) - 1; n >= 0 {
		e := &g.Episodes[n]
		if f := &e.Hypotheses[slices.Index(catalogue.Points, catalogue.NoLeader)]; len(e.Causes) == 0 && f.Verdict == raftdiag.Unknown {
			f.Evidence = end.Answer.Proof
		}
		if e.FailurePoint != nil && (e.End == nil && e.EndAt == nil || end.First == nil) {
			g.Answer.FailurePoint = e.FailurePoint
		}
	}
}

// newFinding returns what the weights make of an incident, for the conditions.
func newFinding(t *patterns.ExplainedIncident, o *patterns.Outcome) *conditions.Finding {
	f := &conditions.Finding{First: t.Troubles[0], To: t.To, HadOutage: o.Point != nil, IsOngoing: t.IsLast && (o.IsOngoing || t.IsOngoing())}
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

// findLastOutcome says in the terms of an episode how the logs of a group end. It returns nil
// if they end with a leader and without trouble.
func (r *groupBuilder) findLastOutcome(group string, end *conditions.End) *patterns.Outcome {
	a := end.Answer
	if end.First == nil {
		if end.IsUnsettled {
			return &patterns.Outcome{IsUncertain: true, Summary: "the logs end too soon to show that their last trouble is over"}
		}
		if end.HasLeader {
			return nil
		}
		return &patterns.Outcome{IsUncertain: true, Summary: "no line shows a leader where the logs end"}
	}
	o := &patterns.Outcome{IsOngoing: true, First: end.First, Summary: asClause(a.Headline)}
	o.IsUncertain = a.State == raftdiag.Down || !end.HasLeader || !end.IsBorne
	o.Outages, _ = r.LeaderlessAtEnd(group)
	o.IsBlocked = len(o.Outages) > 0 || a.State == raftdiag.Down && a.Scope == raftdiag.ClusterScope
	switch voters, size := r.Voters(group); {
	case end.LacksQuorum:
		o.Point, o.IsBlocked = catalogue.NoQuorum, true
	case end.LacksLeader, size == 1 && len(voters) == 1 && len(r.Members) == 1 && r.HasVoterList(group) && r.FindDeath(voters[0]) != nil:
		o.Point = catalogue.NoLeader
	}
	if a.Cause != nil {
		doc, _ := catalogue.Lookup(*a.Cause)
		o.Cause = &raftdiag.Cause{Name: doc.Name, Nodes: a.CauseNodes, Summary: doc.Title, Evidence: a.Proof, Remedy: doc.Remedy,
			Proven: a.Certainty == raftdiag.Proven, Suggested: a.Certainty == raftdiag.Possible}
	}
	return o
}

// asClause turns the first sentence of a text into a part of a summary.
func asClause(text string) string {
	text, _, _ = strings.Cut(strings.TrimSuffix(text, "."), ". ")
	if first, _, _ := strings.Cut(text, " "); slices.Contains([]string{"A", "An", "The", "This", "Node", "Requests", "Writes", "Clients", "Gossip", "There"}, first) {
		return strings.ToLower(first) + text[len(first):]
	}
	return text
}

// withCause adds the answer's cause to those of an episode that lacks it: first if a line
// proves it and none of the others, else last. cause may be nil.
func withCause(list []raftdiag.Cause, cause *raftdiag.Cause) []raftdiag.Cause {
	switch {
	case cause == nil || slices.ContainsFunc(list, func(c raftdiag.Cause) bool { return c.Name == cause.Name }):
		return list
	case cause.Proven && (len(list) == 0 || !list[0].Proven && list[0].Name != "dead-voters"):
		return slices.Insert(list, 0, *cause)
	}
	return append(list, *cause)
}

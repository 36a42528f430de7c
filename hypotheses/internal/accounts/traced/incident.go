package traced

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// newIncident returns the incident that a deviation leads to, without a failure point.
func newIncident(d *model.Deviation, clause string) *check.Result {
	incident := &check.Result{State: check.Down, Says: clause, Remedy: d.NextStep}
	first := d.Proof[0]
	incident.From.Line = (&model.Where{Source: first.Source, Line: first.Line})
	if first.Time != "" {
		incident.From.Time = &first.Time
	}
	if d.Cause != nil {
		incident.Causes = []model.Cause{{Name: *d.Cause, Nodes: d.Nodes, Summary: incident.Says, Evidence: d.Proof,
			Remedy: d.NextStep, Proven: true}}
	}

	for _, h := range catalogue.Points {
		incident.Finding(h).Says = "not checked"
	}
	return incident
}

// describeStall returns the incident that a broken rule causes, with a finding for each of the five hypotheses.
func (r *run) describeStall(x *suspect) *check.Result {
	incident := newIncident(&x.Deviation, x.clause)
	role, _ := x.at.Lane.RoleAt(x.at.I + 1)
	incident.Term = new(uint64(role.Term))

	var point *catalogue.Hypothesis
	if x.claim != nil {
		point, incident.Assumes = x.claim.Rule.Point, x.claim.Absence.Assumes()
	}
	if point == nil && x.stall == rules.Elected {
		point = catalogue.NoLeader
	}
	if point == nil {
		return incident
	}

	incident.RuleOutAll("not reached")
	for _, h := range catalogue.Points {
		incident.Finding(h).IsConsequence = true
	}

	// The first two points are no leader and a dropped proposal. Only a later one rules them out.
	broken := "broken rule: " + x.rule.Title
	if tenure := r.findTenure(role.Term); tenure != nil && slices.Index(catalogue.Points, point) > 1 {
		leader := r.NodeName(tenure.Leader)
		incident.Leader = &leader
		incident.RuleOut(catalogue.NoLeader, say.Wording{Template: "{node} was elected", Nodes: []string{leader}}.Clause())
		incident.RuleOut(catalogue.ProposalDropped, "the failure comes at a later stage")
		r.countExchange(x, tenure).Record(incident, point)

		if x.stall&rules.Committed != 0 && r.servesClients() {
			incident.State, incident.MemberPoint = check.Impaired, point.Name
			*incident.Finding(point) = check.Finding{Says: broken, Proof: x.Proof}
			return incident
		}
	}

	incident.Confirm(point, x.Proof)
	incident.Finding(point).Says = broken
	return incident
}

// findTenure returns the newest tenure up to a term, or nil.
func (r *run) findTenure(term model.Term) *recent.Tenure {
	if k := generic.LastIndex(r.log.Tenures, func(tenure recent.Tenure) bool { return tenure.Term <= int64(term) }); k >= 0 {
		return &r.log.Tenures[k]
	}
	return nil
}

// listConcerned returns the followers whose messages a finding is about. For the leader alone, those are the ones that respond to it.
func (r *run) listConcerned(x *suspect, tenure *recent.Tenure, lines recent.Lines) []model.NodeID {
	followers := generic.Filter(r.log.Voters, func(n model.NodeID) bool { return n != tenure.Leader })
	concerned := generic.Filter(followers, func(n model.NodeID) bool {
		isPeer := x.rule != &rules.NoCommit.Rule && x.claim.Site != nil && x.claim.Site.Peer == n
		return isPeer || slices.Contains(x.claim.Nodes, n)
	})
	if len(concerned) > 0 {
		return concerned
	}
	return generic.Filter(followers, func(n model.NodeID) bool { return 2*len(lines.With(n).Received()) > len(lines.With(n).Sent()) })
}

// countExchange counts the messages between a leader and the followers of a finding, in that tenure and while the test waited.
// A finding may quote only the last of its occurrences.
func (r *run) countExchange(x *suspect, tenure *recent.Tenure) where.Exchange {
	since, until := max(min(x.since, r.log.End-r.findWait()), tenure.Start()), tenure.Lines.Last().At
	lines := tenure.Lines.Since(since)
	exchange := where.Exchange{Leader: r.NodeName(tenure.Leader), Followers: "followers",
		Commit: model.Index(max(r.last.Logged(model.Index(max(r.log.CommitAt(until), 0))), 0))}

	followers := r.listConcerned(x, tenure, lines)
	for _, n := range followers {
		own := r.log.Of(n).Since(since).Until(until).With(tenure.Leader)
		exchange.Sent += len(lines.With(n).Sent(model.MsgApp, model.MsgSnap))
		exchange.Received += len(own.Received(model.MsgApp, model.MsgSnap))
		exchange.Responses += len(own.Sent(model.MsgAppResp))
		exchange.Returned += len(lines.With(n).Received(model.MsgAppResp))
	}
	if len(followers) > 0 {
		exchange.Followers, _ = say.Named(r.names(followers)).Text()
	}

	if index, copies := r.findStuckEntry(tenure); x.rule == &rules.NoCommit.Rule && index > 0 {
		exchange.Entry = model.Index(r.last.Logged(model.Index(index)))
		exchange.Acknowledged, exchange.Voters = len(copies)+1, len(r.log.Voters)
	}
	return exchange
}

package replay

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// newIncident returns the incident that a deviation leads to, without a failure point.
func newIncident(d *model.Deviation, clause string) *check.Result {
	incident := &check.Result{State: check.Down, Says: clause, Remedy: d.NextStep}
	first := d.Proof[slices.IndexFunc(d.Proof, func(q model.Quote) bool { return q.Says == "" })] // the others give context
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

// describeStall returns the incident that a deviation causes, with a finding for each of the five hypotheses.
func (r *replay) describeStall(x ranked, d *model.Deviation, w *watcher) *check.Result {
	incident := newIncident(d, r.wordGroup(x.deviation).Clause())
	point := x.rule.Point
	incident.Assumes = r.assumption(x.deviation)
	isAboutVotes := x.request != nil && !x.request.changesLog()
	if x.stall == rules.NoLeader && (point == nil || isAboutVotes) {
		point = catalogue.NoLeader
	}

	incident.Term = new(uint64(x.term))
	if point == nil {
		return incident
	}

	incident.RuleOutAll("not reached")
	for _, h := range catalogue.Points {
		incident.Finding(h).IsConsequence = true
	}

	// The first two points are no leader and a dropped proposal. Only a later one rules them out.
	if leader, followers := r.findParties(x.deviation, w); leader != nil && slices.Index(catalogue.Points, point) > 1 {
		incident.Leader = new(leader.name)
		incident.RuleOut(catalogue.NoLeader, say.Wording{Template: "{node} was elected", Nodes: []string{leader.name}}.Clause())
		incident.RuleOut(catalogue.ProposalDropped, "the failure comes at a later stage")
		r.countExchange(w, leader, followers).Record(incident, point)
		if x.stall == rules.StuckWrite && r.servesClients() {
			incident.State, incident.MemberPoint = check.Impaired, point.Name
			*incident.Finding(point) = check.Finding{Says: "broken rule: " + x.rule.Title, Proof: d.Proof}
			return incident
		}
	}

	incident.Confirm(point, d.Proof)
	incident.Finding(point).Says = "broken rule: " + x.rule.Title
	return incident
}

// assumption returns what the program must trace for a missing action to count, if the trace never shows such an action.
func (r *replay) assumption(d *deviation) string {
	showsApplies := r.shows(model.Applied)
	showsCommits := showsApplies || r.shows(model.EntryCommitted) || r.shows(model.Committed)
	switch {
	case r.tracer.Covers != nil:
	case d.rule == rules.NoCommit && !showsCommits:
		return "the program logs every entry that it commits"
	case d.rule == rules.NoApply && !showsApplies:
		return "the program logs every entry that it applies"
	case d.rule == rules.NoCampaign && !r.covers(rules.CoversElections), d.rule == rules.NoVoteRequest && !r.covers(rules.CoversElections):
		return "the program logs every RequestVote that it sends"
	case d.rule == rules.WinUnused && count(r.lanes, timeline.Out, model.MsgApp) == 0:
		return "the program logs every AppendEntries that it sends"
	}
	return ""
}

// servesClients reports whether the last leader has applied its whole log, so that only single members are affected.
func (r *replay) servesClients() bool {
	l := r.lastLeadership()
	return l != nil && l.log.last > 0 && l.node.applied >= l.log.last
}

// findParties returns the leader and the followers whose messages a deviation is about, omitting followers that the test has
// disconnected.
func (r *replay) findParties(d *deviation, w *watcher) (leader *node, followers []*node) {
	l := r.election(d.term).winner
	switch {
	case d.request != nil && d.request.changesLog():
		leader = d.request.from
	case l != nil && d.request == nil:
		leader = l.node
	default:
		return nil, nil
	}

	if concerned := cmp.Or(d.peer, d.node); concerned != leader {
		return leader, generic.Filter(r.nodes, func(n *node) bool { return n == concerned || n != leader && w.concerned.has(n) })
	}

	return leader, generic.Filter(r.nodes, func(n *node) bool {
		return 2*w.traffic[route{model.Received, n.id, leader.id, true}] > w.traffic[route{model.Sent, leader.id, n.id, false}]
	})
}

// countExchange counts the messages between a leader and some followers while the watched deviation lasted.
func (r *replay) countExchange(w *watcher, leader *node, followers []*node) where.Exchange {
	x := where.Exchange{Leader: leader.name, Commit: index(max(r.logged(r.highestCommit()), 0))}
	var set nodeSet
	for _, n := range followers {
		x.Sent += w.traffic[route{model.Sent, leader.id, n.id, false}]
		x.Received += w.traffic[route{model.Received, leader.id, n.id, false}]
		x.Responses += w.traffic[route{model.Sent, n.id, leader.id, true}]
		x.Returned += w.traffic[route{model.Received, n.id, leader.id, true}]
		set = set.with(n)
	}
	x.Followers = "followers"
	if set != 0 {
		x.Followers, _ = say.Named(r.names(set)).Text()
	}

	if w.d.rule == rules.NoCommit {
		x.Entry = index(r.logged(w.d.want.index))
		x.Acknowledged = w.d.count
		x.Voters = w.d.total
	}
	return x
}

package owed

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// steps has the next step for each thing that is owed, if no rule explains why.
var steps = map[model.Owed]string{
	model.OwedLeader:         "follow one vote request from its candidate to each reply; if there is none, read a stack dump of a node",
	model.OwedSteadyLeader:   "compare the time between a new leader's heartbeats, as a follower receives them, with its election timeout",
	model.OwedRedirect:       "make clients retry on the leader, or make followers forward writes to it",
	model.OwedEntry:          "find where the quoted error is returned, between the arrival of a write and its append to the log",
	model.OwedSuccess:        "follow the write of a quoted line from its arrival to its result, and compare it with one that succeeds",
	model.OwedMember:         "follow the leader's newest append to that node: what it carries, the response, and the next index after it",
	model.OwedCommit:         "on the leader, follow one entry from its first append to the commit rule",
	model.OwedFollowerCommit: "check that each append carries the leader's commit index, and that followers adopt it",
	model.OwedApply:          "check that each change of the commit index wakes the loop that applies entries, on followers too",
	model.OwedResult:         "follow one write from its commit to its client, and compare the time that it takes with its timeout",
}

// A Span is a period in which something was owed.
type Span struct {
	check.Result
	At      timeline.Proof     // the line that opens it
	Nodes   []model.NodeID     // that owe it; empty if the whole cluster does
	Outcome model.WriteOutcome // of the writes meanwhile; empty if only members are at fault

	IsAftermath bool // the cluster has recovered since, and has had no write to show that
}

// describe returns the open span of something that is owed.
func (j *Judge) describe(d *overdue) Span {
	start, says := d.lines[0], d.says.about(j, d.nodes)
	r := &check.Result{State: check.Impaired, Says: says, Absence: d.absence, Remedy: cmp.Or(d.step, steps[d.owed]),
		From: check.Moment{Time: phrase.Stamp(start.Lane.StampNear(start.I)), Line: locate(start.Proof)}}
	if ten := j.lastTenure(); ten != nil && d.point != catalogue.NoLeader {
		r.Leader, r.Term = new(j.NodeName(ten.Leader)), new(uint64(ten.Term))
	}

	proof := j.quote(d.lines)
	if d.cause != "" {
		r.Causes = []model.Cause{{Name: d.cause, Nodes: formatIDs(j, d.nodes), Summary: says, Evidence: proof,
			Remedy: cmp.Or(d.step, causes.Get(d.cause).Remedy), Kind: model.StatedCause}}
	}

	switch {
	case d.outcome.IsOutage():
		r.State = check.Down
	case d.outcome == model.WriteNotShown:
		r.State = check.Open
	case j.isBefore(start.Proof, j.committed):
		r.Served = locate(j.committed)
	}

	switch {
	case d.point != nil:
		r.RuleOutAll("proposals fail at another point: " + d.point.Title)
		r.Confirm(d.point, proof)
	case d.owed == model.OwedSteadyLeader && r.State == check.Impaired:
		r.RuleOutAll("the leader changes, and no write is stuck under one")
	case r.State == check.Impaired || d.owed == model.OwedResult:
		r.RuleOutAll("entries commit")
	}

	for _, h := range catalogue.Points {
		if f := r.Finding(h); r.State == check.Open && !f.IsRuledOut {
			f.Ask = cmp.Or(d.step, "add the complete logs of all nodes, up to the results of later writes")
		}
	}

	r.Overdue = &model.Overdue{What: d.owed, Nodes: formatIDs(j, d.nodes), Evidence: proof}
	return Span{Result: *r, At: start.Proof, Nodes: d.nodes, Outcome: d.outcome, IsAftermath: d.isPast}
}

func locate(p timeline.Proof) *model.Where {
	return &model.Where{Source: p.Position().Source, Line: p.Position().Line}
}

func (j *Judge) quote(lines []mark) []model.Quote {
	quotes := []model.Quote{}
	for _, m := range lines {
		if !m.OK() {
			continue
		}

		at := m.Position()
		q := model.Quote{Source: at.Source, Line: at.Line, Says: m.says}
		if j.options.Text != nil {
			q.Text = j.options.Text(at)
		}
		quotes = check.AddQuotes(quotes, q)
	}
	return quotes
}

// formatIDs returns the names of some nodes, in their order. Numbers are ordered by their values.
func formatIDs(namer model.Namer, nodes []model.NodeID) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = namer.NodeName(n)
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return names
}

// Package openraft finds, in openraft's own log, the trait method or setting with which a program breaks its cluster.
//
// It reads the final state of each node ([timeline.OpenraftLog]). cluster.go combines those states, faults.go finds the
// conditions of systems/openraft/conditions.yaml, and judge.go reports the one with the highest rank. adaptor.go allows for
// programs that implement RaftStorage.
package openraft

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Result is what openraft's log shows of one group.
type Result struct {
	Fault *Fault // nil if the log shows none

	cluster *cluster
}

// A Fault is the fault with the highest rank at the end of the log.
type Fault struct {
	Answer   model.Answer
	Mistake  string                // see model.Episode
	Point    *catalogue.Hypothesis // nil if writes go on
	IsUnsafe bool
	Members  model.Members
}

// Judge returns a result for each of the named groups in which a node logs openraft's lines.
func Judge(groups []string, processes []*timeline.Speaker, o check.Options) map[string]*Result {
	byGroup := map[string][]node{}
	for _, p := range processes {
		for _, n := range generic.Deref(p.Openraft).Nodes {
			name := n.Group
			if len(groups) == 1 && (name == "" || groups[0] == "") { // info lines name no group
				name = groups[0]
			}
			byGroup[name] = append(byGroup[name], node{n, p.Openraft})
		}
	}

	results := map[string]*Result{}
	for _, name := range groups {
		if byGroup[name] == nil {
			continue
		}
		c := newCluster(byGroup[name], o)
		results[name] = &Result{Fault: c.report(c.findFaults()), cluster: c}
	}
	return results
}

// Reassess returns what is left of a claim about unreachable peers: nothing if the errors have stopped, or end with the peer's start.
// openraft logs each failed call, and at info level no successful one.
func (r *Result) Reassess(claim model.Answer) model.Answer {
	c := r.cluster
	cause := generic.Deref(claim.Cause)
	isOfErrors := cause == causes.Unreachable || causes.Has(cause, causes.LooksLikeDown|causes.NodeIsDown|causes.IsInferred)
	if claim.State != model.Impaired || !isOfErrors {
		return claim
	}
	if cause == causes.ProcessPaused && !c.find(cmp.Or(claim.CauseNodes...)).HasTicks { // at info level, a healthy follower is silent too
		claim.Cause = nil
		claim.CauseNodes = nil
		claim.Because = ""
		claim.Steps = nil
	}

	var peers []string
	for _, n := range c.nodes {
		for id, link := range n.Links {
			if link.Errors.Times == 0 || id == "" {
				continue
			}
			if link.Errors.Lasts(n.log.End) && c.find(id).Start.Last.Time <= link.Errors.First.Time {
				return claim
			}
			peers = append(peers, id)
		}
	}

	slices.Sort(peers)
	if len(peers) > 0 {
		values := phrase.Values{Nodes: slices.Compact(peers)}
		return model.Answer{State: model.Open, Certainty: model.Proven, Nodes: values.Nodes, Proof: claim.Proof,
			Headline: values.Fill("Calls to {node} failed earlier. This log level does not show whether they succeed now."),
			Steps:    []model.AnswerStep{{Says: "Run the program with RUST_LOG=openraft=debug, and make a write.", Run: []string{}}}}
	}
	return claim
}

// findFaults returns the faults at the end of the logs, by rank.
func (c *cluster) findFaults() []fault {
	faults := c.findBootstrapFaults()
	for _, n := range c.nodes {
		stated := c.findStated(n)
		faults = append(faults, stated...)
		if !slices.ContainsFunc(stated, fault.stopsRaft) {
			faults = append(faults, c.findWaits(n)...)
		}
	}

	if c.Test == model.TestPassed { // the test injected any other fault
		return generic.Filter(faults, c.isUnsafe)
	}

	faults = append(faults, c.findLinkFaults()...)
	stopped := listNodes(faults, func(f fault) bool { return f.name == "peer-stopped" })
	if c.Test != model.NoTest && len(stopped) == len(faults) && !c.lacksQuorum(stopped) {
		return nil // tests stop a minority on purpose
	}

	slices.SortStableFunc(faults, func(a, b fault) int { return cmp.Compare(b.Rank, a.Rank) })
	return c.deferAbsences(faults)
}

func listNodes(faults []fault, is func(fault) bool) (ids []string) {
	for _, f := range faults {
		if is(f) && f.node != "" && !slices.Contains(ids, f.node) {
			ids = append(ids, f.node)
		}
	}
	return ids
}

// report describes the first fault. It returns nil if there is none.
func (c *cluster) report(faults []fault) *Fault {
	if len(faults) == 0 {
		return nil
	}

	f := &Fault{Answer: c.explain(faults), Mistake: faults[0].name, IsUnsafe: c.isUnsafe(faults[0])}
	f.Point = c.addImpact(&f.Answer, faults)
	f.Members = c.table
	return f
}

// explain returns the cause, the evidence and the step of the first fault, for all nodes that have it.
func (c *cluster) explain(faults []fault) model.Answer {
	top := faults[0]
	isSame := func(f fault) bool { return f.name == top.name }
	values := phrase.Values{Nodes: listNodes(faults, isSame), Took: time.Duration(top.took)}
	a := model.Answer{Nodes: values.Nodes, CauseNodes: values.Nodes, Cause: new(top.Cause), Certainty: top.Certainty,
		Because: values.Fill(top.Says), Since: phrase.Stamp(top.since),
		Steps: []model.AnswerStep{{Says: values.Fill(top.Step.Says) + nameForAdaptor(top), Run: []string{}}}}
	var lines []model.Position

	for _, f := range generic.Filter(faults, isSame) {
		lines = append(lines, f.proof...)
	}

	if top.name == "log-reverted" { // the leader panics, and does not name the follower
		a.CauseNodes = nil
		for _, n := range c.nodes {
			if start := n.Start.First; n.Starts > 1 && start.Has(model.HasLast) && start.Last == 0 {
				a.CauseNodes, lines = append(a.CauseNodes, n.ID), append(lines, start.Pos)
				a.Because = phrase.Values{Nodes: a.CauseNodes}.Fill("{Node} restarted without the entries that {it|they} had acknowledged.")
			}
		}
	}

	lines = slices.Compact(lines)
	for _, at := range lines[:min(len(lines), repeats)] {
		q := model.Quote{Source: at.Source, Line: at.Line}
		if c.Text != nil {
			q.Text = c.Text(at)
		}
		a.Proof = append(a.Proof, q)
	}
	return a
}

// addImpact sets the state and the headline of a, and returns the failure point if the cluster's writes fail.
func (c *cluster) addImpact(a *model.Answer, faults []fault) (point *catalogue.Hypothesis) {
	top := faults[0]
	leader := c.find(c.leader)
	lost := listNodes(faults, func(f fault) bool {
		blocksCore := f.Effect == "blocked" && f.name != "apply-waits" // a node that cannot apply still acknowledges entries
		return f.stopsRaft() || f.Layer == "link" || blocksCore
	})

	// A candidate that reaches nobody may be the only one cut off.
	isCutOff := top.Layer == "link" && top.caller != c.leader && top.Cause == causes.Unreachable &&
		(len(c.nodes) == 1 || c.table.StatusOf(c.leader) == model.MemberRunning)
	isStuck := c.isWaiting(leader, &leader.Commit)
	a.State = model.Impaired

	switch {
	case top.name == "apply-waits" && slices.Contains(a.Nodes, c.leader):
		point = catalogue.ApplyStalled
		a.Headline = "Writes get no reply."
	case top.Cause == causes.EmptyVoters && (c.voters == nil || c.lacksQuorum(a.Nodes)):
		point = catalogue.NoLeader
		a.Headline = "The cluster has no leader."
	case c.lacksQuorum(lost) && isCutOff:
		a.State = model.Down
		a.Headline = phrase.Values{Nodes: []string{top.caller}}.Fill("{Node} cannot reach a majority.")
	case c.lacksQuorum(lost):
		voters := generic.Filter(lost, func(id string) bool { return slices.Contains(c.voters, id) })
		point = catalogue.NoQuorum
		a.Headline = fmt.Sprintf("No quorum: %d of %d voters cannot acknowledge writes.", len(voters), len(c.voters))
		if top.name == "peer-down" {
			a.Cause = new(causes.DeadVoters)
		}
	case isStuck, slices.Contains(lost, c.leader) && top.Layer != "link":
		a.State = model.Down
		a.Headline = "Writes to leader " + c.leader + " do not complete."
	case top.Layer == "link":
		a.Headline = phrase.Values{Nodes: a.Nodes}.Fill("Replication to {node} fails.")
	case !top.stopsRaft():
		a.Headline, a.Because = a.Because, ""
	}

	if top.stopsRaft() {
		a.Nodes = listNodes(faults, fault.stopsRaft)
		a.State = model.Down
		a.Claim = &model.Claim{Kind: model.ClaimDown, Nodes: a.Nodes}
		a.Headline = phrase.Values{Nodes: a.Nodes}.Fill("Raft has stopped on {node}.")
	}

	if point != nil {
		a.State, a.Scope = model.Down, model.ClusterScope
	}

	if top.stopsRaft() && len(a.Nodes) == 0 && len(c.nodes) > 1 {
		a.Detail = "The error names no node. One log per node would show which have stopped."
	} else if isStuck {
		a.Detail = fmt.Sprintf("Leader %s has applied index %d of %d.", c.leader, leader.Metrics.Applied, leader.Metrics.Last)
	}
	return point
}

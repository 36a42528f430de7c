// Package openraft finds, in openraft's own log, the trait method or setting with which a program breaks its cluster.
//
// It reads the final state of each node ([timeline.OpenraftLog]). cluster.go combines those states, faults.go finds the
// conditions of systems/openraft/conditions.yaml, and judge.go reports the one with the highest rank. adaptor.go allows for
// programs that implement RaftStorage.
package openraft

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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
	impact
	Cause    *model.CauseFinding
	Since    *string // RFC 3339; nil if unknown
	Mistake  string  // see model.Episode
	IsUnsafe bool
	Members  model.Members
}

// An impact is what a fault does to writes, as far as openraft's log shows. Messages may show more exactly where they stop.
type impact struct {
	State      model.AnswerState
	Nodes      []string
	Headline   say.Wording
	Detail     string
	Point      *catalogue.Hypothesis // nil unless the writes of the whole cluster fail
	HasStopped bool                  // Raft has stopped on Nodes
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

// Overrule returns the findings that replace a claim about unreachable peers, and false if that stands. openraft logs each failed call,
// and at info level no successful one.
func (r *Result) Overrule(claim *check.Claim) (model.Findings, bool) {
	cause := claim.CauseName()
	isOfErrors := cause == causes.Unreachable || causes.Has(cause, causes.LooksLikeDown|causes.NodeIsDown|causes.IsInferred)
	if claim.State() != model.Impaired || !isOfErrors {
		return model.Findings{}, false
	}

	if peers := r.cluster.listLapsedPeers(); len(peers) > 0 {
		says := about(peers, "Calls to {node} failed earlier. This log level does not show whether they succeed now")
		symptom := check.NewSymptom(model.Open, model.ObservedBasis, says.Sentence(), peers, claim.Lines())
		symptom.Steps = []model.AnswerStep{{Says: "Run the program with RUST_LOG=openraft=debug, and make a write.", Run: []string{}}}
		return model.Findings{Symptom: symptom}, true
	}

	// At info level, a healthy follower is silent too.
	if cause == causes.ProcessPaused && !r.cluster.find(cmp.Or(claim.Cause.Nodes...)).HasTicks {
		return model.Findings{Symptom: claim.Symptom, Others: claim.Others, Limits: claim.Limits}, true
	}
	return model.Findings{}, false
}

// listLapsedPeers returns the peers to which calls have failed, if all those errors have stopped or end with the peer's start.
func (c *cluster) listLapsedPeers() []string {
	var peers []string
	for _, n := range c.nodes {
		for id, link := range n.Links {
			if link.Errors.Times == 0 || id == "" {
				continue
			}
			if link.Errors.Lasts(n.log.End) && c.find(id).Start.Last.Time <= link.Errors.First.Time {
				return nil
			}
			peers = append(peers, id)
		}
	}

	slices.Sort(peers)
	return slices.Compact(peers)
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

	top := faults[0]
	same := generic.Filter(faults, func(f fault) bool { return f.name == top.name })
	named := listNodes(same, func(fault) bool { return true })
	nodes, wording, lines := c.blame(same, named)

	effect, says := c.findImpact(faults, named), wording.Sentence()
	if effect.Headline.Template == "" {
		effect.Headline, says = wording, ""
	}

	name := top.Cause
	if top.name == "peer-down" && effect.Point == catalogue.NoQuorum {
		name = causes.DeadVoters
	}

	certainty := cmp.Or(top.Certainty, model.Proven)
	cause := check.NewCause(name, findBasis(name, certainty), says, nodes, lines)
	cause.Certainty = certainty
	cause.Steps = []model.AnswerStep{{Says: top.word(top.Step.Says, named).Sentence() + nameForAdaptor(top), Run: []string{}}}
	return &Fault{impact: effect, Cause: cause, Since: phrase.Stamp(top.since), Mistake: top.name, IsUnsafe: c.isUnsafe(top),
		Members: c.table}
}

func about(nodes []string, template string) say.Wording {
	return say.Wording{Template: template, Nodes: nodes}
}

// word returns a template of the condition of f with its values. A user's pack may have one with a value that f lacks.
func (f fault) word(template string, nodes []string) say.Wording {
	return say.Wording{Template: template, Fallback: "See the quoted line of {node}", Nodes: nodes, Values: say.Values{"took": f.took}}
}

// findBasis returns how the lines support a cause. The library logs the error of each call, so they state most.
func findBasis(cause string, certainty model.Certainty) model.Basis {
	if certainty == model.Possible || certainty == model.Likely && causes.Has(cause, causes.IsInferred) {
		return model.InferredBasis
	}
	return model.ObservedBasis
}

// blame returns the nodes, the wording and the lines of the cause of some faults with one name, which are those of the named nodes.
func (c *cluster) blame(same []fault, named []string) (nodes []string, says say.Wording, proof []model.Quote) {
	nodes, says = named, same[0].word(same[0].Says, named)
	var lines []model.Position
	for _, f := range same {
		lines = append(lines, f.proof...)
	}

	if same[0].name == "log-reverted" { // the leader panics, and does not name the follower
		nodes = nil
		for _, n := range c.nodes {
			if start := n.Start.First; n.Starts > 1 && start.Has(model.HasLast) && start.Last == 0 {
				nodes, lines = append(nodes, n.ID), append(lines, start.Pos)
				says = about(nodes, "{Node} restarted without the entries that {it|they} had acknowledged")
			}
		}
	}

	lines = slices.Compact(lines)
	for _, at := range lines[:min(len(lines), repeats)] {
		q := model.Quote{Source: at.Source, Line: at.Line}
		if c.Text != nil {
			q.Text = c.Text(at)
		}
		proof = append(proof, q)
	}
	return nodes, says, proof
}

// findImpact returns the impact of the faults. nodes have the first one. The headline is empty if the cause says all that is known.
func (c *cluster) findImpact(faults []fault, nodes []string) impact {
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
	ofLeader := say.Values{"id": say.BareNames([]string{c.leader}),
		"applied": say.FieldOfEvent(&leader.Metrics, model.HasApplied), "last": say.FieldOfEvent(&leader.Metrics, model.HasLast)}

	x := impact{State: model.Down, Nodes: nodes, HasStopped: top.stopsRaft()}
	switch {
	case top.name == "apply-waits" && slices.Contains(nodes, c.leader):
		x.Point, x.Headline = catalogue.ApplyStalled, about(nil, "Writes get no reply")
	case top.Cause == causes.EmptyVoters && (c.voters == nil || c.lacksQuorum(nodes)):
		x.Point, x.Headline = catalogue.NoLeader, about(nil, "The cluster has no leader")
	case c.lacksQuorum(lost) && isCutOff:
		x.Headline = about([]string{top.caller}, "{Node} cannot reach a majority")
	case c.lacksQuorum(lost):
		voters := generic.Filter(lost, func(id string) bool { return slices.Contains(c.voters, id) })
		x.Point = catalogue.NoQuorum
		x.Headline = say.Wording{Template: "No quorum: {lost} of {voters} voters cannot acknowledge writes",
			Values: say.Values{"lost": say.Count(len(voters)), "voters": say.Count(len(c.voters))}}
	case isStuck, slices.Contains(lost, c.leader) && top.Layer != "link":
		x.Headline = say.Wording{Template: "Writes to leader {id} do not complete", Values: ofLeader}
	case top.Layer == "link" && top.isOfVotes:
		x.State, x.Headline = model.Impaired, about(nodes, "Vote requests to {node} fail")
	case top.Layer == "link":
		x.State, x.Headline = model.Impaired, about(nodes, "Replication to {node} fails")
	default:
		x.State = model.Impaired
	}

	if x.HasStopped {
		x.State, x.Nodes = model.Down, listNodes(faults, fault.stopsRaft)
		x.Headline = about(x.Nodes, "Raft has stopped on {node}")
	}

	if x.HasStopped && len(x.Nodes) == 0 && len(c.nodes) > 1 {
		x.Detail = "The error names no node. One log per node would show which have stopped."
	} else if isStuck {
		x.Detail, _ = ofLeader.Fill("Leader {id} has applied index {applied} of {last}.")
	}
	return x
}

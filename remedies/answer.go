package remedies

import (
	"cmp"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/trait"
)

// nearestCauses say whose remedies a cause gets where no pack has one for it.
var nearestCauses = map[string]string{
	"unreachable":         "partition",
	"dns-failure":         "no-address",
	"address-changed":     "wrong-peer-address",
	"stopped":             "node-down",
	"out-of-memory":       "node-restart",
	"join-incomplete":     "not-a-voter",
	"learner-stuck":       "not-a-voter",
	"membership-mismatch": "not-a-voter",
	"forced-new-cluster":  "one-node-groups",
	"snapshot-failed":     "snapshot-loop",
	"follower-lagging":    "overloaded",
	"version-mismatch":    "undecodable",
	"clock-skew":          "clock-step",
}

// addSteps adds the system's steps to the answer that a judge has set, after the judge's own.
func (a Advisor) addSteps(g *raftdiag.Group, system raftdiag.System) {
	found := g.Answer
	if found.State == raftdiag.Fine {
		return
	}
	if found.Data != nil && found.Data.Risk != raftdiag.NoRisk {
		return // the usual remedies take the majority's data to be right
	}
	var name string
	if known := cmp.Or(found.Cause, found.FailurePoint); known != nil {
		name = *known
	}
	nodes := answer.CauseNodes(found)
	if trait.Has(name, trait.NamesObservers) {
		nodes = absentVoters(g, nodes)
	}
	isStuck := found.State == raftdiag.Down && found.Scope == raftdiag.ClusterScope
	list := a.findRemedies(name, Cluster{System: system, Voters: countVoters(g), Stuck: isStuck})
	for i := range list {
		values := findValues(g, nodes)
		if list[i].Destroys == "" { // a path from a log never goes into a command that moves data
			values.addDataDir(a.dataFolder(system), found.Proof)
		}
		list[i] = values.fillRemedy(list[i])
	}
	var q *raftdiag.Question
	if found.State != raftdiag.Recovered { // what is over, the nodes do not show
		q = &raftdiag.Question{Logs: askForLogs(g, system)}
		a.addCommand(q, g, system, []string{name, nearestCauses[name]}, []string{"no-leader", "no-quorum"})
	}
	answer.AddAdvice(found, g, list, q)
}

// dataFolder is the folder by which a path shows the system's data directory, or empty.
func (a Advisor) dataFolder(system raftdiag.System) string {
	for _, p := range a.Packs.Lineage(system) {
		if p.DataFolder != "" {
			return p.DataFolder
		}
	}
	return ""
}

// adviseOperator gives the users of a product the packs' advice on impossible states, in
// place of the catalogue's, which is for those who can change the code.
func (a Advisor) adviseOperator(g *raftdiag.Group, system raftdiag.System) {
	for i := range g.Violations {
		v := &g.Violations[i]
		if list := a.findRemedies(v.Name, Cluster{System: system, Voters: countVoters(g)}); len(list) > 0 {
			v.Remedy = summarize(findValues(g, v.Nodes).fillRemedy(list[0]))
		}
	}
}

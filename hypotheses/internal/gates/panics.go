package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// died files the processes whose logs end in a panic where nothing else tells of it.
// One log does not show how the others fare.
func (j *judgement) died() {
	for _, l := range j.t.Lanes {
		p, ok := l.Panic()
		if !ok || len(l.Incarnations) > 0 && l.Incarnations[len(l.Incarnations)-1].Begin > p.I || j.told(l.Node) {
			continue
		}
		summary := fmt.Sprintf("%s died: %s", phrase.Node(l.Node), p.Event().Text)
		role, _ := l.RoleAt(p.I)
		ep := j.plain(catalogue.NoQuorum, 0, p, role.Term, summary)
		who := []raftdiag.NodeID{l.Node}
		if l.Node == 0 {
			who = nil // the log does not say whose it is
		}
		j.settle(ep, append(j.panicCauses(l.Node), cause{"node-down", who, summary, j.cite(p, "it died here")}))
		j.leaveUnknown(ep, catalogue.Points, summary, "give the logs of the other nodes: they show whether a majority goes on", j.quote(p, "it died here"))
		ep.Impact = raftdiag.SlowedBy
	}
}

// told reports whether a finding concerns a node.
func (j *judgement) told(n raftdiag.NodeID) bool {
	name := n.String()
	return slices.ContainsFunc(j.group.Violations, func(v raftdiag.Violation) bool { return slices.Contains(v.Nodes, name) }) ||
		slices.ContainsFunc(j.episodes, func(e *episode) bool {
			return slices.ContainsFunc(e.Causes, func(c raftdiag.Cause) bool { return slices.Contains(c.Nodes, name) })
		})
}

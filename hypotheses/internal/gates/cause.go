package gates

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
)

// A cause is a cause before its line in the report.
type cause struct {
	name     string
	nodes    []raftdiag.NodeID
	summary  string
	evidence []raftdiag.Quote
}

// mergeCauses merges those of one name and words them.
func mergeCauses(list []cause) []raftdiag.Cause {
	out := []raftdiag.Cause{}
	for _, c := range list {
		i := slices.IndexFunc(out, func(o raftdiag.Cause) bool { return o.Name == c.name })
		if i < 0 {
			doc, _ := catalogue.Lookup(c.name)
			out = append(out, raftdiag.Cause{Name: c.name, Nodes: []string{}, Summary: c.summary, Evidence: []raftdiag.Quote{}, Remedy: doc.Remedy})
			i = len(out) - 1
		} else if !slices.Contains(strings.Split(out[i].Summary, "; "), c.summary) {
			out[i].Summary += "; " + c.summary
		}
		for _, n := range c.nodes {
			if s := n.String(); !slices.Contains(out[i].Nodes, s) {
				out[i].Nodes = append(out[i].Nodes, s)
			}
		}
		if len(out[i].Evidence) < 6 {
			out[i].Evidence = check.AddQuotes(out[i].Evidence, c.evidence...)
		}
	}
	return out
}

func formatIDs(nodes []raftdiag.NodeID) []string {
	out := make([]string, len(nodes))
	for i, n := range nodes {
		out[i] = n.String()
	}
	return out
}

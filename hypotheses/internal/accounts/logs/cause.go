package logs

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A cause is a model.Cause before mergeCauses has merged it with others of its name and added the remedy.
type cause struct {
	name     string
	nodes    []model.NodeID
	summary  string
	evidence []model.Quote
}

// mergeCauses converts causes for the report, merging those with the same name.
func mergeCauses(list []cause) []model.Cause {
	out := []model.Cause{}
	for _, c := range list {
		i := slices.IndexFunc(out, func(o model.Cause) bool { return o.Name == c.name })
		if i < 0 {
			doc := causes.Get(c.name)
			out = append(out, model.Cause{Name: c.name, Nodes: []string{}, Summary: c.summary, Evidence: []model.Quote{}, Remedy: doc.Remedy})
			i = len(out) - 1
		} else if !slices.Contains(strings.Split(out[i].Summary, "; "), c.summary) {
			out[i].Summary += "; " + c.summary
		}
		addNodes(&out[i], c.nodes...)
		if len(out[i].Evidence) < 6 {
			out[i].Evidence = check.AddQuotes(out[i].Evidence, c.evidence...)
		}
	}
	return out
}

// addNodes adds the nodes that c does not name yet.
func addNodes(c *model.Cause, nodes ...model.NodeID) {
	for _, n := range nodes {
		if s := n.String(); !slices.Contains(c.Nodes, s) {
			c.Nodes = append(c.Nodes, s)
		}
	}
}

package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A clause is a template with the values of its holes {}, in their order. {node} and {one|several} stand for the nodes that it is
// about, which are known only once the members with the same fault have been joined.
type clause struct {
	template say.Phrase
	values   []say.Value
}

func newClause(template say.Phrase, values ...say.Value) clause { return clause{template, values} }

// followedBy returns both clauses as one.
func (c clause) followedBy(next clause) clause {
	return clause{c.template + next.template, slices.Concat(c.values, next.values)}
}

// about returns the clause in words, for some nodes.
func (c clause) about(namer model.Namer, nodes []model.NodeID) string {
	return say.Format(say.Phrase(rule.Facts{Nodes: formatIDs(namer, nodes)}.Fill(string(c.template))), c.values...)
}

// countOf returns a number with the noun that fits it.
func countOf(n int, one, several say.Phrase) say.Value {
	if n == 1 {
		return say.Clause("{} "+one, say.Count(n))
	}
	return say.Clause("{} "+several, say.Count(n))
}

func sayWrites(lines []timeline.Proof) say.Value { return countOf(len(lines), "write", "writes") }

// timeBetween returns the time between two lines, on the common clock.
func (j *Judge) timeBetween(from, to timeline.Proof) say.Value {
	return say.Elapsed(from, to, j.align(to)-j.align(from))
}

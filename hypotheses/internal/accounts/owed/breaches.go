package owed

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/timeline"
)

// listBreaches returns the breaches of the audit as findings, by the names of their rules.
func (j *Judge) listBreaches(log *recent.Log) map[string][]*rules.Finding {
	// A breach may be older than the kept lines.
	lineOf := func(p timeline.Proof) *recent.Line {
		kept := log.Of(p.Lane.Node).Find(func(l *recent.Line) bool { return l.Proof == p })
		return cmp.Or(kept, &recent.Line{Proof: p, Node: p.Lane.Node})
	}

	found := map[string][]*rules.Finding{}
	for _, b := range j.breaches {
		f := &rules.Finding{Nodes: b.Nodes, Count: b.Count, Site: lineOf(b.At), Says: answer.ToSentence(b.Says),
			Parts: b.Advice.Parts(), Step: cmp.Or(b.Advice.Step, b.Advice.Rule.Step)}
		for _, m := range b.Lines {
			f.Lines = append(f.Lines, rules.Mark{Line: lineOf(m.At), Says: m.Says, IsDecisive: m.At == b.At})
		}
		found[b.Rule.Name] = append(found[b.Rule.Name], f)
	}
	return found
}

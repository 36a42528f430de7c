package messages

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findReportedViolations returns the violations that the program's own assertions, or its test harness, reported.
func (in *Input) findReportedViolations(l *timeline.Lane) (results []*Result) {
	lo, hi := l.Bounds()
	for _, p := range l.All(raftdiag.RuleBroken, lo, hi) {
		e := p.Event()
		doc, ok := catalogue.Lookup(e.Text)
		if !ok {
			continue
		}
		nodes := []raftdiag.NodeID{l.Node}
		if e.Has(raftdiag.HasPeer) {
			nodes = append(nodes, e.Peer)
		}
		about := " of " + phrase.NodeIDs(nodes)
		if e.Has(raftdiag.InferredNode) {
			nodes, about = nil, ""
		}
		switch {
		case e.Has(raftdiag.HasIndex):
			about += fmt.Sprintf(" at entry %d", e.Index)
		case e.Has(raftdiag.HasTerm):
			about += fmt.Sprintf(" in term %d", e.Term)
		}
		r := in.newViolation(e.Text, causes.Has(e.Text, causes.BreaksSafety), nodes, p, e.Term,
			in.cite(p, "the program's own check"), "the program's own check reports a violation%s: %s", about, doc.Title)
		r.Violation.SelfReported = true
		results = in.AddViolation(results, r)
	}
	return results
}

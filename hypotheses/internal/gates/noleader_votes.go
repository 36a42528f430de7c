package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// storms looks for elections without end in a log that shows only the requests
// for votes: term follows term, and no leader is heard of.
func (j *judgement) storms() {
	if len(j.episodes) > 0 || len(j.group.Violations) > 0 || !j.isAllReadByWords() {
		return
	}
	for _, l := range j.t.Lanes {
		if l.EverLed() || l.Prints(timeline.In, raftdiag.MsgApp)+l.Prints(timeline.In, raftdiag.MsgHeartbeat)+l.Prints(timeline.Out, raftdiag.MsgApp) > 0 {
			return // somebody led
		}
	}
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		var first, last timeline.Proof
		terms, by := map[raftdiag.Term]bool{}, []raftdiag.NodeID{}
		for _, p := range l.All(raftdiag.Received, lo, hi) {
			e := p.Event()
			if e.Type != raftdiag.MsgVote || !e.Has(raftdiag.HasTerm) {
				continue
			}
			if terms[e.Term] = true; !first.OK() {
				first = p
			}
			if last = p; e.From != 0 && !slices.Contains(by, e.From) {
				by = append(by, e.From)
			}
		}
		if len(terms) < ManyRounds*j.pat.Rounds {
			continue
		}
		e := last.Event()
		summary := fmt.Sprintf("%s campaign in one term after another, %d so far, and nobody leads", phrase.Nodes(by), len(terms))
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, first, e.Term, summary)
		j.settle(ep, []cause{{"election-storm", by, summary, check.AddQuotes(j.quote(first, "a request for votes in term %d", first.Event().Term), j.quote(last, "and still one in term %d", e.Term)...)}})
		return
	}
}

package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Repeatedly rejected proposals prevent a healthy verdict, unless the node accepted more than it rejected.
func TestUnserved(t *testing.T) {
	commit := func(i model.Index) model.Event {
		return model.Event{Kind: model.State, Node: 1, Set: model.HasCommit | model.HasTerm, Message: model.Message{Term: 2, Commit: i}}
	}
	refused := model.Event{Kind: model.ProposalTimedOut, Node: 1}
	taken := model.Event{Kind: model.Replied, Node: 1}
	events := []model.Event{commit(1), commit(2), commit(3), commit(4)}
	served := append([]model.Event{}, events...)
	spread := append([]model.Event{}, events...)
	for i := range 6 {
		spread = append(spread, model.Event{Kind: model.ProposalTimedOut, Node: model.NodeID(1 + i%2)})
		events = append(events, refused)
		served = append(served, refused, taken, taken)
	}
	for _, c := range []struct {
		name    string
		events  []model.Event
		verdict model.RunVerdict
	}{{"refused", events, model.Undecided}, {"refused by two nodes", spread, model.Undecided}, {"mostly served", served, model.Healthy}} {
		if r := judged(c.events...); r.Verdict == nil || *r.Verdict != c.verdict {
			t.Errorf("%s: %v, and not %s", c.name, generic.Deref(r.Verdict), c.verdict)
		}
	}
}

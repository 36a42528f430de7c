package timeline

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A program that reads the clock once for a Ready logs its equal messages as equal lines.
// A collector that repeats lines repeats others too.
func TestEqualSendsOfOneReadyAreKept(t *testing.T) {
	const readAt = model.Stamp(1_700_000_000_123_456_000)
	send := func(to model.NodeID) model.Event {
		return model.Event{Kind: model.Sent, Node: 1, Time: readAt, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm,
			Message: model.Message{Type: model.MsgApp, From: 1, To: to, Term: 2}}
	}
	proposal := model.Event{Kind: model.Proposing, Node: 1, Time: readAt - 7000}

	for name, test := range map[string]struct {
		events []model.Event
		sends  int
	}{
		"one Ready":         {[]model.Event{proposal, send(2), send(3), send(3)}, 2},
		"repeated lines":    {[]model.Event{proposal, proposal, send(2), send(3), send(3)}, 1},
		"a time for a line": {[]model.Event{proposal, send(3), send(3)}, 1},
	} {
		store := New()
		add := store.Open("n1.log", 0)
		for i, e := range test.events {
			e.Pos = model.Position{Source: "n1.log", Line: int64(i + 1)}
			add(&e)
		}

		lane := store.Finish(nil).Build("")[0].Lane(1)
		if got := len(lane.Sends(Channel{1, 3, model.MsgApp})); got != test.sends {
			t.Errorf("%s: %d sends, want %d", name, got, test.sends)
		}
	}
}

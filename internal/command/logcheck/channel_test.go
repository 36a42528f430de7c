package logcheck

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMinusOneIsNoMissingKey(t *testing.T) {
	var c channel
	c.add(&model.Event{Kind: model.Sent, Set: model.NegativeIndex | model.HasCommit | model.InferredCommit})
	if !c.fields.Has(model.HasIndex | model.HasCommit) {
		t.Errorf("got the fields %b", c.fields)
	}
}

func TestBroadcastIsOneLine(t *testing.T) {
	take := new(Collector)
	add := take.tap("a.log", 0, nil)
	for peer := range model.NodeID(2) {
		add(&model.Event{Kind: model.Sent, Node: 1, Pos: model.Position{Source: "a.log", Line: 7}, Message: model.Message{To: 2 + peer}})
	}
	if got := take.feeds[0].lines.lines; got != 1 {
		t.Errorf("got %d lines", got)
	}
}

package timeline

import (
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Events that share storage are restored unchanged, and only equal ones get the same content ID.
func TestWideEvents(t *testing.T) {
	boot := func(node model.NodeID, last model.Index, c model.Config) model.Event {
		return model.Event{Kind: model.Booted, Set: model.HasConfig | model.HasLast, Time: 7, Node: node, Last: last, Config: &c}
	}
	two := []model.NodeID{1, 2}
	events := []model.Event{
		boot(1, 10, model.Config{Voters: two}),
		boot(1, 20, model.Config{Voters: two}),
		boot(1, 10, model.Config{Voters: two}),
		boot(2, 10, model.Config{Voters: two}),
		boot(1, 10, model.Config{Voters: two[:1], Learners: two[1:]}),
		boot(1, 10, model.Config{Voters: two, AutoLeave: true}),
	}
	var w wideEvents
	for i := range events {
		w.add(&events[i])
	}
	if len(w.rests) != 4 {
		t.Errorf("%d rests, want 4", len(w.rests))
	}
	if got, want := w.contentIDs(), []uint64{0, 1, 0, 3, 4, 5}; !reflect.DeepEqual(got, want) {
		t.Errorf("twins %v, want %v", got, want)
	}
	for i, want := range events {
		if got := w.at(uint64(i)); !reflect.DeepEqual(got, want) {
			t.Errorf("event %d is %+v, want %+v", i, got, want)
		}
	}
}

package timeline

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// These fields share their room in a record with those of other kinds.
func TestPackAdditions(t *testing.T) {
	s := New()
	f := s.openFeed("a.log", 0, false)
	for _, want := range []model.Event{
		{Kind: model.Applied, Set: model.HasEntryTerm | model.InferredOrder, Message: model.Message{EntryTerm: 3}},
		{Kind: model.Sent, Set: model.HasDone},
		{Kind: model.Received, Set: model.HasDone, Message: model.Message{Done: true}},
	} {
		var r record
		var got model.Event
		f.pack(&r, &want)
		if unpack(&r, &got, s.nodes.list, s.texts.list); got != want {
			t.Errorf("got %v, want %v", &got, &want)
		}
	}
}

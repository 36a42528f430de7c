package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// hashicorp/raft panics over an entry that its store had acknowledged and does not hold.
func TestPanicOverLostEntry(t *testing.T) {
	p, it := newReader(), item.Item{}
	if got := p.readLine([]byte("panic: log not found"), &it); got != item.Raft || it.Event.Kind != model.Panicked || len(p.Extra) != 1 {
		t.Fatalf("%v, %v and %d more", got, it.Event, len(p.Extra))
	}
	if y := p.Extra[0].Event.Symptom; y == nil || y.Sign != model.EntriesLost {
		t.Errorf("%v", p.Extra[0].Event)
	}
}

package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// hashicorp/raft panics over an entry that its store had acknowledged and does not hold.
func TestPanicOverLostEntry(t *testing.T) {
	p, it := newReader(), item{}
	if got := p.readLine([]byte("panic: log not found"), &it); got != raft || it.ev.Kind != raftdiag.Panicked || len(p.extra) != 1 {
		t.Fatalf("%v, %v and %d more", got, it.ev, len(p.extra))
	}
	if y := p.extra[0].ev.Symptom; y == nil || y.Sign != raftdiag.EntriesLost {
		t.Errorf("%v", p.extra[0].ev)
	}
}

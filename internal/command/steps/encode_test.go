package steps

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestTraceIsEncoded(t *testing.T) {
	w, r, lane := newEncoder(), new(decoder), laneID(0)
	for _, line := range []string{
		`{"kind":"boot","seq":1,"tracer":"overlay","covers":["log"],"sites":{"vote":{"at":"raft.go:2"}}}`,
		`{"kind":"applied","index":4,"seq":2,"hash":"a1","at":"raft.go:7","func":"apply"}`,
		`{"kind":"sent","seq":3,"request":5,"at":"raft.go:7","func":"apply"}`,
		`{"kind":"stop"}`,
	} {
		var e model.Event
		if err := e.UnmarshalJSON([]byte(line)); err != nil {
			t.Fatal(err)
		}
		w.buf = nil
		w.add(&e, &lane)
		got := ""
		if err := r.events(w.buf, func(e *model.Event) { got += string(e.AppendJSON(nil)) }); err != nil || got != line {
			t.Errorf("%s is decoded as %s, %v", line, got, err)
		}
	}
}

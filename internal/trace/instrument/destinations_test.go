package instrument

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A sketch is a call of node 0 in a cluster of nodes 0, 1 and 2, with the nodes that handle an equal request during it.
// It is answered if there are any.
type sketch struct{ hints, handlers []int64 }

func destinationsOf(calls []sketch) string {
	r := untaggedRun()
	add := func(what int, node int64, values ...int64) {
		r.records = append(r.records, &record{what: what, incarnation: node + 1, values: values, position: len(r.records)})
	}
	for id := range int64(3) {
		add(probe.Booted, id, append(make([]int64, probe.Slots), id, 0)...)
	}

	for i, c := range calls {
		tag := -int64(i + 1)
		header := probe.Header{probe.HeaderType: probe.TypeVote, probe.HeaderTag: tag, probe.HeaderTerm: 1}
		add(probe.Called, 0, append(append(header[:], 0, -1), c.hints...)...)
		for _, id := range c.handlers {
			add(probe.Entered, id, header[:]...)
		}
		add(probe.Returned, 0, 1, 1, 0, tag, probe.Flag(len(c.handlers) > 0))
	}

	p := r.collectHalves()
	if p.findDestinations() != nil {
		return "unknown"
	}
	var to []int64
	for _, c := range p.calls {
		to = append(to, c.to)
	}
	return fmt.Sprint(to)
}

func TestFindDestinations(t *testing.T) {
	type n = []int64
	const x, y, constant = 5000, 6000, 7000 // hashes

	for _, c := range []struct {
		name  string
		calls []sketch
		want  string
	}{
		{"an ID beside the sender's", []sketch{{n{0, 1}, nil}, {n{0, 2}, nil}}, "[1 2]"},
		{"an ID beside a position", []sketch{{n{0, 1}, nil}, {n{1, 2}, nil}}, "[1 2]"},
		{"an ID beside the term", []sketch{{n{1, 1}, nil}, {n{1, 2}, nil}}, "[1 2]"},
		{"the handlers refute an ID", []sketch{{n{2, 1}, n{1}}, {n{1, 2}, n{2}}}, "[1 2]"},
		{"two possible IDs", []sketch{{n{2, 1}, nil}, {n{1, 2}, nil}}, "unknown"},
		{"only a position", []sketch{{n{0}, n{1}}, {n{1}, n{2}}, {n{1}, nil}}, "[1 2 2]"},
		{"addresses", []sketch{{n{x}, n{1, 2}}, {n{y}, n{2}}, {n{x}, n{1}}, {n{y}, nil}}, "[1 2 1 2]"},
		{"addresses that are always called together", []sketch{{n{x}, n{1, 2}}, {n{y}, n{1, 2}}}, "unknown"},
		{"an address that never answers", []sketch{{n{constant, x}, n{1}}, {n{constant, y}, nil}}, "[1 2]"},
		{"two addresses that never answer", []sketch{{n{x}, n{1}}, {n{y}, nil}, {n{y + 1}, nil}}, "unknown"},
		{"only a constant", []sketch{{n{constant}, n{1}}, {n{constant}, nil}}, "unknown"},
		{"a peer that never starts", []sketch{{n{1, 1}, n{1}}, {n{1, 3}, nil}}, "unknown"},
		{"no hint", []sketch{{nil, n{1}}}, "unknown"},
	} {
		if got := destinationsOf(c.calls); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

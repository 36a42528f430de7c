package parser

import (
	"fmt"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// flawedEvents counts the events of a source that have a flaw, and remembers the first.
type flawedEvents struct {
	Count, Line int64
	Key         string
	IsInvalid   bool // else it is missing
}

func (s *source) countFlaw(it *item.Item) {
	key, isInvalid := events.FlawKey(it.Flaw), it.Event.Kind == model.Garbled
	if key == "node" && !isInvalid && s.label != "" {
		return
	}
	s.flawed.Count++
	if s.flawed.Count == 1 {
		s.flawed.Line, s.flawed.Key, s.flawed.IsInvalid = it.Event.Pos.Line, key, isInvalid
	}
}

// describeFlaw names the line and the field of the source's first flawed event.
func (s *source) describeFlaw() string {
	f := &s.flawed
	problem := "is missing"
	if f.IsInvalid {
		problem = "is not " + events.DescribeValue(f.Key)
	}
	text := fmt.Sprintf("%s:%d: field %q %s", s.name, f.Line, f.Key, problem)
	if f.Count > 1 {
		text += fmt.Sprintf("; %d events have a missing or invalid field", f.Count)
	}
	return text + " (hint: raftdiag explain logging json lists the fields)"
}

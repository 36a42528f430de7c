package eventlog

import "github.com/raftdiag/raftdiag/model"

// A Sink takes the events of one or more Logs and writes them somewhere.
// It must be safe for concurrent use.
type Sink interface {
	Enabled() bool
	// Emit must not keep the event after it returns.
	Emit(*model.Event)
}

// A BlockSink is a Sink that writes the events of one Ready together, so that
// no line of another group comes between.
type BlockSink interface {
	Sink
	EmitBlock([]*model.Event)
}

// Tee returns a Sink that gives each event to all sinks that are on.
func Tee(sinks []Sink) Sink { return tee(sinks) }

type tee []Sink

func (t tee) Enabled() bool {
	for _, s := range t {
		if s.Enabled() {
			return true
		}
	}
	return false
}

func (t tee) Emit(e *model.Event) {
	for _, s := range t {
		if s.Enabled() {
			s.Emit(e)
		}
	}
}

func (t tee) EmitBlock(events []*model.Event) {
	for _, s := range t {
		if s.Enabled() {
			emitBlock(s, events)
		}
	}
}

func emitBlock(s Sink, events []*model.Event) {
	if b, ok := s.(BlockSink); ok {
		b.EmitBlock(events)
		return
	}
	for _, e := range events {
		s.Emit(e)
	}
}

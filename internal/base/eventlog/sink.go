// Package eventlog writes events as the log lines of the reference cluster: through slog, or as the text of a Ready loop.
package eventlog

import "github.com/raftdiag/raftdiag/model"

// A Sink writes the events of a node. It must be safe for concurrent use.
type Sink interface {
	// Enabled reports whether Emit would write anything.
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

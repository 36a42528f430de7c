package raftlog

// Like calls.go, this file is the same for each release of Raft.

import (
	"io"
	"log/slog"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/raftlog/internal/eventlog"
)

// A Sink takes the events of one or more Logs and writes them somewhere.
// It must be safe for concurrent use.
type Sink interface {
	// Enabled reports whether Emit would write anything. A Log asks before it
	// builds an event, so Enabled should cost a few nanoseconds.
	Enabled() bool
	// Emit writes one event. It must not keep the event after it returns.
	Emit(*model.Event)
}

// A BlockSink is a Sink that writes the events of one Ready together, so that
// no line of another group comes between.
type BlockSink interface {
	Sink
	// EmitBlock writes the events in order. It must not keep them.
	EmitBlock([]*model.Event)
}

// Tee returns a Sink that passes each event to all enabled sinks.
func Tee(sinks ...Sink) Sink {
	all := make([]eventlog.Sink, len(sinks))
	for i, s := range sinks {
		all[i] = s
	}
	return eventlog.Tee(all)
}

// Slog returns a Sink that writes one record per event. The keys are those of
// the event's JSON form, so a line of slog.JSONHandler is an event line:
//
//	{"time":"...","level":"INFO","msg":"raft","node":"1","group":"db","kind":"received","type":"MsgApp", ...}
//
// The logger may have attributes, but no group: the keys must be at the top level.
// Normal events have level Info, and failures Warn or Error. If Info is disabled,
// so is the Sink, because a partial log would mislead.
func Slog(l *slog.Logger) Sink { return eventlog.Slog(l) }

// KeyValues returns a Sink for a logger that takes a message with keys and values. One
// line connects each of the common ones:
//
//	raftlog.KeyValues(zapLogger.Sugar().Infow)
//	raftlog.KeyValues(hclogLogger.Info)
//	raftlog.KeyValues(logrLogger.Info)
//	raftlog.KeyValues(func(msg string, kv ...any) { zerologLogger.Info().Fields(kv).Msg(msg) })
//
// The logger must write every line: switch off zap's sampling, which NewProduction has on.
// Times should be finer than zerolog's default of a second
// (zerolog.TimeFieldFormat = time.RFC3339Nano). A nil function makes a Sink that is off.
func KeyValues(log func(msg string, keysAndValues ...any)) Sink { return eventlog.KeyValues(log) }

// A TextOption changes how Text writes.
type TextOption func(*textSink)

// A textSink collects the options; Text then sets its BlockSink.
type textSink struct {
	BlockSink
	bare bool
}

// Bare leaves out the time, level and target in front of each line.
func Bare() TextOption { return func(s *textSink) { s.bare = true } }

// Text returns a Sink that prints the Ready loop as applications on raft-rs
// print theirs:
//
//	2025-10-20T12:00:00.123456Z  INFO raftdiag::replica: Outgoing messages from db-0:
//	2025-10-20T12:00:00.123456Z  INFO raftdiag::replica:   Message 0: type=MsgAppend, from=2, to=1, term=1, ...
//
// Headers come before their rows, and the lines of one Ready stay together.
// The format has no lines for storage writes, slow operations other than storage
// or proposals with an unknown index, so these are omitted, and most lines lack
// the node ID. An empty group is printed as raft-0, because every header needs
// a group name.
func Text(w io.Writer, options ...TextOption) Sink {
	var s textSink
	for _, o := range options {
		o(&s)
	}
	s.BlockSink = eventlog.Text(w, s.bare)
	return s.BlockSink
}

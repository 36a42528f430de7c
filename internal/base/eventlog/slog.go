package eventlog

import (
	"context"
	"encoding/json"
	"log/slog"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// Slog returns a Sink that writes one record per event, with the keys of the event's JSON form. Normal events have level
// Info, and failures Warn or Error.
func Slog(l *slog.Logger) Sink { return slogSink{l.Handler()} }

type slogSink struct{ handler slog.Handler }

func (slogSink) Enabled() bool { return true }

func (s slogSink) Emit(e *model.Event) {
	record := slog.NewRecord(e.Time.Time(), LevelOf(e.Kind), "raft", 0)
	gjson.ParseBytes(e.AppendJSON(make([]byte, 0, 256))).ForEach(func(key, value gjson.Result) bool {
		if key.Str != slog.TimeKey {
			record.AddAttrs(slog.Attr{Key: key.Str, Value: valueOf(value)})
		}
		return true
	})

	// A log that cannot be written must not stop Raft.
	_ = s.handler.Handle(context.Background(), record)
}

// LevelOf returns the level of the record of an event.
func LevelOf(k model.Kind) slog.Level {
	switch k {
	case model.Panicked, model.StorageFailed, model.ApplyFailed:
		return slog.LevelError
	case model.SendFailed, model.StepFailed, model.ProposalDropped, model.ProposalTimedOut, model.Slow:
		return slog.LevelWarn
	}
	return slog.LevelInfo
}

// valueOf converts a field of an event's JSON form.
func valueOf(field gjson.Result) slog.Value {
	switch field.Type {
	case gjson.Number:
		return slog.Uint64Value(field.Uint())
	case gjson.JSON:
		var c config
		_ = json.Unmarshal([]byte(field.Raw), &c) // the only object in the cluster's events
		return slog.AnyValue(c)
	}
	return slog.AnyValue(field.Value())
}

// A config is a configuration as slog's handlers print it.
type config struct {
	Voters         []string `json:"voters"`
	VotersOutgoing []string `json:"voters_outgoing,omitempty"`
	Learners       []string `json:"learners,omitempty"`
	LearnersNext   []string `json:"learners_next,omitempty"`
	AutoLeave      bool     `json:"auto_leave,omitempty"`
}

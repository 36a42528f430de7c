package simlog

import (
	"bytes"
	"iter"
	"log/slog"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A ReadyLoop words one node's events as applications of raft-rs do. The zero value is ready to use.
type ReadyLoop struct {
	buf  bytes.Buffer
	sink eventlog.Sink
}

// Text returns the lines of the next event, without the last line end: none, one, or a header and its first row.
func (l *ReadyLoop) Text(e *model.Event) string {
	if l.sink == nil {
		l.sink = eventlog.Text(&l.buf, true)
	}

	l.buf.Reset()
	l.sink.Emit(e)
	return strings.TrimSuffix(l.buf.String(), "\n")
}

// TypeOf returns the documented type of a message, or nil if it has none.
func TypeOf(m *model.Message) *stage.Type {
	for _, t := range stage.Types {
		if t.Message == m.Type {
			return t
		}
	}
	return nil
}

// TypeNamed returns the documented type that a statement has under stage.MessageType.
func TypeNamed(name any) *stage.Type {
	return stage.Types[slices.IndexFunc(stage.Types, func(t *stage.Type) bool { return t.Name == name })]
}

// FieldsOf returns the fields of the statement that sends or receives a message. They are empty if its type is not documented.
func FieldsOf(m *model.Message, peer model.NodeID) Fields {
	f := Fields{}
	if t := TypeOf(m); t != nil {
		f[stage.Peer], f[stage.MessageType] = NodeID(peer), t.Name
		for key, value := range messageFields(m) {
			f[key] = value.Any()
		}
	}
	return f
}

// messageFields yields a message's term and the fields of its documented type, which it must have.
func messageFields(m *model.Message) iter.Seq2[stage.Key, slog.Value] {
	return func(yield func(stage.Key, slog.Value) bool) {
		if !yield(stage.Term, slog.Int64Value(int64(m.Term))) {
			return
		}
		for _, key := range TypeOf(m).Keys {
			if value, ok := fieldOf(m, key); ok && !yield(key, value) {
				return
			}
		}
	}
}

func fieldOf(m *model.Message, key stage.Key) (_ slog.Value, ok bool) {
	switch key {
	case stage.PrevLogIndex, stage.LastLogIndex:
		return slog.Int64Value(int64(m.Index)), true
	case stage.PrevLogTerm, stage.LastLogTerm:
		return slog.Int64Value(int64(m.LogTerm)), true
	case stage.Entries:
		return slog.Int64Value(int64(m.Entries)), true
	case stage.Commit:
		return slog.Int64Value(int64(m.Commit)), true
	case stage.Success, stage.Granted:
		return slog.BoolValue(!m.Reject), true
	case stage.Match:
		return slog.Int64Value(int64(m.Index)), !m.Reject
	case stage.LastIncludedIndex:
		return slog.Int64Value(int64(m.Snapshot)), true
	}
	return slog.Value{}, false
}

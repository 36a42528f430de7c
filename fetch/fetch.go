package fetch

import (
	"context"
	"io"
	"time"
)

// A Source is a store of logs.
type Source interface {
	// Fetch sends all lines of the range to the sink, in order for each writer. After an error, the sink's contents are
	// incomplete.
	Fetch(ctx context.Context, r Range, to Sink) error
}

// A Sink receives logs.
type Sink interface {
	// Line takes one log record.
	Line(Line) error
	// Object takes a whole file as it is stored, maybe compressed. Its name may
	// hold slashes.
	Object(name string, modified time.Time, content io.Reader) error
}

// A Line is one log record. Its text may have several lines, if the store keeps
// them as one record.
type Line struct {
	Writer Writer
	Time   time.Time // when the record was written, as the store has it
	Text   string    // without a newline at its end
}

// A Writer is a process that writes a log. Only Name is always known.
type Writer struct {
	Name      string // of the pod, the host or another origin of the log
	Container string // within the pod or on the host
	Space     string // the namespace of the pod
}

package parser

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Java program prints the reason for a failure below the line that reports it:
//
//	2026-03-02 08:00:01,100 ERROR Fail to save raft meta
//	java.io.UncheckedIOException: cannot write
//		at org.example.Store.save(Store.java:12)
//	Caused by: java.io.IOException: No space left on device
//		... 4 more
//
// The reader marks each such line as an item.TraceLine. The resolver holds a failure back until its
// trace has ended, and attaches the reason. Trace lines are not emitted: if a collector has
// timestamped them, the process would appear to outlive its fatal line.

// isStackFrame reports whether a message is a line of a trace that gives no reason.
func isStackFrame(msg []byte) bool {
	if call, ok := bytes.CutPrefix(msg, []byte("at ")); ok {
		method, _, ok := bytes.Cut(call, []byte("("))
		return ok && bytes.IndexByte(method, '.') > 0 && bytes.IndexByte(method, ' ') < 0
	}
	isElision := ascii.HasPrefix(msg, "... ") && (ascii.HasSuffix(msg, " more") || ascii.HasSuffix(msg, " frames omitted"))
	return isElision || ascii.HasPrefix(msg, "Suppressed: ")
}

// findException returns the exception that a record consists of, without its package, or nil.
func findException(rec *envelope.Record) []byte {
	if rec.Level != model.UnknownLevel && !rec.IsWrapped {
		return nil // the program's own line begins with an exception
	}

	s := bytes.TrimPrefix(rec.Msg, []byte("Caused by: "))
	end, name := 0, 0
	for ; end < len(s); end++ {
		if s[end] == '.' {
			name = end + 1
		} else if !ascii.InIdentifier[s[end]] && s[end] != '$' {
			break
		}
	}

	isClassName := name > 0 && (end == len(s) || s[end] == ':')
	if !isClassName || !ascii.HasSuffix(s[:end], "Exception") && !ascii.HasSuffix(s[:end], "Error") {
		return nil
	}
	return s[name:]
}

// setTraceLine fills in the item for a trace line that matches no rule. exception is nil for a stack frame.
func (p *reader) setTraceLine(rec *envelope.Record, it *item.Item, exception []byte) item.Outcome {
	it.Event = model.Event{Writer: rec.Writer}
	it.SetOtherLine(rec.Time, rec.Envelope)
	it.Role = item.TraceLine
	p.SetText(&it.Event, exception)
	return item.Raft
}

// A heldFailure is an event whose trace may follow.
type heldFailure struct {
	item.Item
	isHeld     bool
	end        int64 // the last line of its trace so far
	reason     string
	errorClass model.Trouble // of the reason
}

// maxTraceGap is how far apart the lines of one trace can be. Nacos prints empty lines
// between them, and an exception's message may have several lines.
const maxTraceGap = 6

// canHaveTrace reports whether an item is a failure that a Java or Erlang program may have logged.
func canHaveTrace(it *item.Item) bool {
	s := it.Event.Symptom
	if s == nil || s.Sign == model.OtherLine {
		return false
	}
	switch it.Dialect {
	case dialect.KRaft, dialect.RabbitMQ, dialect.OtherRaft, dialect.Custom, dialect.None:
		return s.Level >= model.Warn || it.Role == item.TraceLine
	}
	return false
}

// emitOrHoldFailure emits a symptom, but holds back a failure until its trace has ended.
func (r *resolver) emitOrHoldFailure(it *item.Item) {
	f, e := &r.failure, &it.Event
	if f.isHeld && isSameWriter(e, &f.Event) && e.Pos.Line-f.end <= maxTraceGap {
		if it.Role == item.TraceLine {
			f.addTraceLine(e)
		} else if e.Pos.Line == f.end && f.end != f.Event.Pos.Line {
			return // an extra item guessed from a line of the trace
		}
	}

	if it.Role == item.TraceLine && e.Symptom == &item.OtherLine {
		return
	}

	r.flushFailure()
	if canHaveTrace(it) {
		*f = heldFailure{Item: *it, isHeld: true, end: e.Pos.Line}
		return
	}
	r.emitSymptom(it)
}

// addTraceLine keeps the innermost exception, unless only an outer one is of a known class.
func (f *heldFailure) addTraceLine(e *model.Event) {
	f.end = e.Pos.Line
	if !e.Has(model.HasText) {
		return
	}

	errorClass := e.Symptom.Trouble
	if errorClass == model.NoTrouble {
		errorClass = scan.Trouble(ascii.Bytes(e.Text))
	}
	if scan.IsSpecific(errorClass) || !scan.IsSpecific(f.errorClass) {
		f.reason, f.errorClass = e.Text, errorClass
	}
}

// flushFailure emits the held failure with its reason. A specific error class in its own line takes precedence.
func (r *resolver) flushFailure() {
	f := &r.failure
	if !f.isHeld {
		return
	}

	f.isHeld = false
	e, s := &f.Event, *f.Event.Symptom
	if s.Sign == model.NoiseLine && rules.RevokeNoise(&s, f.errorClass) {
		f.errorClass, s.Trouble, f.Harmless = s.Trouble, model.NoTrouble, 0 // the reason is added below
	}

	if f.reason != "" && s.Sign != model.NoiseLine && !scan.IsSpecific(s.Trouble) {
		if s.Trouble == model.NoTrouble || scan.IsSpecific(f.errorClass) {
			s.Trouble = f.errorClass
		}
		if head := strings.TrimRight(e.Text, ".: "); head != "" {
			f.reason = head + ": " + f.reason
		}
		e.Symptom, e.Text, e.Set = &s, f.reason, e.Set|model.HasText
	}
	r.emitSymptom(&f.Item)
}

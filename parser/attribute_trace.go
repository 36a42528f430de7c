package parser

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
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
// The reader marks each such line as a item.TraceLine. The resolver holds a failure back until its
// trace has ended, and gives it the reason. Trace lines are not passed on: where a collector has
// stamped them, they would show a process that goes on after its fatal line.

// isStackFrame reports whether a message is a line of a trace that gives no reason.
func isStackFrame(msg []byte) bool {
	if call, ok := bytes.CutPrefix(msg, []byte("at ")); ok {
		method, _, ok := bytes.Cut(call, []byte("("))
		return ok && bytes.IndexByte(method, '.') > 0 && bytes.IndexByte(method, ' ') < 0
	}
	return ascii.HasPrefix(msg, "... ") && (ascii.HasSuffix(msg, " more") || ascii.HasSuffix(msg, " frames omitted")) ||
		ascii.HasPrefix(msg, "Suppressed: ")
}

// findException returns the exception that a record consists of, without its package, or nil.
func findException(rec *envelope.Record) []byte {
	if rec.Level != raftdiag.UnknownLevel && !rec.IsWrapped {
		return nil // the program's own line begins with an exception
	}
	s := bytes.TrimPrefix(rec.Msg, []byte("Caused by: "))
	end, name := 0, 0
	for ; end < len(s) && (ascii.InIdentifier[s[end]] || s[end] == '.' || s[end] == '$'); end++ {
		if s[end] == '.' {
			name = end + 1
		}
	}
	if name == 0 || end < len(s) && s[end] != ':' || !ascii.HasSuffix(s[:end], "Exception") && !ascii.HasSuffix(s[:end], "Error") {
		return nil
	}
	return s[name:]
}

// setTraceLine makes an item of a trace's line that no rule reads. A frame has no exception.
func (p *reader) setTraceLine(rec *envelope.Record, it *item.Item, exception []byte) item.Outcome {
	it.Event = raftdiag.Event{Writer: rec.Writer}
	it.SetOtherLine(rec.Time, rec.Envelope)
	it.Role = item.TraceLine
	p.SetText(&it.Event, exception)
	return item.Raft
}

// A heldFailure is an event whose trace may follow.
type heldFailure struct {
	item.Item
	isHeld  bool
	end     int64 // the last line of its trace so far
	reason  string
	trouble raftdiag.Trouble // of the reason
}

// maxTraceGap is how far apart the lines of one trace can be. Nacos prints empty lines
// between them, and an exception's message may have several lines.
const maxTraceGap = 6

// canHaveTrace reports whether an item is a failure that a Java or Erlang program may have logged.
func canHaveTrace(it *item.Item) bool {
	s := it.Event.Symptom
	return s != nil && s.Sign != raftdiag.OtherLine && (s.Level >= raftdiag.Warn || it.Role == item.TraceLine) &&
		(it.Dialect == dialect.KRaft || it.Dialect == dialect.RabbitMQ || it.Dialect == dialect.OtherRaft || it.Dialect == dialect.Custom || it.Dialect == dialect.None)
}

// emitOrHoldFailure passes a symptom on, but keeps a failure until its trace is seen.
func (r *resolver) emitOrHoldFailure(it *item.Item) {
	f, e := &r.failure, &it.Event
	if f.isHeld && e.Writer == f.Event.Writer && e.Pos.Source == f.Event.Pos.Source && e.Pos.Line-f.end <= maxTraceGap {
		if it.Role == item.TraceLine {
			f.addTraceLine(e)
		} else if e.Pos.Line == f.end && f.end != f.Event.Pos.Line {
			return // a guess at the words of the trace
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
func (f *heldFailure) addTraceLine(e *raftdiag.Event) {
	f.end = e.Pos.Line
	if !e.Has(raftdiag.HasText) {
		return
	}
	trouble := e.Symptom.Trouble
	if trouble == raftdiag.NoTrouble {
		trouble = scan.Trouble(ascii.Bytes(e.Text))
	}
	if scan.IsSpecific(trouble) || !scan.IsSpecific(f.trouble) {
		f.reason, f.trouble = e.Text, trouble
	}
}

// flushFailure passes the held failure on, with its reason. A class that its own line states stands.
func (r *resolver) flushFailure() {
	f := &r.failure
	if !f.isHeld {
		return
	}
	f.isHeld = false
	e, s := &f.Event, *f.Event.Symptom
	if s.Sign == raftdiag.NoiseLine && rules.RevokeNoise(&s, f.trouble) {
		f.trouble, s.Trouble, f.Harmless = s.Trouble, raftdiag.NoTrouble, 0 // the reason is added below
	}
	if f.reason != "" && s.Sign != raftdiag.NoiseLine && !scan.IsSpecific(s.Trouble) {
		if s.Trouble == raftdiag.NoTrouble || scan.IsSpecific(f.trouble) {
			s.Trouble = f.trouble
		}
		if head := strings.TrimRight(e.Text, ".: "); head != "" {
			f.reason = head + ": " + f.reason
		}
		e.Symptom, e.Text, e.Set = &s, f.reason, e.Set|raftdiag.HasText
	}
	r.emitSymptom(&f.Item)
}

package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readHead is the fast path for the most common header: a timestamp, a level followed by a space, and a tracing target. It
// may skip the readers before readPlainRecord and readTracingRecord because none would match: those that read a timestamp
// need a tab after it or another format, Redpanda's timestamp follows the level, and only tracing uses "::".
func readHead(p *Reader, r *Record) bool {
	s := r.Msg
	switch {
	case r.Time == model.NoStamp:
		if t, n := p.clock.Read(s); n > 0 && bytes.IndexByte(s, '\t') < 0 {
			r.setTime(t)
			r.Msg = s[n:]
			r.setEnvelope(Text)
			return true
		}
	case r.Level == model.UnknownLevel:
		n := ReadLevel(s)
		if ascii.At(s, n-1) != ' ' || n == len(s) || len(s) < 8 {
			return false
		}
		if rest := bytes.TrimLeft(s[n:], " "); len(rest) > 0 && ascii.IsDigit(rest[0]) {
			return false
		}
		r.Level = levelNamed(s[:n])
		r.Msg = s[n:]
		r.setEnvelope(Text)
		return true
	case len(r.Logger) == 0 && ascii.IsLower(s[0]):
		n, colons := 1, false
		for n < len(s) && (ascii.InIdentifier[s[n]] || s[n] == ':') {
			colons = colons || s[n] == ':' && s[n-1] == ':'
			n++
		}

		if !colons || n > 100 || !ascii.HasPrefix(s[n-1:], ": ") {
			return false
		}

		target := s[:n-1]
		if bytes.HasSuffix(target, []byte(":")) {
			return false
		}

		r.Logger = target
		r.Msg = bytes.TrimLeft(s[n:], " ")
		r.setEnvelope(Tracing)
		return true
	}
	return false
}

// readPlainRecord strips a leading timestamp, collector prefix or upper-case level, whatever the logger.
func readPlainRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 8 {
		return false
	}

	switch {
	case ascii.IsDigit(s[0]):
		if t, n := p.clock.Read(s); n > 0 {
			r.setTime(t)
			r.Msg = s[n:]
			return true
		}
	case s[0] == '[' && ascii.IsDigit(s[1]):
		if t, n := p.clock.Read(s[1:]); n > 0 {
			r.setTime(t)
			r.Msg = bytes.TrimLeft(s[1+n:], "]")
			return true
		}
	}

	if n := ReadLevel(s); n > 0 && r.Level == model.UnknownLevel {
		r.Level = levelNamed(s[:n])
		r.Msg = s[n:]
		return true
	}

	writer, n := "", 0
	switch {
	case r.Time != model.NoStamp:
		n = p.ReadCollectorHead(s, &writer)
	case s[0] == '[': // a collector's prefix comes first in the line
		n = p.ReadBracketedPrefix(s, &writer, false)
	default:
		n = p.ReadWriterPrefix(s, &writer, false)
	}

	if n == 0 || writer == "" && r.Time == model.NoStamp {
		return false
	}

	r.setWriter(writer)
	r.Msg = s[n:]
	return true
}

// ReadLevel reads a log level at the start of s, with the character after it.
func ReadLevel(s []byte) int {
	n := 0
	switch {
	case ascii.HasPrefix(s, "INFO"), ascii.HasPrefix(s, "WARN"):
		n = 4
		if ascii.HasPrefix(s, "WARNING") {
			n = 7
		}
	case ascii.HasPrefix(s, "ERROR"), ascii.HasPrefix(s, "DEBUG"), ascii.HasPrefix(s, "TRACE"), ascii.HasPrefix(s, "FATAL"),
		ascii.HasPrefix(s, "PANIC"):
		n = 5
	case ascii.HasPrefix(s, "CRITICAL"):
		n = 8
	default:
		return 0
	}

	switch ascii.At(s, n) {
	case ' ', ':', '\t', ']':
		return n + 1
	}
	return 0
}

// levelNamed is the level that ReadLevel found.
func levelNamed(s []byte) model.Level {
	switch s[0] {
	case 'T':
		return model.Trace
	case 'D':
		return model.Debug
	case 'I':
		return model.Info
	case 'W':
		return model.Warn
	case 'E':
		return model.Error
	}
	return model.Fatal
}

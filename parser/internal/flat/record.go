package flat

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A record is a line and the indented lines below it, as a debug print of a struct or an error with its stack has them:
//
//	12:00:01 sending AppendEntries {
//	    term: 4,
//	}

// Continues reports whether the line with which s begins belongs to the one above it.
func Continues(s []byte) bool {
	switch {
	case len(s) == 0 || s[0] > ' ' && !ascii.IsCloseBracket(s[0]):
		return false
	case ascii.IsCloseBracket(s[0]):
		return true
	case s[0] != '\t' && !ascii.HasPrefix(s, "  "):
		return false
	}

	// Some loggers right-align a time or a level, and go test indents each line of a test.
	text := bytes.TrimLeft(s, " \t\r")
	if len(text) == 0 || text[0] == '\n' || ascii.IsDigit(text[0]) {
		return false
	}
	return !ascii.HasAnyPrefix(text, "INFO", "WARN", "DEBUG", "TRACE", "ERROR") && !isOfGoTest(text)
}

var inFileName = ascii.NewSet(ascii.Alnum + "_-")

// isOfGoTest reports whether a text begins like "raft_test.go:45: ".
func isOfGoTest(text []byte) bool {
	const longestName = 128
	line, ok := bytes.CutPrefix(text[inFileName.Span(text, longestName):], []byte(".go:"))
	_, digits := ascii.ReadUint(line)
	return ok && ascii.HasPrefix(line[digits:], ": ")
}

// Continuation returns the length and the number of the lines at the start of rest that continue a record. It stops at limit bytes.
func Continuation(rest []byte, limit int) (length, lines int) {
	for length < limit && Continues(rest[length:]) {
		lines++
		end := bytes.IndexByte(rest[length:], '\n')
		if end < 0 {
			return len(rest), lines
		}
		length += end + 1
	}
	return length, lines
}

// LastRecord returns the offset of the last record in data, which must end with a newline. More lines of it may follow.
// It returns len(data) if that record is longer than limit.
func LastRecord(data []byte, limit int) int {
	for end := len(data); end > 0 && len(data)-end < limit; {
		start := bytes.LastIndexByte(data[:end-1], '\n') + 1
		if !Continues(data[start:end]) {
			return start
		}
		end = start
	}
	return len(data)
}

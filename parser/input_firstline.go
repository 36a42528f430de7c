package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// Who copies lines with the mouse often misses the first letters of the first one. Its
// stamp then lacks the year or more, and would be of another time than its neighbours'.

// maxComparedLines is how many lines are compared with the first one.
const maxComparedLines = 5

// findLostHead is what the first line of a text has lost at its beginning, as the lines
// after it have it; nil if it has lost nothing, or no line after it is of its form.
func findLostHead(first, rest []byte) []byte {
	at := findTimeOfDay(first)
	if at < 0 {
		return nil
	}
	for range maxComparedLines {
		line, more, _ := bytes.Cut(rest, []byte{'\n'})
		lost := findTimeOfDay(line) - at
		if lost == 0 {
			return nil
		}
		if lost > 0 && isWithinField(line[lost-1]) && hasSameForm(first[:at], line[lost:]) {
			head := bytes.Clone(line[:lost])
			if lost == 1 && bytes.IndexByte([]byte(envelope.KlogLevels), head[0]) >= 0 && ascii.IsDigit(first[0]) {
				head[0] = 'I' // the level was of that line only
			}
			return head
		}
		if rest = more; len(rest) == 0 {
			return nil
		}
	}
	return nil
}

// findTimeOfDay is where the first time of day stands near the beginning of a line, or -1.
func findTimeOfDay(s []byte) int {
	s = s[:min(len(s), 64)]
	for i := 0; i+8 <= len(s); i++ {
		if s[i+2] == ':' && (i == 0 || !ascii.IsDigit(s[i-1])) {
			if _, n := stamp.ReadTimeOfDay(s[i:]); n > 0 {
				return i
			}
		}
	}
	return -1
}

// isWithinField reports whether a field can go on after the byte: else what is missing
// is a field of its own, such as a prefix that only some lines have.
func isWithinField(c byte) bool {
	return ascii.IsDigit(c) || ascii.IsLetter(c) || c == '-' || c == '/' || c == '.' || c == '['
}

// hasSameForm reports whether s and the beginning of t differ only in their digits and letters.
func hasSameForm(s, t []byte) bool {
	for i, c := range s {
		if c != t[i] && !(ascii.IsDigit(c) && ascii.IsDigit(t[i])) && !(ascii.IsLetter(c) && ascii.IsLetter(t[i])) {
			return false
		}
	}
	return true
}

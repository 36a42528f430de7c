package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A mouse selection often misses the first characters of the first line. Its timestamp then lacks the year or more, and
// would be parsed as far from those of its neighbours.

// maxComparedLines is how many lines are compared with the first one.
const maxComparedLines = 5

// findLostHead reconstructs the missing start of the first line from the following lines. It returns nil if nothing is
// missing or no following line has the same layout.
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
				head[0] = 'I' // the other line's level does not apply
			}
			return head
		}

		rest = more
		if len(rest) == 0 {
			return nil
		}
	}
	return nil
}

// findTimeOfDay returns the offset of the first time of day near the start of a line, or -1.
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

// isWithinField reports whether a field can continue after c. If not, the missing text is a separate field, such as a prefix
// that only some lines have.
func isWithinField(c byte) bool {
	return ascii.IsDigit(c) || ascii.IsLetter(c) || isOneOf(c, "-/.[")
}

// hasSameForm reports whether s and the beginning of t differ only in their digits and letters.
func hasSameForm(s, t []byte) bool {
	for i, c := range s {
		areDigits, areLetters := ascii.IsDigit(c) && ascii.IsDigit(t[i]), ascii.IsLetter(c) && ascii.IsLetter(t[i])
		if c != t[i] && !areDigits && !areLetters {
			return false
		}
	}
	return true
}

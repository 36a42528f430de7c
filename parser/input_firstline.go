package parser

import "bytes"

// Who copies lines with the mouse often misses the first letters of the first one. Its
// stamp then lacks the year or more, and would be of another time than its neighbours'.

// mostBeside is how many lines are compared with the first one.
const mostBeside = 5

// lostHead is what the first line of a text has lost at its beginning, as the lines
// behind it have it; nil if it has lost nothing, or no line behind it is of its form.
func lostHead(first, rest []byte) []byte {
	at := timeOfDay(first)
	if at < 0 {
		return nil
	}
	for range mostBeside {
		line, more, _ := bytes.Cut(rest, []byte{'\n'})
		lost := timeOfDay(line) - at
		if lost == 0 {
			return nil
		}
		if lost > 0 && insideField(line[lost-1]) && sameForm(first[:at], line[lost:]) {
			head := bytes.Clone(line[:lost])
			if lost == 1 && bytes.IndexByte([]byte(klogs), head[0]) >= 0 && digit(first[0]) {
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

// timeOfDay is where the first time of day stands near the beginning of a line, or -1.
func timeOfDay(s []byte) int {
	s = s[:min(len(s), 64)]
	for i := 0; i+8 <= len(s); i++ {
		if s[i+2] == ':' && (i == 0 || !digit(s[i-1])) {
			if _, n := clockTime(s[i:]); n > 0 {
				return i
			}
		}
	}
	return -1
}

// insideField reports whether a field can go on behind the byte: else what is missing
// is a field of its own, such as a prefix that only some lines have.
func insideField(c byte) bool {
	return digit(c) || letter(c) || c == '-' || c == '/' || c == '.' || c == '['
}

// sameForm reports whether s and the beginning of t differ only in their digits and letters.
func sameForm(s, t []byte) bool {
	for i, c := range s {
		if c != t[i] && !(digit(c) && digit(t[i])) && !(letter(c) && letter(t[i])) {
			return false
		}
	}
	return true
}

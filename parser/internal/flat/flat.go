// Package flat gives every log line one notation, so that one kind of pattern reads all formats. A flat line has no colours,
// single spaces, and key.path=value in place of each JSON object:
//
//	12:00:01  send {"to": "n2", "rpc": {"term": 3, "entries": [{"data": "x"}], "why": "a retry"}}
//	12:00:01 send to=n2 rpc.term=3 rpc.entries.len=1 rpc.why="a retry"
//
// Invariant: digits are copied or dropped, and decide nothing, except in the escapes of a JSON string. Package mapped relies on that.
package flat

import (
	"bytes"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// These limits keep the time for a line linear in its length.
const (
	maxDepth    = 32  // of objects and lists, also through strings that hold JSON
	maxFailures = 8   // objects in a line that turn out not to be JSON
	maxPath     = 256 // bytes of a dotted key, which each of its values repeats
)

// A Writer flattens lines. Its zero value is ready for use. It is not safe for concurrent use.
type Writer struct {
	out      []byte
	path     []byte
	strings  [maxDepth + 1][]byte // unescaped, by depth
	plain    []byte
	failures int
}

// Line returns the flat form of a line, which may be several lines of one record. The result is valid until the next call.
func (w *Writer) Line(line []byte) []byte {
	if bytes.IndexByte(line, escape) >= 0 {
		w.plain = appendWithoutColour(w.plain[:0], line)
		line = w.plain
	}

	w.out, w.path, w.failures = w.out[:0], w.path[:0], 0
	w.addText(line, 0)
	if bytes.IndexByte(w.out, escape) >= 0 { // a JSON string has had the colours
		w.out = appendWithoutColour(w.out[:0], w.out)
	}
	return joinSpaces(w.out)
}

// addText adds a text, and flattens the objects in it.
func (w *Writer) addText(s []byte, depth int) {
	for w.failures < maxFailures {
		at := bytes.Index(s, []byte(`{"`))
		if at < 0 {
			break
		}

		w.out = append(w.out, s[:at]...)
		before, base := len(w.out), len(w.path)
		if n := w.addValue(s[at:], base, depth); n > 0 {
			w.out, s = append(w.out, ' '), s[at+n:]
			continue
		}

		w.failures++
		w.out, w.path, s = append(w.out[:before], '{'), w.path[:base], s[at+1:]
	}
	w.out = append(w.out, s...)
}

// addValue adds the JSON value with which s begins, under the key w.path[base:]. It returns its length, or 0 if it is invalid.
func (w *Writer) addValue(s []byte, base, depth int) int {
	if len(s) == 0 || depth >= maxDepth {
		return 0
	}

	switch s[0] {
	case '{':
		return w.addObject(s, base, depth)
	case '[':
		return w.addList(s, base, depth)
	case '"':
		n, text := w.readString(s, depth)
		w.addKey(base, "=")
		if len(text) > 0 && bytes.IndexByte(text, ' ') < 0 {
			w.addText(text, depth+1)
			return n
		}

		w.out = append(w.out, '"')
		w.addText(text, depth+1)
		w.out = append(w.out, '"')
		return n
	}

	n := inLiteral.Span(s, len(s))
	w.addKey(base, "=")
	w.out = append(w.out, s[:n]...)
	return n
}

var inLiteral = ascii.NewSet(ascii.Alnum + "+-.")

func (w *Writer) addKey(base int, end string) {
	w.out = append(append(append(w.out, ' '), w.path[base:]...), end...)
}

func (w *Writer) addObject(s []byte, base, depth int) int {
	i := skipSpace(s, 1)
	if ascii.At(s, i) == '}' {
		w.addKey(base, "={}")
		return i + 1
	}

	for parent := len(w.path); ascii.At(s, i) == '"'; i = skipSpace(s, i+1) {
		n, key := w.readString(s[i:], depth)
		i = skipSpace(s, i+n)
		if n == 0 || ascii.At(s, i) != ':' || parent-base+len(key) > maxPath {
			return 0
		}

		if parent > base {
			w.path = append(w.path, '.')
		}
		w.path = append(w.path, key...)
		i = skipSpace(s, i+1)
		n = w.addValue(s[i:], base, depth+1)
		w.path = w.path[:parent]

		i = skipSpace(s, i+n)
		switch {
		case n == 0:
			return 0
		case ascii.At(s, i) == '}':
			return i + 1
		case ascii.At(s, i) != ',':
			return 0
		}
	}
	return 0
}

// addList adds the length of a list, and its items if none is an object or a list.
func (w *Writer) addList(s []byte, base, depth int) int {
	end, items, isPlain := measureList(s)
	if end == 0 {
		return 0
	}

	w.addKey(base, ".len=")
	w.out = strconv.AppendInt(w.out, int64(items), 10)
	if items == 0 || !isPlain {
		return end
	}

	w.addKey(base, "=")
	for i := 0; i < end; i++ {
		if s[i] == '"' {
			n, text := w.readString(s[i:], depth)
			w.out = append(w.out, text...)
			i += n - 1
		} else if !ascii.IsSpace(s[i]) {
			w.out = append(w.out, s[i])
		}
	}
	return end
}

// measureList returns the length of the list with which s begins, or 0 if it does not end.
func measureList(s []byte) (end, items int, isPlain bool) {
	if i := skipSpace(s, 1); ascii.At(s, i) == ']' {
		return i + 1, 0, true
	}

	items, isPlain = 1, true
	for i, depth := 1, 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			n, _ := measureString(s[i:])
			if n == 0 {
				return 0, 0, false
			}
			i += n - 1
		case '[', '{':
			depth++
			isPlain = false
		case ']', '}':
			if depth == 0 {
				return i + 1, items, isPlain
			}
			depth--
		case ',':
			if depth == 0 {
				items++
			}
		}
	}
	return 0, 0, false
}

// measureString returns the length of the string with which s begins, or 0 if it does not end.
func measureString(s []byte) (n int, hasEscapes bool) {
	for i := 1; i < len(s); i++ {
		switch s[i] {
		case '"':
			return i + 1, hasEscapes
		case '\\':
			hasEscapes = true
			i++
		}
	}
	return 0, false
}

// readString returns the length and the text of the string with which s begins. The text is valid until the next call for that depth.
func (w *Writer) readString(s []byte, depth int) (n int, text []byte) {
	n, hasEscapes := measureString(s)
	switch {
	case n == 0:
		return 0, nil
	case !hasEscapes:
		return n, s[1 : n-1]
	}

	w.strings[depth] = AppendUnescaped(w.strings[depth][:0], s[1:n-1])
	return n, w.strings[depth]
}

var unescaped = [256]byte{'n': '\n', 'r': '\r', 't': '\t', 'b': ' ', 'f': ' ', '"': '"', '\\': '\\', '/': '/'}

// AppendUnescaped appends the text of a JSON string, which is given without its quotes. An invalid escape stays as it is.
func AppendUnescaped(out, s []byte) []byte {
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' {
			out = append(out, s[i])
			continue
		}
		if c := unescaped[ascii.At(s, i+1)]; c != 0 {
			out = append(out, c)
			i++
			continue
		}

		r, ok := readCodePoint(s[i:])
		if !ok {
			out = append(out, s[i])
			continue
		}

		i += codePointBytes - 1
		if low, ok := readCodePoint(s[i+1:]); ok && utf16.IsSurrogate(r) {
			r = utf16.DecodeRune(r, low)
			i += codePointBytes
		}
		out = utf8.AppendRune(out, r)
	}
	return out
}

const codePointBytes = len(`\u001b`)

func readCodePoint(s []byte) (rune, bool) {
	if len(s) < codePointBytes || !ascii.HasPrefix(s, `\u`) {
		return 0, false
	}
	n, err := strconv.ParseUint(ascii.String(s[2:codePointBytes]), 16, 16)
	return rune(n), err == nil
}

func skipSpace(s []byte, i int) int {
	for i < len(s) && ascii.IsSpace(s[i]) {
		i++
	}
	return i
}

const escape = 0x1b

var inColour = ascii.NewSet(ascii.Digits + ";")

// appendWithoutColour appends s without its terminal codes. out may be s[:0].
func appendWithoutColour(out, s []byte) []byte {
	for i := 0; i < len(s); i++ {
		if s[i] == escape && ascii.At(s, i+1) == '[' {
			if end := i + 2 + inColour.Span(s[i+2:], len(s)); ascii.IsLetter(ascii.At(s, end)) {
				i = end
				continue
			}
		}
		out = append(out, s[i])
	}
	return out
}

// joinSpaces replaces, in place, each run of white space by one space, and trims the ends.
func joinSpaces(s []byte) []byte {
	n, isAfterSpace := 0, true
	for _, c := range s {
		isSpace := c <= ' ' && ascii.IsSpace(c)
		if isSpace && isAfterSpace {
			continue
		}
		if isSpace {
			c = ' '
		}
		s[n], isAfterSpace = c, isSpace
		n++
	}
	return bytes.TrimSuffix(s[:n], []byte(" "))
}

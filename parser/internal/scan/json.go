package scan

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Mentions reports whether b contains text, which begins with a quote. Quotes are so frequent in JSON that searching for one
// is slow, so it first searches for the rest, which rules out nearly all lines.
func Mentions(b []byte, text string) bool {
	return bytes.Contains(b, ascii.Bytes(text[1:])) && bytes.Contains(b, []byte(text))
}

// SkipBlanks returns the index of the first byte at or after i that is not JSON white space.
func SkipBlanks(b []byte, i int) int {
	for i < len(b) && ascii.IsSpace(b[i]) {
		i++
	}
	return i
}

// plainByte marks the bytes that need no decoding in a JSON string: ASCII except quote, backslash and control characters.
var plainByte = func() (t [256]bool) {
	for c := 0x20; c < 0x80; c++ {
		t[c] = c != '"' && c != '\\'
	}
	return t
}()

// PlainEnd returns the index of the first quote, backslash, control character or non-ASCII byte at or after i, or len(b). It
// tests eight bytes at a time.
func PlainEnd(b []byte, i int) int {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	for ; i+8 <= len(b); i += 8 {
		x := binary.LittleEndian.Uint64(b[i:])
		quote, slash := x^'"'*ones, x^'\\'*ones
		// The lowest bit that is set is right; those above may be borrows.
		m := ((quote-ones)&^quote | (slash-ones)&^slash | (x-' '*ones)&^x | x) & tops
		if m != 0 {
			return i + bits.TrailingZeros64(m)/8
		}
	}

	for i < len(b) && plainByte[b[i]] {
		i++
	}
	return i
}

// SkipString is the index after the JSON string at i, or -1.
func SkipString(b []byte, i int) int {
	if i >= len(b) || b[i] != '"' {
		return -1
	}

	for i++; ; {
		i = PlainEnd(b, i)
		if i >= len(b) {
			return -1
		}

		switch c := b[i]; {
		case c == '"':
			return i + 1
		case c >= utf8.RuneSelf:
			i++
		case c != '\\' || i+1 >= len(b):
			return -1
		case b[i+1] == 'u':
			if _, ok := Hex4(b, i+2); !ok {
				return -1
			}
			i += 6
		case Escaped[b[i+1]] != 0:
			i += 2
		default:
			return -1
		}
	}
}

// Escaped maps the character after a backslash to the byte that it encodes.
var Escaped = [256]byte{'"': '"', '\\': '\\', '/': '/', 'b': '\b', 'f': '\f', 'n': '\n', 'r': '\r', 't': '\t'}

// Hex4 reads the four digits of a \u escape at i.
func Hex4(b []byte, i int) (r rune, ok bool) {
	if i+4 > len(b) {
		return 0, false
	}

	for _, c := range b[i : i+4] {
		switch {
		case '0' <= c && c <= '9':
			c -= '0'
		case 'a' <= c|0x20 && c|0x20 <= 'f':
			c = c | 0x20 - 'a' + 10
		default:
			return 0, false
		}
		r = r<<4 | rune(c)
	}
	return r, true
}

// SkipLiteral is the index after true, false or null at i, or -1.
func SkipLiteral(b []byte, i int) int {
	for _, word := range [...]string{"false", "true", "null"} {
		if len(b)-i >= len(word) && string(b[i:i+len(word)]) == word {
			return i + len(word)
		}
	}
	return -1
}

// skipNumber is the index after the JSON number at i, or -1.
func skipNumber(b []byte, i int) int {
	run := func() bool {
		start := i
		for i < len(b) && b[i]-'0' <= 9 {
			i++
		}
		return i > start
	}

	if i < len(b) && b[i] == '-' {
		i++
	}

	if i < len(b) && b[i] == '0' {
		i++
	} else if !run() {
		return -1
	}

	if i < len(b) && b[i] == '.' {
		i++
		if !run() {
			return -1
		}
	}

	if i < len(b) && b[i]|0x20 == 'e' {
		i++
		if i < len(b) && (b[i] == '+' || b[i] == '-') {
			i++
		}
		if !run() {
			return -1
		}
	}
	return i
}

// SkipValue is the index after the JSON value at i, or -1 if there is none,
// or one that is nested deeper than log lines are.
func SkipValue(b []byte, i, depth int) int {
	if i >= len(b) || depth > 32 {
		return -1
	}

	open := b[i]
	switch open {
	case '"':
		return SkipString(b, i)
	case 't', 'f', 'n':
		return SkipLiteral(b, i)
	case '{', '[':
	default:
		return skipNumber(b, i)
	}

	closing := open + 2 // in ASCII
	i = SkipBlanks(b, i+1)
	if i < len(b) && b[i] == closing {
		return i + 1
	}

	for {
		if open == '{' {
			i = SkipString(b, i)
			if i < 0 {
				return -1
			}
			i = SkipBlanks(b, i)
			if i >= len(b) || b[i] != ':' {
				return -1
			}
			i = SkipBlanks(b, i+1)
		} else {
			i = SkipBlanks(b, skipIntegers(b, i))
		}

		i = SkipValue(b, i, depth+1)
		if i < 0 {
			return -1
		}

		i = SkipBlanks(b, i)
		if i >= len(b) {
			return -1
		}

		switch b[i] {
		case closing:
			return i + 1
		case ',':
			i = SkipBlanks(b, i+1)
		default:
			return -1
		}
	}
}

// skipIntegers is the index after the plain integers at i that each end with a comma. They make up most of a call trace.
func skipIntegers(b []byte, i int) int {
	for end := i; end < len(b); end++ {
		if b[end]-'0' <= 9 {
			continue
		}
		isInteger := end == i+1 || end > i && b[i] != '0'
		if b[end] != ',' || !isInteger {
			break
		}
		i = end + 1
	}
	return i
}

// ObjectLength is the length of the object at the start of s, 0 if it does not end.
func ObjectLength(s []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '{', c == '[':
			depth++
		case c == '}', c == ']':
			depth--
			if depth == 0 {
				return i + 1
			}
		}
	}
	return 0
}

// RepairObject removes the trailing commas that make a complete object invalid JSON. It returns nil if it changes nothing.
func RepairObject(s []byte) []byte {
	out := bytes.TrimRight(s, " \t\r,")
	if n := len(out); n > 2 && out[n-1] == '}' {
		if body := bytes.TrimRight(out[:n-1], " \t"); body[len(body)-1] == ',' {
			out = append(bytes.Clone(body[:len(body)-1]), '}')
		}
	}

	if len(out) == len(s) && bytes.Equal(out, s) {
		return nil
	}
	return out
}

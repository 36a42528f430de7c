package record

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// This file has the tokens that JSON, logfmt, protobuf text and the printed structs of Go, Rust, Python and Java share.

var (
	inKey      = ascii.NewSet(ascii.Alnum + "_.-@")
	inTypeName = ascii.NewSet(ascii.Alnum + "_.:&*$")
	endsValue  = ascii.NewSet(" \t\r\n,;)]}")
)

const maxKeyBytes = 96

// cutKey cuts key=, key: or "key": from the start of s. separator is 0 if there is none.
func cutKey(s []byte) (name []byte, separator byte, rest []byte) {
	if isQuote(s[0]) {
		name, rest = cutQuoted(s)
		rest = trimBlanks(rest)
	} else if n := lengthOfLenCall(s); n > 0 {
		name, rest = s[:n], s[n:]
	} else {
		n := inKey.Span(s, maxKeyBytes)
		name, rest = s[:n], s[n:]
	}

	switch {
	case len(name) == 0 || len(name) > maxKeyBytes || ascii.HasAnyPrefix(rest, "::", "=>", "=="):
	case ascii.HasPrefix(rest, "="):
		return name, '=', rest[1:]
	case ascii.HasPrefix(rest, ":"):
		return name, ':', trimBlanks(rest[1:])
	case ascii.HasPrefix(rest, " {") && isProtobufObject(name):
		return name, ':', rest[1:]
	}
	return nil, 0, s
}

// lengthOfLenCall returns the length of a key such as len(entries) at the start of s, or 0.
func lengthOfLenCall(s []byte) int {
	argument, ok := bytes.CutPrefix(s, []byte("len("))
	if n := inKey.Span(argument, maxKeyBytes); ok && n > 0 && ascii.At(argument, n) == ')' {
		return len("len(") + n + 1
	}
	return 0
}

// isProtobufObject reports whether name is one of the objects in a message, which protobuf text may print without a colon.
func isProtobufObject(name []byte) bool {
	return string(name) == "entries" || string(name) == "snapshot" || string(name) == "metadata"
}

func isQuote(c byte) bool { return c == '"' || c == '\'' }

func trimBlanks(s []byte) []byte {
	for len(s) > 0 && ascii.IsSpace(s[0]) {
		s = s[1:]
	}
	return s
}

// quotedLength returns the length of the string at the start of s with its quotes, or 0 if it does not end.
func quotedLength(s []byte) int {
	for i := 1; i < len(s); i++ {
		switch s[i] {
		case '\\':
			i++
		case s[0]:
			return i + 1
		}
	}
	return 0
}

// cutQuoted cuts a string from the start of s, and decodes it. A string that does not end has no value.
func cutQuoted(s []byte) (value, rest []byte) {
	n := quotedLength(s)
	if n == 0 {
		return nil, nil
	}

	value = s[1 : n-1]
	if s[0] == '"' && bytes.IndexByte(value, '\\') >= 0 {
		value = []byte(gjson.ParseBytes(s[:n]).Str)
	}
	return value, s[n:]
}

// cutGroup cuts the brackets that s starts with. isClosed is false if the line ends inside them.
func cutGroup(s []byte) (inside, rest []byte, isClosed bool) {
	depth := 0
	hasAngles := s[0] == '<'
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c == '"':
			i += max(quotedLength(s[i:])-1, 0)
		case ascii.IsOpenBracket(c), hasAngles && c == '<':
			depth++
		case ascii.IsCloseBracket(c), hasAngles && c == '>':
			depth--
			if depth == 0 {
				return s[1:i], s[i+1:], true
			}
		}
	}

	// The last value may have lost digits.
	return s[1:max(bytes.LastIndexAny(s, " ,"), 1)], nil, false
}

// cutTypeName cuts the name before a struct, as in &raftpb.Message{, Message { and Some(. rest starts with the bracket.
func cutTypeName(s []byte) (name, rest []byte) {
	n := inTypeName.Span(s, maxKeyBytes)
	switch {
	case n == 0 || ascii.IsDigit(s[0]) || s[n-1] == ':':
	case ascii.IsOpenBracket(ascii.At(s, n)):
		return s[:n], s[n:]
	case ascii.HasPrefix(s[n:], " { ") && ascii.IsUpper(s[0]):
		return s[:n], s[n+1:]
	}
	return nil, s
}

// cutUntil cuts s before the first byte that is in ends.
func cutUntil(s []byte, ends *ascii.Set) (token, rest []byte) {
	n := 0
	for n < len(s) && !ends[s[n]] {
		n++
	}
	return s[:n], s[n:]
}

// cutElement cuts the first element of a list, whose separators are commas or blanks. It is empty at the end of the list.
func cutElement(s []byte) (element, rest []byte) {
	for len(s) > 0 && endsValue[s[0]] {
		s = s[1:]
	}

	_, rest = cutTypeName(s)
	switch c := ascii.At(rest, 0); {
	case ascii.IsOpenBracket(c):
		_, rest, _ = cutGroup(rest)
	case isQuote(c):
		_, rest = cutQuoted(rest)
	default:
		_, rest = cutUntil(rest, &endsValue)
	}
	return s[:len(s)-len(rest)], rest
}

// Elements yields the elements of a list without its brackets.
func Elements(list []byte) func(yield func([]byte) bool) {
	return func(yield func([]byte) bool) {
		element, rest := cutElement(list)
		for len(element) > 0 && yield(element) {
			element, rest = cutElement(rest)
		}
	}
}

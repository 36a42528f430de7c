package calltrace

import (
	"strings"

	"github.com/tidwall/gjson"
)

// A scanner reads the values of a JSON text that the parser has already validated, so it skips commas without counting them.
// On any other text it still ends, and does not panic.
type scanner struct {
	text        string
	at          int
	isMalformed bool // a value did not have the expected type
}

// peek moves to the next token and returns its first byte, or 0 at the end.
func (s *scanner) peek() byte {
	for ; s.at < len(s.text); s.at++ {
		if b := s.text[s.at]; b > ' ' && b != ',' {
			return b
		}
	}
	return 0
}

// accept consumes a bracket or a colon if it is next.
func (s *scanner) accept(token byte) bool {
	if s.peek() != token {
		return false
	}
	s.at++
	return true
}

func (s *scanner) expect(token byte) {
	if !s.accept(token) {
		s.isMalformed = true
	}
}

// acceptWord consumes true, false or null if it is next.
func (s *scanner) acceptWord(word string) bool {
	if s.peek() != word[0] || !strings.HasPrefix(s.text[s.at:], word) {
		return false
	}
	s.at += len(word)
	return true
}

// hasItem reports whether an open array has another item, and otherwise closes it.
func (s *scanner) hasItem() bool { return !s.isMalformed && !s.accept(']') }

// number reads a non-negative integer.
func (s *scanner) number() (n uint64) {
	if s.peek()-'0' > 9 {
		s.isMalformed = true
		return 0
	}

	text, i := s.text, s.at
	for ; i < len(text) && text[i]-'0' <= 9; i++ {
		n = 10*n + uint64(text[i]-'0')
	}
	s.at = i
	return n
}

func (s *scanner) flag() bool {
	if s.acceptWord("true") {
		return true
	}
	if !s.acceptWord("false") {
		s.isMalformed = true
	}
	return false
}

// name reads a string.
func (s *scanner) name() string {
	if s.peek() != '"' {
		s.isMalformed = true
		return ""
	}

	text, start := s.text, s.at
	hasEscape := false
	for i := start + 1; i < len(text); i++ {
		switch text[i] {
		case '\\':
			hasEscape = true
			i++
		case '"':
			s.at = i + 1
			if hasEscape {
				return gjson.Parse(text[start:s.at]).Str
			}
			return text[start+1 : i]
		}
	}

	s.at = len(text)
	s.isMalformed = true
	return ""
}

// optionalName reads a string. It takes any other value for the empty one, and leaves it unread.
func (s *scanner) optionalName() string {
	if s.peek() != '"' {
		return ""
	}
	return s.name()
}

// skipValue moves over what is left of a value, to the comma or the bracket after it, and returns that part.
func (s *scanner) skipValue() string {
	start := s.at
	depth := 0
	for s.at < len(s.text) {
		switch s.text[s.at] {
		case '"':
			s.name()
			continue
		case '[', '{':
			depth++
		case ']', '}':
			if depth == 0 {
				return s.text[start:s.at]
			}
			depth--
		case ',':
			if depth == 0 {
				return s.text[start:s.at]
			}
		}
		s.at++
	}
	return s.text[start:]
}

// skipItems closes an array, to which a later tracer may have added items.
func (s *scanner) skipItems() {
	for s.hasItem() {
		if s.skipValue() == "" {
			s.isMalformed = true
		}
	}
}

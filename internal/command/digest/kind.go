package digest

import (
	"bytes"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A kind is the lines that differ only in their slots.
type kind struct {
	level    model.Level
	isKnown  bool
	isPooled bool // its lines share only a prefix
	variant  int  // the number of earlier kinds with the same prefix
	labels   []string
	series   map[seriesKey]*series
	example  example // the earliest line
}

type example struct {
	node *node
	at   int64
	pos  model.Position
	text string

	slots []span // where the values of the kind's slots are in text
}

type span struct{ from, to int }

// isWorseThan reports whether a line of n is a better example: its log is more relevant, or it is earlier.
func (e *example) isWorseThan(n *node, at int64) bool {
	if n.relevance != e.node.relevance {
		return n.relevance < e.node.relevance
	}
	return at < e.at && n.isDated == e.node.isDated
}

// A slot is a word of a line that may differ within a kind, with the key or word before it.
type slot struct {
	label, value []byte
	at           int // of value in the text
}

// A shape is a line split into constant text and slots.
type shape struct {
	text  []byte // the whole line
	key   []byte // the same with a mark for each slot
	slots []slot // parts of text
}

const (
	maxSlots     = 24
	maxKeyBytes  = 400
	maxTextBytes = 4000
	slotMark     = 0
)

// setLine makes the shape of a line. The value of a field is one slot, unless it is an error:
// errors with different words are different kinds.
func (s *shape) setLine(l *parser.Line) {
	s.text, s.key, s.slots = s.text[:0], append(s.key[:0], byte(l.Level)), s.slots[:0]
	if len(l.Logger) > 0 {
		s.addWords(l.Logger)
		s.addWords([]byte(": "))
	}

	s.addWords(bytes.TrimSpace(l.Message))
	for _, f := range l.Fields {
		if len(f.Value) == 0 || len(s.text) > maxTextBytes {
			continue
		}

		s.addWords([]byte(" "))
		s.addWords(f.Key)
		s.addWords([]byte("="))
		value := f.Value[:min(len(f.Value), maxTextBytes)]
		if bytes.IndexByte(value, ' ') >= 0 {
			value = append(append([]byte{'"'}, value...), '"')
		}

		if bytes.Contains(f.Key, []byte("err")) || bytes.Contains(f.Key, []byte("reason")) {
			s.addWords(value)
		} else {
			s.addSlot(f.Key, value)
		}
	}
}

// addWords appends a text, in which each word with a digit and each path is a slot.
func (s *shape) addWords(text []byte) {
	text = text[:min(len(text), maxTextBytes)]
	var label []byte
	for len(text) > 0 {
		n, isSlot := measureWord(text)
		if isSlot {
			s.addSlot(label, text[:n])
			label = nil
		} else {
			s.text = append(s.text, text[:n]...)
			if len(s.key) < maxKeyBytes && (text[0] != ' ' || s.key[len(s.key)-1] != ' ') {
				s.key = append(s.key, text[:n]...)
			}
		}
		isSeparatorLabel := text[0] == '>' || label == nil && text[0] == '/'
		if !isSlot && (isAlphanumeric(text[0]) || isSeparatorLabel) {
			label = text[:n]
		}
		text = text[n:]
	}
}

func (s *shape) addSlot(label, value []byte) {
	s.text = append(s.text, value...)
	if len(s.key) >= maxKeyBytes {
		return
	}
	s.key = append(s.key, slotMark)
	if len(s.slots) < maxSlots {
		s.slots = append(s.slots, slot{s.keep(label), s.text[len(s.text)-len(value):], len(s.text) - len(value)})
	}
}

// keep returns label as a slice of s.text, since the buffer of its line is reused.
func (s *shape) keep(label []byte) []byte {
	i := bytes.LastIndex(s.text, label)
	if i < 0 {
		return nil
	}
	return s.text[i : i+len(label)]
}

// measureWord returns the length of the word or the single other byte that text begins with.
// An address with its port, a UUID and a path are one word each.
func measureWord(text []byte) (n int, isSlot bool) {
	if text[0] == '/' {
		end := bytes.IndexAny(text, " \"',;:)]}")
		if end < 0 {
			end = len(text)
		}
		if bytes.Count(text[:end], []byte("/")) > 1 && text[1] != '/' {
			return end, true
		}
	}

	for ; n < len(text); n++ {
		c := text[n]
		if !isAlphanumeric(c) && !joinsWord(text, n, isSlot) {
			break
		}
		isSlot = isSlot || isDigit(c)
	}
	return max(n, 1), isSlot
}

// joinsWord reports whether the punctuation at text[n] is inside a word, as in a host name or before a port.
func joinsWord(text []byte, n int, isSlot bool) bool {
	if n == 0 || n+1 == len(text) {
		return false
	}
	if text[n] == ':' {
		return isSlot && isDigit(text[n+1])
	}
	return (text[n] == '.' || text[n] == '-') && isAlphanumeric(text[n+1])
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func isAlphanumeric(c byte) bool {
	isLetter := c|0x20 >= 'a' && c|0x20 <= 'z' || c >= 0x80
	return isLetter || isDigit(c) || c == '_'
}

// headWords is the length in words of the prefix that variants share.
const headWords = 5

// head returns the level and the first words of the key.
func (s *shape) head() []byte {
	words := 0
	for i, c := range s.key {
		if c == ' ' {
			words++
			if words == headWords {
				return s.key[:i]
			}
		}
	}
	return s.key
}

// parseCount reads a slot that is a whole number.
func parseCount(value []byte) (int64, bool) {
	if len(value) == 0 || !isDigit(value[0]) || !isDigit(value[len(value)-1]) || bytes.ContainsAny(value, ".:-abcdef") {
		return 0, false
	}
	n, err := strconv.ParseInt(string(value), 10, 64)
	return n, err == nil
}

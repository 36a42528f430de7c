// Package kinds sorts the lines of any logs into the few kinds that their program's log statements print. It gives no line a meaning.
//
//	collect.go  counts the lines by their words, in bounded memory
//	table.go    joins similar sets of words into kinds, and ranks those
//	samples.go  chooses the lines that show a kind and its variants
//	write.go    finds the lines of one write, in their order
//	draft.go    makes a pattern from a sample
package kinds

import (
	"hash/maphash"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
)

// These limits bound the memory for logs in which every line is different.
const (
	maxWordSets    = 1 << 13
	maxWords       = 1 << 16
	maxSamples     = 8       // of one set of words
	maxSampleBytes = 1 << 11 // of one

	// maxLogs is how many logs are counted apart. The last count includes all further ones.
	maxLogs = 9
)

// A Line is a record of a log.
type Line struct {
	Log   int // from 0
	At    model.Position
	Time  model.Stamp
	Label string // lines with different labels are of different kinds
}

// A Collector counts lines. Its zero value is ready for use.
type Collector struct {
	sets    []*wordSet
	byWords map[string]*wordSet
	lines   map[string]int64 // by word; exact only up to rareLines
	dropped int64            // lines of further sets
	early   [maxLogs][]earlyLine
	end     model.Stamp

	flat  flat.Writer
	seed  maphash.Seed
	words [][]byte
	key   []byte
}

// A wordSet has the lines with the same words.
type wordSet struct {
	tally
	label   string
	words   []string // sorted
	samples []*sample
}

// A tally counts lines.
type tally struct {
	lines       int64
	byLog       [maxLogs]int64
	first, last model.Stamp
	lastAt      model.Position
}

func (t *tally) join(more *tally) {
	if t.lines == 0 || more.first != model.NoStamp && more.first < t.first {
		t.first = more.first
	}
	if more.last >= t.last {
		t.last, t.lastAt = more.last, more.lastAt
	}

	t.lines += more.lines
	for log, n := range more.byLog {
		t.byLog[log] += n
	}
}

// Add counts a record.
func (c *Collector) Add(l Line, record []byte) {
	text := c.flat.Line(record)
	if len(text) == 0 {
		return
	}
	if c.byWords == nil {
		c.byWords, c.lines, c.seed = map[string]*wordSet{}, map[string]int64{}, maphash.MakeSeed()
	}

	c.end = max(c.end, l.Time)
	s := c.findSet(l.Label, text)
	if s == nil {
		c.dropped++
		return
	}

	one := tally{lines: 1, first: l.Time, last: l.Time, lastAt: l.At}
	log := min(l.Log, maxLogs-1)
	one.byLog[log] = 1
	s.join(&one)
	s.addSample(hashSigns(c.seed, text), l.At, text, record)
	if len(c.early[log]) < maxEarlyLines && l.Time != model.NoStamp {
		c.early[log] = append(c.early[log], earlyLine{l.Time, l.At, s, clip(text)})
	}
}

// findSet returns the set of a line's words, or nil if there is no room for it.
func (c *Collector) findSet(label string, text []byte) *wordSet {
	c.words = appendWords(c.words[:0], text)
	if len(c.sets) >= maxWordSets/2 { // payloads have filled half of the room, so new words are taken for more of them
		c.words = slices.DeleteFunc(c.words, func(w []byte) bool { return c.lines[string(w)] <= rareLines && !ofRaft.Match(w) })
	}

	c.key = append(c.key[:0], label...)
	for _, w := range c.words {
		c.key = append(append(c.key, 0), w...)
	}
	if s := c.byWords[string(c.key)]; s != nil {
		if s.lines <= rareLines {
			c.countWords(s)
		}
		return s
	}
	if len(c.sets) == maxWordSets {
		return nil
	}

	s := &wordSet{label: label}
	key := string(c.key)
	s.words = slices.Compact(slices.Sorted(slices.Values(strings.Split(key[len(label):], "\x00")[1:])))
	c.byWords[key], c.sets = s, append(c.sets, s)
	c.countWords(s)
	return s
}

func (c *Collector) countWords(s *wordSet) {
	for _, w := range s.words {
		if len(c.lines) < maxWords || c.lines[w] > 0 {
			c.lines[w]++
		}
	}
}

// rareLines is on how many lines a word may be and still count as payload.
const rareLines = 2

// ofRaft matches the words that keep even a rare line apart. They give it no meaning.
var ofRaft = regexp.MustCompile(`(?i)fail|refused|unreach|timed? ?out|vote|succe|reject|append|MsgApp|prev|heartbeat|match|progress|` +
	`commit|prop|client|command|bec[oa]m|convert|transition|candidate|sen[dt]|rec[ev]|term|index|leader`)

var (
	inToken = func() (set ascii.Set) {
		for c := range set {
			set[c] = c >= 0x80 || c == '+' || ascii.InIdentifier[c]
		}
		return set
	}()
	hexLetters = ascii.NewSet("abcdef")
)

// maxLineWords limits the words of a line. A statement has told what it is long before that, and the rest is payload.
const maxLineWords = 96

// appendWords appends the words of a line: its arrows, and its tokens of two or more letters without a digit.
func appendWords(words [][]byte, s []byte) [][]byte {
	const longestWord = 48
	for i := 0; i < len(s) && len(words) < maxLineWords; {
		n := inToken.Span(s[i:], len(s))
		token := s[i : i+n]
		switch {
		case n == 0 && isArrow(s[i:]):
			words, n = append(words, s[i:i+2]), 2
		case n < 2 || n > longestWord || slices.ContainsFunc(token, func(c byte) bool { return c == '+' || ascii.IsDigit(c) }):
		case hexLetters.Span(token, n) == n && (ascii.At(s, i-1) == '-' || ascii.At(s, i+n) == '-'): // a part of a UUID
		default:
			words = append(words, token)
		}
		i += max(n, 1)
	}
	return words
}

func isArrow(s []byte) bool {
	return (s[0] == '<' || s[0] == '-' || s[0] == '>' || s[0] == '=') && ascii.HasAnyPrefix(s, "<-", "->", "<<", ">>", "=>", "<=")
}

// Words returns the words of a flat line, sorted and each once.
func Words(text string) (words []string) {
	for _, w := range appendWords(nil, ascii.Bytes(text)) {
		words = append(words, string(w))
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// Likeness returns the share of two sorted lists of words that both have.
func Likeness(a, b []string) float64 {
	both := countShared(a, b)
	if both == len(a) && both == len(b) {
		return 1
	}
	return float64(both) / float64(len(a)+len(b)-both)
}

func countShared(a, b []string) (n int) {
	for len(a) > 0 && len(b) > 0 {
		switch strings.Compare(a[0], b[0]) {
		case -1:
			a = a[1:]
		case 1:
			b = b[1:]
		default:
			a, b, n = a[1:], b[1:], n+1
		}
	}
	return n
}

// clip returns the start of a long text, as valid UTF-8.
func clip(text []byte) string {
	if len(text) > maxSampleBytes {
		return strings.ToValidUTF8(string(text[:maxSampleBytes]), "") + "…"
	}
	return strings.ToValidUTF8(string(text), "?")
}

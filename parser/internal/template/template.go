// Package template matches lines with templates, and finds the templates that may fit a line.
package template

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Template is the pattern of one kind of log message, with holes for the parts that vary:
//
//	{self:hex} became leader at term {term:int}
//
// A hole matches lazily, up to the literal text that follows it; a final hole matches the rest of the line. Its sort
// restricts the bytes: digits for int, hexadecimal digits for hex, anything but white space for word, and letters, digits
// and -_.:/@[]% for name. An unnamed hole discards its match. A template that ends in literal text also matches longer
// lines. {{ matches a literal brace.
//
// The sorts s, ms, us and ns match a number, and address and listener a word. The caller converts these values, so the sort
// stays in the hole's name: "election:ms".
type Template struct {
	Parts   []Part
	Accepts func(hole string, value []byte) bool // validates a capture; nil accepts all
	Anchor  string                               // the longest literal; every matching line contains it
	Weight  int                                  // bytes of literal text; the heavier of two matching templates wins
	IsWhole bool                                 // nothing may follow what the template matches
}

// A Part of a template is text, or a hole.
type Part struct {
	Text string
	Hole string // Unnamed for {}
	Sort Sort
}

// Unnamed is the name of a hole that has none.
const Unnamed = "-"

// A Sort is the type of a hole: the set of bytes that it matches.
type Sort uint8

// The sorts.
const (
	Any Sort = iota
	Int
	Hex
	Word
	Number
	Name
)

var (
	plainSorts      = map[string]Sort{"": Any, "int": Int, "hex": Hex, "word": Word, "name": Name}
	convertingSorts = map[string]Sort{"s": Number, "ms": Number, "us": Number, "ns": Number, "address": Word, "listener": Word}
)

// ParseAnchored is Parse for a template that must have enough literal text to be indexed.
func ParseAnchored(s string) (*Template, error) {
	t, err := Parse(s)
	if err == nil && len(t.Anchor) < 3 {
		err = fmt.Errorf("template %q: needs at least three bytes of literal text", s)
	}
	return t, err
}

// Parse reads a template.
func Parse(s string) (*Template, error) {
	t := &Template{Parts: make([]Part, 0, countParts(s))}
	text := ""
	flush := func() {
		if text == "" {
			return
		}
		t.Parts = append(t.Parts, Part{Text: text})
		t.Weight += len(text)
		if len(text) > len(t.Anchor) {
			t.Anchor = text
		}
		text = ""
	}

	for rest := s; rest != ""; {
		open := strings.IndexByte(rest, '{')
		if open < 0 {
			open = len(rest)
		}

		text += rest[:open]
		rest = rest[open:]
		if strings.HasPrefix(rest, "{{") {
			text += "{"
			rest = rest[2:]
			continue
		}

		flush()
		if rest == "" {
			break
		}

		shut := strings.IndexByte(rest, '}')
		if shut < 0 {
			return nil, fmt.Errorf("template %q: unclosed placeholder", s)
		}

		name, sort, _ := strings.Cut(rest[1:shut], ":")
		kind, ok := plainSorts[sort]
		if !ok {
			if kind, ok = convertingSorts[sort]; !ok {
				return nil,
					fmt.Errorf("template %q: unknown placeholder type %q (valid types: int, hex, word, name, s, ms, us, ns, address, listener)", s, sort)
			}
			if strings.Contains(name, "=") {
				return nil, fmt.Errorf("template %q: a placeholder of type %s cannot have a prefix", s, sort)
			}
			if name != "" {
				name += ":" + sort
			}
		}

		if n := len(t.Parts); n > 0 && t.Parts[n-1].Text == "" && t.Parts[n-1].Sort == Any {
			return nil, fmt.Errorf("template %q: two placeholders are adjacent, so the end of the first is ambiguous", s)
		}
		if name == "" {
			name = Unnamed
		}

		t.Parts = append(t.Parts, Part{Hole: name, Sort: kind})
		rest = rest[shut+1:]
	}

	flush()
	return t, nil
}

// countParts returns how many parts a template has, or a few more.
func countParts(s string) int {
	n := 2*strings.Count(s, "{") + 1
	if strings.HasSuffix(s, "}") {
		n--
	}
	return n
}

// A Capture is the text that a hole matched.
type Capture struct {
	Name  string
	Value []byte
}

// Fit matches the template at the start of s and appends its captures.
func (t *Template) Fit(s []byte, captures []Capture) ([]Capture, bool) {
	tries := 64 // bounds backtracking
	return t.fitParts(t.Parts, s, captures, &tries)
}

func (t *Template) fitParts(parts []Part, s []byte, captures []Capture, tries *int) ([]Capture, bool) {
	for len(parts) > 0 {
		p := parts[0]
		if p.Text != "" {
			if len(s) < len(p.Text) || string(s[:len(p.Text)]) != p.Text {
				return captures, false
			}
			s, parts = s[len(p.Text):], parts[1:]
			continue
		}

		end := len(s)
		if p.Sort != Any {
			end = 0
			for end < len(s) && p.Sort.Takes(s[end]) {
				end++
			}
			if end == 0 {
				return captures, false
			}
		}

		if len(parts) == 1 {
			if t.IsWhole && end < len(s) || t.rejects(p.Hole, s[:end]) {
				return captures, false
			}
			return append(captures, Capture{p.Hole, s[:end]}), true
		}

		next := parts[1].Text
		if next == "" { // another hole follows, so match greedily
			captures, s, parts = append(captures, Capture{p.Hole, s[:end]}), s[end:], parts[1:]
			continue
		}

		for from := 0; ; from++ {
			i := end
			if p.Sort == Any || p.Sort.Takes(next[0]) {
				i = bytes.Index(s[from:], ascii.Bytes(next))
			} else if from > 0 || !ascii.HasPrefix(s[end:], next) { // the literal cannot start inside the hole
				i = -1
			}

			if i < 0 || from+i > end {
				return captures, false
			}

			*tries--
			if *tries < 0 {
				return captures, false
			}

			from += i
			if from == 0 && p.Sort != Any {
				continue
			}
			if t.rejects(p.Hole, s[:from]) {
				continue
			}
			if all, ok := t.fitParts(parts[2:], s[from+len(next):], append(captures, Capture{p.Hole, s[:from]}), tries); ok {
				return all, true
			}
		}
	}
	return captures, !t.IsWhole || len(s) == 0
}

// WithSort returns a copy of t in which the holes of one sort have another, or nil if it has no such hole.
func (t *Template) WithSort(from, to Sort) *Template {
	if !slices.ContainsFunc(t.Parts, func(p Part) bool { return p.Sort == from }) {
		return nil
	}

	changed := *t
	changed.Parts = slices.Clone(t.Parts)
	for i := range changed.Parts {
		if changed.Parts[i].Sort == from {
			changed.Parts[i].Sort = to
		}
	}
	return &changed
}

func (t *Template) rejects(hole string, value []byte) bool {
	return t.Accepts != nil && !t.Accepts(hole, value)
}

// Takes reports whether a hole of this sort matches c.
func (k Sort) Takes(c byte) bool { return takenBy[c]>>k&1 != 0 }

// takenBy has, for each byte, a bit for each sort that matches it.
var takenBy = func() (sorts [256]uint8) {
	for c := range sorts {
		for k := Any; k <= Name; k++ {
			if k.holds(byte(c)) {
				sorts[c] |= 1 << k
			}
		}
	}
	return sorts
}()

func (k Sort) holds(c byte) bool {
	switch k {
	case Int:
		return ascii.IsDigit(c)
	case Hex:
		return strings.IndexByte(ascii.Digits+"abcdefABCDEF", c) >= 0
	case Number:
		return ascii.IsDigit(c) || c == '.'
	case Word:
		return c > ' '
	case Name:
		return strings.IndexByte(ascii.Alnum+"-_.:/@[]%", c) >= 0
	}
	return true
}

// FitBeginning matches a truncated line s against a prefix of the template. It returns the captures of the complete holes
// and the number of literal bytes that matched.
func (t *Template) FitBeginning(s []byte) (captures []Capture, text int, ok bool) {
	for i, p := range t.Parts {
		if p.Text != "" {
			if len(s) <= len(p.Text) {
				return captures, text + len(s), strings.HasPrefix(p.Text, string(s))
			}
			if !ascii.HasPrefix(s, p.Text) {
				break
			}
			s, text = s[len(p.Text):], text+len(p.Text)
			continue
		}

		end := 0
		for end < len(s) && p.Sort.Takes(s[end]) && !startsWithLiteral(s[end:], t.Parts[i+1:]) {
			end++
		}

		if end == 0 || end == len(s) {
			return captures, text, end > 0
		}
		captures, s = append(captures, Capture{p.Hole, s[:end]}), s[end:]
	}
	return nil, 0, false
}

// startsWithLiteral reports whether the first of parts is literal text, and s begins with it.
func startsWithLiteral(s []byte, parts []Part) bool {
	return len(parts) > 0 && parts[0].Text != "" && ascii.HasPrefix(s, parts[0].Text)
}

// MustParse is Parse for a text that has been checked.
func MustParse(text string) *Template {
	t, err := Parse(text)
	if err != nil {
		panic(err) // users' files are checked first, and a test checks the built-in packs
	}
	return t
}

package mapped

import (
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/pattern"
)

// maxRepetitions limits the facts that each gives for one line. It has one for each peer.
const maxRepetitions = 256

// A Matcher reads one record at a time. It is not safe for concurrent use. Its cache never changes a result.
type Matcher struct {
	*Rules

	flat    flat.Writer
	finder  pattern.Finder
	layouts layouts

	// These are about the last record.
	line    []byte // flat; nil if a layout has stood in for it
	found   match
	facts   []Fact
	scratch []byte
}

// A match is the rule of a line, and what its patterns have captured.
type match struct {
	rule     *Rule     // nil if none fits
	captures []capture // a later one outranks an earlier one
	shared   int       // how many of those are for all facts; the others are of repetitions
	rows     []int     // where the captures of each repetition end
}

// NewMatcher returns a matcher.
func NewMatcher(rules *Rules) *Matcher { return &Matcher{Rules: rules} }

// Read returns the rule of a record, and its facts. If no rule fits, there is one fact without a meaning. So there is if the
// rule's pattern under each does not occur. The facts are valid until the next call.
func (m *Matcher) Read(record []byte) (*Rule, []Fact) {
	m.line = nil
	found := m.layouts.find(record, m.isPicky)
	if found == nil {
		m.line = m.flat.Line(record)
		found = m.search(m.line)
		m.layouts.learn(record, m)
	}
	return found.rule, m.makeFacts(found)
}

// Capture returns the number of a record's rule and the texts that its patterns capture, or nil if no rule fits.
func (m *Matcher) Capture(record []byte) []string {
	found := m.search(m.flat.Line(record))
	if found.rule == nil {
		return nil
	}

	texts := []string{strconv.Itoa(found.rule.Number)}
	for _, c := range found.captures {
		texts = append(texts, c.hole.String(), string(c.value))
	}
	return texts
}

// Flatten returns a record as the patterns see it.
func Flatten(record []byte) string { return string(new(flat.Writer).Line(record)) }

// search finds the first rule that fits a flat line.
func (m *Matcher) search(line []byte) *match {
	found := &m.found
	*found = match{captures: found.captures[:0], rows: found.rows[:0]}
	i := slices.IndexFunc(m.List, func(r *Rule) bool { return m.fits(r, line) })
	if i < 0 {
		m.captureFirst(m.every, line)
		found.shared = len(found.captures)
		return found
	}

	r := m.List[i]
	found.rule, found.captures = r, append(found.captures, r.set...)
	m.captureFirst(m.every, line)
	m.captureFirst(r.maybe, line)
	m.captureFirst(r.text, line)
	for _, p := range r.count {
		n := 0
		m.finder.FindEach(p.Pattern, line, func() bool { n++; return true })
		found.captures = append(found.captures, capture{hole: stage.EntriesHole, value: []byte(strconv.Itoa(n))})
	}

	found.shared = len(found.captures)
	for _, p := range r.each {
		m.finder.FindEach(p.Pattern, line, func() bool {
			m.capture(p, line)
			found.rows = append(found.rows, len(found.captures))
			return len(found.rows) < maxRepetitions
		})
	}
	return found
}

func (m *Matcher) fits(r *Rule, line []byte) bool {
	for _, p := range r.text {
		if !m.finder.Find(p.Pattern, line) {
			return false
		}
	}
	return !slices.ContainsFunc(r.unless, func(p *placed) bool { return m.finder.Find(p.Pattern, line) })
}

// captureFirst captures the holes of some patterns, so that the first one to fill a hole wins.
func (m *Matcher) captureFirst(patterns []*placed, line []byte) {
	for _, p := range slices.Backward(patterns) {
		if len(p.Holes) > 0 && m.finder.Find(p.Pattern, line) {
			m.capture(p, line)
		}
	}
}

// capture adds the holes of the pattern that was just found.
func (m *Matcher) capture(p *placed, line []byte) {
	for i, use := range p.Holes {
		at := m.finder.Holes[i]
		value := line[at.From:max(at.From, at.To)]
		if use.Hole == stage.ErrorHole && ascii.At(line, at.From-1) != '"' {
			value = withoutLaterFields(value)
		}
		if len(value) > 0 {
			m.found.captures = append(m.found.captures, capture{use.Hole, use.Shift, value})
		}
	}
}

// laterField matches an error in quotes or not, up to the key of the next field.
var laterField = regexp.MustCompile(`^("[^"]*"|[^"].*?),? [\w.@-]+=\S`)

// withoutLaterFields ends an error at the next key, as that of a statement does. Reports quote errors, and mask other fields.
func withoutLaterFields(text []byte) []byte {
	if !slices.Contains(text, '=') { // the pattern is slow
		return text
	}
	if m := laterField.FindSubmatch(text); m != nil {
		return m[1]
	}
	return text
}

func (m *Matcher) makeFacts(found *match) []Fact {
	m.facts, m.scratch = append(m.facts[:0], Fact{}), m.scratch[:0]
	first := &m.facts[0]
	for _, c := range found.captures[:found.shared] {
		m.scratch = m.take(first, c, m.scratch)
	}

	r := found.rule
	if r == nil || len(r.each) > 0 && len(found.rows) == 0 {
		return m.facts
	}

	first.Rule, first.Meaning = r, r.Is[0]
	if first.Values[stage.LastHole] != "" || first.Values[stage.EntriesHole] == "-1" {
		m.scratch = first.countEntries(m.scratch)
	}
	if len(r.Is) == 1 && len(r.each) == 0 {
		return m.facts
	}

	shared, from := *first, found.shared
	m.facts = m.facts[:0]
	if len(r.each) == 0 {
		m.addMeanings(shared)
	}
	for _, to := range found.rows {
		row := shared
		for _, c := range found.captures[from:to] {
			m.scratch = m.take(&row, c, m.scratch)
		}
		m.scratch, from = row.countEntries(m.scratch), to
		m.addMeanings(row)
	}
	return m.facts
}

func (m *Matcher) addMeanings(f Fact) {
	for _, f.Meaning = range f.Rule.Is {
		m.facts = append(m.facts, f)
	}
}

// NodeOfFile returns the node that the patterns under file find in a file's name, or else in its path. It may be empty.
func (m *Matcher) NodeOfFile(path string) string {
	for _, name := range []string{filepath.Base(path), filepath.ToSlash(path)} {
		for _, p := range m.file {
			if m.finder.Find(p.Pattern, []byte(name)) {
				at := m.finder.Holes[slices.IndexFunc(p.Holes, func(u pattern.Use) bool { return u.Hole == stage.NodeHole })]
				return name[at.From:at.To]
			}
		}
	}
	return ""
}

package mapped

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/kinds"
)

// An Outcome is how a mapping fares on some logs. Its lines are flat, and neither masked nor sanitised.
type Outcome struct {
	File   string
	Rules  []RuleOutcome
	Misses []Miss // of the patterns under every and file

	Unread []Unread // the kinds of line that no rule fits, the most frequent first

	Files   int      // that have a line with an event
	Writers []string // the nodes of those lines, sorted

	// Seconds is the time that those lines span. HasNumericTime is set if the unit of that time is not in the lines.
	Seconds        float64
	HasNumericTime bool
}

// A RuleOutcome is how one rule fares.
type RuleOutcome struct {
	Number int
	Is     string // its meanings
	At     string // its place in the file
	Lines  int64

	Sample Line   // one of those with the most holes
	Read   string // the holes of that line

	TakenBy int  // an earlier rule that takes the lines which this one fits, if it has none of its own; otherwise 0
	Taken   Line // one of them

	Misses []Miss
	Flaws  []Flaw
}

// A Line is a quoted record. It is zero if there is none.
type Line struct {
	At   model.Position
	Text string
}

// A Miss is a pattern that matches no line, or none of those of its rule.
type Miss struct {
	Key, Pattern string
	UpTo         string // its longest start that is in a line; may be empty
	Line         Line   // that line, or else one of the rule's
}

// An Unread is a kind of line that no rule fits.
type Unread struct {
	Line
	Lines int64
	Like  int // a rule for appends or their responses whose lines have nearly the same words; otherwise 0
}

// A Trial collects an Outcome.
type Trial struct {
	cluster *Cluster
	matcher *Matcher // for searches beside those of the reader

	rules       []ruleTrial
	isSeen      []bool // by pattern
	specimens   map[specimenKey]*specimen
	inOrder     []*specimen
	unreadLines map[string]*specimen // by the record without its digits
	values      valueTrial
}

type ruleTrial struct {
	RuleOutcome
	holes int // of the sample
}

// A specimen stands for the lines with one rule and the same words.
type specimen struct {
	Line
	rule  *Rule
	words []string
	lines int64 // only counted without a rule
}

type specimenKey struct {
	rule  *Rule
	words string
}

// maxSpecimens bounds the memory. A program has some hundred kinds of line, and further ones differ in their payloads.
const maxSpecimens = 1 << 12

// NewTrial returns a trial of a cluster's mapping.
func NewTrial(c *Cluster) *Trial {
	t := &Trial{cluster: c, matcher: NewMatcher(c.Rules), rules: make([]ruleTrial, len(c.List)), isSeen: make([]bool, len(c.patterns)),
		specimens: map[specimenKey]*specimen{}, unreadLines: map[string]*specimen{}}
	for i, r := range c.List {
		t.rules[i].RuleOutcome = RuleOutcome{Number: r.Number, Is: r.Names(), At: r.at.String()}
	}
	return t
}

// AddFile notes the name of a file.
func (t *Trial) AddFile(path string) {
	if t.matcher.NodeOfFile(path) != "" {
		for _, p := range t.cluster.file {
			t.isSeen[p.id] = true
		}
	}
}

// AddRecord notes a record that m has just read. rule may be nil.
func (t *Trial) AddRecord(m *Matcher, rule *Rule, at model.Position, record []byte) {
	if rule != nil {
		t.rules[rule.Number-1].Lines++
	}

	// A line that a layout has stood in for shows nothing new about the patterns.
	if m.line == nil {
		if rule == nil && t.unreadLines[string(m.layouts.zeroed)] != nil {
			t.unreadLines[string(m.layouts.zeroed)].lines++
		}
		return
	}

	t.tryPatterns(rule, Line{at, string(m.line)})
	s := t.addSpecimen(rule, Line{at, string(m.line)})
	if s != nil && rule == nil && len(t.unreadLines) < maxNamings {
		s.lines++
		t.unreadLines[string(m.layouts.zeroed)] = s
	}
}

// tryPatterns tries the patterns that have not matched so far, and the rules that have no line.
func (t *Trial) tryPatterns(rule *Rule, l Line) {
	line := []byte(l.Text)
	try := func(lists ...[]*placed) {
		for _, p := range slices.Concat(lists...) {
			t.isSeen[p.id] = t.isSeen[p.id] || t.matcher.finder.Find(p.Pattern, line)
		}
	}

	try(t.cluster.every)
	if rule != nil {
		try(rule.text, rule.maybe, rule.each, rule.count)
	}
	for i, r := range t.cluster.List {
		if x := &t.rules[i]; x.Lines == 0 && x.TakenBy == 0 {
			try(r.text)
			if rule != nil && t.matcher.fits(r, line) {
				x.TakenBy, x.Taken = rule.Number, l
			}
		}
	}
}

func (t *Trial) addSpecimen(rule *Rule, l Line) *specimen {
	words := kinds.Words(l.Text)
	key := specimenKey{rule, strings.Join(words, " ")}
	if t.specimens[key] == nil && len(t.specimens) < maxSpecimens {
		t.specimens[key] = &specimen{Line: l, rule: rule, words: words}
		t.inOrder = append(t.inOrder, t.specimens[key])
	}
	return t.specimens[key]
}

// AddFact notes a complete fact of a record. time is that of its line, or of an earlier one.
func (t *Trial) AddFact(f *Fact, at model.Position, record []byte, time model.Stamp) {
	line := func() Line { return Line{at, Flatten(record)} }
	x := &t.rules[f.Rule.Number-1]

	// An early line has many zeros, and a heartbeat has fewer values than an append.
	holes := 1
	for _, value := range f.Values {
		if value != "" && value != "0" {
			holes++
		}
	}
	if holes > x.holes {
		x.holes, x.Sample, x.Read = holes, line(), f.String()
	}

	if f.IsStatement() {
		t.addValues(f, at, time, line)
	}
}

// Outcome ends the trial.
func (t *Trial) Outcome() *Outcome {
	c := t.cluster
	o := &Outcome{File: c.File, Misses: t.listMisses(slices.Concat(c.every, c.file), nil), Unread: t.listUnread()}
	t.finishValues(o)

	for i, r := range c.List {
		x := t.rules[i].RuleOutcome
		switch {
		case x.Lines > 0:
			x.TakenBy, x.Taken, x.Misses = 0, Line{}, t.listMisses(slices.Concat(r.maybe, r.each, r.count), r)
		case x.TakenBy == 0:
			x.Misses = t.listMisses(r.text, nil)
		}
		o.Rules = append(o.Rules, x)
	}
	return o
}

// listMisses returns the patterns that have not matched, and how far they match the lines of a rule, or with nil any line.
func (t *Trial) listMisses(patterns []*placed, rule *Rule) (misses []Miss) {
	own := slices.DeleteFunc(slices.Clone(t.inOrder), func(s *specimen) bool { return rule != nil && s.rule != rule })
	for _, p := range patterns {
		if t.isSeen[p.id] {
			continue
		}

		miss := Miss{Key: p.key, Pattern: p.Text}
		if rule != nil && len(own) > 0 {
			miss.Line = own[0].Line
		}
		for _, start := range p.Starts() {
			hasStart := func(s *specimen) bool { return t.matcher.finder.Find(start, []byte(s.Text)) }
			if i := slices.IndexFunc(own, hasStart); i >= 0 && p.key != "file" {
				miss.UpTo, miss.Line = start.Text, own[i].Line
				break
			}
		}
		misses = append(misses, miss)
	}
	return misses
}

func (t *Trial) listUnread() (list []Unread) {
	const likeness = 0.85 // it allows for one optional field in a line of about ten words
	var ofAppends []*specimen
	for _, s := range t.inOrder {
		if s.rule != nil && slices.ContainsFunc(s.rule.Is, isOfAppend) {
			ofAppends = append(ofAppends, s)
		}
	}

	for _, s := range t.inOrder {
		if s.rule != nil {
			continue
		}

		u := Unread{Line: s.Line, Lines: s.lines}
		if i := slices.IndexFunc(ofAppends, func(read *specimen) bool { return kinds.Likeness(s.words, read.words) >= likeness }); i >= 0 {
			u.Like = ofAppends[i].rule.Number
		}
		list = append(list, u)
	}

	slices.SortStableFunc(list, func(a, b Unread) int { return int(b.Lines - a.Lines) })
	return list
}

func isOfAppend(m *stage.Meaning) bool {
	return m.Type != nil && m.Stage.IsMessage() && strings.HasPrefix(m.Type.Name, "AppendEntries")
}

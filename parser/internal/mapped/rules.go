package mapped

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/pattern"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
	"github.com/raftdiag/raftdiag/systems"
)

// The limits of a mapping. Each line may be tried on each pattern, and a usual mapping has 15 rules.
const (
	maxRules    = 256
	maxPatterns = 1024
)

// Rules are a compiled mapping. They are safe for concurrent use.
type Rules struct {
	File string // that has the mapping
	List []*Rule

	StartsAtZero bool // the first entry has index 0

	HasMatched atomic.Bool // a reader sets it once a line has given an event

	every, file []*placed
	patterns    []*placed // all

	unit  time.Duration // of a time that is a number; 0 if its size decides
	words map[string]string
	names map[string]string

	digitTexts []string // see [pattern.Pattern.Digits]
	isPicky    bool
}

// A Rule is one of a mapping.
type Rule struct {
	Number int // from 1
	Is     []*stage.Meaning

	at                               systems.Position
	text, maybe, unless, each, count []*placed
	set                              []capture
	carry                            []stage.Hole
}

// A RuleSet has a bit for each rule of a mapping.
type RuleSet [maxRules / 64]uint64

// Add puts a rule into the set.
func (s *RuleSet) Add(r *Rule) { s[(r.Number-1)/64] |= 1 << ((r.Number - 1) % 64) }

// Has reports whether a rule is in the set.
func (s *RuleSet) Has(r *Rule) bool { return s[(r.Number-1)/64]&(1<<((r.Number-1)%64)) != 0 }

// Join adds the rules of another set.
func (s *RuleSet) Join(other RuleSet) {
	for k := range s {
		s[k] |= other[k]
	}
}

// A placed is a pattern of a mapping.
type placed struct {
	*pattern.Pattern
	id  int    // its index in Rules.patterns
	key string // under which the file has it
}

// broadcast is the peer of a line that stands for a message to each other node.
const broadcast = "all"

// A compiler collects the mistakes of a mapping.
type compiler struct {
	*Rules
	problems []error
}

func (c *compiler) report(at systems.Position, format string, args ...any) {
	c.problems = append(c.problems, fmt.Errorf("%s: %s", at.WithColumn(), fmt.Sprintf(format, args...)))
}

// Compile compiles a mapping. The error names every mistake, with its line, its column and the valid values.
func Compile(m *systems.Mapping) (*Rules, error) {
	c := &compiler{Rules: &Rules{File: m.At.File, words: map[string]string{}, names: map[string]string{}}}
	if len(m.Rules) == 0 {
		c.report(m.At, "the mapping has 0 rules enabled (hint: in a draft, remove the # before each rule that you want, and fill in its is)")
		return nil, c.problems[0]
	}
	if n := len(m.Rules); n > maxRules {
		c.report(m.At, "the mapping has %d rules, and may have 1 to %d", n, maxRules)
		return nil, c.problems[0]
	}

	c.setUnit(m.Time)
	c.setFirstIndex(m.FirstIndex)
	c.addWords(m.Words)
	for _, x := range m.Names {
		c.names[x.Key] = x.Value.Value
	}

	c.every, c.file = c.compileAll("every", m.Every), c.compileAll("file", m.File)
	for i, p := range c.file {
		if len(c.problems) == 0 && !p.Fills(stage.NodeHole) {
			c.report(m.File[i].At, "a pattern under file needs {node}, as in 'node{node}.log'")
		}
	}
	for i := range m.Rules {
		c.addRule(&m.Rules[i])
	}
	return c.Rules, errors.Join(c.problems...)
}

func (c *compiler) setUnit(unit *systems.Text) {
	if unit == nil {
		return
	}

	var err error
	if c.unit, err = time.ParseDuration(unit.Value); err != nil {
		c.unit, err = time.ParseDuration("1" + unit.Value)
	}
	if err != nil || c.unit <= 0 {
		c.report(unit.At, "%q is no unit of time (valid values: s, ms, us, ns, or a duration such as 0.1ms)", unit.Value)
	}
}

func (c *compiler) setFirstIndex(first *systems.Text) {
	switch {
	case first == nil || first.Value == "1":
	case first.Value == "0":
		c.StartsAtZero = true
	default:
		c.report(first.At, "first_index cannot be %q (valid values: 0, 1)", first.Value)
	}
}

func (c *compiler) addWords(words systems.Pairs[systems.Text]) {
	for _, x := range words {
		meaning := strings.ToLower(x.Value.Value)
		if meaning != "true" && meaning != "false" && !isRole(meaning) {
			c.report(x.Value.At, "%q cannot mean %q (valid values: true, false, leader, candidate, follower)", x.Key, x.Value.Value)
		}
		c.words[strings.ToLower(x.Key)] = meaning
	}
}

func isRole(word string) bool {
	role, _ := vocabulary.ParseRole([]byte(word[:min(len(word), len("StatePreCandidate"))]))
	return role != model.UnknownRole
}

func (c *compiler) compileAll(key string, texts []systems.Text) (list []*placed) {
	for _, t := range texts {
		if len(c.patterns) == maxPatterns {
			c.report(t.At, "the mapping has more than %d patterns", maxPatterns)
			return list
		}

		p, err := pattern.Compile(t.Value)
		if err != nil {
			c.report(t.At, "%v", err)
			continue
		}

		x := &placed{p, len(c.patterns), key}
		list, c.patterns = append(list, x), append(c.patterns, x)
		literals, isAnywhere := p.Digits()
		c.digitTexts, c.isPicky = append(c.digitTexts, literals...), c.isPicky || isAnywhere
	}
	return list
}

func (c *compiler) addRule(m *systems.MappingRule) {
	r := &Rule{Number: len(c.List) + 1, at: m.At}
	c.List = append(c.List, r)
	if len(m.Is) == 0 || len(m.Text) == 0 {
		c.report(m.At, "a rule needs a meaning under is, and a pattern under text")
	}

	for _, name := range m.Is {
		if meaning := stage.MeaningByName(name.Value); meaning != nil {
			r.Is = append(r.Is, meaning)
		} else {
			c.report(name.At, "a line cannot be %q (valid values: %s)", name.Value, listMeanings())
		}
	}

	r.text, r.maybe = c.compileAll("text", m.Text), c.compileAll("maybe", m.Maybe)
	r.unless, r.each = c.compileAll("unless", m.Unless), c.compileAll("each", m.Each)
	if m.Count != nil {
		r.count = c.compileAll("count", []systems.Text{*m.Count})
	}

	for _, x := range m.Set {
		if h, ok := c.findHole(x.At, x.Key); ok && c.checkValue(h, x.Value) {
			r.set = append(r.set, capture{hole: h, value: []byte(x.Value.Value)})
		}
	}
	for _, name := range m.Carry {
		if h, ok := c.findHole(name.At, name.Value); ok {
			r.carry = append(r.carry, h)
		}
	}
}

func listMeanings() string {
	var names []string
	for _, m := range stage.Meanings {
		names = append(names, m.Name)
	}
	return strings.Join(names, ", ")
}

func (c *compiler) findHole(at systems.Position, name string) (stage.Hole, bool) {
	h, ok := stage.HoleByName(name)
	if !ok {
		c.report(at, "there is no hole %q (valid holes: %s)", name, strings.Join(stage.HoleNames(), ", "))
	}
	return h, ok
}

// checkValue reports whether a value under set fits its hole.
func (c *compiler) checkValue(h stage.Hole, t systems.Text) bool {
	word, want := c.translate(t.Value), ""
	_, notNumber := strconv.ParseInt(t.Value, 10, 64)
	switch {
	case h.IsNumber() && notNumber != nil:
		want = "an integer"
	case h.Form() == stage.Flag && word != "true" && word != "false":
		want = "true or false"
	case h == stage.RoleHole && !isRole(word):
		want = "leader, candidate or follower"
	default:
		return true
	}

	c.report(t.At, "%v cannot be %q (valid values: %s)", h, t.Value, want)
	return false
}

// translate returns the meaning of one of the program's words.
func (m *Rules) translate(word string) string {
	if len(m.words) == 0 && (word == "true" || word == "false") { // nearly all are
		return word
	}

	word = strings.ToLower(word)
	if meaning, ok := m.words[word]; ok {
		return meaning
	}
	switch word {
	case "1":
		return "true"
	case "0":
		return "false"
	}
	return word
}

// Has reports whether some rule has the meaning with a name.
func (m *Rules) Has(name string) bool { return len(m.rulesFor(name)) > 0 }

func (m *Rules) rulesFor(name string) (list []*Rule) {
	for _, r := range m.List {
		if slices.Contains(r.Is, stage.MeaningByName(name)) {
			list = append(list, r)
		}
	}
	return list
}

// IsAlways reports whether all rules with a meaning set a hole to one value, and no pattern fills it. They then read only some of
// the messages, as when only heartbeats or only accepting responses have a rule.
func (m *Rules) IsAlways(name string, h stage.Hole, value string) bool {
	varies := func(r *Rule) bool {
		var f Fact
		for _, c := range r.set {
			m.take(&f, c, nil)
		}
		return f.Values[h] != value || m.mayFill(r, h)
	}

	list := m.rulesFor(name)
	return len(list) > 0 && !slices.ContainsFunc(list, varies)
}

// mayFill reports whether a line of a rule may give a hole its value.
func (m *Rules) mayFill(r *Rule, h stage.Hole) bool {
	fills := func(p *placed) bool {
		return p.Fills(h) || h == stage.OKHole && p.Fills(stage.RejectHole) || h == stage.EntriesHole && p.Fills(stage.LastHole)
	}
	isCounted := h == stage.EntriesHole && len(r.count) > 0
	return isCounted || slices.Contains(r.carry, h) || slices.ContainsFunc(slices.Concat(m.every, r.text, r.maybe, r.each), fills)
}

// ReadsTable reports whether a line of the rule gives an event for each occurrence of a pattern.
func (r *Rule) ReadsTable() bool { return len(r.each) > 0 }

// GivesEvents reports whether the lines of the rule are statements. r may be nil.
func (r *Rule) GivesEvents() bool {
	return r != nil && slices.ContainsFunc(r.Is, func(m *stage.Meaning) bool { return m.Stage != nil })
}

// Names returns its meanings: "response_received, match".
func (r *Rule) Names() string {
	var names []string
	for _, m := range r.Is {
		names = append(names, m.Name)
	}
	return strings.Join(names, ", ")
}

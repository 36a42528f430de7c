package parser

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/systems"
)

// A Trial is the result of parsing one sample line of a user's format.
type Trial struct {
	At       string // position of the sample: my.yaml:31
	Format   string // the name of its dialect or envelope
	Line     string
	Rule     string // position of the matching rule, empty for none
	Template string // its text
	Got      string // the result as formatted by Event.String, or "nothing"
	Problems []string
	Hints    []string
}

// Try parses the samples of all formats, with all formats enabled.
func (f *Described) Try() (list []Trial) {
	for _, e := range f.set.Envelopes {
		for _, s := range e.Samples {
			list = append(list, f.tryEnvelope(e, s))
		}
	}

	for _, d := range f.set.Dialects {
		for _, r := range rulesOf(d) {
			for _, s := range r.Samples {
				list = append(list, f.tryLine(f.reader(), d, r, s))
			}
		}
		for _, s := range d.Samples {
			list = append(list, f.tryLine(f.reader(), d, nil, s))
		}
	}

	for _, mapping := range f.set.Fields {
		for _, s := range mapping.Samples {
			list = append(list, f.tryRecord(s))
		}
	}
	return list
}

// rulesOf lists a dialect's rules, including its "otherwise" rule.
func rulesOf(d *systems.Dialect) (rules []*systems.Rule) {
	for i := range d.Rules {
		rules = append(rules, &d.Rules[i])
	}
	if d.At.Has("otherwise") {
		rules = append(rules, d.Otherwise)
	}
	return rules
}

// tryLine parses a sample of dialect d. r is the rule that the sample belongs to, or nil.
func (f *Described) tryLine(p *reader, d *systems.Dialect, r *systems.Rule, s systems.Sample) Trial {
	t := Trial{At: s.At.String(), Format: d.Name, Line: s.Line, Got: "nothing"}
	it := item.Item{}
	outcome := p.readLine([]byte(s.Line), &it)
	matchesRule := r != nil && p.hit != nil // a rule may yield the sign "other", which looks unrecognised
	if outcome != item.Raft || item.IsUnrecognised(&it) && !matchesRule {
		p.hit = nil
	} else {
		t.Got = it.Event.String()
		if p.hit != nil && p.hit.Family() != it.Dialect {
			p.hit = nil // another reader overrode the rule
		}

		switch {
		case p.hit != nil && slices.Contains(f.set.Dialects, p.hit.Dialect()):
			t.Rule, t.Template = cmp.Or(p.hit.At, p.hit.Dialect().At).String(), p.hit.Text
			if p.hit.Dialect() != d && r == nil && d.Family == "" {
				t.Problems = append(t.Problems, "a rule of another dialect took the line: "+p.hit.Dialect().Name)
			}
		case r == nil && s.As == "":
			t.Hints = append(t.Hints, "a built-in dialect read the line, no rule of the file")
		}

		if want, got := cmp.Or(s.As, d.Family), dialect.Names[it.Dialect]; want != "" && got != want {
			t.Problems = append(t.Problems, fmt.Sprintf("it is parsed as %q, not as %q", got, want))
		}
	}

	switch {
	case r == nil || p.hit != nil && p.hit.Rule == r:
	case p.hit != nil:
		t.Problems = append(t.Problems,
			fmt.Sprintf("another rule matches the line first: %q of %s (hint: a rule with more text takes precedence, "+
				"as does a dialect with applies)", p.hit.Text, p.hit.Dialect().Name))
	default:
		t.Problems = append(t.Problems, "the line does not reach its rule, at "+r.At.String())
	}

	if t.Got != s.Means {
		t.Problems = append(t.Problems, "it means "+s.Means)
	}

	e := &it.Event
	for _, x := range []struct{ what, want, got string }{
		{"node", s.Node, e.Node.String()}, {"group", s.Group, e.Group},
	} {
		if x.want != "" && x.got != x.want {
			t.Problems = append(t.Problems, fmt.Sprintf("%s is %q, not %q", x.what, x.got, x.want))
		}
	}

	t.Problems = append(t.Problems, timeProblem(s.Time, e.Time)...)
	if len(p.OddNode) > 0 {
		t.Hints = append(t.Hints, fmt.Sprintf("%q identifies a node but is not a number (hint: words: {node: {%s: 1}})", p.OddNode, p.OddNode))
	}
	return t
}

// timeProblem compares a parsed time with the one that a sample expects.
func timeProblem(want string, got model.Stamp) []string {
	if want == "" {
		return nil
	}

	w, err := time.Parse(time.RFC3339Nano, want)
	if err != nil {
		return []string{fmt.Sprintf("time: %q is not written as 2025-10-20T12:00:00.123Z", want)}
	}
	if model.Stamp(w.UnixNano()) != got {
		return []string{fmt.Sprintf("time is %s, not %s", orNone(got.String()), want)}
	}
	return nil
}

func orNone(s string) string { return cmp.Or(s, "none") }

func (f *Described) tryEnvelope(e *envelope.Custom, s systems.EnvelopeSample) Trial {
	t := Trial{At: s.At.String(), Format: e.Name, Line: s.Line, Got: "nothing"}
	p := f.reader()
	r := &envelope.Record{Msg: []byte(s.Line)}
	for depth := 0; ; depth++ {
		if depth == 8 || len(r.Msg) == 0 {
			t.Problems = append(t.Problems, "the line does not fit the envelope")
			return t
		}
		if e.Read(p.envelopes, r) {
			break
		}
		if !f.set.OpenEnvelope(p.envelopes, r) && !p.envelopes.OpenOne(r) {
			t.Problems = append(t.Problems, "the line does not fit the envelope")
			return t
		}
	}

	t.Rule, t.Template = e.At.String(), e.Line
	got := map[string]string{"time": r.Time.String(), "level": r.Level.String(), "logger": string(r.Logger), "writer": r.Writer,
		"self": string(r.Self), "group": string(r.Group), "msg": string(r.Msg)}
	var words []string
	for _, part := range envelope.Parts {
		if got[part] != "" {
			words = append(words, fmt.Sprintf("%s=%q", part, got[part]))
		}
	}

	for _, x := range r.Fields {
		words = append(words, fmt.Sprintf("fields.%s=%q", x.Key, x.Value))
	}

	t.Got = strings.Join(words, " ")
	wanted := map[string]*string{"time": s.Time, "level": s.Level, "logger": s.Logger,
		"writer": s.Writer, "self": s.Self, "group": s.Group, "msg": s.Msg}
	for _, part := range slices.Sorted(maps.Keys(wanted)) {
		if wanted[part] == nil {
			continue
		}
		switch want := *wanted[part]; {
		case part == "time":
			t.Problems = append(t.Problems, timeProblem(want, r.Time)...)
		case part == "level":
			if l, _ := model.LevelByName(want); l != r.Level {
				t.Problems = append(t.Problems, fmt.Sprintf("level is %s, not %s", orNone(r.Level.String()), want))
			}
		case got[part] != want:
			t.Problems = append(t.Problems, fmt.Sprintf("%s is %q, not %q", part, got[part], want))
		}
	}

	for _, want := range s.Fields {
		if v := string(r.Get(want.Key)); v != want.Value {
			t.Problems = append(t.Problems, fmt.Sprintf("the field %s is %q, not %q", want.Key, v, want.Value))
		}
	}
	return t
}

// Size counts the user's envelopes, dialects and rules.
func (f *Described) Size() (envelopes, dialects, rules int) {
	for _, d := range f.set.Dialects {
		rules += len(d.Rules)
	}
	return len(f.set.Envelopes), len(f.set.Dialects), rules
}

// Untried lists the rules and envelopes that no sample exercises, with their positions. It omits rules marked as unverified.
func (f *Described) Untried(trials []Trial) (list []string) {
	hit := map[string]bool{}
	for _, t := range trials {
		hit[t.Rule] = true
	}

	for _, e := range f.set.Envelopes {
		if len(e.Samples) == 0 {
			list = append(list, e.At.String()+": no sample tries the envelope "+e.Name)
		}
	}

	for _, d := range f.set.Dialects {
		for _, r := range d.Rules {
			if !hit[r.At.String()] && !r.Unverified {
				list = append(list, fmt.Sprintf("%s: no sample matches the rule %q", r.At, r.Text))
			}
		}
	}
	return slices.Compact(list)
}

// tryRecord parses a sample of the fields section of a format file.
func (f *Described) tryRecord(s systems.Sample) Trial {
	p := f.reader()
	p.setReading(p.reading.OfOneLine(), 0)
	s.As = cmp.Or(s.As, "fields")
	return f.tryLine(p, &systems.Dialect{Name: "fields"}, nil, s)
}

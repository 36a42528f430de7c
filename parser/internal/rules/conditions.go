package rules

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A test compares one value of a line with templates: "error: '{}no space{}'".
type test struct {
	name      string // of a hole or a field, if subject is nil
	subject   *subject
	templates []*template.Template
	members   uint64 // for an enumerated subject, the bit set of matching values
}

type (
	condition    []test
	alternatives []condition
)

// A subject is a built-in value that conditions can test, in addition to holes and fields. It is either text, or an
// enumeration with names and number.
type subject struct {
	text      func(l *line) []byte
	names     []string
	number    func(l *line) uint8
	isOfEvent bool // it is known only once a rule has filled in the event
}

// noneName is the name of a value that is missing, in a subject's list.
const noneName = "none"

var subjects = map[string]*subject{
	"message":   {text: func(l *line) []byte { return l.Msg }},
	"logger":    {text: func(l *line) []byte { return l.Logger }},
	"line.self": {text: func(l *line) []byte { return l.Record.Self }},
	"envelope":  {names: envelope.Names[:], number: func(l *line) uint8 { return uint8(l.Envelope) }},
	"level":     {names: levelNames(), number: func(l *line) uint8 { return uint8(l.Level) }},

	"trouble": {isOfEvent: true, names: append([]string{""}, model.Troubles()...),
		number: func(l *line) uint8 { return uint8(l.ev.Symptom.Trouble) }},
	"event.text": {isOfEvent: true, text: func(l *line) []byte { return bytesOrNil(l.ev.Text) }},
	"event.what": {isOfEvent: true, text: func(l *line) []byte { return bytesOrNil(l.ev.Symptom.What) }},
	"event.peer": {isOfEvent: true, text: func(l *line) []byte {
		if peer := l.ev.Symptom.Peer; len(peer) > 0 {
			return ascii.Bytes(peer[0])
		}
		return nil
	}},
}

func levelNames() (names []string) {
	for level := model.UnknownLevel; level <= model.Fatal; level++ {
		names = append(names, level.String())
	}
	return names
}

func bytesOrNil(s string) []byte {
	if s == "" {
		return nil
	}
	return ascii.Bytes(s)
}

func newAlternatives(conditions []systems.Condition) (list alternatives) {
	for _, c := range conditions {
		list = append(list, newCondition(c))
	}
	return list
}

func newCondition(c systems.Condition) (all condition) {
	for _, pair := range c {
		t := test{name: pair.Key, subject: subjects[pair.Key]}
		for _, text := range pair.Value {
			if t.subject != nil && t.subject.names != nil {
				t.members |= t.subject.membersCalled(text)
				continue
			}
			tm := template.MustParse(text)
			tm.IsWhole = true
			if slices.ContainsFunc(tm.Parts, func(p template.Part) bool { return holeSort(p.Hole) == "listener" }) {
				tm.Accepts = func(hole string, value []byte) bool { _, _, ok := convert(hole, value); return ok }
			}
			t.templates = append(t.templates, tm)
		}
		all = append(all, t)
	}
	return all
}

// membersCalled has a bit for each value of that name.
func (s *subject) membersCalled(name string) (members uint64) {
	for i, n := range s.names {
		if cmp.Or(n, noneName) == name {
			members |= 1 << i
		}
	}
	return members
}

// comparesOnlyText reports whether there are conditions, and all compare a hole or a field with text and {}. They can be
// tested before the event is made, and a line that fails them fails with other numbers too, so the filter can skip it.
func (list alternatives) comparesOnlyText() bool {
	isTyped := func(t *template.Template) bool {
		return slices.ContainsFunc(t.Parts, func(p template.Part) bool { return p.Sort != template.Any })
	}
	return len(list) > 0 && !slices.ContainsFunc(slices.Concat(list...), func(t test) bool {
		return t.subject != nil || slices.ContainsFunc(t.templates, isTyped)
	})
}

// holds reports whether one of the conditions holds.
func (list alternatives) holds(l *line) bool {
	for _, all := range list {
		if all.holds(l) {
			return true
		}
	}
	return false
}

// holds reports whether all tests hold. It leaves their captures in l.p.tested.
func (all condition) holds(l *line) bool {
	l.p.tested = l.p.tested[:0]
	for i := range all {
		if !all[i].holds(l) {
			return false
		}
	}
	return true
}

// holds reports whether the value matches one of the templates, and appends the captures to l.p.tested. A missing value
// matches only the empty template.
func (t *test) holds(l *line) bool {
	var value []byte
	switch {
	case t.subject == nil:
		value = l.get(t.name)
	case t.subject.number != nil:
		return t.members>>t.subject.number(l)&1 != 0
	default:
		value = t.subject.text(l)
	}

	for _, tm := range t.templates {
		if len(value) < tm.Weight || value == nil && len(tm.Parts) > 0 {
			continue
		}
		if captures, ok := tm.Fit(value, l.p.tested); ok {
			l.p.tested = captures
			return true
		}
	}
	return false
}

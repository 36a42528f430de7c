package rules

import (
	"bytes"
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A line is a record being read by a rule.
type line struct {
	*envelope.Record
	p        *Reader
	ev       *model.Event
	captures []template.Capture
}

// lineOf returns a line that is valid until the next call.
func (p *Reader) lineOf(rec *envelope.Record, e *model.Event, captures []template.Capture) *line {
	p.ruled = line{rec, p, e, captures}
	return &p.ruled
}

// get returns the capture or the field with this name, or nil.
func (l *line) get(name string) []byte {
	for _, c := range l.captures {
		if c.Name == name {
			return c.Value
		}
	}
	return l.Record.Get(name)
}

// apply builds the event for a record that matches the template. It reports false if a value, condition or hook rejects the
// record.
func (r *Rule) apply(l *line) bool {
	if r.kind != model.NoKind {
		return r.stateFact(l)
	}
	if !r.fillSymptom(l) || r.of.hook != nil && !r.of.hook(l) {
		return false
	}
	if l.ev.Symptom != nil && !r.refine(l) {
		return false
	}

	s := l.ev.Symptom
	if s == nil { // a hook has made an event of another kind
		return true
	}

	if (l.Level >= model.Warn || s.Sign == model.Died) && r.of.dialect != dialect.Custom {
		if s.Sign == model.NoiseLine && l.Level == model.Fatal {
			return false // a fatal line ends the process, so it is never noise
		}
		r.applyReason(l)
	}

	if s.Sign == model.Died && s.What == "" && len(s.Self) == 0 && r.isFromRaftNode(l) {
		s.What = item.LastLine
	}
	return r.of.finish == nil || r.of.finish(l)
}

// isFromRaftNode reports whether the line alone shows that its process runs Raft.
func (r *Rule) isFromRaftNode(l *line) bool {
	if l.IsRaftServer() || r.of.dialect == dialect.EtcdServer && l.Envelope == envelope.Capnslog {
		return true
	}
	return l.Level == model.Fatal && scan.BeginsWord([]string{"raft"}, l.Msg)
}

// fillSymptom makes the event from the rule's constants, its holes and the fields beside the message.
func (r *Rule) fillSymptom(l *line) bool {
	p, e := l.p, l.ev
	*e = model.Event{}
	e.Kind, e.Set, e.Time, e.Writer = model.SymptomSeen, model.HasSymptom, l.Time, l.Writer
	e.Symptom = &model.Symptom{Sign: r.effect.sign, Trouble: r.effect.errClass, Way: r.effect.way, Level: l.Level,
		What: r.What, Condition: r.Raises}
	if len(l.Record.Group) > 0 {
		e.Group = p.Names.String(l.Record.Group)
	}
	if len(l.Record.Self) > 0 {
		r.fill(p, e, "self", l.Record.Self)
	}
	if r.effect.role != model.UnknownRole {
		e.Role, e.Set = r.effect.role, e.Set|model.HasRole
	}

	for _, c := range l.captures {
		if !r.fill(p, e, c.Name, c.Value) {
			return false
		}
	}

	for i := range r.Set {
		if !p.fill(e, r.Set[i].Key, ascii.Bytes(r.Set[i].Value)) {
			return false
		}
	}

	for _, f := range l.Fields {
		if hole := r.holeOf(f.Key); hole != "" {
			r.fill(p, e, hole, f.Value)
		}
	}
	return true
}

// refine runs the rule's applies, read, cases, hook and quote, in this order.
func (r *Rule) refine(l *line) bool {
	if r.applies != nil && r.t != nil && !r.applies.holds(l) { // an otherwise rule has already been tested
		return false
	}

	for i := range r.read {
		if condition(r.read[i : i+1]).holds(l) {
			r.fillTested(l)
		}
	}

	for i := range r.cases {
		if c := &r.cases[i]; c.tests.holds(l) {
			if c.Skip || !r.applyCase(c, l) {
				return false
			}
			break
		}
	}
	return l.ev.Symptom == nil || r.effect.finish(l)
}

// fillTested stores the captures of the last condition that matched.
func (r *Rule) fillTested(l *line) {
	for _, c := range l.p.tested {
		r.fill(l.p, l.ev, c.Name, c.Value)
	}
}

// clearers reset the event fields that a case lists under clear.
var clearers = map[string]func(e *model.Event){
	"trouble": func(e *model.Event) { e.Symptom.Trouble = model.NoTrouble },
	"way":     func(e *model.Event) { e.Symptom.Way = model.AnyWay },
	"what":    func(e *model.Event) { e.Symptom.What = "" },
	"peer":    func(e *model.Event) { e.Symptom.Peer = nil },
	"text":    func(e *model.Event) { e.Text, e.Set = "", e.Set&^model.HasText },
}

func (r *Rule) applyCase(c *ruleCase, l *line) bool {
	for _, name := range c.Clear {
		clearers[name](l.ev)
	}

	r.fillTested(l)
	s, x := l.ev.Symptom, &c.effect
	s.Sign, s.Trouble, s.Way, s.What = cmp.Or(x.sign, s.Sign), cmp.Or(x.errClass, s.Trouble), cmp.Or(x.way, s.Way), cmp.Or(x.What, s.What)
	s.Condition = cmp.Or(x.Raises, s.Condition)
	if x.role != model.UnknownRole {
		l.ev.Role, l.ev.Set = x.role, l.ev.Set|model.HasRole
	}

	for _, value := range x.Set {
		l.fill(value.Key, ascii.Bytes(value.Value))
	}
	return x.finish(l)
}

// finish runs the effect's hook and quote.
func (x *effect) finish(l *line) bool {
	if x.hook != nil && !x.hook(l) {
		return false
	}
	if x.Quote && l.ev.Symptom != nil {
		l.quote()
	}
	return true
}

// quote keeps the message itself as the text.
func (l *line) quote() {
	l.ev.Text = string(bytes.ToValidUTF8(l.Msg[:min(len(l.Msg), 256)], []byte("?")))
	l.ev.Set |= model.HasText
}

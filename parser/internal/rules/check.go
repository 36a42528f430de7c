package rules

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A checker validates the content of a pack or format file. Package systems has already checked its structure.
type checker struct {
	problems []error
	packs    systems.Set // the one that is checked, if it is a pack
}

func (c *checker) report(at systems.Position, format string, args ...any) {
	c.problems = append(c.problems, at.Errorf(format, args...))
}

func (c *checker) err() error { return errors.Join(c.problems...) }

// checkName reports a name that is given and is not among the known ones.
func (c *checker) checkName(at systems.Position, noun, name string, known []string) {
	if name != "" && !slices.Contains(known, name) {
		known = slices.DeleteFunc(slices.Clone(known), func(s string) bool { return s == "" })
		c.report(at, "unknown %s %q (valid values: %s)", noun, name, strings.Join(known, ", "))
	}
}

// ruleFamilies are the families that a dialect of rules can have.
func ruleFamilies() []string {
	return slices.Concat(dialect.Names[dialect.EtcdRaft:dialect.EtcdServer+1], dialect.Names[dialect.HashicorpRaft:dialect.OtherRaft+1])
}

func (c *checker) checkSystem(s *systems.System) {
	for _, text := range s.Detect {
		if len(text) < 3 {
			c.report(s.At.Of("detect"), "%q is too short to identify a system (hint: use at least three bytes)", text)
		}
	}

	c.checkName(s.At.Of("envelope"), "envelope", s.Envelope, envelope.Names[:])
	for _, name := range s.Writes {
		c.checkName(s.At.Of("writes"), "family", name, dialect.Names[:])
	}

	for _, name := range s.AssumedFor {
		c.checkName(s.At.Of("assumed_for"), "family", name, dialect.Names[:])
	}
}

func (c *checker) checkLines(file *systems.FormatFile) {
	var texts []string
	for i := range file.Envelopes {
		c.checkEnvelope(&file.Envelopes[i])
	}

	for i := range file.Dialects {
		c.checkDialect(&file.Dialects[i])
		for _, r := range file.Dialects[i].Rules {
			texts = append(texts, strings.ToLower(r.Text))
		}
	}

	for _, h := range file.Harmless {
		c.checkName(h.At.Of("when"), "occasion", h.When, slices.Sorted(maps.Keys(occasions)))
		for _, name := range h.Troubles {
			c.checkName(h.At.Of("troubles"), "trouble", name, model.Troubles())
		}
		if words := strings.ToLower(h.Text); !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, words) }) {
			c.report(h.At, "no rule in this file has a text that contains %q", h.Text)
		}
	}
}

func (c *checker) checkEnvelope(e *systems.Envelope) {
	ways := 0
	for _, key := range []string{"line", "json", "logfmt"} {
		if e.At.Has(key) {
			ways++
		}
	}

	switch {
	case ways != 1:
		c.report(e.At, "an envelope needs exactly one of line, json and logfmt")
	case e.At.Has("line"):
		c.checkEnvelopeLine(e.At.Of("line"), e.Line)
	case e.At.Has("json"):
		c.checkEnvelopeKeys(e.At.Of("json"), e.JSON)
	default:
		c.checkEnvelopeKeys(e.At.Of("logfmt"), e.Logfmt)
	}
}

func (c *checker) checkEnvelopeLine(at systems.Position, text string) {
	t, err := template.Parse(text)
	if err != nil {
		c.report(at, "%w", err)
		return
	}

	holes := holesIn(t)
	for _, hole := range holes {
		if !slices.Contains(envelope.Parts, hole) {
			c.report(at, "an envelope has no part %q (valid parts: %s; {} matches and discards)", hole, strings.Join(envelope.Parts, ", "))
		}
	}

	if !slices.Contains(holes, "msg") {
		c.report(at, "the template has no {msg} for the message text")
	}
	if t.Weight == 0 && !slices.Contains(holes, "time") && !slices.Contains(holes, "level") {
		c.report(at, "this envelope would match any line (hint: add {time}, {level} or literal text)")
	}
}

func (c *checker) checkEnvelopeKeys(at systems.Position, keys systems.Pairs[string]) {
	parts := envelope.Parts[:len(envelope.Parts)-1] // all other keys are the fields
	for _, k := range keys {
		if !slices.Contains(parts, k.Key) {
			c.report(k.At, "an envelope has no part %q (valid parts: %s)", k.Key, strings.Join(parts, ", "))
		}
	}
	if !slices.ContainsFunc(keys, func(k systems.Pair[string]) bool { return k.Key == "msg" && k.Value != "" }) {
		c.report(at, "msg is missing (hint: set it to the key that contains the message)")
	}
}

// holesIn lists the holes of a template that have names.
func holesIn(t *template.Template) (holes []string) {
	for _, p := range t.Parts {
		if p.Text == "" && p.Hole != template.Unnamed {
			holes = append(holes, p.Hole)
		}
	}
	return holes
}

// holeName is a hole without its prefix or its converting sort.
func holeName(hole string) string {
	if i := strings.IndexAny(hole, "=:"); i >= 0 {
		return hole[:i]
	}
	return hole
}

// allHoles lists the holes that some event has.
func allHoles() (holes []string) {
	for _, k := range model.Kinds() {
		holes = append(holes, Holes(k.Kind)...)
	}
	slices.Sort(holes)
	return slices.Compact(holes)
}

func (c *checker) checkDialect(d *systems.Dialect) {
	c.checkName(d.At.Of("family"), "family", d.Family, ruleFamilies())
	c.checkName(d.At.Of("hook"), "hook", d.Hook, slices.Sorted(maps.Keys(hooks)))
	c.checkName(d.At.Of("finish"), "hook", d.Finish, slices.Sorted(maps.Keys(hooks)))
	c.checkLineConditions(d.Applies)
	for _, hole := range slices.Sorted(maps.Keys(d.Words)) {
		c.checkName(d.At.Of("words"), "hole", hole, allHoles())
	}

	for _, k := range d.Keys {
		if d.Like == "" && !slices.Contains(allHoles(), holeName(k.Value)) {
			c.report(k.At, "keys: %s: no event has %q", k.Key, k.Value)
		}
	}

	if len(d.Rules) == 0 {
		c.report(d.At, "the dialect has no rules")
	}

	for i := range d.Rules {
		c.checkRule(&d.Rules[i], d)
	}

	if r := d.Otherwise; r != nil {
		hasMatcher := r.Text+r.Logger != "" || len(r.When) > 0
		isSymptom := r.Kind == "" && r.Sign != ""
		if hasMatcher || !isSymptom || len(r.Applies)+len(d.Applies) == 0 {
			c.report(r.At, "otherwise takes a sign and applies, but no text, kind, logger or when")
		}
		c.checkLineConditions(r.Applies)
		c.checkSymptom(r)
		c.checkSamples(r.Samples)
	}
	c.checkSamples(d.Samples)
}

func (c *checker) checkSamples(samples []systems.Sample) {
	for _, s := range samples {
		if s.Line == "" || s.Means == "" {
			c.report(s.At, "a sample needs line and means (hint: use means: nothing for an irrelevant line)")
		}
		c.checkName(s.At.Of("as"), "family", s.As, dialect.Names[:])
	}
}

func (c *checker) checkRule(r *systems.Rule, d *systems.Dialect) {
	kind, isKnown := model.NoKind, true
	if statesFact(r) {
		kind, isKnown = model.KindByName(r.Kind)
	}

	switch {
	case !statesFact(r) && r.Sign == "":
		c.report(r.At, "the rule has neither a sign nor a kind (hint: raftdiag formats signs, raftdiag formats kinds)")
	case !statesFact(r):
		c.checkSymptom(r)
	case r.Sign != "":
		c.report(r.At.Of("sign"), "a rule has a sign or a kind, not both")
	case !isKnown || kind == model.Garbled:
		c.report(r.At.Of("kind"), "unknown kind %q (hint: raftdiag formats kinds)", r.Kind)
		return
	default:
		c.checkFact(r, kind)
	}

	if r.Unverified && len(r.Samples) > 0 {
		c.report(r.At.Of("unverified"), "the rule has a sample, so it is not unverified")
	}

	c.checkSamples(r.Samples)
	hasHook := d.Like+d.Hook+d.Finish+r.Hook != "" || slices.ContainsFunc(r.Cases, func(c systems.Case) bool { return c.Hook != "" })
	if !hasHook { // a hook may read additional holes
		for _, k := range r.Keys {
			if k.Value != "" && k.Value != template.Unnamed {
				c.checkHole(k.At, k.Value, kind)
			}
		}
	}

	if r.Text == "" {
		c.report(r.At, "the rule has no text")
	} else if t, err := template.ParseAnchored(r.Text); err != nil {
		c.report(r.At.Of("text"), "%w", err)
	} else if !hasHook {
		for _, hole := range holesIn(t) {
			if !isTested(r, hole) {
				c.checkHole(r.At.Of("text"), hole, kind)
			}
		}
	}
}

// isTested reports whether a condition of the rule names a hole.
func isTested(r *systems.Rule, hole string) bool {
	conditions := slices.Concat(r.Applies, r.Read)
	for _, c := range r.Cases {
		conditions = append(conditions, c.If)
	}
	return slices.ContainsFunc(slices.Concat(conditions...), func(test systems.Pair[[]string]) bool { return test.Key == hole })
}

// checkHole reports a hole that events of this kind do not have.
func (c *checker) checkHole(at systems.Position, hole string, kind model.Kind) {
	if known := Holes(kind); !slices.Contains(known, holeName(hole)) {
		event := "a symptom"
		if kind != model.NoKind {
			event = fmt.Sprint("an event of kind ", kind)
		}
		c.report(at, "%s has no %q (valid fields: %s; {} matches and discards)", event, holeName(hole), strings.Join(known, ", "))
	}
}

func (c *checker) checkFact(r *systems.Rule, kind model.Kind) {
	for _, key := range []string{"trouble", "way", "role", "what", "raises", "quote", "hook", "applies", "read", "cases", "like"} {
		if r.At.Has(key) {
			c.report(r.At.Of(key), "%s is only for rules with a sign (hint: set: supplies values that no line prints; when: restricts a field)", key)
		}
	}

	for _, value := range r.Set {
		c.checkHole(value.At, value.Key, kind)
		h, ok := factHoles[value.Key]
		if ok && !h.put(&Reader{Context: item.NewContext()}, &model.Event{Kind: kind}, []byte(value.Value), false) {
			c.report(value.At, "%q is not a valid %s", value.Value, value.Key)
		}
	}
}

func (c *checker) checkSymptom(r *systems.Rule) {
	c.checkEffect(r.At, &r.Effect)
	for _, condition := range r.Applies {
		c.checkCondition(condition, false)
	}

	for _, condition := range r.Read {
		c.checkCondition(condition, true)
	}

	for i, x := range r.Cases {
		c.checkCondition(x.If, true)
		c.checkEffect(x.At, &x.Effect)
		for _, name := range x.Clear {
			c.checkName(x.At.Of("clear"), "value to clear", name, slices.Sorted(maps.Keys(clearers)))
		}
		if len(x.If) == 0 && i < len(r.Cases)-1 {
			c.report(x.At, "a case without if always applies, so it must be the last one")
		}
	}
}

func (c *checker) checkEffect(at systems.Position, e *systems.Effect) {
	if _, ok := model.SignByName(e.Sign); !ok && e.Sign != "" {
		c.report(at.Of("sign"), "unknown sign %q (hint: raftdiag formats signs)", e.Sign)
	}

	c.checkName(at.Of("trouble"), "trouble", e.Trouble, model.Troubles())
	c.checkName(at.Of("way"), "way", e.Way, slices.Sorted(maps.Keys(waysByName)))
	if _, ok := anyRole([]byte(e.Role)); !ok && e.Role != "" {
		c.report(at.Of("role"), "unknown role %q (valid values: Leader, Follower, Candidate, PreCandidate)", e.Role)
	}
	if e.Raises != "" && !systems.IsSignal(e.Raises) && c.packs.Condition(e.Raises) == nil {
		c.report(at.Of("raises"), "unknown condition or signal %q (hint: write a pack's own as PACK/NAME)", e.Raises)
	}
	if e.Hook != "" {
		c.checkName(at.Of("hook"), "hook", e.Hook, slices.Sorted(maps.Keys(hooks)))
	}

	for _, value := range e.Set {
		c.checkHole(value.At, value.Key, model.NoKind)
	}
}

// checkLineConditions checks conditions that are tested before there is an event.
func (c *checker) checkLineConditions(conditions []systems.Condition) {
	for _, condition := range conditions {
		c.checkCondition(condition, false)
		for _, test := range condition {
			if s := subjects[test.Key]; s != nil && s.isOfEvent {
				c.report(test.At,
					"%s is available only in the rules of a dialect (valid here: envelope, level, logger, message, line.self and the fields)", test.Key)
			}
		}
	}
}

func (c *checker) checkCondition(condition systems.Condition, fillsHoles bool) {
	for _, test := range condition {
		s := subjects[test.Key]
		for _, text := range test.Value {
			if s != nil && s.names != nil {
				c.checkName(test.At, test.Key, cmp.Or(text, `""`), append(slices.Clone(s.names), noneName))
				continue
			}

			t, err := template.Parse(text)
			if err != nil {
				c.report(test.At, "%w", err)
				continue
			}

			for _, hole := range holesIn(t) {
				if fillsHoles {
					c.checkHole(test.At, hole, model.NoKind)
				} else {
					c.report(test.At, "applies fills no holes (hint: write {} for {%s}, or use read or cases)", hole)
				}
			}
		}
	}
}

package rules

import (
	"bytes"
	"math"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A ruleIndex finds the rule for a line.
type ruleIndex struct {
	rules      []*Rule
	index      func() *template.Index // of their anchors
	digitTexts func() []DigitText
	renamed    func() []*template.Template // see listRenamed
	of         [numHeads]func() *selection
}

// A selection holds the rules that can match the records of one headKind.
type selection struct {
	*template.Candidates
	fallbacks []*Rule
	exits     func() *exitRules
}

// A headKind is the server that a record's header identifies.
type headKind uint8

const (
	anyHead headKind = iota
	natsHead
	etcdHead
	consulHead
	numHeads
)

// headDialects are the dialects that the servers print.
var headDialects = [numHeads][]dialect.ID{natsHead: {dialect.NATS}, etcdHead: {dialect.EtcdServer, dialect.EtcdRaft},
	consulHead: {dialect.HashicorpRaft}}

func headOf(r *envelope.Record) headKind {
	switch {
	case r.Envelope == envelope.NATS && string(r.Logger) != "raft": // that logger belongs to NATS Streaming
		return natsHead
	case r.IsOfSystem && r.Envelope == envelope.JSON:
		return etcdHead
	case r.IsOfSystem && r.Envelope == envelope.Hclog, r.IsConsulRaft():
		return consulHead
	}
	return anyHead
}

// selected returns the rules for records with header h.
func (x *ruleIndex) selected(h headKind, fallbacks []*Rule) *selection {
	takes := func(r *Rule) bool {
		return h == anyHead || r.of.isForAllHeads || slices.Contains(headDialects[h], r.of.dialect)
	}
	templates := make([]*template.Template, len(x.rules))
	for i, r := range x.rules {
		if takes(r) {
			templates[i] = r.t
		}
	}

	return &selection{template.NewCandidates(templates), slices.DeleteFunc(slices.Clone(fallbacks), func(r *Rule) bool { return !takes(r) }),
		sync.OnceValue(func() *exitRules { return newExitRules(x.rules, takes) })}
}

func newRuleIndex(sets []*ruleSet) *ruleIndex {
	var rules, fallbacks []*Rule
	for _, set := range sets {
		for i := range set.rules {
			rules = append(rules, &set.rules[i])
		}
		if set.otherwise != nil {
			fallbacks = append(fallbacks, set.otherwise)
		}
	}

	x := &ruleIndex{rules: make([]*Rule, 0, len(rules))}
	// The most specific rules come first: those of dialects with an applies condition, then heavier templates.
	order := make([]uint64, len(rules))
	for i, r := range rules {
		order[i] = uint64(1<<30-r.t.Weight)<<32 | uint64(i)
		if len(r.of.Applies) == 0 {
			order[i] |= 1 << 63
		}
	}

	slices.Sort(order)
	for _, k := range order {
		x.rules = append(x.rules, rules[uint32(k)])
	}

	x.index = sync.OnceValue(func() *template.Index {
		texts := make([]string, len(x.rules))
		for i, r := range x.rules {
			texts[i] = r.t.Anchor
		}
		return template.NewIndex(texts)
	})

	x.digitTexts = sync.OnceValue(func() []DigitText { return x.findDigitTexts(fallbacks) })
	x.renamed = sync.OnceValue(func() []*template.Template { return listRenamed(x.rules) })
	for h := range numHeads {
		x.of[h] = sync.OnceValue(func() *selection { return x.selected(h, fallbacks) })
	}
	return x
}

// minHeadlessText is how much literal text a rule needs to match a record with an unknown header, without meeting its
// dialect's applies condition. It is also the minimum for a truncated message.
const minHeadlessText = 16

// minBareText is the same for a message that was pasted without its header.
const minBareText = 40

// maxSearched is how much of a message is searched for a rule's text.
const maxSearched = 4096

// read fills e from the first rule that matches rec, and returns that rule or nil.
func (x *ruleIndex) read(p *Reader, rec *envelope.Record, e *model.Event) *Rule {
	some := x.of[headOf(rec)]()
	p.found = some.Find(rec.Msg[:min(len(rec.Msg), maxSearched)], p.found)
	if r := x.firstMatch(p, rec, e, math.MaxInt); r != nil {
		return r
	}

	if rec.IsHeadless || (rec.Envelope == envelope.Bare || rec.Envelope == envelope.Text) && len(rec.Logger) == 0 {
		least := minBareText
		if rec.IsHeadless {
			least = minHeadlessText
		}
		if r := x.firstMatch(p, rec, e, least); r != nil {
			return r
		}
	}

	if r := x.fitRenamed(p, rec, e); r != nil {
		return r
	}

	if mayBeLastLine(rec) {
		if r := x.fitRespelled(p, rec, e, some.exits()); r != nil {
			return r
		}
	}

	for _, r := range some.fallbacks {
		mayApply := r.applies == nil || r.applies.holds(p.lineOf(rec, nil, nil))
		if mayApply && r.of.appliesTo(p, rec) && r.apply(p.lineOf(rec, e, nil)) {
			return r
		}
	}
	return x.fitTruncated(p, rec, e)
}

// firstMatch applies the first matching rule among p.found. Rules with a weight of least or more are exempt from their
// dialect's applies condition.
func (x *ruleIndex) firstMatch(p *Reader, rec *envelope.Record, e *model.Event, least int) *Rule {
	for _, n := range p.found {
		r := x.rules[n]
		if r.t.Weight < least && !r.of.appliesTo(p, rec) {
			continue
		}
		if !r.hasFields(rec) {
			p.HasFitted = true // it might match with another field value
			continue
		}
		if !r.acceptsLogger(rec) {
			continue
		}

		captures, ok := r.t.Fit(rec.Msg, p.captures[:0])
		p.captures = captures[:0]
		if !ok || r.appliesByText && !r.applies.holds(p.lineOf(rec, nil, captures)) {
			continue
		}

		p.HasFitted = true
		if r.apply(p.lineOf(rec, e, captures)) {
			return r
		}
	}
	return nil
}

// truncated strips a pager's truncation mark from msg, and reports whether there was one.
func truncated(msg []byte) ([]byte, bool) {
	if rest, ok := bytes.CutSuffix(msg, []byte(">")); ok {
		return rest, bytes.IndexByte(rest, '<') < 0
	}
	return bytes.CutSuffix(msg, []byte("…"))
}

// endsInBrackets reports whether a message ends before its last bracket is closed, as one does
// that was copied from a narrow window.
func endsInBrackets(msg []byte) bool {
	return bytes.LastIndexByte(msg, '(') > bytes.LastIndexByte(msg, ')')
}

// fitTruncated reads a message that was cut within the text of its rule. All rules that match the remaining prefix must
// produce the same event, and none may need the rest of the line.
func (x *ruleIndex) fitTruncated(p *Reader, rec *envelope.Record, e *model.Event) *Rule {
	msg, marked := truncated(rec.Msg)
	if !marked && !p.IsCutInText && (rec.Level < model.Warn || !endsInBrackets(msg)) {
		return nil
	}

	var found *Rule
	var captures []template.Capture
	for _, r := range x.rules {
		c, text, ok := r.t.FitBeginning(msg)
		if !ok || text < minHeadlessText || !r.of.appliesTo(p, rec) {
			continue
		}
		if r.needsWholeLine() || found != nil && !r.meansSameAs(found) {
			return nil
		}
		if found == nil {
			found, captures = r, c
		}
	}

	if found == nil || !found.apply(&line{rec, p, e, captures}) {
		return nil
	}
	return found
}

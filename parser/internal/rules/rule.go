package rules

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A ruleSet is a dialect of a pack or of a format file, ready for use.
type ruleSet struct {
	*systems.Dialect
	pack         model.System // empty for a format file
	dialect      dialect.ID
	envelopes    uint64       // bit set of the envelopes to which it applies unconditionally
	otherApplies alternatives // its other conditions
	hook         hook
	finish       hook
	rules        []Rule
	otherwise    *Rule
	// marker is the 1-based index of the systemMarker that a match sets; 0 for none.
	marker uint16
	// isForAllHeads is set if its rules are also tried on lines with a known server's header.
	isForAllHeads bool
	// isDistinctive is set if the dialect is marked so, or a built-in one of its family is.
	isDistinctive bool
	isOfLibrary   bool // its pack is that of a library
	isOfServer    bool // its pack is built in, and neither a library's nor the common one
}

// A Rule matches one kind of log line.
//
// The holes of its template are named by what they hold:
//
//	self, self2          identifiers of the logging node
//	peer, peer2, peer3   identifiers of the other node
//	term index commit last applied logterm count   numbers
//	dur                  a duration, in any spelling
//	ms                   a duration in milliseconds, without a unit
//	err                  an error, which sets the text and the error class
//	text what group      as in the event
//	role type            a role, a message type
//	voters               a list of ids, for Config, where they are numbers
//	election heartbeat   the node's election timeout and heartbeat interval
//	version              the release of the program
//
// A node, group or text may get a prefix: {peer=n:int} turns 3 into n3. See facts.go for the holes of rules with a kind.
type Rule struct {
	*systems.Rule
	of       *ruleSet
	t        *template.Template // nil for a dialect's otherwise
	kind     model.Kind
	effect   effect
	applies  alternatives
	read     []test
	cases    []ruleCase
	mayKey   keyFilter // of its keys and its dialect's
	harmless uint16    // 1-based index of its harmlessKind; 0 for none

	namesLibrary     bool // only its library prints the line
	appliesByText    bool // see alternatives.comparesOnlyText
	isHarmlessByNote bool // harmless applies only to warnings that remain noise
}

// An effect is a systems.Effect with its names looked up. Zero values change nothing.
type effect struct {
	*systems.Effect
	sign     model.Sign
	errClass model.Trouble
	way      model.Way
	role     model.Role
	hook     hook
}

// A ruleCase is a systems.Case, ready for use.
type ruleCase struct {
	*systems.Case
	tests  condition
	effect effect
}

// newRuleSet compiles a dialect that has passed checkDialect.
func newRuleSet(d *systems.Dialect, family dialect.ID) *ruleSet {
	set := &ruleSet{Dialect: d, dialect: family, hook: hooks[d.Hook], finish: hooks[d.Finish], rules: make([]Rule, len(d.Rules))}
	set.envelopes, set.otherApplies = splitEnvelopes(newAlternatives(d.Applies))
	set.isDistinctive = d.Distinctive || isDistinctiveFamily(family)

	var keys keyFilter
	keys.add(d.Keys)
	for i := range d.Rules {
		set.rules[i] = newRule(&d.Rules[i], set, keys)
	}

	if d.Otherwise != nil {
		otherwise := newRule(d.Otherwise, set, keys)
		set.otherwise = &otherwise
	}
	return set
}

func newRule(spec *systems.Rule, set *ruleSet, keys keyFilter) Rule {
	r := Rule{Rule: spec, of: set, effect: newEffect(&spec.Effect), applies: newAlternatives(spec.Applies), mayKey: keys}
	r.appliesByText = set.hook == nil && spec.Kind == "" && r.applies.comparesOnlyText()
	r.mayKey.add(spec.Keys)
	if spec.Text != "" {
		r.t = template.MustParse(spec.Text)
		for _, w := range spec.When {
			r.t.Weight += len(w.Value)
		}
	}

	if statesFact(spec) {
		r.kind, _ = model.KindByName(spec.Kind)
	}

	for _, c := range spec.Read {
		r.read = append(r.read, newCondition(c)...)
	}

	for i := range spec.Cases {
		c := &spec.Cases[i]
		r.cases = append(r.cases, ruleCase{c, newCondition(c.If), newEffect(&c.Effect)})
	}
	return r
}

// isOnlyOfLibrary reports whether no other program prints the line of a library's rule. Hand-written Rafts share short phrases with
// the libraries, such as "snapshot installed" or "vote granted", but no whole sentences.
func (r *Rule) isOnlyOfLibrary() bool {
	const shortestSentence = 32 // bytes, without the values
	return r.of.isOfLibrary && r.t != nil && r.t.Weight >= shortestSentence
}

// statesFact reports whether a rule gives an event of another kind than a symptom.
func statesFact(r *systems.Rule) bool { return r.Kind != "" && r.Kind != model.SymptomSeen.String() }

var waysByName = map[string]model.Way{model.Inbound.String(): model.Inbound, model.Outbound.String(): model.Outbound}

func newEffect(spec *systems.Effect) effect {
	e := effect{Effect: spec, way: waysByName[spec.Way], hook: hooks[spec.Hook]}
	if spec.Sign != "" {
		e.sign, _ = model.SignByName(spec.Sign)
	}
	e.errClass, _ = model.TroubleByName(spec.Trouble)
	if spec.Role != "" {
		e.role, _ = anyRole([]byte(spec.Role))
	}
	return e
}

// splitEnvelopes turns the conditions that name only envelopes into bits, since they are tested for most
// lines. Without any condition, all bits are set.
func splitEnvelopes(all alternatives) (envelopes uint64, others alternatives) {
	if all == nil {
		return math.MaxUint64, nil
	}

	for _, c := range all {
		if len(c) == 1 && c[0].subject == subjects["envelope"] {
			envelopes |= c[0].members
		} else {
			others = append(others, c)
		}
	}
	return envelopes, others
}

// appliesTo reports whether the record's logger, fields or envelope meet the dialect's applies condition.
func (s *ruleSet) appliesTo(p *Reader, rec *envelope.Record) bool {
	return s.envelopes>>rec.Envelope&1 != 0 || s.otherApplies != nil && s.otherApplies.holds(p.lineOf(rec, nil, nil))
}

// Pack is the pack that holds the rule; empty for a format file.
func (r *Rule) Pack() model.System { return r.of.pack }

// IsOfServer reports whether the rule is in the built-in pack of a server.
func (r *Rule) IsOfServer() bool { return r.of.isOfServer }

// Dialect is the dialect that holds the rule.
func (r *Rule) Dialect() *systems.Dialect { return r.of.Dialect }

// Family is the dialect under which the rule's lines are counted.
func (r *Rule) Family() dialect.ID { return r.of.dialect }

// Marker returns the index of the marker that a match of the rule sets, or -1.
func (r *Rule) Marker() int32 { return int32(r.of.marker) - 1 }

// StatesFact reports whether the rule gives an event of another kind than a symptom.
func (r *Rule) StatesFact() bool { return r.kind != model.NoKind }

// acceptsLogger reports whether the record's logger or caller, if it has one, is the one that the rule requires.
func (r *Rule) acceptsLogger(rec *envelope.Record) bool {
	logger := cmp.Or(r.Logger, r.of.Logger)
	if logger == "" || len(rec.Logger)+len(rec.Caller) == 0 {
		return true
	}
	return bytes.Contains(rec.Logger, ascii.Bytes(logger)) || rec.MayBeOfFile(logger)
}

// needsWholeLine reports whether the rule's event may depend on the end of the line.
func (r *Rule) needsWholeLine() bool {
	inspectsLine := len(r.applies)+len(r.read)+len(r.cases)+len(r.When) > 0 || r.effect.hook != nil
	return inspectsLine || r.Quote || r.StatesFact()
}

// meansSameAs reports whether two rules give the same event, apart from their holes.
func (r *Rule) meansSameAs(other *Rule) bool {
	sameEffect := r.effect.sign == other.effect.sign && r.effect.role == other.effect.role && r.effect.errClass == other.effect.errClass
	samePair := func(a, b systems.Pair[string]) bool { return a.Key == b.Key && a.Value == b.Value }
	return sameEffect && slices.EqualFunc(r.Set, other.Set, samePair)
}

// holeOf is the hole that a field beside the message fills, or "".
func (r *Rule) holeOf(key []byte) string {
	if !r.mayKey.has(key) {
		return ""
	}

	for _, keys := range [...]systems.Pairs[string]{r.Keys, r.of.Keys} {
		for i := range keys {
			if k := &keys[i]; k.Key == string(key) && k.Value != "" {
				return k.Value
			}
		}
	}
	return ""
}

// A keyFilter is a Bloom filter with one hash, which quickly rules out most field keys.
type keyFilter [4]uint64

func keyBit(key []byte) uint8 {
	if len(key) == 0 {
		return 0
	}
	return uint8(len(key))*37 + key[0]*11 + key[len(key)-1]
}

func (k *keyFilter) add(keys systems.Pairs[string]) {
	for _, key := range keys {
		b := keyBit(ascii.Bytes(key.Key))
		k[b/64] |= 1 << (b % 64)
	}
}

func (k *keyFilter) has(key []byte) bool {
	b := keyBit(key)
	return k[b/64]>>(b%64)&1 != 0
}

package parser

import (
	"bytes"
	"math"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag"
)

// A lexicon finds the rule for a line.
type lexicon struct {
	rules []*rule
	index *anchors
	of    [numHeads]func() *selection
}

// A selection is the rules that the records of one head can have.
type selection struct {
	*candidates
	rests []*rule
}

// A headKind is the server that a record's head names.
type headKind uint8

const (
	anyHead headKind = iota
	natsHead
	etcdHead
	consulHead
	numHeads
)

// headDialects are the dialects that the servers print.
var headDialects = [numHeads][]dialect{natsHead: {natsRaft}, etcdHead: {etcdServer, etcdRaft}, consulHead: {hashiRaft}}

func (r *record) head() headKind {
	switch {
	case r.env == natsLog && string(r.logger) != "raft": // else of NATS Streaming
		return natsHead
	case r.system && r.env == jsonLog:
		return etcdHead
	case r.system && r.env == hclog, r.ofConsulRaft():
		return consulHead
	}
	return anyHead
}

// selected returns the rules for records of a head.
func (x *lexicon) selected(h headKind, rests []*rule) *selection {
	takes := func(r *rule) bool { return h == anyHead || r.of.like || slices.Contains(headDialects[h], r.of.dialect) }
	return &selection{newCandidates(x.rules, takes), slices.DeleteFunc(slices.Clone(rests), func(r *rule) bool { return !takes(r) })}
}

// builtin is made when the first foreign line comes.
var builtin = sync.OnceValue(func() *lexicon { return newLexicon(foreigners) })

func newLexicon(all []*foreign) *lexicon {
	x := &lexicon{}
	n := 0
	for _, f := range all {
		n += len(f.rules)
	}
	var rests []*rule
	rules := make([]rule, 0, n)
	x.rules = make([]*rule, 0, n)
	for _, f := range all {
		var keys keyFilter
		keys.add(f.keys)
		for i := range f.rules {
			rules = append(rules, f.rules[i])
			r := &rules[len(rules)-1]
			t, err := newTemplate(r.text)
			if err != nil { // of our own tables: a test reads them all
				panic(err)
			}
			r.of, r.t = f, t
			r.alarm, r.mayKey = alarmOf(r), keys
			r.mayKey.add(r.keys)
			for _, w := range r.when {
				t.weight += len(w.value)
			}
		}
		if f.rest != nil {
			f.rest.of, f.rest.mayKey = f, keys
			f.rest.mayKey.add(f.rest.keys)
			rests = append(rests, f.rest)
		}
	}
	// Those of a system that knows its own records first, and heavier templates:
	// they say more.
	order := make([]uint64, len(rules))
	for i, r := range rules {
		order[i] = uint64(1<<30-r.t.weight)<<32 | uint64(i)
		if r.of.speaks == nil {
			order[i] |= 1 << 63
		}
	}
	slices.Sort(order)
	for _, k := range order {
		x.rules = append(x.rules, &rules[uint32(k)])
	}
	texts := make([]string, len(x.rules))
	for i, r := range x.rules {
		texts[i] = r.t.anchor
	}
	x.index = newAnchors(texts)
	for h := range numHeads {
		x.of[h] = sync.OnceValue(func() *selection { return x.selected(h, rests) })
	}
	return x
}

// mostlyText is how much text a rule must have to hold for a line whose logger is not
// known, if its system is known by its logger.
const mostlyText = 16

// sentenceText is the same for a message that was copied without the head of its line.
const sentenceText = 40

// mostForeign is how much of a message is searched for a rule's text.
const mostForeign = 4096

// read finds what the record is a sign of.
func (x *lexicon) read(p *reader, rec *record, e *raftdiag.Event) *rule {
	some := x.of[rec.head()]()
	p.found = some.of(rec.msg[:min(len(rec.msg), mostForeign)], p.found)
	if r := x.fitting(p, rec, e, math.MaxInt); r != nil {
		return r
	}
	if headless := rec.env == bare || rec.env == textLog; rec.free || headless && len(rec.logger) == 0 {
		least := sentenceText
		if rec.free {
			least = mostlyText
		}
		if r := x.fitting(p, rec, e, least); r != nil {
			return r
		}
	}
	for _, r := range some.rests {
		if (r.of.speaks == nil || r.of.speaks(rec)) && (r.of.restOf == nil || r.of.restOf(rec)) && r.apply(p, p.lineOf(rec, e, nil)) {
			return r
		}
	}
	return x.fitTruncated(p, rec, e)
}

// fitting finds the first of the rules whose anchors were found that fits. For a rule with
// at least that much text, a system that is known by its logger need not show it.
func (x *lexicon) fitting(p *reader, rec *record, e *raftdiag.Event, least int) *rule {
	for _, n := range p.found {
		r := x.rules[n]
		if r.of.speaks != nil && !r.of.speaks(rec) && r.t.weight < least {
			continue
		}
		if !r.holds(rec) {
			continue
		}
		if r.logger != "" && len(rec.logger) > 0 && !bytes.Contains(rec.logger, []byte(r.logger)) {
			continue
		}
		caught, ok := r.t.fit(rec.msg, p.caught[:0])
		p.caught = caught[:0]
		if !ok {
			continue
		}
		if p.fitted = true; r.apply(p, p.lineOf(rec, e, caught)) {
			return r
		}
	}
	return nil
}

// A keyFilter tells fast of most keys that they are not among some.
type keyFilter [4]uint64

func keyBit(key []byte) uint8 {
	if len(key) == 0 {
		return 0
	}
	return uint8(len(key))*37 + key[0]*11 + key[len(key)-1]
}

func (k *keyFilter) add(keys map[string]string) {
	for key := range keys {
		b := keyBit(bytesOf(key))
		k[b/64] |= 1 << (b % 64)
	}
}

func (k *keyFilter) has(key []byte) bool {
	b := keyBit(key)
	return k[b/64]>>(b%64)&1 != 0
}

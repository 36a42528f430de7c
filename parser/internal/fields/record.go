package fields

import (
	"bytes"
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A leaf is a key with a plain value.
type leaf struct {
	key   *key
	value []byte
}

// A fieldSet has a bit for each vocabulary.Field.
type fieldSet uint64

// A record is a flattened log record, with at most one value for each field.
type record struct {
	phrase // of the text, the type and the direction together
	values [vocabulary.NumFields][]byte
	keys   [vocabulary.NumFields]*key
	set    fieldSet
	used   fieldSet // those that the event took
	level  raftdiag.Level
	flags  int64 // for the item

	typeIn      *key   // the object that has the type; nil if the text has it
	unknownType leaf   // a value under a key such as type that names none
	doubt       string // says which field is ambiguous
	text        []byte // as printed, for a failure without an error field

	entries   uint64 // those that are printed
	entryTerm raftdiag.Term

	kind      raftdiag.Kind // what the user maps the text to
	isIgnored bool          // likewise

	hasFields  bool // a logger's format set them apart from the text
	hasTie     bool // two keys of one rank give the same field
	omitsZeros bool
	isCut      bool
}

func (r *record) has(f vocabulary.Field) bool { return r.set&(1<<f) != 0 }

func (r *record) hasAny(fields ...vocabulary.Field) bool {
	for _, f := range fields {
		if r.has(f) {
			return true
		}
	}
	return false
}

// use returns the value of a field, and notes that the event has it.
func (r *record) use(f vocabulary.Field) []byte {
	r.used |= 1 << f
	return r.values[f]
}

// weakSelf returns the field that may name the writer in a record without vocabulary.Self.
func (r *record) weakSelf() vocabulary.Field {
	if r.has(vocabulary.Member) && r.used&(1<<vocabulary.Member) == 0 {
		return vocabulary.Member
	}
	return vocabulary.ID
}

// flatten fills p.record.
func (p *Reader) flatten(rec *envelope.Record) {
	if p.root == nil || p.keys > maxCached {
		p.root = &key{inside: vocabulary.OfRecord}
		p.keys = 0
	}

	r := &p.record
	*r = record{level: rec.Level, text: rec.Msg, isCut: rec.IsCut, hasFields: rec.Body != nil || len(rec.Fields) > 0}
	p.leaves = p.leaves[:0]
	p.rows = p.rows[:0]
	p.words = p.words[:0]

	if rec.Body != nil {
		p.scanText(rec.Body, p.root, 0)
	} else {
		p.scanText(rec.Msg, p.root, 0)
		for _, f := range rec.Fields {
			p.addString(p.child(p.root, f.Key), f.Value, 0)
		}
	}
	if len(rec.Self) > 0 {
		p.addContext("node", rec.Self)
	}

	p.addText()
	p.dropModule(rec)
	r.choose(p.leaves)

	// Each program has its own name for a proposal that a follower passes on.
	if t := p.phraseOf(r.unknownType.value); r.Naming == 0 && r.hasPeer() && t.says(vocabulary.Proposal|vocabulary.Write|vocabulary.Redirects) {
		r.TypeName = vocabulary.TypeName{Type: raftdiag.MsgProp, Naming: vocabulary.Generic}
		r.isIgnored = r.isIgnored || t.says(vocabulary.Response)
	}
}

// dropModule removes the key target of Rust's tracing, which is the module and not the receiver.
func (p *Reader) dropModule(rec *envelope.Record) {
	isTarget := func(l leaf) bool { return l.key.path == "target" && !l.key.isMapped }
	isOfTracing := slices.ContainsFunc(p.leaves, func(l leaf) bool {
		isOtherPeer := !isTarget(l) && (l.key.Field == vocabulary.To || l.key.Field == vocabulary.Peer)
		return isOtherPeer || strings.HasPrefix(l.key.path, "fields.") || strings.HasPrefix(l.key.path, "span.")
	})
	if isOfTracing && rec.Envelope == envelope.JSON {
		p.leaves = slices.DeleteFunc(p.leaves, isTarget)
	}
}

// addContext adds a value from outside the fields, which any field of the same meaning overrides.
func (p *Reader) addContext(name string, value []byte) {
	text := p.child(p.root, []byte("(text)"))
	text.inside = vocabulary.OfContext
	p.leaves = append(p.leaves, leaf{p.child(text, ascii.Bytes(name)), value})
}

// addText adds the meaning of the text to that of the type and the direction.
func (p *Reader) addText() {
	r := &p.record
	p.words = bytes.TrimSpace(p.words)
	text := p.phraseOf(p.words)
	if text.Naming > vocabulary.Generic && text.Naming > r.Naming || r.Naming == 0 && text.Naming > 0 {
		r.TypeName = text.TypeName
		r.flags = r.flags&^TypeIsNumber | TypeInText
	}

	r.role = text.role
	r.addWords(text)
	if kind, ok := p.mapping.texts[string(p.words)]; ok {
		r.kind = kind
		r.isIgnored = kind == raftdiag.NoKind
	}
}

func (r *record) addWords(f phrase) {
	r.classes |= f.classes
	r.way = cmp.Or(r.way, f.way)
	r.outcome = cmp.Or(r.outcome, f.outcome)
	r.wording = bits.RotateLeft32(r.wording, 5) ^ f.wording
}

// addLabel reads the value of a key such as type or direction, or the name of a struct. in is the object that it describes.
func (p *Reader) addLabel(k, in *key, value []byte) {
	r := &p.record
	f := p.phraseOf(value)
	number, isNumber := ascii.ParseUint(value)
	if mapped, ok := p.mapping.types[string(value)]; ok && k.Field == vocabulary.Type {
		f = phrase{TypeName: mapped}
	} else if isNumber && k.Field == vocabulary.Type && r.Naming == 0 && number <= uint64(raftdiag.MsgForgetLeader) {
		f.TypeName = vocabulary.TypeName{Type: raftdiag.MessageType(number), Naming: vocabulary.Generic}
		r.flags |= TypeIsNumber
		r.unknownType = leaf{k, value}
	}

	switch {
	case f.Naming > r.Naming:
		r.TypeName = f.TypeName
		r.typeIn = in
		r.keys[vocabulary.Type] = k
		if !isNumber {
			r.flags &^= TypeIsNumber
		}
	case f.Naming == 0 && k.Field == vocabulary.Type && r.unknownType.key == nil:
		r.unknownType = leaf{k, value}
	}

	// As the value of a direction, "in" and "out" leave no doubt.
	if k.Field == vocabulary.Way && f.classes == vocabulary.MaySend {
		f.way = vocabulary.Sends
	} else if k.Field == vocabulary.Way && f.classes == vocabulary.MayReceive {
		f.way = vocabulary.Receives
	}
	if f.way != 0 {
		r.keys[vocabulary.Way] = k
	}

	f.classes &^= vocabulary.Unlisted
	r.addWords(f)
}

// choose gives each field the value of its best key. If two equal keys disagree, the field is unknown.
func (r *record) choose(leaves []leaf) {
	var rivals [vocabulary.NumFields]*key
	for _, l := range leaves {
		f := l.key.Field
		if !l.isValid() {
			continue
		}

		lead := 1
		if r.has(f) {
			lead = l.key.rank(r.typeIn) - r.keys[f].rank(r.typeIn)
		}

		switch {
		case lead > 0:
			r.set |= 1 << f
			r.keys[f] = l.key
			r.values[f] = l.value
			rivals[f] = nil
		case lead == 0:
			r.hasTie = true
			if !bytes.Equal(l.value, r.values[f]) {
				rivals[f] = l.key
			}
		}
	}

	for f := vocabulary.From; f < vocabulary.Role; f++ { // the writer may have both a name and a number
		if rivals[f] != nil {
			r.set &^= 1 << f
			r.doubt = fmt.Sprintf("fields %q and %q differ, and either may be %q", r.keys[f].path, rivals[f].path, f)
		}
	}
}

// isValid reports whether the value can be that of its key's field.
func (l leaf) isValid() bool {
	switch f := l.key.Field; {
	case f == vocabulary.Commit && string(l.value) == beforeFirstEntry:
		return true
	case f.IsNumber():
		_, ok := parseNumber(l.value)
		return ok
	case f.IsFlag():
		_, ok := parseFlag(l.value)
		return ok
	case f == vocabulary.ID && ascii.HasAnyPrefix(l.value, vocabulary.RequestPrefixes...):
		return false
	case f.IsNode():
		return isNodeID(l.value)
	case f == vocabulary.Group: // a cloud's region differs between the members of one group
		isPlace := l.key.spelling == "region" && !l.key.isMapped && !ascii.AllDigits(ascii.String(l.value))
		return !isPlace && isNodeID(l.value)
	default:
		return (f == vocabulary.Time || f > vocabulary.Way) && !isNull(l.value)
	}
}

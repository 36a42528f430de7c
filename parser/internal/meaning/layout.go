package meaning

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// The lines of one log statement differ only in their time and their values. A layout is such a line, already scanned,
// so that the next one needs neither its envelopes stripped nor its keys looked up. TestLayoutsChangeNothing checks that.

// layouts is a trie of the literal texts between the values.
type layouts struct {
	root  part
	parts int
}

// A part is a literal text and the value that follows it, or the end of the line.
type part struct {
	literal  string
	pivot    int // an offset at which literal differs from that of the most similar sibling, or 0
	ends     ends
	isShort  bool // ends has the whole literal
	variable variable
	hits     int
	next     []*part
	layout   *layout // at the end
}

// ends are the first and the last word of a text. Most keys fit them, and are compared without a call.
type ends struct{ first, last uint64 }

const wordBytes = 8

func readEnds(s []byte) ends {
	return ends{binary.LittleEndian.Uint64(s), binary.LittleEndian.Uint64(s[len(s)-wordBytes:])}
}

type variable uint8

const (
	endOfLine variable = iota
	timeValue
	numberValue
	wordValue // one with a digit, such as the ID of a request or the name of a group
	listValue
)

type layout struct {
	shape    *shape // nil if the general path has to read such lines
	record   record.Record
	slots    []slot // of each value; 0 for the time
	envelope envelope.Kind
	writer   string
	direct   *directPlan // may be nil
}

// A value is a part of a line that has matched a variable.
type value struct {
	from, to int32
	number   uint64 // of a numberValue
}

func (x *value) in(line []byte) []byte { return line[x.from:x.to] }

const (
	maxValues   = 32
	maxBranches = 64 // a line that misses compares each, so a text with a varying part must not add more
)

var inWordValue = ascii.NewSet(ascii.Alnum + "-_")

// ReadRepeated reads a line that has the layout of an earlier one.
func (p *Reader) ReadRepeated(s []byte, it *item.Item, order int) bool {
	return p.layouts.parts > 0 && !p.IsCut && p.matchLayout(s, it, order)
}

func (p *Reader) matchLayout(s []byte, it *item.Item, order int) bool {
	l, time := p.findLayout(s)
	if l == nil || l.shape == nil {
		p.Clock.Style = 0
		return false
	}

	if l.direct != nil {
		p.buildDirectly(l.direct, s, it)
		it.Event.Time, it.Envelope = time, l.envelope
		return true
	}

	for i, slot := range l.slots {
		if slot != 0 {
			l.record.Slots[slot-1].Value = p.values[i].in(s)
		}
	}

	it.Event.Time, it.Event.Writer, it.Envelope = time, l.writer, l.envelope
	if !p.build(l.shape, &l.record, it, order) {
		*it = item.Item{Line: it.Line, Row: -1}
		p.Clock.Style = 0
		return false
	}
	return true
}

// findLayout returns the layout of a line and its time, and fills p.values. The layout is nil if there is none.
func (p *Reader) findLayout(s []byte) (_ *layout, time model.Stamp) {
	siblings, offset, n := p.layouts.root.next, 0, 0
	for i := 0; i < len(siblings); {
		at := siblings[i]
		from := offset + len(at.literal)
		isMatch := from <= len(s)
		if isMatch && at.isShort {
			isMatch = readEnds(s[offset:from]) == at.ends
		} else if isMatch {
			isMatch = at.matches(s[offset:from])
		}
		if !isMatch {
			i++
			continue
		}

		rest, width, number := s[from:], 0, uint64(0)
		switch at.variable {
		case numberValue:
			number, width = readNumber(rest)
		case timeValue:
			time, width = p.ReadTime(rest)
		case wordValue:
			width = wordLength(rest)
		case listValue:
			width = record.ListLength(rest)
		case endOfLine:
			if len(rest) == 0 {
				return at.layout, time
			}
		}
		if width == 0 {
			i++
			continue
		}

		// Frequent statements move to the front.
		at.hits++
		if i > 0 && at.hits > 2*siblings[i-1].hits {
			siblings[i-1], siblings[i] = at, siblings[i-1]
		}

		offset = from + width
		p.values[n] = value{int32(from), int32(offset), number}
		siblings, i, n = at.next, 0, n+1
	}
	return nil, model.NoStamp
}

// matches reports whether s, which is as long as the literal, equals it. Siblings share long prefixes, so one byte rules most of them out.
func (a *part) matches(s []byte) bool {
	return len(s) == 0 || s[a.pivot] == a.literal[a.pivot] && string(s) == a.literal
}

// readNumber returns the number that s begins with, and its length. That is 0 if the number is invalid in JSON or may overflow.
func readNumber(s []byte) (number uint64, n int) {
	const safeDigits = 19
	for ; n < len(s) && s[n]-'0' <= 9; n++ {
		number = 10*number + uint64(s[n]-'0')
	}
	if n > safeDigits || n > 1 && s[0] == '0' {
		return 0, 0
	}
	return number, n
}

func wordLength(s []byte) int {
	const longest = 64
	n, hasDigit := 0, false
	for ; n < min(len(s), longest) && inWordValue[s[n]]; n++ {
		hasDigit = hasDigit || ascii.IsDigit(s[n])
	}
	if !hasDigit || s[0] == '-' || ascii.IsUpper(s[0]) { // -1 is no value, and a type is capitalised
		return 0
	}
	return n
}

// Remember stores the layout of the line s, from which Read has just made it and nothing else.
func (p *Reader) Remember(s []byte, it *item.Item, order int) {
	r, shape := p.record, p.shape
	quotesValues := it.Event.Has(model.HasText) && strings.ContainsAny(it.Event.Text, ascii.Digits)
	hasCopiedValues := shape.IsDocumented && slices.ContainsFunc(r.Stated.At[v.Term:v.Success], func(i uint8) bool {
		return i != 0 && ascii.OffsetIn(s, r.Slots[i-1].Value) < 0
	})
	needsGeneralPath := r.IsCut || quotesValues || hasCopiedValues || len(shape.plans) > 1
	if needsGeneralPath || it.Guess != stamp.Exact || p.layouts.parts > record.MaxCached {
		return
	}

	at, offset := &p.layouts.root, 0
	var slots []slot
	hasTime := shape.has(v.Time)
	if t, width := p.ReadTime(s); width > 0 && t == it.Event.Time && !hasTime { // an envelope has taken it from the start
		at, offset, slots, hasTime = p.layouts.add(at, nil, timeValue), width, []slot{0}, true
	}
	if !hasTime {
		return
	}

	for i := range r.Slots {
		x := &r.Slots[i]
		from := ascii.OffsetIn(s, x.Value)
		kind := p.variableOf(slot(i+1), it)
		if kind == endOfLine || from < offset || len(slots) == maxValues || kind == listValue && !ascii.HasSuffix(s[:from], `":`) {
			continue
		}

		at = p.layouts.add(at, s[offset:from], kind)
		offset = from + len(x.Value)
		slots = append(slots, slot(i+1))
	}

	at = p.layouts.add(at, s[offset:], endOfLine)
	if at == nil {
		return
	}
	at.layout = &layout{shape: shape, record: r.Clone(), slots: slots, envelope: it.Envelope, writer: it.Event.Writer}

	// An envelope may have added what the slots lack, such as another time.
	style := p.Clock.Style
	again := item.Item{Line: it.Line, Style: it.Style}
	if !p.matchLayout(s, &again, order) || again != *it {
		at.layout.shape = nil
	} else {
		at.layout.direct = p.newDirectPlan(at.layout, it)
	}
	p.Clock.Style = style
}

// variableOf returns the way in which a slot of the current line may vary without changing its shape, or endOfLine if it must stay
// as it is.
func (p *Reader) variableOf(i slot, it *item.Item) variable {
	x := &p.record.Slots[i-1]
	f := p.reading.fieldOf(x.Key)
	if p.shape.IsDocumented {
		f = p.shape.used[i-1]
	}
	isOfEnvelope := envelope.IsOwnKey(x.Key.Name) || it.Event.Writer == string(x.Value)
	isUnused := f == v.None || f == v.Ignored
	takesNumber := f.IsNumber() || f.IsNode() || f == v.Group
	_, digits := readNumber(x.Value)

	switch {
	case p.shape.at[v.Time] == i:
		return timeValue
	case slices.Contains(p.record.Stated.Bad[:], uint8(i)):
	case isOfEnvelope, len(x.Value) == 0, x.Key.Origin == record.InHead, x.Class == record.Tag:
	case x.Class == record.List && f == v.Entries && x.Value[0] == '[':
		return listValue
	case digits == len(x.Value) && (isUnused || takesNumber):
		return numberValue
	case wordLength(x.Value) == len(x.Value) && x.Key.Origin == record.InField && (isUnused || f == v.Group && x.Key.Spelling != "region"):
		return wordValue
	}
	return endOfLine
}

// add returns the given part after from, or nil if there is no room for it. from may be nil.
func (t *layouts) add(from *part, literal []byte, f variable) *part {
	if from == nil {
		return nil
	}
	for _, next := range from.next {
		if next.variable == f && next.literal == string(literal) {
			return next
		}
	}

	const longestLiteral = 1024
	if len(from.next) == maxBranches || len(literal) > longestLiteral {
		return nil
	}
	next := &part{literal: string(literal), variable: f}
	if n := len(literal); wordBytes <= n && n <= 2*wordBytes {
		next.ends, next.isShort = readEnds(literal), true
	}
	for _, sibling := range from.next {
		next.separate(sibling)
		sibling.separate(next)
	}

	from.next = append(from.next, next)
	t.parts++
	return next
}

// separate moves the pivot to the first byte that differs from a sibling's, if that is further on.
func (a *part) separate(b *part) {
	for k := range min(len(a.literal), len(b.literal)) {
		if a.literal[k] != b.literal[k] {
			a.pivot = max(a.pivot, k)
			return
		}
	}
}

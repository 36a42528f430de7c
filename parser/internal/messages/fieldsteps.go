package messages

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"unsafe"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A step is a pair of key and value as some line spelled it, and what came of it:
//
//	, term=3          the text ", term=", and where its number goes
//	, paused=false    all of that text, and what is set
//
// Lines of one kind are spelled alike, so a line is read by the steps of the
// lines before it: text and number in turn, without looking a key up. A step
// holds what scan.CutPair and readField made of its text, which depends on that text and on
// the event's kind alone; what no step fits, they read.
type step struct {
	mask, word [4]uint64 // the text, as words
	size       uint8     // its bytes
	form       stepForm
	value      uint8          // of a word
	offset     uintptr        // of the event's field that is set
	bit        raftdiag.Field // which one it is; 0 if the kind has none
	next       *step          // what came after it first
	other      *step          // what came in its place another time
}

type stepForm uint8

const (
	wordStep   stepForm = iota
	numberStep          // a number follows
	someStep            // a number follows, and a bracket that closes
	stateStep           // a HardState follows
)

const (
	longestStep     = stepRoom - 8
	stepRoom        = ascii.SpareCapacity // what is looked at: the text and a number's begin
	maxSteps        = 1 << 10
	maxAlternatives = 12
	maxTries        = 1 << 12
)

// fits reports whether the step's text is at the start of b.
func (t *step) fits(b *[stepRoom]byte) bool {
	return (binary.LittleEndian.Uint64(b[0:])&t.mask[0]^t.word[0])|(binary.LittleEndian.Uint64(b[8:])&t.mask[1]^t.word[1]) == 0 &&
		(t.size <= 16 || (binary.LittleEndian.Uint64(b[16:])&t.mask[2]^t.word[2])|(binary.LittleEndian.Uint64(b[24:])&t.mask[3]^t.word[3]) == 0)
}

// followSteps reads the pairs of s as far as steps know them. It returns the rest and
// the place for the step that was missing.
func followSteps(s []byte, e *raftdiag.Event, at **step) ([]byte, **step) {
	all := s[:cap(s)] // texts are compared beyond the line's end, but none ends there
	i := 0
	for i < len(s) && i+stepRoom <= len(all) {
		b := (*[stepRoom]byte)(all[i:])
		t := *at
		for t != nil && !t.fits(b) {
			t = t.other
		}
		if t == nil {
			break
		}
		j, num := i+int(t.size), uint64(0)
		switch t.form {
		case numberStep, someStep:
			v, n := t.size&(2*longestStep-1), 1
			if num = uint64(b[v] - '0'); b[v+1]-'0' <= 9 {
				num, n = ascii.EightDigits(binary.LittleEndian.Uint64(b[v:]))
				if n == 8 && j < len(s) {
					num, n = ascii.ReadUint(s[j:])
				}
			}
			if j += n; b[v]-'0' > 9 || n == 0 || n > maxDigits {
				return s[i:], at
			}
			if t.form == someStep {
				if j >= len(s) || s[j] != ')' {
					return s[i:], at
				}
				j++
			}
		case stateStep:
			if j = hardStateAt(s, j, e); j == 0 {
				return s[i:], at
			}
		}
		if j > len(s) || j < len(s) && s[j] != ',' && s[j] != ' ' {
			return s[i:], at
		}
		if t.bit != 0 {
			e.Set |= t.bit
			if field := unsafe.Add(unsafe.Pointer(e), t.offset); t.form == wordStep {
				*(*uint8)(field) = t.value
			} else {
				*(*uint64)(field) = num
			}
		}
		i, at = j, &t.next
	}
	return s[i:], at
}

// maxDigits is how long a number is that steps read: none overflows.
const maxDigits = 18

// learnStep remembers the pair that s begins with, which scan.CutPair and readField read, and
// returns the place for what follows it. at is the place where it was missing.
func (p *Reader) learnStep(at **step, kind raftdiag.Kind, s, key, val []byte, n int) **step {
	w := &p.ways[kind&63]
	if w.tries++; w.tries > maxTries || p.steps == maxSteps {
		return &w.behind
	}
	t, ok := p.stepOf(kind, s, key, val, n)
	if !ok {
		return &w.behind
	}
	longer, others := at, 0 // longer texts come first: another may begin as they do
	for o := *at; o != nil; o = o.other {
		if o.word == t.word && o.mask == t.mask && o.form == t.form {
			return &o.next
		}
		if others++; o.size >= t.size {
			longer = &o.other
		}
	}
	if others == maxAlternatives {
		return &w.behind
	}
	p.steps++
	added := t
	added.other = *longer
	*longer = &added
	return &added.next
}

// ways are where the steps of a kind begin: at the start of its fields, and
// after a pair that is no step.
type ways struct {
	begin, behind *step
	tries         int // to learn one: some pairs are never steps
}

// stepOf makes a step of the pair that takes the first n bytes of s. It has none
// for a pair that sets more than one field of the event, or something else.
func (p *Reader) stepOf(kind raftdiag.Kind, s, key, val []byte, n int) (t step, ok bool) {
	sign := n - len(val) - 1
	if n < len(s) && s[n] != ',' && s[n] != ' ' || bytes.IndexByte(s, '=') != sign {
		return t, false // another = may come before it in another line
	}
	size, probe := sign+1, val
	switch {
	case string(key) == "hard_state" && ascii.HasPrefix(val, "Some(HardState { "):
		t.form = stateStep
		return t, t.setText(s[:size+len("Some(")])
	case isNumber(val):
		t.form, probe = numberStep, someNumber
	case ascii.HasPrefix(val, "Some(") && ascii.HasSuffix(val, ")") && isNumber(val[len("Some("):len(val)-1]):
		t.form, probe = someStep, someNumber
		size += len("Some(")
	}
	e, ok := p.eventWithField(kind, key, probe)
	if ok && t.form == numberStep && events.FieldPlace(e.Set).Narrow { // a number that is a word
		t.form, size = wordStep, n
		e, ok = p.eventWithField(kind, key, val)
	} else if t.form == wordStep {
		size = n
		ok = ok && isIdentifier(val) && (e.Set != 0 || scan.IsPlaceholder(val))
	}
	place := events.FieldPlace(e.Set)
	if !ok || bits.OnesCount64(uint64(e.Set)) > 1 || e.Set != 0 && (!place.Known || place.Narrow != (t.form == wordStep)) {
		return t, false
	}
	t.bit, t.offset = e.Set, place.Offset
	if place.Narrow {
		t.value = *(*uint8)(unsafe.Add(unsafe.Pointer(&e), place.Offset))
	}
	return t, t.setText(s[:size])
}

// someNumber stands for all numbers: a field that takes one takes each.
var someNumber = []byte("1")

// eventWithField is an event with the one field, and false if the field is none of the
// event's own.
func (p *Reader) eventWithField(kind raftdiag.Kind, key, val []byte) (e raftdiag.Event, ok bool) {
	var x lineExtras
	e.Kind = kind
	ok = p.readField(key, val, &e, &x)
	return e, ok && len(x.topic)+len(x.partition)+len(x.group)+len(x.text) == 0 && x.node == 0
}

// setText sets the step's text, and reports false if it is too long.
func (t *step) setText(text []byte) bool {
	if len(text) > longestStep {
		return false
	}
	var word, mask [longestStep]byte
	for i := range copy(word[:], text) {
		mask[i] = 0xff
	}
	for i := range t.word {
		t.word[i], t.mask[i] = binary.LittleEndian.Uint64(word[8*i:]), binary.LittleEndian.Uint64(mask[8*i:])
	}
	t.size = uint8(len(text))
	return true
}

func isNumber(s []byte) bool {
	_, ok := ascii.ParseUint(s)
	return ok
}

func isIdentifier(s []byte) bool {
	for _, c := range s {
		if !ascii.InIdentifier[c] {
			return false
		}
	}
	return len(s) > 0
}

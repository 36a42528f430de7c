package messages

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A step caches the result of parsing one key=value pair:
//
//	, term=3          the text ", term=", and where its number goes
//	, paused=false    all of that text, and what is set
//
// Lines of one kind share a layout, so a line can be parsed by replaying the steps of earlier lines, without key lookups.
// This is safe because the result of scan.CutPair and readField depends only on the text and the event's kind. Pairs that
// match no step fall back to those functions.
type step struct {
	mask, word [4]uint64 // the text as machine words
	size       uint8     // length of the text
	form       stepForm
	value      uint8       // the value that a wordStep stores
	offset     uintptr     // of the event's field that is set
	bit        model.Field // the field's bit; 0 if the kind does not have the field
	next       *step       // first successor
	other      *step       // next alternative to this step
}

type stepForm uint8

const (
	wordStep   stepForm = iota
	numberStep          // a number follows
	someStep            // a number and the closing bracket of Some( follow
	stateStep           // a HardState follows
)

const (
	longestStep     = stepRoom - 8
	stepRoom        = ascii.SpareCapacity // bytes loaded at a time: the text and the first digits
	maxSteps        = 1 << 10
	maxAlternatives = 12
	maxTries        = 1 << 12
)

// fits reports whether the step's text is at the start of b.
func (t *step) fits(b *[stepRoom]byte) bool {
	return (binary.LittleEndian.Uint64(b[0:])&t.mask[0]^t.word[0])|(binary.LittleEndian.Uint64(b[8:])&t.mask[1]^t.word[1]) == 0 &&
		(t.size <= 16 || (binary.LittleEndian.Uint64(b[16:])&t.mask[2]^t.word[2])|(binary.LittleEndian.Uint64(b[24:])&t.mask[3]^t.word[3]) == 0)
}

// followSteps reads the pairs of s while they match cached steps. It returns the rest of s, and the link at which to insert
// the missing step.
func followSteps(s []byte, e *model.Event, at **step) ([]byte, **step) {
	all := s[:cap(s)] // comparisons may read past the line; endsValue rejects such matches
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
			num = uint64(b[v] - '0')
			if b[v+1]-'0' <= 9 {
				num, n = ascii.EightDigits(binary.LittleEndian.Uint64(b[v:]))
				if n == 8 && j < len(s) {
					num, n = ascii.ReadUint(s[j:])
				}
			}

			j += n
			if b[v]-'0' > 9 || n == 0 || n > maxDigits {
				return s[i:], at
			}

			if t.form == someStep {
				if j >= len(s) || s[j] != ')' {
					return s[i:], at
				}
				j++
			}
		case stateStep:
			j = hardStateAt(s, j, e)
			if j == 0 {
				return s[i:], at
			}
		}

		if !endsValue(s, j) {
			return s[i:], at
		}

		if t.bit != 0 {
			e.Set |= t.bit
			field := unsafe.Add(unsafe.Pointer(e), t.offset)
			if t.form == wordStep {
				*(*uint8)(field) = t.value
			} else {
				*(*uint64)(field) = num
			}
		}
		i, at = j, &t.next
	}
	return s[i:], at
}

// maxDigits limits the numbers that steps read, so that they cannot overflow.
const maxDigits = 18

// learnStep caches the first pair of s, which the slow path has just parsed, in the list at. It returns the link for the
// next step.
func (p *Reader) learnStep(at **step, kind model.Kind, s, key, val []byte, n int) **step {
	w := &p.stepRoots[kind&63]
	w.tries++
	if w.tries > maxTries || p.steps == maxSteps {
		return &w.resume
	}

	t, ok := p.stepOf(kind, s, key, val, n)
	if !ok {
		return &w.resume
	}

	longer, others := at, 0 // longer texts come first, since a shorter one may be their prefix
	for o := *at; o != nil; o = o.other {
		if o.word == t.word && o.mask == t.mask && o.form == t.form {
			return &o.next
		}
		others++
		if o.size >= t.size {
			longer = &o.other
		}
	}

	if others == maxAlternatives {
		return &w.resume
	}

	p.steps++
	added := t
	added.other = *longer
	*longer = &added
	return &added.next
}

// stepRoots are the entry points into the steps of one kind: at the first field, and after a pair that cannot be cached.
type stepRoots struct {
	begin, resume *step
	tries         int // attempts to learn a step; limited, since some pairs can never be cached
}

// stepOf builds a step for the pair s[:n]. It reports false if the pair sets several fields, or anything outside the event.
func (p *Reader) stepOf(kind model.Kind, s, key, val []byte, n int) (t step, ok bool) {
	sign := n - len(val) - 1
	if !endsValue(s, n) || bytes.IndexByte(s, '=') != sign {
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
	if ok && t.form == numberStep && events.FieldLayout(e.Set).Narrow { // an enum written as a number
		t.form, size = wordStep, n
		e, ok = p.eventWithField(kind, key, val)
	} else if t.form == wordStep {
		size = n
		isRecognised := e.Set != 0 || scan.IsPlaceholder(val)
		ok = ok && isIdentifier(val) && isRecognised
	}

	field := events.FieldLayout(e.Set)
	isStorable := e.Set == 0 || field.Known && field.Narrow == (t.form == wordStep)
	if !ok || bits.OnesCount64(uint64(e.Set)) > 1 || !isStorable {
		return t, false
	}

	t.bit, t.offset = e.Set, field.Offset
	if field.Narrow {
		t.value = *(*uint8)(unsafe.Add(unsafe.Pointer(&e), field.Offset))
	}
	return t, t.setText(s[:size])
}

// someNumber is the probe for numeric fields: a field that accepts one number accepts all.
var someNumber = []byte("1")

// eventWithField parses one pair into an empty event. It reports false if the value is invalid or belongs in lineExtras.
func (p *Reader) eventWithField(kind model.Kind, key, val []byte) (e model.Event, ok bool) {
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
	return len(s) > 0 && ascii.InIdentifier.Span(s, len(s)) == len(s)
}

package events

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"math/bits"
	"time"
	"unicode/utf8"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// decodeEvent reads one line of raftdiag's own events into e, as
// model.Event.UnmarshalJSON does, some twenty times faster and without
// allocation. ok is false, and err nil, if the line is not an event: no JSON
// object, or one without a known kind. A line that is broken although it names
// a known kind, or whose fields cannot be read, gives an error.
//
// Unless ok is true, what e holds is unspecified.
//
// It makes one pass over the line. Anything unusual (an escape in a key, a duplicate key, an odd time, a broken line) falls
// back to UnmarshalJSON, so the fast path handles only plain forms and the two never disagree.
func (p *Reader) decodeEvent(line []byte, e *model.Event) (ok bool, err error) {
	*e = model.Event{}
	switch p.decodePlain(line, e) {
	case plainEvent:
		return true, nil
	case notEvent:
		return false, nil
	}
	return decodeAny(line, e)
}

// decodeAny is decodeEvent for the lines that decodePlain leaves.
func decodeAny(line []byte, e *model.Event) (bool, error) {
	if !mentionsKind(line) {
		return false, nil
	}

	err := e.UnmarshalJSON(line)
	var syntax *json.SyntaxError
	switch {
	case err == nil:
		return true, nil
	case errors.Is(err, model.ErrNoKind):
		return false, nil
	case errors.As(err, &syntax) && !namesKind(line):
		return false, nil
	}
	return false, err
}

// mentionsKind reports whether the key "kind" can occur in the line, spelled
// plainly or with escapes.
func mentionsKind(b []byte) bool {
	return scan.Mentions(b, `"kind"`) || bytes.IndexByte(b, '\\') >= 0 && bytes.Contains(b, []byte(`\u00`))
}

// namesKind reports whether a malformed line was meant to be an event: it opens an object, and "kind" is followed by a known
// name, or by a prefix of one at the end of the line.
func namesKind(b []byte) bool {
	if i := scan.SkipBlanks(b, 0); i == len(b) || b[i] != '{' {
		return false
	}

	for {
		_, rest, found := bytes.Cut(b, []byte(`"kind"`))
		if !found {
			return false
		}

		b = rest
		i := scan.SkipBlanks(b, 0)
		if i == len(b) {
			return true
		}
		if b[i] != ':' {
			continue
		}

		i = scan.SkipBlanks(b, i+1)
		if i == len(b) {
			return true
		}
		if b[i] != '"' {
			continue
		}

		name, _, closed := bytes.Cut(b[i+1:], []byte(`"`))
		if _, ok := model.KindByName(string(name)); ok {
			return true
		}
		if closed {
			continue
		}

		for _, k := range model.Kinds() {
			if bytes.HasPrefix([]byte(k.Name), name) {
				return true
			}
		}
	}
}

// A decodeResult is the outcome of decodePlain.
type decodeResult uint8

const (
	unusual    decodeResult = iota // fall back to UnmarshalJSON
	plainEvent                     // the event is read
	notEvent                       // a JSON object without a known kind, or no object
)

func (p *Reader) decodePlain(b []byte, e *model.Event) decodeResult {
	i := scan.SkipBlanks(b, 0)
	if i == len(b) || b[i] != '{' {
		return notEvent
	}

	i = scan.SkipBlanks(b, i+1)
	if i < len(b) && b[i] == '}' {
		return notEvent
	}

	s, null := &p.firstKey, model.Field(0)
	hasZeroID := false
	p.sites.members = p.sites.members[:0]
	for {
		// The key and its colon.
		at := s
		for s = at.next; s != nil && !s.matches(b, i); s = s.other {
		}
		if s == nil {
			if at.kind == model.NoKind && !mentionsKind(b[min(i, len(b)):]) {
				return notEvent
			}
			s = p.learnKey(at, b, i)
			if s == nil {
				return unusual
			}
		}
		i += len(s.text)
		if i < len(b) && b[i] <= ' ' {
			i = scan.SkipBlanks(b, i)
		}
		if i >= len(b) {
			return unusual
		}

		// The kind determines which keys are relevant.
		if s.how == dependsOnKind {
			kind, ok := kindAhead(b, i)
			s = p.stepForKind(s, kind)
			if !ok || s == nil {
				return unusual
			}
			e.Kind = kind
		}
		c, how := b[i], s.how
		if c == 'n' && how != asKind {
			how, null = skipped, null|s.bit
		}

		// The value.
		switch how {
		case skipped:
			if c == '"' {
				if end := scan.PlainEnd(b, i+1); end < len(b) && b[end] == '"' {
					i = end + 1
					break
				}
			}
			i = scan.SkipValue(b, i, 0)
			if i < 0 {
				return unusual
			}

		case asNumber:
			if c-'0' <= 9 && i+1 < len(b) && b[i+1] == ',' { // most have one digit
				*(*uint64)(unsafe.Add(unsafe.Pointer(e), s.at)) = uint64(c - '0')
				i++
				break
			}
			n, next := digits(b, i)
			if next < 0 {
				return unusual
			}
			*(*uint64)(unsafe.Add(unsafe.Pointer(e), s.at)) = n
			i = next

		case asID:
			if c == '"' && ascii.At(b, i+2) == '"' && b[i+1]-'1' < 9 {
				*(*uint64)(unsafe.Add(unsafe.Pointer(e), s.at)) = uint64(b[i+1] - '0')
				i += 3
				break
			}

			quoted := 0
			if c == '"' {
				quoted = 1
			}

			n, next := digits(b, i+quoted)
			if next < 0 {
				return unusual
			}

			if quoted == 1 {
				if next >= len(b) || b[next] != '"' {
					return unusual
				}
				next++
			}

			if n == 0 {
				hasZeroID = true
				if s.bit == seenNode {
					n = uint64(model.NodeZero)
				}
			}

			*(*uint64)(unsafe.Add(unsafe.Pointer(e), s.at)) = n
			i = next

		case asCounter:
			n, next := digits(b, i)
			if next < 0 {
				i = scan.SkipValue(b, i, 0)
				if i < 0 || ascii.IsDigit(c) {
					return unusual
				}
				break
			}
			*(*uint64)(unsafe.Add(unsafe.Pointer(e), s.at)) = n
			i = next

		case asSite:
			next := scan.SkipValue(b, i, 0)
			if next < 0 {
				return unusual
			}
			p.sites.add(s.text, b[i:next])
			i = next

		case asCall:
			next := p.calls.skip(b, i)
			if next < 0 || c != '{' || e.Kind != model.Called {
				return unusual
			}
			e.Trace.Call = p.calls.clone(b[i:next])
			i = next

		case asTracer: // once for each start of a node
			return unusual

		case asFlag:
			*(*bool)(unsafe.Add(unsafe.Pointer(e), s.at)) = c == 't'
			i = scan.SkipLiteral(b, i)
			if i < 0 {
				return unusual
			}

		case asLine:
			if c-'0' > 9 {
				i = scan.SkipValue(b, i, 0)
				if i < 0 || c == '-' {
					return unusual
				}
				break
			}
			n, next := digits(b, i)
			if next < 0 || n>>63 != 0 {
				return unusual
			}
			e.Pos.Line = int64(n)
			i = next

		case asDuration:
			minus := 0
			if c == '-' {
				minus = 1
			}
			n, next := digits(b, i+minus)
			if next < 0 || n>>63 != 0 {
				return unusual
			}
			e.Duration = time.Duration(n)
			if minus == 1 {
				e.Duration = -e.Duration
			}
			i = next

		case asTime:
			t, next := p.jsonClock.Read(b, i)
			if next < 0 {
				return unusual
			}
			e.Time = t
			if t == model.NoStamp {
				return unusual
			}
			i = next

		case asConfig:
			config, next := plainConfig(b, i)
			if next < 0 {
				return unusual
			}
			e.Config = config
			i = next

		default: // a string
			if c != '"' {
				if how != asSource {
					return unusual // a number for a type, or an error
				}
				i = scan.SkipValue(b, i, 0)
				if i < 0 {
					return unusual
				}
				break
			}

			start := i + 1
			i = scan.PlainEnd(b, start)
			if i >= len(b) {
				return unusual
			}

			if b[i] != '"' {
				// Escapes and non-ASCII characters are common in text fields.
				text, next := p.readEscaped(b, start-1)
				if next < 0 {
					return unusual
				}

				i = next
				switch how {
				case asText:
					e.Text = text
				case asGroup:
					e.Group = text
				case asWriter:
					e.Writer = text
				case asSource:
					e.Pos.Source = text
				default:
					return unusual
				}
				break
			}

			word, ok := b[start:i], true
			i++
			switch how {
			case asKind:
				kind, known := kindNamed(word)
				if !known {
					if mentionsKind(b[i:]) {
						return unusual
					}
					return notEvent
				}

				if kind == model.SymptomSeen || kind == model.StatusSeen {
					return unusual
				}

				e.Kind = kind
				s = p.stepForKind(s, kind)
				if s == nil {
					return unusual
				}
			case asType:
				e.Type, ok = model.MessageTypeByName(string(word))
			case asGroup:
				// Consecutive lines usually share a group.
				if string(word) != p.lastGroup {
					p.lastGroup = p.Names.String(word)
				}
				e.Group = p.lastGroup
			case asWriter:
				e.Writer = p.Names.String(word)
			case asSource:
				e.Pos.Source = p.Names.String(word)
			case asText:
				e.Text = p.Names.String(word)
			case asHash:
				e.Trace.Hash = parseHash(word)
			case asRole:
				e.Role, ok = model.RoleByName(string(word))
			case asOldRole:
				e.OldRole, ok = model.RoleByName(string(word))
			case asState:
				e.Progress.State, ok = model.ProgressStateByName(string(word))
			case asEntryType:
				e.EntryType, ok = model.EntryTypeByName(string(word))
			}

			if !ok {
				return unusual
			}
		}

		// What follows the value.
		if i < len(b) && b[i] <= ' ' {
			i = scan.SkipBlanks(b, i)
		}
		if i >= len(b) {
			return unusual
		}
		if b[i] == ',' {
			i++
			if i < len(b) && b[i] <= ' ' {
				i = scan.SkipBlanks(b, i)
			}
			continue
		}
		if b[i] != '}' || scan.SkipBlanks(b, i+1) != len(b) {
			return unusual
		}
		if s.seen&seenKind == 0 {
			return notEvent
		}
		e.Set = s.seen &^ (null | seenAlways)
		if hasZeroID {
			e.ResolveNodeZero()
		}
		if s.seen&seenAt != 0 {
			e.Trace.Site = p.sites.location()
		}
		return plainEvent
	}
}

// plainConfig reads the configuration at i, spelled without white space, and
// gives the index after it, or -1 for any other spelling.
func plainConfig(b []byte, i int) (*model.Config, int) {
	if i >= len(b) || b[i] != '{' {
		return nil, -1
	}

	c := &model.Config{}
	for {
		var list *[]model.NodeID
		for _, k := range [...]struct {
			key string
			to  *[]model.NodeID
		}{{`"voters":[`, &c.Voters}, {`"voters_outgoing":[`, &c.VotersOutgoing}, {`"learners":[`, &c.Learners},
			{`"learners_next":[`, &c.LearnersNext}} {
			if ascii.HasPrefix(b[i+1:], k.key) && *k.to == nil {
				list, i = k.to, i+1+len(k.key)
				break
			}
		}

		if list == nil {
			return nil, -1
		}

		for {
			quoted := 0
			if i < len(b) && b[i] == '"' {
				quoted = 1
			}

			n, next := digits(b, i+quoted)
			isID := next >= 0 && n != 0 && next+quoted < len(b)
			if !isID || quoted == 1 && b[next] != '"' {
				return nil, -1
			}
			if *list == nil {
				*list = make([]model.NodeID, 0, 4)
			}

			*list = append(*list, model.NodeID(n))
			i = next + quoted
			if b[i] == ']' {
				break
			}
			if b[i] != ',' {
				return nil, -1
			}
			i++
		}

		i++
		if i >= len(b) || b[i] != ',' && b[i] != '}' {
			return nil, -1
		}
		if b[i] == '}' {
			return c, i + 1
		}
	}
}

// kindAhead finds the kind in the rest of the object, from the value at i on.
func kindAhead(b []byte, i int) (model.Kind, bool) {
	for {
		i = scan.SkipValue(b, i, 0)
		if i < 0 {
			return 0, false
		}

		i = scan.SkipBlanks(b, i)
		if i >= len(b) || b[i] != ',' {
			return 0, false
		}

		i = scan.SkipBlanks(b, i+1)
		start := i
		i = scan.SkipString(b, i)
		if i < 0 {
			return 0, false
		}

		key := b[start:i]
		i = scan.SkipBlanks(b, i)
		if i >= len(b) || b[i] != ':' {
			return 0, false
		}

		i = scan.SkipBlanks(b, i+1)
		if i >= len(b) {
			return 0, false
		}

		if string(key) == `"kind"` {
			end := scan.SkipString(b, i)
			if end < 0 {
				return 0, false
			}
			return kindNamed(b[i+1 : end-1])
		}
	}
}

// kindNamed is model.KindByName with the frequent kinds first.
func kindNamed(b []byte) (model.Kind, bool) {
	switch string(b) {
	case "call":
		return model.Called, true
	case "sent":
		return model.Sent, true
	case "received":
		return model.Received, true
	case "handed_over":
		return model.HandedOver, true
	case "progress":
		return model.ProgressRow, true
	case "log":
		return model.LogRow, true
	case "ready":
		return model.Ready, true
	case "state":
		return model.State, true
	case "appended":
		return model.Appended, true
	case "hardstate":
		return model.HardStateSaved, true
	case "proposing":
		return model.Proposing, true
	case "proposed":
		return model.Proposed, true
	case "committed":
		return model.Committed, true
	case "entry":
		return model.EntryCommitted, true
	case "applied":
		return model.Applied, true
	}
	return model.KindByName(string(b))
}

// digits reads an unsigned integer of at most 19 digits at i. next is the index after it, or -1 if there is no such integer.
func digits(b []byte, i int) (n uint64, next int) {
	if len(b)-i < 8 {
		return manyDigits(b, i)
	}

	const ones, tops = 0x0101010101010101, 0x8080808080808080
	x := binary.LittleEndian.Uint64(b[i:]) ^ '0'*ones // each digit becomes its value
	ends := (x + 0x76*ones | x) & tops                // marks the non-digits
	w := bits.TrailingZeros64(ends) / 8
	switch following := x >> (8 * w & 63) & 0xff; {
	case ends == 0, w == 0, w > 1 && x&0xff == 0, following == '.'^'0', following|0x20 == 'e'^'0':
		return manyDigits(b, i)
	}

	x <<= (64 - 8*w) & 63 // leading zeros
	x = x * 2561 >> 8 & 0x00ff00ff00ff00ff
	x = x * 6553601 >> 16 & 0x0000ffff0000ffff
	return x * 42949672960001 >> 32, i + w
}

func manyDigits(b []byte, i int) (n uint64, next int) {
	start := i
	for i < len(b) && ascii.IsDigit(b[i]) {
		n = n*10 + uint64(b[i]-'0')
		i++
	}

	switch {
	case i == start, i-start > 19, b[start] == '0' && i-start > 1:
		return 0, -1
	case i < len(b) && (b[i] == '.' || b[i]|0x20 == 'e'):
		return 0, -1
	}
	return n, i
}

// readEscaped reads the JSON string at i, which holds escapes or bytes beyond
// ASCII, and gives the index after it, or -1.
func (p *Reader) readEscaped(b []byte, i int) (string, int) {
	end := scan.SkipString(b, i)
	if end < 0 {
		return "", -1
	}

	raw := b[i+1 : end-1]
	if utf8.Valid(raw) {
		text := p.text[:0]
		for len(raw) > 0 {
			n := scan.PlainEnd(raw, 0)
			for n < len(raw) && raw[n] >= utf8.RuneSelf {
				n = scan.PlainEnd(raw, n+1)
			}

			text, raw = append(text, raw[:n]...), raw[n:]
			if len(raw) == 0 {
				break
			}
			if raw[1] != 'u' {
				text, raw = append(text, scan.Escaped[raw[1]]), raw[2:]
				continue
			}

			r, _ := scan.Hex4(raw, 2)
			if 0xd800 <= r && r < 0xe000 { // a UTF-16 surrogate
				text = nil
				break
			}
			text, raw = utf8.AppendRune(text, r), raw[6:]
		}

		if text != nil {
			p.text = text
			return p.Names.String(text), end
		}
	}

	var s string
	if json.Unmarshal(b[i:end], &s) != nil {
		return "", -1
	}
	return s, end
}

package fields

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

func isNull(v []byte) bool {
	switch string(v) {
	case "", "null", "nil", "<nil>", "None", "none", "undefined", "-1":
		return true
	}
	return false
}

// beforeFirstEntry is the commit index of a log that starts at 0, until an entry commits. It is read as an inferred 0, which says
// the same.
const beforeFirstEntry = "-1"

func parseNumber(v []byte) (uint64, bool) {
	if digits, isHex := bytes.CutPrefix(v, []byte("0x")); isHex {
		return ParseHex(digits)
	}
	return ascii.ParseUint(v)
}

// ParseHex reads a whole hexadecimal number in either case.
func ParseHex(v []byte) (uint64, bool) {
	var room [16]byte
	if len(v) == 0 || len(v) > len(room) {
		return 0, false
	}
	n, width := ascii.ReadHex(ascii.AppendLower(room[:0], v))
	return n, width == len(v)
}

func parseFlag(v []byte) (yes, ok bool) {
	switch string(v) {
	case "true", "True", "TRUE", "yes":
		return true, true
	case "false", "False", "FALSE", "no":
		return false, true
	}
	n, ok := ascii.ParseUint(v)
	return n != 0, ok
}

// setNumber copies the first of the given fields that the record has, and reports whether there was one.
func setNumber[T ~uint64](r *record, e *raftdiag.Event, to *T, bit raftdiag.Field, fields ...vocabulary.Field) bool {
	for _, f := range fields {
		if r.has(f) {
			value := r.use(f)
			if string(value) == beforeFirstEntry {
				*to = 0
				e.Set |= bit | raftdiag.InferredCommit
				return true
			}

			n, _ := parseNumber(value)
			*to = T(n)
			e.Set |= bit
			return true
		}
	}
	return false
}

func setFlag(r *record, e *raftdiag.Event, to *bool, bit raftdiag.Field, f vocabulary.Field) bool {
	if r.has(f) {
		*to, _ = parseFlag(r.use(f))
		e.Set |= bit
	}
	return r.has(f)
}

// setNode is setNumber for the ID of a node.
func (p *Reader) setNode(r *record, e *raftdiag.Event, to *raftdiag.NodeID, bit raftdiag.Field, fields ...vocabulary.Field) bool {
	for _, f := range fields {
		if r.has(f) {
			*to = p.parseNode(r.use(f), e)
			e.Set |= bit
			return true
		}
	}
	return false
}

var inNodeID = ascii.NewSet(ascii.Alnum + "-_.:/@[]#")

// isNodeID reports whether v can identify a node. Loggers use the keys source and target for a file and a module.
func isNodeID(v []byte) bool {
	const longest = 128
	if isNull(v) || inNodeID.Span(v, longest) < len(v) {
		return false
	}

	s := ascii.String(v)
	isModule := strings.Contains(s, "::") && v[0] != '['
	return !isModule && !strings.Contains(s, ".go:") && s != "true" && s != "false"
}

// parseNode returns the ID for 2, 0x2, node-2 or 8e9e05c52164694d. Any other name is hashed, and noted in e.
func (p *Reader) parseNode(v []byte, e *raftdiag.Event) raftdiag.NodeID {
	if len(p.mapping.nodes) > 0 {
		if alias, ok := p.mapping.nodes[string(v)]; ok {
			v = ascii.Bytes(alias)
		}
	}

	if n, ok := parseNumber(v); ok {
		return freeform.NodeID(n)
	}
	if n, ok := parseNumberedNode(v); ok {
		return freeform.NodeID(n)
	}

	// A shorter word, such as "a", may be a name. The rest of the log decides that.
	const shortestRandomID = 14
	if n, ok := ParseHex(v); ok && len(v) >= shortestRandomID {
		return raftdiag.NodeID(n)
	}

	p.noteName(v, e)
	return raftdiag.HashName(ascii.String(v))
}

// parseNumberedNode reads n2 or node-2, but not east-2, which may have a peer west-2.
func parseNumberedNode(v []byte) (uint64, bool) {
	var room [16]byte
	noun := bytes.TrimRight(v, ascii.Digits)
	if vocabulary.Words[string(vocabulary.AppendSpelling(room[:0], noun))]&vocabulary.Node == 0 || ascii.HasSuffix(noun, ":") {
		return 0, false
	}
	return ascii.ParseUint(v[len(noun):])
}

// noteName adds a name to those of an event. Events with the same names share one list.
func (p *Reader) noteName(name []byte, e *raftdiag.Event) {
	var before []string
	if e.Trace.Names != nil {
		before = *e.Trace.Names
	}
	if slices.Contains(before, ascii.String(name)) {
		return
	}

	p.scratch = p.scratch[:0]
	for _, s := range before {
		p.scratch = append(append(p.scratch, s...), ' ')
	}
	p.scratch = append(p.scratch, name...)

	e.Trace.Names = p.names[string(p.scratch)]
	if e.Trace.Names == nil {
		if p.names == nil || len(p.names) > maxCached {
			p.names = map[string]*[]string{}
		}
		e.Trace.Names = new(append(slices.Clone(before), string(name)))
		p.names[string(p.scratch)] = e.Trace.Names
	}
}

var inUnixTime = ascii.NewSet(ascii.Digits + ".")

// readTime reads the date or the Unix time at the start of s, and returns its length, or 0.
func (p *Reader) readTime(s []byte) (raftdiag.Stamp, int) {
	const digitsOfSeconds = 10
	n := inUnixTime.Span(s, 32)
	if n < digitsOfSeconds {
		return p.Clock.Read(s)
	}

	if t, ok := stamp.ParseUnixSeconds(ascii.String(s[:n])); ok {
		return t, n
	}
	if count, ok := ascii.ParseUint(s[:n]); ok {
		return stamp.FromUnix(count), n
	}
	return raftdiag.NoStamp, 0
}

// setTime gives an item the time in a field that no envelope has read, which may lack the date.
func (p *Reader) setTime(it *item.Item, v []byte) {
	if t, n := p.readTime(v); n > 0 {
		it.Event.Time = t
	} else if since, n := stamp.ReadTimeOfDay(v); n > 0 {
		it.Event.Time = p.Clock.FromTimeOfDay(since)
		it.Guess = stamp.DayGuessed
	}
}

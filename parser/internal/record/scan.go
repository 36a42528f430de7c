package record

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// These limits bound the work on a line that is not a log record.
const (
	maxDepth = 12
	maxSlots = 120
)

// MaxCached limits each cache of keys, texts or shapes, since those may contain IDs.
const MaxCached = 1 << 12

// A Scanner scans one line at a time. It is not safe for concurrent use. Its caches never change the result for a line.
type Scanner struct {
	record Record

	mapped            map[string]vocabulary.Field // by the user
	root, prose, head *Key
	keys              int // below those three
	phrases           map[string]vocabulary.Phrase
	name              []byte

	// These are about the current line.
	bracketsValues bool // a single value has been in brackets, as in "term: [2]"
	isInDump       bool // the fields of a struct in a text are being read, whose values without keys are data and no words
}

// NewScanner returns a scanner that knows the user's meanings of some keys. mapped may be nil.
func NewScanner(mapped map[string]vocabulary.Field) *Scanner { return &Scanner{mapped: mapped} }

// Scan returns the record of a line without its envelopes, which is valid until the next call. header is the text that they
// have taken from its start, and may be nil.
func (s *Scanner) Scan(rec *envelope.Record, header []byte) *Record {
	if s.root == nil || s.keys > MaxCached {
		s.root = &Key{Inside: vocabulary.OfRecord}
		s.prose = &Key{Inside: vocabulary.OfUnknown, Origin: InProse}
		s.head = &Key{Inside: vocabulary.OfContext, Origin: InHead}
		s.keys = 0
	}

	s.bracketsValues = false
	r := &s.record
	*r = Record{Words: r.Words[:0], Slots: r.Slots[:0], Text: rec.Msg, IsCut: rec.IsCut, HasFields: rec.Body != nil || len(rec.Fields) > 0}
	if len(rec.Self) > 0 {
		s.add(s.child(s.head, []byte("@node")), rec.Self)
	}

	if rec.Body != nil {
		s.scanText(rec.Body, 0)
	} else {
		s.scanHeader(header)
		s.scanText(withoutPythonLogger(header, rec.Msg), 0)
		for _, f := range rec.Fields {
			s.addString(s.child(s.root, f.Key), f.Value, 0)
		}
	}

	r.Words = bytes.TrimSuffix(r.Words, []byte(" "))
	if rec.Envelope == envelope.JSON {
		s.dropModule()
	}
	return r
}

// Phrase returns the meaning of a text.
func (s *Scanner) Phrase(text []byte) vocabulary.Phrase {
	f, ok := s.phrases[string(text)]
	if !ok {
		if s.phrases == nil || len(s.phrases) > MaxCached {
			s.phrases = map[string]vocabulary.Phrase{}
		}
		f = vocabulary.Parse(text)
		s.phrases[string(text[:min(len(text), longestKeptValue)])] = f
	}
	return f
}

// dropModule removes the key target of Rust's tracing, which is the module and not the receiver.
func (s *Scanner) dropModule() {
	isTarget := func(x Slot) bool { return x.Key.Path == "target" && !x.Key.IsMapped }
	isOfTracing := func(x Slot) bool {
		isOtherPeer := !isTarget(x) && (x.Key.Field == vocabulary.To || x.Key.Field == vocabulary.Peer)
		return isOtherPeer || ascii.HasAnyPrefix(ascii.Bytes(x.Key.Path), "fields.", "span.")
	}
	if r := &s.record; slices.ContainsFunc(r.Slots, isTarget) && slices.ContainsFunc(r.Slots, isOfTracing) {
		r.Slots = slices.DeleteFunc(r.Slots, isTarget)
	}
}

// add adds a plain value. A number's type may print it behind a letter, as in term=T2.
func (s *Scanner) add(k *Key, value []byte) {
	class := ClassOf(value)
	if class == Name && k.Field.IsNumber() && len(value) > 1 && ClassOf(value[1:]) == Number {
		value, class = value[1:], Number
	}
	s.addAs(k, value, class)
}

func (s *Scanner) addAs(k *Key, value []byte, c Class) {
	if len(s.record.Slots) < maxSlots {
		s.record.Slots = append(s.record.Slots, Slot{k, value, c})
	}
}

// scanObject reads the inside of an object that is the value of k.
func (s *Scanner) scanObject(text []byte, k *Key, depth int) {
	if depth > maxDepth || s.scanPositional(text, k, depth) {
		return
	}

	for len(text) > 0 && len(s.record.Slots) < maxSlots {
		if endsValue[text[0]] || text[0] == '|' || text[0] == '#' { // #entries is their number
			text = text[1:]
			continue
		}

		name, separator, rest := cutKey(text)
		switch {
		case separator == 0 || isAddress(name, separator, rest): // Some(2), or an element of a list
			text = s.scanValue(text, k, depth+1)
		case isEmptyGoField(text[:len(text)-len(rest)], rest):
			text = rest
		default:
			text = s.scanValue(rest, s.child(k, name), depth+1)
		}
	}
}

// isAddress reports whether what looks like a key and its value is a host and its port, a URL or a place in a source file.
func isAddress(name []byte, separator byte, rest []byte) bool {
	if separator != ':' || cap(name)-cap(rest) != len(name)+1 { // a quote or a blank is in between
		return false
	}
	_, digits := ascii.ReadUint(rest)
	isHost := bytes.IndexByte(name, '.') > 0 || digits >= 4 && (hasDigit(name) || string(name) == "localhost")
	return ascii.HasPrefix(rest, "//") || digits > 0 && isHost
}

// isEmptyGoField reports whether a key is followed by the next one, as %+v prints an empty string: {Leader: Term:2}.
func isEmptyGoField(key, rest []byte) bool {
	if !ascii.HasSuffix(key, ": ") || !ascii.IsUpper(key[0]) || !ascii.IsUpper(ascii.At(rest, 0)) {
		return false
	}
	_, separator, _ := cutKey(rest)
	return separator == ':'
}

// scanValue reads the value of k at the start of text, and returns the rest.
func (s *Scanner) scanValue(text []byte, k *Key, depth int) []byte {
	name, text := cutTypeName(text)
	switch c := ascii.At(text, 0); {
	case isQuote(c):
		value, rest := cutQuoted(text)
		if rest == nil && s.record.IsCut { // what remains of a printed struct
			value = text[1:]
		}
		s.addString(k, value, depth)
		return rest

	case ascii.IsOpenBracket(c), c == '<' && !ascii.HasAnyPrefix(text, "<nil>", "<-"):
		inside, rest, isClosed := cutGroup(text)
		s.record.IsCut = s.record.IsCut || !isClosed
		if len(name) == 0 && c == '[' && isClosed && s.isBracketedValue(k, inside) {
			s.bracketsValues = true
			s.add(k, inside)
		} else if !s.isList(k, text, name) {
			s.addGroup(k, name, inside, depth)
		} else if isClosed {
			s.addList(k, text[:len(text)-len(rest)])
		}
		return rest
	}

	value, rest := cutUntil(text, &endsValue)
	mayLackDigits := len(rest) == 0 && depth == 0 && s.record.IsCut
	if !mayLackDigits {
		s.addPlain(k, bytes.TrimSuffix(value, []byte(".")), depth)
	}
	return rest
}

// isBracketedValue reports whether square brackets only set off the value of k. Entries may be a list of one, unless the line has
// another such value.
func (s *Scanner) isBracketedValue(k *Key, inside []byte) bool {
	switch f, class := k.Field, ClassOf(inside); {
	case f == vocabulary.Entries:
		return class == Number && s.bracketsValues
	case f.IsNode():
		return class == Number || class == Name
	case f.IsFlag():
		return class == Flag
	default:
		return f.IsNumber() && class == Number
	}
}

// isList reports whether the brackets at the start of text hold a number of things, rather than the fields of one.
func (s *Scanner) isList(k *Key, text, name []byte) bool {
	switch f := k.Field; {
	case f == vocabulary.Entries:
		inside, _, _ := cutGroup(text)
		isOneEntry := text[0] == '{' && bytes.Contains(inside, []byte("erm"))
		isTuple := text[0] == '(' && len(name) == 0
		return text[0] == '[' || s.record.OmitsZeros || isOneEntry || isTuple
	case f == vocabulary.Voters:
		return true
	case f == vocabulary.Match, f == vocabulary.Next: // by peer
		return len(name) == 0 || string(name) == "map"
	case f == vocabulary.Peers, k.Spelling == "progress":
		inside, _, _ := cutGroup(text)
		return f == vocabulary.Peers || bytes.IndexByte(inside, '{') >= 0
	}

	isOfFields := k.Inside != vocabulary.OfUnknown || k.Parent == nil || k.Field == vocabulary.Text
	return text[0] == '[' && len(name) == 0 && !isOfFields
}

// addList adds a list, or one more element of protobuf text.
func (s *Scanner) addList(k *Key, list []byte) {
	slots := s.record.Slots
	if n := len(slots) - 1; n >= 0 && slots[n].Key == k && slots[n].Class == List && list[0] != '[' {
		if end := cap(slots[n].Value) - cap(list) + len(list); end > 0 && end <= cap(slots[n].Value) {
			slots[n].Value = slots[n].Value[:end]
		}
		return
	}
	s.addAs(k, list, List)
}

// addGroup reads a value in brackets. name is that of its struct, if any.
func (s *Scanner) addGroup(k *Key, name, inside []byte, depth int) {
	if k.Field == vocabulary.Ignored {
		return
	}

	// serde and protobuf's oneof put a message under the name of its type.
	isUnderName := len(name) == 0 && k.Field == vocabulary.None && k.Parent != nil
	if isUnderName && k.Inside != vocabulary.OfContext && s.Phrase(ascii.Bytes(k.Name)).Naming > 0 {
		name = ascii.Bytes(k.Name)
	}

	first := len(s.record.Slots)
	isScalar := k.Field.IsNumber() && k.Field != vocabulary.Entries || k.Field.IsNode() || k.Field == vocabulary.Group
	if len(name) > 0 && string(name) != "Some" && k.Scope != vocabulary.OfContext && k.Spelling != "snapshot" && !isScalar {
		s.addAs(k, name, Tag)
	}
	s.scanObject(inside, k, depth)

	// A wrapper with one field is its value. Several values without keys are several nodes, or the bytes of a name.
	switch added := s.record.Slots[first:]; {
	case isScalar && len(added) == 1:
		added[0].Key = k
	case isScalar:
		s.record.Slots = s.record.Slots[:first+len(slices.DeleteFunc(added, func(x Slot) bool { return x.Key == k }))]
	}
}

// addString reads a value without its quotes, which may hold a printed struct.
func (s *Scanner) addString(k *Key, value []byte, depth int) {
	_, rest := cutTypeName(value)
	isAddress := k.Field.IsNode() && ClassOf(value) == Name // [::1]:7000
	switch {
	case depth > maxDepth, k.Field == vocabulary.Error, k.Field == vocabulary.Ignored, isAddress:
		s.add(k, value)
	case startsProtobuf(value):
		s.record.OmitsZeros = true
		s.scanObject(value, k, depth)
	case ascii.IsOpenBracket(ascii.At(rest, 0)) && (k.Field != vocabulary.Text || isOneStruct(value)):
		s.scanValue(value, k, depth+1)
	default:
		s.addPlain(k, value, depth)
	}
}

func isOneStruct(text []byte) bool {
	_, rest := cutElement(text)
	return len(rest) == 0 && !ascii.HasSuffix(text, "()")
}

// addPlain reads a value that has no structure.
func (s *Scanner) addPlain(k *Key, value []byte, depth int) {
	if k.Field == vocabulary.Text && k.Scope != vocabulary.OfContext && ClassOf(value) != Flag && ClassOf(value) != Number {
		isOfReply := k.Parent != nil && vocabulary.Words[k.Parent.Spelling]&vocabulary.Response != 0 // the peer's reason
		if (s.isInDump || isOfReply) && s.Phrase(value).Naming == 0 {
			return
		}
		s.scanText(value, depth+1)
		return
	}
	s.add(k, value)
}

// startsProtobuf reports whether s starts with a message in protobuf text, which has the fields in the order of their numbers.
func startsProtobuf(s []byte) bool {
	rest, ok := bytes.CutPrefix(bytes.TrimPrefix(s, []byte("msg_")), []byte("type:"))
	if !ok {
		return false
	}
	name, rest := cutUntil(trimBlanks(rest), &endsValue)
	return ascii.HasPrefix(name, "Msg") && ascii.HasPrefix(trimBlanks(rest), "to:")
}

// positions are the fields of raftpb.Message by their number, which depends on the library's version.
var positions = map[int][]string{
	12: {"Type", "To", "From", "Term", "LogTerm", "Index", "Entries", "Commit", "Snapshot", "Reject", "RejectHint"},
	13: {"Type", "To", "From", "Term", "LogTerm", "Index", "Entries", "Commit", "Snapshot", "Reject", "RejectHint"},
	14: {"Type", "To", "From", "Term", "LogTerm", "Index", "Entries", "Commit", "Vote", "Snapshot", "Reject", "RejectHint"},
}

// scanPositional reads a raftpb.Message as %v prints it: {MsgApp 2 1 2 2 48 [] 16 0 <nil> false 0 [] []}.
func (s *Scanner) scanPositional(text []byte, k *Key, depth int) bool {
	if name, _ := cutUntil(text, &endsValue); !ascii.HasPrefix(name, "Msg") || bytes.ContainsAny(name, ":=({") {
		return false
	}

	values := slices.Collect(Elements(text))
	names := positions[len(values)]
	if names == nil || values[slices.Index(names, "Entries")][0] != '[' {
		return false
	}

	for i, name := range names {
		s.scanValue(values[i], s.child(k, []byte(name)), depth+1)
	}
	return true
}

package exact

import (
	"bytes"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A key matches in any case convention, so prevLogIndex is prev_log_index.
var spellings = func() (of [stage.NumKeys]string) {
	for k := range stage.NumKeys {
		of[k] = spell([]byte(k.String()))
	}
	return of
}()

func spell(name []byte) string { return string(v.AppendSpelling(nil, name)) }

var types = func() map[string]*stage.Type {
	bySpelling := map[string]*stage.Type{}
	for _, t := range stage.Types {
		bySpelling[spell([]byte(t.Name))] = t
	}
	return bySpelling
}()

// readFields fills the Stated of the current record. If a defining key is missing or has a bad value, it returns those.
func (f *Finder) readFields() (lacks stage.Key, value []byte, ok bool) {
	st := &f.record.Stated
	node := f.findNode()
	if !f.take(stage.Node, node) {
		return stage.Node, f.valueOf(node), false
	}

	own := f.record.Slots[node-1].Key.Parent
	if !f.take(stage.Group, f.findInContext(stage.Group, own)) {
		st.At[v.Group] = f.findOtherGroupKey(own)
	}
	st.At[v.Time] = f.findSlot(func(k *record.Key) bool { return k.Field == v.Time && isOfRecord(k.Parent) })
	if st.Stage.HasMessage() && f.readLibraryMessage() {
		f.takeAll(st.Stage.Optional, own)
		return 0, nil, true
	}

	for _, key := range st.Stage.Keys {
		i := f.findKey(key, own)
		if i == 0 && key == stage.Error {
			i = f.findErrorMessage()
		}
		if !f.take(key, i) && slices.Contains(st.Stage.Defining, key) {
			if raft := f.findKey(stage.Raft, own); i == 0 && raft != 0 {
				key, i = stage.Raft, raft
			}
			return key, f.valueOf(i), false
		}
	}

	if st.Stage == stage.Progress {
		f.readLibraryProgress(own)
		return 0, nil, true
	}
	f.takeAll(st.Stage.Optional, own)

	switch {
	case st.Stage.HasMessage():
		if !f.readMessage(own) {
			return stage.MessageType, nil, false
		}

		// Another key may have the peer, which only a guess can find. A reply that is sent gets it from its request.
		hasPeer := st.At[v.Peer] != 0 || st.At[v.From] != 0 || st.At[v.To] != 0 || st.Bad[stage.Peer] != 0
		return stage.Peer, nil, hasPeer || st.Stage == stage.Sending && st.Type.IsResponse()
	case st.Stage == stage.SendFailed:
		f.readFailedSend(own)
	case st.Stage == stage.Starting && st.At[v.Voters] == 0:
		f.takeSynonyms(own, v.Peers)
	}
	return 0, nil, true
}

// readLibraryProgress takes the optional keys of progress. A hand-written Raft may mean something else by the same words, as in
// inflight=true, so a value that does not fit is left out, and is no mistake.
func (f *Finder) readLibraryProgress(own *record.Key) {
	f.takeSynonyms(own, v.Inflight, v.Paused, v.Active, v.Learner, v.Role)
	if i := f.findKey(stage.PendingSnapshot, own); i != 0 && f.record.Slots[i-1].Class == record.Number {
		f.record.Stated.PendingSnapshot = i
	}
}

// readFailedSend accepts what a program on a library has at hand: the receiver under to, and the library's name of the type.
func (f *Finder) readFailedSend(own *record.Key) {
	st := &f.record.Stated
	if st.At[v.Peer] == 0 {
		f.takeSynonyms(own, v.To)
	}

	i := f.findKey(stage.MessageType, own)
	if name := f.valueOf(i); ascii.HasPrefix(name, "Msg") {
		if t, ok := model.MessageTypeByName(string(name)); ok {
			st.Type, st.At[v.Type] = t, i
		}
	}
}

// readMessage reads the fields of a message's type. It reports false for a reply under the name of its request, which is not the
// documented statement and would otherwise be a request.
func (f *Finder) readMessage(own *record.Key) bool {
	st := &f.record.Stated
	t := typeOf(f.valueOf(st.At[v.Type]))
	f.takeAll(t.Keys, own)
	f.takeAll(t.Optional, own)
	if st.At[v.Peer] == 0 {
		f.takeSynonyms(own, v.From, v.To)
	}
	if st.Type == model.MsgHeartbeat {
		f.takeSynonyms(own, v.Commit)
	}
	if st.Type.IsResponse() {
		f.takeSynonyms(own, v.Reject, v.Hint)
		return true
	}

	hasOutcome := f.findKey(stage.Success, own) != 0 || f.findKey(stage.Granted, own) != 0
	hasPosition := st.At[v.PrevIndex] != 0 || st.At[v.Entries] != 0 || st.At[v.LastIndex] != 0
	return hasPosition || !hasOutcome
}

// typeOf returns the type with a name, or nil.
func typeOf(name []byte) *stage.Type {
	var room [32]byte
	return types[string(v.AppendSpelling(room[:0], name[:min(len(name), len(room))]))]
}

// isOfRecord reports whether the children of a key are fields of the line itself, and not of a value or of a collector.
func isOfRecord(parent *record.Key) bool {
	for k := parent; k.Parent != nil; k = k.Parent {
		isTrailingObject := k.Path == "message"
		if k.Inside != v.OfRecord && !isTrailingObject {
			return false
		}
	}
	return parent.Origin == record.InField
}

func isOfSpan(k *record.Key) bool { return ascii.HasAnyPrefix(ascii.Bytes(k.Path), "span.", "spans.") }

// findSlot returns the last slot whose key is accepted, or 0. A logger prints its context before the fields of the call.
func (f *Finder) findSlot(accept func(*record.Key) bool) uint8 {
	for i, x := range slices.Backward(f.record.Slots) {
		if x.Key.Origin == record.InField && x.Class != record.Tag && accept(x.Key) {
			return uint8(i + 1)
		}
	}
	return 0
}

// findNode returns the slot of the writer. A logger may put all fields into a group, as slog's WithGroup does.
func (f *Finder) findNode() uint8 {
	if i := f.findInContext(stage.Node, nil); i != 0 {
		return i
	}
	return f.findSlot(func(k *record.Key) bool {
		return hasName(k, stage.Node) && k.Scope == v.OfUnknown && isOfRecord(k.Parent.Parent)
	})
}

// findInContext returns the slot of a key that may also be in a span.
func (f *Finder) findInContext(key stage.Key, own *record.Key) uint8 {
	if i := f.findSlot(func(k *record.Key) bool { return hasName(k, key) && isBeside(k, own) }); i != 0 {
		return i
	}
	return f.findSlot(func(k *record.Key) bool { return hasName(k, key) && isOfSpan(k) })
}

// isBeside reports whether a key is a field of the statement. own is the parent of its key node.
func isBeside(k, own *record.Key) bool {
	return k.Parent == own && !isOfSpan(k) || isOfRecord(k.Parent)
}

// hasName reports whether k is a documented key that the user has not told raftdiag to ignore.
func hasName(k *record.Key, key stage.Key) bool {
	return k.Spelling == spellings[key] && !(k.IsMapped && k.Field == v.Ignored)
}

// findKey returns the slot of a documented key. If the line lacks it, a synonym stands in, as leader_commit does for commit.
// A defining key has no synonyms.
func (f *Finder) findKey(key stage.Key, own *record.Key) uint8 {
	i := f.findSlot(func(k *record.Key) bool { return hasName(k, key) && isBeside(k, own) })
	if field := record.FieldOf(key); i == 0 && field != v.None && !slices.Contains(f.record.Stated.Stage.Defining, key) {
		return f.findSynonym(field, own)
	}
	return i
}

// findErrorMessage returns the slot of the message of an error that is logged as an object, as by pino and bunyan, or 0.
func (f *Finder) findErrorMessage() uint8 {
	r := f.record
	for _, key := range [...]string{`"error":`, `"err":`} {
		_, object, _ := bytes.Cut(f.text, ascii.Bytes(key))
		if !ascii.HasAnyPrefix(object, "{", " {") {
			continue
		}

		if message := gjson.GetBytes(object, "message").Str; message != "" {
			r.Slots = append(r.Slots, record.Slot{Key: errorKey, Value: []byte(message), Class: record.Word})
			return uint8(len(r.Slots))
		}
	}
	return 0
}

// errorKey stands for such a message, which the scanner takes for words of the line.
var errorKey = &record.Key{Name: "error", Path: "error", Parent: &record.Key{}}

// findSynonym returns the slot that the vocabulary gives a field, if its value fits. Another key is never a bad value.
func (f *Finder) findSynonym(field v.Field, own *record.Key) uint8 {
	i := f.findSlot(func(k *record.Key) bool { return k.Field == field && !k.IsVague && isBeside(k, own) })
	if i == 0 {
		return 0
	}

	x := &f.record.Slots[i-1]
	listsNodes := field == v.Voters || field == v.Peers
	switch {
	case field.IsNumber() && x.Class != record.Number && !(field == v.Entries && x.Class == record.List):
		return 0
	case field.IsFlag() && x.Class != record.Flag, field.IsNode() && !isNodeID(x), listsNodes && x.Class != record.List:
		return 0
	}
	return i
}

// takeSynonyms takes fields that are not documented, and that libraries have.
func (f *Finder) takeSynonyms(own *record.Key, fields ...v.Field) {
	for _, field := range fields {
		f.record.Stated.At[field] = f.findSynonym(field, own)
	}
}

func (f *Finder) takeAll(keys []stage.Key, own *record.Key) {
	for _, key := range keys {
		f.take(key, f.findKey(key, own))
	}
}

// take gives a key its slot, which may be 0, and reports whether that has a valid value.
func (f *Finder) take(key stage.Key, i uint8) bool {
	if i == 0 {
		return false
	}

	st, x := &f.record.Stated, &f.record.Slots[i-1]
	isNilSlice := key == stage.Entries && len(x.Value) > 0
	if x.Class == record.Null && !isNilSlice {
		return false
	}

	if key.Form() == stage.NodeList && x.Class != record.List {
		x.Value = f.withRestOfList(x.Value)
	}

	// A single number may be a count, unless the voters show that the program prints lists without brackets.
	voters := st.At[v.Voters]
	isListOfOne := key.Form() == stage.NodeList && isNodeID(x) && voters != 0 && f.record.Slots[voters-1].Class != record.List

	// Only a message needs a documented type. That of a failed send may be any call of the program.
	if !isValid(x, key.Form()) && !isListOfOne {
		if key != stage.MessageType {
			st.Bad[key] = i
		}
		return false
	}

	switch key {
	case stage.MessageType:
		t := typeOf(x.Value)
		st.Type, st.OfSnapshot = t.Message, t.OfSnapshot
	case stage.Error:
		x.Value = f.withoutLaterFields(f.withRestOfError(x.Value))
	}
	*st.SlotOf(key) = i
	return true
}

func (f *Finder) valueOf(i uint8) []byte {
	if i == 0 || f.record.Slots[i-1].Class == record.Null {
		return nil
	}
	return f.record.Slots[i-1].Value
}

// withRestOfError extends an error without quotes up to the next key. The scanner ends it at any equals sign, and drops its last
// bracket, as in "rpc error: code = Unavailable desc = connection refused (os error 111)".
func (f *Finder) withRestOfError(value []byte) []byte {
	from := ascii.OffsetIn(f.text, value)
	if from < 1 || f.text[from-1] != '=' || f.isKeyed {
		return value
	}

	rest := f.text[from:]
	end := len(rest)
	for i, c := range rest {
		if key := inKey.Span(rest[i+1:], len(rest)); c == ' ' && key > 0 && ascii.At(rest, i+1+key) == '=' {
			end = i
			break
		}
	}

	// A bracket that the error has not opened closes the fields.
	value = rest[:end]
	for _, pair := range [...]string{"()", "[]", "{}"} {
		if bytes.Count(value, []byte(pair[1:])) > bytes.Count(value, []byte(pair[:1])) {
			value = bytes.TrimSuffix(value, []byte(pair[1:]))
		}
	}
	return value
}

// partsOfError are the keys with which Rust's errors print their parts, as in `status: Unavailable, message: "refused"`.
var partsOfError = ascii.WordSet("message details metadata source kind code")

// withoutLaterFields ends an error at the next key in the notation `error: timed out, user: ann`. Reports quote errors, and mask
// other fields.
func (f *Finder) withoutLaterFields(value []byte) []byte {
	from := ascii.OffsetIn(f.text, value)
	if from < 0 || !ascii.HasSuffix(f.text[:from], ": ") {
		return value
	}

	depth := 0
	for i, c := range value {
		switch {
		case c == '(' || c == '[' || c == '{':
			depth++
		case c == ')' || c == ']' || c == '}':
			depth--
		case depth <= 0 && ascii.HasPrefix(value[i:], ", "):
			rest := value[i+len(", "):]
			if n := inKey.Span(rest, len(rest)); n > 0 && ascii.HasPrefix(rest[n:], ": ") && !partsOfError[string(rest[:n])] {
				return value[:i]
			}
		}
	}
	return value
}

var inListedName = ascii.NewSet(ascii.Alnum + "_.-@:/")

// withRestOfList extends a list without brackets, which the scanner ends at its first comma. In "voters=1,2, term=3" the last comma
// separates fields.
func (f *Finder) withRestOfList(value []byte) []byte {
	from := ascii.OffsetIn(f.text, value)
	if from < 0 {
		return value
	}

	end := from + len(value)
	for ascii.At(f.text, end) == ',' {
		next := bytes.TrimPrefix(f.text[end+1:], []byte(" "))
		n := inListedName.Span(next, len(next))
		if n == 0 || ascii.At(next, n) == '=' || next[n-1] == ':' {
			break
		}
		end = len(f.text) - len(next) + n
	}
	return f.text[from:end]
}

// isValid reports whether a value has a form.
func isValid(x *record.Slot, form stage.Form) bool {
	switch form {
	case stage.NodeID:
		return isNodeID(x)
	case stage.NodeList:
		return isNodeList(x)
	case stage.TermNumber, stage.LogIndex:
		return x.Class == record.Number
	case stage.Count:
		if x.Class == record.List {
			_, last := record.CountElements(x.Value)
			return last != nil
		}
		return x.Class == record.Number && x.Value[0] != '-' || x.Class == record.Null
	case stage.Flag:
		return x.Class == record.Flag || string(x.Value) == "0" || string(x.Value) == "1"
	case stage.TypeName:
		return typeOf(x.Value) != nil
	case stage.RoleName:
		role, _ := v.ParseRole(x.Value[:min(len(x.Value), len("StatePreCandidate"))])
		return role != model.UnknownRole
	}
	return true
}

// isNodeID reports whether a value is a number or a name, in any script. -1 is a program's word for no node.
func isNodeID(x *record.Slot) bool { return x.Class != record.List && isName(x.Value) }

func isName(s []byte) bool {
	const longestName = 128
	isSeparator := func(c byte) bool { return c <= ' ' || c == ',' || c == '{' || c == '"' }
	return len(s) > 0 && len(s) <= longestName && s[0] != '-' && !slices.ContainsFunc(s, isSeparator)
}

// isNodeList accepts a list in brackets, and one whose brackets a language does not print: 1,2,3. With a node that is listed twice,
// the size of the quorum is unknown.
func isNodeList(x *record.Slot) bool {
	seen := map[string]bool{}
	for name := range record.Names(x) {
		if !isName(name) || seen[string(name)] {
			return false
		}
		seen[string(name)] = true
	}
	return x.Class == record.List || bytes.IndexByte(x.Value, ',') > 0
}

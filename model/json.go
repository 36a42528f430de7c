package model

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// A fieldInfo ties an optional field to its key in JSON, its label in String,
// its JSON type, and the code that writes and reads it.
type fieldInfo struct {
	bit    Field
	key    string
	label  string
	schema string // a type of JSON Schema: integer, string, boolean, id, config, symptom, status
	doc    string
	show   func(e *Event) string
	append func(b []byte, e *Event) []byte
	read   func(e *Event, raw json.RawMessage) error
}

func number[T ~uint64](bit Field, key, label, doc string, at func(*Event) *T) fieldInfo {
	return fieldInfo{bit, key, label, "integer", doc,
		func(e *Event) string { return strconv.FormatUint(uint64(*at(e)), 10) },
		func(b []byte, e *Event) []byte { return strconv.AppendUint(b, uint64(*at(e)), 10) },
		func(e *Event, raw json.RawMessage) error {
			n, err := strconv.ParseUint(string(raw), 10, 64)
			*at(e) = T(n)
			return err
		}}
}

func nodeID(bit Field, key, label, doc string, at func(*Event) *NodeID) fieldInfo {
	return fieldInfo{bit, key, label, "id", doc,
		func(e *Event) string { return at(e).String() },
		func(b []byte, e *Event) []byte { return appendID(b, *at(e)) },
		func(e *Event, raw json.RawMessage) error { return readID(raw, at(e)) }}
}

func flag(bit Field, key, label, doc string, at func(*Event) *bool) fieldInfo {
	return fieldInfo{bit, key, label, "boolean", doc,
		func(e *Event) string { return strconv.FormatBool(*at(e)) },
		func(b []byte, e *Event) []byte { return strconv.AppendBool(b, *at(e)) },
		func(e *Event, raw json.RawMessage) error { return json.Unmarshal(raw, at(e)) }}
}

func named[T fmt.Stringer](bit Field, key, label, doc string, at func(*Event) *T, byName func(string) (T, bool)) fieldInfo {
	return fieldInfo{bit, key, label, "string", doc,
		func(e *Event) string { return (*at(e)).String() },
		func(b []byte, e *Event) []byte { return appendString(b, (*at(e)).String()) },
		func(e *Event, raw json.RawMessage) error {
			s := string(raw)
			if len(raw) > 0 && raw[0] == '"' {
				if err := json.Unmarshal(raw, &s); err != nil {
					return err
				}
			}
			v, ok := byName(s)
			if !ok {
				return fmt.Errorf("unknown %s %q", key, s)
			}
			*at(e) = v
			return nil
		}}
}

// fieldTable lists the optional fields in the order in which they are written.
var fieldTable = []fieldInfo{
	named(HasType, "type", "Type", "message type, as raftpb names it", func(e *Event) *MessageType { return &e.Type }, MessageTypeByName),
	nodeID(HasFrom, "from", "From", "sender", func(e *Event) *NodeID { return &e.From }),
	nodeID(HasTo, "to", "To", "receiver", func(e *Event) *NodeID { return &e.To }),
	named(HasRole, "role", "Role", "Raft role", func(e *Event) *Role { return &e.Role }, RoleByName),
	named(HasOldRole, "old_role", "OldRole", "previous Raft role", func(e *Event) *Role { return &e.OldRole }, RoleByName),
	number(HasTerm, "term", "Term", "Raft term", func(e *Event) *Term { return &e.Term }),
	nodeID(HasVote, "vote", "Vote", "the candidate that the node voted for in its term", func(e *Event) *NodeID { return &e.Vote }),
	nodeID(HasLead, "lead", "Lead", "the leader according to the node", func(e *Event) *NodeID { return &e.Lead }),
	number(HasLogTerm, "log_term", "LogTerm", "term of the entry at index, or in a log event at last",
		func(e *Event) *Term { return &e.LogTerm }),
	number(HasIndex, "index", "Index", "log index; in MsgApp the previous one", func(e *Event) *Index { return &e.Index }),
	number(HasFirst, "first", "First", "first index", func(e *Event) *Index { return &e.First }),
	number(HasLast, "last", "Last", "last index, unstable entries included where the source counts them",
		func(e *Event) *Index { return &e.Last }),
	number(HasCommit, "commit", "Commit", "commit index", func(e *Event) *Index { return &e.Commit }),
	number(HasApplied, "applied", "Applied", "applied index", func(e *Event) *Index { return &e.Applied }),
	number(HasUnstable, "unstable", "Unstable", "entries not yet in storage", func(e *Event) *uint64 { return &e.Unstable }),
	number(HasEntries, "entries", "Entries", "number of entries", func(e *Event) *uint64 { return &e.Entries }),
	number(HasEntryTerm, "entry_term", "EntryTerm", "term of the last entry", func(e *Event) *Term { return &e.EntryTerm }),
	flag(HasReject, "reject", "Reject", "the response is a rejection", func(e *Event) *bool { return &e.Reject }),
	number(HasHint, "hint", "Hint", "index that a rejection suggests", func(e *Event) *Index { return &e.Hint }),
	number(HasSnapshot, "snapshot", "Snapshot", "index of the snapshot that is sent, restored at boot or applied",
		func(e *Event) *Index { return &e.Snapshot }),
	flag(HasDone, "done", "Done", "false for each chunk of a snapshot but the last", func(e *Event) *bool { return &e.Done }),
	flag(HasOfSnapshot, "of_snapshot", "OfSnapshot", "the MsgAppResp responds to a snapshot", func(e *Event) *bool { return &e.OfSnapshot }),
	nodeID(HasPeer, "peer", "Peer", "the other node", func(e *Event) *NodeID { return &e.Peer }),
	number(HasMatch, "match", "Match", "highest index known to be in the peer's log", func(e *Event) *Index { return &e.Match }),
	number(HasNext, "next", "Next", "index of the next entry to send", func(e *Event) *Index { return &e.Next }),
	named(HasProgressState, "state", "State", "progress state",
		func(e *Event) *ProgressState { return &e.Progress.State }, ProgressStateByName),
	flag(HasPaused, "paused", "Paused", "the leader has paused appends to the peer", func(e *Event) *bool { return &e.Paused }),
	number(HasPendingSnapshot, "pending_snapshot", "PendingSnapshot", "index of the snapshot that the peer must confirm",
		func(e *Event) *Index { return &e.PendingSnapshot }),
	flag(HasRecentActive, "recent_active", "RecentActive", "the peer was heard from within an election timeout",
		func(e *Event) *bool { return &e.RecentActive }),
	number(HasInflight, "inflight", "Inflight", "appends sent and not yet acknowledged", func(e *Event) *uint64 { return &e.Inflight }),
	flag(HasLearner, "learner", "Learner", "the peer has no vote", func(e *Event) *bool { return &e.Learner }),
	number(HasCount, "count", "Count", "number of entries or messages, by kind", func(e *Event) *uint64 { return &e.Count }),
	number(HasImmediate, "immediate", "Immediate", "messages to send before the append is stored",
		func(e *Event) *uint64 { return &e.Immediate }),
	number(HasPersisted, "persisted", "Persisted", "messages to send after the append is stored",
		func(e *Event) *uint64 { return &e.Persisted }),
	named(HasEntryType, "entry_type", "EntryType", "entry type, as raftpb names it",
		func(e *Event) *EntryType { return &e.EntryType }, EntryTypeByName),
	number(HasSize, "size", "Size", "bytes", func(e *Event) *uint64 { return &e.Size }),
	{HasDuration, "duration_ns", "Duration", "integer", "nanoseconds",
		func(e *Event) string { return e.Duration.String() },
		func(b []byte, e *Event) []byte { return strconv.AppendInt(b, int64(e.Duration), 10) },
		func(e *Event, raw json.RawMessage) error {
			n, err := strconv.ParseInt(string(raw), 10, 64)
			e.Duration = time.Duration(n)
			return err
		}},
	{HasConfig, "config", "Config", "config", "membership",
		func(e *Event) string { return e.Config.String() },
		appendConfig,
		readConfig},
	{HasText, "text", "Text", "string", "an error or a message, verbatim from the log",
		func(e *Event) string { return strconv.Quote(e.Text) },
		func(b []byte, e *Event) []byte { return appendString(b, e.Text) },
		func(e *Event, raw json.RawMessage) error { return json.Unmarshal(raw, &e.Text) }},
	{HasSymptom, "symptom", "Symptom", "symptom", "the meaning of a line that shows no Raft message",
		func(e *Event) string { return e.Symptom.String() },
		appendSymptom,
		readSymptom},
	{HasStatus, "status", "Status", "status", "further details from the output of a status command",
		func(e *Event) string { return e.Status.String() },
		appendStatus,
		readStatus},
}

var fieldByKey = func() map[string]*fieldInfo {
	m := make(map[string]*fieldInfo, len(fieldTable))
	for i := range fieldTable {
		m[fieldTable[i].key] = &fieldTable[i]
	}
	return m
}()

// A FieldInfo describes an optional field: its JSON key, its JSON type (integer, string, boolean, id, config, symptom or
// status) and its meaning.
type FieldInfo struct {
	Bit            Field
	Key, Type, Doc string
}

// FieldList lists the optional fields in the order in which they are encoded.
func FieldList() []FieldInfo {
	list := make([]FieldInfo, len(fieldTable))
	for i, f := range fieldTable {
		list[i] = FieldInfo{f.bit, f.key, f.schema, f.doc}
	}
	return list
}

// appendString appends s as a JSON string that is safe to print on a terminal.
func appendString(b []byte, s string) []byte {
	q, err := json.Marshal(s)
	if err != nil { // strings always marshal
		panic(err)
	}
	return appendTerminalSafe(b, string(q))
}

// appendTerminalSafe appends the JSON text j, escaping the control characters that encoding/json leaves in it.
func appendTerminalSafe(b []byte, j string) []byte {
	if !strings.ContainsFunc(j, isTerminalControl) {
		return append(b, j...)
	}

	for _, r := range j {
		if isTerminalControl(r) {
			b = fmt.Appendf(b, "\\u%04x", r)
		} else {
			b = utf8.AppendRune(b, r)
		}
	}
	return b
}

// isTerminalControl reports whether r is a character above U+007E that a terminal interprets instead of displaying.
func isTerminalControl(r rune) bool {
	if r <= 0x9f {
		return r >= 0x7f // DEL and the C1 controls
	}
	return unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
}

func appendID(b []byte, n NodeID) []byte {
	if n == NodeZero {
		return append(b, `"0"`...)
	}
	b = append(b, '"')
	b = strconv.AppendUint(b, uint64(n), 10)
	return append(b, '"')
}

func readID(raw json.RawMessage, to *NodeID) error {
	s := string(raw)
	if len(s) >= 2 && s[0] == '"' && s[len(s)-1] == '"' {
		s = s[1 : len(s)-1]
	}
	n, err := strconv.ParseUint(s, 10, 64)
	*to = NodeID(n)
	return err
}

type wireConfig struct {
	Voters         []string `json:"voters"`
	VotersOutgoing []string `json:"voters_outgoing,omitempty"`
	Learners       []string `json:"learners,omitempty"`
	LearnersNext   []string `json:"learners_next,omitempty"`
	AutoLeave      bool     `json:"auto_leave,omitempty"`
}

func wireIDs(list []NodeID) []string {
	out := make([]string, len(list))
	for i, n := range list {
		out[i] = strings.Trim(string(appendID(nil, n)), `"`)
	}
	return out
}

func appendConfig(b []byte, e *Event) []byte {
	c := e.Config
	if c == nil {
		c = &Config{}
	}
	j, err := json.Marshal(wireConfig{wireIDs(c.Voters), wireIDs(c.VotersOutgoing), wireIDs(c.Learners), wireIDs(c.LearnersNext), c.AutoLeave})
	if err != nil { // strings always marshal
		panic(err)
	}
	return append(b, j...)
}

func readConfig(e *Event, raw json.RawMessage) error {
	var w map[string]json.RawMessage
	if err := json.Unmarshal(raw, &w); err != nil {
		return err
	}

	c := &Config{}
	for key, to := range map[string]*[]NodeID{"voters": &c.Voters, "voters_outgoing": &c.VotersOutgoing,
		"learners": &c.Learners, "learners_next": &c.LearnersNext} {
		var list []json.RawMessage
		if w[key] == nil {
			continue
		}
		if err := json.Unmarshal(w[key], &list); err != nil {
			return err
		}

		for _, id := range list {
			var n NodeID
			if err := readID(id, &n); err != nil {
				return err
			}
			if n == 0 { // in a member list, 0 cannot mean none
				n = NodeZero
			}
			*to = append(*to, n)
		}
	}

	if w["auto_leave"] != nil {
		if err := json.Unmarshal(w["auto_leave"], &c.AutoLeave); err != nil {
			return err
		}
	}

	e.Config = c
	return nil
}

// AppendJSON appends the event as one line of JSON, without the newline:
// time, node, group, writer and kind, then the fields that the event sets and its trace, then which
// fields were inferred or are -1, then the position as source and line. Indexes are those that the program logged.
func (e *Event) AppendJSON(b []byte) []byte {
	e, minusOne := e.asLogged()

	b = append(b, '{')
	if e.Time != NoStamp {
		b = append(b, `"time":"`...)
		b = e.Time.Time().AppendFormat(b, time.RFC3339Nano)
		b = append(b, `",`...)
	}

	if e.Node != 0 {
		b = append(b, `"node":`...)
		b = append(appendID(b, e.Node), ',')
	}
	if e.Group != "" {
		b = append(b, `"group":`...)
		b = append(appendString(b, e.Group), ',')
	}
	if e.Writer != "" {
		b = append(b, `"writer":`...)
		b = append(appendString(b, e.Writer), ',')
	}

	b = append(b, `"kind":"`...)
	b = append(b, e.Kind.String()...)
	b = append(b, '"')
	for i := range fieldTable {
		if f := &fieldTable[i]; e.Has(f.bit) {
			b = append(b, ',', '"')
			b = append(b, f.key...)
			b = append(b, '"', ':')
			b = f.append(b, e)
		}
	}

	b = e.Trace.appendJSON(b)
	if keys := e.Set.Inferred(); keys != nil {
		b = append(b, `,"inferred":["`...)
		b = append(b, strings.Join(keys, `","`)...)
		b = append(b, `"]`...)
	}

	if e.Has(ShiftedIndexes) {
		b = append(b, `,"counts_from_zero":true`...)
	}
	if minusOne != nil {
		b = appendStrings(append(b, `,"minus_one":`...), minusOne)
	}

	if !e.Pos.IsZero() {
		b = append(b, `,"source":`...)
		b = appendString(b, e.Pos.Source)
		b = append(b, `,"line":`...)
		b = strconv.AppendInt(b, e.Pos.Line, 10)
	}
	return append(b, '}')
}

// MarshalJSON is AppendJSON.
func (e Event) MarshalJSON() ([]byte, error) { return e.AppendJSON(nil), nil }

// ResolveNodeZero replaces 0 with [NodeZero] in the fields that must name a node: the sender and receiver of a network
// message, the peer of a progress row, and the Lead of a leader. A Vote of 0, or any other Lead of 0, still means none.
// UnmarshalJSON calls it; other decoders must too.
func (e *Event) ResolveNodeZero() {
	isNodeZero := e.Node == NodeZero
	printsZero := func(f Field, id NodeID) bool { return e.Has(f) && id == 0 }
	if e.Kind == ProgressRow && printsZero(HasPeer, e.Peer) {
		e.Peer = NodeZero
	}
	if isNodeZero && e.Role == Leader && printsZero(HasLead, e.Lead) {
		e.Lead = NodeZero
	}
	if !e.Type.IsNetwork() {
		return
	}
	if printsZero(HasFrom, e.From) && (isNodeZero || e.Kind == Received) {
		e.From = NodeZero
	}

	if printsZero(HasTo, e.To) && (isNodeZero || e.Kind != Received) {
		e.To = NodeZero
	}
}

// ErrNoKind is returned for a JSON object that has no known kind, and is therefore not an event.
var ErrNoKind = errors.New("no event kind")

// UnmarshalJSON decodes the output of AppendJSON. It ignores unknown keys, nulls, and fields that the event's kind does not
// have. It also ignores a source or line of an unexpected JSON type, because slog prints the call site as an object under
// source.
func (e *Event) UnmarshalJSON(data []byte) error {
	var m map[string]json.RawMessage
	if err := json.Unmarshal(data, &m); err != nil {
		return err
	}

	*e = Event{}
	var name string
	if m["kind"] == nil || json.Unmarshal(m["kind"], &name) != nil {
		return ErrNoKind
	}

	kind, ok := KindByName(name)
	if !ok {
		return fmt.Errorf("%w: %q", ErrNoKind, name)
	}

	e.Kind = kind
	for key, raw := range m {
		if string(raw) == "null" {
			continue
		}

		var err error
		switch key {
		case "kind":
		case "time":
			var t time.Time
			if err = json.Unmarshal(raw, &t); err == nil {
				e.Time = cmp.Or(Stamp(t.UnixNano()), 1) // a simulated clock may start at the epoch, which would be NoStamp
			}
		case "node":
			err = readID(raw, &e.Node)
			if e.Node == 0 {
				e.Node = NodeZero
			}
		case "inferred":
			var keys []string
			err = json.Unmarshal(raw, &keys)
			for _, x := range inferredKeys {
				if slices.Contains(keys, x.key) {
					e.Set |= x.bit
				}
			}
		case "group":
			err = json.Unmarshal(raw, &e.Group)
		case "writer":
			err = json.Unmarshal(raw, &e.Writer)
		case "source":
			if raw[0] == '"' {
				err = json.Unmarshal(raw, &e.Pos.Source)
			}
		case "line":
			if raw[0] == '-' || '0' <= raw[0] && raw[0] <= '9' {
				err = json.Unmarshal(raw, &e.Pos.Line)
			}
		default:
			f := fieldByKey[key]
			if f == nil || kindTable[kind].Fields&f.bit == 0 {
				continue
			}
			if err = f.read(e, raw); err == nil {
				e.Set |= f.bit
			}
		}

		if err != nil {
			return fmt.Errorf("event field %s: %w", key, err)
		}
	}

	e.Trace = readTrace(kind, m)
	e.readNumbering(m)
	e.ResolveNodeZero()
	return nil
}

// appendJSON appends the fields that are present, each after a comma.
func (t *EventTrace) appendJSON(b []byte) []byte {
	if t.Seq != 0 {
		b = strconv.AppendUint(append(b, `,"seq":`...), t.Seq, 10)
	}
	if t.Request != 0 {
		b = strconv.AppendUint(append(b, `,"request":`...), t.Request, 10)
	}
	if t.Hash != 0 {
		b = append(strconv.AppendUint(append(b, `,"hash":"`...), t.Hash, 16), '"')
	}
	if t.Site != nil {
		b = appendSite(append(b, ','), t.Site)
	}

	if t.Names != nil {
		b = appendStrings(append(b, `,"names":`...), *t.Names)
	}
	if t.Tracer != nil {
		b = appendTracer(b, t.Tracer)
	}
	if t.Call != nil { // outside of strings, a line break is only white space
		b = appendTerminalSafe(append(b, `,"call":`...), strings.ReplaceAll(strings.ReplaceAll(*t.Call, "\n", ""), "\r", ""))
	}
	return b
}

func appendSite(b []byte, l *Location) []byte {
	b = appendString(append(b, `"at":`...), l.String())
	if l.Function != "" {
		b = appendString(append(b, `,"func":`...), l.Function)
	}
	if len(l.Guards) > 0 {
		b = appendStrings(append(b, `,"guards":`...), l.Guards)
	}
	return b
}

func appendTracer(b []byte, t *Tracer) []byte {
	b = appendString(append(b, `,"tracer":`...), t.Name)
	if t.Covers != nil {
		b = appendStrings(append(b, `,"covers":`...), t.Covers)
	}
	if t.Process != 0 {
		b = strconv.AppendInt(append(b, `,"tracer_process":`...), int64(t.Process), 10)
	}
	if len(t.Sites) == 0 {
		return b
	}

	b = append(b, `,"sites":{`...)
	for i, part := range slices.Sorted(maps.Keys(t.Sites)) {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(appendString(b, part), ":{"...)
		if site := t.Sites[part]; site != nil {
			b = appendSite(b, site)
		}
		b = append(b, '}')
	}
	return append(b, '}')
}

func appendStrings(b []byte, list []string) []byte {
	b = append(b, '[')
	for i, s := range list {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendString(b, s)
	}
	return append(b, ']')
}

type jsonObject = map[string]json.RawMessage

// valueOrZero decodes raw, and returns the zero value if it is absent or of another type.
func valueOrZero[T any](raw json.RawMessage) T {
	var value, zero T
	if raw == nil || json.Unmarshal(raw, &value) != nil {
		return zero
	}
	return value
}

// readTrace ignores malformed values, because loggers add keys of their own such as request, at and func.
func readTrace(kind Kind, m jsonObject) EventTrace {
	t := EventTrace{Seq: valueOrZero[uint64](m["seq"]), Request: valueOrZero[uint64](m["request"]), Site: readSite(m)}
	if hex := valueOrZero[string](m["hash"]); hex != "" {
		if hash, err := strconv.ParseUint(hex, 16, 64); err == nil {
			t.Hash = hash
		}
	}

	if names := valueOrZero[[]string](m["names"]); len(names) > 0 {
		t.Names = &names
	}
	if kind == Booted {
		t.Tracer = readTracer(m)
	}
	if call := m["call"]; kind == Called && len(call) > 0 && call[0] == '{' {
		t.Call = new(string(call))
	}
	return t
}

// fileAndLine requires an extension, which distinguishes a location from a time of day or an IP address.
var fileAndLine = regexp.MustCompile(`^(.+\.[A-Za-z]\w*):([1-9]\d{0,8})$`)

func readSite(m jsonObject) *Location {
	at := fileAndLine.FindStringSubmatch(valueOrZero[string](m["at"]))
	if at == nil {
		return nil
	}
	line, _ := strconv.Atoi(at[2]) // nine digits fit
	l := &Location{File: at[1], Line: line, Function: valueOrZero[string](m["func"])}
	l.Guards = append(l.Guards, valueOrZero[[]string](m["guards"])...)
	return l
}

func readTracer(m jsonObject) *Tracer {
	t := &Tracer{Name: valueOrZero[string](m["tracer"]), Covers: valueOrZero[[]string](m["covers"])}
	t.Process = valueOrZero[int](m["tracer_process"])
	for part, fields := range valueOrZero[map[string]jsonObject](m["sites"]) {
		if site := readSite(fields); site != nil {
			if t.Sites == nil {
				t.Sites = map[string]*Location{}
			}
			t.Sites[part] = site
		}
	}

	if t.Name == "" && t.Covers == nil && t.Sites == nil {
		return nil
	}
	return t
}

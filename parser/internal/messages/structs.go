package messages

import (
	"bytes"
	"strings"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// printedMessage reads a message as Go or protobuf prints the struct, where ids
// are decimal:
//
//	{Type:MsgApp To:1 From:2 Term:3 LogTerm:2 Index:11 Entries:[] Commit:0 ...}
//	type:MsgApp to:2 from:1 term:3 logTerm:2 index:10 entries:<Term:3 ... > commit:9
func (p *Reader) printedMessage(s []byte, it *item.Item) (before, after []byte, ok bool) {
	at := -1
	for _, opening := range [...]string{"{Type:Msg", "type:Msg"} {
		at = bytes.Index(s, []byte(opening))
		if at >= 0 {
			break
		}
	}

	if at < 0 {
		return p.messageJSON(s, it)
	}

	e := &it.Event
	braced := s[at] == '{'

	// Missing fields are zero: String omits them, and %+v prints all.
	e.Set = raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit | raftdiag.HasReject | raftdiag.HasEntries
	rest := s[at:]
	if braced {
		rest = rest[1:]
	}

	before = s[:at]
	for len(rest) > 0 {
		rest = bytes.TrimLeft(rest, " ")
		if len(rest) > 0 && rest[0] == '}' {
			rest = rest[1:]
			break
		}

		n := 0
		for n < len(rest) && ascii.IsLetter(rest[n]) {
			n++
		}

		if n == 0 || n >= len(rest) || rest[n] != ':' {
			break
		}

		key := strings.ToLower(string(rest[:n]))
		val := rest[n+1:]
		end, whole := valueEnd(val)
		if !whole {
			if key == "entries" || e.Entries > 0 {
				e.Entries, e.Set = 0, e.Set&^raftdiag.HasEntries
			}
			rest = nil
			break
		}

		p.printedField(e, key, val[:end], braced)
		rest = val[end:]
	}

	if !e.Has(raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo) {
		*e = raftdiag.Event{}
		return nil, nil, false
	}

	it.Row = 0
	markThreads(it)
	return before, rest, true
}

// markThreads replaces the reserved IDs of storage threads by the FromThread and ToThread flags.
func markThreads(it *item.Item) {
	const appendThread, applyThread = 1<<64 - 1, 1<<64 - 2
	e := &it.Event
	if e.From >= applyThread {
		e.From, it.Row = 0, it.Row|item.FromThread
	}
	if e.To >= applyThread && e.To <= appendThread {
		e.To, it.Row = 0, it.Row|item.ToThread
	}
}

func (p *Reader) printedField(e *raftdiag.Event, key string, val []byte, braced bool) {
	n, isNumber := ascii.ParseUint(val)
	switch key {
	case "type":
		if t, ok := raftdiag.MessageTypeByName(string(val)); ok {
			e.Type, e.Set = t, e.Set|raftdiag.HasType
		}
	case "from":
		if isNumber {
			e.From, e.Set = raftdiag.NodeID(n), e.Set|raftdiag.HasFrom
		}
	case "to":
		if isNumber {
			e.To, e.Set = raftdiag.NodeID(n), e.Set|raftdiag.HasTo
		}
	case "term":
		e.Term = raftdiag.Term(n)
	case "logterm":
		e.LogTerm = raftdiag.Term(n)
	case "index":
		e.Index = raftdiag.Index(n)
	case "commit":
		e.Commit = raftdiag.Index(n)
	case "reject":
		e.Reject = string(val) == "true"
	case "rejecthint":
		if e.Reject || !braced {
			e.Hint, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasHint
		}
	case "entries":
		if !braced {
			e.Entries++
			break
		}

		depth := 0
		for _, c := range val {
			switch c {
			case '{':
				depth++
				if depth == 1 {
					e.Entries++
				}
			case '}':
				depth--
			}
		}
	case "snapshot":
		if at := bytes.LastIndex(bytes.ToLower(val), []byte("index:")); at >= 0 && e.Type == raftdiag.MsgSnap {
			if n, w := ascii.ReadUint(val[at+len("index:"):]); w > 0 && n > 0 {
				e.Snapshot, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasSnapshot
			}
		}
	}
}

// valueEnd returns the length of a printed value, including nested brackets. It reports false if the value is truncated.
func valueEnd(s []byte) (int, bool) {
	if ascii.HasPrefix(s, "<nil>") {
		return len("<nil>"), true
	}

	depth := 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; c {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
			if i >= len(s) {
				return 0, false
			}
		case '{', '[', '<':
			depth++
		case '}', ']', '>':
			if depth == 0 {
				return i, true
			}
			depth--
			if depth == 0 {
				return i + 1, true
			}
		case ' ':
			if depth == 0 {
				return i, true
			}
		}
	}
	return len(s), depth == 0
}

// messageJSON reads a message as encoding/json writes it:
// {"type":3,"to":2,"from":1,"term":3,"logTerm":2,"index":10,"entries":[...]}.
func (p *Reader) messageJSON(s []byte, it *item.Item) (before, after []byte, ok bool) {
	at := bytes.Index(s, []byte(`{"type":`))
	if at < 0 || !bytes.Contains(s[at:], []byte(`"from":`)) || !bytes.Contains(s[at:], []byte(`"to":`)) {
		return nil, nil, false
	}

	v := gjson.ParseBytes(s[at:])
	if !v.IsObject() || !gjson.Valid(v.Raw) {
		return nil, nil, false
	}

	t, from, to := v.Get("type"), v.Get("from"), v.Get("to")
	e := &it.Event
	kind, known := raftdiag.MessageTypeByName(t.String())
	hasHeader := known && from.Type == gjson.Number && to.Type == gjson.Number
	if !hasHeader || !v.Get("logTerm").Exists() && !v.Get("term").Exists() {
		return nil, nil, false
	}

	e.Type, e.From, e.To = kind, raftdiag.NodeID(from.Uint()), raftdiag.NodeID(to.Uint())
	e.Term, e.LogTerm = raftdiag.Term(v.Get("term").Uint()), raftdiag.Term(v.Get("logTerm").Uint())
	e.Index, e.Commit = raftdiag.Index(v.Get("index").Uint()), raftdiag.Index(v.Get("commit").Uint())
	e.Reject = v.Get("reject").Bool()
	e.Set = raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex |
		raftdiag.HasCommit | raftdiag.HasReject | raftdiag.HasEntries
	if e.Reject {
		e.Hint, e.Set = raftdiag.Index(v.Get("rejectHint").Uint()), e.Set|raftdiag.HasHint
	}

	v.Get("entries").ForEach(func(_, x gjson.Result) bool {
		e.Entries++
		if t := x.Get("Term"); t.Exists() {
			e.EntryTerm, e.Set = raftdiag.Term(t.Uint()), e.Set|raftdiag.HasEntryTerm
		}
		return true
	})

	if n := v.Get("snapshot.metadata.index").Uint(); n > 0 {
		e.Snapshot, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasSnapshot
	}

	it.Row = 0
	markThreads(it)
	return s[:at], s[at+len(v.Raw):], true
}

// statusJSON reads Status as it marshals itself, where ids are hexadecimal:
//
//	{"id":"1","term":2,"vote":"1","commit":9,"lead":"1","raftState":"StateLeader","applied":9,"progress":{"2":{"match":9,"next":10,"state":"StateReplicate"}},...}
func (p *Reader) statusJSON(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte(`{"id":"`))
	if at < 0 || !bytes.Contains(s[at:], []byte(`"raftState":"State`)) {
		return item.NotRaft
	}

	text := unsafe.String(unsafe.SliceData(s[at:]), len(s)-at)
	v := gjson.Parse(text)
	if !gjson.Valid(v.Raw) {
		return item.NotRaft
	}

	id := func(key string) (raftdiag.NodeID, bool) {
		x := v.Get(key).String()
		n, w := ascii.ReadHex([]byte(x))
		return raftdiag.NodeID(n), w > 0 && w == len(x)
	}

	self, ok := id("id")
	role, known := raftdiag.RoleByName(v.Get("raftState").String())
	if !ok || !known || self == 0 {
		return item.NotRaft
	}

	e := &it.Event
	e.Kind, e.Node, e.Role, e.Set = raftdiag.State, self, role, raftdiag.HasRole
	e.Term, e.Commit = raftdiag.Term(v.Get("term").Uint()), raftdiag.Index(v.Get("commit").Uint())
	e.Applied = raftdiag.Index(v.Get("applied").Uint())
	e.Set |= raftdiag.HasTerm | raftdiag.HasCommit | raftdiag.HasApplied
	if e.Vote, ok = id("vote"); ok {
		e.Set |= raftdiag.HasVote
	}
	if e.Lead, ok = id("lead"); ok {
		e.Set |= raftdiag.HasLead
	}

	e.Time, e.Writer = rec.Time, rec.Writer
	it.Dialect, it.Envelope = dialect.Describe, rec.Envelope
	p.SetGroup(e, rec)
	v.Get("progress").ForEach(func(key, x gjson.Result) bool {
		peer, w := ascii.ReadHex([]byte(key.String()))
		state, ok := raftdiag.ProgressStateByName(x.Get("state").String())
		if w == 0 || !ok {
			return true
		}
		row := item.Item{Row: -1, Dialect: dialect.Describe, Envelope: rec.Envelope}
		row.Event = raftdiag.Event{Kind: raftdiag.ProgressRow, Node: self, Time: e.Time, Writer: e.Writer, Group: e.Group,
			Set: raftdiag.HasPeer | raftdiag.HasMatch | raftdiag.HasNext | raftdiag.HasProgressState}
		row.Event.Progress = raftdiag.Progress{Peer: raftdiag.NodeID(peer), Match: raftdiag.Index(x.Get("match").Uint()),
			Next: raftdiag.Index(x.Get("next").Uint()), State: state}
		p.Extra = append(p.Extra, row)
		return true
	})
	return item.Raft
}

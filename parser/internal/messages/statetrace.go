package messages

import (
	"bytes"
	"strconv"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// readStateTrace reads an event of go.etcd.io/raft's state trace (build tag with_tla),
// bare or as the field event of a log record, where all ids are decimal:
//
//	{"msg":"trace","tag":"trace","event":{"name":"SendAppendEntriesRequest","nid":"1","state":{"term":3,"vote":"1","commit":8},
//	 "role":"StateLeader","log":12,"conf":[["1","2","3"],[]],"msg":{"type":"MsgApp","term":3,"from":"1","to":"2","entries":1,"logTerm":3,"index":11,"commit":8}}}
//
// Every line prints the node's state; lines of messages print their header as
// well. The state is one event and the message another.
func (p *Reader) readStateTrace(rec *envelope.Record, it *item.Item) item.Outcome {
	s := rec.Get("event")
	if s == nil {
		s = rec.Msg
	}
	if len(s) == 0 || s[0] != '{' || !bytes.Contains(s, []byte(`"nid":`)) {
		return item.NotRaft
	}
	v := gjson.Parse(unsafe.String(unsafe.SliceData(s), len(s)))
	if !gjson.Valid(v.Raw) {
		return item.NotRaft
	}
	name, state := v.Get("name").String(), v.Get("state")
	self, ok := decimalID(v.Get("nid"))
	role, known := model.RoleByName(v.Get("role").String())
	if !ok || self == 0 || !known || name == "" || !state.Get("term").Exists() {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, e.Node, e.Time, e.Writer = model.State, self, rec.Time, rec.Writer
	e.Role, e.Term, e.Commit = role, model.Term(state.Get("term").Uint()), model.Index(state.Get("commit").Uint())
	e.Set = model.HasRole | model.HasTerm | model.HasCommit
	if e.Vote, ok = decimalID(state.Get("vote")); ok {
		e.Set |= model.HasVote
	}
	if last := v.Get("log"); last.Exists() {
		e.Last, e.Set = model.Index(last.Uint()), e.Set|model.HasLast
	}
	if conf := v.Get("conf"); conf.IsArray() {
		halves := conf.Array()
		c := &model.Config{}
		for i, to := range []*[]model.NodeID{&c.Voters, &c.VotersOutgoing} {
			if i >= len(halves) {
				break
			}
			for _, x := range halves[i].Array() {
				if n, ok := decimalID(x); ok {
					*to = append(*to, n)
				}
			}
		}
		e.Config = c
	}
	if name == "InitState" {
		e.Kind = model.Booted
		e.Set &^= model.HasRole
		e.Role = model.UnknownRole
	}
	it.Dialect, it.Envelope, it.Part = dialect.StateTrace, rec.Envelope, item.TracePart
	p.SetGroup(e, rec)

	m := v.Get("msg")
	kind, known := model.MessageTypeByName(m.Get("type").String())
	if !m.IsObject() || !known {
		return item.Raft
	}
	way := model.NoKind
	switch {
	case len(name) > 4 && name[:4] == "Send":
		way = model.Sent
	case len(name) > 7 && name[:7] == "Receive":
		way = model.Received
	default:
		return item.Raft
	}
	x := item.Item{Row: 0, Dialect: dialect.StateTrace, Envelope: rec.Envelope, Part: item.MessagePart}
	x.Event = model.Event{Kind: way, Node: self, Time: e.Time, Writer: e.Writer, Group: e.Group}
	msg := &x.Event
	from, ok1 := decimalID(m.Get("from"))
	to, ok2 := decimalID(m.Get("to"))
	if !ok1 || !ok2 {
		return item.Raft
	}
	msg.Type, msg.From, msg.To = kind, from, to
	msg.Term, msg.Commit, msg.Reject = model.Term(m.Get("term").Uint()), model.Index(m.Get("commit").Uint()), m.Get("reject").Bool()
	msg.LogTerm, msg.Index = model.Term(m.Get("logTerm").Uint()), model.Index(m.Get("index").Uint())
	msg.Set = model.HasType | model.HasFrom | model.HasTo | model.HasTerm | model.HasLogTerm | model.HasIndex |
		model.HasCommit | model.HasReject
	if msg.Reject {
		msg.Hint, msg.Set = model.Index(m.Get("rejectHint").Uint()), msg.Set|model.HasHint
	}

	n := m.Get("entries").Uint()
	if kind == model.MsgSnap {
		msg.Snapshot, msg.Set = model.Index(n), msg.Set|model.HasSnapshot // not a count, but the snapshot's index
	} else {
		msg.Entries, msg.Set = n, msg.Set|model.HasEntries
	}
	p.Extra = append(p.Extra, x)
	return item.Raft
}

// decimalID reads an id that is a number or a decimal in quotes.
func decimalID(v gjson.Result) (model.NodeID, bool) {
	n, err := strconv.ParseUint(v.String(), 10, 64)
	return model.NodeID(n), err == nil
}

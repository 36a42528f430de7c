package messages

import (
	"bytes"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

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

	id := func(key string) (model.NodeID, bool) {
		x := v.Get(key).String()
		n, w := ascii.ReadHex([]byte(x))
		return model.NodeID(n), w > 0 && w == len(x)
	}

	self, ok := id("id")
	role, known := model.RoleByName(v.Get("raftState").String())
	if !ok || !known || self == 0 {
		return item.NotRaft
	}

	e := &it.Event
	e.Kind, e.Node, e.Role, e.Set = model.State, self, role, model.HasRole
	e.Term, e.Commit = model.Term(v.Get("term").Uint()), model.Index(v.Get("commit").Uint())
	e.Applied = model.Index(v.Get("applied").Uint())
	e.Set |= model.HasTerm | model.HasCommit | model.HasApplied
	if e.Vote, ok = id("vote"); ok {
		e.Set |= model.HasVote
	}
	if e.Lead, ok = id("lead"); ok {
		e.Set |= model.HasLead
	}

	e.Time, e.Writer = rec.Time, rec.Writer
	it.Dialect, it.Envelope = dialect.Describe, rec.Envelope
	p.SetGroup(e, rec)
	v.Get("progress").ForEach(func(key, x gjson.Result) bool {
		peer, w := ascii.ReadHex([]byte(key.String()))
		state, ok := model.ProgressStateByName(x.Get("state").String())
		if w == 0 || !ok {
			return true
		}
		row := item.Item{Row: -1, Dialect: dialect.Describe, Envelope: rec.Envelope}
		row.Event = model.Event{Kind: model.ProgressRow, Node: self, Time: e.Time, Writer: e.Writer, Group: e.Group,
			Set: model.HasPeer | model.HasMatch | model.HasNext | model.HasProgressState}
		row.Event.Progress = model.Progress{Peer: model.NodeID(peer), Match: model.Index(x.Get("match").Uint()),
			Next: model.Index(x.Get("next").Uint()), State: state}
		p.Extra = append(p.Extra, row)
		return true
	})
	return item.Raft
}

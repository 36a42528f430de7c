package envelope

import (
	"bytes"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// readCCFRecord reads a line of CCF's Raft trace: an object whose msg is an
// object itself, or the text of one. The function becomes the message.
func readCCFRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if !isBraced(s) || !bytes.Contains(s, []byte(`_trace"`)) || !bytes.Contains(s, []byte(`raft_trace"`)) {
		return false
	}

	text := unsafe.String(unsafe.SliceData(s), len(s))
	if !gjson.Valid(text) {
		return false
	}

	all := gjson.Parse(text)
	msg := all.Get("msg")
	if msg.Type == gjson.String {
		inner := msg.String()
		if !gjson.Valid(inner) {
			return false
		}
		msg = gjson.Parse(inner)
	}

	function := msg.Get("function").String()
	if function == "" {
		return false
	}
	if l, ok := model.LevelByName(all.Get("level").String()); ok {
		r.Level = l
	}
	if t := all.Get("h_ts"); t.Type == gjson.String && len(t.Str) > 10 {
		r.setTime(p.JSONStamp(&t))
	}

	state := msg.Get("state")
	if id := state.Get("node_id").String(); id != "" {
		r.Self = []byte(id)
	}

	add := func(key string, v gjson.Result) {
		if v.Exists() && v.Type != gjson.JSON {
			r.Fields = append(r.Fields, Field{[]byte(key), []byte(v.String())})
		}
	}

	add("term", state.Get("current_view"))
	add("last", state.Get("last_idx"))
	add("commit", state.Get("commit_idx"))
	add("to", msg.Get("to_node_id"))
	add("from", msg.Get("from_node_id"))
	add("packet", msg.Get("packet.msg"))
	add("granted", msg.Get("packet.vote_granted"))
	add("success", msg.Get("packet.success"))
	r.Msg = []byte("raft_trace " + function)
	return true
}

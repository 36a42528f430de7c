package model_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Events survive a JSON round trip, including inferred fields and a node with ID 0.
func TestEventJSON(t *testing.T) {
	for _, c := range []struct{ line, says string }{
		{`{"node":"0","kind":"sent","type":"MsgVoteResp","from":"0","to":"1","term":4,"reject":false,"inferred":["to","term"]}`, "sent 0->1 MsgVoteResp Term:4 (inferred: to, term)"},
		{`{"node":"1","kind":"received","type":"MsgApp","from":"0","to":"1","term":4}`, "received 0->1 MsgApp Term:4"},
		{`{"node":"1","kind":"sent","type":"MsgApp","from":"1","to":"0","term":4}`, "sent 1->0 MsgApp Term:4"},
		{`{"node":"0","kind":"progress","peer":"0","match":4}`, "progress Peer:0 Match:4"},
		{`{"node":"2","kind":"state","role":"Follower","term":4,"vote":"0","lead":"0"}`, "state Role:Follower Term:4 Vote:none Lead:none"},
		{`{"node":"2","kind":"state","role":"Leader","term":4,"commit":7,"inferred":["role","commit"]}`, "state Role:Leader Term:4 Commit:7 (inferred: role, commit)"},
		{`{"kind":"applied","index":4,"seq":9,"request":2,"hash":"a1","at":"kv/raft.go:7","func":"apply","guards":["isNew"]}`, "applied Index:4"},
		{`{"kind":"boot","snapshot":3,"tracer":"overlay","covers":[],"tracer_process":1,"sites":{"send":{"at":"a.go:1"},"vote":{"at":"b.go:2","func":"f"}}}`, "boot Snapshot:3"},
	} {
		var e model.Event
		if err := json.Unmarshal([]byte(c.line), &e); err != nil {
			t.Fatalf("%s: %v", c.line, err)
		}
		if says := e.String(); says != c.says {
			t.Errorf("%s is %q, and not %q", c.line, says, c.says)
		}
		if back := string(e.AppendJSON(nil)); back != c.line {
			t.Errorf("%s comes back as %s", c.line, back)
		}
	}
	if b, err := json.Marshal(model.PeerPath{Node: model.NodeZero}); err != nil || !strings.Contains(string(b), `"node":0`) {
		t.Errorf("%s, %v", b, err)
	}
}

package logtext

import (
	"strings"
	"testing"
)

// A line that is too long for its room keeps its words, its error and its time.
func TestAbridge(t *testing.T) {
	etcd := `{"level":"warn","ts":"2025-10-20T12:00:00Z","caller":"rafthttp/peer.go:1","msg":"lost it, \"all\" of it","remote-peer-id":"ab","error":"EOF"}`
	journal := `{"__CURSOR":"s=1;i=2","_PID":"7","MESSAGE":"became leader","_COMM":"etcd","__REALTIME_TIMESTAMP":"1"}`
	for _, c := range []struct {
		text string
		room int
		want string
	}{
		{etcd, 200, `{"level":"warn", "ts":"2025-10-20T12:00:00Z", "caller":"rafthttp/peer.go:1", "msg":"lost it, \"all\" of it", "remote-peer-id":"ab", "error":"EOF"}`},
		{etcd, 120, `{… "ts":"2025-10-20T12:00:00Z", … "msg":"lost it, \"all\" of it", "remote-peer-id":"ab", "error":"EOF"}`},
		{etcd, 90, `{… "ts":"2025-10-20T12:00:00Z", … "msg":"lost it, \"all\" of it", … "error":"EOF"}`},
		{etcd, 10, `{… "msg":"lost it, \"all\" of it", …}`},
		{journal, 40, `{… "MESSAGE":"became leader", …}`},
		{"app: " + journal, 40, `app: {… "MESSAGE":"became leader", …}`},
		{`[{"a":1},{"b":2}] and so on`, 9, `[{"a":1},{"b":2}] and so on`},
		{`{"level":"info","caller":"a/b/c.go:17","msg":"cut in the m`, 40, `{… "msg":"cut in the m`},
		{`{"msg":"cut in the mid`, 9, `{"msg":"cut in the mid`},
		{`{"msg":"two"} {"msg":"objects"}`, 9, `{"msg":"two"} {"msg":"objects"}`},
		{`{a:1,b:2,c:3}`, 9, `{a:1,b:2,c:3}`},
	} {
		if got := Abridge(c.text, c.room); got != c.want {
			t.Errorf("%s in %d columns:\n got %s\nwant %s", c.text, c.room, got, c.want)
		}
	}
}

// What is kept stands in the line; nothing is made up.
func TestAbridgeQuotes(t *testing.T) {
	line := `{"a":{"b":[1,2,{"c":"},{"}]},"time":"now","d":null,"message":"x","e":"\\","f":"` + strings.Repeat("y", 300) + `"}`
	for room := range 120 {
		got := Abridge(line, room)
		for piece := range strings.SplitSeq(strings.Trim(got, "{}"), "…") {
			for f := range strings.SplitSeq(strings.Trim(piece, ", "), `, "`) {
				if !strings.Contains(line, f) {
					t.Errorf("%d columns: %q is not in the line", room, f)
				}
			}
		}
	}
}

// A quoted line loses its prefix and keeps its message and its error.
func TestEssence(t *testing.T) {
	for line, want := range map[string]string{
		`{"level":"warn","ts":"2025-10-20T12:00:00Z","msg":"lost the stream to a peer","id":"ab","error":"EOF"}`:     "lost the stream to a peer: EOF",
		`{"time":"2025-10-20T12:00:00Z","msg":"raft","node":"1","kind":"sent","type":"MsgApp","to":"2"}`:             "sent type=MsgApp to=2",
		`{"msg":"raft","node":"1","kind":"send_failed","type":"MsgApp","peer":"2","text":"connection refused"}`:      "send_failed type=MsgApp peer=2: connection refused",
		`{"node":"2","kind":"sent","type":"MsgAppResp","from":"2","to":"1","index":55,"reject":false}`:               "sent MsgAppResp 2->1 index=55",
		"raft 2026/11/22 19:07:46.470953 DEBUG: 1 became leader at term 2":                                           "1 became leader at term 2",
		"2026-01-02T15:04:01.637271Z  INFO app::raft::replica: 3 entries are appended":                               "3 entries are appended",
		"Oct 20 12:00:00 host etcd[7]: 2019-03-01 10:00:00.1 W | rafthttp: dial tcp 10.0.0.1:2380: no route to host": "rafthttp: dial tcp 10.0.0.1:2380: no route to host",
	} {
		if got := Essence(line); got != want {
			t.Errorf("%s:\n got %s\nwant %s", line, got, want)
		}
	}
}

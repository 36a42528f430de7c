package logtext

import "testing"

func TestFindCaller(t *testing.T) {
	for line, want := range map[string]string{
		`{"source":{"function":"main.run","file":"/home/me/kv/raft.go","line":516},"msg":"sending message","node":1}`: "kv/raft.go:516",
		`time=12:00:00 level=INFO source=/home/me/kv/raft.go:7 msg="sending message" node=1`:                          "kv/raft.go:7",
		`{"level":"info","caller":"store/raft.go:12","msg":"sending message","node":1}`:                               "store/raft.go:12",
		`{"fields":{"message":"sending message","node":1},"filename":"src/main.rs","line_number":88}`:                 "src/main.rs:88",
		`{"event": "sending message", "node": 1, "pathname": "C:\\kv\\node.py", "lineno": 3}`:                         "kv/node.py:3",
		`2025-10-20T12:00:00.074Z  INFO kv: src/main.rs:88: sending message node=1`:                                   "src/main.rs:88",
		`12:00:00.074 [main] INFO Node.java:41 - sending message node=1`:                                              "Node.java:41",

		`12:00:00.074 INFO sending message node=1`:                                 "",
		`12:00:00.074 INFO sending message node=1 note=raft.go:12`:                 "",
		`{"error":"failed, caller=dial.go:12","msg":"sending message","node":1}`:   "",
		`{"file":"wal/0001.log","line":3,"msg":"sending message","node":1}`:        "",
		`{"level":"info","caller":"store/raft.go:12","msg":"other text","node":1}`: "",
	} {
		got := ""
		if at := FindCaller(line, "sending message"); at != nil {
			got = at.String()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

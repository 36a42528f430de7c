package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func TestTerminalRecording(t *testing.T) {
	const line = "\x1b[33mnode1-1  | \x1b[0m" + `{"time":"2026-01-02T03:04:05Z","node":"1","kind":"applied","index":7}`

	for _, before := range []string{"\r", "\r\x1b[2K", "\x1b[2K\r", "\x1b[0m\x1b[1A\r\x1b[K", "Enable Watch\r\x1b[2K"} {
		var it item.Item
		newReader().readLine(ascii.CloneWithSpareCapacity([]byte(before+line)), &it)

		if e := &it.Event; it.Dialect != dialect.Events || e.Kind != model.Applied || e.Writer == "" {
			t.Errorf("after %q: got %s by %q, in the dialect %v", before, e, e.Writer, it.Dialect)
		}
	}
}

func TestNodeInAStringField(t *testing.T) {
	for id, want := range map[string]model.NodeID{"2": 2, "n2": 2, "node2": 2, "node-2": 2, "server_2": 2, "req2": 0} {
		line := `{"level":"info","ts":1772359200.1,"msg":"sending RequestVote","id":"` + id + `","peer":"n1","term":1,"lastLogIndex":0}`

		var e model.Event
		readRecords(t, write(t, "app.log", []byte(line+"\n")), Options{}, func(x *model.Event) string { e = *x; return "" })
		if e.Kind != model.Sent || e.Node != want {
			t.Errorf("id %s: got %s by node %s, want node %s", id, &e, e.Node, want)
		}
	}
}

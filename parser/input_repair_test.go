package parser

import (
	"html"
	"strconv"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A line is read although its text was damaged on the way.
func TestDamagedText(t *testing.T) {
	const line = `{"level":"warn","ts":"2024-05-06T10:11:12.5Z","caller":"rafthttp/peer.go:1","msg":"peer became inactive (message send to peer failed)","peer-id":"3b5c7d9e1f20a4b6","error":"failed to dial 3b5c7d9e1f20a4b6 on stream Message (dial tcp 10.20.30.41:2380: i/o timeout)"}`
	quoted := strings.ReplaceAll(strings.ReplaceAll(line, `\`, `\\`), `"`, `\"`)
	for _, c := range []struct{ how, line string }{
		{"as it is", line},
		{"escaped by a web page", html.EscapeString(line)},
		{"with typographic quotes", strings.ReplaceAll(line, `"`, "\u201d")},
		{"with no-break spaces", strings.ReplaceAll(line, " ", "\u00a0")},
		{"in a table's quotes", `"` + strings.ReplaceAll(line, `"`, `""`) + `"`},
		{"within another record", `time="2024-05-06 10:11:12" level=info msg="` + quoted + `"`},
		{"within another record, cut", `time="2024-05-06 10:11:12" level=info msg="` + quoted[:len(quoted)-30] + `>`},
		{"with a page's line break", line + "<br>"},
		{"with a page's line break, within another record", `{"log":"` + quoted + `<br>","stream":"stderr","time":"2024-05-06T10:11:12.6Z"}`},
		{"cut by a pager", line[:len(line)-30] + ">"},
		{"cut within a name", line[:strings.Index(line, `"error"`)+4]},
		{"cut behind a name", line[:strings.Index(line, `"error"`)+8]},
		{"without its first bytes", line[9:]},
		{"coloured", "\x1b[33m" + line + "\x1b[0m"},
		{"coloured, within another record", `{"log":"\u001b[33m` + quoted + `\u001b[0m\n","stream":"stderr","time":"2024-05-06T10:11:12.6Z"}`},
	} {
		p, it := newReader(), item.Item{}
		if p.readLine([]byte(c.line), &it) != item.Raft || it.Dialect != dialect.EtcdServer {
			t.Errorf("%s: %s\nis not read", c.how, c.line)
			continue
		}
		if got := it.Event.String(); !strings.Contains(got, "3b5c7d9e1f20a4b6") || it.Event.Time.String() != "2024-05-06T10:11:12.5Z" {
			t.Errorf("%s: %s\ngot %s at %s", c.how, c.line, got, it.Event.Time)
		}
	}
}

// Records whose newlines were lost are all read.
func TestGluedRecords(t *testing.T) {
	const line = `{"level":"info","ts":"2024-05-06T10:11:12.5Z","caller":"x/y.go:1","msg":"3b5c7d9e1f20a4b6 became follower at term 7"}`
	p, it := newReader(), item.Item{}
	if p.readLine([]byte(line+line+line), &it) != item.Raft || it.Dialect != dialect.EtcdRaft || len(p.Extra) != 2 || p.Extra[1].Dialect != dialect.EtcdRaft {
		t.Errorf("got %s and %d more", it.Event.String(), len(p.Extra))
	}
}

// A damaged line in a known format is not mistaken for free-form text.
func TestDamagedWords(t *testing.T) {
	const line = `{"level":"warn","ts":"2024-05-06T10:11:12.5Z","logger":"raft","caller":"raft/raft.go:1","msg":"3b5c7d9e1f20a4b6 stepped down to follower since quorum is not active"}`
	for _, s := range []string{html.EscapeString(line), strings.ReplaceAll(line, " ", "\u00a0")} {
		p, it := newReader(), item.Item{}
		if p.readLine([]byte(s), &it) != item.Raft || it.Dialect != dialect.EtcdRaft || len(p.Extra) > 0 {
			t.Errorf("%s\ngot %s and %d more", s, it.Event.String(), len(p.Extra))
		}
	}
}

// A frame added by copying does not change a line's event.
func TestFramedLines(t *testing.T) {
	const line = `2024-05-06T10:11:12.500Z [ERROR] raft: failed to heartbeat to: peer=10.3.0.2:8300 error="dial tcp 10.3.0.2:8300: i/o timeout"`
	read := func(s string) string {
		var it item.Item
		newReader().readLine(ascii.WithSpareCapacity([]byte(s)), &it)
		return it.Event.String()
	}
	for _, framed := range []string{"│ " + line + "   │", "`" + line + "`", "> " + line, line + "^M", line + ",", "  " + strconv.Quote(line) + ","} {
		if got, want := read(framed), read(line); got != want || !strings.Contains(got, "10.3.0.2:8300") {
			t.Errorf("%s\ngot  %s\nwant %s", framed, got, want)
		}
	}
}

// A truncated ID is not taken for a node.
func TestCutID(t *testing.T) {
	var it item.Item
	newReader().readLine(ascii.WithSpareCapacity([]byte(`{"level":"warn","ts":"2024-05-06T10:11:12.5Z","msg":"peer became inactive (message send to peer failed)","peer-id":"3b5c7>`)), &it)
	if y := it.Event.Symptom; y == nil || y.Sign != model.LinkDown || len(y.Peer) > 0 {
		t.Errorf("got %s", it.Event.String())
	}
}

func TestBlanksBeforeClosingQuote(t *testing.T) {
	for _, quote := range []string{"`", `"`, "'"} {
		line := quote + "some words of a table:" + strings.Repeat(" ", 30) + quote
		if got := newReader().readLine(ascii.WithSpareCapacity([]byte(line)), &item.Item{}); got != item.NotRaft {
			t.Errorf("%s: %v", line, got)
		}
	}
}

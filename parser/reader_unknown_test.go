package parser

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A line is recognised after any prefix, and takes its time and writer from it.
func TestUnknownPrefixes(t *testing.T) {
	const (
		etcd   = `{"level":"warn","ts":"2024-05-06T10:11:12.5Z","caller":"etcdserver/raft.go:1","msg":"3b5c7d9e1f20a4b6 became leader at term 7"}`
		capns  = `2024-05-06 10:11:12.500000 I | raft: 3b5c7d9e1f20a4b6 became leader at term 7`
		golog  = `raft2024/05/06 10:11:12 INFO: 3b5c7d9e1f20a4b6 became leader at term 7`
		consul = `2024-05-06T10:11:12.500Z [INFO]  agent.server.raft: election won: term=7 tally=2`
		nats   = `[7] 2024/05/06 10:11:12.500000 [WRN] RAFT [aB3dE5gH - _meta_] Falling behind in health check, commit 5 != applied 3`
		bare   = `3b5c7d9e1f20a4b6 became leader at term 7`
	)
	inner, whole := "2024-05-06T10:11:12.5Z", "2024-05-06T10:11:12Z"
	for _, c := range []struct{ before, line, time, writer string }{
		{"May  6 12:11:13 alpha-1 etcd[825]: ", capns, inner, "alpha-1"},
		{"May  6 12:11:13 alpha-1 etcd[825]: ", golog, whole, "alpha-1"},
		{"mai 06 12:11:13 alpha-1 etcd[825]: ", capns, inner, "alpha-1"},
		{"2024-05-06T10:11:12.600000000Z stderr F ", golog, whole, ""},
		{"10.20.30.41: ", etcd, inner, "10.20.30.41"},
		{"alpha-1 ", etcd, inner, "alpha-1"},
		{"alpha-1 >>> ", consul, inner, "alpha-1"},
		{"12:11:13 alpha-1 | ", etcd, inner, "alpha-1"},
		{"Line 3624: ", etcd, inner, ""},
		{"Line 3624: ", bare, "", ""},
		{"3624: ", nats, inner, ""},
		{"12:", consul, inner, ""},
		{"> ", nats, inner, ""},
		{"> > ", etcd, inner, ""},
		{"|| ", capns, inner, ""},
		{"@@ ", etcd, inner, ""},
		{"STREAM: ", consul, inner, ""},
		{"queue ", nats, inner, ""},
		{"2024/05/06 10:11:12.500 raft.go:857: [info] ", bare, inner, ""},
		{"[2024-05-06 10:11:12,500][INFO][main][c.x.Raft]: ", bare, inner, ""},
		{"2024-05-06 12:11:12.500 CEST 0325 INFO [orderer] run -> ", bare, inner, ""},
		{"6/5/24 10:11:12 AM alpha-1/etcd/info -- ", bare, "2024-06-05T10:11:12Z", "alpha-1/etcd/info"},
		{"1.7149902725e+09\tinfo\t", bare, inner, ""},
		{"05/06/2024 10:11:12 AM", capns, inner, ""},
		{"<alpha-1> {2024-05-06T10:11:12.5Z} (info) ", bare, inner, "alpha-1"},
		{"2024-05-06 10:11:12.500 [vault] ", consul, inner, ""},
	} {
		p := newReader()
		p.Clock.Written = time.Date(2024, 6, 20, 0, 0, 0, 0, time.UTC)
		it := item.Item{}
		if p.readLine([]byte(c.before+c.line), &it) != item.Raft || it.Dialect == dialect.None {
			t.Errorf("%s%s\nis not read", c.before, c.line)
			continue
		}
		if got := it.Event.Time.String(); got != c.time || it.Event.Writer != c.writer {
			t.Errorf("%s%s\ngot  %q by %q\nwant %q by %q", c.before, c.line, got, it.Event.Writer, c.time, c.writer)
		}
	}
}

// A Raft message quoted in the middle of a sentence is not a log record.
func TestProse(t *testing.T) {
	for _, s := range []string{
		`2024-05-06 10:11:12 INFO shop.Orders - the customer wrote that 3b5c7d9e1f20a4b6 became leader at term 7 of the club`,
		`After the upgrade we saw on all our machines that 3b5c7d9e1f20a4b6 became leader at term 7`,
	} {
		p, it := newReader(), item.Item{}
		if p.readLine([]byte(s), &it) == item.Raft && it.Dialect != dialect.None {
			t.Errorf("%s\nis read as %s", s, it.Event.String())
		}
	}
}

// A collector's later timestamp never overrides a line's own, whichever reader parses it.
func TestInnermostStampOfJSON(t *testing.T) {
	for _, msg := range []string{"8e9e05c52164694d became leader at term 2", "8e9e05c52164694d switched to configuration voters=(1 2 3)"} {
		var it item.Item
		newReader().readLine(ascii.CloneWithSpareCapacity([]byte(`2024-05-06T10:59:00.000000000Z stderr F {"level":"info","ts":"2024-05-06T10:11:12Z","msg":"`+msg+`"}`)), &it)
		if got := it.Event.Time.String(); got != "2024-05-06T10:11:12Z" {
			t.Errorf("%s: %s", msg, got)
		}
	}
}

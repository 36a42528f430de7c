package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The parts of a record are found whatever their keys.
func TestRecordsOfAnyService(t *testing.T) {
	for _, c := range []struct{ line, time, writer, want string }{
		{`{"Received":"2024-05-06 10:11:13","Raw":{"Text":"2024-05-06T10:11:12.500Z [INFO]  agent.server.raft: election won: term=7 tally=2","Sev":"INFO"},"OriginHost":"srv-2"}`,
			"2024-05-06T10:11:12.5Z", "srv-2", "symptom Role:Leader Term:7 Count:2 Symptom:role"},
		{`{"Time":"2024-05-06T10:11:12.5Z","Action":"output","Package":"x","Test":"TestA","Output":"    raft2024/05/06 10:11:12 INFO: 3b5c7d9e1f20a4b6 became leader at term 7\n"}`,
			"2024-05-06T10:11:12Z", "", "symptom Role:Leader Term:7 Symptom:role Self:3b5c7d9e1f20a4b6"},
		{`{"when":1715000000.5,"payload":{"body":"3b5c7d9e1f20a4b6 became leader at term 7"},"src":{"machine":"alpha-1"},"lev":"warning"}`,
			"2024-05-06T12:53:20.5Z", "alpha-1", "symptom Role:Leader Term:7 Symptom:role Self:3b5c7d9e1f20a4b6"},
	} {
		p, it := newReader(), item.Item{}
		if p.readLine([]byte(c.line), &it) != item.Raft || it.Dialect == dialect.None {
			t.Errorf("%s\nis not read", c.line)
			continue
		}
		if got := it.Event.String(); got != c.want || it.Event.Time.String() != c.time || it.Event.Writer != c.writer {
			t.Errorf("%s\ngot  %s at %s by %q\nwant %s at %s by %q", c.line, got, it.Event.Time, it.Event.Writer, c.want, c.time, c.writer)
		}
	}
}

// journald keeps a field that is given twice as a list.
func TestMessageGivenTwice(t *testing.T) {
	p, it := newReader(), item.Item{}
	p.readLine([]byte(`{"__REALTIME_TIMESTAMP":"1715000000123456","_HOSTNAME":"n1","MESSAGE":["raft: state follows","3b5c7d9e1f20a4b6 became leader at term 7"]}`), &it)
	if len(p.Extra) != 1 || p.Extra[0].Dialect != dialect.EtcdRaft || p.Extra[0].Event.Writer != "n1" {
		t.Errorf("got %s and %d more", it.Event.String(), len(p.Extra))
	}
}

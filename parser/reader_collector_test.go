package parser

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// TestCollectorEnvelopes opens what collectors put around lines, and reads a
// Ready loop's line and a describer's after each.
func TestCollectorEnvelopes(t *testing.T) {
	for _, s := range packtest.CollectorSamples(t) {
		p := newReader()
		p.Clock.Written = time.Date(2024, 6, 1, 12, 0, 0, 0, time.UTC)
		r := envelope.Record{Msg: []byte(s.Line)}
		p.envelopes.Open(&r)
		if at := r.Time.String(); at != s.Time || r.Writer != s.Writer || string(r.Msg) != s.Want {
			t.Errorf("%s\ngot  %q %q %q\nwant %q %q %q", s.Line, at, r.Writer, r.Msg, s.Time, s.Writer, s.Want)
		}
		for _, inner := range []struct {
			text string
			kind model.Kind
			part item.Part
		}{
			{"ready() HAS_READY for a-0: raft_state=Leader, term=1, commit=0, leader=2", model.State, item.NoPart},
			{"sending 2->1 MsgApp Term:1 Log:1/2 Commit:2", model.Sent, item.MessagePart},
		} {
			line := wrap(s.Line, inner.text)
			it := item.Item{}
			if p.readLine([]byte(line), &it) != item.Raft || it.Event.Kind != inner.kind || it.Part != inner.part {
				t.Errorf("%s\nis read as %s", line, it.Event.String())
				continue
			}
			if got := it.Event.Time.String(); got != s.Time {
				t.Errorf("%s\nis dated %q, want %q", line, got, s.Time)
			}
			if it.Event.Writer != s.Writer {
				t.Errorf("%s\nis by %q, want %q", line, it.Event.Writer, s.Writer)
			}
		}
	}
}

// wrap puts another message into a sample.
func wrap(sample, text string) string {
	const message, bytes = "became leader", "[98,101,99,97,109,101,32,108,101,97,100,101,114]"
	if strings.Contains(sample, bytes) {
		var codes []int
		for _, c := range []byte(text) {
			codes = append(codes, int(c))
		}
		list, _ := json.Marshal(codes)
		return strings.Replace(sample, bytes, string(list), 1)
	}
	return strings.Replace(sample, message, text, 1)
}

// A Loki response among other lines gives its records oldest first.
func TestLokiResponseAmongLines(t *testing.T) {
	const log = `2024-05-06T10:11:11Z sending 1->2 MsgApp Term:1 Log:1/1
{"status":"success","data":{"result":[{"stream":{"pod":"kv-1"},"values":[` +
		`["1714990273000000000","sending 1->2 MsgApp Term:1 Log:1/3"],["1714990272000000000","sending 1->2 MsgApp Term:1 Log:1/2"]]}]}}
`
	_, events := collect(t, []string{write(t, "all.log", []byte(log))}, Options{})

	var got []string
	for _, e := range events {
		got = append(got, fmt.Sprint(e.Time.Time().UTC().Second(), " ", e.Index, " ", e.Writer))
	}
	if want := []string{"11 1 ", "12 2 kv-1", "13 3 kv-1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// grep puts the name of the file before a panic, which has no header of its own.
func TestPanicAfterFileName(t *testing.T) {
	for line, want := range map[string]string{
		"node2.log:panic: tocommit(9) is out of range": "node2.log",
		"node2.log:thread 'main' panicked":             "node2.log",
		"node2.log:permission denied":                  "",
	} {
		r := envelope.Record{Msg: []byte(line)}
		newReader().envelopes.Open(&r)
		if r.Writer != want {
			t.Errorf("%s: the writer is %q, want %q", line, r.Writer, want)
		}
	}
}

package parser

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// TestCollectorEnvelopes opens what collectors put around lines, and reads a
// Ready loop's line and a describer's after each.
func TestCollectorEnvelopes(t *testing.T) {
	for _, s := range envelope.CollectorSamples {
		p := newReader()
		p.Clock.Written = time.Date(2024, 6, 1, 12, 0, 0, 0, time.UTC)
		r := envelope.Record{Msg: []byte(s.Line)}
		p.envelopes.Open(&r)
		if at := r.Time.String(); at != s.Time || r.Writer != s.Writer || string(r.Msg) != s.Want {
			t.Errorf("%s\ngot  %q %q %q\nwant %q %q %q", s.Line, at, r.Writer, r.Msg, s.Time, s.Writer, s.Want)
		}
		for _, inner := range []struct {
			text string
			kind raftdiag.Kind
			part item.Part
		}{
			{"ready() HAS_READY for a-0: raft_state=Leader, term=1, commit=0, leader=2", raftdiag.State, item.NoPart},
			{"sending 2->1 MsgApp Term:1 Log:1/2 Commit:2", raftdiag.Sent, item.MessagePart},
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

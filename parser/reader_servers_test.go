package parser

import (
	"bytes"
	"io"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/loggen"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// serverLines are the samples of all dialects, and what busy servers print.
func serverLines(t *testing.T) (lines [][]byte) {
	t.Helper()
	for _, sample := range packtest.SampleLines(t) {
		lines = append(lines, []byte(sample))
	}
	for _, form := range []loggen.Form{loggen.EtcdDebug, loggen.EtcdPeerDown, loggen.Consul, loggen.NATS} {
		var b bytes.Buffer
		if _, err := loggen.Write(loggen.Config{Form: form, Size: 20e3}, func(int) io.Writer { return &b }); err != nil {
			t.Fatal(err)
		}
		lines = append(lines, bytes.Split(bytes.TrimSpace(b.Bytes()), []byte("\n"))...)
	}
	return lines
}

func TestServerEqualsGeneralPath(t *testing.T) {
	p, taken := newReader(), 0
	for _, whole := range serverLines(t) {
		for n := len(whole); n > 20; n -= 7 {
			s := ascii.CloneWithSpareCapacity(bytes.TrimSpace(whole[:n]))
			fast, slow := item.Item{Row: -1}, item.Item{Row: -1}
			if len(s) == 0 || !envelope.HasSystemHead(s) || !p.readServerLine(s, &fast) {
				continue
			}
			taken++
			p.readBuiltin(s, &slow)
			if fast.Event.String() != slow.Event.String() || fast.Event.Time != slow.Event.Time || fast.Event.Group != slow.Event.Group || fast.Dialect != slow.Dialect || fast.Envelope != slow.Envelope {
				t.Errorf("%s\ngot  %+v\nwant %+v", s, fast, slow)
			}
		}
	}
	if taken < 500 {
		t.Errorf("only %d lines take the fast path", taken)
	}
}

func TestEveryRuleIsACandidate(t *testing.T) {
	x := builtinPacks().rules()
	for n, r := range x.rules {
		for _, value := range []string{"1", "12", "123", "1234"} {
			var s []byte
			for _, part := range r.t.Parts {
				if s = append(s, part.Text...); part.Text == "" {
					s = append(s, value...)
				}
			}
			if !slices.Contains(x.of[anyHead]().Find(s, nil), int32(n)) {
				t.Errorf("%q is no candidate for %q", r.Text, s)
			}
		}
	}
}

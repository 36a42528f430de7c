package parser

import (
	"bytes"
	"io"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/loggen"
)

// serverLines are the samples of all dialects, and what busy servers print.
func serverLines(t *testing.T) (lines [][]byte) {
	t.Helper()
	for _, sample := range packSampleLines(t) {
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
			s := cloneWithSpareCapacity(bytes.TrimSpace(whole[:n]))
			fast, slow := item{row: -1}, item{row: -1}
			if len(s) == 0 || !hasSystemHead(s) || !p.readServerLine(s, &fast) {
				continue
			}
			taken++
			p.readBuiltin(s, &slow)
			if fast.ev.String() != slow.ev.String() || fast.ev.Time != slow.ev.Time || fast.ev.Group != slow.ev.Group || fast.dialect != slow.dialect || fast.env != slow.env {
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

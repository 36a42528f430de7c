package parser

import (
	"bytes"
	"io"
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// The fast paths give the same results as a fresh reader.
func TestFastPathsEqualGeneralPath(t *testing.T) {
	for _, form := range []workload.Form{workload.Events, workload.ReadyLoop, workload.UnknownPrefix} {
		var b bytes.Buffer
		c := workload.Config{Form: form, Groups: 4, Size: 150e3, Noise: 0.2}
		if _, err := workload.Write(c, func(int) io.Writer { return &b }); err != nil {
			t.Fatal(err)
		}
		p, repeated := newReader(), 0
		for line := range bytes.SplitSeq(bytes.TrimSpace(b.Bytes()), []byte("\n")) {
			if p.messages.ReadSamePrefix(ascii.CloneWithSpareCapacity(line), &item.Item{}) {
				repeated++
			}
			fresh := newReader()
			got, want := item.Item{}, item.Item{Row: -1}
			if is, should := p.readLine(ascii.CloneWithSpareCapacity(line), &got), fresh.readBuiltin(ascii.CloneWithSpareCapacity(line), &want); is != should || is == item.Raft && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s\ngot  %+v\nwant %+v", line, got, want)
			}
			if got.Event.Time == model.NoStamp {
				t.Fatalf("%s has no time", line)
			}
		}
		if form == workload.UnknownPrefix && repeated == 0 {
			t.Errorf("%v: the reader remembers nothing", form)
		}
	}
}

// serverLines are the samples of all dialects, and what busy servers print.
func serverLines(t *testing.T) (lines [][]byte) {
	t.Helper()
	for _, sample := range packtest.SampleLines(t) {
		lines = append(lines, []byte(sample))
	}
	for _, form := range []workload.Form{workload.EtcdDebug, workload.EtcdPeerDown, workload.Consul, workload.NATS} {
		var b bytes.Buffer
		if _, err := workload.Write(workload.Config{Form: form, Size: 20e3}, func(int) io.Writer { return &b }); err != nil {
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

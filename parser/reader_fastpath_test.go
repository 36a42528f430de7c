package parser

import (
	"bytes"
	"io"
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/loggen"
)

// The fast paths and the remembered shapes give what a reader without memory gives.
func TestFastPathsEqualGeneralPath(t *testing.T) {
	for _, form := range []loggen.Form{loggen.Events, loggen.ReadyLoop, loggen.UnknownPrefix} {
		var b bytes.Buffer
		if _, err := loggen.Write(loggen.Config{Form: form, Groups: 4, Size: 150e3, Noise: 0.2}, func(int) io.Writer { return &b }); err != nil {
			t.Fatal(err)
		}
		p := newReader()
		p.skipsFreeform = true
		for line := range bytes.SplitSeq(bytes.TrimSpace(b.Bytes()), []byte("\n")) {
			fresh := newReader()
			fresh.skipsFreeform = true
			got, want := item{}, item{row: -1}
			if is, should := p.readLine(cloneWithSpareCapacity(line), &got), fresh.readBuiltin(cloneWithSpareCapacity(line), &want); is != should || is == raft && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s\ngot  %+v\nwant %+v", line, got, want)
			}
			if got.ev.Time == raftdiag.NoStamp {
				t.Fatalf("%s has no time", line)
			}
		}
		if form != loggen.UnknownPrefix && len(p.others.known) == 0 || form == loggen.UnknownPrefix && len(p.around.before) == 0 {
			t.Errorf("%v: the reader remembers nothing", form)
		}
	}
}

// A shape is not remembered where other digits make a line of Raft, or give it another time.
func TestShapesWhoseDigitsMatter(t *testing.T) {
	const head = "2025-10-20T12:00:01.000000Z  INFO app::net: "
	for _, pair := range [][2]string{
		{"dial tcp 10.0.0.1:5432: connect: connection refused", "dial tcp 10.0.0.1:2379: connect: connection refused"},
		{"2025-10-20T12:00:01.000000Z request served", "2025-10-20T11:00:01.000000Z request served"},
	} {
		p, fresh := newReader(), newReader()
		p.skipsFreeform, fresh.skipsFreeform = true, true
		var got, want item
		p.readLine([]byte(head+pair[0]), &item{})
		p.readLine([]byte(head+pair[1]), &got)
		fresh.readLine([]byte(head+pair[1]), &want)
		if !reflect.DeepEqual(got, want) || len(p.others.known) > 0 {
			t.Errorf("%s\ngot  %+v\nwant %+v", pair[1], got, want)
		}
	}
}

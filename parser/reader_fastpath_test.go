package parser

import (
	"bytes"
	"io"
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/loggen"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The fast paths give what a reader without memory gives.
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
			got, want := item.Item{}, item.Item{Row: -1}
			if is, should := p.readLine(ascii.CloneWithSpareCapacity(line), &got), fresh.readBuiltin(ascii.CloneWithSpareCapacity(line), &want); is != should || is == item.Raft && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s\ngot  %+v\nwant %+v", line, got, want)
			}
			if got.Event.Time == raftdiag.NoStamp {
				t.Fatalf("%s has no time", line)
			}
		}
		if form == loggen.UnknownPrefix && len(p.around.before) == 0 {
			t.Errorf("%v: the reader remembers nothing", form)
		}
	}
}

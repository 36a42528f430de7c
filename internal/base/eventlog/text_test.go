package eventlog

import (
	"bytes"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/raftdiag/raftdiag/model"
)

// The cases give events as JSON lines and expect text. With the command "block", consecutive lines form one block.
func TestText(t *testing.T) {
	datadriven.RunTest(t, "testdata/text", func(t *testing.T, d *datadriven.TestData) string {
		var events []*model.Event
		for line := range strings.Lines(d.Input) {
			e := new(model.Event)
			if err := e.UnmarshalJSON([]byte(line)); err != nil {
				d.Fatalf(t, "%s: %v", line, err)
			}
			events = append(events, e)
		}
		var out bytes.Buffer
		s := Text(&out, !d.HasArg("prefix"))
		switch d.Cmd {
		case "block":
			s.EmitBlock(events)
		case "events":
			for _, e := range events {
				s.Emit(e)
			}
		default:
			d.Fatalf(t, "no such command")
		}
		return out.String()
	})
}

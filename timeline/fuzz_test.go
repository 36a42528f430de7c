package timeline

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// FuzzTimeline checks that arbitrary events cause no panic, and that the order of the logs does not matter.
func FuzzTimeline(f *testing.F) {
	for _, name := range []string{"no-address", "node-restart", "log-lost"} {
		r, err := lab.Stage(f.Context(), name, 2)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(workload.Few(r.Events, 1))
		f.Add(workload.Few(r.Events, 3))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var events []model.Event
		lines := map[string]int64{}
		for line := range bytes.Lines(text) {
			var e model.Event
			if len(events) == 300 || e.UnmarshalJSON(line) != nil {
				continue
			}
			e.Pos.Source = fmt.Sprintf("n%d.log", e.Node%4)
			lines[e.Pos.Source]++
			e.Pos.Line = lines[e.Pos.Source]
			events = append(events, e)
		}
		if len(events) == 0 {
			return
		}
		names := sources(events)
		was := dump(t, load(events, names...))
		slices.Reverse(names)
		if is := dump(t, load(events, names...)); is != was {
			t.Errorf("another order of the logs gives another answer:\n%s\n%s", was, is)
		}
		all := load(events)
		for _, g := range all.Groups() {
			for _, tl := range all.Build(g) {
				tl.Transcript(Filter{})
			}
		}
	})
}

package parser

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// labLogs returns the logs of two short lab runs, in every style.
func labLogs(f testing.TB) (logs [][]byte) {
	f.Helper()
	for name, seed := range map[string]uint64{"no-address": 2, "node-restart": 3} {
		r, err := lab.Stage(f.Context(), name, seed)
		if err != nil {
			f.Fatal(err)
		}
		logs = append(logs, workload.Excerpts(r.Events)...)
	}
	return logs
}

// FuzzRead reads any bytes as a log. Every line is counted, and events come in the
// order of their lines, unless the text is an export: that has its own order, and
// its records are counted.
func FuzzRead(f *testing.F) {
	for _, log := range labLogs(f) {
		f.Add(log)
	}
	f.Fuzz(func(t *testing.T, log []byte) {
		var last, earlier, events int64
		r, err := Read(context.Background(), []string{"-"}, Options{
			Stdin: bytes.NewReader(log), Workers: 1,
			Open: func(string, int) func(*model.Event) {
				return func(e *model.Event) {
					events++
					if e.Pos.Line < last {
						earlier = e.Pos.Line
					}
					last = max(last, e.Pos.Line)
				}
			},
		})
		if err != nil {
			return
		}
		defer r.Close()
		for _, in := range r.Inputs {
			if in.Events < 0 || in.Events > events || in.Garbled < 0 || in.Garbled > in.Lines {
				t.Errorf("%d lines, %d events of %d, %d garbled", in.Lines, in.Events, events, in.Garbled)
			}
			if strings.Contains(in.Format, "from ") {
				continue
			}
			if earlier > 0 {
				t.Errorf("line %d after line %d", earlier, last)
			}
			if in.Lines < last {
				t.Errorf("%d lines, and an event at line %d", in.Lines, last)
			}
		}
	})
}

package watch

import (
	"bytes"
	"path/filepath"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/model"
)

// A log that is costly to diagnose is diagnosed when a stall begins, and not before. The clock and the costs are simulated.
func TestPreviewEndsPause(t *testing.T) {
	const (
		half    = 1 << 20 // the stall begins after this
		perTick = 1000    // bytes, about as the log's own clock has it
		cost    = 10 * time.Second
	)
	text := workload.Incidents(1, 2*half)
	path := filepath.Join(t.TempDir(), "cluster.log")
	w := newWatcher(Options{Inputs: []string{path}})
	defer w.files.close()

	written, now := 0, time.Unix(0, 0)
	tick := func(size int) *diagnosis {
		end := written + size + bytes.IndexByte(text[written+size:], '\n') + 1
		write(t, path, text[written:end])
		written, now = end, now.Add(readEvery)
		w.files.scan(t.Context())
		w.files.readAll(t.Context())
		w.dirty, w.isPreviewed = true, false

		work := w.takeDue(t.Context(), now)
		if work == nil {
			return nil
		}
		l := work()
		l.At, l.Took, l.CPU = now, 0, 0
		if l.isPreview {
			w.schedule.NotePreview(l.Report, l.Cost, now)
			return nil
		}
		l.Took, l.CPU = cost, cost
		w.recordDiagnosis(l, now)
		return l
	}

	if first := tick(half - 10*perTick); first == nil || !isAllClear(first.Report) {
		t.Fatalf("the first diagnosis: %+v", first)
	}

	var l *diagnosis
	for l == nil && written < half+workload.IncidentSize {
		l = tick(perTick)
	}
	if l == nil {
		t.Fatal("the stall is not diagnosed")
	}
	if a := l.Report.Answer; a.State != model.Down {
		t.Errorf("after %d bytes, the answer is %s: %s", written, a.State, a.Headline)
	}
	if w.schedule.IsPreviewDue(now.Add(time.Hour)) {
		t.Error("previews stand in for the diagnosis that must confirm the stall")
	}
}

func TestTailOfBuffer(t *testing.T) {
	var all logBuffer
	all.add(lines("n1", 0, 10_000))

	tail := all.tail(300_000)
	if tail.size < 300_000 || tail.size >= 300_000+2*pieceSize || tail.before*100+tail.size != all.size {
		t.Errorf("got %d bytes after %d lines", tail.size, tail.before)
	}
	if all.size != 1_000_000 || all.before != 0 {
		t.Errorf("the buffer has changed to %d bytes after %d lines", all.size, all.before)
	}
}

package watch

import (
	"bytes"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/model"
)

// A pacedWatcher follows a log that is costly to diagnose. The clock and the costs are simulated.
type pacedWatcher struct {
	*watcher
	t       *testing.T
	text    []byte
	written int
	now     time.Time
}

const perTick = 1000 // bytes, about as the log's own clock has it

func newPacedWatcher(t *testing.T, text []byte) *pacedWatcher {
	w := newWatcher(Options{Inputs: []string{filepath.Join(t.TempDir(), "cluster.log")}})
	t.Cleanup(func() { w.files.close() })
	return &pacedWatcher{watcher: w, t: t, text: text, now: time.Unix(0, 0)}
}

// tick appends size bytes, and returns the diagnosis of the whole buffer, if one was due. That costs as much as given.
func (w *pacedWatcher) tick(size int, cost time.Duration) *diagnosis {
	end := w.written + size + bytes.IndexByte(w.text[w.written+size:], '\n') + 1
	write(w.t, w.Inputs[0], w.text[w.written:end])
	w.written, w.now = end, w.now.Add(readEvery)
	w.files.scan(w.t.Context())
	w.files.readAll(w.t.Context())
	w.dirty, w.isPreviewed = true, false

	work := w.takeDue(w.t.Context(), w.now)
	if work == nil {
		return nil
	}
	l := work()
	l.At, l.Took, l.CPU = w.now, 0, 0
	if l.isPreview {
		w.recordPreview(l, w.now)
		return nil
	}
	l.Took, l.CPU = cost, cost
	w.recordDiagnosis(l, w.now)
	return l
}

// A log is diagnosed when a stall begins, and not before.
func TestPreviewEndsPause(t *testing.T) {
	const (
		half = 1 << 20 // the stall begins after this
		cost = 10 * time.Second
	)
	w := newPacedWatcher(t, workload.Incidents(1, 2*half))
	if first := w.tick(half-10*perTick, cost); first == nil || !isAllClear(first.Report) {
		t.Fatalf("the first diagnosis: %+v", first)
	}

	var l *diagnosis
	for l == nil && w.written < half+workload.IncidentSize {
		l = w.tick(perTick, cost)
	}
	if l == nil {
		t.Fatal("the stall is not diagnosed")
	}
	if a := l.Report.Answer; a.State != model.Down {
		t.Errorf("after %d bytes, the answer is %s: %s", w.written, a.State, a.Headline)
	}
	if w.schedule.IsPreviewDue(w.now.Add(time.Hour)) {
		t.Error("previews stand in for the diagnosis that must confirm the stall")
	}
}

func TestHealthyUpdatesComeFromNewestLines(t *testing.T) {
	const cost = time.Second
	w := newPacedWatcher(t, workload.Incidents(0, 2<<20))
	first := w.tick(1<<20, cost)

	for range 20 * time.Second / readEvery {
		if w.tick(perTick, cost) != nil {
			t.Fatalf("the whole buffer is diagnosed again after %v", w.now.Sub(first.At))
		}
	}
	shown := strings.Join(renderScreen(w.currentUpdate(nil, w.now, false), nil, w.now, 100, 50, false), "\n")

	old := *first.Report.Groups[0].Nodes[0].Commit
	commit := *w.preview.Groups[0].Nodes[0].Commit
	row := regexp.MustCompile(fmt.Sprintf(`Leader +1 +%d\b`, commit))
	if commit <= old || !row.MatchString(shown) || !strings.Contains(shown, "same state at") {
		t.Errorf("commit has gone from %d to %d, and the screen is:\n%s", old, commit, shown)
	}
}

func TestIndexesOfDifferentTimesAreNotMixed(t *testing.T) {
	commitsAt := func(leader, follower *uint64) model.Group {
		return model.Group{Nodes: []model.NodeState{{Node: "1", Commit: leader}, {Node: "2", Commit: follower}}}
	}

	old := commitsAt(new(uint64(5)), new(uint64(5)))
	if g := withProgress(&old, &model.Report{Groups: []model.Group{commitsAt(new(uint64(90)), nil)}}); g != nil {
		t.Errorf("node 2 seems to lag: %+v", g.Nodes)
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

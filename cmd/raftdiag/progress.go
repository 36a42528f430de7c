package main

import (
	"fmt"
	"io"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// A meter announces the cost of very large inputs and draws a progress bar on a terminal. It prints nothing for small
// inputs.
type meter struct {
	mu    sync.Mutex
	w     io.Writer
	draws bool // w is a terminal
	start time.Time
	last  time.Time
	shown bool
	ended bool

	stopStatus func() // ends the status line of a pipe; may be nil
}

const (
	largeInput     = 64 << 20
	hugeInput      = 1 << 30
	maxCompression = 32 // logs rarely compress better
	slowInput      = 2 * time.Second
	meterEvery     = 200 * time.Millisecond
)

// newMeter returns nil if quiet is set. A nil meter prints nothing.
func newMeter(w io.Writer, quiet bool) *meter {
	if quiet {
		return nil
	}
	return &meter{w: w, draws: stream.IsTerminal(w), start: time.Now()}
}

// announce prints the cost of the inputs if their uncompressed size reaches hugeInput. It returns m.
func (m *meter) announce(inputs []string, cost func(text int64) string) *meter {
	if m == nil {
		return nil
	}
	m.announceWait(inputs, "(hint: for a live view, pipe into raftdiag watch)\n")

	var paths []string
	size := int64(0)
	for _, f := range parser.Find(inputs) {
		if f.Info != nil && !f.Pipe {
			paths, size = append(paths, f.Name), size+f.Info.Size()
		}
	}

	if size < hugeInput/maxCompression {
		return m
	}
	if text := intake.TextSize(paths); text >= hugeInput {
		fmt.Fprintf(m.w, "raftdiag: %s\n", cost(text))
	}
	return m
}

// announceWait covers a pipe from a running cluster, which would leave the terminal blank. hint is a line, or empty.
func (m *meter) announceWait(inputs []string, hint string) {
	if m != nil && m.draws && slices.Contains(inputs, "-") {
		time.AfterFunc(slowInput, func() { m.explainWait(hint) })
	}
}

func (m *meter) explainWait(hint string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.ended && !m.shown {
		fmt.Fprint(m.w, "raftdiag: reading standard input until it ends; Ctrl-C stops at the lines so far\n"+hint)
		m.shown = true // clear then erases the echo of Ctrl-C
	}
}

// eventCompression is the minimum ratio of log size to stored event size; see docs/SCALE.md.
const eventCompression = 6

// analysisCost describes the memory and disk space needed to analyze total bytes of logs.
func analysisCost(total int64) string {
	return fmt.Sprintf("%s of logs need about 1 GB of memory and up to %s in %s (TMPDIR); "+
		"more memory if one group has millions of messages or thousands of groups have findings",
		gigabytes(total), gigabytes(total/eventCompression), os.TempDir())
}

func gigabytes(n int64) string { return fmt.Sprintf("%.1f GB", float64(n)/(1<<30)) }

// progress returns the parser's progress callback, or nil for a nil meter.
func (m *meter) progress() func(done, total int64) {
	if m == nil {
		return nil
	}
	return m.update
}

func (m *meter) update(done, total int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now()
	isVisible := m.draws && !m.ended && max(done, total) >= largeInput
	isDue := now.Sub(m.last) >= meterEvery || done == total
	if !isVisible || !isDue {
		return
	}
	m.last, m.shown = now, true
	fmt.Fprintf(m.w, "\r\x1b[K%s", bar(done, total, now.Sub(m.start)))
}

// clear erases the bar or the status line, and stops further updates.
func (m *meter) clear() {
	if m == nil {
		return
	}
	if m.stopStatus != nil {
		m.stopStatus()
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	m.ended = true
	if m.shown {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
}

// bar formats the progress. A total of 0 means unknown, and omits the bar itself.
func bar(done, total int64, took time.Duration) string {
	const mb = 1 << 20
	rate := ""
	if s := took.Seconds(); s > 0 {
		rate = fmt.Sprintf(", %.0f MB/s", float64(done)/mb/s)
	}
	if total <= 0 {
		return fmt.Sprintf("reading: %d MB%s", done/mb, rate)
	}

	done = min(done, total)
	if done > 0 && done < total && took >= time.Second {
		left := time.Duration(float64(took) * float64(total-done) / float64(done))
		rate += fmt.Sprintf(", %s left", max(left.Round(time.Second), time.Second))
	}

	const width = 24
	full := int(done * width / total)
	cells := make([]byte, width)
	for i := range cells {
		cells[i] = '.'
		if i < full {
			cells[i] = '#'
		}
	}
	return fmt.Sprintf("reading [%s] %3d%% of %d MB%s", cells, done*100/total, total/mb, rate)
}

package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/pace"
	"github.com/raftdiag/raftdiag/internal/command/pipestatus"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/internal/command/watch"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// showPipeStatus keeps the state of the cluster on one line of the terminal while q reads standard input, in place of the
// meter. It replaces q.Stdin. The line is erased when the input ends, or by clear. Each incident and recovery gets a line above it.
//
// It does nothing if there are other inputs, since the state of one log may contradict that of all.
func (m *meter) showPipeStatus(ctx context.Context, q *analysis.Query, w window) {
	if m == nil || !m.draws || len(q.Inputs) != 1 || !isStdin(q.Inputs[0]) || os.Getenv("TERM") == "dumb" {
		return
	}
	m.draws = false

	monitor := pipestatus.Start(ctx, q.Stdin, &statusLine{w: m.w, query: *q, window: w})
	q.Stdin, m.stopStatus = monitor, monitor.Stop
}

// isRegularFile reports whether r is a redirected file, which ends by itself.
func isRegularFile(r io.Reader) bool {
	f, ok := r.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode().IsRegular()
}

// Diagnose returns what analyze would report if the pipe ended after lines, or nil.
func (l *statusLine) Diagnose(ctx context.Context, lines, head []byte) *model.Report {
	// Without its start, the output of several tests would be read as the log of one cluster.
	if head != nil && (gotest.Begins(head) || gotest.IsPreamble(head)) {
		return nil
	}

	q := l.query
	q.Stdin, q.Jobs, q.Progress = bytes.NewReader(lines), 1, nil
	q.Complete, q.IsLive = false, true // more lines may follow
	if q.Redactor != nil {
		q.Redactor = q.Redactor.Fork()
	}

	r := diagnosePiped(ctx, q)
	if r == nil || r.Verdict == nil {
		return nil
	}
	if since, until, err := l.window.resolve(end(r.Inputs)); err == nil {
		hypotheses.Between(r, since, until)
	}

	if q.Redactor != nil {
		q.Redactor.LearnReport(r)
		return redact.Copy(q.Redactor, r)
	}
	return redact.ShownReport(r)
}

// IsCurrent reports whether lines have just been written.
func (l *statusLine) IsCurrent(ctx context.Context, lines, head []byte) bool {
	return pace.IsCurrent(l.Diagnose(ctx, lines, head), time.Now())
}

// diagnosePiped returns the report on q, or nil. The final analysis reports any error that lasts.
func diagnosePiped(ctx context.Context, q analysis.Query) *model.Report {
	tests, release, err := testrun.DiagnoseOutputs(ctx, &q, "")
	defer release()

	var logs *analysis.Logs
	if err == nil && tests == nil {
		logs, tests, err = testrun.ReadRecorded(ctx, &q, "")
	}
	if err != nil {
		return nil
	}
	if tests != nil {
		return tests.Report
	}

	defer logs.Close()
	if ctx.Err() != nil {
		return nil
	}
	r, _ := logs.DiagnoseThen(ctx, q, func(*analysis.Logs, *model.Report) error { return nil })
	return r
}

// A statusLine is the last line of a terminal, which is drawn again in place. It is a pipestatus.Viewer.
type statusLine struct {
	w       io.Writer
	query   analysis.Query
	window  window
	isShown bool

	mu        sync.Mutex // guards the fields below, which the diagnosis sets
	report    *model.Report
	announcer watch.Announcer
}

// Observe takes the newest report. isPartial says that it lacks the oldest lines.
func (l *statusLine) Observe(r *model.Report, isPartial bool, seen time.Time) (hasPending bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.report = r
	l.announcer.Observe(r, isPartial, seen)
	return l.announcer.HasPending()
}

// Show prints the changes that are due, and draws the line.
func (l *statusLine) Show(s pipestatus.Status) {
	if f, ok := l.w.(*os.File); ok && stream.IsBackground(f) {
		return // the line belongs to the shell's prompt
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	for _, change := range l.announcer.Changes(time.Now()) {
		fmt.Fprintf(l.w, "\r\x1b[K%s\n", termtext.Hang("", "", change.String(), stream.Columns(l.w)))
	}
	if s.Answer != nil && l.report != nil && screen.IsOutdated(l.report, s.Answer, s.Quiet) {
		s.Answer, s.Quiet = answer.OfDoubt(screen.SayOutdated(s.Quiet)), 0
	}

	// Text that wraps cannot be erased, so leave room for the echo of Ctrl-C too.
	width := stream.Columns(l.w) - len(" ^C")
	fmt.Fprintf(l.w, "\r%s\x1b[K", formatStatus(s, width))
	l.isShown = true
}

// Hide erases the line.
func (l *statusLine) Hide() {
	if l.isShown {
		fmt.Fprint(l.w, "\r\x1b[K")
	}
}

// formatStatus returns the state and the headline in at most width columns. A long headline is cut, and not the
// remarks on how current it is.
func formatStatus(s pipestatus.Status, width int) string {
	const noticeable = 5 * time.Second // a healthy cluster may pause for less

	var remarks []string
	if s.Quiet >= noticeable {
		remarks = append(remarks, "no input for "+phrase.Duration(s.Quiet.Truncate(time.Second)))
	}
	if s.Age >= noticeable {
		remarks = append(remarks, phrase.Duration(s.Age.Truncate(time.Second))+" ago")
	}
	if s.Answer != nil && s.IsPartial {
		remarks = append(remarks, "last "+phrase.Bytes(pipestatus.Hold))
	}

	label, text := "", "reading standard input: "+phrase.Bytes(s.Bytes)
	if s.Answer != nil {
		label, text = string(screen.LabelOf(s.Answer))+"  ", report.Safe(s.Answer.Headline)
	}

	suffix := ""
	if len(remarks) > 0 {
		suffix = " (" + strings.Join(remarks, ", ") + ")"
	}
	if hint := "  Ctrl-C reports"; ansi.StringWidth(label+text+suffix+hint) <= width {
		suffix += hint
	}

	text = ansi.Truncate(text, max(width-len(label+suffix), 0), "...")
	return ansi.Truncate(label+text+suffix, max(width, 0), "")
}

package main

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/pipestatus"
	"github.com/raftdiag/raftdiag/internal/lab"
)

const eraseLine = "\r\x1b[K"

// The notice on a slow pipe appears once, and never after the report has begun.
func TestWaitNotice(t *testing.T) {
	var b strings.Builder
	m := &meter{w: &b}
	m.explainWait("a hint\n")
	m.explainWait("a hint\n")
	if got := b.String(); strings.Count(got, "reading standard input until it ends") != 1 || !strings.HasSuffix(got, "\na hint\n") {
		t.Errorf("got %q", got)
	}

	b.Reset()
	m = &meter{w: &b}
	m.clear()
	m.explainWait("")
	if b.Len() > 0 {
		t.Errorf("after the input has ended: %q", b.String())
	}
}

// The status line replaces the meter only if the pipe is the only input. The parser still gets all of the pipe.
func TestPipeStatusReplacesMeter(t *testing.T) {
	t.Setenv("TERM", "xterm")
	for inputs, wantsStatus := range map[string]bool{"-": true, "2=-": true, "- node2.log": false, "node2.log": false} {
		m := &meter{w: io.Discard, draws: true}
		q := analysis.Query{Inputs: strings.Fields(inputs), Stdin: strings.NewReader("a line\n")}
		m.showPipeStatus(t.Context(), &q, window{})
		text, err := io.ReadAll(q.Stdin)
		m.clear()

		_, hasStatus := q.Stdin.(*pipestatus.Monitor)
		if hasStatus != wantsStatus || m.draws == wantsStatus || string(text) != "a line\n" {
			t.Errorf("%s: status %t, meter %t, read %q: %v", inputs, hasStatus, m.draws, text, err)
		}
	}
}

// The report begins on a blank line. If no status was shown, that line is not ours to erase.
func TestStatusLineIsErased(t *testing.T) {
	var b strings.Builder
	line := &statusLine{w: &b}
	line.Hide()
	if b.Len() > 0 {
		t.Errorf("before any status: %q", b.String())
	}

	line.Show(pipestatus.Status{})
	line.Hide()
	if !strings.HasSuffix(b.String(), eraseLine) {
		t.Errorf("after a status: %q", b.String())
	}
}

// Only a file can be opened: standard input and the members of an archive get no link.
func TestFileLinks(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "node 1.log")
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}

	links := fileLinks{host: "db1"}
	if got := links.Link(path, 7); !strings.HasPrefix(got, "file://db1/") || !strings.HasSuffix(got, "/node%201.log") {
		t.Errorf("got %q", got)
	}
	for _, source := range []string{"-", dir, filepath.Join(path, "member.log")} {
		if got := links.Link(source, 7); got != "" {
			t.Errorf("%s: got %q", source, got)
		}
	}
}

// Without a terminal, grade prints its progress ten times. With --verbose, it lists raftdiag's runs that are not right.
func TestGradeProgress(t *testing.T) {
	var b strings.Builder
	var e grader
	e.reportProgress(&b, true, false)

	e.onProgress(1, 50, []*lab.Scorecard{
		{Tool: "raftdiag", Grade: lab.Right, Why: "unlisted"},
		{Tool: "grep", Grade: lab.Wrong, Why: "unlisted"},
		{Tool: "raftdiag", Grade: lab.Wrong, Why: "a false alarm"},
	})
	for done := 2; done <= 50; done++ {
		e.onProgress(done, 50, nil)
	}

	want := regexp.MustCompile(`^.*: a false alarm .*\n(\d*[05] of 50 runs, \w+ left\n){10}$`)
	if !want.MatchString(b.String()) {
		t.Errorf("got:\n%s", b.String())
	}
}

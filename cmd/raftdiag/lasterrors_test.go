package main_test

import (
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

var (
	// alarmingLine matches the fatal and storage errors that anyone would notice, without the help of the parser.
	alarmingLine = regexp.MustCompile(`(?i)no space left on device|input/output error|^panic: |panicked at |` +
		`level=(fatal|panic)|"level":"(fatal|panic)"|\[FTL\]|\[FATAL\]`)
	traceLine = regexp.MustCompile(`^(\s+at |Caused by: )`)
	// overclaim matches what raftdiag cannot know about lines that it has not read.
	overclaim = regexp.MustCompile(`(?i)\b(is|are) about Raft|no Raft log lines|binary data`)
)

// tailLength is how many lines tail prints.
const tailLength = 10

// Unless its state is OK, a screen with enough room quotes the last error of each log, and quotes it whole.
func TestScreenSaysNoLessThanTail(t *testing.T) {
	paths, err := filepath.Glob("testdata/cases/*.txtar")
	if err != nil {
		t.Fatal(err)
	}

	checked := 0
	for _, path := range sweep.Every(10, paths) {
		c := readCase(t, path)
		r := c.whole(t).report
		if r == nil {
			continue
		}

		var b strings.Builder
		if err := report.Brief(&b, r, report.Options{Width: 100, Rows: 1000}); err != nil {
			t.Fatal(err)
		}
		screen := b.String()
		if text := overclaim.FindString(strings.Join(strings.Fields(screen), " ")); text != "" {
			t.Errorf("%s: the screen says %q:\n%s", c.name, text, screen)
		}
		if !owesLastErrors(r) {
			continue
		}

		for _, f := range c.files {
			lines := strings.Split(strings.TrimRight(string(f.Data), "\n"), "\n")
			isRead := func(in model.Input) bool { return in.Source == f.Name && !in.IsPassedOver }
			if !slices.ContainsFunc(r.Inputs, isRead) || !slices.ContainsFunc(lines[max(len(lines)-tailLength, 0):], alarmingLine.MatchString) {
				continue
			}

			checked++
			if !quotesAlarm(screen, f.Name, lines) {
				t.Errorf("%s: the screen lacks the last error of %s:\n%s", c.name, f.Name, screen)
			}
		}
		checkErrorsAreWhole(t, c.name, r, screen)
	}

	if checked < sweep.Size(5, 50) {
		t.Errorf("only %d logs end with an error", checked)
	}
}

// owesLastErrors reports whether a report's screen must quote errors. That of a trace or a panic shows the code instead.
func owesLastErrors(r *model.Report) bool {
	a := r.Answer
	if a == nil {
		return !slices.ContainsFunc(r.Inputs, func(in model.Input) bool { return in.WithoutRaft != nil })
	}
	isOfCode := func(g model.Group) bool {
		return g.Replay != nil || g.TestRun.Failure != nil && g.TestRun.Failure.IsPanic
	}
	return a.State != model.Fine && len(a.Deviations) == 0 && !slices.ContainsFunc(r.Groups, isOfCode)
}

// quotesAlarm reports whether a screen cites an alarming line of a file or the record that it belongs to, or says that another
// node's error is its own too.
func quotesAlarm(screen, name string, lines []string) bool {
	position := regexp.MustCompile(regexp.QuoteMeta(filepath.Base(name)) + `:(\d+)`)
	for _, found := range position.FindAllStringSubmatch(screen, -1) {
		n, _ := strconv.Atoi(found[1])
		if n > len(lines) {
			continue
		}

		end := n + 1 // a panic follows the fatal line that it repeats
		for end < len(lines) && traceLine.MatchString(lines[end]) {
			end++
		}
		if slices.ContainsFunc(lines[max(n-2, 0):min(end, len(lines))], alarmingLine.MatchString) {
			return true
		}
	}
	return strings.Contains(screen, "← also on ")
}

// checkErrorsAreWhole fails if the screen cites a last error without all of its message. Of a stack trace, the innermost
// exception is enough.
func checkErrorsAreWhole(t *testing.T, name string, r *model.Report, screen string) {
	t.Helper()
	squeeze := func(text string) string { return strings.Join(strings.Fields(text), "") }

	for _, g := range r.Groups {
		for _, e := range g.LastErrors {
			position := filepath.Base(e.Line.Source) + ":" + strconv.FormatInt(e.Line.Line, 10) + " "
			words := strings.Fields(e.Message[max(strings.LastIndex(e.Message, "Caused by: "), 0):])
			isMissing := func(word string) bool { return !strings.Contains(squeeze(screen), word) }
			if i := slices.IndexFunc(words, isMissing); i >= 0 && strings.Contains(screen, position) {
				t.Errorf("%s: the error at %slacks %q:\n%s", name, position, words[i], screen)
			}
		}
	}
}

package gotest

import (
	"cmp"
	"io"
	"regexp"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// maxRustMessage is in bytes. assert_eq prints both values, which may be whole logs.
const maxRustMessage = 16 << 10

var (
	// rustPanic matches the first line of a panic. Since Rust 1.73 the message is below it, and newer versions add a thread ID.
	//
	//	thread 'a::b' panicked at 'no leader', src/lib.rs:8:34
	//	thread 'a::b' (27404) panicked at src/lib.rs:8:34:
	rustPanic = regexp.MustCompile(`thread '([^']*)'(?: \(\d+\))? (?:panicked at |(has overflowed its stack))`)
	newPanic  = regexp.MustCompile(`^(?P<file>[^'].*?):(?P<line>\d+):\d+: ?(?P<text>.*)`)
	oldPanic  = regexp.MustCompile(`^'(?P<text>.*)', (?P<file>\S+):(?P<line>\d+):\d+`)
	// afterMessage matches what can follow a message, which has no end mark: a backtrace, the harness, or a log line.
	afterMessage = regexp.MustCompile(`^(note: (run with|test did not panic)|[Ss]tack backtrace:|raftdiag: |\(test |\{"|` +
		`\[?(\d{4}[-/]\d\d[-/]\d\d.|\w{3} \d\d )?\d\d:\d\d:\d\d|[ \[]?(TRACE|DEBUG|INFO|WARN|ERROR)\b)`)
	// harnessLine matches libtest's lines within the output of one test, as under nextest, and the frames of a backtrace.
	harnessLine = regexp.MustCompile(`^(running 1 test$|(ok|FAILED|failures:|successes:)$|test result: |---- .+ stdout ----$|` +
		` +\d+: +(0x|\S*::)| {13,}at )`)
	raftLibrary = regexp.MustCompile(`raft[\w-]*-(\d+\.\d+\.\d+|[0-9a-f]{16})[^/\\]*[/\\]`)
	// followsPanic matches the errors with which a mutex, a join or a channel reports that another thread has died.
	followsPanic = regexp.MustCompile(`PoisonError|poisoned|JoinError::Panic|Any \{ \.\. \}|(Recv|Send)Error|Disconnected`)
	rustPath     = regexp.MustCompile(`^\w+(::\w+)+$`)
)

// isTestThread reports whether a thread is named by a Rust path, which only libtest is likely to do.
func isTestThread(name string) bool { return rustPath.MatchString(name) }

// A rustText tracks whether lines are part of a panic or of a returned error. It is zero between those.
type rustText struct {
	thread  string // of a panic
	isError bool
	lines   int // so far
}

// read returns what a line adds to the message.
func (t *rustText) read(text string) string {
	if strings.Contains(text, "thread '") {
		if m := rustPanic.FindStringSubmatchIndex(text); m != nil {
			*t = rustText{thread: text[m[2]:m[3]], lines: 1}
			if isOverflow := m[4] >= 0; isOverflow {
				return text[m[0]:]
			}
			return text[m[1]:]
		}
	}

	switch {
	case t.thread != "" && t.lines == 1 && !strings.HasPrefix(text, "note: ") && text != "stack backtrace:": // it may look like anything
		t.lines++
	case strings.HasPrefix(text, "Error: "):
		*t = rustText{isError: true, lines: 1}
	case t.lines == 0, afterMessage.MatchString(text), isOfHarness(text):
		*t = rustText{}
	default:
		t.lines++
	}
	return text
}

func isOfHarness(text string) bool {
	return harnessLine.MatchString(text) || cargoExit.MatchString(text) || nextestStatus.MatchString(text)
}

// A rustReason is a message that may say why a test failed.
type rustReason struct {
	text  string // on one line
	first model.Quote
	last  int64 // its last line
}

func (m *rustReason) add(line int64, text string) {
	m.last = line
	if len(m.text) <= maxRustMessage {
		m.text = strings.TrimSpace(m.text + " " + strings.TrimSpace(text))
	}
}

// readRustReasons returns the test's own last words, the first panic of another thread, and what the harness says. Each may be nil.
// Earlier panics in the test's thread are those of tasks, which a single-threaded runtime has caught.
func (r *Run) readRustReasons(output io.ReaderAt) (own, other, harness *rustReason) {
	var t rustText
	var open *rustReason
	r.eachLine(output, func(line int64, text string) {
		reason := func(says string) *rustReason { return &rustReason{says, model.Quote{Line: line, Text: text}, line} }
		part := t.read(text)
		if t.lines > 1 {
			open.add(line, part)
		} else if t.lines == 1 {
			open = reason(part)
			// Doctests, and serial tests in some versions, run in the main thread.
			isOwn := t.isError || t.thread == r.Name || t.thread == "main"
			if isOwn {
				own = open
			} else {
				other = cmp.Or(other, open)
			}
		} else if m := cargoExit.FindStringSubmatch(text); m != nil {
			harness = reason("the test binary exited (" + m[1] + ")")
		} else if m := nextestStatus.FindStringSubmatch(text); m != nil {
			harness = reason("nextest reports " + m[1] + " after " + strings.TrimSpace(m[2]))
		} else if strings.HasPrefix(text, "note: test did not panic") {
			own = reason(strings.TrimPrefix(text, "note: "))
		} else if own != nil && shouldPanicNote.MatchString(text) {
			own.add(own.last, text)
		}
	})
	return own, other, harness
}

var shouldPanicNote = regexp.MustCompile(`^(note: panic did not contain| expected substring: )`)

// readRustFailure returns why a Rust test failed, or nil. Its assertions panic too, so IsPanic is set only for a panic
// inside a Raft library, one that ended the process, or that of another thread which the test only passes on.
func (r *Run) readRustFailure(output io.ReaderAt, source string) *model.TestFailure {
	own, other, harness := r.readRustReasons(output)
	m := cmp.Or(own, other, harness)
	if m == nil {
		return nil
	}

	isPassedOn := other != nil && own != nil && other.first.Line < own.first.Line && followsPanic.MatchString(own.text)
	if isPassedOn {
		m = other
	}

	f := &model.TestFailure{Message: m.text, Shown: m.first}
	f.Shown.Source, f.Shown.Text = source, truncate(strings.TrimSpace(f.Shown.Text), maxMessage)
	if at, text := m.splitPanic(); at != nil {
		f.Message = at.String() + ": " + text
		if library := raftLibrary.FindStringIndex(at.File); library != nil {
			at.File = at.File[strings.LastIndexAny(at.File[:library[0]], `/\`)+1:] // without cargo's cache
			f.Message, f.IsPanic = at.String()+": "+text, true
		} else {
			f.IsPanic = isPassedOn || harness != nil && strings.Contains(harness.text, "ABRT")
			if f.IsPanic {
				f.Location = at
			}
		}
		if strings.HasSuffix(f.Shown.Text, ":") {
			f.Shown.Text = truncate(f.Shown.Text+" "+text, maxMessage)
		}
	}

	f.Message = truncate(f.Message, maxRustMessage)
	if harness != nil && harness != m {
		f.Message += "; " + harness.text
	}
	return f
}

// splitPanic returns the location and the message of a panic, or nil for another reason.
func (m *rustReason) splitPanic() (*model.Location, string) {
	for _, re := range []*regexp.Regexp{newPanic, oldPanic} {
		if parts := re.FindStringSubmatch(m.text); parts != nil && rustPanic.MatchString(m.first.Text) {
			line, _ := strconv.Atoi(parts[re.SubexpIndex("line")])
			return &model.Location{File: parts[re.SubexpIndex("file")], Line: line}, parts[re.SubexpIndex("text")]
		}
	}
	return nil, ""
}

func truncate(text string, size int) string {
	if len(text) > size {
		text = text[:size] + "…"
	}
	return strings.ToValidUTF8(text, "")
}

package gotest

import (
	"bufio"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// exitNote records in a saved run that go test printed no result for it.
const exitNote = "raftdiag: the test binary exited during this test"

const (
	maxMessage     = 500 // bytes
	loggerMessages = 3   // a call site with more messages than this is probably a logger
)

var (
	testMessage = regexp.MustCompile(`^ +([^\s:]+\.go:\d+):(?: |$)(.*)`)
	failureWord = regexp.MustCompile(`(?i)\b(fail|fatal|error|(un)?expect|want|got\b|should|but\b|not?\b|never|timed? ?out|wrong|mismatch)`)
	colorCode   = regexp.MustCompile(`\x1b(\[[0-9;]*m\x0f?|\(B)`)
	logPrefix   = regexp.MustCompile(`^(\d{4}/\d\d/\d\d )?(\d\d:\d\d:\d\d(\.\d+)? )?`)
	// routineLine matches events, and the lines of go test and of our test helpers.
	routineLine = regexp.MustCompile(`^(\{"|exit status \d+$|(FAIL|PASS)(\t|$)|coverage: |rafttrace: |raftdiag(test)?: |Trace kept: |Picture: )|` +
		Reported)
	// hangPanic matches the panics in which no goroutine is at fault.
	hangPanic = regexp.MustCompile(`^(panic: (test timed out|deadlock: )|fatal error: all goroutines are asleep)`)
)

// ReadFailure returns why the run or one of its subtests failed, or nil if its lines do not show that.
// output is what Read has read, and source is its name.
func (r *Run) ReadFailure(output io.ReaderAt, source string) *raftdiag.TestFailure {
	if r.IsRust {
		return r.readRustFailure(output, source)
	}
	var found *raftdiag.TestFailure
	for _, o := range append(Failed(r.Subtests), r) {
		f := failureReader{hasExited: o.Aborted || o.Name == "", counts: map[string]int{}}
		o.eachLine(output, func(line int64, text string) {
			f.read(raftdiag.Quote{Source: source, Line: line, Text: text})
		})
		if failure := f.result(); found == nil || failure != nil && failure.IsPanic {
			found = failure
		}
	}
	return found
}

// eachLine calls yield with the run's own lines, up to the first that cannot be read.
func (r *Run) eachLine(output io.ReaderAt, yield func(line int64, text string)) {
	in, isMidLine := bufio.NewReader(nil), false
	for _, s := range r.spans {
		in.Reset(io.NewSectionReader(output, s.from, s.to-s.from))
		for line := s.line; ; line++ {
			text, _ := in.ReadString('\n')
			if text == "" {
				break
			}
			if r.isJSON {
				e, _ := readEvent([]byte(text))
				text = e.text
			} else if r.IsRust {
				text = r.rustLine(text) + "\n"
			}
			if !isMidLine { // the first part of a long line is enough
				yield(line, strings.TrimRight(text, "\r\n"))
			}
			isMidLine = !strings.HasSuffix(text, "\n")
		}
	}
}

// A failureReader collects the lines of one run that may be the reason for its failure.
type failureReader struct {
	hasExited bool // the process ended during the run

	messages []message      // the latest of each call site, oldest first
	counts   map[string]int // of the messages, by call site
	indent   int            // of the latest message; deeper lines continue it
	isOurs   bool           // the latest message is from one of our test helpers
	isOpen   bool           // the latest message has its text on a later line
	last     raftdiag.Quote // the latest direct line, unless a message follows it

	panic raftdiag.Quote
	stack stackReader // of the panic
}

// A message is the output of one call of t.Log, t.Error or t.Fatal, which go test prints alike.
type message struct {
	site, text string
	shown      raftdiag.Quote
}

func (f *failureReader) read(q raftdiag.Quote) {
	if f.panic.Line > 0 && f.stack.read(q.Text) {
		return
	}
	if strings.Contains(q.Text, "\x1b") {
		q.Text = colorCode.ReplaceAllString(q.Text, "")
	}
	q.Text = strings.ToValidUTF8(q.Text[:min(len(q.Text), maxMessage)], "")
	switch text := q.Text; {
	case strings.TrimSpace(text) == "":
	case isLogged([]byte(text)):
		f.readLogged(q)
	case text == exitNote, strings.HasPrefix(text, exitPrefix):
		f.hasExited = true
	case routineLine.MatchString(text):
	case isPanic([]byte(text)):
		f.panic, f.last = q, q
	case strings.HasPrefix(text, "Fatal: "): // a harness that prints its reason and calls t.FailNow
		f.add(message{"Fatal", strings.TrimPrefix(text, "Fatal: "), q})
	case strings.HasSuffix(text, "..."): // it announces a step, so nothing before it ended the process
		f.last = raftdiag.Quote{}
	default:
		f.last = q
	}
}

func (f *failureReader) readLogged(q raftdiag.Quote) {
	indent := len(q.Text) - len(strings.TrimLeft(q.Text, " "))
	m := testMessage.FindStringSubmatch(q.Text)
	if isContinued := f.indent > 0 && indent > f.indent; isContinued && (m == nil || f.isOurs) {
		// testify begins with a stack: "Error Trace:", then "Error:".
		text, isError := strings.CutPrefix(strings.TrimSpace(q.Text), "Error:")
		if last := len(f.messages) - 1; f.isOpen && (isError || f.messages[last].text == "") {
			f.messages[last].text = strings.TrimSpace(text)
		}
		return
	}
	if m == nil {
		return
	}
	f.indent, f.isOpen, f.isOurs = indent, false, routineLine.MatchString(m[2])
	if !f.isOurs {
		f.add(message{m[1], strings.TrimSpace(m[2]), q})
	}
}

func (f *failureReader) add(m message) {
	f.messages = append(slices.DeleteFunc(f.messages, func(o message) bool { return o.site == m.site }), m)
	f.counts[m.site]++
	f.last, f.isOpen = raftdiag.Quote{}, m.text == ""
}

func (f *failureReader) result() *raftdiag.TestFailure {
	m, isCertain := f.bestMessage()
	hasPanicked := f.stack.hasBegun // a program may also log a panic that it recovers from
	switch {
	case hasPanicked && !hangPanic.MatchString(f.panic.Text):
		text, _, _ := strings.Cut(f.panic.Text, " [recovered")
		return &raftdiag.TestFailure{Message: text, IsPanic: true, Location: f.stack.top, Shown: f.panic}
	case hasPanicked && !isCertain: // otherwise the hang is that of the cleanup after t.Fatal
		return &raftdiag.TestFailure{Message: f.panic.Text, Shown: f.panic}
	case !hasPanicked && f.hasExited && f.last.Line > 0:
		return &raftdiag.TestFailure{Message: logPrefix.ReplaceAllString(f.last.Text, ""), Shown: f.last}
	case m != nil:
		m.shown.Text = strings.TrimSpace(m.shown.Text)
		return &raftdiag.TestFailure{Message: m.site + ": " + m.text, Shown: m.shown}
	}
	return nil
}

// bestMessage returns the last of the messages that look most like a failure, since nodes and cleanups keep logging after
// t.Fatal. isCertain is set if it is worded like a failure and does not come from a logger.
func (f *failureReader) bestMessage() (best *message, isCertain bool) {
	const worded, rare = 1, 2
	highest := worded
	for i, m := range f.messages {
		score := 0
		if failureWord.MatchString(m.text) || m.site == "Fatal" {
			score += worded
		}
		if f.counts[m.site] <= loggerMessages {
			score += rare
		}
		if score >= highest {
			best, highest = &f.messages[i], score
		}
	}
	return best, highest == worded+rare
}

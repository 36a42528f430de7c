package gotest

import (
	"bufio"
	"bytes"
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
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
	routineLine = regexp.MustCompile(`^(\{"|exit status \d+$|(FAIL|PASS)(\t|$)|FAIL +\S+ +[\d.]+s$|coverage: |` +
		`rafttrace: |raftdiag(test)?: |Trace kept: |Picture: )|` + Reported)
)

// ExplainFailure returns why the run or one of its subtests failed, or nil if its lines do not show that.
// output is what Read has read, source is its name, and p has further evidence about the program's mutexes.
func (r *Run) ExplainFailure(output io.ReaderAt, source string, p stacks.Program) *model.TestFailure {
	if r.IsRust {
		return r.readRustFailure(output, source)
	}
	if r.Runner != "" && !r.isOfGo {
		return r.quoteException(source)
	}

	if r.Witness != nil && r.Witness.Message != "" {
		return r.quoteWitness(output, source)
	}

	runs := append(Failed(r.Subtests), r)
	if r.Witness != nil { // it failed before any subtest did
		runs = append([]*Run{r}, Failed(r.Subtests)...)
	}

	var found *model.TestFailure
	for _, o := range runs {
		f := failureReader{hasExited: o.Aborted || o.Name == "", counts: map[string]int{}, witness: o.Witness}
		o.eachLine(output, func(line int64, text string) {
			f.read(model.Quote{Source: source, Line: line, Text: text})
		})
		// A panic ends the whole binary, so it outranks the messages of other subtests.
		if failure := f.explain(r.Package, p); found == nil || failure != nil && failure.IsPanic {
			found = failure
		}
	}
	return found
}

// eachLine calls yield with the run's own lines, up to the first that cannot be read.
func (r *Run) eachLine(output io.ReaderAt, yield func(line int64, text string)) {
	if r.isXML {
		_ = r.eachXMLLine(output, yield) // it has been decoded before
		return
	}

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

	witness *testfail.Witness // may be nil
	earlier []message         // at its sites, and since replaced in messages

	messages []message      // the latest of each call site, oldest first
	counts   map[string]int // of the messages, by call site
	indent   int            // of the latest message; deeper lines continue it
	isOurs   bool           // the latest message is from one of our test helpers
	isOpen   bool           // the latest message has its text on a later line
	last     model.Quote    // the latest direct line, unless a message follows it

	panic   model.Quote
	timeout *model.TestTimeout
	race    message       // the first report of the race detector
	dump    godump.Reader // with the goroutines of the panic
}

// A message is the output of one call of t.Log, t.Error or t.Fatal, which go test prints alike.
type message struct {
	site, text string
	shown      model.Quote
}

func (f *failureReader) read(q model.Quote) {
	f.timeout = readTimeoutLine(f.timeout, q.Text)
	f.dump.Read(q)
	if f.panic.Line == 0 {
		f.dump.Goroutines = nil // the program printed them itself
	} else if len(f.dump.Goroutines) > 0 {
		return
	}

	if strings.Contains(q.Text, "\x1b") {
		q.Text = colorCode.ReplaceAllString(q.Text, "")
	}

	q.Text = strings.ToValidUTF8(q.Text[:min(len(q.Text), maxMessage)], "")
	text := q.Text
	if message := findRecordMessage(text); testfail.Verdict.MatchString(message) {
		text = message
	}

	switch {
	case strings.TrimSpace(text) == "":
	case isLogged([]byte(text)):
		f.readLogged(q)
	case text == exitNote, strings.HasPrefix(text, exitPrefix):
		f.hasExited = true
	case routineLine.MatchString(text):
	case text == "WARNING: DATA RACE":
		f.race = cmp.Or(f.race, message{text: text, shown: q})
	case testfail.Verdict.MatchString(text):
		f.add(message{"", logPrefix.ReplaceAllString(text, ""), q})
	case isPanic([]byte(text)), text == "SIGQUIT: quit":
		f.panic, f.last = q, q
	case strings.HasPrefix(text, "Fatal: "): // a harness that prints its reason and calls t.FailNow
		f.add(message{"Fatal", strings.TrimPrefix(text, "Fatal: "), q})
	case strings.HasSuffix(text, "..."): // it announces a step, so nothing before it ended the process
		f.last = model.Quote{}
	default:
		f.last = q
	}
}

func (f *failureReader) readLogged(q model.Quote) {
	indent := len(q.Text) - len(strings.TrimLeft(q.Text, " "))
	m := testMessage.FindStringSubmatch(q.Text)
	if f.indent > 0 && indent > f.indent && (m == nil || f.isOurs) { // it continues the latest message
		// testify begins with a stack: "Error Trace:", then "Error:".
		text, isError := strings.CutPrefix(strings.TrimSpace(q.Text), "Error:")
		if last := len(f.messages) - 1; f.isOpen && (isError || f.messages[last].text == "") {
			f.messages[last].text = strings.TrimSpace(text)
		} else if f.isOpen && strings.HasSuffix(f.messages[last].text, ":") && len(f.messages[last].text) < maxMessage {
			f.messages[last].text += " " + text // the error itself is on the next line
		}
		return
	}

	if m == nil || strings.HasPrefix(m[1], "_testmain.go") { // the latter is a frame of a race report
		return
	}

	if strings.HasPrefix(m[1], "testing.go:") && testfail.KindOf(m[2]) == testfail.Race { // any other failure takes precedence
		q.Text = strings.TrimSpace(q.Text)
		f.race, f.last = message{text: m[2], shown: q}, model.Quote{}
		return
	}

	f.indent, f.isOpen, f.isOurs = indent, false, routineLine.MatchString(m[2])
	if !f.isOurs {
		f.add(message{m[1], strings.TrimSpace(m[2]), q})
	}
}

func (f *failureReader) add(m message) {
	f.keepEarlier(m.site)
	f.messages = append(slices.DeleteFunc(f.messages, func(o message) bool { return o.site == m.site }), m)
	f.counts[m.site]++
	f.last, f.isOpen = model.Quote{}, m.text == ""
}

func (f *failureReader) result() *model.TestFailure {
	m, isCertain := f.bestMessage()
	hasPanicked := len(f.dump.Goroutines) > 0 // a program may also log a panic that it recovers from
	switch {
	case isCertain && testfail.KindOf(m.text) != testfail.Unknown: // a later panic is of the cleanup
		return m.failure()
	case hasPanicked && testfail.KindOf(f.panic.Text) != testfail.Hang:
		text, _, _ := strings.Cut(f.panic.Text, " [recovered")
		return &model.TestFailure{Message: text, IsPanic: true, Shown: f.panic}
	case hasPanicked && !isCertain: // otherwise the hang is that of the cleanup after t.Fatal
		return &model.TestFailure{Message: f.panic.Text, Shown: f.panic}
	case !hasPanicked && f.hasExited && f.last.Line > 0 && strings.Trim(f.last.Text, "=") != "": // that line closes a race report
		return &model.TestFailure{Message: logPrefix.ReplaceAllString(f.last.Text, ""), Shown: f.last}
	case f.race.text != "" && !isCertain:
		return f.race.failure()
	case m != nil:
		return m.failure()
	}
	return nil
}

func (m message) failure() *model.TestFailure {
	m.shown.Text = strings.TrimSpace(m.shown.Text)
	return &model.TestFailure{Message: strings.TrimPrefix(m.site+": "+m.text, ": "), Shown: m.shown}
}

// explain returns the result, with what the stacks show.
func (f *failureReader) explain(pkg string, p stacks.Program) *model.TestFailure {
	failure := f.result()
	if failure == nil {
		return nil
	}

	kind, _ := testfail.Classify(failure)
	if f.timeout != nil && !f.timeout.IsHang() { // the dump is of an arbitrary moment
		f.dump.Goroutines = nil
	}

	found := stacks.Explain(failure, kind, &f.dump, p)
	if failure.IsPanic && len(found) > 0 && found[0].Explains {
		failure.Location = new(*found[0].Location)
	}

	failure.Context = &model.FailureContext{Package: strings.TrimPrefix(pkg, "command-line-arguments"), Deviations: found,
		Goroutines: stacks.Summarize(p.AtFailure)}
	return failure
}

func isPanic(line []byte) bool {
	return bytes.HasPrefix(line, []byte("panic: ")) || bytes.HasPrefix(line, []byte("fatal error: "))
}

// bestMessage returns the witnessed failure.
// Without one, it returns the last of the messages that look most like a failure, since nodes and cleanups keep logging after
// t.Fatal. isCertain is set if it is worded like a failure and does not come from a logger.
func (f *failureReader) bestMessage() (best *message, isCertain bool) {
	if m := f.witnessedMessage(); m != nil {
		return m, true
	}

	const worded, rare = 1, 2
	highest := worded
	for i, m := range f.messages {
		score := 0
		if failureWord.MatchString(m.text) || m.site == "Fatal" || testfail.KindOf(m.text) != testfail.Unknown {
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

// findRecordMessage returns the message of a JSON record, or "". After slog.SetDefault, log.Fatal prints one.
func findRecordMessage(line string) string {
	if !strings.HasPrefix(line, `{"`) {
		return ""
	}
	return gjson.Get(line, "msg").Str
}

package gotest

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// junitHead is how many bytes may precede the end of the root's name in JUnit XML.
const junitHead = 4 << 10

var (
	junitRoot = regexp.MustCompile(`^\x{FEFF}?(?:\s|<\?.*?\?>|(?s:<!--.*?-->)|<!DOCTYPE[^>]*>)*<testsuites?[\s>/]( *name="raftdiag")?`)
	// ctestCut matches what CTest puts in the place of the output beyond its limit.
	ctestCut = regexp.MustCompile(`test output was removed since it exceeds the threshold`)
)

// ErrOwnReport is the error for a JUnit report of raftdiag.
var ErrOwnReport = errors.New("this JUnit report is raftdiag's own (hint: pass the test runner's report, or the logs)")

// IsJUnit reports whether head is the beginning of a report in JUnit XML.
func IsJUnit(head []byte) bool { return junitRoot.Match(head) }

// IsOwnJUnit reports whether raftdiag has written that report. It quotes logs, but is none.
func IsOwnJUnit(head []byte) bool {
	m := junitRoot.FindSubmatch(head)
	return m != nil && len(m[1]) > 0
}

// A junitReader reads JUnit XML. The format has no standard: see junit_dialect.go.
type junitReader struct {
	in      *xml.Decoder
	dialect *junitDialect
	runs    []*Run

	suites []*junitSuite // that are open, the innermost last
	test   *junitCase    // that is open; may be nil
	ended  *Run          // the last test, until the next element begins
}

// A junitSuite has the output that its runner does not assign to a test.
type junitSuite struct {
	name   string
	shared *Run
	first  int // the index in runs of its first test
}

type junitCase struct {
	*Run
	class, name string
	isSkipped   bool
}

func readJUnit(r io.Reader) ([]*Run, error) {
	j := junitReader{in: newXMLDecoder(r), dialect: plainDialect}
	for {
		at := j.position()
		token, err := j.in.Token()
		if errors.Is(err, io.EOF) {
			return j.runs, nil
		}

		switch t := token.(type) {
		case xml.StartElement:
			err = j.start(t)
		case xml.EndElement:
			j.end(t.Name.Local)
		case xml.Comment:
			j.comment(at)
		}
		if err != nil {
			return nil, fmt.Errorf("%w (hint: let the runner finish its JUnit report, or pass its console output)", err)
		}
	}
}

// position returns an empty span at the end of the last token.
func (j *junitReader) position() span {
	line, _ := j.in.InputPos()
	return span{line: int64(line), from: j.in.InputOffset()}
}

func attribute(e xml.StartElement, name string) string {
	if i := slices.IndexFunc(e.Attr, func(a xml.Attr) bool { return a.Name.Local == name }); i >= 0 {
		return e.Attr[i].Value
	}
	return ""
}

func (j *junitReader) start(e xml.StartElement) error {
	j.ended = nil
	if j.dialect == plainDialect {
		j.dialect = findDialect(e)
	}

	switch name := e.Name.Local; {
	case name == "testsuite":
		j.suites = append(j.suites, &junitSuite{name: attribute(e, "name"), shared: &Run{isXML: true}, first: len(j.runs)})
	case name == "testcase":
		j.test = &junitCase{Run: &Run{isXML: true}, class: attribute(e, "classname"), name: attribute(e, "name")}
		j.test.Outcome = model.TestPassed
	case name == "system-out":
		return j.readOutput(stdout)
	case name == "system-err":
		return j.readOutput(stderr)
	case j.test == nil:
	case name == "failure", name == "error":
		return j.readFailure(e)
	case name == "skipped":
		j.test.isSkipped = true
	default: // such as Surefire's rerunFailure, with the output of another attempt
		return j.in.Skip()
	}
	return nil
}

// readText returns the text of the element that has just begun, and its span.
func (j *junitReader) readText() (text string, at span, err error) {
	var all strings.Builder
	for at = j.position(); ; {
		at.to = j.in.InputOffset()
		token, err := j.in.Token()
		switch t := token.(type) {
		case xml.CharData:
			all.Write(t)
		case xml.StartElement:
			err = j.in.Skip()
		case xml.EndElement:
			return all.String(), at, nil
		}
		if err != nil {
			return "", at, err
		}
	}
}

func (j *junitReader) readOutput(stream origin) error {
	text, at, err := j.readText()
	if err != nil || strings.TrimSpace(text) == "" {
		return err
	}

	var r *Run
	if j.test != nil {
		r = j.test.Run
	} else if n := len(j.suites); n > 0 {
		r = j.suites[n-1].shared
	} else {
		return nil
	}

	// pytest puts its captured log before the standard output, in the same element.
	at.origin = stream
	if strings.Contains(text[:min(len(text), 100)], "- Captured Log -") {
		r.spans = append(r.spans, span{line: at.line, from: at.from, to: at.to, origin: records})
	}
	r.spans, r.Cut = append(r.spans, at), r.Cut || ctestCut.MatchString(text[max(0, len(text)-200):])
	return nil
}

func (j *junitReader) readFailure(e xml.StartElement) error {
	text, at, err := j.readText()
	if err != nil || j.test.Outcome == model.TestFailed {
		return err
	}

	thrown := &exception{class: j.test.class}
	isJava := javaType.MatchString(strings.TrimSpace(text))
	for i, line := range strings.Split(text, "\n") {
		q := model.Quote{Line: at.line + int64(i), Text: line}
		switch {
		case j.dialect == pytestDialect:
			thrown.readPython(q)
		case isJava:
			thrown.readJava(q)
		case thrown.text == "":
			thrown.text, thrown.shown = strings.TrimSpace(line), q
		}
	}

	// Other languages put a type or a location before the message.
	message, _, _ := strings.Cut(strings.TrimSpace(attribute(e, "message")), "\n")
	if message != "" && (thrown.text == "" || !isJava && j.dialect != pytestDialect) {
		thrown.text, thrown.shown = message, model.Quote{Line: at.line, Text: message}
	}

	j.test.Outcome, j.test.thrown = model.TestFailed, thrown
	return nil
}

// comment reads what node's runner writes after a test for each call of t.diagnostic.
func (j *junitReader) comment(at span) {
	if j.ended != nil && j.dialect == nodeDialect {
		at.to, at.origin = j.in.InputOffset(), stdout
		j.ended.spans = append(j.ended.spans, at)
	}
}

func (j *junitReader) end(element string) {
	j.ended = nil
	switch n := len(j.suites); {
	case element == "testcase" && j.test != nil:
		j.endTest()
	case element == "testsuite" && n > 0:
		j.endSuite(j.suites[n-1])
		j.suites = j.suites[:n-1]
	}
}

func (j *junitReader) endTest() {
	c := j.test
	j.test = nil
	if c.isSkipped && c.Outcome != model.TestFailed {
		return
	}

	outcome := c.Outcome
	c.TestRun = j.dialect.name(c.class, c.name)
	c.Outcome, c.ToCapture = outcome, j.dialect.toCapture
	j.runs, j.ended = append(j.runs, c.Run), c.Run
}

func (j *junitReader) endSuite(s *junitSuite) {
	tests := j.runs[s.first:]
	if len(s.shared.spans) == 0 || len(tests) == 0 {
		return
	}

	s.shared.Runner, s.shared.Name, s.shared.ToCapture = tests[0].Runner, cmp.Or(s.name, tests[0].Name), j.dialect.toCapture
	shareLoose(tests, s.shared, len(tests) == 1, true)
}

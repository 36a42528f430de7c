package gotest

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var (
	// ctestCut matches what CTest puts in the place of the output beyond its limit.
	ctestCut = regexp.MustCompile(`test output was removed since it exceeds the threshold`)
	// nodeTotal matches the comments with which node's report ends.
	nodeTotal        = regexp.MustCompile(`^ (tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [\d.]+ $`)
	subtestSeparator = regexp.MustCompile(`/| > `)
)

// A junitReader reads JUnit XML. The format has no standard, so it takes a test's output from every element that can hold it:
//
//	<testsuite>
//	  <testcase>
//	    <failure>from gotestsum</failure>
//	    <rerunFailure><system-out>of another attempt, from Surefire and nextest</system-out></rerunFailure>
//	    <system-out>from most runners</system-out>
//	  </testcase>
//	  <!-- from node -->
//	  <system-out>of any test of the suite</system-out>
//	</testsuite>
type junitReader struct {
	in      *xml.Decoder
	dialect *junitDialect
	runs    []*Run

	suites []*junitSuite // that are open, the innermost last; the first is the report itself
	closed []*junitSuite // each after those within it

	test     *junitCase // that is open; may be nil
	attempt  *junitCase // of that test, if its element is open
	previous *junitCase // the last test; may be nil
	ended    *Run       // has the lines of the last test or suite, until the next element begins
}

// A junitSuite has the output that its runner does not assign to a test.
type junitSuite struct {
	name   string
	shared *Run

	from, to int // the indexes in runs of its tests
	unlisted int // the tests that it counts, less the elements so far

	groups map[string]bool // the names that other tests' names begin with, such as a for a/b or "a > b"
}

// ReadJUnit is [Read] for a text that must be JUnit XML, in UTF-8.
func ReadJUnit(r io.Reader) ([]*Run, error) {
	j := junitReader{in: newXMLDecoder(r), dialect: plainDialect}
	j.beginSuite(xml.StartElement{})

	root, _, err := findRoot(j.in)
	switch {
	case err != nil:
		return nil, Damaged(err)
	case isOwnRoot(root):
		return nil, ErrOwnReport
	case !isJUnitRoot(root):
		return nil, nil
	}
	_ = j.start(root) // only the elements with text can fail

	for {
		at := j.position()
		token, err := j.in.Token()
		if errors.Is(err, io.EOF) {
			return j.finish(), nil
		}

		switch t := token.(type) {
		case xml.StartElement:
			err = j.start(t)
		case xml.EndElement:
			j.end(t.Name.Local)
		case xml.Comment:
			j.comment(at, t)
		}
		if err != nil {
			return nil, Damaged(err)
		}
	}
}

// Damaged returns the error for a report that cannot be read to its end.
func Damaged(cause error) error {
	return fmt.Errorf("the JUnit report is damaged: %w (hint: let the runner finish its JUnit report, or pass its console output)", cause)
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

func isAttempt(element string) bool {
	return slices.Contains([]string{"rerunFailure", "rerunError", "flakyFailure", "flakyError"}, element)
}

func (j *junitReader) start(e xml.StartElement) error {
	j.ended = nil
	if j.dialect == plainDialect {
		j.dialect = findDialect(e)
	}

	switch name := e.Name.Local; {
	case name == "system-out":
		return j.readOutput(stdout)
	case name == "system-err":
		return j.readOutput(stderr)
	case name == "failure", name == "error", name == "stackTrace":
		return j.readFailure(e)
	case j.test == nil && name == "testsuite":
		j.beginSuite(e)
	case j.test == nil && name == "testcase":
		j.test = j.newCase(e)
	case j.test == nil:
	case name == "skipped":
		j.test.isSkipped = true
	case isAttempt(name):
		j.attempt = j.test.addAttempt(e, j.position())
	}
	return nil
}

func (j *junitReader) suite() *junitSuite { return j.suites[len(j.suites)-1] }

func (j *junitReader) beginSuite(e xml.StartElement) {
	tests, _ := strconv.Atoi(attribute(e, "tests")) // it may be missing
	j.suites = append(j.suites, &junitSuite{name: attribute(e, "name"), shared: &Run{isXML: true}, from: len(j.runs), unlisted: tests,
		groups: map[string]bool{}})
}

func (j *junitReader) newCase(e xml.StartElement) *junitCase {
	c := &junitCase{Run: &Run{isXML: true}}
	c.Outcome = model.TestPassed
	c.class, c.name, c.file = attribute(e, "classname"), attribute(e, "name"), attribute(e, "file")
	for _, s := range j.suites[1:] {
		c.suites = append(c.suites, s.name)
	}
	return c
}

// readText returns the text of the element that has just begun, and its span.
func (j *junitReader) readText() (text string, at span, err error) {
	var all strings.Builder
	at = j.position()
	for depth := 0; ; {
		at.to = j.in.InputOffset()
		token, err := j.in.Token()
		if err != nil {
			return "", at, err
		}

		switch t := token.(type) {
		case xml.CharData:
			all.Write(t)
		case xml.StartElement:
			depth++
		case xml.EndElement:
			if depth == 0 {
				return all.String(), at, nil
			}
			depth--
		}
	}
}

func (j *junitReader) readOutput(stream origin) error {
	text, at, err := j.readText()
	if err != nil {
		return err
	}

	c := cmp.Or(j.attempt, j.test, &junitCase{Run: j.suite().shared})
	c.Cut = c.Cut || ctestCut.MatchString(text[max(0, len(text)-200):])

	// pytest puts its captured log before the standard output, in the same element.
	for _, at.origin = range []origin{records, stream} {
		c.addOutput(at, text)
	}
	return nil
}

// readFailure reads a failure of a test. One outside of all tests is that of its suite.
func (j *junitReader) readFailure(e xml.StartElement) error {
	text, at, err := j.readText()
	if err != nil {
		return err
	}

	if j.test != nil {
		cmp.Or(j.attempt, j.test).addFailure(at, attribute(e, "message"), text)
		return nil
	}

	j.test = j.newCase(xml.StartElement{})
	j.test.class = j.suite().name
	j.test.addFailure(at, attribute(e, "message"), text)
	j.endTest()
	return nil
}

// comment reads what node's runner writes after a test for each call of t.diagnostic.
func (j *junitReader) comment(at span, text []byte) {
	if j.ended != nil && !nodeTotal.Match(text) {
		at.to, at.origin = j.in.InputOffset(), stdout
		j.ended.spans = append(j.ended.spans, at)
	}
}

func (j *junitReader) end(element string) {
	j.ended = nil
	switch {
	case isAttempt(element):
		j.attempt = nil
	case element == "testcase" && j.test != nil:
		j.endTest()
	case element == "testsuite" && j.test == nil && len(j.suites) > 1:
		j.endSuite()
	}
}

func (j *junitReader) endTest() {
	c, s := j.test, j.suite()
	j.test, j.attempt = nil, nil
	for _, open := range j.suites {
		open.unlisted--
	}

	c.hasSubtests = s.groups[c.name]
	for _, at := range subtestSeparator.FindAllStringIndex(c.name, -1) {
		s.groups[c.name[:at[0]]] = true
	}

	isUnrun := c.isSkipped && c.Outcome != model.TestFailed
	if isUnrun || c.hasSubtests && c.isBare { // gotestsum lists the parent of a failed subtest after it
		return
	}

	c.follow(j.previous)
	if p := j.previous; p != nil && p.isRetried {
		p.label(j.dialect)
	}
	for _, attempt := range c.inOrder() {
		attempt.label(j.dialect)
		j.runs = append(j.runs, attempt.Run)
	}
	j.previous, j.ended = c, c.Run
}

func (j *junitReader) endSuite() {
	s := j.suite()
	j.suites, j.closed = j.suites[:len(j.suites)-1], append(j.closed, s)
	s.to, j.ended = len(j.runs), s.shared
}

func (j *junitReader) finish() []*Run {
	for len(j.suites) > 0 {
		j.endSuite()
	}

	for _, s := range j.closed {
		tests := j.runs[s.from:s.to]

		// pytest counts each subtest, and puts the output of all into the element of their test.
		for _, r := range tests {
			r.IsRepeated = r.IsRepeated || s.unlisted > 0
		}

		if len(s.shared.spans) > 0 && len(tests) > 0 {
			s.shared.Runner, s.shared.Name, s.shared.ToCapture = tests[0].Runner, cmp.Or(s.name, tests[0].Name), j.dialect.toCapture
			shareLoose(tests, s.shared, len(tests) == 1, true)
		}
	}
	return j.runs
}

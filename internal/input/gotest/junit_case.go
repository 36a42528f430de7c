package gotest

import (
	"cmp"
	"encoding/xml"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// minQuotedRecords is how many log records make the text of a failure a log. A message may quote one or two.
const minQuotedRecords = 3

var (
	// goFrame matches the lines that go test prints around the output of a test.
	goFrame = regexp.MustCompile(`^\s*(=== (RUN|PAUSE|CONT|NAME) |--- (FAIL|PASS|SKIP): )`)
	// mentionsRepetition matches the failure of a subtest of Python, by its source lines, or of an example of Hypothesis.
	mentionsRepetition = regexp.MustCompile(`\.subTest\(|subtests\.test\(|Falsifying example`)
)

// A junitName is what a report says about the identity of a test.
type junitName struct {
	class, name, file string
	suites            []string // the outermost first

	hasSubtests bool // earlier elements are named after it
}

// A junitCase is one attempt at a test in JUnit XML.
type junitCase struct {
	*Run
	junitName

	texts         []string     // of each of its spans
	before, after []*junitCase // its other attempts, which have failed

	isSkipped bool
	isRetried bool // it has failed, which only the next element shows
	isBare    bool // its failure has nothing but the frames of go test
}

// addOutput adds a span with its text, unless that has no line of the span's origin.
func (c *junitCase) addOutput(at span, text string) {
	needed := 1
	if at.origin == quoted {
		needed = minQuotedRecords
	}
	if len(listOutput(text, at.origin, needed)) >= needed {
		c.spans, c.texts = append(c.spans, at), append(c.texts, text)
	}
}

// linesOf returns the lines of its first span with an origin.
func (c *junitCase) linesOf(from origin) (lines []string) {
	if i := slices.IndexFunc(c.spans[:len(c.texts)], func(s span) bool { return s.origin == from }); i >= 0 {
		for _, q := range listOutput(c.texts[i], from, math.MaxInt) {
			lines = append(lines, q.Text)
		}
	}
	return lines
}

// addFailure reads an element that says why the test failed.
func (c *junitCase) addFailure(at span, message, text string) {
	isFirst := c.thrown == nil || c.thrown.isFallback
	c.Outcome = model.TestFailed
	c.IsRepeated = c.IsRepeated || !isFirst || mentionsRepetition.MatchString(text) // Vitest and pytest write one for each
	if !isFirst {
		return
	}

	c.thrown = readThrown(at.line, c.class, message, text)
	c.isOfGo = goTestName.MatchString(c.name) && (message == "Failed" || strings.Contains(text, "--- FAIL: "))
	switch {
	case !c.isOfGo:
		at.origin = quoted
	case strings.Contains(text, "=== PAUSE "): // go test only guesses which parallel test has printed a line
		at.origin = logged
	default:
		at.origin = direct
	}

	before := len(c.spans)
	c.addOutput(at, text)
	c.isBare = c.isOfGo && len(c.spans) == before
}

// readThrown reads the text of a failure, which begins on the given line, and the message in its attribute.
func readThrown(line int64, class, message, text string) *exception {
	python, java, other := &exception{}, &exception{class: class}, &exception{}
	isJava := javaType.MatchString(strings.TrimSpace(text))
	for i, part := range strings.Split(text, "\n") {
		q := model.Quote{Line: line + int64(i), Text: part}
		python.readPython(q)
		if isJava {
			java.readJava(q)
		}
		if other.text == "" {
			other.text, other.shown = strings.TrimSpace(part), q
		}
	}

	isPython := python.file != "" || strings.HasPrefix(python.shown.Text, "E  ")
	switch {
	case isJava:
		return java
	case isPython && python.text != "":
		return python
	}

	// Other languages put a type or a location before the message.
	if message, _, _ = strings.Cut(strings.TrimSpace(message), "\n"); message != "" {
		other.text, other.shown = message, model.Quote{Line: line, Text: message}
	}
	return other
}

// addAttempt adds the attempt whose element begins at the given position. Those of a flaky test precede the one that passed.
func (c *junitCase) addAttempt(e xml.StartElement, at span) *junitCase {
	attempt := &junitCase{Run: &Run{isXML: true}, junitName: c.junitName}
	attempt.Outcome = model.TestFailed
	attempt.thrown = readThrown(at.line, c.class, attribute(e, "message"), "")
	attempt.thrown.isFallback = true

	if strings.HasPrefix(e.Name.Local, "flaky") {
		c.before = append(c.before, attempt)
	} else {
		c.after = append(c.after, attempt)
	}
	return attempt
}

// inOrder returns the attempts at a test. One without output has nothing to add to the test's own result.
func (c *junitCase) inOrder() []*junitCase {
	all := slices.Concat(c.before, []*junitCase{c}, c.after)
	return slices.DeleteFunc(all, func(o *junitCase) bool { return o != c && len(o.spans) == 0 })
}

// follow compares a test with the one before it, which may be nil. Under pytest-rerunfailures, each attempt has an element without a
// failure, except the last, and with the output of all attempts so far.
func (c *junitCase) follow(p *junitCase) {
	if p == nil || p.class != c.class || p.name != c.name {
		return
	}

	skips, isLonger := make([]int, len(c.spans)), false
	for i, s := range c.spans {
		earlier, all := p.linesOf(s.origin), c.linesOf(s.origin)
		if len(all) < len(earlier) || !slices.Equal(earlier, all[:len(earlier)]) {
			return
		}
		skips[i], isLonger = len(earlier), isLonger || len(all) > len(earlier)
	}

	hasCopy := slices.ContainsFunc(skips, func(n int) bool { return n > 0 })
	if !hasCopy || !isLonger {
		c.IsRepeated = c.IsRepeated || !hasCopy
		return
	}

	for i := range c.spans {
		c.spans[i].skips = skips[i]
	}
	p.Outcome, p.isRetried = model.TestFailed, true
}

// label gives the run its name and its command.
func (c *junitCase) label(d *junitDialect) {
	if c.isOfGo {
		d = goDialect
	}

	outcome := c.Outcome
	c.TestRun = d.name(c.junitName, cmp.Or(c.thrown, &exception{}))
	c.Outcome, c.ToCapture = outcome, d.toCapture
}

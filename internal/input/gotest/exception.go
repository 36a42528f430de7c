package gotest

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// An exception is why a test failed under a Runner. It is the test's symptom, so it never counts as the crash of a node.
type exception struct {
	text  string // its type and the start of its message
	site  string // FILE:LINE; may be empty
	shown model.Quote

	isFallback bool   // any other message is better
	isOpen     bool   // the next line may continue its message
	file       string // of the outermost frame in Python, which is the test's own
	class      string // of a Java test
	hasFrames  bool
	calls      []javaCall // of its stack trace
}

// A javaCall is a frame of a stack trace.
type javaCall struct{ class, method string }

func outerClass(class string) string {
	name, _, _ := strings.Cut(class[strings.LastIndexByte(class, '.')+1:], "$")
	return name
}

// passes reports whether the stack trace has a frame in a class, by its simple name, or in a method. The other is empty.
func (e *exception) passes(class, method string) bool {
	return slices.ContainsFunc(e.calls, func(c javaCall) bool { return outerClass(c.class) == class || c.method == method })
}

var (
	pythonSite   = regexp.MustCompile(`^(?:(\S+\.py):(\d+):(?: |$)|  File "(.+)", line (\d+))`)
	pythonRaised = regexp.MustCompile(`^(?:[\w.]*(?:Error|Exception|Timeout)|Failed)(?:$|: )`)

	javaFrame   = regexp.MustCompile(`^\s+at (?:\S*/)?([\w.$]+)\.([^.(]+)\((\S+:\d+)?`)
	javaBrief   = regexp.MustCompile(`^([\w.$]+) at (\S+:\d+)$`) // Gradle's default form
	javaType    = regexp.MustCompile(`^(?:[a-z_]\w*\.)+([A-Z][\w$]*)`)
	javaTrailer = regexp.MustCompile(`^(\s|Caused by:)`)

	// assertionType matches a type that adds nothing to the message after it.
	assertionType = regexp.MustCompile(`^(Assertion(Failed)?Error|ComparisonFailure): +`)
)

// readPython reads a line of a traceback in any of pytest's styles. Of chained exceptions, the last has failed the test.
// The site is the last in a test file, since an error often comes from the depths of a library.
func (e *exception) readPython(q model.Quote) {
	marked, isMarked := strings.CutPrefix(q.Text, "E  ")
	switch m := pythonSite.FindStringSubmatch(q.Text); {
	case m != nil:
		e.file = cmp.Or(e.file, m[1])
		if file := path.Base(m[1] + m[3]); strings.Contains(file, "test") && !strings.Contains(m[1]+m[3], "site-packages") {
			e.site = file + ":" + m[2] + m[4]
		}
	case isMarked && !e.isOpen, !isMarked && pythonRaised.MatchString(q.Text):
		e.text, e.shown = strings.TrimSpace(marked), q
	}
	e.isOpen = isMarked || e.isOpen && q.Text == "E"
}

// readJava reads a line of a stack trace, and reports whether it is one. The site is the first frame in the test's class.
func (e *exception) readJava(q model.Quote) bool {
	frame := javaFrame.FindStringSubmatch(q.Text)
	switch {
	case frame != nil:
		if outerClass(frame[1]) == outerClass(e.class) {
			e.site = cmp.Or(e.site, frame[3])
		}
		e.hasFrames, e.calls = true, append(e.calls, javaCall{frame[1], frame[2]})
	case e.text == "":
		e.text, e.shown = javaType.ReplaceAllString(strings.TrimSpace(q.Text), "$1"), q
		if m := javaBrief.FindStringSubmatch(e.text); m != nil {
			e.text, e.site, e.hasFrames = m[1], m[2], true
		}
	case e.hasFrames || q.Text == "" && !strings.HasSuffix(e.text, ":"):
		e.hasFrames = true
		return javaTrailer.MatchString(q.Text)
	case len(e.text) < maxMessage: // a message of several lines
		e.text = strings.TrimSpace(e.text + " " + strings.TrimSpace(q.Text))
	}
	return true
}

// quoteException returns the failure of a run with a Runner, or nil if the output does not show it.
func (r *Run) quoteException(source string) *model.TestFailure {
	e := r.thrown
	if e == nil || e.text == "" {
		return nil
	}

	message := strings.TrimPrefix(e.site+": "+assertionType.ReplaceAllString(e.text, ""), ": ")
	shown := model.Quote{Source: source, Line: e.shown.Line, Text: truncate(strings.TrimSpace(e.shown.Text), maxMessage)}
	return &model.TestFailure{Message: truncate(message, maxMessage), Shown: shown}
}

package gotest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var (
	// nextestStatus matches "TRY 2 FAIL [   0.009s] (2/7) BINARY TEST". Retries abbreviate the status.
	nextestStatus = regexp.MustCompile(`^ *(?:TRY \d+ )?(START|RETRY|DELAY|SKIP|SLOW|TERMINATING|TRMNTG|FLAKY|PASS|LEAK|TIMEOUT-PASS|TMPASS|` +
		`SLOW \+ LEAK|SLOW\+TMPASS|FLKY-FL|X?FAIL|FAIL \+ LEAK|FL\+LK|LEAK-FAIL|LKFAIL|` +
		`TIMEOUT|TMT|ABORT|SIG[A-Z]+|ABRT|SEGV|KILL|TERM|INT)` +
		`(?: \d+/\d+)?(?: \[([> \d.s]+)\]| {12})(?: \[[ \d/]+\])?(?: \([^)]*\))? +(\S+) +(\S+)$`)
	// nextestHeading matches the line above a test's output, which is indented in the first form only.
	nextestHeading = regexp.MustCompile(`^(?:  (stdout|stderr|output) (?:───|---)|(?:────|---) (?:TRY \d+ )?(?:STDOUT|STDERR|OUTPUT):)`)
	nextestOther   = regexp.MustCompile(`^(─{12}$|-{12}$| +Cancell?ing due to |error: test run failed|warning: \d+/\d+ tests? )`)
)

// A nextestReader reads the output of cargo nextest, which runs each test in a process of its own. A test's output follows
// its result, or with --no-capture its START.
type nextestReader struct {
	runs    []*Run
	newest  map[[2]string]*Run // by binary and test
	named   *Run               // by the latest status, unless its output is a repetition
	isOpen  bool               // a test's output follows
	isFinal bool               // below the summary, where results are repeated
}

// line reports whether the line is nextest's, and not that of a later command.
func (n *nextestReader) line(at span, text string) bool {
	status, heading := nextestStatus.FindStringSubmatch(text), nextestHeading.FindStringSubmatch(text)
	switch {
	case status != nil:
		n.status(at, status[1], [2]string{status[3], status[4]})
	case heading != nil:
		n.isOpen = true
		if n.named != nil {
			n.named.isIndented = heading[1] != ""
		}
	case strings.HasPrefix(text, "     Summary ["):
		n.isFinal, n.isOpen = true, false
	case nextestOther.MatchString(text):
		n.isOpen = false
	case n.isFinal && (!n.isOpen || cargoTarget.MatchString(text)):
		n.isOpen = false
		return false
	case n.isOpen && n.named != nil:
		n.named.add(at)
		n.named.state = over
	}
	return true
}

// finish returns the runs. nextest announces a test only with --no-capture, so one may be running if the summary is missing.
func (n *nextestReader) finish() []*Run {
	if n.isFinal || len(n.runs) == 0 || slices.ContainsFunc(n.runs, (*Run).explainsEnd) {
		return n.runs
	}

	r := newRustRun("", "")
	r.Aborted = true
	return append(n.runs, r)
}

func (n *nextestReader) status(at span, status string, test [2]string) {
	r := n.newest[test]
	switch status {
	case "DELAY", "SKIP", "SLOW", "TERMINATING", "TRMNTG", "FLAKY", "FLKY-FL": // the attempts of a flaky test have results of their own
		return
	}

	if n.isFinal && r != nil {
		n.named, n.isOpen = r, false
		if r.state == over { // its output has been read
			n.named = nil
		}
		return
	}

	if r == nil || !r.Aborted {
		r = newRustRun(test[0], test[1])
		n.newest[test], n.runs, n.isOpen = r, append(n.runs, r), false
	}

	n.named, r.Aborted = r, false
	switch status {
	case "START", "RETRY":
		r.Aborted, n.isOpen = true, true // until its result
	case "SIGINT", "INT":
		r.Aborted = true
	case "PASS", "LEAK", "TIMEOUT-PASS", "TMPASS", "SLOW + LEAK", "SLOW+TMPASS":
		r.Outcome = model.TestPassed
	default:
		r.Outcome = model.TestFailed
		if status != "FAIL" { // the status may be the only reason given
			r.add(at)
		}
	}
}

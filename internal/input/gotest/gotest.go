// Package gotest splits the output of a test runner into the runs of its tests: go test, plain, with -v or with -json, cargo test,
// nextest, pytest, Maven Surefire, Gradle, and any report in JUnit XML. Each run has a cluster of its own, so their logs must
// not be merged.
//
// splitter.go cuts the output into lines, plain.go and json.go read the two formats, and
// tracker.go and group.go assign lines to runs. copy.go and save.go write the lines of one run.
// failure.go reads why it failed, timeout.go reads the goroutine dump of a
// timeout, and module.go quotes the source under test. The files cargo*.go cover Rust.
// pytest*.go, surefire.go, gradle.go and junit*.go read the other runners, suite.go has what those share, exception.go reads their
// failures, and rerun*.go give the command for one test.
package gotest

import (
	"bufio"
	"errors"
	"io"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// Reported ends the line above a report that rafttrace.Test prints.
const Reported = "its Raft logs say:"

// A Run is one run of a test or subtest. A Run without a name holds the output of a
// package in which no test is named.
type Run struct {
	model.TestRun
	Subtests []*Run

	Reported    bool // its output holds a report of rafttrace.Test
	Mixed       bool // without -v or -json: earlier tests that passed may have printed some of its lines
	Interleaved bool // it ran beside other tests, so only what it printed through t.Log is known to be its own
	IsGrouped   bool // it is Mixed, but the group of its Raft lines names their test
	Aborted     bool // the test binary or its output ended during it
	Cut         bool // Save could not write its first lines, or its Runner has dropped the last

	// IsRepeated is set if its lines may be those of several attempts or subtests, which its Runner does not keep apart.
	IsRepeated bool

	// Shared has lines that it or another test may have printed: those of the parallel Rust tests of a binary, or of a Java class.
	// It may be nil, and may itself have a Shared, with the lines of a wider set of tests.
	Shared *Run
	Turn   [2]int64 // the lines of the previous result, and of its own; the second is 0 if unknown

	// Of the Shared run of Rust tests: the lines at which a test has ended, and whether libtest is known to have used several threads.
	Results    []int64
	IsParallel bool

	// ToCapture says how to get the lines of a test into the output of its Runner, apart from those of other tests.
	ToCapture string

	Logs      []string // the paths of the logs that rafttrace kept for it
	StacksDir string   // where run --trace has kept the stacks of a failed Go test; may be empty

	Witness *testfail.Witness // nil unless run --trace saw the run itself fail

	thrown  *exception // why it failed, under a Runner; may be nil
	tally   *tally     // nil unless it was passed to Splitter.Ended
	seconds string     // how long it took, as go test prints it
	parent  *Run
	spans   []span
	isJSON  bool
	state   state

	isIndented bool // by nextest
	isXML      bool // its spans are the contents of elements
	isOfGo     bool // those have what go test has printed for it
}

// A span is a range of consecutive lines of the output.
type span struct {
	line, lines int64 // the number of the first, from 1, and how many
	from, to    int64 // bytes
	origin      origin
	skips       int // in XML, how many of its first lines of output are those of an earlier attempt
}

// An origin is the path by which a line reached the output.
type origin uint8

const (
	logged        origin = iota // through t.Log, which go test attributes to a test
	direct                      // written to the standard output or error
	subtests                    // likewise, while several subtests of the run were running
	beforeFailure               // by one of several Rust tests, of which the next to end failed

	// Other runners keep the streams of a test apart, and one line may be in several of them.
	stdout
	stderr
	records // pytest's copy of what package logging has handled, in the report
	live    // the same while the test runs
	quoted  // the log records in the text of a failure, in XML
)

// All returns runs and their subtests, each before its subtests.
func All(runs []*Run) []*Run {
	var all []*Run
	for _, r := range runs {
		all = append(append(all, r), All(r.Subtests)...)
	}
	return all
}

// Failed returns the failed runs among runs and their subtests, except those that have
// a failed subtest.
func Failed(runs []*Run) []*Run {
	var failed []*Run
	for _, r := range runs {
		if below := Failed(r.Subtests); len(below) > 0 {
			failed = append(failed, below...)
		} else if r.Outcome == model.TestFailed {
			failed = append(failed, r)
		}
	}
	return failed
}

// explainsEnd reports whether a run can be why its output lacks the totals.
func (r *Run) explainsEnd() bool { return r.Aborted || r.Outcome == model.TestFailed }

// Number numbers the runs of each test that ran more than once. It skips mixed runs,
// whose output shows failures only.
func Number(runs []*Run) {
	type test struct{ pkg, name string }
	byTest := map[test][]*Run{}
	for _, r := range slices.DeleteFunc(slices.Clone(runs), func(r *Run) bool { return r.Mixed }) {
		for _, r := range All([]*Run{r}) {
			byTest[test{r.Package, r.Name}] = append(byTest[test{r.Package, r.Name}], r)
		}
	}

	for _, same := range byTest {
		if len(same) == 1 {
			continue
		}
		failures := 0
		for _, r := range same {
			if r.Outcome == model.TestFailed {
				failures++
			}
		}
		for i, r := range same {
			r.Number, r.Runs, r.Failures = i+1, len(same), failures
		}
	}
}

// A tally counts the runs of one top-level test that a Splitter has passed on.
type tally struct {
	pkg            string
	runs, failures int
}

// AddTotals completes a run that was passed to Splitter.Ended, and its subtests, with what is known only after Finish.
func (r *Run) AddTotals() {
	t := r.tally
	for _, o := range All([]*Run{r}) {
		o.Package = t.pkg
		if t.runs > 1 {
			o.Runs = t.runs
		} else {
			o.Number = 0
		}
	}

	if t.runs > 1 {
		r.Failures = t.failures
	}
}

var (
	opening  = regexp.MustCompile(`(?m)^(=== RUN +\S|\{("Time":"[^"]*",)?"Action":"[a-z-]+","Package":")`)
	preamble = regexp.MustCompile(`^((go: |-test\.shuffle |(\?   |ok  )\t|testing: warning|PASS).*\n)+$`)
	closing  = regexp.MustCompile(`(?m)^(--- (FAIL|PASS): |(FAIL|ok  )\t|\{("Time":"[^"]*",)?"Action":"[a-z-]+","Package":")`)
)

// Begins reports whether head is the beginning of the output of tests. That of go test shows it only with -v or -json.
func Begins(head []byte) bool {
	isOfGo := opening.Match(head) || isOfCIJob(head)
	return isOfGo || hasLine(head, cargoBegins) || hasLine(head, suiteBegins) || IsJUnit(head)
}

// IsPreamble reports whether head has only such lines as go test or cargo prints before its first test, or as precede the root of XML.
func IsPreamble(head []byte) bool {
	return preamble.Match(head) || IsCargoBuild(head) || IsProlog(head)
}

// Ends reports whether end is the end of the output of tests, which may be cut off during one.
func Ends(end []byte) bool {
	isOfGo := closing.Match(end) || opening.Match(end) || isOfCIJob(end) || hasLine(end, spacedResult)
	return isOfGo || hasLine(end, cargoEnds) || hasLine(end, suiteEnds)
}

// Read returns the runs of top-level tests in a command's output, in the order in which they began. It returns none if the
// output does not come from tests, and ErrBuildFailed if that is because they did not build.
func Read(r io.Reader) ([]*Run, error) {
	in := bufio.NewReader(r)
	if head, _ := in.Peek(in.Size()); IsJUnit(head) || IsProlog(head) { // an error recurs below
		return ReadJUnit(in)
	}

	var s Splitter
	_, err := io.Copy(&s, in)
	runs := s.Finish()
	if err == nil && len(runs) == 0 && s.HasBuildFailed {
		err = ErrBuildFailed
	}
	return runs, err
}

// ErrBuildFailed is the error for an output in which no test ran, because the build failed.
var ErrBuildFailed = errors.New("the tests did not build")

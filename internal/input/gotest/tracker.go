package gotest

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A state is the progress of a run while the output is read.
type state uint8

const (
	running  state = iota
	paused         // it called t.Parallel and waits for its turn
	parallel       // it has continued since
	over
)

// A tracker follows the tests of one test binary and assigns its lines to them.
type tracker struct {
	isJSON  bool
	pkg     string          // empty until the end, without -json
	runs    []*Run          // of top-level tests
	newest  map[string]*Run // the latest run of each test and subtest
	active  []*Run          // runs that are running or parallel
	last    *Run            // gets the lines that are printed while no test is running
	loose   Run             // holds lines that no run has claimed yet
	grouped map[string]*Run // likewise, by the test that their group names

	ended   func(*Run)        // see Splitter
	tallies map[string]*tally // of the runs that were passed to ended, by name

	hasRun, hasFailed bool // about the runs that were passed to ended
	isInterrupted     bool
	hasPanicked       bool
	hasExited         bool // during a test, as rafttrace has reported
	hasTimedOut       bool // and the list of the tests that were running has been read
}

// begin starts a new run of a test.
func (t *tracker) begin(name string) *Run {
	r := &Run{TestRun: model.TestRun{Name: name, Package: t.pkg, Outcome: model.TestUnfinished},
		parent: t.parentOf(name), isJSON: t.isJSON}
	if r.parent != nil {
		r.parent.Subtests = append(r.parent.Subtests, r)
	} else {
		t.runs = append(t.runs, r)
	}

	if t.newest == nil {
		t.newest = map[string]*Run{}
	}

	// Plain output reports subtests only when the top-level test ends. A sequential
	// sibling has ended by now, and so has an earlier run of the same test.
	for _, o := range slices.Clone(t.active) {
		if o.parent == r.parent && o.state == running || o.Name == name {
			t.stop(o)
		}
	}

	t.newest[name], t.active, t.last, t.hasPanicked = r, append(t.active, r), r, false
	if r.parent == nil {
		t.release(func(o *Run) bool { return o.state == over })
	}
	return r
}

// release passes some runs of top-level tests to ended, if that is set, and forgets them.
func (t *tracker) release(isDone func(*Run) bool) {
	if t.ended == nil {
		return
	}

	t.runs = slices.DeleteFunc(t.runs, func(r *Run) bool {
		if !isDone(r) {
			return false
		}

		t.count(r)
		for _, o := range All([]*Run{r}) {
			o.Number = r.Number
			if t.newest[o.Name] == o {
				delete(t.newest, o.Name)
			}
		}

		if r.Name != "" || len(r.spans) > 0 || r.IsRust {
			t.ended(r)
		}
		return true
	})
}

// count numbers a run among those of its test. Mixed runs have no number, since their output shows failures only.
func (t *tracker) count(r *Run) {
	if t.tallies == nil {
		t.tallies = map[string]*tally{}
	}

	key := r.Name
	if r.IsRust { // one tracker counts for all binaries
		key = r.Package + " " + r.Name
	}
	if t.tallies[key] == nil {
		t.tallies[key] = &tally{pkg: r.Package}
	}

	isFailed := len(Failed([]*Run{r})) > 0
	r.tally, t.hasRun, t.hasFailed = t.tallies[key], true, t.hasFailed || isFailed
	if r.Mixed || r.IsRust && r.Name == "" || !isFailed && r.Outcome != model.TestPassed {
		return
	}

	r.tally.runs++
	if isFailed {
		r.tally.failures++
	}
	r.Number = r.tally.runs
}

// parentOf returns the latest run of the test that a subtest is part of, or nil. The
// subtest's own name may contain slashes.
func (t *tracker) parentOf(name string) *Run {
	for i := strings.LastIndexByte(name, '/'); i >= 0; i = strings.LastIndexByte(name[:i], '/') {
		if r := t.newest[name[:i]]; r != nil && (r.state != over || !strings.Contains(r.Name, "/")) {
			return r
		}
	}
	return nil
}

// find returns the latest run of a test, which begins here if its beginning is cut off.
func (t *tracker) find(name string) *Run {
	if r := t.newest[name]; r != nil {
		return r
	}
	return t.begin(name)
}

// stop notes that a run and its subtests no longer run.
func (t *tracker) stop(r *Run) {
	t.active = slices.DeleteFunc(t.active, func(o *Run) bool {
		if r.contains(o) {
			o.state = over
		}
		return o.state == over
	})
}

func (t *tracker) pause(r *Run) {
	r.state = paused
	t.active = slices.DeleteFunc(t.active, func(o *Run) bool { return o == r })
}

func (t *tracker) resume(r *Run) {
	if r.state != paused { // before Go 1.20, CONT also preceded the output of a running test
		return
	}
	for _, o := range slices.Clone(t.active) {
		if o.parent == r.parent && o.state == running {
			t.stop(o)
		}
	}
	r.state, t.active = parallel, append(t.active, r)
}

// end records a run's result: pass, fail or skip, in upper or lower case.
func (t *tracker) end(r *Run, result, seconds string) {
	r.seconds = seconds
	switch strings.ToLower(result) {
	case "pass":
		r.Outcome = model.TestPassed
	case "fail":
		r.Outcome = model.TestFailed
	case "skip":
		r.IsSkipped = true
	}
	t.stop(r)
}

// timedOut matches a line below "running tests:" in the panic of a timeout.
var timedOut = regexp.MustCompile(`^[\t ]+((?:Test|Fuzz|Example)\S*) \([0-9a-zµ.]+\)\s*$`)

// keptLogs matches the command that rafttrace prints for the logs of a run. Stored outputs of raftdiagtest have it too.
var keptLogs = regexp.MustCompile(`raftdiag analyze --full --test-outcome \w+ (?:'(.+)'|(\S+))\r?\n?$`)

const exitPrefix = "rafttrace: the process exited during "

// exited matches the line that rafttrace leaves for a test that was running when the test binary died.
var exited = regexp.MustCompile(exitPrefix + `(\S+)\. `)

// print assigns a line to named if go test has named its test, and else to the test that
// is running. go test -json attributes every line, but for direct output it only guesses.
// It returns the run, which is nil for a line that any of several top-level tests may have printed.
func (t *tracker) print(at span, text []byte, named *Run) *Run {
	if m := match(exited, exitPrefix, text); m != nil {
		named, t.hasExited = t.find(string(m[1])), true
	}

	isPanic := isPanic(text)
	t.hasPanicked = t.hasPanicked || isPanic
	t.isInterrupted = t.isInterrupted || bytes.HasPrefix(text, []byte("signal: interrupt"))

	// A test that has passed did not fail by a later panic, as in TestMain or a leaked goroutine.
	if isPanic && len(t.active) == 0 && t.last != nil && t.last.Outcome == model.TestPassed {
		t.last = nil
	}

	r := named
	if r == nil {
		r, at.origin = t.printer()
	}

	if r == nil && at.origin == subtests { // Save keeps it for each of them, and Copy leaves it out
		for _, o := range t.active {
			if o.parent == nil {
				o.add(at)
			}
		}
		return nil
	}

	if r == nil {
		r = &t.loose
	}

	r.add(at)
	r.Reported = r.Reported || bytes.Contains(text, []byte(Reported))
	if m := match(keptLogs, "--test-outcome", text); m != nil {
		if path := strings.ReplaceAll(string(m[1]), `'\''`, "'") + string(m[2]); !slices.Contains(r.Logs, path) {
			r.Logs = append(r.Logs, path)
		}
	}
	return r
}

// printer returns the run that prints directly now. If several are running, it marks them
// as interleaved and returns the run that contains them all, or nil.
func (t *tracker) printer() (*Run, origin) {
	var common *Run
	count := 0
	for _, r := range t.active {
		if len(r.Subtests) > 0 {
			continue
		}
		count++
		if count == 1 {
			common = r
		}
		for common != nil && !common.contains(r) {
			common = common.parent
		}
	}

	switch {
	case count == 1:
		t.last = common
		return common, direct
	case count == 0 || t.hasPanicked: // a goroutine dump is not log output
		return t.last, direct
	}

	for _, r := range t.active {
		if len(r.Subtests) > 0 {
			continue
		}
		for ; r != common; r = r.parent {
			r.Interleaved = true
		}
	}
	return common, subtests
}

// finish returns the runs. If the binary has failed, so have the tests that were running.
func (t *tracker) finish(pkg string, outcome model.TestOutcome) []*Run {
	// go test also prints FAIL after the user's interrupt.
	if t.isInterrupted {
		outcome = model.TestUnfinished
	} else if t.hasExited {
		outcome = model.TestFailed
	}

	// A timeout lists the tests that were running, and only those have failed.
	if (outcome == model.TestFailed || t.hasPanicked) && !t.hasTimedOut {
		for _, r := range t.active {
			r.Outcome = model.TestFailed
		}
	}

	for _, r := range t.active {
		r.Aborted = true
	}

	// A test that still waits for its turn has no result either, unless another has ended the binary.
	for _, r := range All(t.runs) {
		r.Aborted = r.Aborted || r.state == paused && len(t.active) == 0 && outcome == model.TestUnfinished
	}

	hasRun, hasFailed := t.hasRun || len(t.runs) > 0, t.hasFailed || len(Failed(t.runs)) > 0
	hasLoosePanic := t.hasPanicked && t.last == nil // without -v, of a test after the last one that failed
	isUnexplained := outcome == model.TestFailed && (!hasFailed || hasLoosePanic)
	if isUnexplained || outcome == model.TestPassed && !hasRun {
		r := t.begin("")
		t.claim(r)
		r.Outcome = outcome
	}

	for _, r := range All(t.runs) {
		r.Package = pkg
	}

	t.release(func(*Run) bool { return true })
	for _, c := range t.tallies {
		c.pkg = pkg
	}
	return t.runs
}

// claim gives a run the loose lines.
func (t *tracker) claim(r *Run) {
	r.spans, r.Logs, r.Reported, r.Mixed = t.loose.spans, t.loose.Logs, t.loose.Reported, true
	t.loose = Run{}
	t.claimGrouped(r)
}

// contains reports whether o is r or one of its subtests at any depth.
func (r *Run) contains(o *Run) bool {
	for o != nil && o != r {
		o = o.parent
	}
	return o == r
}

func (r *Run) add(s span) {
	if n := len(r.spans) - 1; n >= 0 && r.spans[n].to == s.from && r.spans[n].origin == s.origin {
		r.spans[n].to, r.spans[n].lines = s.to, r.spans[n].lines+s.lines
		return
	}
	r.spans = append(r.spans, s)
}

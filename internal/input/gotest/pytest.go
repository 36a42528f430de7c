package gotest

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const (
	pytestResults = `PASSED|FAILED|ERROR|SKIPPED|XFAIL|XPASS|RERUN`

	// pytestNode captures the file and the name in an ID. Parameters may have brackets of their own, and pytest-xdist may add a group.
	pytestNode = `([^\s:]+\.py)::([\w:]+(?:\[(?:[^\[\]]|\[[^\[\]]*\])*\]|\[.*?\])?)(?:@\S+)?`
)

// The lines of pytest's terminal reporter. With -s it prints a test's ID, its output and its result without a line break between them.
var (
	pytestID     = regexp.MustCompile(`^` + pytestNode + `(?: <- \S+)?(?: |$)`)
	pytestResult = regexp.MustCompile(`^(` + pytestResults + `)(?:(?: \(.*\))? *(?:\[ *[\d/%]+\])?$|([^\s:\]].*))`)
	pytestWorker = regexp.MustCompile(`^\[gw\d+\] (?:\[ *[\d/%]+\] )?(` + pytestResults + `) `)
	pytestMarks  = regexp.MustCompile(`^(?:\S+\.py )?(?:[.FEsxXRu]*(?: *\[ *[\d/%]+\])?$|[.FEsxXRu]*(\d\d[\d:].*|[{\[].*)|\.+(.*))`)
	pytestPart   = regexp.MustCompile(`^=+ (test session starts|FAILURES|ERRORS|X?PASSES|XFAILURES` +
		`|(?:warnings|\w+ test) summary.*|slowest .*) =+$`)
	pytestHeading = regexp.MustCompile(`^_+ (?:ERROR at (setup|call|teardown) of )?([^_ ].*?|_\w.*?) _+$`)
	pytestSection = regexp.MustCompile(`^-+ (Captured|live) (stdout|stderr|log) (\w+) -+$`)
	pytestListed  = regexp.MustCompile(`^(PASSED|FAILED|ERROR) ` + pytestNode + `(?: - (.*))?$`)
	pytestTotals  = regexp.MustCompile(`^(?:=+ )?((?:\d+ (?:failed|passed|errors?|skipped|deselected` +
		`|xfailed|xpassed|warnings?|rerun|subtests? \w+)(?:, )?)+)` +
		` in [\d.]+s(?: \([\d:]+\))?(?: =+)?$`)
	pytestCount   = regexp.MustCompile(`(\d+) (failed|passed|error|xfailed|xpassed)`)
	pytestTimeout = regexp.MustCompile(`\+{3,} Timeout \+{3,}$`) // of the plugin pytest-timeout, which may then end the process

	// pytestRecord matches the start of a log record in pytest's default format.
	pytestRecord = regexp.MustCompile(`^(DEBUG|INFO|WARNING|ERROR|CRITICAL) +\S+:\S+:\d+ `)
)

const capturePytest = "run pytest without -s, and with --log-level=INFO if the nodes use logging"

// A pytestReader reads the sessions of pytest: the progress, the report on each failed test, and the summary.
type pytestReader struct {
	runs  []*Run
	loose Run // the lines that no test is known to have printed

	part             string // the title of the current part of the report; empty during the progress
	isPytest         bool   // the output has a line that only pytest prints
	isOver           bool
	isInterrupted    bool // pytest then prints its totals too
	tests            int  // that ran, by the totals
	failures, passes int
	lastResult       int64 // a line

	hasRepeated bool // the output shows subtests or reruns

	current *Run // whose progress is read; may be nil
	isLive  bool // a section of live logs is open
	isOwn   bool // its output and its progress share one stream, so a line after its result is from its teardown

	byHeading map[string][]*Run // of the current session
	reported  map[*Run]string   // the phase of its last report, which is "" for the call

	report   *pytestReport   // that is being read; may be nil
	headless []*pytestReport // that the summary has not named yet
	attempts map[*Run][]*Run // the earlier ones, which have failed
	parents  map[*Run]*Run   // of the failed subtests
}

func (p *pytestReader) line(at span, text string) {
	part, totals := pytestPart.FindStringSubmatch(text), pytestTotals.FindStringSubmatch(text)
	if part != nil || totals != nil {
		p.endReport()
	}

	switch {
	case part != nil && part[1] == "test session starts":
		p.isPytest, p.isOver, p.lastResult = true, false, at.line
		p.part, p.current, p.byHeading = "", nil, nil
	case part != nil:
		p.part, p.current = part[1], nil
	case totals != nil:
		p.addTotals(totals[1])
	case strings.HasPrefix(text, "!!!") && strings.Contains(text, " KeyboardInterrupt "):
		p.isInterrupted = true
	case p.part == "":
		p.progress(at, text)
	case p.part == "short test summary info":
		p.summary(at, text)
	case p.part == "FAILURES", p.part == "ERRORS", p.part == "PASSES":
		p.readReport(at, text)
	}
}

func (p *pytestReader) addTotals(counts string) {
	for _, m := range pytestCount.FindAllStringSubmatch(counts, -1) {
		n, _ := strconv.Atoi(m[1])
		p.tests += n
		if m[2] == "failed" {
			p.failures += n
		} else if m[2] != "error" {
			p.passes += n
		}
	}

	p.hasRepeated = p.hasRepeated || strings.Contains(counts, " rerun") || strings.Contains(counts, " subtest")
	p.isPytest, p.isOver = true, true
	p.part, p.current, p.byHeading = "", nil, nil
}

// find returns the test of this session that has a heading, such as TestA.test_b, and that fits. It adds one if there is none.
func (p *pytestReader) find(heading string, fits func(*Run) bool) *Run {
	if i := slices.IndexFunc(p.byHeading[heading], fits); i >= 0 {
		return p.byHeading[heading][i]
	}
	if p.byHeading == nil {
		p.byHeading = map[string][]*Run{}
	}
	if p.reported == nil {
		p.reported, p.attempts, p.parents = map[*Run]string{}, map[*Run][]*Run{}, map[*Run]*Run{}
	}

	r := &Run{TestRun: model.TestRun{Runner: model.Pytest, Name: heading, Outcome: model.TestUnfinished}, ToCapture: capturePytest}
	p.byHeading[heading], p.runs = append(p.byHeading[heading], r), append(p.runs, r)
	return r
}

// findByID returns the test with a node ID. One that only a heading has named gets its file here.
func (p *pytestReader) findByID(file, name string, fits func(*Run) bool) *Run {
	r := p.find(headingOf(name), func(r *Run) bool { return r.Package == file || r.Package == "" && fits(r) })
	r.Package, r.Name, r.Rerun = file, name, rerunPytest(file, name)
	return r
}

// headingOf returns the heading of a test's report, from the name in its ID.
func headingOf(name string) string {
	path, _, _ := strings.Cut(name, "[")
	return strings.ReplaceAll(path, "::", ".") + name[len(path):]
}

// progress reads a line that was printed while the tests ran.
func (p *pytestReader) progress(at span, text string) {
	worker := pytestWorker.FindStringSubmatch(text)
	if worker != nil {
		text = text[len(worker[0]):]
	}

	if m := pytestID.FindStringSubmatch(text); m != nil {
		p.current, p.isLive, p.isOwn = p.findByID(m[1], m[2], func(*Run) bool { return false }), false, false
		p.current.Aborted, text = true, text[len(m[0]):]
	}
	if worker != nil {
		text = worker[1]
	}

	r := p.current
	if r != nil && subtestResult.MatchString(text) {
		r.IsRepeated = true
	}
	if m := pytestResult.FindStringSubmatch(text); m != nil && r != nil && (r.Aborted || m[2] == "") {
		p.end(r, m[1], at.line)
		text = m[2]
	}
	if worker != nil && r != nil { // the tests of pytest-xdist do not take turns
		r.Turn = [2]int64{}
	}

	switch {
	case text == "":
	case pytestSection.MatchString(text):
		p.isLive = true
	case p.isPytest && pytestTimeout.MatchString(text):
		p.timeOut(at, text)
	case r != nil && p.isLive && pytestRecord.MatchString(text):
		at.origin = live
		r.add(at)
	case r != nil && (r.Aborted || p.isOwn || p.isLive):
		p.isOwn = true
		r.add(at)
	default:
		p.loose.add(at)
	}
}

func (p *pytestReader) end(r *Run, result string, line int64) {
	if r.Aborted {
		r.Turn, p.lastResult = [2]int64{p.lastResult, line}, line
	}

	r.Aborted = false
	switch result {
	case "PASSED", "XPASS":
		r.Outcome = model.TestPassed
	case "FAILED", "ERROR":
		r.Outcome = model.TestFailed
	case "RERUN":
		p.attempts[r], r.spans = append(p.attempts[r], &Run{spans: r.spans, Turn: r.Turn}), nil
	}
}

// timeOut fails the running test, which has no name without -v.
func (p *pytestReader) timeOut(at span, text string) {
	if p.current == nil || !p.current.Aborted {
		p.current = p.find("", func(*Run) bool { return true })
	}
	p.current.Outcome = model.TestFailed
	p.current.thrown = &exception{text: "pytest-timeout ended the test", shown: model.Quote{Line: at.line, Text: text}, isFallback: true}
	p.current = nil
}

// findFile completes a test that no ID has named, as with -rP, from its traceback. That of a fixture begins in another file.
func (p *pytestReader) findFile(r *Run) {
	if r.Package != "" || r.thrown == nil || r.thrown.file == "" || p.reported[r] != "" {
		return
	}

	name := headingSubtest.ReplaceAllString(r.Name, "$1")
	path, _, _ := strings.Cut(name, "[")
	id := strings.ReplaceAll(path, ".", "::") + name[len(path):]
	r.Package, r.Name, r.Rerun = r.thrown.file, id+r.Name[len(name):], rerunPytest(r.thrown.file, id)
}

// addAttempts puts the earlier attempts at each test before it. One without output has nothing to add to the test's own result.
func (p *pytestReader) addAttempts(tests []*Run) (runs []*Run) {
	for _, r := range tests {
		before := len(runs)
		for _, attempt := range p.attempts[r] {
			attempt.TestRun, attempt.ToCapture = r.TestRun, r.ToCapture
			attempt.Outcome = model.TestFailed
			if len(attempt.spans) > 0 {
				runs = append(runs, attempt)
			}
		}

		r.IsRepeated = r.IsRepeated || p.hasRepeated && len(runs) == before && len(r.spans) == 0
		runs = append(runs, r)
	}
	return runs
}

func (p *pytestReader) finish() []*Run {
	if !p.isPytest {
		return nil
	}

	p.endReport()
	p.shareWithSubtests()

	// A test that was skipped, or expected to fail, is neither a pass nor a failure.
	runs := slices.DeleteFunc(p.runs, func(r *Run) bool { return r.Outcome == model.TestUnfinished && !r.Aborted })
	runs = slices.DeleteFunc(runs, func(r *Run) bool { return r.Name == "" && p.isOver })
	for _, r := range runs {
		p.findFile(r)
	}
	runs = append(p.addAttempts(runs), p.listUnnamed()...)

	if p.failures > 0 && len(Failed(runs)) == 0 { // the options hide their names
		failed := model.TestRun{Runner: model.Pytest, Outcome: model.TestFailed}
		runs = append(runs, &Run{TestRun: failed, ToCapture: capturePytest})
	}
	if p.isOver && len(runs) == 0 && p.passes == 0 && !p.isInterrupted { // no test ran, as after an error in an import
		return nil
	}

	if p.tests == 1 && len(runs) == 0 {
		runs = []*Run{{TestRun: model.TestRun{Runner: model.Pytest, Outcome: model.TestPassed}}}
	}
	p.loose.Runner, p.loose.ToCapture = model.Pytest, capturePytest
	isComplete := p.isOver && !p.isInterrupted
	return shareLoose(runs, &p.loose, p.tests == 1 && !p.isInterrupted, isComplete)
}

// trimPytestProgress returns a line without the ID, result or marks that pytest has printed before it.
func trimPytestProgress(text string) string {
	text = trimSubtestResult(text[len(pytestID.FindString(text)):])
	if m := pytestResult.FindStringSubmatch(text); m != nil && m[1] != "ERROR" { // that is also a level
		return m[2]
	}
	if m := pytestMarks.FindStringSubmatch(text); m != nil {
		return cmp.Or(m[1], m[2])
	}
	return text
}

package gotest

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const pytestResults = `PASSED|FAILED|ERROR|SKIPPED|XFAIL|XPASS|RERUN`

// The lines of pytest's terminal reporter. With -s it prints a test's ID, its output and its result without a line break between them.
var (
	pytestID     = regexp.MustCompile(`^([^\s:]+\.py)::([\w:]+(?:\[.*?\])?)(?: <- \S+)?(?: |$)`)
	pytestResult = regexp.MustCompile(`^(` + pytestResults + `)(?:(?: \(.*\))? *(?:\[ *[\d/%]+\])?$|([^\s:\]].*))`)
	pytestWorker = regexp.MustCompile(`^\[gw\d+\] (?:\[ *[\d/%]+\] )?(` + pytestResults + `) `)
	pytestMarks  = regexp.MustCompile(`^(?:\S+\.py )?(?:[.FEsxXR]*(?: *\[ *[\d/%]+\])?$|[.FEsxXR]*(\d\d[\d:].*|[{\[].*)|\.+(.*))`)
	pytestPart   = regexp.MustCompile(`^=+ (test session starts|FAILURES|ERRORS|X?PASSES|XFAILURES` +
		`|(?:warnings|\w+ test) summary.*|slowest .*) =+$`)
	pytestHeading = regexp.MustCompile(`^_+ (?:ERROR at (setup|call|teardown) of )?([^_ ].*?|_\w.*?) _+$`)
	pytestSection = regexp.MustCompile(`^-+ (Captured|live) (stdout|stderr|log) \w+ -+$`)
	pytestListed  = regexp.MustCompile(`^(PASSED|FAILED|ERROR) ([^\s:]+\.py)::([\w:]+(?:\[.*?\])?)(?: - (.*))?$`)
	pytestTotals  = regexp.MustCompile(`^(?:=+ )?((?:\d+ (?:failed|passed|errors?|skipped|deselected` +
		`|xfailed|xpassed|warnings?|rerun)(?:, )?)+)` +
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
	tests            int // that ran, by the totals
	failures, passes int
	lastResult       int64 // a line

	current *Run   // whose progress or report is read; may be nil
	stream  origin // of the current section of its report, or 0 within its traceback
	isLive  bool   // a section of live logs is open
	isOwn   bool   // its output and its progress share one stream, so a line after its result is from its teardown

	byHeading map[string][]*Run // of the current session
	reported  map[*Run]string   // the phase of its last report, which is "" for the call
}

func (p *pytestReader) line(at span, text string) {
	part, totals := pytestPart.FindStringSubmatch(text), pytestTotals.FindStringSubmatch(text)
	switch {
	case part != nil && part[1] == "test session starts":
		p.isPytest, p.isOver, p.lastResult = true, false, at.line
		p.part, p.current, p.byHeading = "", nil, nil
	case part != nil:
		p.part, p.current = part[1], nil
	case totals != nil:
		p.addTotals(totals[1])
	case p.part == "":
		p.progress(at, text)
	case p.part == "short test summary info":
		p.summary(at, text)
	case p.part == "FAILURES", p.part == "ERRORS", p.part == "PASSES":
		p.report(at, text)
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
		p.reported = map[*Run]string{}
	}

	r := &Run{TestRun: model.TestRun{Runner: model.Pytest, Name: heading, Outcome: model.TestUnfinished}, ToCapture: capturePytest}
	p.byHeading[heading], p.runs = append(p.byHeading[heading], r), append(p.runs, r)
	return r
}

// findByID returns the test with a node ID. One that only a heading has named gets its file here.
func (p *pytestReader) findByID(file, name string, fits func(*Run) bool) *Run {
	path, parameters, hasParameters := strings.Cut(name, "[")
	heading := strings.ReplaceAll(path, "::", ".")
	if hasParameters {
		heading += "[" + parameters
	}

	r := p.find(heading, func(r *Run) bool { return r.Package == file || r.Package == "" && fits(r) })
	r.Package, r.Name, r.Rerun = file, name, rerunPytest(file, name)
	return r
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
	case "RERUN": // only the last attempt counts
		r.spans = nil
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

// report reads a line of a test's traceback, or of what pytest has captured from it.
func (p *pytestReader) report(at span, text string) {
	outcome := model.TestFailed
	if p.part == "PASSES" {
		outcome = model.TestPassed
	}

	heading, section := pytestHeading.FindStringSubmatch(text), pytestSection.FindStringSubmatch(text)
	switch r := p.current; {
	case heading != nil && strings.HasPrefix(heading[2], "ERROR collecting "):
		p.current = nil
	case heading != nil:
		p.beginReport(heading[2], outcome, heading[1])
	case r == nil:
	case section != nil:
		p.stream = map[string]origin{"stdout": stdout, "stderr": stderr, "log": records}[section[2]]
	case p.stream != 0:
		at.origin = p.stream
		r.add(at)
	case outcome == model.TestFailed:
		r.thrown.readPython(model.Quote{Line: at.line, Text: text})
	}
}

// beginReport finds the test of a heading. Tests in different files may have the same one, and are then reported in the order of their
// results. A test whose teardown fails is reported twice, each time with its output.
func (p *pytestReader) beginReport(heading string, outcome model.TestOutcome, phase string) {
	r := p.find(heading, func(r *Run) bool {
		if before, isReported := p.reported[r]; isReported {
			return before == "teardown" && phase == ""
		}
		return r.Outcome == outcome || r.Outcome == model.TestUnfinished
	})
	p.current, p.stream, p.reported[r] = r, 0, phase
	r.spans = slices.DeleteFunc(r.spans, func(s span) bool { return s.origin != direct && s.origin != live })

	if r.Outcome != model.TestFailed {
		r.Outcome = outcome
	}
	if outcome == model.TestFailed {
		r.thrown = &exception{}
	}
}

// summary reads a line of the short summary, which has the IDs. It cuts a message at the width of the terminal.
func (p *pytestReader) summary(at span, text string) {
	m := pytestListed.FindStringSubmatch(text)
	if m == nil {
		return
	}

	outcome := model.TestFailed
	if m[1] == "PASSED" {
		outcome = model.TestPassed
	}

	r := p.findByID(m[2], m[3], func(r *Run) bool { return r.Outcome == outcome })
	p.isPytest, r.Aborted = true, false
	if outcome == model.TestPassed && r.Outcome == model.TestFailed { // its teardown has failed
		return
	}

	r.Outcome = outcome
	if m[4] != "" && (r.thrown == nil || r.thrown.text == "" || r.thrown.isFallback) {
		r.thrown = &exception{text: m[4], shown: model.Quote{Line: at.line, Text: text}}
	}
}

// findFile completes a test that no ID has named, as with -rP, from its traceback. That of a fixture begins in another file.
func (p *pytestReader) findFile(r *Run) {
	if r.Package != "" || r.thrown == nil || r.thrown.file == "" || p.reported[r] != "" {
		return
	}

	path, _, _ := strings.Cut(r.Name, "[")
	r.Package, r.Name = r.thrown.file, strings.ReplaceAll(path, ".", "::")+r.Name[len(path):]
	r.Rerun = rerunPytest(r.Package, r.Name)
}

func (p *pytestReader) finish() []*Run {
	if !p.isPytest {
		return nil
	}

	// A test that was skipped, or expected to fail, is neither a pass nor a failure.
	runs := slices.DeleteFunc(p.runs, func(r *Run) bool { return r.Outcome == model.TestUnfinished && !r.Aborted })
	runs = slices.DeleteFunc(runs, func(r *Run) bool { return r.Name == "" && p.isOver })
	for _, r := range runs {
		p.findFile(r)
	}
	if p.failures > 0 && len(Failed(runs)) == 0 { // the options hide their names
		failed := model.TestRun{Runner: model.Pytest, Outcome: model.TestFailed}
		runs = append(runs, &Run{TestRun: failed, ToCapture: capturePytest})
	}
	if p.isOver && len(runs) == 0 && p.passes == 0 { // no test ran, as after an error in an import
		return nil
	}

	if p.tests == 1 && len(runs) == 0 {
		runs = []*Run{{TestRun: model.TestRun{Runner: model.Pytest, Outcome: model.TestPassed}}}
	}
	p.loose.Runner, p.loose.ToCapture = model.Pytest, capturePytest
	return shareLoose(runs, &p.loose, p.tests == 1, p.isOver)
}

// trimPytestProgress returns a line without the ID, result or marks that pytest has printed before it.
func trimPytestProgress(text string) string {
	text = text[len(pytestID.FindString(text)):]
	if m := pytestResult.FindStringSubmatch(text); m != nil && m[1] != "ERROR" { // that is also a level
		return m[2]
	}
	if m := pytestMarks.FindStringSubmatch(text); m != nil {
		return cmp.Or(m[1], m[2])
	}
	return text
}

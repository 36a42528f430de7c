package gotest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var (
	pytestPhases = []string{"setup", "call", "teardown"}

	// workerCrash matches the report of pytest-xdist, whose heading has only the file.
	workerCrash = regexp.MustCompile(`^worker '\w+' crashed while running ['"]` + pytestNode + `['"]$`)
	crashLine   = regexp.MustCompile(`^\S.*?:\d+: `)
)

// A pytestReport is what pytest prints on one test after the session: a heading, a traceback, and a section for each stream in each phase.
// With --tb=line there is no heading, and a line with the place of the exception ends it.
type pytestReport struct {
	test   *Run // nil until the summary names it, if it has no heading
	thrown *exception

	hasRepetition bool // see mentionsRepetition

	attempts [][]pytestCapture // a plugin that runs a test again leaves the sections of all attempts
}

// A pytestCapture is a section of a report.
type pytestCapture struct {
	phase  int
	stream origin
	lines  *Run
}

// beginSection begins another attempt if the section cannot follow those of the last. pytest may repeat those of a teardown.
func (r *pytestReport) beginSection(stream origin, phase string) {
	section := pytestCapture{slices.Index(pytestPhases, phase), stream, &Run{}}
	isSame := func(o pytestCapture) bool { return o.phase == section.phase && o.stream == stream }
	isLater := func(o pytestCapture) bool { return o.phase > section.phase }

	last := len(r.attempts) - 1
	if last >= 0 && phase == "teardown" {
		r.attempts[last] = slices.DeleteFunc(r.attempts[last], isSame)
	}

	if last < 0 || slices.ContainsFunc(r.attempts[last], isSame) || slices.ContainsFunc(r.attempts[last], isLater) {
		r.attempts, last = append(r.attempts, nil), last+1
	}
	r.attempts[last] = append(r.attempts[last], section)
}

// add adds a line to the last section, or else to the traceback.
func (r *pytestReport) add(at span, text string) {
	if len(r.attempts) == 0 {
		r.thrown.readPython(model.Quote{Line: at.line, Text: text})
		r.hasRepetition = r.hasRepetition || mentionsRepetition.MatchString(text)
		return
	}

	sections := r.attempts[len(r.attempts)-1]
	section := sections[len(sections)-1]
	at.origin = section.stream
	section.lines.add(at)
}

func (r *pytestReport) isEndedBy(text string) bool {
	return r.test == nil && r.thrown.text != "" && strings.HasSuffix(text, r.thrown.text) && crashLine.MatchString(text)
}

// readReport reads a line of a test's traceback, or of what pytest has captured from it.
func (p *pytestReader) readReport(at span, text string) {
	if p.report == nil && p.part == "FAILURES" && strings.HasPrefix(text, "E  ") {
		p.report = &pytestReport{thrown: &exception{}}
	}

	heading, section := pytestHeading.FindStringSubmatch(text), pytestSection.FindStringSubmatch(text)
	switch r, crash := p.report, workerCrash.FindStringSubmatch(text); {
	case heading != nil:
		p.endReport()
		if isOfFile := strings.HasPrefix(heading[2], "ERROR collecting ") || strings.HasSuffix(heading[2], ".py"); !isOfFile {
			p.beginReport(heading[2], heading[1])
		}
	case r == nil && crash != nil:
		test := p.findByID(crash[1], crash[2], func(*Run) bool { return false })
		test.Outcome, test.thrown = model.TestFailed, &exception{text: text, shown: model.Quote{Line: at.line, Text: text}}
	case r == nil:
	case section != nil:
		r.beginSection(map[string]origin{"stdout": stdout, "stderr": stderr, "log": records}[section[2]], section[3])
	case r.isEndedBy(text):
		r.thrown.readPython(model.Quote{Line: at.line, Text: text})
		p.endReport()
	default:
		r.add(at, text)
	}
}

// beginReport finds the test of a heading. Tests in different files may have the same one, and are then reported in the order of their
// results. A test whose teardown fails is reported twice, each time with its output.
func (p *pytestReader) beginReport(heading, phase string) {
	outcome := model.TestFailed
	if p.part == "PASSES" {
		outcome = model.TestPassed
	}

	r := p.find(heading, func(r *Run) bool {
		if before, isReported := p.reported[r]; isReported {
			return before == "teardown" && phase == ""
		}
		return r.Outcome == outcome || r.Outcome == model.TestUnfinished
	})
	p.report, p.reported[r] = &pytestReport{test: r, thrown: &exception{}}, phase

	if r.Outcome != model.TestFailed {
		r.Outcome = outcome
	}
}

func (p *pytestReader) endReport() {
	switch r := p.report; {
	case r == nil:
	case r.test == nil:
		p.headless = append(p.headless, r)
	default:
		p.assign(r, r.test)
	}
	p.report = nil
}

// assign gives a test the last attempt of a report. The earlier ones join those that the progress has shown.
func (p *pytestReader) assign(r *pytestReport, test *Run) {
	if test.Outcome == model.TestFailed {
		test.thrown = r.thrown
	}
	test.IsRepeated = test.IsRepeated || r.hasRepetition

	for len(p.attempts[test])+1 < len(r.attempts) {
		p.attempts[test] = slices.Insert(p.attempts[test], 0, &Run{})
	}

	runs := append(slices.Clone(p.attempts[test]), test)
	for i, sections := range r.attempts {
		run := runs[len(runs)-len(r.attempts)+i]
		run.spans = slices.DeleteFunc(run.spans, func(s span) bool { return s.origin != direct && s.origin != live })
		for _, s := range sections {
			run.take(s.lines)
		}
	}
}

// claimHeadless gives a failed test the first report without a heading that fits its message, which may be cut or empty.
func (p *pytestReader) claimHeadless(test *Run, message string) {
	fits := func(r *pytestReport) bool {
		return strings.HasPrefix(r.thrown.text, strings.TrimSuffix(message, "..."))
	}
	if i := slices.IndexFunc(p.headless, fits); i >= 0 {
		p.assign(p.headless[i], test)
		p.headless = slices.Delete(p.headless, i, i+1)
	}
}

// listUnnamed returns the runs of the reports that have output, but neither a heading nor a line in the summary.
func (p *pytestReader) listUnnamed() (runs []*Run) {
	for _, r := range p.headless {
		for _, sections := range r.attempts {
			run := &Run{TestRun: model.TestRun{Runner: model.Pytest, Outcome: model.TestFailed}, ToCapture: capturePytest, thrown: r.thrown}
			for _, s := range sections {
				run.take(s.lines)
			}
			runs = append(runs, run)
		}
	}
	return runs
}

// summary reads a line of the short summary, which has the IDs. It cuts a message at the width of the terminal.
func (p *pytestReader) summary(at span, text string) {
	var r *Run
	result, message := "FAILED", ""
	if m := subtestListed.FindStringSubmatch(text); m != nil {
		r, message = p.findSubtest(m[3], m[4], m[1]+m[2]), m[5]
	} else if m := pytestListed.FindStringSubmatch(text); m != nil {
		result, message = m[1], m[4]
		r = p.findByID(m[2], m[3], func(r *Run) bool { return (r.Outcome == model.TestPassed) == (result == "PASSED") })
	} else {
		return
	}

	p.isPytest, r.Aborted = true, false
	if result == "PASSED" {
		if r.Outcome != model.TestFailed { // otherwise its teardown has failed
			r.Outcome = model.TestPassed
		}
		return
	}

	r.Outcome = model.TestFailed
	if result == "FAILED" {
		p.claimHeadless(r, message)
	}
	if message != "" && (r.thrown == nil || r.thrown.text == "" || r.thrown.isFallback) {
		r.thrown = &exception{text: message, shown: model.Quote{Line: at.line, Text: text}}
	}
}

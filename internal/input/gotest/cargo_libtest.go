package gotest

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// The lines of libtest, the harness of cargo test. It writes a test's name, result and newline separately, and
// output that it does not capture may come between them.
var (
	libtestName    = regexp.MustCompile(`^test (\S+|\S+ - .*?\(line \d+\))(?: - should panic| - compile(?: fail)?)? \.\.\.(?: |$)`)
	libtestResult  = regexp.MustCompile(`^(ok|FAILED|ignored)(?:$|[\d\[{,]| <| \(time)`)
	libtestTerse   = regexp.MustCompile(`^(\S+) --- FAILED$`)
	libtestSlow    = regexp.MustCompile(`^test (\S+) has been running for over \d+ seconds`)
	libtestSection = regexp.MustCompile(`^---- (.+) stdout ----$`)
	libtestTotals  = regexp.MustCompile(`^test result: \w+\. (\d+) passed`)
	libtestDots    = regexp.MustCompile(`^[.iF]*( \d+/\d+)?$`)
	libtestMarks   = regexp.MustCompile(`^([.iF]+)(?:$|[{\[]| +[A-Z]{4}|\d{4}-|time=)`) // the results of -q, before a log line
	cargoRerun     = regexp.MustCompile(`to rerun pass .*--(?:test|bin|example|bench) ([\w-]+)`)
	cargoExit      = regexp.MustCompile(`^ +process didn't exit successfully: .*\((.+)\)$`)
)

// A libtestReader reads the output of one test binary: the results, and then what it captured from each test.
type libtestReader struct {
	crate   string
	isAlone bool // it runs one test
	runs    []*Run
	byName  map[string]*Run

	started *Run     // its name is printed, and its result is not
	ended   []*Run   // in the order of their results
	loose   []piece  // output that was not captured
	message rustText // that the latest loose line is part of
	serial  int      // the loose lines between a name and its result, minus the others

	current, lastResult int64 // lines
	results             []int64
	hasNames            bool // it prints the name of each test, so it runs without -q

	listed  model.TestOutcome // of the tests below the latest "failures:" or "successes:"
	section *Run              // whose captured output follows

	passed    int // by the totals
	hasTotals bool
	hasFailed bool   // as cargo reports
	rerun     string // the crate that cargo then names, unless it is a library
	exit      span   // cargo's line with the signal or exit status
}

// A piece is a range of lines that libtest did not capture.
type piece struct {
	span
	turn    int    // how many results precede it
	thread  string // whose panic it is
	group   string
	isError bool // it is the Err that some test returned
}

func (b *libtestReader) find(name string) *Run {
	if b.byName[name] == nil {
		b.byName[name] = newRustRun(b.crate, name)
		b.runs = append(b.runs, b.byName[name])
	}
	return b.byName[name]
}

func (b *libtestReader) line(at span, text string) {
	b.current = at.line
	section, totals := libtestSection.FindStringSubmatch(text), libtestTotals.FindStringSubmatch(text)
	switch {
	case strings.HasPrefix(text, "error: test failed"):
		b.hasFailed, b.message = true, rustText{}
		if m := cargoRerun.FindStringSubmatch(text); m != nil {
			b.rerun = strings.ReplaceAll(m[1], "-", "_")
		}
	case cargoExit.MatchString(text):
		b.exit, b.hasFailed = at, !strings.Contains(text, "SIGINT") // the user's interrupt is no failure
	case totals != nil:
		b.passed, _ = strconv.Atoi(totals[1])
		b.hasTotals, b.section, b.message = true, nil, rustText{}
	case b.hasTotals, b.hasFailed && b.listed == "" && text == "Caused by:", b.exit.lines > 0:
		b.message.read(text)
		if b.message.thread != "" { // a panic on standard error may arrive late
			b.keep(at, "")
		}
	case text == "failures:":
		b.listed, b.section, b.message = model.TestFailed, nil, rustText{}
	case text == "successes:":
		b.listed, b.section, b.message = model.TestPassed, nil, rustText{}
	case b.listed == "":
		b.progress(at, text)
	case section != nil:
		b.section = b.find(section[1])
		b.section.Outcome, b.section.Aborted = b.listed, false
	case b.section != nil:
		b.section.add(at)
	case strings.HasPrefix(text, "    ") && len(strings.Fields(text)) == 1:
		r := b.find(text[4:])
		r.Outcome, r.Aborted = b.listed, false
	default:
		b.print(at, text)
	}
}

// progress reads a line that was printed while the tests ran.
func (b *libtestReader) progress(at span, text string) {
	if m := libtestName.FindStringSubmatch(text); m != nil {
		b.end("ok") // its result was appended to a line of output; the list of failures corrects this
		b.started, text, b.message = b.find(m[1]), text[len(m[0]):], rustText{}
		b.started.Aborted, b.hasNames = true, true
	}

	if m := libtestResult.FindStringSubmatch(text); m != nil && b.started != nil {
		b.end(m[1])
	} else if m := libtestTerse.FindStringSubmatch(text); m != nil {
		b.started = b.find(m[1])
		b.end("FAILED")
	} else if m := libtestSlow.FindStringSubmatch(text); m != nil {
		b.find(m[1]).Aborted = true // until its result
	} else {
		b.print(at, text)
	}
}

// end records the result of the test that was named last, if it has none.
func (b *libtestReader) end(result string) {
	r := b.started
	if r == nil {
		return
	}

	b.started, b.message, r.Aborted = nil, rustText{}, false
	r.Turn, b.lastResult = [2]int64{b.lastResult, b.current}, b.current
	b.results = append(b.results, b.current)
	switch result {
	case "ok":
		r.Outcome, b.ended = model.TestPassed, append(b.ended, r)
	case "FAILED":
		r.Outcome, b.ended = model.TestFailed, append(b.ended, r)
	default:
		b.runs = slices.DeleteFunc(b.runs, func(o *Run) bool { return o == r })
	}
}

func (b *libtestReader) print(at span, text string) {
	if libtestMarks.MatchString(text) {
		b.lastResult = at.line
	}
	if b.lastResult == at.line || strings.HasPrefix(text, ".") { // any format of a log line may follow the dot of -q
		b.results = append(b.results, at.line)
	}
	if libtestDots.MatchString(text) {
		return
	}
	if b.started != nil {
		b.serial++
	} else {
		b.serial--
	}
	b.message.read(text)
	b.keep(at, findGroup([]byte(text)))
}

func (b *libtestReader) keep(at span, group string) {
	p := piece{at, len(b.ended), b.message.thread, group, b.message.isError}
	if n := len(b.loose) - 1; n >= 0 {
		last := &b.loose[n]
		if last.to == at.from && b.message.lines != 1 && *last == (piece{last.span, p.turn, p.thread, p.group, p.isError}) {
			last.to, last.lines = at.to, last.lines+1
			return
		}
	}
	b.loose = append(b.loose, p)
}

// finish returns the runs. There are none if only "running 3 tests" suggested libtest.
func (b *libtestReader) finish() []*Run {
	switch {
	case b.hasTotals:
		b.end("ok")
		unnamed := b.passed // with -q
		for _, r := range b.runs {
			if r.Aborted { // it was slow, and is not among the failures
				r.Outcome, r.Aborted = model.TestPassed, false
			}
			if r.Outcome == model.TestPassed {
				unnamed--
			}
		}

		if unnamed > 0 {
			r := b.find("")
			r.Outcome, r.Mixed = model.TestPassed, unnamed > 1
		}
		b.isAlone = len(b.runs) == 1 && unnamed <= 1
	case len(b.runs) == 0 && b.crate == "" && !b.hasFailed:
		return nil
	case b.listed == "" && !(b.isAlone && len(b.ended) == 1):
		b.abort()
	}

	// With -q, cargo names a binary only after it has failed. That line may arrive late, beside a binary that passed.
	if b.crate == "" && len(Failed(b.runs)) > 0 {
		b.crate = b.rerun
		for _, r := range b.runs {
			r.Package = b.crate
		}
	}

	b.assignLoose()
	return b.runs
}

// abort accounts for the end of the process during a test. Of parallel tests, only a final panic can name that test.
func (b *libtestReader) abort() {
	r := b.started
	if b.isAlone && len(b.runs) == 1 {
		r = b.runs[0]
	}
	if n := len(b.loose) - 1; r == nil && n >= 0 && isTestThread(b.loose[n].thread) && b.byName[b.loose[n].thread] == nil {
		r = b.find(b.loose[n].thread)
	}
	if r == nil {
		r = b.find("")
	}

	r.Aborted, b.ended = true, append(b.ended, r)
	if b.hasFailed {
		r.Outcome = model.TestFailed
	}
	if b.exit.lines > 0 {
		r.add(b.exit)
	}
}

// assignLoose gives each loose line to its test where that is known, and otherwise to a run that all tests share.
func (b *libtestReader) assignLoose() {
	shared := newRustRun(b.crate, "")
	shared.Results = b.results
	shared.IsParallel = b.hasNames // with one thread, each line would be between a name and its result

	errorsInTurn := map[int]int{}
	for _, p := range b.loose {
		if p.isError {
			errorsInTurn[p.turn]++
		}
	}

	for _, p := range b.loose {
		next := shared
		if p.turn < len(b.ended) {
			next = b.ended[p.turn]
		}

		switch {
		case b.isAlone && len(b.runs) == 1:
			b.runs[0].add(p.span)
		case p.thread != "" && b.byName[p.thread] != nil:
			b.byName[p.thread].add(p.span)
		case b.findOwner(p.group) != nil:
			b.findOwner(p.group).add(p.span)
		case b.serial > 0, p.isError && errorsInTurn[p.turn] == 1 && next.Outcome == model.TestFailed:
			// Serial tests print before their own result, and a test prints its Err just before it fails.
			next.add(p.span)
		case isTestThread(p.thread), p.isError: // of a test that is not known, and no node's log
		default:
			if next.Outcome == model.TestFailed {
				p.origin = beforeFailure
			}
			shared.add(p.span)
		}
	}

	if len(Failed(b.runs)) > 0 {
		shared.Outcome = model.TestFailed
	} else if b.hasTotals {
		shared.Outcome = model.TestPassed
	}

	for _, r := range b.runs {
		slices.SortFunc(r.spans, func(x, y span) int { return cmp.Compare(x.from, y.from) })
		if len(shared.spans) > 0 && b.serial <= 0 {
			r.Shared = shared
		}
	}
}

// IsBeforeFailure reports whether the next test to end after a line of a shared run failed.
func (r *Run) IsBeforeFailure(line int64) bool {
	return slices.ContainsFunc(r.spans, func(s span) bool { return s.origin == beforeFailure && s.line <= line && line < s.line+s.lines })
}

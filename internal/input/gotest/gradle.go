package gotest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

const (
	gradleIndent  = "    "
	captureGradle = "run Gradle with --info, which prints the output of each test"
)

// Gradle prints a line for each event of a test that it logs, and indents the output or the exception below it:
//
//	ClusterTest > write() STANDARD_OUT
//	ClusterTest > write() FAILED
var (
	gradleEvent = regexp.MustCompile(`^(?:Gradle Test Run .*? > Gradle Test Executor \d+ > )?([^\s>].*?) ` +
		`(STANDARD_OUT|STANDARD_ERROR|STARTED|PASSED|FAILED|SKIPPED)$`)
	gradleTask   = regexp.MustCompile(`^> Task (:\S+)`)
	gradleTotals = regexp.MustCompile(`^(?:(\d+) tests? completed|BUILD (?:FAILED|SUCCESSFUL) in \d)`)
)

// A gradleReader reads the console of Gradle, which by default names only the tests that fail, and shows no output.
type gradleReader struct {
	runs   []*Run
	failed []gradleFailure
	byName map[string]*Run
	loose  Run // what a class or a worker has printed outside of its tests

	task    string
	current *Run   // whose indented lines follow; may be nil
	stream  origin // of those, or 0 for its exception

	isGradle, isOver, isAlone bool
}

// A gradleFailure gets its command at the end, since that depends on the stack trace.
type gradleFailure struct {
	*Run
	task string
	path []string
}

func (g *gradleReader) line(at span, text string) {
	if strings.HasPrefix(text, gradleIndent) {
		g.print(at, text)
	} else if m := gradleTask.FindStringSubmatch(text); m != nil {
		g.isGradle = true
		if m[1] != g.task { // Gradle repeats the heading of a task after any other output
			g.task, g.current, g.byName = m[1], nil, nil
		}
	} else if m := gradleTotals.FindStringSubmatch(text); m != nil {
		g.isGradle, g.isOver, g.current = true, true, nil
		g.isAlone = g.isAlone || m[1] == "1"
	} else if mayBeGradleEvent(text) {
		if m := gradleEvent.FindStringSubmatch(text); m != nil {
			g.event(m[1], m[2])
		}
	}
}

// mayBeGradleEvent keeps the pattern, which is slow, from most lines.
func mayBeGradleEvent(text string) bool {
	return strings.HasSuffix(text, "ED") || strings.HasSuffix(text, "_OUT") || strings.HasSuffix(text, "_ERROR")
}

func (g *gradleReader) event(name, event string) {
	g.stream = map[string]origin{"STANDARD_OUT": stdout, "STANDARD_ERROR": stderr}[event]
	g.isGradle = g.isGradle || g.stream != 0

	path := strings.Split(name, " > ")
	if len(path) == 1 {
		g.current = &g.loose
		return
	}

	// A test that has a result runs again if it is retried.
	r := g.byName[name]
	if r == nil || r.state == over {
		r = g.add(name, path)
	}

	g.current = r
	switch event {
	case "PASSED":
		r.Outcome, r.state = model.TestPassed, over
	case "FAILED":
		r.Outcome, r.state, r.thrown = model.TestFailed, over, &exception{class: path[0]}
		g.failed = append(g.failed, gradleFailure{r, g.task, path})
	case "SKIPPED":
		r.state = over
	}
}

func (g *gradleReader) add(name string, path []string) *Run {
	r := &Run{TestRun: nameJavaTest(model.Gradle, path[0], strings.Join(path[1:], " > ")), ToCapture: captureGradle}
	r.Outcome = model.TestUnfinished
	if g.byName == nil {
		g.byName = map[string]*Run{}
	}
	g.byName[name], g.runs = r, append(g.runs, r)
	return r
}

func (g *gradleReader) print(at span, text string) {
	switch r := g.current; {
	case r == nil:
	case g.stream != 0:
		at.origin = g.stream
		r.add(at)
	case r.thrown != nil:
		r.thrown.readJava(model.Quote{Line: at.line, Text: text[len(gradleIndent):]})
	}
}

func (g *gradleReader) finish() []*Run {
	isSkipped := func(r *Run) bool { return r.state == over && r.Outcome == model.TestUnfinished }
	runs := slices.DeleteFunc(g.runs, isSkipped)
	if !g.isGradle || len(runs) == 0 {
		return nil
	}

	for _, f := range g.failed {
		f.Rerun = rerunGradle(f.task, f.path, f.thrown)
	}

	// Gradle always logs a failure, so a test without a result has passed, unless the output ends during it.
	for i, r := range runs {
		if r.state != over && (g.isOver || i < len(runs)-1) {
			r.Outcome = model.TestPassed
		}
		r.Aborted = r.Outcome == model.TestUnfinished
	}

	g.loose.Runner, g.loose.ToCapture = model.Gradle, "run the test alone, or start its cluster in the test"
	return shareLoose(runs, &g.loose, g.isAlone, g.isOver)
}

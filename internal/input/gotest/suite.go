package gotest

import (
	"bufio"
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var (
	// suiteBegins has no line that Maven or Gradle also prints before it starts a server, whose log would then be read only at its end.
	suiteBegins = regexp.MustCompile(`^(=+ test session starts =+|(\[INFO\] )? T E S T S` +
		`|\[INFO\] Running [\w.$]+(Tests?|IT)|> Task \S*:test)$`)
	suiteEnds = regexp.MustCompile(pytestTotals.String() + `|^=+ short test summary info =+$|^(\[\w+\] )?Tests run: \d+, Failures: ` +
		`|^\[INFO\] BUILD (FAILURE|SUCCESS)$|^\[ERROR\] Failed to execute goal |^BUILD (FAILED|SUCCESSFUL) in \d`)

	suiteBuildFailed = regexp.MustCompile(`^(_+ ERROR collecting .+ _+$|ImportError while loading conftest ` +
		`|\[ERROR\] (COMPILATION ERROR|Failed to execute goal .*(Compilation failure|error compiling|Could not resolve dependencies))` +
		`|> Task \S*:compile\w* FAILED$|Execution failed for task '\S*:compile\w*')`)
)

// A suiteReader reads the consoles of pytest, Maven and Gradle. Each of its readers sees all lines, and returns runs only if its runner
// has shown itself.
type suiteReader struct {
	pytest   pytestReader
	surefire surefireReader
	gradle   gradleReader

	hasBuildFailed bool
}

func (s *suiteReader) line(at span, text string) {
	at.origin = direct
	s.hasBuildFailed = s.hasBuildFailed || suiteBuildFailed.MatchString(text)
	s.pytest.line(at, text)
	s.surefire.line(at, text)
	s.gradle.line(at, text)
}

func (s *suiteReader) finish() []*Run {
	return slices.Concat(s.pytest.finish(), s.surefire.finish(), s.gradle.finish())
}

// shareLoose makes the lines outside of all tests the last resort of each run, and returns the runs. If only one test ran,
// they are its own. A runner need not name the tests that passed, so isOver with no runs gives one without a name.
func shareLoose(runs []*Run, loose *Run, isAlone, isOver bool) []*Run {
	if isAlone && len(runs) == 1 {
		runs[0].take(runs[0].Shared, loose)
		runs[0].IsRepeated = runs[0].IsRepeated || runs[0].Shared != nil && runs[0].Shared.IsRepeated
		runs[0].Shared = nil
		return runs
	}

	loose.Outcome = model.TestUnfinished
	if isOver {
		loose.Outcome = model.TestPassed
	}

	// A runner need not announce a test, so one may be running if the totals are missing.
	if len(runs) == 0 || !isOver && !slices.ContainsFunc(runs, (*Run).explainsEnd) {
		runs = append(runs, &Run{TestRun: loose.TestRun, Mixed: true, Aborted: !isOver})
	}

	for _, r := range runs {
		last := r
		for last.Shared != nil {
			last = last.Shared
		}
		if last != loose {
			last.Shared = loose
		}
	}
	return runs
}

// take adds the lines of other runs, each of which may be nil.
func (r *Run) take(others ...*Run) {
	for _, o := range others {
		if o != nil {
			r.spans = append(r.spans, o.spans...)
		}
	}
	slices.SortFunc(r.spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
}

// Streams returns a run with a Runner as several, each with the lines of one stream, such as the standard error or pytest's captured log.
func (r *Run) Streams() []*Run {
	var streams []*Run
	for _, s := range r.spans {
		i := slices.IndexFunc(streams, func(o *Run) bool { return o.spans[0].origin == s.origin })
		if i < 0 {
			i, streams = len(streams), append(streams, &Run{TestRun: r.TestRun, isXML: r.isXML})
		}
		streams[i].spans = append(streams[i].spans, s)
	}
	return streams
}

// IsQuoted reports whether one of the Streams is from the text of a failure, and so may be only a part of the log.
func (r *Run) IsQuoted() bool { return r.spans[0].origin == quoted }

// Join returns a run with the lines of some of the Streams of r.
func (r *Run) Join(streams []*Run) *Run {
	joined := &Run{TestRun: r.TestRun, isXML: r.isXML}
	joined.take(streams...)
	return joined
}

// copySuite is Copy for a run with a Runner.
func (r *Run) copySuite(w io.Writer, output io.ReaderAt) (before int64, err error) {
	before = r.spans[0].line - 1
	c := copier{out: bufio.NewWriter(w), written: before}
	write := func(line int64, text string) {
		c.skipTo(max(line, c.written+1)) // XML may have several lines of output in one of its own
		_, _ = c.out.WriteString(text + "\n")
		c.written++
	}

	if r.isXML {
		err = r.eachXMLLine(output, write)
	} else {
		r.eachLine(output, func(line int64, text string) { write(line, r.suiteLine(text)) })
	}
	return before, cmp.Or(err, c.out.Flush())
}

// suiteLine returns a line of a console as the test printed it.
func (r *Run) suiteLine(line string) string {
	text := plainText([]byte(line))
	switch r.Runner {
	case model.Pytest:
		return trimPytestProgress(text)
	case model.Gradle:
		return strings.TrimPrefix(text, gradleIndent)
	}
	return text
}

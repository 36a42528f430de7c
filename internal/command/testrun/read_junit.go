package testrun

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// junitInputs are the inputs of a command, divided into the JUnit reports of test runners and the rest.
type junitInputs struct {
	reports []string // that are named, or lie in folders without logs
	beside  []string // that lie in the folders of others, among logs
	own     []string // raftdiag's own, if they are named
	others  []string
}

func findJUnit(inputs []string, formats *parser.Described) (in junitInputs) {
	for _, input := range inputs {
		var rest []string
		files := parser.Find([]string{input})
		for _, f := range files {
			var head []byte
			if isUnlabelledFile(f) && strings.Contains(strings.ToLower(f.Name), ".xml") {
				head, _ = sniff(f.Name)
			}

			switch {
			case gotest.IsOwnJUnit(head):
				in.own = append(in.own, f.Name)
			case isReport(f.Name, head):
				in.reports = append(in.reports, f.Name)
			default:
				rest = append(rest, f.Name)
			}
		}

		if len(rest) == len(files) {
			rest = []string{input}
		}
		in.others = append(in.others, rest...)
	}

	for _, name := range parser.FindXML(inputs) {
		if head, _ := sniff(name); isReport(name, head) && !gotest.IsOwnJUnit(head) && !slices.Contains(in.reports, name) {
			in.beside = append(in.beside, name)
		}
	}

	// Maven writes a summary in text beside each report.
	if len(in.beside) > 0 && !mayHaveRaftLines(in.others, formats) {
		return junitInputs{reports: slices.Concat(in.reports, in.beside), own: in.own}
	}
	return in
}

// reportName matches the usual names of JUnit reports, such as junit.xml, TEST-RaftTest.xml and results.xml.gz.
var reportName = regexp.MustCompile(`(?i)(junit|test|report|result).*\.xml`)

// isReport reports whether a file that begins with head is a JUnit report, or what is left of one. A runner that is killed may
// leave nothing, or less than the root.
func isReport(name string, head []byte) bool {
	switch {
	case gotest.IsJUnit(head):
		return true
	case !strings.Contains(strings.ToLower(name), ".xml"), head == nil, gotest.HasRoot(head):
		return false
	case len(head) == 0 && isStandardOutput(name): // as in -o junit >logs/report.xml
		return false
	}

	isCutProlog := gotest.IsProlog(head) || len(bytes.Trim(head, "\x00 \r\n")) == 0
	return isCutProlog && reportName.MatchString(filepath.Base(name)) || bytes.Contains(head, []byte("<testsuite"))
}

func isStandardOutput(name string) bool {
	named, _ := os.Stat(name)
	open, _ := os.Stdout.Stat()
	return os.SameFile(named, open) // false if either is unknown
}

// mayHaveRaftLines reports whether inputs must be read as logs. It stops at the first event.
func mayHaveRaftLines(inputs []string, formats *parser.Described) bool {
	var names []string
	for _, f := range parser.Find(inputs) {
		switch info, err := os.Stat(f.Name); {
		case f.Pipe, err != nil: // it can be read only once, or has an error to report
			return true
		case !info.IsDir(): // a folder is listed if it has no logs
			names = append(names, f.Name)
		}
	}
	if len(names) == 0 {
		return false
	}

	ctx, found := context.WithCancel(context.Background())
	defer found()

	open := func(string, int) func(*model.Event) { return func(*model.Event) { found() } }
	res, err := parser.Read(ctx, names, parser.Options{Formats: formats, Open: open})
	return err != nil || res.Close() != nil || ctx.Err() != nil
}

// takeJUnit removes from the inputs the JUnit reports beside logs, which cannot be split into tests. They then supply only the outcome.
// raftdiag's own reports stay, for the reader to name them as skipped.
func takeJUnit(q *analysis.Query) error {
	in := findJUnit(q.Inputs, q.Formats)
	switch {
	case len(in.reports) == 0 && len(in.others) == 0 && len(q.Inputs) > 0:
		return exit.Usagef("%s: %v", q.Inputs[0], gotest.ErrOwnReport)
	case len(in.others) == 0:
		if err := refuseRootless(q, in.reports); err != nil {
			return err
		}

		isAll := slices.EqualFunc(parser.Find(q.Inputs), in.reports, func(f parser.File, name string) bool { return f.Name == name })
		if !isAll {
			q.Inputs = slices.Concat(in.reports, in.own)
		}
		return nil
	}

	q.Inputs = slices.Concat(in.others, in.own)
	if len(in.reports)+len(in.beside) == 0 {
		return nil
	}
	if consoles, _ := testOutputs(in.others); len(consoles) > 0 { // they have the same tests
		whole := slices.DeleteFunc(slices.Concat(in.beside, in.reports), func(name string) bool {
			_, isWhole := readBeside(q, name)
			return !isWhole
		})
		noteUnread(q, whole, "was skipped", "were skipped")
		return nil
	}

	var all []*gotest.Run
	for _, name := range in.reports {
		runs, err := readReport(q, name)
		if err != nil {
			return err
		}
		all = append(all, runs...)
	}
	takeOutcome(q, append(all, readFailuresBeside(q, in.beside)...), len(in.beside) == 0)
	return nil
}

// refuseRootless returns the error of the first report that is too damaged to be recognised as one when it is read.
func refuseRootless(q *analysis.Query, reports []string) error {
	for _, name := range reports {
		if head, _ := sniff(name); !gotest.IsJUnit(head) {
			_, err := readReport(q, name)
			return err
		}
	}
	return nil
}

// readFailuresBeside returns the failed tests of reports that the user has not named. One that passed may be about other logs,
// and must not excuse their stall.
func readFailuresBeside(q *analysis.Query, reports []string) (failed []*gotest.Run) {
	var used, skipped []string
	for _, name := range reports {
		runs, isWhole := readBeside(q, name)
		if !isWhole {
			continue
		}

		runs = gotest.Failed(runs)
		if len(runs) == 0 || isOutdated(name, q.Started) || q.GivenOutcome != model.NoTest {
			skipped = append(skipped, name)
			continue
		}
		failed, used = append(failed, runs...), append(used, name)
	}

	noteUnread(q, used, "gave only the failure of its tests", "gave only the failures of their tests")
	noteUnread(q, skipped, "was skipped", "were skipped")
	return failed
}

// readBeside returns the tests of a report that lies among logs. A damaged one may have had a failure, so it becomes an input of q
// that was not read to its end. One that an earlier run has left is of no interest.
func readBeside(q *analysis.Query, name string) (runs []*gotest.Run, isWhole bool) {
	runs, err := readReport(q, name)
	if err != nil && !isOutdated(name, q.Started) {
		q.Damaged = append(q.Damaged, model.Input{Source: name, Format: "JUnit XML", Error: new(err.Error())})
		q.Refusals = append(q.Refusals, name+" is a damaged JUnit report (hint: let the runner finish it, or remove it)")
		return nil, false
	}
	return runs, true
}

// noteUnread names the reports whose output is not diagnosed, with one of two predicates.
func noteUnread(q *analysis.Query, reports []string, ofOne, ofSeveral string) {
	if len(reports) == 0 {
		return
	}

	subject := reports[0] + " " + ofOne
	if more := len(reports) - 1; more > 0 {
		subject = fmt.Sprintf("%s and %s %s", reports[0], phrase.CountOf(more, "more JUnit report"), ofSeveral)
	}
	q.Refusals = append(q.Refusals, subject+" (hint: to diagnose the output in JUnit XML, pass it without the logs)")
}

// takeOutcome makes the logs of q those of the given tests. isNamed says that the user has passed their reports with these logs.
func takeOutcome(q *analysis.Query, all []*gotest.Run, isNamed bool) {
	failed := gotest.Failed(all)
	switch {
	case q.GivenOutcome != model.NoTest:
	case len(all) == 1 && isNamed:
		q.Test = all[0].TestRun
	case len(failed) > 0:
		q.Test = failed[0].TestRun
		q.Test.Unsplit = "pass the JUnit report alone, or with the logs of a single test"
	case len(all) > 0:
		q.Test = model.TestRun{Runner: model.JUnitReport, Outcome: model.TestPassed}
	}
}

// isOutdated reports whether a report is older than the command that started at the given time, which may be zero. A build that fails
// leaves the reports of the previous run. File times may be rounded down to the second.
func isOutdated(report string, started time.Time) bool {
	info, err := os.Stat(report)
	return err == nil && info.ModTime().Unix() < started.Unix()
}

// readReport returns the tests of a JUnit report, with their failures.
func readReport(q *analysis.Query, name string) ([]*gotest.Run, error) {
	unreadable := func(err error) error {
		return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("read %s: %w", name, err)}
	}

	text, release, err := spool.OpenUnpacked(name)
	if err != nil {
		return nil, unreadable(gotest.Damaged(err))
	}
	defer release()

	runs, err := gotest.ReadJUnit(io.NewSectionReader(text, 0, text.Size()))
	if err != nil {
		return nil, unreadable(err)
	}
	for _, r := range gotest.Failed(runs) {
		r.Failure = explainFailure(q, analysis.Output{Name: name, Text: text}, r, "")
	}
	return runs, nil
}

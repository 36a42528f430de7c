package testrun

import (
	"context"
	"fmt"
	"io"
	"os"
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

// junitInputs are the inputs of a command, divided into the JUnit reports of test runners and the rest. raftdiag's own reports are left out.
type junitInputs struct {
	reports []string // that are named, or lie in folders without logs
	beside  []string // that lie in the folders of others, among logs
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

			if !gotest.IsJUnit(head) {
				rest = append(rest, f.Name)
			} else if !gotest.IsOwnJUnit(head) {
				in.reports = append(in.reports, f.Name)
			}
		}

		if len(rest) == len(files) {
			rest = []string{input}
		}
		in.others = append(in.others, rest...)
	}

	for _, name := range parser.FindXML(inputs) {
		if head, _ := sniff(name); gotest.IsJUnit(head) && !gotest.IsOwnJUnit(head) && !slices.Contains(in.reports, name) {
			in.beside = append(in.beside, name)
		}
	}

	// Maven writes a summary in text beside each report.
	if len(in.beside) > 0 && !mayHaveRaftLines(in.others, formats) {
		return junitInputs{reports: slices.Concat(in.reports, in.beside)}
	}
	return in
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

// takeJUnit removes from the inputs the JUnit reports that cannot be split into tests: raftdiag's own, and any beside logs. Those
// then supply only the outcome.
func takeJUnit(q *analysis.Query) error {
	in := findJUnit(q.Inputs, q.Formats)
	switch {
	case len(in.reports) == 0 && len(in.others) == 0 && len(q.Inputs) > 0:
		return exit.Usagef("%s: %v", q.Inputs[0], gotest.ErrOwnReport)
	case len(in.others) == 0:
		isAll := slices.EqualFunc(parser.Find(q.Inputs), in.reports, func(f parser.File, name string) bool { return f.Name == name })
		if !isAll {
			q.Inputs = in.reports
		}
		return nil
	}

	q.Inputs = in.others
	if len(in.reports)+len(in.beside) == 0 {
		return nil
	}
	if len(testOutputs(in.others)) > 0 { // a console has the same tests
		noteUnread(q, in.beside, "was skipped", "were skipped")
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

// readFailuresBeside returns the failed tests of reports that the user has not named. One that passed may be about other logs,
// and must not excuse their stall.
func readFailuresBeside(q *analysis.Query, reports []string) (failed []*gotest.Run) {
	var used, skipped []string
	for _, name := range reports {
		runs, err := readReport(q, name)
		runs = gotest.Failed(runs)
		if err != nil || len(runs) == 0 || isOutdated(name, q.Started) || q.GivenOutcome != model.NoTest {
			skipped = append(skipped, name)
			continue
		}
		failed, used = append(failed, runs...), append(used, name)
	}

	noteUnread(q, used, "gave only the failure of its tests", "gave only the failures of their tests")
	noteUnread(q, skipped, "was skipped", "were skipped")
	return failed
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
	text, release, err := spool.OpenUnpacked(name)
	if err != nil {
		return nil, err
	}
	defer release()

	runs, err := gotest.Read(io.NewSectionReader(text, 0, text.Size()))
	if err != nil {
		return nil, exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("read %s: %w", name, err)}
	}
	for _, r := range gotest.Failed(runs) {
		r.Failure = explainFailure(q, analysis.Output{Name: name, Text: text}, r, "")
	}
	return runs, nil
}

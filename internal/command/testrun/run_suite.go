package testrun

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// pytest, Maven and Gradle report on their tests at the end, and JUnit XML is written then. So run keeps no file for each of their tests,
// but diagnoses the whole output afterwards, as analyze does.

// hasSuiteResult reports whether the command's output has such tests, and shows how they ended. A runner that was killed, or that
// has crashed, leaves only the exit code. A build error in a later module is no failure of the tests before it.
func (r *runner) hasSuiteResult(hasFailed bool) bool {
	runs := r.watcher.suite
	if len(gotest.Failed(runs)) > 0 {
		return true
	}

	isAborted := slices.ContainsFunc(runs, func(run *gotest.Run) bool { return run.Aborted })
	return len(runs) > 0 && !r.watcher.splitter.HasBuildFailed && !(hasFailed && isAborted)
}

// diagnoseConsole diagnoses the tests in the command's output, which it keeps if a report refers to it.
func (r *runner) diagnoseConsole(ctx context.Context) error {
	path, err := r.watcher.saveWhole()
	if err != nil {
		return err
	}

	err = r.diagnoseSuites(ctx, []string{path})
	if len(r.results) == 0 {
		_ = os.Remove(path) // a leftover file does no harm
	}
	for _, f := range r.results {
		if r.watcher.output.IsCut {
			f.Report.Notes = slices.Insert(f.Report.Notes, 0, cutNote)
		}
	}
	return err
}

// diagnoseLogs diagnoses the files of --logs.
func (r *runner) diagnoseLogs(ctx context.Context, hasFailed bool) error {
	in := findJUnit(r.Logs, r.q.Formats)
	isUnwritten := func(input string) bool {
		return strings.HasSuffix(input, ".xml") && !slices.ContainsFunc(parser.Find([]string{input}), isUnlabelledFile)
	}
	if len(slices.DeleteFunc(in.others, isUnwritten)) > 0 {
		r.q.Inputs = r.Logs
		if err := takeJUnit(&r.q); err != nil {
			return err
		}
		return r.diagnoseWhole(ctx, r.q.Inputs, hasFailed)
	}

	reports := slices.DeleteFunc(in.reports, func(name string) bool { return isOutdated(name, r.q.Started) })
	r.lacksReport = len(reports) == 0
	return r.diagnoseSuites(ctx, reports)
}

// diagnoseSuites sets the report on the tests in some files, and the result of each that failed or has a breach.
func (r *runner) diagnoseSuites(ctx context.Context, paths []string) error {
	var outputs []analysis.Output
	for _, path := range paths {
		text, release, err := spool.OpenUnpacked(path)
		if err != nil {
			return err
		}
		defer release()
		outputs = append(outputs, analysis.Output{Name: path, Text: text})
	}

	if _, err := r.tests(ctx, outputs); err != nil {
		return err
	}

	for _, j := range r.runs {
		if j.Outcome != model.TestFailed && !j.hasBreach() {
			continue
		}

		result := report.FailedRun{TestRun: j.TestRun, Report: j.report, Logs: paths[0]}
		if len(j.report.Inputs) > 0 {
			result.Logs = j.report.Inputs[0].Source
		}
		if j.Outcome == model.TestFailed || len(r.failed) == 0 { // otherwise analyze has only a note on it
			result.Arguments = r.selectRun(j, paths, result.Logs)
		}
		r.results = append(r.results, result)
	}

	if len(r.results) == 0 { // the tests that passed do not explain why the command failed
		r.Report = nil
	}
	return nil
}

// selectRun returns the arguments with which analyze gives the report on a run again.
func (r *runner) selectRun(j judgedRun, paths []string, own string) string {
	isOfFile := func(o judgedRun) bool {
		return o.Outcome == j.Outcome && len(o.report.Inputs) > 0 && o.report.Inputs[0].Source == own
	}
	if len(paths) > 1 && len(j.report.Inputs) == 0 {
		return shell.Files(r.Logs...)
	}

	others := slices.DeleteFunc(slices.Clone(r.runs), func(o judgedRun) bool {
		return o.name == j.name || o.Outcome != j.Outcome || len(paths) > 1 && !isOfFile(o)
	})
	hasCredential := secrets.Hide(j.name) != j.name && !r.q.ShowsPayloads // masked, the name would select nothing
	if len(others) == 0 || hasCredential {
		return shell.Files(own)
	}
	return "--group " + shell.Quote(j.nameGroup(j.report.Answer.Group)) + " " + shell.Files(own)
}

// diagnoseOutput diagnoses an output in which no runner is recognised.
func (r *runner) diagnoseOutput(ctx context.Context, o analysis.Output, hasFailed bool) error {
	if hasFailed {
		if isStated, err := r.failedCommand(ctx, o); isStated || err != nil {
			return err
		}
	}

	r.q.Held = []parser.Held{(&excerpt{Output: o}).held()}
	return r.diagnoseWhole(ctx, nil, hasFailed)
}

// diagnoseWhole diagnoses some logs, or else the command's output, without regard to tests.
func (r *runner) diagnoseWhole(ctx context.Context, logs []string, hasFailed bool) error {
	if hasFailed && r.q.Test.Outcome == model.NoTest {
		// An outage explains the failure by itself, and so does any incident of servers. Other logs are judged as a failed test's.
		q := r.q
		q.Inputs = logs
		first, err := r.diagnose(ctx, q, "")
		if err != nil || first.Verdict == nil {
			return err
		}

		isStated := slices.ContainsFunc(first.Groups, func(g model.Group) bool { return g.Accounts != nil })
		isOutage := first.Answer.State == model.Down && !first.Answer.Unsafe
		if isStated && !isOutage || first.Answer.State == model.Fine {
			r.q.Test = model.TestRun{Runner: model.PlainCommand, Outcome: model.TestFailed}
		} else if r.evidenceOut == "" {
			r.q.Inputs, r.Report = logs, first
			return nil
		}
	}
	return r.files(ctx, logs)
}

// launchers are the programs that the commands of [gotest.Rerun] begin with, and the wrappers that stand for them.
var launchers = map[string]string{"pytest": "pytest", "mvn": "mvn", "mvnw": "mvn", "gradle": "gradle", "gradlew": "gradle"}

// useLauncher makes the command for a test begin as the user's did, as with ./gradlew or uv run pytest.
func useLauncher(r *gotest.Run, args []string) {
	program, rest, _ := strings.Cut(r.Rerun, " ")
	i := slices.IndexFunc(args, func(arg string) bool { return program != "" && launchers[filepath.Base(arg)] == program })

	// An assignment before it may hold a secret.
	if i >= 0 && !slices.ContainsFunc(args[:i], func(arg string) bool { return strings.Contains(arg, "=") }) {
		r.Rerun = shell.Join(args[:i+1]) + " " + rest
	}
}

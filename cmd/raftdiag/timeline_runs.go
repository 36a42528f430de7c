package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/report"
)

// readLogs reads the inputs. Of the output of tests it reads one run, and makes that the query. The caller must call release after it has
// closed the logs.
func (x *timelineRequest) readLogs(ctx context.Context) (logs *analysis.Logs, release func(), err error) {
	all := x.query
	all.Groups, all.KeepsRuns, all.Module = nil, true, gotest.FindModule(".")
	tests, releaseOutputs, err := testrun.DiagnoseOutputs(ctx, &all, "")
	release = func() {
		tests.Close()
		releaseOutputs()
	}
	if err != nil {
		return nil, release, err
	}
	x.query.Stdin = all.Stdin

	if tests == nil {
		if logs, err = analysis.Read(ctx, x.query); err != nil {
			return nil, release, err
		}
		if tests, err = testrun.DiagnoseLogs(ctx, logs, &all, ""); err != nil {
			_ = logs.Close()
			return nil, release, err
		} else if tests == nil {
			return logs, release, nil
		}
	}

	run := x.chooseRun(tests)
	if run == nil {
		x.ofTests = tests.Report
		if logs != nil {
			return logs, release, nil
		}
		run = &x.query
	} else if logs != nil {
		_ = logs.Close() // the run was copied
	}

	x.query = *run
	logs, err = analysis.Read(context.WithoutCancel(ctx), x.query) // an interrupt has only stopped the first reading
	return logs, release, err
}

// chooseRun returns the query for the run of --line or --group, or else for the one that the answer is about. It is nil if the lines of
// that run are not known, or if --group names no single run.
func (x *timelineRequest) chooseRun(tests *testrun.Diagnosis) *analysis.Query {
	switch {
	case !x.line.IsZero():
		return tests.QueryAt(x.line)
	case len(x.query.Groups) == 1:
		return tests.QueryOf(x.query.Groups[0])
	case len(x.query.Groups) > 1, tests.Report.Answer == nil:
		return nil
	}

	a := tests.Report.Answer
	chosen := a.Group
	if tests.QueryOf(chosen) == nil && len(a.Steps) > 0 {
		fmt.Fprintf(x.warnings, "raftdiag: warning: no Raft line is known to belong to %s. %s\n",
			report.Safe(secrets.Hide(chosen)), report.Safe(secrets.Hide(a.Steps[0].Says)))
	}
	if others := slices.DeleteFunc(tests.Groups(), func(g string) bool { return g == chosen }); len(others) > 0 {
		fmt.Fprintf(x.warnings, "raftdiag: test run %s; other runs: %s (hint: --group)\n",
			report.Safe(strconv.Quote(secrets.Hide(chosen))), report.Safe(quoteFirstFew(others)))
	}
	return tests.QueryOf(chosen)
}

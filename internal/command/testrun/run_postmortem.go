package testrun

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// forFiles returns the options for the reports of -o, which are read without the terminal's output: they need the stuck write,
// and the command that gives the answer of rep again.
func (r *runner) forFiles(rep *model.Report, o report.Options) report.Options {
	r.q.AddDrawings(&o, r.Report)
	if arguments := r.findArguments(rep); arguments != "" {
		o.Command, o.Arguments = "raftdiag analyze", arguments
	}
	return o
}

// repeatFlags returns the flags without which analyze would give another answer, each followed by a space.
func (r *runner) repeatFlags() (flags string) {
	for _, file := range r.q.FormatFiles {
		flags += "--format-file " + shell.Quote(file) + " "
	}
	for _, rule := range r.q.Allowed {
		flags += "--allow " + rule + " "
	}
	return flags
}

// findArguments returns the arguments with which raftdiag analyze reads the logs behind the answer of rep, or "" if they are not kept.
func (r *runner) findArguments(rep *model.Report) string {
	if rep.Answer == nil {
		return ""
	}

	// The report is on files, and not on runs of tests.
	if len(r.q.Inputs) > 0 && r.q.Redactor == nil {
		flags := r.repeatFlags()
		if outcome := r.q.Test.Outcome; outcome != model.NoTest {
			flags += "--test-outcome " + string(outcome) + " "
		}
		return flags + shell.Files(r.q.Inputs...)
	}

	i := slices.IndexFunc(rep.Groups, func(g model.Group) bool { return g.Group == rep.Answer.Group })
	if i < 0 {
		return ""
	}

	run := rep.Groups[i].TestRun
	for _, f := range r.results {
		if f.Report != nil && f.Package == run.Package && f.Name == run.Name && f.Number == run.Number {
			return f.Arguments
		}
	}
	return ""
}

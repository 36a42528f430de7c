package analysis

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/evidence"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/report/redact"
)

// WriteEvidence searches for a minimal set of input lines that reproduces the report's verdict, and writes it to dir. The lines
// are masked unless q shows payloads, and redacted if it has a redactor.
func (r *Logs) WriteEvidence(ctx context.Context, q Query, rep *model.Report, dir string, e evidence.Effort) (*evidence.Slice, error) {
	// The directory was empty at the start, but the command of run may have written its logs there.
	if err := (overwrite.Inputs{Logs: q.Inputs}).CheckDir(dir, dir); err != nil {
		return nil, err
	}

	search := evidence.Search{Inputs: q.Inputs, Held: q.Held, Options: q.options(), Dir: dir, Effort: e, ShowsPayloads: q.ShowsPayloads}
	if q.Redactor == nil {
		return evidence.Cut(ctx, r.Logs, rep, search)
	}

	// Unredacted lines must never be written to dir, even temporarily.
	var err error
	if search.Dir, err = abort.MkdirTemp("raftdiag-redact-*"); err != nil {
		return nil, err
	}
	defer abort.RemoveAll(search.Dir)

	minimal, err := evidence.Cut(ctx, r.Logs, rep, search)
	if err != nil {
		return nil, err
	}

	q.Redactor.LearnReport(rep)
	if err := minimal.Learn(search.Dir, q.Redactor); err != nil {
		return nil, err
	}
	return minimal, minimal.Rewrite(ctx, search.Dir, dir, q.Redactor, redact.Copy(q.Redactor, rep), search.Options)
}

// DescribeEvidence describes the written evidence and the command that analyzes it.
func DescribeEvidence(s *evidence.Slice, q Query, dir string) string {
	command := "raftdiag analyze"
	if q.Complete {
		command += " --complete"
	}
	if q.Test.Outcome != model.NoTest {
		command += " --test-outcome " + string(q.Test.Outcome)
	}
	for _, rule := range q.Allowed {
		command += " --allow " + rule
	}
	if q.Patience > 0 {
		command += fmt.Sprintf(" --patience %d", q.Patience)
	}

	for _, f := range q.FormatFiles {
		command += " --format-file " + shell.Quote(f)
	}

	files := s.Files(dir)
	if !slices.ContainsFunc(files, func(f string) bool { // it needs a label, or a directory scan would skip it
		return strings.Contains(f, "=") || intake.NoLog(filepath.Ext(f)) || strings.HasPrefix(filepath.Base(f), ".")
	}) {
		files = []string{dir}
	}

	if f := q.Test.Failure; DependsOnOutput(f) && len(q.Held) == 0 {
		files = append(files, f.Shown.Source)
	}

	early := ""
	if !s.Minimal {
		early = " (minimisation stopped early)"
	}
	return fmt.Sprintf("%d of %d lines reproduce the verdict%s: %s %s", s.Lines, s.Of, early, command, shell.Files(files...))
}

// DependsOnOutput reports whether the diagnosis needs more of a test's output than its Raft logs. f may be nil.
func DependsOnOutput(f *model.TestFailure) bool {
	kind, _ := testfail.Classify(f)
	return kind != testfail.Unknown && kind != testfail.Hang || len(testfail.Deviations(f)) > 0
}

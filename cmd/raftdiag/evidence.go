package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/intake"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/evidence"
	"github.com/raftdiag/raftdiag/internal/redact"
	"github.com/raftdiag/raftdiag/internal/shell"
)

// evidence searches for a minimal set of input lines that reproduces the report's verdict, and writes it to dir. The lines
// are redacted if q has a redactor.
func (r *openedLogs) evidence(ctx context.Context, q query, rep *raftdiag.Report, dir string, e evidence.Effort) (*evidence.Slice, error) {
	search := evidence.Search{Inputs: q.inputs, Held: q.held, Options: q.options(), Dir: dir, Effort: e}
	if q.redactor == nil {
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

	q.redactor.LearnReport(rep)
	if err := minimal.Learn(search.Dir, q.redactor); err != nil {
		return nil, err
	}
	return minimal, minimal.Rewrite(ctx, search.Dir, dir, q.redactor, redact.Copy(q.redactor, rep), search.Options)
}

// checkEvidenceDir rejects a directory that is not empty.
func checkEvidenceDir(dir string) error {
	list, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return usagef("--evidence-out: %w", err)
	case len(list) > 0:
		return usagef("--evidence-out %s: the directory is not empty (hint: choose a new directory)", dir)
	}
	return nil
}

// reproduce describes the written evidence and the command that analyzes it.
func reproduce(s *evidence.Slice, q query, dir string) string {
	command := "raftdiag analyze"
	if q.complete {
		command += " --complete"
	}
	if q.test.Outcome != raftdiag.NoTest {
		command += " --test-outcome " + string(q.test.Outcome)
	}
	if q.patience > 0 {
		command += fmt.Sprintf(" --patience %d", q.patience)
	}

	for _, f := range q.formatFiles {
		command += " --format-file " + shell.Quote(f)
	}

	files := s.Files(dir)
	if !slices.ContainsFunc(files, func(f string) bool { // it needs a label, or a directory scan would skip it
		return strings.Contains(f, "=") || intake.NoLog(filepath.Ext(f)) || strings.HasPrefix(filepath.Base(f), ".")
	}) {
		files = []string{dir}
	}

	if f := q.test.Failure; dependsOnOutput(f) && len(q.held) == 0 {
		files = append(files, f.Shown.Source)
	}

	early := ""
	if !s.Minimal {
		early = " (minimisation stopped early)"
	}
	return fmt.Sprintf("%d of %d lines reproduce the verdict%s: %s %s", s.Lines, s.Of, early, command, shell.Files(files...))
}

package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/redact"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/timeline"
)

// A query holds the inputs and options of an analysis.
type query struct {
	inputs   []string
	held     []parser.Held // read in addition to the inputs
	stdin    io.Reader
	groups   []string // only these; nil means all
	patience int      // rounds; 0 means the default
	complete bool
	test     raftdiag.TestRun
	jobs     int // 0 means one for each processor
	formats  *parser.Described

	formatFiles []string // the paths from which formats was loaded
	progress    func(done, total int64)
	recorder    *picture.Recorder // observes all events; may be nil
	redactor    *redact.Redactor  // learns the names in all events; may be nil

	givenOutcome raftdiag.TestOutcome // by --test-outcome

	testOutput string        // the file that test was read from; may be empty
	output     commandOutput // of the traced program; may be zero
	module     gotest.Module // under test; the only source that is quoted
	started    time.Time     // when run started its command; otherwise zero
	notes      []string      // for the report

	unreadFailure string // the message of a failed test whose output has no Raft lines
}

// options converts q for package diagnose.
func (q query) options() library.Options {
	o := library.Options{
		Stdin:    q.stdin,
		Groups:   q.groups,
		Patience: q.patience,
		Complete: q.complete,
		Test:     q.test,
		Workers:  q.jobs,
		Formats:  q.formats,
		Progress: q.progress,
	}

	if q.recorder != nil {
		o.Tap = q.recorder.Tap
	}

	record := o.Tap
	if q.redactor != nil {
		o.Test.Package = "" // an import path identifies its owner
		o.Tap = func(source string, order int, next func(*raftdiag.Event)) func(*raftdiag.Event) {
			if record != nil {
				next = record(source, order, next)
			}
			return q.redactor.Tap(next)
		}
	}
	return o
}

// openedLogs are parsed inputs that are still open for quoting.
type openedLogs struct {
	*library.Logs
	timelines *timeline.Timelines
	release   func() // frees the text of held logs; may be nil
}

// Close releases the inputs.
func (r *openedLogs) Close() error {
	if r.release != nil {
		defer r.release()
	}
	return r.Logs.Close()
}

// read parses the inputs. If ctx is cancelled, it returns the part read so far. The caller must close the result.
func read(ctx context.Context, q query) (*openedLogs, error) {
	logs, held, notes := readDirectories(ctx, q.inputs)
	held = append(held, q.held...)
	o := q.options()
	o.Held = held
	if len(logs)+len(held) == 0 && len(notes) > 0 {
		return nil, exitError{exitNoEvent, errors.New(notes[0])}
	}

	l, err := library.Open(ctx, logs, o)
	if err != nil {
		return nil, err
	}

	l.Notes = slices.Concat(l.Notes, notes, q.notes)
	return &openedLogs{Logs: l, timelines: l.Timelines}, nil
}

func (r *openedLogs) judge(q query) *raftdiag.Report { return r.Judge(r.withRecordedTest(q).options()) }

// diagnose reads the inputs and returns the report.
func diagnose(ctx context.Context, q query) (*raftdiag.Report, error) {
	return diagnoseThen(ctx, q, func(*openedLogs, *raftdiag.Report) error { return nil })
}

// diagnoseThen is like diagnose, but calls then while the inputs are still open.
func diagnoseThen(ctx context.Context, q query, then func(*openedLogs, *raftdiag.Report) error) (*raftdiag.Report, error) {
	r, err := read(ctx, q)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return r.diagnoseThen(ctx, q, then)
}

func (r *openedLogs) diagnoseThen(ctx context.Context, q query, then func(*openedLogs, *raftdiag.Report) error) (*raftdiag.Report, error) {
	defer killOnInterrupt(ctx)()

	q = r.withRecordedTest(q)
	rep, err := r.Report(q.options())
	unknown := (*library.GroupError)(nil)
	switch {
	case errors.As(err, &unknown):
		return nil, checkGroups(q.groups, unknown.Groups)
	case err != nil && !errors.Is(err, library.ErrNothingRead): // the report covers an empty input
		return nil, err
	}
	q.quoteOwnErrors(rep)
	q.quoteSource(rep)
	return rep, then(r, rep)
}

// checkGroups returns a usage error if a wanted group is not in the logs. Logs without any group are left for the report to
// explain.
func checkGroups(wanted, groups []string) error {
	if len(groups) == 0 {
		return nil
	}
	if len(wanted) > 0 && wanted[0] != "" && slices.Equal(groups, []string{""}) {
		return usagef("group %q not found: these logs name no groups (hint: omit --group)", wanted[0])
	}

	known := make(map[string]bool, len(groups))
	for _, g := range groups {
		known[g] = true
	}

	for _, g := range wanted {
		if !known[g] {
			hint := cmp.Or(didYouMean(g, groups), " (hint: choose from "+quoteFirstFew(groups)+")")
			return usagef("group %q not found in the logs%s", g, hint)
		}
	}
	return nil
}

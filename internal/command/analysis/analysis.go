// Package analysis runs the pipeline of package diagnose for the commands. It adds what needs the user's machine: data
// directories, the source lines of the module under test, the program's own errors, and folders of evidence.
package analysis

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Query holds the inputs and options of an analysis.
type Query struct {
	Inputs   []string
	Held     []parser.Held // read in addition to the inputs
	Stdin    io.Reader
	Groups   []string // only these; nil means all
	Patience int      // rounds; 0 means the default
	Complete bool
	Allowed  []string // the values of --allow
	Test     model.TestRun
	Jobs     int // 0 means one for each processor
	Formats  *parser.Described

	MaxGroups   int      // 0 means the default
	FormatFiles []string // the paths from which Formats was loaded
	Progress    func(done, total int64)
	StuckWrites *StuckWrites     // keeps the stuck write of each report; may be nil
	Redactor    *redact.Redactor // learns the names in all events; may be nil

	Intercept func([]parser.Held) bool // see parser.Options; may be nil

	ShowsPayloads bool // in the report, its evidence, and the drawings of StuckWrites
	KeepsRuns     bool // the lines of each test run are needed again, for a timeline, a diagram or a time range

	GivenOutcome model.TestOutcome // by --test-outcome
	IsLive       bool              // more lines may follow, so a test without a result is still running

	TestOutput string        // the file that Test was read from; may be empty
	Output     Output        // of the traced program; may be zero
	Module     gotest.Module // under test; the only source that is quoted
	Started    time.Time     // when run started its command; otherwise zero
	Notes      []string      // for the report
	Damaged    []model.Input // files among the inputs that are no logs and could not be read, such as a JUnit report that was cut
	Refusals   []string      // notes about input that is left unread; they come first, since the first screen shows only one

	UnreadFailure string // the message of a failed test whose output has no Raft lines
}

// options converts q for package diagnose.
func (q Query) options() library.Options {
	o := library.Options{
		Stdin:    q.Stdin,
		Groups:   q.Groups,
		Patience: q.Patience,
		Complete: q.Complete,
		Allowed:  q.Allowed,
		Test:     q.Test,
		IsLive:   q.IsLive,
		Workers:  q.Jobs,
		Formats:  q.Formats,
		Progress: q.Progress,

		MaxGroups: q.MaxGroups,
	}

	if q.Redactor != nil {
		o.Test.Package = "" // an import path identifies its owner
		o.TapCall = q.Redactor.TapCall
		o.Tap = func(_ string, _ int, next func(*model.Event)) func(*model.Event) { return q.Redactor.Tap(next) }
	}
	return o
}

// Logs are parsed inputs that are still open for quoting.
type Logs struct {
	*library.Logs
	Timelines *timeline.Timelines
	OnClose   func() // frees the text of held logs; may be nil
}

// Close releases the inputs.
func (r *Logs) Close() error {
	if r.OnClose != nil {
		defer r.OnClose()
	}
	return r.Logs.Close()
}

// Read parses the inputs. If ctx is cancelled, it returns the part read so far. The caller must close the result.
func Read(ctx context.Context, q Query) (*Logs, error) {
	logs, held, notes := readDirectories(ctx, q.Inputs)
	held = append(held, q.Held...)
	o := q.options()
	o.Held = held
	o.Intercept = q.Intercept
	if len(logs)+len(held) == 0 && len(notes) > 0 {
		return nil, exit.Error{Code: exit.NoEvent, Err: errors.New(notes[0])}
	}

	l, err := library.Open(ctx, logs, o)
	if err != nil {
		return nil, err
	}

	l.AddDamaged(q.Damaged...)
	l.Notes = slices.Concat(q.Refusals, l.Notes, notes, q.Notes)
	return &Logs{Logs: l, Timelines: l.Timelines}, nil
}

// JudgeFor is [library.Logs.Judge] with the options of q.
func (r *Logs) JudgeFor(q Query) *model.Report { return r.Judge(r.WithRecordedTest(q).options()) }

// Diagnose reads the inputs and returns the report.
func Diagnose(ctx context.Context, q Query) (*model.Report, error) {
	return DiagnoseThen(ctx, q, func(*Logs, *model.Report) error { return nil })
}

// DiagnoseThen is like Diagnose, but calls then while the inputs are still open.
func DiagnoseThen(ctx context.Context, q Query, then func(*Logs, *model.Report) error) (*model.Report, error) {
	r, err := Read(ctx, q)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return r.DiagnoseThen(ctx, q, then)
}

// DiagnoseThen returns the report on the logs, after it has passed both to then.
func (r *Logs) DiagnoseThen(ctx context.Context, q Query, then func(*Logs, *model.Report) error) (*model.Report, error) {
	defer interrupt.KillOnInterrupt(ctx)()

	q = r.WithRecordedTest(q)
	rep, err := r.Report(q.options())
	if err != nil && !errors.Is(err, library.ErrNothingRead) { // the report covers an empty input
		return nil, err
	}

	// A user's commands, outputs, paths and stacks may hold anything.
	for i := range rep.Groups {
		if run := rep.Groups[i].Stress; run != nil && q.Redactor != nil {
			run.Repeat, run.RepeatFrom, run.Output = "", "", ""
			run.Data, run.Stacks = nil, nil
		}
	}

	q.quoteOwnErrors(rep)
	q.QuoteSource(rep)
	err = then(r, rep)
	if q.ShowsPayloads {
		report.ShowPayloads(rep)
	}
	r.keepStuckWrite(q, rep) // then may have limited the report to a time range
	return rep, err
}

// NoEventError returns the error for inputs without any Raft event.
func NoEventError() error {
	return exit.Error{Code: exit.NoEvent,
		Err: fmt.Errorf("no Raft events found in the input (hint: raftdiag formats lists the supported formats; " +
			"raftdiag explain logging shows what to log)")}
}

// An Output is the output of a command, with the source name that reports use for it.
type Output struct {
	Name string
	Text *io.SectionReader
}

// WithRecordedTest returns q with the test that the logs record. That outranks a test that was inferred from an output.
func (r *Logs) WithRecordedTest(q Query) Query {
	if tests := r.Tests(); q.TestOutput != "" && len(tests) == 1 && tests[0].Name != q.Test.Name {
		q.Test = model.TestRun{Outcome: q.GivenOutcome}
	}
	q.Test = r.Test(q.Test)
	return q
}

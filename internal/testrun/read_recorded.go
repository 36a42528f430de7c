package testrun

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/spool"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/picture"
)

// A recordedRun is a trace that ends with the record of its test, copied out of its input.
type recordedRun struct {
	raftdiag.TestRun
	logs   []parser.Held   // the trace, and the logs of further processes
	output analysis.Output // of the test; zero if it is not among the inputs
}

// recordedRuns are the traces in an input such as a CI artifact, which also has the tests' outputs and stacks.
type recordedRuns struct {
	runs  []recordedRun
	notes []string
	close func()
}

// ReadRecorded reads the inputs. If they have the traces of several test runs, it returns the diagnosis of these. Otherwise it returns
// the logs, which must be closed, and updates q to describe them.
func ReadRecorded(ctx context.Context, q *analysis.Query, evidenceOut string) (*analysis.Logs, *Diagnosis, error) {
	logs, err := analysis.Read(ctx, *q)
	if err != nil {
		return nil, nil, err
	}
	all, err := splitRecordedRuns(logs)
	if all == nil && err == nil {
		*q = logs.WithRecordedTest(*q)
		return logs, nil, nil
	}
	_ = logs.Close() // the traces were copied
	if err != nil {
		return nil, nil, err
	}

	ctx = context.WithoutCancel(ctx) // an interrupt only stops the reading, which is done
	if len(all.runs) > 1 {
		defer all.close()
		d, err := all.judge(ctx, *q, evidenceOut)
		return nil, d, err
	}

	// Read the trace again without the test's output, whose log lines would be counted twice.
	q.Inputs, q.Held, q.Output, q.Progress = nil, all.runs[0].logs, all.runs[0].output, nil
	if q.Recorder != nil {
		q.Recorder = &picture.Recorder{}
	}
	if logs, err = analysis.Read(ctx, *q); err != nil {
		all.close()
		return nil, nil, err
	}
	logs.OnClose = all.close
	*q = logs.WithRecordedTest(*q)
	return logs, nil, nil
}

// splitRecordedRuns returns nil if the logs are to be judged as they were read: they have no record, or are a single trace, alone
// or with other logs of its nodes.
func splitRecordedRuns(r *analysis.Logs) (*recordedRuns, error) {
	tests := r.Tests()
	if len(tests) == 0 || len(tests) == 1 && len(r.Inputs) == 1 {
		return nil, nil
	}
	outputs, others := listUnrecorded(r, tests)
	if len(tests) == 1 && (len(others) > 0 && len(outputs) == 0 || slices.ContainsFunc(others, isApartFrom(tests[0]))) {
		return nil, nil
	}

	file, err := spool.CreateUnlinked("")
	if err != nil {
		return nil, fmt.Errorf("separate the traces of the input: %w", err)
	}

	all := &recordedRuns{close: func() { spool.Remove(file) }}
	copies := &lineCopier{logs: r, file: file}
	for i, t := range tests {
		before := int64(0)
		if i > 0 && tests[i-1].At.Source == t.At.Source { // concatenated traces
			before = tests[i-1].At.Line
		}
		trace := &excerpt{Output: copies.copy(t.At.Source, before, t.At.Line), before: before}

		run := recordedRun{TestRun: t.TestRun, logs: []parser.Held{trace.held()}}

		// The processes of one test write their logs to one folder.
		if !slices.ContainsFunc(tests, func(o parser.RecordedTest) bool { return o.At != t.At && isSameFolder(o.At.Source, t.At.Source) }) {
			others = slices.DeleteFunc(others, func(in raftdiag.Input) bool {
				if isApartFrom(t)(in) {
					return false
				}
				run.logs = append(run.logs, (&excerpt{Output: copies.copy(in.Source, 0, in.Lines)}).held())
				return true
			})
		}

		if output := findOutput(outputs, t.Failure); output != nil {
			run.output = copies.copy(output.Source, 0, output.Lines)
		}
		all.runs = append(all.runs, run)
	}
	if copies.err != nil {
		all.close()
		return nil, fmt.Errorf("separate the traces of the input: %w", copies.err)
	}

	if len(others) > 0 {
		all.notes = []string{fmt.Sprintf("%s without the record of a test not analyzed, such as %s (hint: pass each cluster's logs separately)",
			phrase.CountOf(len(others), "log"), others[0].Source)}
	}
	return all, nil
}

func isSameFolder(a, b string) bool { return filepath.Dir(a) == filepath.Dir(b) }

func isApartFrom(t parser.RecordedTest) func(raftdiag.Input) bool {
	return func(in raftdiag.Input) bool { return !isSameFolder(in.Source, t.At.Source) }
}

// listUnrecorded returns the inputs without a record: the outputs of tests, and the others that have events.
func listUnrecorded(r *analysis.Logs, tests []parser.RecordedTest) (outputs, others []raftdiag.Input) {
	isRecorded := map[string]bool{}
	for _, t := range tests {
		isRecorded[t.At.Source] = true
	}

	for _, in := range slices.Concat(r.Inputs, r.PassedOver) {
		switch {
		case isRecorded[in.Source]:
		case isOutputSource(r, in.Source):
			outputs = append(outputs, in)
		case in.Events > 0:
			others = append(others, in)
		}
	}
	return outputs, others
}

func isOutputSource(r *analysis.Logs, source string) bool {
	var head, tail []byte
	_ = r.Raw(source, func(_ int64, line []byte) bool { // the report says why an input cannot be read
		if len(head) < sniffSize {
			head = append(head, line...)
		}
		tail = append(tail[max(len(tail)-sniffSize, 0):], line...)
		return true
	})
	return isTestOutput(head, tail)
}

// findOutput returns the output that shows a failure, or nil. It may have been moved since the run.
func findOutput(outputs []raftdiag.Input, f *raftdiag.TestFailure) *raftdiag.Input {
	base := func(name string) string { return path.Base(filepath.ToSlash(name)) }
	for i := range outputs {
		if f != nil && base(outputs[i].Source) == base(f.Shown.Source) {
			return &outputs[i]
		}
	}
	return nil
}

// A lineCopier copies ranges of lines to one file, since the logs may come from a pipe or an archive.
type lineCopier struct {
	logs *analysis.Logs
	file interface {
		io.Writer
		io.ReaderAt
	}
	size int64
	err  error
}

// copy returns the lines of a source that follow the line before, up to last.
func (c *lineCopier) copy(source string, before, last int64) analysis.Output {
	start, w := c.size, bufio.NewWriter(c.file)
	err := c.logs.Raw(source, func(number int64, line []byte) bool {
		if number > before {
			n, _ := w.Write(line) // Flush returns the error
			c.size += int64(n)
		}
		return number < last
	})
	c.err = cmp.Or(c.err, errors.Join(err, w.Flush()))
	return analysis.Output{Name: source, Text: io.NewSectionReader(c.file, start, c.size-start)}
}

// judge diagnoses each run on its own, since the clusters of two tests look like one that is unsafe.
func (all *recordedRuns) judge(ctx context.Context, q analysis.Query, evidenceOut string) (*Diagnosis, error) {
	d := &Diagnosis{q: q, evidenceOut: evidenceOut, names: map[string]bool{}}
	d.q.Groups, d.q.Recorder, d.q.Progress, d.q.Notes = nil, nil, nil, all.notes
	d.q.TestOutput, d.q.GivenOutcome = "", raftdiag.NoTest

	for i := range all.runs {
		run := &all.runs[i]
		if q.GivenOutcome != raftdiag.NoTest && q.GivenOutcome != run.Outcome {
			run.Outcome, run.Failure = q.GivenOutcome, nil
		}
		if run.Outcome == raftdiag.TestFailed {
			d.failed = append(d.failed, &gotest.Run{TestRun: run.TestRun})
		}
	}

	for _, run := range all.runs {
		d.q.Output = run.output
		if err := d.judge(ctx, judgedRun{TestRun: run.TestRun}, nil, run.logs); err != nil {
			return nil, err
		}
	}
	d.Report = d.merge()
	if d.Report == nil {
		return nil, analysis.NoEventError()
	}
	return d, filterGroups(d.Report, q.Groups)
}

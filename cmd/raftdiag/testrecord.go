package main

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
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/picture"
)

// A recordedRun is a trace that ends with the record of its test, copied out of its input.
type recordedRun struct {
	raftdiag.TestRun
	logs   []parser.Held // the trace, and the logs of further processes
	output commandOutput // of the test; zero if it is not among the inputs
}

// recordedRuns are the traces in an input such as a CI artifact, which also has the tests' outputs and stacks.
type recordedRuns struct {
	runs  []recordedRun
	notes []string
	close func()
}

// readRuns reads the inputs. If they have the traces of several test runs, it returns the diagnosis of these. Otherwise it returns
// the logs, which must be closed, and updates q to describe them.
func readRuns(ctx context.Context, q *query, evidenceOut string) (*openedLogs, *runDiagnosis, error) {
	logs, err := read(ctx, *q)
	if err != nil {
		return nil, nil, err
	}
	all, err := logs.splitRecordedRuns()
	if all == nil && err == nil {
		*q = logs.withRecordedTest(*q)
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
	q.inputs, q.held, q.output, q.progress = nil, all.runs[0].logs, all.runs[0].output, nil
	if q.recorder != nil {
		q.recorder = &picture.Recorder{}
	}
	if logs, err = read(ctx, *q); err != nil {
		all.close()
		return nil, nil, err
	}
	logs.release = all.close
	*q = logs.withRecordedTest(*q)
	return logs, nil, nil
}

// splitRecordedRuns returns nil if the logs are to be judged as they were read: they have no record, or are a single trace, alone
// or with other logs of its nodes.
func (r *openedLogs) splitRecordedRuns() (*recordedRuns, error) {
	tests := r.Tests()
	if len(tests) == 0 || len(tests) == 1 && len(r.Inputs) == 1 {
		return nil, nil
	}
	outputs, others := r.listUnrecorded(tests)
	if len(tests) == 1 && (len(others) > 0 && len(outputs) == 0 || slices.ContainsFunc(others, isApartFrom(tests[0]))) {
		return nil, nil
	}

	file, err := createUnlinked("")
	if err != nil {
		return nil, fmt.Errorf("separate the traces of the input: %w", err)
	}
	all, copies := &recordedRuns{close: func() { remove(file) }}, &lineCopier{logs: r, file: file}
	for i, t := range tests {
		before := int64(0)
		if i > 0 && tests[i-1].At.Source == t.At.Source { // concatenated traces
			before = tests[i-1].At.Line
		}
		trace := &excerpt{commandOutput: copies.copy(t.At.Source, before, t.At.Line), before: before}

		run := recordedRun{TestRun: t.TestRun, logs: []parser.Held{trace.held()}}

		// The processes of one test write their logs to one folder.
		if !slices.ContainsFunc(tests, func(o parser.RecordedTest) bool { return o.At != t.At && isSameFolder(o.At.Source, t.At.Source) }) {
			others = slices.DeleteFunc(others, func(in raftdiag.Input) bool {
				if isApartFrom(t)(in) {
					return false
				}
				run.logs = append(run.logs, (&excerpt{commandOutput: copies.copy(in.Source, 0, in.Lines)}).held())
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
func (r *openedLogs) listUnrecorded(tests []parser.RecordedTest) (outputs, others []raftdiag.Input) {
	isRecorded := map[string]bool{}
	for _, t := range tests {
		isRecorded[t.At.Source] = true
	}

	for _, in := range slices.Concat(r.Inputs, r.PassedOver) {
		switch {
		case isRecorded[in.Source]:
		case r.isTestOutput(in.Source):
			outputs = append(outputs, in)
		case in.Events > 0:
			others = append(others, in)
		}
	}
	return outputs, others
}

func (r *openedLogs) isTestOutput(source string) bool {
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
	logs *openedLogs
	file interface {
		io.Writer
		io.ReaderAt
	}
	size int64
	err  error
}

// copy returns the lines of a source that follow the line before, up to last.
func (c *lineCopier) copy(source string, before, last int64) commandOutput {
	start, w := c.size, bufio.NewWriter(c.file)
	err := c.logs.Raw(source, func(number int64, line []byte) bool {
		if number > before {
			n, _ := w.Write(line) // Flush returns the error
			c.size += int64(n)
		}
		return number < last
	})
	c.err = cmp.Or(c.err, errors.Join(err, w.Flush()))
	return commandOutput{source, io.NewSectionReader(c.file, start, c.size-start)}
}

// judge diagnoses each run on its own, since the clusters of two tests look like one that is unsafe.
func (all *recordedRuns) judge(ctx context.Context, q query, evidenceOut string) (*runDiagnosis, error) {
	d := &runDiagnosis{q: q, evidenceOut: evidenceOut, names: map[string]bool{}}
	d.q.groups, d.q.recorder, d.q.progress, d.q.notes = nil, nil, nil, all.notes
	d.q.testOutput, d.q.givenOutcome = "", raftdiag.NoTest

	for i := range all.runs {
		run := &all.runs[i]
		if q.givenOutcome != raftdiag.NoTest && q.givenOutcome != run.Outcome {
			run.Outcome, run.Failure = q.givenOutcome, nil
		}
		if run.Outcome == raftdiag.TestFailed {
			d.failed = append(d.failed, &gotest.Run{TestRun: run.TestRun})
		}
	}

	for _, run := range all.runs {
		d.q.output = run.output
		if err := d.judge(ctx, judgedRun{TestRun: run.TestRun}, nil, run.logs); err != nil {
			return nil, err
		}
	}
	d.report = d.merge()
	if d.report == nil {
		return nil, noEvent()
	}
	return d, filterGroups(d.report, q.groups)
}

// withRecordedTest returns q with the test that the logs record. That outranks a test that was inferred from an output.
func (r *openedLogs) withRecordedTest(q query) query {
	if tests := r.Tests(); q.testOutput != "" && len(tests) == 1 && tests[0].Name != q.test.Name {
		q.test = raftdiag.TestRun{Outcome: q.givenOutcome}
	}
	q.test = r.Test(q.test)
	return q
}

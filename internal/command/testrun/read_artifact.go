package testrun

import (
	"bytes"
	"errors"
	"io"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// splitArtifact separates the runs in the files that run --trace keeps, without parsing them:
//
//	TestA.log             the test's output
//	TestA/trace.log       its trace, which ends with its record
//	TestA/stacks.trace    not needed, since the record has the stacks
//
// It returns nil for any other set of files, and if one cannot be read. Only their events show which of those belong together,
// so [splitRecordedRuns] has to parse them first.
func splitArtifact(files []parser.Held) *recordedRuns {
	isTrace := func(f parser.Held) bool { return baseName(f.Name) == goshim.TraceFile }
	if !slices.ContainsFunc(files, isTrace) {
		return nil
	}

	var traces []parser.Held
	outputs := map[string]parser.Held{} // the first of each base name, since an output may have been moved since the run
	for _, f := range files {
		switch name := baseName(f.Name); {
		case isTrace(f):
			traces = append(traces, f)
		case name == stacks.RecordFile, name == stacks.FailureFile:
		case !isPlainOutput(f):
			return nil
		case outputs[name].Open == nil:
			outputs[name] = f
		}
	}
	if len(traces) == 1 && len(outputs) == 0 { // there is nothing to separate
		return nil
	}

	all := &recordedRuns{}
	for _, trace := range traces {
		records, isLast := scanRecords(trace)
		if len(records) != 1 || !isLast {
			return nil
		}
		trace.Pipe = true // its name does not identify a node
		all.runs = append(all.runs, recordedRun{TestRun: records[0], logs: []parser.Held{trace}})
	}

	if all.attachOutputs(outputs) != nil {
		return nil
	}
	return all
}

// isPlainOutput reports whether f is the output of a test, and has no trace in it.
func isPlainOutput(f parser.Held) bool {
	in := f.Open()
	defer in.Close()

	head := make([]byte, min(f.Size, sniffSize))
	tail := make([]byte, len(head))
	_, headErr := io.ReadFull(in, head)
	_, seekErr := in.Seek(f.Size-int64(len(tail)), io.SeekStart)
	_, tailErr := io.ReadFull(in, tail)
	if errors.Join(headErr, seekErr, tailErr) != nil || intake.PackingOf(head) != intake.Unpacked || !isTestOutput(head, tail) {
		return false
	}

	records, _ := scanRecords(f)
	return len(records) == 0
}

// scanRecords returns the tests that f records, and whether it was read to its end and that is a record.
func scanRecords(f parser.Held) (tests []model.TestRun, isLast bool) {
	in := f.Open()
	defer in.Close()

	prefix := []byte("{" + testrecord.Key)
	err := intake.EachLine(in, func(line []byte, _ int64) error {
		isLast = false
		if bytes.HasPrefix(line, prefix) {
			if test, ok := testrecord.Decode(string(line)); ok {
				tests = append(tests, test)
				isLast = true
			}
		}
		return nil
	})
	return tests, isLast && err == nil
}

// attachOutputs gives each failed run a copy of the output that its failure is quoted from, and sets all.close.
func (all *recordedRuns) attachOutputs(outputs map[string]parser.Held) error {
	file, err := spool.CreateUnlinked("")
	if err != nil {
		return err
	}
	all.close = func() { spool.Remove(file) }

	var offset int64
	copies := map[string]analysis.Output{} // many tests may share one output
	for i, run := range all.runs {
		if run.Failure == nil {
			continue
		}

		name := baseName(run.Failure.Shown.Source)
		if output, ok := outputs[name]; ok && copies[name].Text == nil {
			in := output.Open()
			size, err := io.Copy(file, in)
			if err := errors.Join(err, in.Close()); err != nil {
				all.close()
				return err
			}
			copies[name] = analysis.Output{Name: output.Name, Text: io.NewSectionReader(file, offset, size)}
			offset += size
		}
		all.runs[i].output = copies[name]
	}
	return nil
}

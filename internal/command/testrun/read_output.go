package testrun

import (
	"bytes"
	"context"
	"io"
	"os"
	"slices"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// DiagnoseOutputs diagnoses each test run separately if all inputs are outputs of tests. It returns nil for other inputs, or
// if no run has Raft lines; it may then have replaced q.Stdin with a reader of the same text. The caller must call release
// once it has finished reading.
func DiagnoseOutputs(ctx context.Context, q *analysis.Query, evidenceOut string) (d *Diagnosis, release func(), err error) {
	var outputs []analysis.Output
	var closers []func()
	release = func() {
		for _, f := range closers {
			f()
		}
	}

	var own []string
	isCut := false
	if slices.Equal(q.Inputs, []string{"-"}) {
		copied, err := copyPipedTests(ctx, q)
		if copied == nil || err != nil {
			return nil, release, err
		}

		outputs = []analysis.Output{{Name: "-", Text: copied.Reader()}}
		closers = []func(){copied.Close}
		isCut = copied.IsCut
		q.Stdin = copied.Reader()
		ctx = context.WithoutCancel(ctx) // an interrupt only stops the reading, which is done
	} else {
		var names []string
		names, own = testOutputs(q.Inputs)
		for _, name := range names {
			text, closeText, err := spool.OpenUnpacked(name)
			if err != nil {
				return nil, release, nil // the normal read reports the error
			}
			outputs, closers = append(outputs, analysis.Output{Name: name, Text: text}), append(closers, closeText)
		}
	}

	d, err = diagnoseRuns(ctx, q, outputs, evidenceOut)
	if d != nil && isCut {
		d.Report.Notes = slices.Insert(d.Report.Notes, 0, cutNote)
	}
	if d != nil {
		for _, name := range own {
			d.Report.Inputs = append(d.Report.Inputs, parser.SkippedOutput(name))
		}
	}
	return d, release, err
}

// DiagnoseLogs is [DiagnoseOutputs] for an input that has been read as a log, because only its end shows what it is: go test without -v
// begins with the nodes' lines, and the end of a pipe or of a large compressed file is not known before.
func DiagnoseLogs(ctx context.Context, logs *analysis.Logs, q *analysis.Query, evidenceOut string) (*Diagnosis, error) {
	if len(logs.Inputs) != 1 || len(logs.Tests()) > 0 || !endsLikeTests(logs, q.Inputs) {
		return nil, nil
	}

	file, err := spool.CreateUnlinked("")
	if err != nil {
		return nil, err
	}
	defer spool.Remove(file)

	copies := &lineCopier{logs: logs, file: file, whole: map[string]analysis.Output{}}
	output := copies.copyWhole(logs.Inputs[0])
	if copies.err != nil {
		return nil, nil // it was not kept, so it is judged as it was read
	}
	return diagnoseRuns(context.WithoutCancel(ctx), q, []analysis.Output{output}, evidenceOut)
}

// endsLikeTests reports whether the only input is the output of tests, and its end could not be sniffed.
func endsLikeTests(logs *analysis.Logs, inputs []string) bool {
	const lastLines = 64 // packages without tests may follow the last result

	in := logs.Inputs[0]
	files := slices.DeleteFunc(parser.Find(inputs), isOwnOutput)
	if len(files) != 1 || files[0].Label != "" {
		return false
	}
	if !files[0].Pipe {
		if head, tail := sniff(files[0].Name); head == nil || tail != nil {
			return false
		}
	}

	_, mayBeOutput := logs.FailedTest()
	for line := max(1, in.Lines-lastLines); line <= in.Lines && !mayBeOutput; line++ {
		mayBeOutput = gotest.Ends([]byte(logs.Text(model.Position{Source: in.Source, Line: line})))
	}
	return mayBeOutput && isOutputSource(logs, in.Source)
}

// diagnoseRuns returns nil if no run of the outputs has Raft lines.
func diagnoseRuns(ctx context.Context, q *analysis.Query, outputs []analysis.Output, evidenceOut string) (*Diagnosis, error) {
	d := &Diagnosis{q: *q, evidenceOut: evidenceOut}
	d.q.Groups, d.q.Progress = nil, nil
	hasRuns, err := d.tests(ctx, outputs)
	if err == nil && d.Report == nil {
		d.Report = d.reportNoRaft(outputs, hasRuns)
	}
	if err != nil || d.Report == nil {
		d.Close()
		q.UnreadFailure = d.firstFailure
		if len(d.failed) == 0 { // the lines outside of its tests may be a cluster's
			takeCutOff(q, d.cutOff)
		}
		return nil, err
	}
	return d, filterGroups(d.Report, q.Groups)
}

// reportNoRaft returns the report on outputs that must not be read as logs, since their errors are not those of a node. It returns
// nil for others.
func (d *Diagnosis) reportNoRaft(outputs []analysis.Output, hasRuns bool) *model.Report {
	why := model.WithoutRaft{Program: "tests"}
	switch {
	case d.hasBuildFailed && !hasRuns:
		why.Says, why.Hint = "The tests did not build, so there is nothing to diagnose.", "Fix the errors in that output."
	case d.isSuite || len(outputs) > 0 && !hasRuns && isJUnit(outputs[0]):
		why.Says = "No test failed, and the output has no Raft lines."
		why.Hint = "To check passing tests, keep their output: pytest -rP, gradle --info, or a JUnit report that includes it."
	default:
		return nil
	}

	r := &model.Report{Schema: model.ReportSchema, Summary: "no Raft events found in the input"}
	for _, o := range outputs {
		in := model.Input{Source: o.Name, WithoutRaft: &why}
		_ = (&excerpt{Output: o}).eachLine(func([]byte, int64) { in.Lines++ }) // it has been read before
		r.Inputs = append(r.Inputs, in)
	}
	hypotheses.Decide(r)
	return r
}

func isJUnit(o analysis.Output) bool {
	return gotest.IsJUnit(gotest.ReadHead(io.NewSectionReader(o.Text, 0, o.Text.Size()), sniffSize))
}

// filterGroups restricts a report to the wanted groups. An empty list keeps all.
func filterGroups(r *model.Report, wanted []string) error {
	if len(wanted) == 0 {
		return nil
	}

	var names []string
	for _, g := range r.Groups {
		names = append(names, g.Group)
	}

	for _, group := range wanted {
		if len(names) > 0 && !slices.Contains(names, group) {
			return &library.GroupError{Group: group, Groups: names}
		}
	}

	r.Groups = slices.DeleteFunc(r.Groups, func(g model.Group) bool { return !slices.Contains(wanted, g.Group) })
	hypotheses.SetVerdict(r)
	hypotheses.Decide(r)
	return nil
}

// testOutputs returns the files that inputs name, if each is an output of tests, or else one of raftdiag.
func testOutputs(inputs []string) (names, own []string) {
	files := parser.Find(inputs)
	slices.SortStableFunc(files, func(a, b parser.File) int { return a.Place - b.Place })
	for _, f := range files {
		if isOwnOutput(f) {
			own = append(own, f.Name)
			continue
		}
		if !isUnlabelledFile(f) {
			return nil, nil
		}
		if head, tail := sniff(f.Name); !isTestOutput(head, tail) && !gotest.IsCargoBuild(head) {
			return nil, nil
		}
		names = append(names, f.Name)
	}
	return names, own
}

func isOwnOutput(f parser.File) bool { return f.Err == nil && !f.Pipe && parser.IsOwnOutput(f.Name) }

// sniffSize is how many bytes at each end of an input are searched for the lines of go test.
const sniffSize = 16 << 10

// maxUnpacked is how much of a compressed file is unpacked in search of its end.
const maxUnpacked = 1 << 20

// maxPreamble is how much of a pipe may precede the first test. Compiler warnings can be long.
const maxPreamble = 1 << 20

func isTestOutput(head, tail []byte) bool { return gotest.Begins(head) || gotest.Ends(tail) }

// sniff returns the beginning of a file and, unless it is large and has to be decoded, its end.
// XML with a long prolog begins at its root. It returns nothing for an archive or an unreadable file.
func sniff(name string) (head, tail []byte) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil
	}
	defer f.Close()

	text, err := spool.Decode(f)
	if err != nil {
		return nil, nil
	}

	if text != nil {
		defer text.Close()
		data, _ := io.ReadAll(io.LimitReader(text, maxUnpacked))
		head = data[:min(len(data), sniffSize)]
		if len(data) < maxUnpacked {
			tail = data[max(len(data)-sniffSize, 0):]
		}
	} else {
		size, _ := f.Seek(0, io.SeekEnd)
		head, tail = make([]byte, min(size, sniffSize)), make([]byte, min(size, sniffSize))
		_, _ = f.ReadAt(head, 0) // an error shows when the file is read in full
		_, _ = f.ReadAt(tail, size-int64(len(tail)))
	}

	if intake.IsArchive(head) {
		return nil, nil
	}
	if gotest.IsProlog(head) {
		if whole, release, err := spool.OpenUnpacked(name); err == nil {
			defer release()
			head = gotest.ReadHead(whole, sniffSize)
		}
	}
	return head, tail
}

// copyPipedTests copies standard input until EOF or cancellation, if it starts like the output of go test. Otherwise it returns
// nil, and q.Stdin still yields the whole input.
func copyPipedTests(ctx context.Context, q *analysis.Query) (*spool.Tail, error) {
	in := q.Stdin
	if in == nil {
		return nil, nil
	}

	head := readPreamble(ctx, in)
	if spool.IsEncodedXML(head) {
		in = spool.NewDecoder(io.MultiReader(bytes.NewReader(head), in))
		head = readPreamble(ctx, in)
	}
	if !gotest.Begins(head) {
		q.Stdin = io.MultiReader(bytes.NewReader(head), in)
		return nil, nil
	}

	copied, err := spool.NewTail("", maxKeptOutput)
	if err != nil {
		return nil, err
	}

	done := make(chan struct{})
	go func() {
		defer abort.ExitOnPanic()
		defer close(done)

		w := spool.LineWriter{To: copied}
		defer w.End()
		w.Add(head)

		buf := make([]byte, 64<<10)
		for {
			n, err := in.Read(buf)
			w.Add(buf[:n])
			if err != nil {
				return
			}
		}
	}()

	select {
	case <-done:
	case <-ctx.Done():
		copied.End()
	}
	return copied, nil
}

// readPreamble reads enough of a pipe to tell whether it is the output of a test. It returns nil if ctx is cancelled first.
func readPreamble(ctx context.Context, in io.Reader) []byte {
	// A read may block forever, so the goroutine is abandoned if ctx is cancelled.
	read := make(chan []byte, 1)
	go func() {
		defer abort.ExitOnPanic()

		head := make([]byte, maxPreamble)
		n, err := io.ReadAtLeast(in, head[:sniffSize], len("=== RUN "))
		for err == nil && n < len(head) && gotest.IsPreamble(head[:n]) {
			var more int
			more, err = in.Read(head[n:])
			n += more
		}
		read <- head[:n]
	}()

	select {
	case head := <-read:
		return head
	case <-ctx.Done():
		return nil
	}
}

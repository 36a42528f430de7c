package testrun

import (
	"cmp"
	"context"
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// judgeUnowned reports on the traces that no test owns, as from go run or the servers of a script, after a command that
// succeeded. No assertion has checked those nodes, so the exit code says nothing about them.
func (r *runner) judgeUnowned() {
	if r.goTrace == nil && r.rust == nil {
		return
	}
	ctx, stop := interrupt.Context()
	defer stop()

	if g := r.goTrace; g != nil && g.Command.Trace() != "" {
		g.isCommandReported = r.reportEnd(ctx, g.Command.Trace())
	}

	for _, part := range r.unownedRustTraces() {
		if isNeeded := r.reportEnd(ctx, part.Path); !isNeeded {
			_ = part.Remove() // a leftover does no harm
		}
	}
}

// unownedRustTraces writes the traces of the Rust programs that no test has started.
func (r *runner) unownedRustTraces() []rusttrace.Part {
	if r.rust == nil || r.watcher == nil {
		return nil
	}
	r.q.Module.Root = cmp.Or(r.rust.Root(), r.q.Module.Root)

	parts, err := r.rust.CollectUnowned(r.watcher.dir, &r.rust.tests)
	if err != nil {
		r.warn("the trace was not judged: " + err.Error())
	}
	return parts
}

// reportEnd prints the state at the end of a trace: one line, or the first screen if writes were stuck or safety was violated.
// It reports whether the trace must be kept.
func (r *runner) reportEnd(ctx context.Context, trace string) (isNeeded bool) {
	q := r.q
	q.Inputs, q.Output = []string{trace}, analysis.Output{Name: "output", Text: r.watcher.output.Reader()}
	rep, err := analysis.Diagnose(ctx, q)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		r.warn(fmt.Sprintf("%s was not judged: %v", trace, err))
		return true
	}

	switch a := rep.Answer; {
	case a == nil:
		fmt.Fprintf(r.stderr, "raftdiag: %s  The trace has no Raft events.\n", screen.Unknown)
		return false
	case a.State != model.Down && !a.Unsafe:
		r.writeState(rep)
		return false
	}

	// Only now is it known that the evidence is wanted.
	if r.evidenceOut != "" {
		r.seeksBreaches = false
		_, err = r.diagnose(ctx, q, r.evidenceOut)
	}
	if err = cmp.Or(err, r.writeStuck(rep, trace)); err != nil {
		r.warn("could not report on the trace: " + err.Error())
	}
	return true
}

// writeState prints the label and the headline of a report's first screen.
func (r *runner) writeState(rep *model.Report) {
	if with := r.q.Redactor; with != nil {
		with.LearnReport(rep)
		rep = redact.Copy(with, rep)
	}
	rep = redact.ShownReport(rep)
	fmt.Fprintf(r.stderr, "raftdiag: %s  %s\n", screen.LabelOf(rep.Answer), report.Safe(rep.Answer.Headline))
}

// writeStuck prints the first screen on a trace, and writes the reports that were asked for.
func (r *runner) writeStuck(rep *model.Report, trace string) error {
	r.Report = rep
	rep, o, write := r.rendering()

	finding := "writes were stuck at the end of its trace"
	if rep.Answer.Unsafe {
		finding = "its trace shows a safety violation"
	}
	fmt.Fprint(r.stderr, r.EvidenceNotes)
	fmt.Fprintf(r.stderr, "\nraftdiag: the command succeeded, but %s:\n", finding)

	// The screen would drop a long path, so the command follows it.
	brief := o
	brief.Command, brief.Rows = "", 20
	if err := write(r.stderr, rep, brief); err != nil {
		return err
	}
	arguments := r.repeatFlags() + shell.Files(trace)
	if r.q.Redactor != nil {
		arguments = "--redact " + arguments
	}
	fmt.Fprintf(r.stderr, "\nMore: raftdiag analyze --full %s\n", report.Safe(arguments))

	return r.writeOutputs(rep, o)
}

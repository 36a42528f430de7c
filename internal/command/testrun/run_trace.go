package testrun

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/internal/trace/instrument"
	"github.com/raftdiag/raftdiag/internal/trace/leftover"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace/follow"
	"github.com/raftdiag/raftdiag/internal/trace/locktrace"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/report"
)

// goTracers returns the tracers in the order in which they see a build. The last is the first to go if that does not compile.
func goTracers() []goshim.Tracer {
	return []goshim.Tracer{
		&instrument.Tracer{IsLibrary: libtrace.IsLibrary},
		&libtrace.Tracer{},
		&locktrace.Tracer{},
		&follow.Tracer{},
	}
}

// runTraced runs the command with tracing. Any command but go and cargo may call either.
func (r *runner) runTraced(c *Command) error {
	if len(r.Logs) > 0 {
		return exit.Usagef("run --trace: cannot be combined with --logs (hint: the trace replaces the nodes' logs)")
	}
	r.tracesGo = !rusttrace.IsCargo(c.Args)
	if goshim.IsGo(c.Args[0]) {
		return r.run(c)
	}
	return r.runRust(c)
}

// startGo puts the go shim in the command's PATH, or warns that it cannot. It returns an error only after an interrupt.
func (r *runner) startGo(c *Command) error {
	g := newGoTrace(r.watcher, r.q)
	g.Tracers = goTracers()
	g.Print = func(lines []string) {
		for i, line := range lines {
			line = report.Safe(line)
			if i == 0 || !strings.HasPrefix(line, " ") {
				line = "raftdiag: " + line
			}
			fmt.Fprintln(r.stderr, line)
		}
	}

	ctx, stop := interrupt.Context()
	defer stop()

	dir, _ := os.Getwd() // go reports a missing directory
	args, env, err := g.Start(ctx, dir, c.Args, append(os.Environ(), c.env...))
	if err != nil {
		r.warn("running the command untraced: " + err.Error())
		return nil
	} else if ctx.Err() != nil {
		g.Stop()
		g.release()
		_, _ = g.Close() // nothing was built
		return exit.With(exit.Signal + int(syscall.SIGINT))
	}

	c.Args = args
	c.env = append(c.env, env...)
	r.goTrace = g
	r.watcher.traces = g
	g.follow()
	return nil
}

// closeGo says what was not traced. That comes before the diagnosis, which must stay on the screen.
func (r *runner) closeGo() {
	g := r.goTrace
	r.q.Module.Root = cmp.Or(g.Root, r.q.Module.Root)
	if !r.isRustCommand() && !(r.watcher.splitter.HasBuildFailed && r.watcher.total == 0) {
		for _, text := range g.Warnings() {
			r.warn(text)
		}
	}
	if g.ownFrame != "" {
		r.warn("tracing may have caused a skip or a failure: the test's output quotes the tracer's " + g.ownFrame +
			" (hint: run the test again without --trace)")
	}
	if r.FailsIfUnsafe && g.WriteError() != nil {
		r.watcher.err = cmp.Or(r.watcher.err, errors.New("a trace could not be written"))
	}

	r.recorders = g.Recorders()
	removed, err := g.Close()
	for _, path := range removed {
		fmt.Fprintf(r.stderr, "raftdiag: removed %s, which was built with tracing\n", report.Safe(path))
	}
	if err != nil {
		r.warn("remove the traced files: " + err.Error())
	}
	if g.Root != "" && os.Getenv(keepVariable) != "" {
		fmt.Fprintf(r.stderr, "raftdiag: all traces are in %s\n", report.Safe(g.Artifacts))
	}
}

// announcePrograms names the traced programs that a command leaves, and has the next plain build replace them.
func (r *runner) announcePrograms() {
	programs, canRecord := r.recorders, len(r.recorders) > 0
	if r.rust != nil {
		built := r.rust.TakePrograms()
		programs, canRecord = append(programs, built...), canRecord || slices.ContainsFunc(built, rusttrace.CanRecord)
	}

	// Only a script puts them elsewhere.
	if isScript := r.rust != nil && r.goTrace != nil; isScript && (r.goTrace.IsTracing() || r.rust.RanRust()) {
		programs = append(programs, leftover.Find(workingDir(r.args), r.q.Started)...)
	}

	for _, note := range leftover.Outdate(programs) {
		fmt.Fprintf(r.stderr, "raftdiag: %s\n", report.Safe(note))
	}
	if canRecord {
		fmt.Fprintf(r.stderr, "raftdiag: to record on any host, start it with %s=FOLDER; then run raftdiag FOLDER\n", host.RecordVariable)
	}
}

// isRustCommand reports whether a missing trace is explained in the terms of Rust.
func (r *runner) isRustCommand() bool {
	if g := r.goTrace; g != nil && r.rust != nil {
		return g.Root == "" && r.rust.RanRust() || !g.RanGo() && isPresent("Cargo.toml")
	}
	return r.rust != nil
}

func (r *runner) warn(text string) {
	fmt.Fprintf(r.stderr, "raftdiag: warning: %s\n", report.Safe(secrets.Hide(text)))
}

// suggestTrace offers --trace after tests that failed without any Raft logs.
func (r *runner) suggestTrace(args []string) {
	hasLogs := r.Report != nil || r.selfReported > 0 || slices.ContainsFunc(r.results, func(f report.FailedRun) bool { return f.Report != nil })
	switch {
	case r.watcher == nil || len(r.watcher.kept) == 0 || hasLogs:
	case rusttrace.IsCargo(args):
		fmt.Fprintln(r.stderr, "raftdiag: to trace raft-rs or openraft without any edits, add --trace: raftdiag run --trace -- cargo test")
	default:
		fmt.Fprintln(r.stderr, "raftdiag: to trace a hand-written Raft, etcd's raft or hashicorp/raft without edits, add --trace: "+
			"raftdiag run --trace -- go test")
	}
}

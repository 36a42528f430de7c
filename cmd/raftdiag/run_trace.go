package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/raftdiag/raftdiag/internal/instrument"
	"github.com/raftdiag/raftdiag/internal/rusttrace"
	"github.com/raftdiag/raftdiag/report"
)

// runTraced runs the command with an overlay that traces its Raft package. If the overlay cannot be built, it runs a go command
// untraced, with a warning, and traces any other as Rust.
func (r *runner) runTraced(c *child) error {
	if len(r.logs) > 0 {
		return usagef("run --trace: cannot be combined with --logs (hint: the trace replaces the nodes' logs)")
	}
	if rusttrace.IsCargo(c.args) {
		return r.runRust(c, nil)
	}
	dir, err := os.Getwd()
	if err != nil {
		return fmt.Errorf("run --trace: %w", err)
	}
	ctx, stop := interruptible()
	overlay, err := instrument.Prepare(ctx, dir, c.args)
	isInterrupted := ctx.Err() != nil
	stop()
	if err != nil && isInterrupted {
		return exit(exitSignal + int(syscall.SIGINT))
	} else if err != nil && strings.TrimSuffix(filepath.Base(c.args[0]), ".exe") != "go" {
		return r.runRust(c, err)
	} else if err != nil {
		r.warn("running the tests untraced: " + err.Error())
		return r.run(c)
	}
	summary := overlay.Summary()
	for i, line := range summary {
		summary[i] = report.Safe(line)
	}
	fmt.Fprintf(r.stderr, "raftdiag: %s\n", strings.Join(summary, "\n"))
	c.env, r.finishTrace, r.sourceRoot = append(c.env, overlay.Env...), overlay.Finish, overlay.Root
	result := r.run(c)
	for _, text := range overlay.Warnings() {
		r.warn(text)
	}
	removed, err := overlay.Close()
	for _, path := range removed {
		fmt.Fprintf(r.stderr, "raftdiag: removed %s, which was built with tracing\n", report.Safe(path))
	}
	if err != nil {
		r.warn("remove the traced files: " + err.Error())
	}
	return result
}

func (r *runner) warn(text string) {
	fmt.Fprintf(r.stderr, "raftdiag: warning: %s\n", report.Safe(text))
}

// suggestTrace offers --trace after tests that failed without any Raft logs.
func (r *runner) suggestTrace(args []string) {
	hasLogs := r.report != nil || r.reported > 0 || slices.ContainsFunc(r.results, func(f report.FailedRun) bool { return f.Report != nil })
	switch {
	case r.watcher == nil || len(r.watcher.kept) == 0 || hasLogs:
	case rusttrace.IsCargo(args):
		fmt.Fprintln(r.stderr, "raftdiag: to trace raft-rs or openraft without any edits, add --trace: raftdiag run --trace -- cargo test")
	default:
		fmt.Fprintln(r.stderr, "raftdiag: to trace a hand-written Raft without editing it, add --trace: raftdiag run --trace -- go test")
	}
}

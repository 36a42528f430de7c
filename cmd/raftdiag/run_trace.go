package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/raftdiag/raftdiag/internal/instrument"
	"github.com/raftdiag/raftdiag/report"
)

// runTraced runs the command with an overlay that traces its Raft package. If the overlay cannot be built, it warns and runs
// the command untraced.
func (r *runner) runTraced(c *child) error {
	if len(r.logs) > 0 {
		return usagef("run --trace: cannot be combined with --logs (hint: the trace replaces the nodes' logs)")
	}
	dir, err := os.Getwd()
	if err != nil {
		return fmt.Errorf("run --trace: %w", err)
	}
	warn := func(text string) { fmt.Fprintf(r.stderr, "raftdiag: warning: %s\n", report.Safe(text)) }
	ctx, stop := interruptible()
	overlay, err := instrument.Prepare(ctx, dir, c.args)
	isInterrupted := ctx.Err() != nil
	stop()
	if err != nil && isInterrupted {
		return exit(exitSignal + int(syscall.SIGINT))
	} else if err != nil {
		warn("running the tests untraced: " + err.Error())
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
		warn(text)
	}
	removed, err := overlay.Close()
	for _, path := range removed {
		fmt.Fprintf(r.stderr, "raftdiag: removed %s, which was built with tracing\n", report.Safe(path))
	}
	if err != nil {
		warn("remove the traced files: " + err.Error())
	}
	return result
}

// suggestTrace offers --trace after Go tests that failed without any Raft logs.
func (r *runner) suggestTrace() {
	hasLogs := r.report != nil || r.reported > 0 || slices.ContainsFunc(r.results, func(f report.FailedRun) bool { return f.Report != nil })
	if r.watcher != nil && len(r.watcher.kept) > 0 && !hasLogs {
		fmt.Fprintln(r.stderr, "raftdiag: to trace a hand-written Raft without editing it, add --trace: raftdiag run --trace -- go test")
	}
}

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/leftover"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace/follow"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/report"
)

// A stressTracer adds the hooks of run --trace to each build of a stress run, whether --build or a node's command makes it. The
// nodes then record as they do on their own, each to the folder that the runner gives it.
type stressTracer struct {
	golang  goshim.Session
	rust    *rusttrace.Session
	scratch string
	dir     string // in which the builds run
	began   time.Time
	stderr  io.Writer
}

// startTracer sets o.TraceEnv. If it succeeds, the caller must close the tracer.
func startTracer(ctx context.Context, o *stress.Options, stderr io.Writer) (t *stressTracer, err error) {
	t = &stressTracer{dir: o.Procfile.Dir, began: time.Now(), stderr: stderr}
	t.golang.Tracers, t.golang.Print = []goshim.Tracer{&libtrace.Tracer{}, &follow.Tracer{}}, t.print

	self, err := os.Executable()
	if err == nil {
		t.rust, err = rusttrace.Prepare(self, []string{"sh"})
	}
	if err != nil {
		return nil, exit.Usagef("--trace: %w", err)
	}

	o.TraceEnv = t.rust.RecordingEnv()
	added, err := t.startGo(ctx, o)
	if err != nil {
		return nil, exit.Usagef("--trace: %w", errors.Join(err, t.rust.Close(), abort.RemoveAll(t.scratch)))
	}

	// A program that finds the folder of a test does not record.
	o.TraceEnv = slices.Concat(o.TraceEnv, added, []string{goshim.DirVariable + "="})
	return t, nil
}

// startGo returns the additions to the environment.
func (t *stressTracer) startGo(ctx context.Context, o *stress.Options) ([]string, error) {
	dir, err := filepath.Abs(o.Procfile.Dir)
	if err != nil {
		return nil, err
	}
	if t.scratch, err = abort.MkdirTemp("raftdiag-trace-"); err != nil {
		return nil, err
	}
	if t.golang.Artifacts, err = filepath.Abs(t.scratch); err != nil {
		return nil, err
	}

	// For any command but go, the session would first prepare the tests of all packages.
	_, added, err := t.golang.Start(ctx, dir, []string{"go", "build"}, slices.Concat(os.Environ(), o.Env, o.TraceEnv))
	return added, err
}

func (t *stressTracer) print(lines []string) {
	for i, line := range lines {
		if i == 0 || !strings.HasPrefix(line, " ") {
			line = "raftdiag: " + line
		}
		fmt.Fprintln(t.stderr, report.Safe(line))
	}
}

// close names the traced programs that stay, so that nobody deploys one unawares. It returns the folder to which the locations in the
// traces are relative, or the empty string.
func (t *stressTracer) close() (root string) {
	t.golang.Stop()
	if root = t.golang.Root; root == "" {
		root = t.rust.Root()
	}

	t.print(t.rust.BuildWarnings())
	programs := append(t.golang.Recorders(), t.rust.TakePrograms()...)
	removed, err := t.golang.Close()
	t.print(leftover.Outdate(append(programs, leftover.Find(t.dir, t.began)...)))
	for _, path := range removed {
		t.print([]string{"removed " + path + ", which was built with tracing"})
	}
	if err := errors.Join(err, t.rust.Close(), abort.RemoveAll(t.scratch)); err != nil {
		t.print([]string{"warning: remove the tracer's files: " + err.Error()})
	}
	return root
}

// Raftdiag-scale diagnoses a Raft cluster from logs that are too large for one machine,
// on a runner of Apache Beam.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/gcs"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/s3"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/options/jobopts"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/runners/dataflow"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/runners/flink"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/runners/spark"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/scale"
)

// The exit codes are those of raftdiag analyze.
const (
	exitUsage  = 64
	exitFailed = 70
)

var verdictCodes = map[model.RunVerdict]int{
	model.Healthy: 0, model.Degraded: 0, model.Fault: 1, model.Undecided: 2, model.Unsafe: 3, "": 65,
}

func main() {
	job, verbose, err := parseFlags(os.Args[1:])
	if errors.Is(err, flag.ErrHelp) {
		return
	}

	code := exitUsage
	if err == nil {
		beam.Init() // on a worker, it does not return
		if local() && !verbose {
			slog.SetDefault(slog.New(slog.DiscardHandler))
		}
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		code, err = run(ctx, job, os.Stdout, os.Stderr)
		stop()
	}

	if err != nil {
		// Beam puts the plan of the failed stage above a task's error.
		lines := strings.Split(strings.TrimSpace(err.Error()), "\n")
		if code == exitFailed && !verbose {
			lines = lines[len(lines)-1:]
		}
		for _, line := range lines {
			fmt.Fprintf(os.Stderr, "raftdiag-scale: %s\n", report.Safe(line))
		}
	}
	os.Exit(code)
}

// local reports whether the job runs in this process.
func local() bool {
	return *runners.Runner == "prism" && *jobopts.Endpoint == ""
}

// run runs the job, prints the first screen of its report and returns the exit code.
func run(ctx context.Context, job scale.Job, stdout, stderr io.Writer) (int, error) {
	kept := job.Output != ""
	if !kept && !local() {
		return exitUsage, errors.New("--output is missing (hint: a directory or bucket that the workers can write)")
	}

	if local() {
		dir, err := os.MkdirTemp("", "raftdiag-scale-")
		if err != nil {
			return exitFailed, err
		}
		defer os.RemoveAll(dir)
		if err := os.Setenv("TMPDIR", dir); err != nil { // interrupted tasks leave nothing
			return exitFailed, err
		}
		if !kept {
			job.Output = dir
		}
	}

	p, root := beam.NewPipelineWithRoot()
	if err := job.Build(ctx, root); err != nil {
		return exitUsage, err
	}

	if local() {
		port, err := scale.StartLocal(ctx)
		if err != nil {
			return exitFailed, err
		}
		if port != 0 {
			fmt.Fprintf(stderr,
				"raftdiag-scale: warning: until the job ends, Beam's local runner accepts jobs from anyone who can reach port %d\n", port)
		}
	}

	if _, err := beam.Run(ctx, *runners.Runner, p); err != nil {
		if ctx.Err() != nil {
			err = errors.New("interrupted")
		}
		return exitFailed, err
	}

	summary, summaryErr := job.Result(ctx, scale.SummaryFile)
	verdict, verdictErr := job.Result(ctx, scale.VerdictFile)
	if err := errors.Join(summaryErr, verdictErr); err != nil {
		return exitFailed, fmt.Errorf("read the report: %w", err)
	}

	code, ok := verdictCodes[model.RunVerdict(strings.TrimSpace(string(verdict)))]
	if !ok {
		return exitFailed, fmt.Errorf("read the report: unknown verdict %q", verdict)
	}

	files := fmt.Sprintf("%s (the text of --full), %s and %s", scale.FullFile, scale.ReportFile, scale.PageFile)
	more := "--output DIR keeps " + files
	if kept {
		more = files + " in " + job.Output
	}

	fmt.Fprintf(stdout, "%sfiles      %s\n", summary, more)
	return code, nil
}

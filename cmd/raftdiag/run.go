package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/gotest"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

const (
	spooled    = 1 << 30 // bytes of output that are kept on disk, at most
	mostProofs = 20      // test runs whose evidence is written
)

const cutNote = "the output exceeded the size limit, so its beginning was not analyzed"

func newRun() *cobra.Command {
	var (
		q       question
		logs    []string
		specs   []string
		formats []string
		proof   string
		color   string
		full    bool
	)
	cmd := &cobra.Command{
		Use:   "run [flags] -- COMMAND [ARG...]",
		Short: "Run a command such as go test, and diagnose it if it fails",
		Long: `run runs a command and passes its input, output, signals and exit code through
unchanged. If the command fails, run diagnoses the Raft logs in its output and
prints the first screen of the report to standard error.

The output of go test is split so that each test run is analyzed separately. Without
-v or -json, go test does not show which test printed a line; run then uses the lines
since the last failure, starting where a new cluster last started.

If the nodes log to files, pass them with --logs, and the command's output is
ignored. Go tests can record each node's log with the package raftdiagtest.

Only the last 1 GiB of output is diagnosed. The output goes through a pipe, so the
command may turn off colour.`,
		Example: `  raftdiag run -- go test ./...
  raftdiag run --logs 'out/node*.log' -- make e2e
  raftdiag run -o markdown=incident.md --evidence-out out -- go test -json ./...`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return usagef("run: missing command (hint: raftdiag run -- go test ./...)")
			}
			var outs []output
			if len(specs) > 0 {
				var err error
				if outs, err = parseOutputs(specs, formatNames()); err != nil {
					return err
				}
				if slices.ContainsFunc(outs, func(o output) bool { return o.path == "" }) {
					return usagef("run -o: standard output is reserved for the command (hint: -o %s=FILE)", outs[0].format)
				}
			}
			var err error
			if q.formats, err = formatFiles(formats); err != nil {
				return err
			}
			if proof != "" {
				if err := evidenceDir(proof); err != nil {
					return err
				}
			}
			q.formatFiles = formats
			c := &child{args: args, stdin: cmd.InOrStdin(), stdout: cmd.OutOrStdout(), stderr: cmd.ErrOrStderr()}
			if len(logs) == 0 {
				if c.copy, err = newTail("", spooled); err != nil {
					return fmt.Errorf("run: keep a copy of the output: %w", err)
				}
				defer c.copy.close()
			}
			code, err := c.run()
			if err != nil {
				if code == 0 {
					code = exitInternal
				}
				return coded{code, fmt.Errorf("run: %w", err)}
			}
			if code == 0 || code == exitSignal+int(syscall.SIGPIPE) { // nobody reads on: no failure
				return exit(code)
			}
			// The signal that ended the command must not end the diagnosis.
			ctx, stop := interruptible()
			defer stop()
			d := runDiagnosis{q: q, proof: proof, stderr: cmd.ErrOrStderr()}
			if len(logs) > 0 {
				err = d.files(ctx, logs)
			} else {
				err = d.output(ctx, commandOutput{"output", c.copy.reader()})
				if d.report != nil && c.copy.cut {
					d.report.Notes = slices.Insert(d.report.Notes, 0, cutNote)
				}
			}
			if err == nil {
				err = d.write(outs, full, color)
			}
			if err != nil {
				fmt.Fprintf(d.stderr, "raftdiag: warning: could not diagnose the failure: %s\n", report.Safe(err.Error()))
			}
			return exit(code)
		},
	}
	cmd.Flags().SetInterspersed(false)
	outputFlag(cmd, &specs, formatNames())
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.Lookup("output").Usage = "write the report of a failure, as `FORMAT=PATH`: " + strings.Join(formatNames(), ", ") + "; repeatable"
	flags.StringArrayVar(&logs, "logs", nil,
		"read the logs from `INPUT` (file, directory or glob) instead of the command's output; repeatable")
	flags.StringVar(&proof, "evidence-out", "", "write the fewest log lines that reproduce the verdict to `DIR`")
	flags.BoolVar(&full, "full", false, "print every finding, not just the first screen")
	colorFlags(cmd, &color)
	return cmd
}

// output diagnoses what the command printed.
func (d *runDiagnosis) output(ctx context.Context, o commandOutput) error {
	if isOfTests, err := d.tests(ctx, []commandOutput{o}); isOfTests || err != nil {
		return err
	}
	d.q.held = []parser.Held{(&excerpt{commandOutput: o}).held()}
	return d.files(ctx, nil)
}

// files diagnoses logs that the command wrote.
func (d *runDiagnosis) files(ctx context.Context, logs []string) error {
	d.q.inputs = logs
	r, err := d.diagnose(ctx, d.q, d.proof)
	if err == nil && r.Verdict != nil {
		d.report = r
	}
	return err
}

// write writes the first screen and the reports that were asked for.
func (d *runDiagnosis) write(outs []output, full bool, color string) error {
	r := d.report
	switch {
	case r == nil && d.reported > 0:
		fmt.Fprintf(d.stderr, "\nraftdiag: the diagnosis is in the output above, after %q\n", gotest.Reported)
	case r == nil:
		fmt.Fprint(d.stderr,
			"\nraftdiag: the command failed, but no Raft log lines were recognised (hint: pass --logs FILES if the nodes log to files)\n")
	default:
		fmt.Fprint(d.stderr, "\nraftdiag: the command failed; diagnosis of its Raft logs:\n")
		write := report.Brief
		if full {
			write = report.Text
		}
		o := look(d.stderr, color)
		o.Command = "raftdiag run"
		if err := write(d.stderr, r, o); err != nil {
			return err
		}
		fmt.Fprint(d.stderr, d.kept)
	}
	if r == nil {
		r = &raftdiag.Report{Schema: raftdiag.ReportSchema, Summary: "no Raft events found in the input"}
		report.Headlines(r)
	}
	return writeAll(outs, io.Discard, look(d.stderr, color), func(format string, w io.Writer, o report.Options) error {
		return writeReport(format, w, r, o)
	})
}

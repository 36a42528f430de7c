package main

import (
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

// runFailNames are the values of run's --fail-on.
var runFailNames = []string{"never", string(model.Unsafe)}

func newRun() *cobra.Command {
	var (
		q           analysis.Query
		s           testrun.Settings
		evidenceOut string
		color       string
		specs       []string
		formats     []string
		failOn      string
		redacts     bool
	)

	cmd := &cobra.Command{
		Use:   "run [flags] -- COMMAND [ARG...]",
		Short: "Run a command such as go test or pytest, and diagnose it if it fails",
		Long: `run runs a command and passes its input, output, signals and exit code through.
If the command fails, run diagnoses the Raft logs in its output and prints the
first screen of the report to standard error.

Each test of go test, cargo test, pytest, Maven or Gradle is analyzed separately,
from its output or the logs that rafttrace recorded. For another
runner, pass the JUnit XML that it writes with --logs. Failed runs are grouped by
diagnosis, or by the broken rule and its line of code, with one screen per kind.
Their logs are kept in $RAFTDIAG_ARTIFACTS or the temporary directory, unmasked and
readable only by you. After a timeout of go test, run lists the calls that were
blocked.

In Go 1.19 or later, --trace compiles traced copies of etcd's raft, hashicorp/raft,
or a hand-written Raft on gRPC, net/rpc, other RPCs or the MIT 6.5840 (6.824) labs.
The report then names the line that broke a rule. The command may be go test, go run,
make or any script that calls go, wherever its output goes. Your files are not changed.

In Rust, --trace compiles a copy of raft-rs or openraft with hooks, under cargo
test, cargo run, nextest or a script. For raft-rs the report names the call that
broke the Ready contract; for openraft it reads the debug log.

With etcd's raft, hashicorp/raft or raft-rs, a traced go build or cargo build leaves
a server that runs on any host, and records to the folder in $RAFTDIAG_RECORD (see
docs/RECORDER.md). Each traced process keeps up to $RAFTDIAG_TRACE_MIB (256) MiB.

If the command succeeds, --trace prints one line with the state of the nodes that
ran outside of tests, as under go run or in a script. If writes were stuck at the
end, it prints the first screen and keeps the trace. The exit code stays 0.

run also prints a broken invariant of a test that passed, if it sees that test's
output or trace. With --fail-on unsafe, it exits with 3 if the command succeeds
although a run violated Raft safety.

With --trace, --fail-on unsafe or a -count above 1, run adds -json to a go test
command that has neither -v nor -json, and prints only the output of failed runs.

If the nodes log to files, pass them with --logs, and the command's output is
ignored. Up to 1 GiB of output is diagnosed per test run. The output goes
through a pipe, so the command may turn off colour.`,
		Example: `  raftdiag run -- go test ./...
  raftdiag run --logs 'target/surefire-reports/TEST-*.xml' -- mvn test
  raftdiag run --trace -- go test -race -run 3B
  raftdiag run --trace -- cargo test
  raftdiag run --fail-on unsafe -- go test -count=500 -timeout=2h ./...
  raftdiag run --logs 'out/node*.log' -- make e2e
  raftdiag run -o markdown=incident.md --evidence-out out -- go test -json ./...`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exit.Usagef("run: missing command (hint: raftdiag run -- go test ./...)")
			}
			if !slices.Contains(runFailNames, failOn) {
				return exit.Usagef("run --fail-on %s: unsupported verdict (hint: %s)", failOn, strings.Join(runFailNames, ", "))
			}

			var outs []output
			var err error
			if len(specs) > 0 {
				if outs, err = parseOutputs(specs, formatNames()); err != nil {
					return err
				}
				if slices.ContainsFunc(outs, func(o output) bool { return o.path == "" }) {
					return exit.Usagef("run -o: standard output is reserved for the command (hint: -o %s=FILE)", outs[0].format)
				}
			}

			// The command reads standard input.
			inputs := overwrite.Inputs{Logs: append([]string{"-"}, s.Logs...), Stdin: cmd.InOrStdin(), Files: formats}
			if err := refuseOverwritingInputs(outs, inputs); err != nil {
				return err
			}

			if q.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			if q.Redactor, err = newRedactor(redacts, false, ""); err != nil {
				return err
			}

			if evidenceOut != "" {
				if err := checkEvidenceDir(evidenceOut); err != nil {
					return err
				}
			}

			q.FormatFiles = formats
			q.StuckWrites, q.KeepsRuns = stuckWritesFor(outs), hasFormat(outs, "html")
			s.FailsIfUnsafe = failOn == string(model.Unsafe)
			s.ScreenOptions = renderOptions(cmd.ErrOrStderr(), color)
			s.WriteReports = func(r *model.Report, drawn *picture.Model, o report.Options) error {
				inputs.Found = sourcesOf(r).Found
				if err := refuseOverwritingInputs(outs, inputs); err != nil { // the command has written its logs by now
					return err
				}
				if q.Redactor == nil {
					o.Origin = shell.Join(args)
				}
				o.Version = versionString()
				return writeAll(outs, io.Discard, o, func(format string, w io.Writer, o report.Options) error {
					if format == "html" && drawn != nil {
						return picture.Write(w, drawn)
					}
					return writeReport(format, w, r, o)
				})
			}

			c := &testrun.Command{Args: args, Stdin: cmd.InOrStdin(), Stdout: cmd.OutOrStdout(), Stderr: cmd.ErrOrStderr()}
			return testrun.Run(c, q, evidenceOut, s)
		},
	}

	cmd.Flags().SetInterspersed(false)
	outputFlag(cmd, &specs, formatNames())
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.Lookup("output").Usage = "write the report of a failure, as `FORMAT=PATH`: " + strings.Join(formatNames(), ", ") + "; repeatable"
	flags.StringArrayVar(&s.Logs, "logs", nil,
		"read the logs from `INPUT` (file, directory, glob or JUnit XML) instead of the command's output; repeatable")
	flags.StringVar(&evidenceOut, "evidence-out", "", "write the fewest log lines that reproduce the verdict to `DIR`")
	flags.StringVar(&failOn, "fail-on", "never",
		"fail a successful command whose logs have this `VERDICT`: "+strings.Join(runFailNames, ", "))
	complete(cmd, "fail-on", runFailNames)
	allowFlag(cmd, &q.Allowed)
	flags.BoolVar(&s.IsTraced, "trace", false, "trace a Go or Rust program's Raft, without edits")
	flags.BoolVar(&redacts, "redact", false,
		"redact the diagnosis, reports and evidence as analyze does, but not the command's output or kept logs")
	payloadsFlag(cmd, &q.ShowsPayloads)
	flags.BoolVar(&s.Full, "full", false, "print every finding, not just the first screen")
	colorFlags(cmd, &color)
	return cmd
}

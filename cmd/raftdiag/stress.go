package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/overwrite"
	"github.com/raftdiag/raftdiag/internal/process/exit"
	"github.com/raftdiag/raftdiag/internal/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/stress"
	"github.com/raftdiag/raftdiag/internal/stress/journal"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/internal/text/shell"
)

// stressFlags are the flags of the stress command.
type stressFlags struct {
	stress.Options
	steps, outputs, formatFiles []string
	color                       string
	isFull, isQuiet             bool
}

func newStress() *cobra.Command {
	var steps strings.Builder
	for _, s := range stress.AllSteps() {
		fmt.Fprintf(&steps, "  %-17s %s\n", s.Name, s.Does)
	}

	var f stressFlags
	cmd := &cobra.Command{
		Use:   "stress PROCFILE --write COMMAND",
		Short: "Put your cluster through kills, restarts and pauses, and diagnose the first failure",
		Long: fmt.Sprintf(`stress starts the nodes of a Procfile, which has a line NAME: COMMAND for each, and
runs these steps while clients write test data. It stages no partitions or disk faults.

%s
Each command gets $I, the position of a node from 1. A node gets $DATA, a new folder
that survives its restarts. Each write gets a new $N, and needs its own key. A
client's command must exit with 0 only if the write succeeded, or the read found it.

A step fails if writes do not resume, a node exits or does not catch up, a write
succeeds without a majority, an acknowledged write cannot be read back, or the logs
show a broken invariant. To name the bug, stress needs the statements of "raftdiag
explain logging". The logs, of at most %d MiB each, are kept for analyze and timeline.

The exit code is 0 if all steps pass, 3 for lost data or UNSAFE, and 1 for another
failed step.`, &steps, stress.MaxLogMiB),
		Example: `  raftdiag stress Procfile --write 'curl -fs localhost:800$I/k$N -d v$N' \
    --read 'curl -fs localhost:800$I/k$N | grep -qx v$N'
  raftdiag stress Procfile --write ./put.sh --steps leader-restart:5`,
		Args: oneArg,
		RunE: f.run,
	}

	outputFlag(cmd, &f.outputs, analyzeFormats())
	formatFileFlag(cmd, &f.formatFiles)
	flags := cmd.Flags()
	flags.StringVar(&f.Write, "write", "", "shell `COMMAND` that writes $N through node $I")
	flags.StringVar(&f.Read, "read", "", "shell `COMMAND` that succeeds if node $I has the write $N")
	flags.StringVar(&f.Setup, "setup", "", "shell `COMMAND` to run once after the first start, as for joins")
	flags.StringSliceVar(&f.steps, "steps", nil, "run only these `STEPS`, separated by commas; NAME:5 repeats one")
	flags.DurationVar(&f.Timeout, "timeout", 30*time.Second, "longest `DURATION` of each wait")
	flags.StringVar(&f.Dir, "out", "", "keep the logs and the journal in `DIR` (default a new one in the temporary directory)")
	flags.BoolVar(&f.isFull, "full", false, "print every finding, not just the first screen")
	flags.BoolVarP(&f.isQuiet, "quiet", "q", false, "suppress progress and warnings")
	colorFlags(cmd, &f.color)
	return cmd
}

func (f *stressFlags) run(cmd *cobra.Command, args []string) error {
	if err := f.load(args); err != nil {
		return err
	}

	outs, err := parseAnalyzeOutputs(f.outputs, f.isFull)
	if err != nil {
		return err
	}
	if err := refuseOverwritingInputs(outs, overwrite.Inputs{Files: slices.Concat(args, f.formatFiles)}); err != nil {
		return err
	}
	if err := f.makeDir(); err != nil {
		return err
	}

	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	f.Arguments, f.Progress = f.listArguments(cmd, args[0]), stderr
	if f.isQuiet {
		f.Progress = io.Discard
	}

	fmt.Fprintf(f.Progress, "Logs: %s\n", shell.Files(f.Dir))
	err = stress.Run(ctx, f.Options)
	interrupt.ExitIfInterrupted(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintln(f.Progress)

	if err := refuseOverwritingInputs(outs, overwrite.Inputs{Files: []string{filepath.Join(f.Dir, journal.FileName)}}); err != nil {
		return err
	}
	q := analysis.Query{Inputs: []string{f.Dir}, Formats: f.Formats, FormatFiles: f.formatFiles, Module: gotest.FindModule(".")}
	return runAnalyze(ctx, q, window{}, outs, "", failLevel(raftdiag.Fault), cmd.OutOrStdout(), stderr, f.isQuiet, f.color, analyzeExtras{})
}

// load checks the flags, and reads the files that they name.
func (f *stressFlags) load(args []string) (err error) {
	switch {
	case !stress.IsSupported:
		return exit.Usagef("stress needs process groups and SIGSTOP, which %s lacks (hint: run it on Linux, macOS or WSL)", runtime.GOOS)
	case len(args) == 0 || strings.TrimSpace(f.Write) == "":
		return exit.Usagef("stress needs a Procfile and --write (hint: raftdiag stress --help)")
	case f.Timeout <= 0:
		return exit.Usagef("--timeout must be positive")
	}

	if f.Steps, err = stress.ParseSteps(f.steps); err != nil {
		return exit.Usagef("--steps: %w", err)
	}
	if f.Procfile, err = stress.ReadProcfile(args[0]); err != nil {
		return exit.Usagef("%w", err)
	}
	f.Formats, err = formatFiles(f.formatFiles)
	return err
}

func (f *stressFlags) makeDir() (err error) {
	if f.Dir == "" {
		f.Dir, err = os.MkdirTemp("", "raftdiag-stress-")
		return err
	}

	if list, _ := os.ReadDir(f.Dir); len(list) > 0 {
		return exit.Usagef("--out %s: the directory is not empty (hint: choose a new directory)", f.Dir)
	}
	if err := os.MkdirAll(f.Dir, 0o777); err != nil {
		return exit.Usagef("--out: %w", err)
	}
	return nil
}

// listArguments returns the arguments that say how to run the cluster and to read its logs.
func (f *stressFlags) listArguments(cmd *cobra.Command, procfile string) []string {
	words := []string{procfile}
	for _, name := range []string{"write", "read", "setup", "timeout"} {
		if flag := cmd.Flags().Lookup(name); flag.Changed {
			words = append(words, "--"+name, flag.Value.String())
		}
	}
	for _, file := range f.formatFiles {
		words = append(words, "--format-file", file)
	}
	return words
}

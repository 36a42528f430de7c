package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/stress"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/report"
)

// stressFlags are the flags of the stress command.
type stressFlags struct {
	stressCluster
	steps, skipped   []string
	outputs          []string
	out, from, color string

	seed       uint64
	shrinkTime time.Duration

	isFull, isQuiet, isConfirmed, shrinks, showsPayloads bool
}

func listSteps(steps ...stress.Step) string {
	var text strings.Builder
	for _, s := range steps {
		fmt.Fprintf(&text, "  %-17s %s\n", s.Name, s.Does)
	}
	return text.String()
}

func newStress() *cobra.Command {
	var f stressFlags
	cmd := &cobra.Command{
		Use:   "stress PROCFILE --put COMMAND --get COMMAND",
		Short: "Put your cluster through kills, pauses and partitions, and diagnose the first failure",
		Long: fmt.Sprintf(`stress starts the nodes of a Procfile, which has a line NAME: COMMAND for each, and
runs these steps while clients write test data.

%s
These run only if --steps names them:

%s
On Linux with user namespaces, or as root, nodes and clients reach only each other.
Download in --build, or pass --host-network, which is required elsewhere. stress then
refuses to start if a port of the commands is in use, or a server responds to --get.
Without namespaces, a default or random run also skips partitions, and says so. So it
does for power-loss, which also needs /dev/fuse.

Each command gets $I, the position of a node from 1. A node gets $DATA, a new folder
that survives its restarts. Its command must mention that, so that no test key
reaches existing data. Clients get a new key $K and value $V for each write. They
are one of these, of which the first two make hundreds of writes a second:

  requests  --put and --get are METHOD http://URL BODY. Only a 2xx succeeds.
  --client  keeps running. It reads "put KEY VALUE" or "get KEY" on each line,
            and answers "ok", "ok VALUE", "none" or "error TEXT".
  commands  --put exits with 0 only on success, and --get prints the value.

For other services, --write and --read get a new number $N, and exit with 0 on success.
If a refusal has a 2xx or exit code 0 too, say with --ok what a success has.

A step fails if writes stop, a node exits, hangs or does not catch up, a write
succeeds without a majority, an acknowledged write cannot be read back, a read is
stale under --linearizable, or the logs show a broken invariant. To name the bug,
stress needs the statements of "raftdiag explain logging", or --trace. The logs, of
at most %d MiB each, are kept for analyze and timeline.

The exit code is 0 if all steps pass, 3 for lost data or UNSAFE, 2 for an
unproven loss, 1 for another failed step, and 64 for an unusable command or a full disk.`,
			listSteps(append(stress.AllSteps(), stress.EachLeader)...), listSteps(append(stress.ExtraSteps(), stress.Random)...),
			stress.MaxLogMiB),
		Example: `  raftdiag stress Procfile --put 'POST http://localhost:800$I/$K $V' \
    --get 'GET http://localhost:800$I/$K' --linearizable
  raftdiag stress Procfile --client './kvclient localhost:900$I' --skip long-lag
  raftdiag stress Procfile --write ./put.sh --steps leader-restart:5
  raftdiag stress --from logs --steps random:20 --shrink`,
		Args: oneArg,
		RunE: f.run,
	}

	flags := cmd.Flags()
	f.stressCluster.define(flags)
	completeAllow(cmd)
	outputFlag(cmd, &f.outputs, analyzeFormats())
	flags.StringSliceVar(&f.steps, "steps", nil, "run only these `STEPS`, separated by commas; NAME:5 repeats one")
	flags.StringSliceVar(&f.skipped, "skip", nil, "leave out a `STEP`, also from those of random:N (repeatable)")
	flags.Uint64Var(&f.seed, "seed", 0, "the `NUMBER` that draws the steps of random:N (default a new one)")
	flags.BoolVar(&f.shrinks, "shrink", false, "after a failure, look for the fewest steps that fail in the same way")
	flags.DurationVar(&f.shrinkTime, "shrink-time", 10*time.Minute, "longest `DURATION` of --shrink")
	flags.StringVar(&f.from, "from", "", "repeat the run whose journal is in `DIR`; other flags override it")
	flags.BoolVar(&f.isConfirmed, "yes", false, "with --from: run the commands of another user or machine without asking")
	flags.StringVar(&f.out, "out", "", "keep the logs and the journal in `DIR` (default a new one in the temporary directory)")
	flags.BoolVar(&f.isFull, "full", false, "print every finding, not just the first screen")
	flags.BoolVarP(&f.isQuiet, "quiet", "q", false, "suppress progress and warnings")
	payloadsFlag(cmd, &f.showsPayloads)
	colorFlags(cmd, &f.color)
	return cmd
}

func (f *stressFlags) run(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		f.procfile = args[0]
	}

	o, notes, err := f.load(cmd)
	if err != nil {
		return err
	}
	outs, err := f.prepareOutputs(o)
	if err != nil {
		return err
	}

	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	o.Dir, o.Progress, o.Errors = f.out, stderr, stderr
	if f.isQuiet {
		o.Progress = io.Discard
	}
	for _, note := range append(notes, "Logs: "+shell.Files(o.Dir)) {
		fmt.Fprintln(o.Progress, report.Safe(note))
	}

	module, err := f.runSteps(ctx, o)
	if err != nil {
		return f.concludeUnfinished(cmd, o, outs, module, err)
	}
	return f.writeReport(cmd, o, outs, module)
}

// writeReport analyzes the folder of the run. Only a second interrupt ends that, since the first would lose what the run has found.
func (f *stressFlags) writeReport(cmd *cobra.Command, o *stress.Options, outs []output, module gotest.Module) error {
	fmt.Fprintln(o.Progress)
	if err := refuseOverwritingInputs(outs, overwrite.Inputs{Files: []string{filepath.Join(o.Dir, journal.FileName)}}); err != nil {
		return err
	}

	ctx, stderr := context.WithoutCancel(cmd.Context()), cmd.ErrOrStderr()
	q := analysis.Query{Inputs: []string{o.Dir}, Formats: o.Formats, FormatFiles: f.resolveAll(f.formatFiles), Module: module,
		Allowed: o.Allowed}
	return runAnalyze(ctx, q, window{}, outs, "", failAfterSteps, cmd.OutOrStdout(), stderr, f.isQuiet, f.color,
		analyzeExtras{showsPayloads: f.showsPayloads})
}

// concludeUnfinished reports what a run has found before it ended with cause. Without a finding, it ends by the interrupt or with cause.
func (f *stressFlags) concludeUnfinished(cmd *cobra.Command, o *stress.Options, outs []output, module gotest.Module, cause error) error {
	ctx := cmd.Context()
	j, unreadable := journal.Read(filepath.Join(o.Dir, journal.FileName))

	// After an interrupt, the logs may have a breach that no step has audited yet.
	isInterrupted := ctx.Err() != nil
	if unreadable == nil && (isInterrupted || j.Run.Outcome.IsFailure()) {
		if !isInterrupted {
			fmt.Fprintln(o.Errors, "raftdiag: warning: the run did not finish:", report.Safe(cause.Error()))
		}

		err := f.writeReport(cmd, o, outs, module)
		if e, ok := errors.AsType[exit.Error](err); ok && (e.Code == exit.Fault || e.Code == exit.Unsafe) {
			return err
		}
	}

	interrupt.ExitIfInterrupted(ctx)
	return cause
}

// runSteps runs the cluster, and returns the module whose source the report may quote.
func (f *stressFlags) runSteps(ctx context.Context, o *stress.Options) (gotest.Module, error) {
	module := gotest.FindModule(".")
	if !f.isTraced {
		return module, stress.Run(ctx, *o)
	}

	tracer, err := startTracer(ctx, o, o.Errors)
	if err != nil {
		return module, err
	}
	err = stress.Run(ctx, *o)

	if root := tracer.close(); root != "" {
		module = gotest.FindModule(root)
		module.Root = root
	}
	return module, err
}

// load returns the options of the run, and what the user should know about its environment.
func (f *stressFlags) load(cmd *cobra.Command) (o *stress.Options, notes []string, err error) {
	var earlier *earlierRun
	if f.from != "" {
		if earlier, err = f.adopt(cmd.Flags()); err != nil {
			return nil, nil, err
		}
	} else if f.isConfirmed {
		return nil, nil, exit.Usagef("--yes needs --from")
	}

	if o, err = f.listOptions(cmd.Flags()); err != nil {
		return nil, nil, err
	}
	if notes, err = f.planSteps(cmd.Flags(), o); err != nil {
		return nil, nil, err
	}

	if err := f.guardData(cmd.Flags(), o, earlier); err != nil {
		return nil, nil, err
	}

	more, err := o.LoadEnvironment(f.resolve(f.envFile))
	if err != nil {
		return nil, nil, exit.Usagef("%w", err)
	}
	notes = append(notes, more...)

	folder, _ := os.Getwd() // without it, a repeat uses its own
	o.Origin.Folder, o.Origin.Owner = cmp.Or(f.folder, folder), identifyOwner()
	o.Origin.Arguments = f.listArguments(cmd.Flags())

	if earlier != nil {
		err = earlier.approve(cmd, o, f.isConfirmed)
	}
	return o, notes, err
}

// guardData refuses nodes that may open their usual data. earlier is the run that --from repeats, or nil.
func (f *stressFlags) guardData(flags *pflag.FlagSet, o *stress.Options, earlier *earlierRun) error {
	if f.hasNoData {
		return nil
	}

	err := o.CheckData()
	o.Origin.GuardsData = err == nil

	// Those nodes have had a run's writes already. The flag goes into the new journal, and so into its Repeat line.
	if err != nil && earlier != nil && earlier.hasSameProcfile && !earlier.GuardsData {
		return flags.Set("no-data", "true")
	}
	return err
}

// planSteps sets the steps of o and the time for shrinking them, and returns a note with the seed if that was used.
func (f *stressFlags) planSteps(flags *pflag.FlagSet, o *stress.Options) (notes []string, err error) {
	if o.Steps, err = stress.ParseSteps(f.steps, o.Read != ""); err != nil {
		return nil, exit.Usagef("--steps: %w", err)
	}

	o.Skipped = slices.Compact(slices.Sorted(slices.Values(f.skipped)))
	if o.Steps, err = stress.SkipSteps(o.Steps, o.Skipped); err != nil {
		return nil, exit.Usagef("--skip: %w", err)
	}

	if !flags.Changed("seed") {
		const seeds = 1_000_000 // few enough to type
		f.seed = rand.Uint64N(seeds)
	}
	if stress.DrawSteps(o.Steps, f.seed, o.Skipped...) {
		notes = append(notes, fmt.Sprint("Seed: ", f.seed))
	} else if flags.Changed("seed") {
		return nil, exit.Usagef("--seed needs random steps (hint: add --steps random:20)")
	}

	switch {
	case f.shrinkTime <= 0:
		return nil, exit.Usagef("--shrink-time must be positive")
	case f.shrinks:
		o.ShrinkTime = f.shrinkTime
	case flags.Changed("shrink-time"):
		return nil, exit.Usagef("--shrink-time needs --shrink")
	}
	return notes, nil
}

// prepareOutputs makes the folder of the run, and checks the outputs, which may be in it.
func (f *stressFlags) prepareOutputs(o *stress.Options) (outs []output, err error) {
	_, missing := os.Lstat(f.out)
	if err := f.makeDir(); err != nil {
		return nil, err
	}

	inputs := slices.Concat(f.resolveAll([]string{f.procfile, f.envFile}), f.resolveAll(f.formatFiles), o.ListFiles())
	if outs, err = parseAnalyzeOutputs(f.outputs, f.isFull); err == nil {
		err = refuseOverwritingInputs(outs, overwrite.Inputs{Files: append(inputs, f.earlierJournal()), Logs: []string{f.from}})
	}
	if err != nil && missing != nil {
		_ = os.Remove(f.out) // we have made it, and it is empty
	}
	return outs, err
}

func (f *stressFlags) makeDir() (err error) {
	if f.out == "" {
		if f.out, err = os.MkdirTemp("", "raftdiag-stress-"); err != nil {
			return exit.Usagef("%w (hint: pass --out, or set TMPDIR)", err)
		}
		return nil
	}

	if list, _ := os.ReadDir(f.out); len(list) > 0 {
		return exit.Usagef("--out %s: the directory is not empty (hint: choose a new directory)", f.out)
	}
	if err := os.MkdirAll(f.out, 0o777); err != nil {
		return exit.Usagef("--out: %w", err)
	}
	return nil
}

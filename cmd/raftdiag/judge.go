package main

import (
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/command/steps"
)

func newJudge() *cobra.Command {
	var (
		o       steps.JudgeOptions
		part    int
		out     string
		formats []string
	)

	cmd := &cobra.Command{
		Use:   "judge DIR... --part K -o PARTIAL",
		Short: "Step 2: analyze the Raft groups in one part of a scan",
		Long: `judge reads one part's events from all scan directories, analyzes its Raft groups,
and writes a partial report for merge. Parts are numbered from 0. Run judge for
every part, in any order and on any machine, after the last scan has finished.

judge quotes log lines, which it reads from the paths that scan used. If it cannot
reach those paths, run scan with --keep-lines. The partial report has those lines
unmasked, so only you can read it.`,
		Example: `  raftdiag judge scan --part 0 -o part-0
  seq 0 15 | parallel raftdiag judge scan --part {} -o part-{}`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) == 0:
				return exit.Usagef("judge: missing scan directory (hint: raftdiag judge DIR --part K -o PARTIAL, where DIR is the output of scan)")
			case !cmd.Flags().Changed("part"):
				return exit.Usagef("judge: missing --part (hint: start with --part 0, then run the other parts)")
			case out == "":
				return exit.Usagef("judge: missing output file (hint: -o part-%d)", part)
			case part < 0:
				return exit.Usagef("--part %d: parts are numbered from 0", part)
			case o.Patience < 0 || o.Workers < 0:
				return exit.Usagef("--patience and --jobs must be at least 1 (hint: omit them to use the defaults)")
			}

			scans, paths, err := scanDirs(args)
			if err != nil {
				return err
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			o.Scans = paths
			defer interrupt.KillOnInterrupt(cmd.Context())()

			write := func(w io.Writer) error { return steps.Judge(cmd.Context(), scans, part, w, o) }
			if out == "-" {
				restrictToOwner(cmd.OutOrStdout())
				return buffered(cmd.OutOrStdout(), write)
			}

			inputs := overwrite.Inputs{Files: slices.Concat(steps.InputFiles(args), formats)}
			if err := inputs.Check("-o "+out, out); err != nil {
				return err
			}
			if err := steps.CheckReplaceable(out); err != nil {
				return err
			}
			return writePrivateFile(out, write)
		},
	}

	flags := cmd.Flags()
	flags.IntVar(&part, "part", 0, "analyze part `K`, from 0 to scan's --parts minus 1")
	flags.StringVarP(&out, "output", "o", "", "write the partial report to `FILE`, or - for stdout")
	flags.IntVar(&o.Patience, "patience", 0, "`ROUNDS` of heartbeats, retries or elections before a wait counts as stuck (default 3)")
	flags.BoolVar(&o.Complete, "complete", false, "treat the logs as complete: anything pending at their end is stuck")
	flags.IntVar(&o.Workers, "jobs", 0, "use `N` CPUs (default all)")
	formatFileFlag(cmd, &formats)
	return cmd
}

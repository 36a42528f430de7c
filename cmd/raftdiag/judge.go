package main

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/steps"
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
		Short: "second step: judge the Raft groups of one part of what scan wrote",
		Long: `judge reads the events of one part from all directories that scan wrote, judges their
Raft groups and writes a partial report for merge. Parts count from 0; all have to be
judged, in any order, on any machine, once the last scan has ended.

judge quotes lines of the logs. It reads them at the paths that they had for scan; where
it cannot, scan needs --keep-lines.`,
		Example: `  raftdiag judge scan --part 0 -o part-0
  seq 0 15 | parallel raftdiag judge scan --part {} -o part-{}`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) == 0:
				return usagef("judge: what? (hint: raftdiag judge DIR --part K -o PARTIAL, with the DIR that scan wrote)")
			case !cmd.Flags().Changed("part"):
				return usagef("judge: which part? (hint: --part 0, and then the others)")
			case out == "":
				return usagef("judge: where to? (hint: -o part-%d)", part)
			case part < 0:
				return usagef("--part %d: parts count from 0", part)
			case o.Patience < 0 || o.Workers < 0:
				return usagef("--patience and --jobs count from 1 (hint: leave them out for the default)")
			}
			scans, paths, err := scanDirs(args)
			if err != nil {
				return err
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			o.Scans = paths
			defer killOnInterrupt(cmd.Context())()
			write := func(w io.Writer) error { return steps.Judge(cmd.Context(), scans, part, w, o) }
			if out == "-" {
				return buffered(cmd.OutOrStdout(), write)
			}
			return writeFile(out, write)
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&part, "part", 0, "judge part `K`, from 0 to one less than the --parts of scan")
	flags.StringVarP(&out, "output", "o", "", "write the partial report to `FILE`; - is the standard output")
	flags.IntVar(&o.Patience, "patience", 0, "`ROUNDS` of heartbeats, resends or elections before a wait counts as stuck (default 3)")
	flags.BoolVar(&o.Complete, "complete", false, "the end of the input is final: what waits there is stuck")
	flags.IntVar(&o.Workers, "jobs", 0, "use `N` processors (default all)")
	formatFileFlag(cmd, &formats)
	return cmd
}

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

func newMerge() *cobra.Command {
	var (
		o       steps.MergeOptions
		w       window
		specs   []string
		dirs    []string
		formats []string
		failOn  string
		color   string
		quiet   bool
		full    bool

		showsPayloads bool
	)

	cmd := &cobra.Command{
		Use:   "merge PARTIAL...",
		Short: "Step 3: combine the partial reports into one report",
		Long: `merge combines the partial reports of all parts. The result is the report that
analyze produces for the same logs in name order, with the same formats and exit
codes.

merge also reads the scan directories, at the paths that judge used. Use --scan if
they have moved.`,
		Example: `  raftdiag merge part-*
  raftdiag merge part-* -o json=report.json -o html=incident.html
  raftdiag merge part-* --scan /mnt/scan`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exit.Usagef("merge: missing partial reports (hint: raftdiag merge PARTIAL..., with every file that judge wrote)")
			}

			outs, err := parseOutputs(specs, formatNames())
			if err != nil {
				return err
			}

			for i := range outs {
				if outs[i] == (output{format: "text"}) && !full {
					outs[i].format = "summary"
				}
			}

			if err := refuseOverwritingInputs(outs, overwrite.Inputs{Files: slices.Concat(args, formats)}); err != nil {
				return err
			}

			threshold, err := parseFailLevel(failOn)
			if err != nil {
				return err
			}
			if err := w.check(); err != nil {
				return err
			}
			if o.Workers < 0 {
				return exit.Usagef("--jobs must be at least 1 (hint: omit it to use the default)")
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			partials, err := readPartials(args)
			if err != nil {
				return err
			}
			if len(dirs) == 0 {
				dirs = partials[0].Scans()
			}

			if err := refuseOverwritingInputs(outs, overwrite.Inputs{Files: steps.InputFiles(dirs)}); err != nil {
				return err
			}

			r, drawn, err := mergeParts(cmd.Context(), dirs, partials, o, w, outs, showsPayloads)
			if err != nil {
				return err
			}

			if !quiet && (r.Verdict != nil || !toStdout(outs, "summary")) {
				notes := r.Notes
				if toStdout(outs, "text") || toStdout(outs, "summary") {
					notes = nil
				}
				warn(cmd.ErrOrStderr(), r.Inputs, notes)
			}

			how := renderOptions(cmd.OutOrStdout(), color)
			how.Command = "raftdiag merge"
			err = writeAll(outs, cmd.OutOrStdout(), how, func(format string, w io.Writer, o report.Options) error {
				if format == "html" {
					return picture.Write(w, drawn)
				}
				return writeReport(format, w, r, o)
			})

			switch {
			case err != nil:
				return err
			case r.Verdict == nil:
				return analysis.NoEventError()
			}
			return exit.With(threshold.exitCode(r))
		},
	}

	outputFlag(cmd, &specs, formatNames())
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&dirs, "scan", nil, "a scan `DIR`, if it has moved since judge ran (repeat for every directory)")
	flags.StringVar(&w.since, "since", "", "ignore incidents that ended before `TIME` (12:00:00, RFC 3339, or 5m before the end of the logs)")
	flags.StringVar(&w.until, "until", "", "ignore incidents that began after `TIME`")
	flags.IntVar(&o.Workers, "jobs", 0, "use `N` CPUs (default all)")
	flags.BoolVar(&full, "full", false, "print every finding, not just the first screen")
	payloadsFlag(cmd, &showsPayloads)
	failOnFlag(cmd, &failOn)
	allowFlag(cmd, &o.Allowed)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress warnings")
	colorFlags(cmd, &color)
	return cmd
}

func readPartials(names []string) ([]*steps.Partial, error) {
	var out []*steps.Partial
	for _, name := range names {
		f, err := os.Open(name)
		if err != nil {
			return nil, exit.Usagef("%w", err)
		}
		p, err := steps.ReadPartial(f, name)
		if err := errors.Join(err, f.Close()); err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// mergeParts builds the report, and the lanes and picture if an output needs them.
func mergeParts(ctx context.Context, dirs []string, partials []*steps.Partial, o steps.MergeOptions,
	w window, outs []output, showsPayloads bool) (r *model.Report, drawn *picture.Model, err error) {
	scans, _, err := scanDirs(dirs)
	if err != nil {
		return nil, nil, err
	}
	defer interrupt.KillOnInterrupt(ctx)()

	m, err := steps.Merge(ctx, scans, partials, o)
	if err != nil && !errors.Is(err, library.ErrNothingRead) { // the report covers an empty input
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, m.Close()) }()

	wants := func(format string) bool {
		return slices.ContainsFunc(outs, func(o output) bool { return o.format == format })
	}
	if wants("json") {
		if err := m.Lanes(); err != nil {
			return nil, nil, err
		}
	}

	since, until, err := w.resolve(end(m.Report.Inputs))
	if err == nil {
		err = m.Between(since, until)
	}
	if err != nil {
		return nil, nil, err
	}

	if showsPayloads {
		report.ShowPayloads(m.Report)
	}
	if wants("html") {
		if drawn, err = m.Picture(); err != nil {
			return nil, nil, err
		}
	}
	return m.Report, drawn, nil
}

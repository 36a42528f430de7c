package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/logcheck"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// checkFlags are the flags of raftdiag check.
type checkFlags struct {
	outputs, formats []string
	maxGroups        int
	color            string
	full, quiet      bool
	showsPayloads    bool
}

var checkFormats = []string{"text", "json"}

func newCheck() *cobra.Command {
	var f checkFlags
	cmd := &cobra.Command{
		Use:   "check [INPUT...]",
		Short: "Check that a program logs what a diagnosis needs",
		Long: `check tells you, before an outage, whether your program's logging is right. Pass the
logs of all nodes from a healthy run: start the cluster, make a few writes, and let
it idle for ten heartbeats. An INPUT is anything that analyze reads. Ctrl-C stops
reading a pipe, and checks the lines so far.

One screen shows the statements of each node, the hypotheses that they can decide,
each mistake with its line and its fix, and the most useful missing statement as
code. "raftdiag explain logging" has all statements.

With a mapping in --format-file, it shows what each rule has read, and how far each
pattern that fails has matched. A mapping that matches nothing is a mistake.

LOGGING OK is about the logging alone: analyze says whether the cluster works.
A faulty cluster can look like wrong logging. Where either may be the cause, check
says both. It also says if analyze finds a fault. For a cluster that has never
worked, it checks the statements that the run reaches.

The exit code is 1 for a mistake, and 0 if there are only hints or missing
statements. It is 64 for a usage error, and 65 if nothing about Raft can be read.

Without an INPUT, check reads standard input. But if a file or directory is named
check, "raftdiag check" analyzes that; write "raftdiag check -" then.`,
		Example: `  raftdiag check logs/
  ./my-cluster 2>&1 | raftdiag check -
  raftdiag check -o json node*.log | jq .mistakes
  raftdiag check --full --format-file my.yaml logs/`,
		RunE: func(cmd *cobra.Command, args []string) error { return runCheck(cmd, args, f) },
	}

	outputFlag(cmd, &f.outputs, checkFormats)
	formatFileFlag(cmd, &f.formats)
	maxGroupsFlag(cmd, &f.maxGroups)
	payloadsFlag(cmd, &f.showsPayloads)
	cmd.Flags().BoolVar(&f.full, "full", false, "print every node and finding, not just one screen")
	cmd.Flags().BoolVarP(&f.quiet, "quiet", "q", false, "suppress progress and warnings")
	colorFlags(cmd, &f.color)
	return cmd
}

func runCheck(cmd *cobra.Command, args []string, f checkFlags) error {
	outs, err := parseOutputs(f.outputs, checkFormats)
	if err != nil {
		return err
	}
	inputs, err := inputsOr(cmd, args)
	if err != nil {
		return err
	}
	if err := refuseOverwritingInputs(outs, overwrite.Inputs{Logs: inputs, Stdin: cmd.InOrStdin(), Files: f.formats}); err != nil {
		return err
	}
	described, err := formatFiles(f.formats)
	if err != nil {
		return err
	}

	events := logcheck.Collector{Diagnoses: true, ShowsPayloads: f.showsPayloads}
	m := newMeter(cmd.ErrOrStderr(), f.quiet)
	m.announceWait(inputs, "")
	logs, err := events.Read(cmd.Context(), inputs,
		library.Options{Stdin: cmd.InOrStdin(), Formats: described, MaxGroups: f.maxGroups, Progress: m.progress()})
	m.clear()
	if err != nil {
		return err
	}
	defer logs.Close()

	if err := refuseOverwritingInputs(outs, sourcesOf(&model.Report{Inputs: logs.Inputs})); err != nil {
		return err
	}

	result := maskUnless(f.showsPayloads, events.Check(logs.Result))
	if result.Lines == 0 && allAbsent(inputs) {
		return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("no such file: %s", report.Safe(strings.Join(inputs, ", ")))}
	}
	if !f.quiet {
		warn(cmd.ErrOrStderr(), slices.Concat(logs.Inputs, logs.PassedOver), nil) // the notes are about a diagnosis, or repeat the findings
	}

	o := renderOptions(cmd.OutOrStdout(), f.color)
	o.Command = programName() + " check"
	o.Arguments = repeatArguments(analysis.Query{Inputs: inputs, FormatFiles: f.formats, MaxGroups: f.maxGroups}, window{})
	err = writeAll(outs, cmd.OutOrStdout(), o, func(format string, w io.Writer, o report.Options) error {
		switch {
		case format == "json":
			return writeJSON(w, result)
		case f.full:
			return result.Text(w, o)
		}
		return result.Screen(w, o)
	})

	switch {
	case err != nil:
		return err
	case len(result.Mistakes) > 0:
		return exit.With(exit.Fault)
	case !slices.ContainsFunc(logs.Inputs, func(in model.Input) bool { return in.Events > 0 }):
		return analysis.NoEventError()
	}
	return nil
}

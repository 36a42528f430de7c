package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
)

// demoTime leaves time for an election, a few commits, the fault, and a wait long enough to count as a stall.
const demoTime = 6 * time.Second

func newDemo() *cobra.Command {
	var d demo
	var voice string
	var specs []string
	outputNames := slices.Concat(formatNames(), exportNames())
	cmd := &cobra.Command{
		Use:   "demo [FAULT]",
		Short: "Start a real cluster, inject a fault and diagnose it",
		Long: `demo starts the reference cluster in a temporary directory, injects a fault, and
diagnoses it from the nodes' logs alone. It prints the timeline of the stuck write,
then the diagnosis. It exits with 0 if that matches the injected fault, and with 1
otherwise.

-o FORMAT=PATH also writes a report, in any format of analyze. A report without a
path takes the place of the demo's screen on standard output.

FAULT is the name of a fault (see raftdiag cluster --list-faults) with optional
parameters, or the name or ID of a hypothesis. The default is ` + cluster.Default + `.
commit-0 is a cluster whose commit index never leaves 0.

The nodes log the statements of "raftdiag explain logging etcd-raft", or events for
the few faults that those cannot show, and demo then says why. With --voice
transport, only the verdict and the failure point are compared.`,
		Example: `  raftdiag demo
  raftdiag demo -o html=demo.html
  raftdiag demo H1
  raftdiag demo commit-0
  raftdiag demo no-response --voice readyloop
  raftdiag demo H1 --voice transport
  raftdiag demo --keep demo-logs/ && raftdiag timeline demo-logs/`,
		Args: oneArg,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return demoNames(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			name := cluster.Default
			if len(args) > 0 {
				name = args[0]
				d.repeat = shell.Quote(name) + " "
			}
			for _, flag := range []string{"voice", "for"} {
				if f := cmd.Flags().Lookup(flag); f.Changed {
					d.repeat += "--" + flag + " " + shell.Quote(f.Value.String()) + " "
				}
			}

			if d.info, d.text, err = demoFault(name); err != nil {
				return err
			}
			if d.text == d.info.Name && !cmd.Flags().Changed("for") {
				d.stage()
			}
			if d.config.Voice, err = parseVoice(voice); err != nil {
				return err
			}
			if !cmd.Flags().Changed("voice") {
				d.config.Voice, d.whyEvents = defaultVoice(d.info.Name), cluster.Statements.Hides(d.info.Name)
			}
			if reason := d.config.Voice.Hides(d.info.Name); reason != "" {
				return exit.Usagef("--voice %s cannot show %s: %s (hint: --voice readyloop)", voice, d.info.Name, reason)
			}

			d.expectFrom(d.config.Voice)
			if d.config.Duration <= 0 {
				return exit.Usagef("--for must be greater than 0 (hint: omit it to use the default)")
			}

			fault, err := parseFault(d.text)
			if err != nil {
				return err
			}

			d.config.Faults = []cluster.Fault{fault}
			if err := d.config.Check(); err != nil {
				return exit.Usagef("%w", err)
			}
			if err := d.setOutputs(specs, outputNames); err != nil {
				return err
			}
			return d.run(cmd.Context(), cmd.OutOrStdout(), cmd.ErrOrStderr())
		},
	}

	outputFlag(cmd, &specs, outputNames)
	flags := cmd.Flags()
	flags.DurationVar(&d.config.Duration, "for", demoTime, "how long the cluster runs; a few faults need longer, and get that by default")
	flags.StringVar(&d.keep, "keep", "", "keep the logs in `DIR`, which must have no nodeN.log (by default they are removed)")
	flags.StringVar(&voice, "voice", cluster.Statements.String(), "logging `STYLE` of the nodes: "+strings.Join(voiceNames(), ", "))
	payloadsFlag(cmd, &d.showsPayloads)
	colorFlags(cmd, &d.color)
	complete(cmd, "voice", voiceNames())
	return cmd
}

// A demo is one run of the cluster with one fault.
type demo struct {
	config cluster.Config
	info   cluster.FaultInfo
	text   string // the fault, as ParseFault reads it
	repeat string // the arguments that run it again, each with a space after it
	keep   string
	color  string

	whyEvents string // why the nodes do not log the statements, unless they do or the user has chosen the voice

	showsPayloads bool

	reports []output // those of -o, other than the demo's screen
}

// setOutputs parses the values of -o.
func (d *demo) setOutputs(specs, names []string) error {
	// A report may go into the directory of the logs, which then has to exist.
	if d.keep != "" {
		if err := prepareLogDir(d.keep); err != nil {
			return exit.Usagef("--keep: %w", err)
		}
	}

	outs, err := parseOutputs(specs, names)
	d.reports = slices.DeleteFunc(outs, func(o output) bool { return o == output{format: "text"} })
	return err
}

// showsScreen reports whether standard output is left for the demo's own screen.
func (d *demo) showsScreen() bool {
	return !slices.ContainsFunc(d.reports, func(o output) bool { return o.path == "" })
}

// demoNames returns the valid arguments of demo: the faults, then the hypotheses that some fault causes.
func demoNames() []string {
	names := faultNames()
	for _, d := range hypotheses.Catalogue() {
		if d.Class != "hypothesis" {
			continue
		}
		if _, ok := faultFor(d.Name); ok {
			names = append(names, d.Name)
			if d.ID != "" {
				names = append(names, d.ID)
			}
		}
	}
	return names
}

// showcases maps a hypothesis to a fault that causes only that hypothesis.
var showcases = map[string]string{
	causes.NoResponse:      causes.AnswerNotSent,
	causes.NoDelivery:      "drop-responses",
	causes.NoQuorum:        causes.ProgressUninitialised,
	causes.NoCommitAdvance: causes.LogRegressed,
}

// faultFor returns a fault that causes the hypothesis. It drops the fault's alternative failure points, since the user asked
// to see this one.
func faultFor(hypothesis string) (cluster.FaultInfo, bool) {
	list := cluster.Faults()
	i := slices.IndexFunc(list, func(f cluster.FaultInfo) bool {
		name, ok := showcases[hypothesis]
		return f.Hypothesis == hypothesis && (!ok || f.Name == name)
	})

	if i < 0 {
		return cluster.FaultInfo{}, false
	}

	f := list[i]
	f.OrHypothesis = nil
	return f, true
}

// demoFault finds the fault for an argument of demo.
func demoFault(arg string) (cluster.FaultInfo, string, error) {
	name, params, hasParams := strings.Cut(arg, ":")
	for _, f := range cluster.Faults() {
		if f.Name != name {
			continue
		}
		if hasParams {
			return f, f.Name + ":" + params, nil
		}
		return f, f.Name, nil
	}

	if d, ok := hypotheses.Lookup(arg); ok && d.Class == "hypothesis" {
		if f, ok := faultFor(d.Name); ok {
			return f, f.Name, nil
		}
		return cluster.FaultInfo{}, "", exit.Usagef("the reference cluster has no fault that causes %s (hint: raftdiag cluster --list-faults)", d.Name)
	}

	hint := cmp.Or(didYouMean(arg, demoNames()), " (hint: raftdiag cluster --list-faults)")
	return cluster.FaultInfo{}, "", exit.Usagef("unknown fault or hypothesis %q%s", arg, hint)
}

func (d *demo) run(ctx context.Context, stdout, stderr io.Writer) (err error) {
	dir := d.keep
	if dir == "" {
		if dir, err = abort.MkdirTemp("raftdiag-demo-*"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, abort.RemoveAll(dir)) }()
	}

	done := d.tick(stderr)
	err = runCluster(ctx, d.config, dir, io.Discard)
	done()
	if err != nil {
		return err
	}

	r, write, err := d.diagnose(context.WithoutCancel(ctx), dir, stdout, stderr)
	if err != nil {
		return err
	}

	differs := difference(r, d.info)
	if d.showsScreen() {
		err = buffered(stdout, func(w io.Writer) error { return d.print(w, stdout, r, write, differs) })
	} else {
		fmt.Fprintln(stderr, d.describeResult(differs, false))
	}

	if err != nil && !stream.IsClosed(err) {
		return err
	}
	if len(differs) > 0 {
		return exit.With(exit.Fault)
	}
	return nil
}

// diagnose analyzes the nodes' logs, writes the reports of -o, and follows the stuck write, which may be nil. Without --keep the
// reports use bare file names, because the directory is deleted before the user sees them.
func (d *demo) diagnose(ctx context.Context, dir string,
	stdout, stderr io.Writer) (r *model.Report, write *chart.Entry, err error) {
	reports, err := withAbsolutePaths(d.reports)
	if err != nil {
		return nil, nil, err
	}

	if d.keep == "" {
		home, err := os.Getwd()
		if err != nil {
			return nil, nil, err
		}
		if err := os.Chdir(dir); err != nil {
			return nil, nil, err
		}
		defer func() { err = errors.Join(err, os.Chdir(home)) }()
		dir = ""
	}

	logs, err := listNodeLogs(dir)
	if err != nil {
		return nil, nil, err
	}

	if err := refuseOverwritingInputs(reports, overwrite.Inputs{Logs: logs}); err != nil {
		return nil, nil, err
	}

	// The reports are those of analyze. The logs are small, so reading them twice costs little.
	q := analysis.Query{Inputs: logs, ShowsPayloads: d.showsPayloads}
	if len(reports) > 0 {
		x := analyzeExtras{showsPayloads: d.showsPayloads, areLogsTemporary: d.keep == "", origin: strings.TrimSpace("raftdiag demo " + d.repeat)}
		if err := runAnalyze(ctx, q, window{}, reports, "", failNever, stdout, stderr, true, d.color, x); err != nil {
			return nil, nil, err
		}
	}

	r, err = analysis.DiagnoseThen(ctx, q, func(l *analysis.Logs, r *model.Report) error {
		write = l.StuckWrite(q, r)
		return nil
	})
	return r, write, err
}

// withAbsolutePaths returns outputs that do not depend on the working directory.
func withAbsolutePaths(outs []output) (_ []output, err error) {
	outs = slices.Clone(outs)
	for i, o := range outs {
		if o.path == "" {
			continue
		}
		if outs[i].path, err = filepath.Abs(o.path); err != nil {
			return nil, err
		}
	}
	return outs, nil
}

// difference lists the mismatches between a report and the expected diagnosis of a fault.
//
// They match if the verdict and every failure point are acceptable, and an expected cause either ranks first in one of those
// episodes or is reported as a violation.
func difference(r *model.Report, want cluster.FaultInfo) []string {
	var out []string
	wrong := func(what string, got []string, want ...string) {
		if len(got) == 0 {
			got = []string{"unknown"}
		}
		out = append(out, "the "+what+" is "+strings.Join(got, ", ")+", expected "+strings.Join(want, " or "))
	}

	verdict := model.RunVerdict("none")
	if r.Verdict != nil {
		verdict = *r.Verdict
	}

	if verdict != want.Verdict && !slices.Contains(want.OrVerdict, verdict) {
		verdicts := []string{string(want.Verdict)}
		for _, v := range want.OrVerdict {
			verdicts = append(verdicts, string(v))
		}
		wrong("verdict", []string{string(verdict)}, verdicts...)
	}

	right := points(want)
	var found, causes []string
	for _, g := range r.Groups {
		for _, v := range g.Violations {
			causes = append(causes, v.Name)
		}

		for _, e := range g.Episodes {
			if e.FailurePoint == nil {
				if e.Impact == model.NoImpact { // a degraded episode has only causes
					for _, c := range e.Causes {
						causes = append(causes, c.Name)
					}
				}
				continue
			}

			if !slices.Contains(found, *e.FailurePoint) {
				found = append(found, *e.FailurePoint)
			}
			if slices.Contains(right, *e.FailurePoint) && len(e.Causes) > 0 {
				causes = append(causes, listShownCauses(&e)...)
			}
		}
	}

	switch {
	case len(right) == 0:
		if len(found) > 0 {
			wrong("failure point", found, "none")
		}
	case len(found) == 0 && slices.Contains(right, ""):
	case len(found) == 0 || slices.ContainsFunc(found, func(p string) bool { return !slices.Contains(right, p) }):
		var names []string
		for _, p := range right {
			names = append(names, cmp.Or(p, "none"))
		}
		wrong("failure point", found, names...)
	}

	if len(want.Causes) > 0 && verdict != model.Healthy && !slices.ContainsFunc(causes, func(c string) bool {
		return slices.Contains(want.Causes, c)
	}) {
		wrong("cause", causes, want.Causes...)
	}
	return out
}

// listShownCauses returns the first cause of an episode. Voters that are only silent are shown as stopped or paused, since
// their logs look the same.
func listShownCauses(e *model.Episode) []string {
	first := e.Causes[0].Name
	if answer.BlamesSilentVoters(first, e) {
		return []string{first, causes.ProcessPaused}
	}
	return []string{first}
}

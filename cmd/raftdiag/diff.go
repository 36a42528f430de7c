package main

import (
	"context"
	"fmt"
	"io"
	"iter"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/diff"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

var diffFormats = []string{"text", "json"}

const exitDiffers = 1

// slowerBy is the default of --slower. It exceeds the variation in round-trip time between healthy clusters.
const slowerBy = 50 * time.Millisecond

func newDiff() *cobra.Command {
	var (
		q           analysis.Query
		specs       []string
		formats     []string
		quiet       bool
		minSlowdown time.Duration
	)

	cmd := &cobra.Command{
		Use:   "diff GOOD BAD",
		Short: "Compare a bad run with a good one: divergence and slowdowns",
		Long: `diff reads the logs of two runs of a cluster. It prints which verdicts and findings
changed, where BAD first diverged from GOOD, and which stages of a write became
slower, with both medians.

GOOD and BAD are each a file, directory, archive or quoted glob with the logs of all
nodes. Runs are aligned by the order of their terms, by index and by role (leader,
follower), never by time, so they can differ in date, nodes and length.

A stage counts as slower if its median or 90th percentile in BAD is at least twice
that in GOOD, and longer by at least --slower. Logs without Raft messages are
compared by their verdicts and leader changes.

diff exits with 0 if nothing differs, 1 if something does, 64 for a usage error and
65 if one of the runs has no Raft log lines.`,
		Example: `  raftdiag diff yesterday/ today/
  raftdiag diff 'good/node*.log' 'bad/node*.log' --group orders-7
  raftdiag diff good/ bad/ -o json | jq '.groups[].slower'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			outs, err := parseOutputs(specs, diffFormats)
			if err != nil {
				return err
			}
			if len(args) != 2 {
				return exit.Usagef("diff needs two runs, got %d (hint: raftdiag diff GOOD/ BAD/, each with the logs of all nodes)", len(args))
			}
			if _, err := inputsOr(cmd, args); err != nil {
				return err
			}
			if args[0] == "-" && args[1] == "-" {
				return exit.Usagef("only one of the two runs can be read from standard input")
			}

			if err := refuseOverwritingInputs(outs, overwrite.Inputs{Logs: args, Stdin: cmd.InOrStdin(), Files: formats}); err != nil {
				return err
			}
			if minSlowdown < 0 {
				return exit.Usagef("--slower must not be negative")
			}
			if q.Jobs < 0 {
				return exit.Usagef("--jobs must be at least 1 (hint: omit it to use the default)")
			}
			if q.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			q.Stdin, q.FormatFiles = cmd.InOrStdin(), formats
			r, err := compare(cmd.Context(), q, args[0], args[1], minSlowdown, cmd.ErrOrStderr(), quiet)
			if err != nil {
				return err
			}

			r = maskUnless(q.ShowsPayloads, r)
			err = writeAll(outs, cmd.OutOrStdout(), report.Options{}, func(format string, w io.Writer, _ report.Options) error {
				if format == "json" {
					return writeJSON(w, r)
				}
				return diffText(w, r)
			})

			if err != nil || r.Same {
				return err
			}
			return exit.With(exitDiffers)
		},
	}

	outputFlag(cmd, &specs, diffFormats)
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&q.Groups, "group", nil, "compare only this `GROUP` (repeatable)")
	flags.IntVar(&q.Jobs, "jobs", 0, "use `N` CPUs (default all)")
	flags.DurationVar(&minSlowdown, "slower", slowerBy, "minimum extra `TIME` for a stage to count as slower")
	payloadsFlag(cmd, &q.ShowsPayloads)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress and warnings")
	return cmd
}

// compare reads both runs, one after the other, so that the logs of only one are
// in memory.
func compare(ctx context.Context, q analysis.Query, good, bad string, minSlowdown time.Duration,
	stderr io.Writer, quiet bool) (*diff.Result, error) {
	var runs [2]*diff.Run
	for i, input := range []string{good, bad} {
		m := newMeter(stderr, quiet)
		q.Inputs, q.Progress = []string{input}, m.progress()
		r, err := analysis.DiagnoseThen(ctx, q, func(l *analysis.Logs, r *model.Report) error {
			runs[i] = diff.Survey(r, func(group string) iter.Seq[model.ProposalPath] { return listProposals(l, group) })
			return nil
		})

		m.clear()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", report.Safe(input), err)
		}
		if !quiet {
			warn(stderr, r.Inputs, r.Notes)
		}
		if r.Verdict == nil {
			return nil, exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("%s: no Raft log lines recognised (hint: raftdiag analyze %[1]s shows why)",
				report.Safe(input))}
		}
	}
	return diff.Compare(runs[0], runs[1], minSlowdown), nil
}

// listProposals yields the entries of a group across all its incarnations.
func listProposals(r *analysis.Logs, group string) iter.Seq[model.ProposalPath] {
	return func(yield func(model.ProposalPath) bool) {
		for _, life := range r.Timelines.Build(group) {
			for p := range life.Proposals(timeline.Filter{}) {
				if !yield(p) {
					return
				}
			}
		}
	}
}

func diffText(w io.Writer, r *diff.Result) error {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	head := "DIFFERENT"
	if r.Same {
		head = "NO DIFFERENCE FOUND"
	}

	line("%s", head)
	line("good       %s", side(r.Good))
	line("bad        %s", side(r.Bad))
	for _, g := range r.Groups {
		if g.Group != "" {
			line("\ngroup      %s", report.Safe(g.Group))
		} else {
			line("")
		}

		for _, c := range g.Verdicts {
			switch {
			case c.Name == "verdict":
				line("verdict    %s, was %s", c.Bad, c.Good)
			case c.Good == "":
				line("new        %s", c.Name)
			default:
				line("resolved   %s", c.Name)
			}
		}

		if g.First != nil {
			divergence(line, g.First)
		}

		for _, s := range g.Slower {
			line("slower     %s, %s to %s: median %s, was %s; p90 %s, was %s",
				s.Role, phrase.Stage(s.From), phrase.Stage(s.To), short(s.Bad.Median), short(s.Good.Median), short(s.Bad.Most), short(s.Good.Most))
		}
	}

	for _, n := range r.Notes {
		line("note       %s", n)
	}

	_, err := io.WriteString(w, b.String())
	return err
}

// side summarises one run in a line.
func side(s diff.Side) string {
	text := fmt.Sprintf("%s: %s", s.Verdict, report.Safe(s.Headline))
	if s.Commit.Count > 0 {
		text += fmt.Sprintf("; median commit latency %s", short(s.Commit.Median))
	}
	return text
}

func divergence(line func(string, ...any), d *diff.Divergence) {
	var where []string
	if d.Term != nil {
		where = append(where, fmt.Sprintf("term %d", *d.Term))
	}
	if d.Index != nil {
		where = append(where, fmt.Sprintf("entry %d", *d.Index))
	}
	if d.Gate != nil {
		where = append(where, "stage "+phrase.Stage(*d.Gate))
	}
	if d.At != nil {
		where = append(where, fmt.Sprintf("%s:%d", report.Safe(d.At.Source), d.At.Line))
	}

	line("diverges   %s", strings.Join(where, ", "))
	line("           bad: %s", report.Safe(d.Bad))
	if d.Good != "" {
		line("           good: %s", d.Good)
	}

	if len(d.Followers) > 0 {
		var gates []string
		for _, f := range d.Followers {
			gates = append(gates, fmt.Sprintf("%s %d/%d", phrase.Stage(f.Gate), f.Passed, f.Of))
		}
		line("           followers: %s", strings.Join(gates, ", "))
	}
}

// short formats a duration with at most two decimals.
func short(d time.Duration) string {
	for unit := time.Second; unit > 1; unit /= 1000 {
		if d >= unit {
			return d.Round(unit / 100).String()
		}
	}
	return d.String()
}

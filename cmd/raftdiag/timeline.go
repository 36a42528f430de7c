package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/exit"
	"github.com/raftdiag/raftdiag/internal/interrupt"
	"github.com/raftdiag/raftdiag/internal/moment"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

// timelineSchema is the version of the JSON that the timeline command writes.
const timelineSchema = "raftdiag/timeline/v1"

func newTimeline() *cobra.Command {
	var (
		q            analysis.Query
		specs        []string
		formats      []string
		index        uint64
		from, to     string
		since, until string
		quiet        bool
		color        string
		columns      bool
		full         bool
		topics       []string
	)

	cmd := &cobra.Command{
		Use:   "timeline [INPUT...]",
		Short: "Show all nodes' events and messages in order",
		Long: `timeline prints each message between the nodes of a group, whether it arrived and
its latency, and each proposal with the stages that it passed. It then lists the
events of all nodes in time order: elections, leaders, failed connections and slow
operations. For logs without Raft messages, it prints only that list.

--columns prints all events in one column per node instead, followed by the leader's
view of each follower's log (match and next). --topic filters the events.

Without --group, timeline shows the worst affected group and lists the others on
standard error. --since and --until accept RFC 3339 (2025-10-20T12:00:00Z), a time
on the last day of the logs (12:00:00, UTC) or a duration before their end (30s).`,
		Example: `  raftdiag timeline node1.log node2.log node3.log
  raftdiag timeline logs/ --group orders-7 --index 1841
  raftdiag timeline logs/ --from 1 --to 2 --since 30s
  raftdiag timeline etcd-1.log etcd-2.log etcd-3.log --since 5m
  raftdiag timeline logs/ --columns --topic elections --topic errors
  raftdiag timeline logs/ -o json |
    jq '.transcripts[].messages[] | select(.fate == "lost")'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			outs, err := parseOutputs(specs, timelineFormats)
			if err != nil {
				return err
			}
			if full && index == 0 {
				return exit.Usagef("--full needs --index: without it every message is listed")
			}

			var grid *grid
			if columns || len(topics) > 0 {
				if !columns {
					return exit.Usagef("--topic requires --columns")
				}

				for _, name := range []string{"index", "from", "to"} {
					if cmd.Flags().Changed(name) {
						return exit.Usagef("--columns cannot be combined with --%s (hint: filter with --topic, --since and --until)", name)
					}
				}

				if slices.ContainsFunc(outs, func(o output) bool { return o.format != "text" }) {
					return exit.Usagef("--columns supports only text output")
				}
				if grid, err = newGrid(topics); err != nil {
					return err
				}
			}

			if q.Inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}
			if err := refuseOverwritingInputs(outs, q.Inputs); err != nil {
				return err
			}
			if q.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			q.Stdin = cmd.InOrStdin()
			window := window{since: since, until: until}
			if err := window.check(); err != nil {
				return err
			}

			filter := timeline.Filter{Index: raftdiag.Index(index), From: parseNode(from), To: parseNode(to)}
			stderr := cmd.ErrOrStderr()
			m := newMeter(stderr, quiet)
			warnings := stderr
			if quiet {
				warnings = io.Discard
			}

			list, sayings, err := transcripts(cmd.Context(), q, filter, window, m, warnings, grid)
			if err != nil {
				return err
			}
			if err := checkNodeNames(list, from, to); err != nil {
				return err
			}
			if grid != nil {
				grid.addChronology(sayings, timeline.Filter{})
			}

			stdout := cmd.OutOrStdout()
			return writeAll(outs, stdout, renderOptions(stdout, color), func(format string, w io.Writer, o report.Options) error {
				if format == "json" {
					return writeTranscripts(w, list, sayings)
				}
				if len(list) > 0 {
					o.Names = &list[0].Names
				}
				if grid != nil {
					return grid.write(w, o)
				}
				if index != 0 && !full {
					return report.Entry(w, list, o)
				}
				return report.Timeline(w, list, sayings, o)
			})
		},
	}

	outputFlag(cmd, &specs, timelineFormats)
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&q.Groups, "group", nil, "show this `GROUP` (repeatable; default the worst affected)")
	flags.Uint64Var(&index, "index", 0, "follow the entry at this `INDEX`")
	flags.BoolVar(&full, "full", false, "with --index, list every message instead of grouping resends")
	flags.StringVar(&from, "from", "", "only messages from this `NODE`")
	flags.StringVar(&to, "to", "", "only messages to this `NODE`")
	flags.StringVar(&since, "since", "", "start at `TIME`, or this long before the end of the logs")
	flags.StringVar(&until, "until", "", "stop at `TIME`, or this long before the end of the logs")
	flags.BoolVar(&columns, "columns", false, "show all events in one column per node")
	flags.StringArrayVar(&topics, "topic", nil, "with --columns, only this `TOPIC` (repeatable): "+strings.Join(report.TopicNames(), ", "))
	_ = cmd.RegisterFlagCompletionFunc("topic", cobra.FixedCompletions(report.TopicNames(), cobra.ShellCompDirectiveNoFileComp))
	flags.IntVar(&q.Jobs, "jobs", 0, "use `N` CPUs (default all)")
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress and warnings")
	colorFlags(cmd, &color)
	return cmd
}

// parseNode returns the ID of a node that is given by number or by name, and 0 for the empty string.
func parseNode(node string) raftdiag.NodeID {
	if n, err := strconv.ParseUint(cmp.Or(node, "0"), 0, 64); err == nil {
		return raftdiag.NodeID(n)
	}
	return raftdiag.HashName(node)
}

// checkNodeNames returns an error for a node that is neither a number nor a name in the transcripts.
func checkNodeNames(list []raftdiag.Transcript, nodes ...string) error {
	for _, node := range nodes {
		id := parseNode(node)
		if id == raftdiag.HashName(node) && (len(list) == 0 || list[0].Names[id.String()] == "") {
			return exit.Usagef("unknown node %q (hint: --from and --to take a node's ID as it appears in the logs)", node)
		}
	}
	return nil
}

var timelineFormats = []string{"text", "json"}

// transcripts reads the inputs and returns a filtered transcript for each incarnation of each selected group. Unless f
// selects particular messages, it also returns the chronology of other events. If grid is not nil, it receives the events of
// the same groups.
func transcripts(ctx context.Context, q analysis.Query, f timeline.Filter, w window, m *meter, stderr io.Writer,
	grid *grid) ([]raftdiag.Transcript, []raftdiag.Saying, error) {
	q.Progress = m.progress()
	r, err := analysis.Read(ctx, q)
	m.clear()
	if err != nil {
		return nil, nil, err
	}
	defer r.Close()
	defer interrupt.KillOnInterrupt(ctx)()
	warn(stderr, r.Inputs, r.Notes)
	groups, processes, statuses := r.Timelines.Groups(), r.Timelines.Speakers(), r.Timelines.Answers()
	if len(groups) == 0 && len(processes) == 0 && len(statuses) == 0 {
		return nil, nil, analysis.NoEventError()
	}
	if err := checkGroups(q.Groups, slices.Concat(groups, r.Timelines.SymptomGroups(), hypotheses.StatusGroups(statuses))); err != nil {
		return nil, nil, err
	}
	if f.Since, f.Until, err = w.resolve(end(r.Inputs)); err != nil {
		return nil, nil, err
	}
	chosen := q.Groups
	if len(chosen) == 0 {
		chosen = groups
		if len(groups) > 1 {
			worst := worstGroup(r, q)
			chosen = []string{worst.Group}
			others := slices.DeleteFunc(slices.Clone(groups), func(g string) bool { return g == worst.Group })
			fmt.Fprintf(stderr, "raftdiag: group %s (%s); other groups: %s (hint: --group)\n",
				report.Safe(strconv.Quote(worst.Group)), worst.Verdict, report.Safe(quoteFirstFew(others)))
		}
	}
	list := []raftdiag.Transcript{}
	for _, g := range groups {
		if !slices.Contains(chosen, g) {
			continue
		}
		for _, t := range r.Timelines.Build(g) {
			list = append(list, t.Transcript(f))
			if grid != nil {
				grid.add(t, &list[len(list)-1], f)
			}
		}
	}
	addLosses(r, q, list)

	silent := func(t raftdiag.Transcript) bool { return len(t.Passages) == 0 && len(t.Proposals) == 0 }
	if len(processes) == 0 && len(statuses) == 0 {
		return list, nil, nil
	}
	if f.Index != 0 || f.From != 0 || f.To != 0 {
		if !slices.ContainsFunc(list, func(t raftdiag.Transcript) bool { return !silent(t) }) {
			fmt.Fprintln(stderr,
				"raftdiag: warning: these logs contain no messages or proposals to filter (hint: omit --index, --from and --to to list their events)")
		}
		return list, nil, nil
	}
	of := q.Groups
	if len(groups) > 1 {
		of = chosen // the same groups as for the messages
	}
	chronology := append(hypotheses.Chronology(processes, of), hypotheses.StatusSayings(statuses, of)...)
	slices.SortStableFunc(chronology, func(a, b raftdiag.Saying) int { return cmp.Compare(a.Event.Time, b.Event.Time) })
	sayings := slices.DeleteFunc(chronology, func(s raftdiag.Saying) bool {
		endsBefore := f.Since != raftdiag.NoStamp && s.Until < f.Since
		startsAfter := f.Until != raftdiag.NoStamp && s.Event.Time > f.Until
		return endsBefore || startsAfter
	})
	if len(sayings) > 0 {
		list = slices.DeleteFunc(list, silent)
	}
	return list, sayings, nil
}

// worstGroup returns the first group with the worst verdict.
func worstGroup(r *analysis.Logs, q analysis.Query) raftdiag.Group {
	groups := r.JudgeFor(q).Groups
	worst := groups[0]
	for _, g := range groups {
		if g.Verdict.Worse(worst.Verdict) {
			worst = g
		}
	}
	return worst
}

func writeTranscripts(w io.Writer, list []raftdiag.Transcript, sayings []raftdiag.Saying) error {
	if sayings == nil {
		sayings = []raftdiag.Saying{}
	}

	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	err := enc.Encode(struct {
		Schema      string                `json:"schema"`
		Transcripts []raftdiag.Transcript `json:"transcripts"`
		Sayings     []raftdiag.Saying     `json:"sayings"`
	}{timelineSchema, list, sayings})

	if err != nil {
		return err
	}

	_, err = w.Write(report.Harmless(b.Bytes()))
	return err
}

// end returns the latest timestamp in the inputs.
func end(inputs []raftdiag.Input) time.Time {
	var last time.Time
	for _, in := range inputs {
		if in.Last == nil {
			continue
		}
		if t, err := time.Parse(time.RFC3339Nano, *in.Last); err == nil && t.After(last) {
			last = t
		}
	}
	return last
}

// A window holds the unparsed values of --since and --until.
type window struct{ since, until string }

// check validates the syntax before any log is read.
func (w window) check() error {
	_, _, err := w.resolve(time.Unix(0, 1))
	return err
}

// resolve converts the window to timestamps, given the end of the logs.
func (w window) resolve(end time.Time) (since, until raftdiag.Stamp, err error) {
	if since, err = moment.Parse("--since", w.since, end); err == nil {
		until, err = moment.Parse("--until", w.until, end)
	}
	if err != nil {
		return 0, 0, exit.Error{Code: exit.Usage, Err: err}
	}
	return since, until, nil
}

package main

import (
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/moment"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
)

// timelineSchema is the version of the JSON that the timeline command writes.
const timelineSchema = "raftdiag/timeline/v1"

func newTimeline() *cobra.Command {
	var (
		q            analysis.Query
		specs        []string
		formats      []string
		index, term  uint64
		line, key    string
		slowest      bool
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
		Short: "Draw the finding, and list all nodes' events in order",
		Long: `timeline draws the stuck write as a sequence diagram, beside the last write that
committed, and marks where it stops. It draws any other finding from the messages
around its evidence, with the wrong value marked, and the nodes' logs if entries are
lost or in conflict. For a healthy cluster, it draws the last write.
It then counts the messages on each link, and lists the events in time order: starts,
elections, losses, failed connections and slow operations.
It has every line that the first screen quotes, and for a stress run the operations
that failed. For logs without Raft messages, there is no write and no link.

The events are those around the start of the incident, or all between --since and
--until. --full lists every event, message and proposal. For a traced test, the
summary ends at its first failure or its teardown, and the lists of messages go on
to the end.

--index follows another entry, and --slowest the write that took longest, with its
time by step and the positions of its lines. --line shows the request and the
response that a line belongs to, on both nodes, or else the line's entry, and each
node's role, term, commit and applied index at that line. --term shows an election:
the candidates' last entries, each vote, the winner and what it committed.

--key follows a put of raftdiag stress to its entry and its reads, and says so if
the entry is uncertain.

--columns draws all events on one lifeline per node instead, with each change of a
follower's match and next index. --topic filters the events.

Without --group, timeline shows the worst affected group and lists the others on
standard error. --since and --until accept RFC 3339 (2025-10-20T12:00:00Z), a time
on the last day of the logs (12:00:00, UTC) or a duration before their end (30s).`,
		Example: `  raftdiag timeline node1.log node2.log node3.log
  raftdiag timeline logs/ --group orders-7 --index 1841
  raftdiag timeline logs/ --slowest --since 5m
  raftdiag timeline logs/ --term 8
  raftdiag timeline stress-run/ --key k3f9a100387
  raftdiag timeline logs/ --line node2.log:1196
  raftdiag timeline logs/ --full --from 1 --to 2 --since 30s
  raftdiag timeline etcd-1.log etcd-2.log etcd-3.log --since 5m
  raftdiag timeline logs/ --columns --topic elections --topic errors
  raftdiag timeline logs/ -o json |
    jq '.transcripts[].messages[] | select(.fate == "lost")'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			outs, err := parseOutputs(specs, timelineFormats)
			if err != nil {
				return err
			}

			if err := checkSelection(cmd.Flags()); err != nil {
				return err
			}

			if cmd.Flags().Changed("term") && term == 0 {
				return exit.Usagef("--term 0: the first election is that of term 1")
			}
			if err := checkJudgeFlags(&q); err != nil {
				return err
			}

			var selected model.Position
			if cmd.Flags().Changed("line") {
				if selected, err = library.ParsePosition(line); err != nil {
					return exit.Usagef("--line: %w", err)
				}
			}

			if cmd.Flags().Changed("key") && key == "" {
				return exit.Usagef("--key is empty (hint: pass the $K or the $N of a put)")
			}

			var selectedTopics chart.Topics
			if columns || len(topics) > 0 {
				if !columns {
					return exit.Usagef("--topic requires --columns")
				}

				for _, name := range []string{"index", "from", "to", "full"} {
					if cmd.Flags().Changed(name) {
						return exit.Usagef("--columns cannot be combined with --%s (hint: filter with --topic, --since and --until)", name)
					}
				}

				if slices.ContainsFunc(outs, func(o output) bool { return o.format != "text" }) {
					return exit.Usagef("--columns supports only text output")
				}
				if selectedTopics, err = parseTopics(topics); err != nil {
					return err
				}
			}

			if q.Inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}
			if err := refuseOverwritingInputs(outs, overwrite.Inputs{Logs: q.Inputs, Stdin: cmd.InOrStdin(), Files: formats}); err != nil {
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

			stderr := cmd.ErrOrStderr()
			request := timelineRequest{query: q, window: window, index: model.Index(index), from: from, to: to,
				key: key, isOfColumns: columns, topics: selectedTopics,
				line: selected, term: model.Term(term), hasIndex: cmd.Flags().Changed("index"), isSlowest: slowest, isFull: full,
				hasText: hasFormat(outs, "text"), hasJSON: hasFormat(outs, "json"), warnings: stderr}
			if quiet {
				request.warnings = io.Discard
			}

			found, err := request.read(cmd.Context(), newMeter(stderr, quiet))
			if err != nil {
				return err
			}

			stdout := cmd.OutOrStdout()
			return writeAll(outs, stdout, renderOptions(stdout, color), func(format string, w io.Writer, o report.Options) error {
				o.Names, o.ShowCredentials = new(maskUnless(q.ShowsPayloads, found.names)), q.ShowsPayloads
				if format == "json" {
					return writeJSON(w, maskUnless(q.ShowsPayloads, newTimelineJSON(found)))
				}
				return request.writeText(w, found, o)
			})
		},
	}

	outputFlag(cmd, &specs, timelineFormats)
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&q.Groups, "group", nil, "show this `GROUP` (repeatable; default the worst affected)")
	flags.Uint64Var(&index, "index", 0, "follow the entry at this `INDEX`")
	flags.Uint64Var(&term, "term", 0, "show the election of this `TERM`")
	flags.BoolVar(&slowest, "slowest", false, "follow the write that took longest")
	flags.StringVar(&line, "line", "", "show the exchange or the entry of `FILE:LINE`, and each node's state")
	flags.StringVar(&key, "key", "", "follow the put of this `KEY` of a stress run to its entry and its reads")
	flags.BoolVar(&full, "full", false, "list every message, proposal and event")
	flags.StringVar(&from, "from", "", "only messages from this `NODE`")
	flags.StringVar(&to, "to", "", "only messages to this `NODE`")
	flags.StringVar(&since, "since", "", "start at `TIME`, or this long before the end of the logs")
	flags.StringVar(&until, "until", "", "stop at `TIME`, or this long before the end of the logs")
	flags.BoolVar(&columns, "columns", false, "show all events in one column per node")
	flags.StringArrayVar(&topics, "topic", nil, "with --columns, only this `TOPIC` (repeatable): "+strings.Join(chart.TopicNames(), ", "))
	_ = cmd.RegisterFlagCompletionFunc("topic", cobra.FixedCompletions(chart.TopicNames(), cobra.ShellCompDirectiveNoFileComp))
	judgeFlags(cmd, &q)
	maxGroupsFlag(cmd, &q.MaxGroups)
	flags.IntVar(&q.Jobs, "jobs", 0, "use `N` CPUs (default all)")
	payloadsFlag(cmd, &q.ShowsPayloads)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress and warnings")
	colorFlags(cmd, &color)
	return cmd
}

// writeText writes the view that the flags select, and then the scenes.
func (x *timelineRequest) writeText(w io.Writer, found *timelineResult, o report.Options) (err error) {
	switch {
	case x.isFull:
		err = found.view.WriteFull(w, o)
	case x.index != 0:
		err = found.view.WriteEntry(w, o)
	case len(found.scenes) == 0:
		err = found.view.WriteSummary(w, o)
	}

	for i, scene := range found.scenes {
		if err == nil && i > 0 {
			_, err = io.WriteString(w, "\n")
		}
		if err == nil {
			err = scene.Write(w, o)
		}
	}
	return err
}

var timelineFormats = []string{"text", "json"}

func hasFormat(outs []output, format string) bool {
	return slices.ContainsFunc(outs, func(o output) bool { return o.format == format })
}

// timelineJSON is the output of -o json.
type timelineJSON struct {
	Schema      string             `json:"schema"`
	Transcripts []model.Transcript `json:"transcripts"`
	Sayings     []model.Saying     `json:"sayings"`
}

func newTimelineJSON(found *timelineResult) timelineJSON {
	return timelineJSON{timelineSchema, found.transcripts, append([]model.Saying{}, found.sayings...)}
}

// end returns the latest timestamp in the inputs.
func end(inputs []model.Input) time.Time {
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
func (w window) resolve(end time.Time) (since, until model.Stamp, err error) {
	if since, err = moment.Parse("--since", w.since, end); err == nil {
		until, err = moment.Parse("--until", w.until, end)
	}
	if err != nil {
		return 0, 0, exit.Error{Code: exit.Usage, Err: err}
	}
	return since, until, nil
}

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/assistant"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

func newFormats() *cobra.Command {
	var files []string
	var showsPayloads bool
	cmd := &cobra.Command{
		Use:   "formats [FILE...]",
		Short: "List the log formats, or check how much of a log is recognised",
		Long: `formats lists the built-in formats: message formats (what a line means) and line
prefixes (when, by whom and where a line was written).

With FILEs, it counts the lines that each format recognises. One table then has the
other kinds of line of all logs: their counts, how they are read, a sample and its
variants. Samples are shown as the patterns of a mapping see them. For a server, it
lists only those about Raft, which shows whether a new version has changed them.

To add a system, write a directory of YAML files, called a pack; a format alone is
a single file (docs/FORMATS.md). Pass either with --format-file. A pack replaces the
built-in pack of the same name.`,
		Example: `  raftdiag formats
  raftdiag formats node1.log node2.log
  raftdiag formats show "etcd raft" > my.yaml
  raftdiag formats test my.yaml
  raftdiag formats --format-file my.yaml app.log
  raftdiag analyze --format-file my.yaml logs/`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			described, err := formatFiles(files)
			if err != nil {
				return err
			}

			out := cmd.OutOrStdout()
			if len(args) == 0 {
				p := page{width: pageWidth(out)}
				p.formats(parser.Formats())
				return p.print(out)
			}

			if args, err = inputsOr(cmd, args); err != nil {
				return err
			}
			o := parser.Options{Stdin: cmd.InOrStdin(), Formats: described}
			return coverage(cmd.Context(), args, o, showsPayloads, out, cmd.ErrOrStderr())
		},
	}

	formatFileFlag(cmd, &files)
	payloadsFlag(cmd, &showsPayloads)
	cmd.AddCommand(newFormatsTest(), newFormatsShow(), newFormatsLearn(),
		newFormatsWords("signs", "List the meanings that a rule can assign to a server's log line", (*page).signs),
		newFormatsWords("kinds", "List the event kinds and the placeholders that their rules accept", (*page).kinds))
	return cmd
}

// formatFileFlag adds --format-file.
func formatFileFlag(cmd *cobra.Command, files *[]string) {
	cmd.Flags().StringArrayVar(files, "format-file", nil,
		"load a custom log format or pack from `FILE` (repeatable; see raftdiag formats --help)")
}

// formatFiles reads the files of --format-file.
func formatFiles(files []string) (*parser.Described, error) {
	if len(files) == 0 {
		return nil, nil
	}
	f, err := readFormats(files)
	if err != nil {
		return nil, exit.Usagef("--format-file: %s", safeLines(err))
	}
	return f, nil
}

// safeLines sanitises a multi-line error, which may quote an untrusted file.
func safeLines(err error) string {
	lines := strings.Split(err.Error(), "\n")
	for i, l := range lines {
		lines[i] = report.Safe(l)
	}
	return strings.Join(lines, "\n")
}

func newFormatsTest() *cobra.Command {
	return &cobra.Command{
		Use:   "test FILE|DIR...",
		Short: "Check the sample lines of a format file or pack",
		Long: `test validates format files and pack directories, parses their sample lines, and
prints the matching rule and the result for each. It exits with 0 if every sample
has its expected meaning, and with 1 if one does not or a file is invalid.`,
		Example: `  raftdiag formats test my.yaml
  raftdiag formats test ferry/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exit.Usagef("missing file (hint: raftdiag formats test my.yaml)")
			}

			for _, name := range args {
				if _, err := os.Stat(name); err != nil {
					return exit.Usagef("%w", err)
				}
			}

			f, err := readFormats(args)
			if err != nil {
				return exit.Error{Code: exit.Fault, Err: errors.New(safeLines(err))}
			}

			out := cmd.OutOrStdout()
			p := page{width: pageWidth(out)}
			bad := p.trials(f)
			if err := p.print(out); err != nil {
				return err
			}
			if bad {
				return exit.With(exit.Fault)
			}
			return nil
		},
	}
}

// trials prints the result of each sample and reports whether any failed.
func (p *page) trials(f *parser.Described) (bad bool) {
	envelopes, dialects, rules := f.Size()
	trials := f.Try()
	wrong, recognised := 0, rules == 0
	for _, t := range trials {
		recognised = recognised || t.Rule != "" && t.Got != "nothing"
		mark := "ok  "
		if len(t.Problems) > 0 {
			mark = "FAIL"
			wrong++
		}

		p.line(fmt.Sprintf("%s  %s  %s", mark, report.Safe(t.At), report.Safe(t.Line)))
		if t.Rule != "" {
			p.line(report.Safe(fmt.Sprintf("      by %s  %s", t.Rule, t.Template)))
		}

		p.line("      → " + report.Safe(t.Got))
		for _, problem := range t.Problems {
			p.line("      ✗ " + report.Safe(problem))
		}

		for _, hint := range t.Hints {
			p.line("      hint: " + report.Safe(hint))
		}
	}

	for _, u := range f.Untried(trials) {
		p.line("note  " + report.Safe(u))
	}

	p.line(fmt.Sprintf("%s, %s, %s, %s: %d wrong", phrase.CountOf(envelopes, "envelope"),
		phrase.CountOf(dialects, "dialect"), phrase.CountOf(rules, "rule"), phrase.CountOf(len(trials), "sample"), wrong))
	if f.HasMapping() {
		p.line("note  the mapping is valid; raftdiag check --format-file tries it on logs")
	}
	if !recognised {
		p.line("FAIL  no rule matches a sample (hint: add samples: with lines from the log and the meaning of each)")
	}
	return wrong > 0 || !recognised
}

func newFormatsShow() *cobra.Command {
	return &cobra.Command{
		Use:   "show NAME",
		Short: "Print a file of a built-in pack, to copy and edit",
		Long: `show prints the lines.yaml of a built-in pack. NAME is the name of the pack or of
one of its formats. Pass an edited copy with --format-file to replace that pack's
rules. PACK/FILE prints another file of the pack.`,
		Example: `  raftdiag formats show "etcd raft" > my.yaml
  raftdiag formats show ovn/system.yaml`,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return parser.Shown(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exit.Usagef("missing name (hint: raftdiag formats lists them)")
			}

			name := strings.Join(args, " ")
			text, ok, err := parser.ShowFormat(name)
			switch {
			case err != nil:
				return exit.Usagef("%w", err)
			case ok:
				_, err := io.WriteString(cmd.OutOrStdout(), text)
				return err
			case slices.ContainsFunc(parser.Formats(), func(f parser.Format) bool { return strings.EqualFold(f.Name, name) }):
				return exit.Usagef("%s is parsed by code, not by rules (hint: raftdiag explain %s shows its lines)", name, name)
			}
			return exit.Usagef("unknown format %q%s", name, didYouMean(name, parser.Shown()))
		},
	}
}

// newFormatsWords returns a subcommand that lists part of the vocabulary of format files.
func newFormatsWords(name, short string, show func(*page)) *cobra.Command {
	return &cobra.Command{
		Use: name, Short: short, Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := cmd.OutOrStdout()
			p := page{width: pageWidth(out)}
			show(&p)
			return p.print(out)
		},
	}
}

func (p *page) signs() {
	for _, s := range model.Signs() {
		p.entry(s.Name, 21, s.Doc)
	}
	p.line("")
	p.hanging("Troubles: ", "  ", strings.Join(model.Troubles(), ", "))
	p.hanging("Holes: ", "  ", strings.Join(parser.Holes(model.SymptomSeen), ", "))
}

func (p *page) kinds() {
	for _, k := range model.Kinds() {
		if k.Kind == model.Garbled || k.Kind == model.SymptomSeen {
			continue
		}
		p.entry(k.Name, 19, k.Doc)
		p.entry("", 19, "holes: "+strings.Join(parser.Holes(k.Kind), ", "))
	}
}

// formats lists the built-in formats with a short description of each.
func (p *page) formats(list []parser.Format) {
	wide := 0
	for _, f := range list {
		wide = max(wide, len(f.Name))
	}

	for i, class := range []string{"dialect", "envelope"} {
		if i > 0 {
			p.line("")
		}
		p.line([]string{"Message formats: what a line means", "Line prefixes: time, node and source"}[i])
		for _, f := range list {
			if f.Class == class {
				p.entry(f.Name, wide+2, firstSentence(f.Doc))
			}
		}
	}

	p.line("")
	p.line("raftdiag formats FILE... shows how much of a log they recognise.")
}

// coverage writes how much of each input is recognised.
func coverage(ctx context.Context, inputs []string, o parser.Options, showsPayloads bool, stdout, stderr io.Writer) error {
	m := newMeter(stderr, false)
	o.Progress = m.progress()
	logs, err := parser.Inspect(ctx, inputs, o)
	m.clear()
	if err != nil {
		return err
	}
	defer logs.Close()

	warnOfOwnOutputs(stderr, slices.Concat(logs.Inputs, logs.PassedOver))
	list := logs.Cover(ctx, 0)
	p := page{width: pageWidth(stdout)}
	known := false

	for i, c := range list {
		if i > 0 {
			p.line("")
		}
		known = known || len(c.Formats) > 0
		p.coverage(c)
	}

	if table, details := logs.UnknownKinds(ctx); len(table.Kinds) > 0 {
		mask := assistant.MaskForUser(logs)
		if showsPayloads {
			mask = assistant.Unmasked
		}

		statements, reading := parser.TableOf(list)
		p.kindTable(table, details, mask)
		p.readingAdvice(statements, reading, known)
	}

	if err := p.print(stdout); err != nil {
		return err
	}
	if !known {
		return analysis.NoEventError()
	}
	return nil
}

func (p *page) coverage(c parser.Coverage) {
	if c.Err != nil {
		p.line("raftdiag: " + report.Safe(c.Err.Error()))
		if c.Lines == 0 {
			return
		}
	}

	p.line(fmt.Sprintf("%s: %s", report.Safe(c.Source), phrase.CountOf(int(c.Lines), "line")))
	row := func(n int64, what string) {
		p.line(fmt.Sprintf("  %9d  %5.1f %%  %s", n, float64(n)*100/float64(max(c.Lines, 1)), what))
	}
	for _, s := range c.Formats {
		row(s.Lines, report.Safe(s.Name))
	}

	if c.Other > 0 {
		row(c.Other, "unrelated to Raft")
	}
	if c.Garbled > 0 {
		row(c.Garbled, "start like a Raft line but cannot be parsed")
	}
	if c.Missed > 0 {
		row(c.Missed, "appear to be about Raft but are not recognised")
	}
}

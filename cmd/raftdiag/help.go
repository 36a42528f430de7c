package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
)

const (
	helpWidth     = 80
	shortExamples = 3 // lines of examples that -h shows
)

// A commandGroup is a section of the help and of the manual page.
type commandGroup struct {
	title    string
	commands []*cobra.Command
}

// groupCommands returns the visible subcommands of cmd in the order in which the help lists them.
func groupCommands(cmd *cobra.Command) []commandGroup {
	rest := slices.DeleteFunc(slices.Clone(cmd.Commands()), func(c *cobra.Command) bool { return c.Hidden })
	if len(rest) == 0 {
		return nil
	}
	if cmd.HasParent() {
		return []commandGroup{{"Available", rest}}
	}

	take := func(title string, names ...string) commandGroup {
		g := commandGroup{title: title}
		for _, name := range names {
			i := slices.IndexFunc(rest, func(c *cobra.Command) bool { return c.Name() == name })
			g.commands = append(g.commands, rest[i])
			rest = slices.Delete(rest, i, i+1)
		}
		return g
	}

	groups := []commandGroup{
		take("Main", "analyze", "timeline", "check", "run", "stress", "demo", "explain"),
		take("Investigate", "watch", "digest", "diff", "events", "formats", "mcp"),
		take("Collect", "collect", "kube", "data"),
		take("Lab", "cluster", "grade"),
		take("Scale", "scan", "judge", "merge"),
	}
	return append(groups, commandGroup{"Other", rest})
}

// commonFlags are the flags that -h describes, for the commands that have too many for one screen.
var commonFlags = map[string][]string{
	"analyze":  {"full", "output", "fail-on"},
	"check":    {"full", "output", "format-file"},
	"cluster":  {"fault", "list-faults", "for", "out", "nodes", "virtual"},
	"collect":  {"by", "namespace", "selector", "minutes"},
	"demo":     {"output", "keep", "for"},
	"diff":     {"output", "group", "slower"},
	"formats":  {"format-file"},
	"grade":    {"faults", "seeds", "damage", "verbose"},
	"kube":     {"namespace", "selector", "context", "dry-run", "minutes"},
	"merge":    {"full", "output", "fail-on", "scan"},
	"run":      {"trace", "logs", "output", "full"},
	"scan":     {"output", "parts", "under", "keep-lines"},
	"stress":   {"put", "get", "client", "trace", "steps"},
	"timeline": {"index", "group", "columns", "since", "until"},
	"watch":    {"until", "serve", "output"},
}

// printHelp prints the short help for -h, and the complete help for --help and the help command.
// args is the command line; the help command passes none.
func printHelp(cmd *cobra.Command, args []string) {
	if len(args) > 0 && !slices.Contains(args, "--help") && cmd.Flags().Changed("help") {
		writeShortHelp(cmd.OutOrStdout(), cmd)
	} else {
		writeLongHelp(cmd.OutOrStdout(), cmd)
	}
}

// writeShortHelp writes a summary that fits on one screen.
func writeShortHelp(w io.Writer, cmd *cobra.Command) {
	fmt.Fprint(w, wrapText(cmd.Short+".", ""))
	writeSection(w, "Usage", usageLines(cmd))
	var list strings.Builder
	for _, g := range groupCommands(cmd) {
		if cmd.HasParent() {
			list.WriteString(listCommands(g))
		} else {
			list.WriteString(nameCommands(g))
		}
	}

	writeSection(w, "Commands", list.String())
	if cmd.HasParent() {
		writeSection(w, "Flags", describeFlags(selectFlags(cmd, commonFlags[cmd.Name()])))
	}

	examples := strings.Split(cmd.Example, "\n")
	writeSection(w, "Examples", strings.Join(examples[:min(len(examples), shortExamples)], "\n"))
	fmt.Fprintf(w, "\nRun \"%s --help\" for the complete help.\n", cmd.CommandPath())
}

func writeLongHelp(w io.Writer, cmd *cobra.Command) {
	text := cmp.Or(cmd.Long, cmd.Short+".")
	for i, paragraph := range strings.Split(strings.Trim(text, "\n"), "\n\n") {
		if i > 0 {
			fmt.Fprintln(w)
		}
		if strings.HasPrefix(paragraph, " ") || strings.HasPrefix(paragraph, "\t") { // commands and tables keep their layout
			fmt.Fprintln(w, strings.ReplaceAll(paragraph, "\t", "  "))
		} else {
			fmt.Fprint(w, wrapText(paragraph, ""))
		}
	}

	writeSection(w, "Usage", usageLines(cmd))
	if groups := groupCommands(cmd); len(groups) > 0 {
		writeSection(w, groups[0].title+" commands", listCommands(groups[0]))

		var others strings.Builder
		for _, g := range groups[1:] {
			others.WriteString(nameCommands(g))
		}
		writeSection(w, "More commands", others.String())
	}

	writeSection(w, "Flags", describeFlags(cmd.LocalFlags()))
	writeSection(w, "Examples", cmd.Example)
	if cmd.HasAvailableSubCommands() {
		fmt.Fprintf(w, "\nRun \"%s COMMAND -h\" for a summary, or --help for details.\n", cmd.CommandPath())
	}
}

func writeSection(w io.Writer, title, body string) {
	if body != "" {
		fmt.Fprintf(w, "\n%s:\n%s\n", title, strings.TrimRight(body, "\n"))
	}
}

func usageLines(cmd *cobra.Command) string {
	lines := "  " + cmd.UseLine() + "\n"
	if cmd.HasAvailableSubCommands() {
		lines += "  " + cmd.CommandPath() + " COMMAND [flags]\n"
	}
	return lines
}

func listCommands(g commandGroup) string {
	var b strings.Builder
	for _, c := range g.commands {
		b.WriteString(wrapText(c.Short, fmt.Sprintf("  %-12s", c.Name())))
	}
	return b.String()
}

// nameCommands returns one row with the title of a group and the names of its commands.
func nameCommands(g commandGroup) string {
	var names []string
	for _, c := range g.commands {
		names = append(names, c.Name())
	}
	return wrapText(strings.Join(names, ", "), fmt.Sprintf("  %-13s", g.title))
}

// describeFlags returns the rows of some flags. pflag adds [=true|false] to each switch that it recognises, so it gets a plain value.
func describeFlags(flags *pflag.FlagSet) string {
	plain := pflag.NewFlagSet("", pflag.ContinueOnError)
	plain.SortFlags = flags.SortFlags
	flags.VisitAll(func(f *pflag.Flag) {
		row := *f
		if f.Value.Type() == "bool" {
			row.Value = struct{ pflag.Value }{f.Value}
		}
		plain.AddFlag(&row)
	})
	return plain.FlagUsagesWrapped(helpWidth)
}

// selectFlags returns the named flags of cmd in that order. Without names it returns all but --help.
func selectFlags(cmd *cobra.Command, names []string) *pflag.FlagSet {
	set := pflag.NewFlagSet(cmd.Name(), pflag.ContinueOnError)
	set.SortFlags = false
	for _, name := range names {
		set.AddFlag(cmd.Flags().Lookup(name))
	}

	if len(names) == 0 {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if f.Name != "help" {
				set.AddFlag(f)
			}
		})
	}
	return set
}

// wrapText fills lines of helpWidth with the words of text, after label and aligned with its end.
// It breaks only at spaces, so flags and paths stay whole.
func wrapText(text, label string) string {
	return termtext.Hang(label, strings.Repeat(" ", len(label)), termtext.Squeeze(text), helpWidth) + "\n"
}

package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// newMan prints the manual page, for packages and for users of go install.
func newMan() *cobra.Command {
	return &cobra.Command{
		Use:     "man",
		Short:   "Print the manual page for all commands",
		Example: `  raftdiag man | man -l -`,
		Hidden:  true,
		Args:    noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return writeMan(cmd.OutOrStdout(), cmd.Root())
		},
	}
}

// writeMan writes the commands below root as one page in the man macros of roff. Package cobra/doc would write a page for each
// command, and add 2 CPU-seconds to the first build.
func writeMan(w io.Writer, root *cobra.Command) error {
	root.InitDefaultHelpFlag() // so that its usage line has [flags]
	var b strings.Builder
	fmt.Fprintf(&b, ".TH RAFTDIAG 1 \"\" \"raftdiag %s\" \"User Commands\"\n", roff(versionString()))
	fmt.Fprintf(&b, ".SH NAME\nraftdiag \\- %s\n", roff(strings.ToLower(root.Short[:1])+root.Short[1:]))
	fmt.Fprintf(&b, ".SH SYNOPSIS\n.B %s\n", roff(root.UseLine()))
	groups := groupCommands(root)

	for i := range groups {
		g := &groups[i]
		g.commands = slices.DeleteFunc(g.commands, func(c *cobra.Command) bool { return c.Name() == "help" || c.Name() == "completion" })
		for _, c := range g.commands {
			fmt.Fprintf(&b, ".br\n.B %s\n", roff(c.UseLine()))
		}
	}

	b.WriteString(".SH DESCRIPTION\n")
	roffText(&b, root.Long)
	for _, g := range groups {
		fmt.Fprintf(&b, ".SH %s COMMANDS\n", strings.ToUpper(g.title))
		for _, c := range g.commands {
			roffCommand(&b, c)
		}
	}

	b.WriteString(".SH EXIT STATUS\n")
	for _, e := range exitCodes {
		fmt.Fprintf(&b, ".TP\n%d\n%s\n", e.code, roff(e.doc))
	}

	_, err := io.WriteString(w, b.String())
	return err
}

// roffCommand writes a section for c, and one for each of its subcommands.
func roffCommand(b *strings.Builder, c *cobra.Command) {
	fmt.Fprintf(b, ".SS %s\n", roff(c.UseLine()))
	roffText(b, cmp.Or(c.Long, c.Short))
	c.NonInheritedFlags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && f.Name != "help" {
			roffFlag(b, f)
		}
	})

	if c.Example != "" {
		b.WriteString(".PP\nExamples:\n")
		roffVerbatim(b, c.Example)
	}

	for _, sub := range c.Commands() {
		roffCommand(b, sub)
	}
}

func roffFlag(b *strings.Builder, f *pflag.Flag) {
	name, usage := pflag.UnquoteUsage(f)
	b.WriteString(".TP\n\\fB")
	if f.Shorthand != "" {
		fmt.Fprintf(b, "\\-%s\\fR, \\fB", f.Shorthand)
	}

	b.WriteString(roff("--" + f.Name))
	b.WriteString("\\fR")
	if name != "" {
		fmt.Fprintf(b, " \\fI%s\\fR", roff(name))
	}
	fmt.Fprintf(b, "\n%s\n", roff(usage))
}

// roffText writes paragraphs. Indented ones keep their layout.
func roffText(b *strings.Builder, text string) {
	for i, paragraph := range strings.Split(strings.TrimSpace(text), "\n\n") {
		if i > 0 {
			b.WriteString(".PP\n")
		}
		if strings.HasPrefix(paragraph, " ") {
			roffVerbatim(b, paragraph)
			continue
		}
		for line := range strings.Lines(paragraph) {
			b.WriteString(roff(strings.TrimSuffix(line, "\n")) + "\n")
		}
	}
}

func roffVerbatim(b *strings.Builder, text string) {
	b.WriteString(".nf\n")
	for line := range strings.Lines(text) {
		b.WriteString(roff(strings.TrimSuffix(line, "\n")) + "\n")
	}
	b.WriteString(".fi\n")
}

// roff escapes the characters that are special in roff.
func roff(s string) string {
	s = strings.NewReplacer(`\`, `\e`, `-`, `\-`).Replace(s)
	if strings.HasPrefix(s, ".") || strings.HasPrefix(s, "'") {
		s = `\&` + s
	}
	return s
}

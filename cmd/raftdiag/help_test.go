package main

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Every help text fits 80 columns, -h also fits 24 rows with the prompt, and --help lists every flag and subcommand.
func TestHelpFitsTheTerminal(t *testing.T) {
	root := newRoot()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		help := map[string]string{}
		for _, flag := range []string{"-h", "--help"} {
			var out bytes.Buffer
			if code := run(t.Context(), append(strings.Fields(cmd.CommandPath())[1:], flag), nil, &out, &out); code != 0 {
				t.Fatalf("%s %s exits with %d:\n%s", cmd.CommandPath(), flag, code, &out)
			}
			help[flag] = out.String()
			for line := range strings.SplitSeq(out.String(), "\n") {
				if n := utf8.RuneCountInString(line); n > 80 {
					t.Errorf("%s %s has a line of %d columns: %s", cmd.CommandPath(), flag, n, line)
				}
			}
		}
		if n := strings.Count(help["-h"], "\n"); n > 23 {
			t.Errorf("%s -h has %d rows (hint: choose its commonFlags)", cmd.CommandPath(), n)
		}
		if short := help["-h"]; strings.Contains(short, "|\n\n") || strings.Contains(short, "\\\n\n") {
			t.Errorf("%s -h ends in the middle of an example:\n%s", cmd.CommandPath(), short)
		}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden && !strings.Contains(help["--help"], " --"+f.Name+" ") {
				t.Errorf("%s --help does not list --%s", cmd.CommandPath(), f.Name)
			}
		})
		for _, sub := range cmd.Commands() {
			// A command has a row of its own, or is in the row of its group.
			isListed := regexp.MustCompile(`(?m)^  (` + sub.Name() + ` |[A-Z]\w+ +(\w+, )*` + sub.Name() + `(,|$))`)
			if !sub.Hidden && !isListed.MatchString(help["--help"]) {
				t.Errorf("%s --help does not list %s", cmd.CommandPath(), sub.Name())
			}
			check(sub)
		}
	}
	check(root)
}

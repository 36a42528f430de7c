package main

import (
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/hypotheses"
)

// allowFlag adds --allow with its completion.
func allowFlag(cmd *cobra.Command, rules *[]string) {
	defineAllow(cmd.Flags(), rules)
	completeAllow(cmd)
}

func defineAllow(flags *pflag.FlagSet, rules *[]string) {
	flags.Var((*allowedRules)(rules), "allow", "accept a `RULE` that the program breaks by design: list it, and do not fail; repeatable")
}

// completeAllow lists the catalogue only on demand, so that no command pays for it at its start.
func completeAllow(cmd *cobra.Command) {
	err := cmd.RegisterFlagCompletionFunc("allow", func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return hypotheses.AllowableNames(), cobra.ShellCompDirectiveNoFileComp
	})
	if err != nil { // only for a flag that does not exist
		panic(err)
	}
}

// allowedRules is the value of --allow. A mistyped name is refused, since it would accept nothing.
type allowedRules []string

func (a *allowedRules) String() string { return strings.Join(*a, ",") }
func (a *allowedRules) Type() string   { return "strings" }

func (a *allowedRules) Set(list string) error {
	known := hypotheses.AllowableNames()
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains(known, name) {
			return errors.New("no such rule can be allowed" + didYouMean(name, known))
		}
		*a = append(*a, name)
	}
	return nil
}

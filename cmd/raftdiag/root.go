package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// newRoot wires the commands. groupCommands assigns them to the sections of the help.
func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "raftdiag INPUT...",
		Short: "Diagnose a stuck Raft cluster from its logs",
		Long: `raftdiag finds out why a Raft cluster is stuck. Pipe in the structured logs of all nodes, or
pass their files. It follows the stuck entry, and reports where it stops, the log lines that
show it, and the next step. It also reads the default logs of etcd, Consul, Kafka, NATS and
other servers (see "raftdiag explain limits"). "raftdiag run --trace" diagnoses a test in Go or Rust that logs
nothing.

Without a command, raftdiag runs analyze. If an INPUT has the name of a command, write
it as a path, such as ./data.`,
		Example: `  raftdiag demo
  ./my-cluster 2>&1 | raftdiag -
  raftdiag analyze node1.log node2.log node3.log
  raftdiag explain logging go
  raftdiag check node*.log
  raftdiag -o markdown=post-mortem.md logs/
  raftdiag run -- go test -v ./...
  raftdiag run --trace -- cargo test
  kubectl logs -n kube-system -l component=etcd --prefix --tail=-1 | raftdiag -`,
		Version:       versionString(),
		Args:          cobra.ArbitraryArgs,
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE:          unknownCommand,
		// Shells offer the commands, and files if none matches.
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault),
	}

	root.SetHelpFunc(printHelp)
	root.SetVersionTemplate("raftdiag {{.Version}}\n")
	root.SetFlagErrorFunc(explainFlagError)

	root.AddCommand(
		newAnalyze(),
		newRun(),
		newStress(),
		newWatch(),
		newTimeline(),
		newDigest(),
		newDiff(),
		newEvents(),
		newFormats(),
		newCheck(),
		newExplain(),
		newCollect(),
		newKube(),
		newData(),
		newMCP(),
		newScan(),
		newJudge(),
		newMerge(),
		newDemo(),
		newCluster(),
		newGrade(),
		newVersion(),
		newMan(),
	)
	return root
}

// run executes one command line and returns the exit code.
func run(ctx context.Context, args []string, in io.Reader, out, errOut io.Writer) (code int) {
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintln(errOut, "raftdiag:", abort.DescribePanic(p, debug.Stack()))
			code = exit.Internal
		}
	}()

	root := newRoot()
	if isPlugin() {
		args = addPluginCommand(root, args)
	}

	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errOut)
	root.SetArgs(addDefaultCommand(root, args))
	return exitCode(root.ExecuteContext(ctx), errOut)
}

// addDefaultCommand inserts analyze into a command line that has inputs or flags, but no command. If the first
// argument is neither a command nor an input, it keeps only that, for unknownCommand to report.
func addDefaultCommand(root *cobra.Command, args []string) []string {
	if len(args) == 0 {
		return args
	}

	if args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd {
		typed := args[1:max(1, len(args)-1)] // the last word is incomplete
		if full := addDefaultCommand(root, typed); len(full) > len(typed) && full[0] == "analyze" {
			return slices.Concat(args[:1], full, args[len(args)-1:])
		}
		return args
	}

	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	if cmd, _, _ := root.Find(args); cmd != root && !isPathNamedAsCommand(cmd, args) {
		return args
	}

	analyze := newAnalyze()
	analyze.InitDefaultHelpFlag()
	_ = analyze.ParseFlags(args) // the command that runs reports a bad flag
	switch words := analyze.Flags().Args(); {
	case len(words) > 0 && isInput(words[0]):
	case analyze.Flags().Changed("help") || slices.Contains(args, "--version") || slices.Contains(args, "-v"):
		return args
	case len(words) > 0:
		return []string{"--", words[0]}
	}
	return slices.Concat([]string{"analyze"}, args)
}

// isPathNamedAsCommand reports whether args mean a path named check or stress, as they did before there were such commands. They do
// if it exists, unless the command comes first and has an input, a flag of its own, or asks for help.
func isPathNamedAsCommand(cmd *cobra.Command, args []string) bool {
	name := cmd.Name()
	if name != "check" && name != "stress" || !isInput(name) {
		return false
	}

	analyze := newAnalyze()
	analyze.InitDefaultHelpFlag()
	hasOwnFlag := analyze.ParseFlags(args) != nil
	hasInput := len(analyze.Flags().Args()) > 1
	return args[0] != name || !hasInput && !hasOwnFlag && !analyze.Flags().Changed("help")
}

// isInput reports whether word is meant as an input: it exists, or it has a character that no command has.
func isInput(word string) bool {
	_, err := os.Stat(word)
	return err == nil || word == "-" || strings.ContainsAny(word, `/\.=*?[`)
}

// unknownCommand handles a command line that has neither a command nor an input.
func unknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		writeShortHelp(cmd.ErrOrStderr(), cmd)
		return exit.Usagef("no command or input (hint: raftdiag logs/, or raftdiag - to read standard input)")
	}

	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}

	if slices.Contains(names, args[0]) {
		return exit.Usagef("flags must follow the command (hint: raftdiag %s --help)", args[0])
	}
	if args[0] == "fetch" {
		return exit.Usagef("fetch is a separate program, raftdiag-fetch (hint: in a checkout, go -C fetch install ./cmd/raftdiag-fetch)")
	}
	return exit.Usagef("unknown command or file %q%s", args[0], cmp.Or(didYouMean(args[0], names), " (hint: raftdiag --help)"))
}

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/shell"
)

// newRoot wires the commands.
func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "raftdiag",
		Short: "diagnose a stuck Raft cluster from its logs",
		Long: `raftdiag reads the logs of a stuck Raft cluster and says what is wrong, which log
lines prove it and what to do first. It reads etcd, Consul, NATS, TiKV and others as
they are ("raftdiag explain limits" says what their logs cannot show), and programs
that log their Raft messages in more detail ("raftdiag explain logging").`,
		Example: `  raftdiag analyze node1.log node2.log node3.log
  kubectl logs -n kube-system -l component=etcd --prefix --tail=-1 | raftdiag analyze
  raftdiag demo no-response
  raftdiag formats node1.log
  raftdiag explain H3`,
		Version:       versionString(),
		Args:          cobra.ArbitraryArgs,
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE:          unknownCommand,
	}
	root.SetVersionTemplate("raftdiag {{.Version}}\n")
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return usagef("%w (hint: %s --help)", err, cmd.CommandPath())
	})
	root.AddCommand(
		newAnalyze(),
		newRun(),
		newWatch(),
		newTimeline(),
		newDigest(),
		newDiff(),
		newEvents(),
		newFormats(),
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

// run executes one command line and answers the exit code.
func run(ctx context.Context, args []string, in io.Reader, out, errOut io.Writer) (code int) {
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(errOut, "raftdiag: internal error: %v\n%s", p, debug.Stack())
			code = exitInternal
		}
	}()
	root := newRoot()
	if isPlugin() {
		args = addPluginCommand(root, args)
	}
	root.SetArgs(args)
	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errOut)
	return exitCode(root.ExecuteContext(ctx), errOut)
}

// unknownCommand answers a command line that names no command.
func unknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		cmd.SetOut(cmd.ErrOrStderr())
		_ = cmd.Help()
		return usagef("no command (hint: raftdiag analyze INPUT...)")
	}
	if _, err := os.Stat(args[0]); err == nil {
		return usagef("%q is no command (hint: raftdiag analyze %s)", args[0], shell.Files(args...))
	}
	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}
	return usagef("%q is no command%s", args[0], didYouMean(args[0], names))
}

package main

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/collect"
)

func newCollect() *cobra.Command {
	var o collect.Options
	var way string
	var files []string
	cmd := &cobra.Command{
		Use:   "collect SYSTEM [NODE...]",
		Short: "print a script that gathers logs and states of all nodes",
		Long: `collect prints a shell script that asks each node of a cluster for the state of its
Raft, twice, copies its logs, and puts all into one archive for raftdiag analyze. The
script only reads, and runs in any POSIX shell. Passwords, tokens and keys are left out.
Read it, then run it where the nodes can be reached; raftdiag itself connects to nothing.

--by says how the script reaches the nodes: ssh (without a NODE: only this machine),
local, docker or kubectl. The default is how the system mostly runs. NODE is a machine, a
container or a pod; docker and kubectl find them by name and label. They can also be given
to the script. A flag that has no effect on the script gets a warning. The script
lists each request that failed, on its standard error and in the archive's missed.md.

raftdiag explain commands SYSTEM says what the outputs decide.`,
		Example: `  raftdiag collect etcd > collect.sh
  sh collect.sh m1 m2 m3
  raftdiag analyze raftdiag-etcd-*.tar.gz

  raftdiag collect nats --by kubectl --namespace messaging | sh
  raftdiag collect etcd --url https://127.0.0.1:2379 --cacert ca.crt --cert c.crt --key c.key m1 m2 m3
  raftdiag collect rabbitmq --group orders mq1 mq2 mq3`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return usagef("which system? (hint: raftdiag collect etcd; raftdiag explain systems lists them)")
			}
			return nil
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return collect.Systems(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			packs, err := userPacks(files)
			if err != nil {
				return err
			}
			system, err := systemNamed(args[0], packs)
			if err != nil {
				return err
			}
			if way != "" && !slices.Contains(collect.Ways(), way) {
				return usagef("--by is one of %s, not %q%s", strings.Join(collect.Ways(), ", "), way, didYouMean(way, collect.Ways()))
			}
			o.Packs, o.Way, o.Nodes = packs, collect.Way(way), args[1:]
			for _, n := range o.Nodes {
				if strings.HasPrefix(n, "-") || strings.ContainsAny(n, " \t\n") {
					return usagef("%q is no name of a node", n)
				}
			}
			if o.URL, err = withoutUser(o.URL); err != nil {
				return err
			}
			script, err := collect.Script(system, o)
			if errors.Is(err, collect.ErrNoScript) {
				return usagef("no script gathers the state of %s (hint: raftdiag explain commands %s; docs/LOGS.md says how to collect logs)", packs.Info(system).Title, system)
			}
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("minutes") && o.Minutes <= 0 {
				return usagef("--minutes counts from 1")
			}
			for _, flag := range collect.ListUnusedFlags(system, o) {
				if cmd.Flags().Changed(flag) {
					fmt.Fprintf(cmd.ErrOrStderr(), "raftdiag: warning: --%s has no effect on this script for %s (hint: leave it out, or choose another way with --by)\n", flag, packs.Info(system).Title)
				}
			}
			if origin := collect.Origin(system, packs); origin != "" {
				fmt.Fprintln(cmd.ErrOrStderr(), "raftdiag: "+origin)
			}
			if _, err := io.WriteString(cmd.OutOrStdout(), script); err != nil && !isClosed(err) {
				return err
			}
			return nil
		},
	}
	formatFileFlag(cmd, &files)
	f := cmd.Flags()
	f.StringVar(&way, "by", "", "reach the nodes by `WAY`: ssh, local, docker or kubectl (default as the system mostly runs)")
	addRequestFlags(cmd, &o)
	f.StringVar(&o.Unit, "unit", "", "systemd `UNIT` that has the log")
	f.StringVarP(&o.Namespace, "namespace", "n", "", "`NAMESPACE` of the pods")
	f.StringVarP(&o.Selector, "selector", "l", "", "`LABELS` of the pods")
	f.StringVarP(&o.Container, "container", "c", "", "`CONTAINER` in the pods, or part of the names of Docker's containers")
	_ = cmd.RegisterFlagCompletionFunc("by", cobra.FixedCompletions(collect.Ways(), cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// addRequestFlags adds the flags that say what the nodes are asked.
func addRequestFlags(cmd *cobra.Command, o *collect.Options) {
	f := cmd.Flags()
	f.IntVar(&o.Minutes, "minutes", 60, "copy the logs of the last `N` minutes, where the log can be cut by time")
	f.StringVar(&o.Group, "group", "", "ask for this Raft `GROUP`: a queue, range, region or account")
	f.StringVar(&o.URL, "url", "", "`URL` at which a node answers on its own machine")
	f.StringVar(&o.TLS.CACert, "cacert", "", "`FILE` on the nodes with the certificate of the authority")
	f.StringVar(&o.TLS.Cert, "cert", "", "`FILE` on the nodes with the client's certificate")
	f.StringVar(&o.TLS.Key, "key", "", "`FILE` on the nodes with the client's key; it is used and not copied")
}

// withoutUser is an address without a user and password: the script is for others to
// read too.
func withoutUser(address string) (string, error) {
	if address == "" {
		return "", nil
	}
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return "", usagef("--url wants an address such as http://127.0.0.1:2379")
	}
	u.User = nil
	return strings.TrimSuffix(u.String(), "/"), nil
}

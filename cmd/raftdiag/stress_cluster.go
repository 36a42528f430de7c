package main

import (
	"bytes"
	"cmp"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// stressCluster has the arguments that say how to run a cluster and to read its logs. The journal keeps them for --from.
type stressCluster struct {
	procfile, envFile string
	formatFiles       []string
	folder            string // to which those paths are relative; empty for the working folder

	put, get, client, write, read, okText, setup, build string

	nodes       []string
	allowed     []string
	sharedPorts []int
	lag, rate   int
	timeout     time.Duration

	isTraced, isLinearizable, usesHostNetwork, hasNoData bool
}

// mostLag catches a mistyped count. So many writes take about half an hour.
const mostLag = 100_000

// mostRate is more than the clients can reach.
const mostRate = 1_000_000

func (c *stressCluster) define(flags *pflag.FlagSet) {
	flags.StringVar(&c.put, "put", "", "`COMMAND` or HTTP request that sets the key $K to $V through node $I")
	flags.StringVar(&c.get, "get", "", "`COMMAND` or HTTP request that gives the value of $K through node $I")
	flags.StringVar(&c.client, "client", "", "in place of both: a lasting client `COMMAND`")
	flags.StringVar(&c.okText, "ok", "", "a write succeeds only if its reply has `TEXT`, as for a server that refuses with HTTP 200")
	flags.IntVar(&c.rate, "rate", stress.DefaultRate, "the highest `NUMBER` of writes a second")
	flags.StringVar(&c.write, "write", "", "in place of --put: `COMMAND` or request that writes $N through node $I")
	flags.StringVar(&c.read, "read", "", "in place of --get: `COMMAND` or request that succeeds if node $I has the write $N")
	flags.BoolVar(&c.isLinearizable, "linearizable", false, "also overwrite and read a few keys through each node, and fail on a stale read")
	flags.StringVar(&c.setup, "setup", "", "shell `COMMAND` to run once after the first start, as for joins")
	flags.StringVar(&c.build, "build", "", "shell `COMMAND` to run once before the first start, on the host's network")
	flags.BoolVar(&c.hasNoData, "no-data", false, "run nodes whose commands do not mention $DATA, since they have no data to protect")
	flags.BoolVar(&c.usesHostNetwork, "host-network", false, "let nodes and clients reach this machine's network, and not only each other")
	flags.IntSliceVar(&c.sharedPorts, "shared-port", nil,
		"on the host's network: a `PORT` that may be in use, since it is no node's (repeatable)")
	flags.BoolVar(&c.isTraced, "trace", false, "trace etcd's raft, hashicorp/raft or raft-rs in what --build or the nodes build")
	flags.StringSliceVar(&c.nodes, "nodes", nil, "the `NAMES` of the members in the Procfile; other processes are only started")
	flags.StringVar(&c.envFile, "env", "", "load all variables of `FILE`, in place of those that the Procfile needs from .env")
	flags.IntVar(&c.lag, "lag", 100, "the `NUMBER` of writes that a follower misses in long-lag")
	flags.DurationVar(&c.timeout, "timeout", journal.DefaultTimeout, "longest `DURATION` of each wait")
	defineAllow(flags, &c.allowed)
	flags.StringArrayVar(&c.formatFiles, "format-file", nil,
		"load a custom log format or pack from `FILE` (repeatable; see raftdiag formats --help)")
}

// newClusterFlags returns only the flags of a stressCluster, in the order of their definition.
func newClusterFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("stress", pflag.ContinueOnError)
	flags.SortFlags = false
	flags.Usage = func() {}
	new(stressCluster).define(flags)
	return flags
}

// listValues returns the values with which a flag has to be given again.
func listValues(flag *pflag.Flag) []string {
	if list, ok := flag.Value.(pflag.SliceValue); ok {
		return list.GetSlice()
	}
	return []string{flag.Value.String()}
}

// listArguments returns the arguments that give c, whose flags are among all.
func (c *stressCluster) listArguments(all *pflag.FlagSet) []string {
	words := []string{c.procfile}
	if strings.HasPrefix(c.procfile, "-") {
		words[0] = "./" + c.procfile
	}

	newClusterFlags().VisitAll(func(known *pflag.Flag) {
		flag := all.Lookup(known.Name)
		if !flag.Changed {
			return
		}
		for _, value := range listValues(flag) {
			if flag.NoOptDefVal != "" { // it takes no further word
				words = append(words, "--"+flag.Name+"="+value)
			} else {
				words = append(words, "--"+flag.Name, value)
			}
		}
	})
	return words
}

func (c *stressCluster) resolve(path string) string {
	if path == "" || c.folder == "" || filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(c.folder, path)
}

func (c *stressCluster) resolveAll(paths []string) (resolved []string) {
	for _, path := range paths {
		resolved = append(resolved, c.resolve(path))
	}
	return resolved
}

// listOptions checks the arguments, and reads the files that they name.
func (c *stressCluster) listOptions(flags *pflag.FlagSet) (o *stress.Options, err error) {
	o = &stress.Options{Write: cmp.Or(c.put, c.client, c.write), Read: cmp.Or(c.get, c.client, c.read),
		HasKeys: c.put+c.client != "", IsLasting: c.client != "", Rate: c.rate,
		Setup: c.setup, Build: c.build, Members: c.nodes, Lag: c.lag, Timeout: c.timeout, IsLinearizable: c.isLinearizable,
		UsesHostNetwork: c.usesHostNetwork, SharedPorts: c.sharedPorts, Allowed: c.allowed}
	if flags.Changed("ok") {
		o.OKText = &c.okText
	}

	switch {
	case !stress.IsSupported:
		return nil, exit.Usagef("stress needs process groups and SIGSTOP, which %s lacks (hint: run it on Linux, macOS or WSL)", runtime.GOOS)
	case c.procfile == "" || strings.TrimSpace(o.Write) == "":
		return nil, exit.Usagef("stress needs a Procfile and --put or --write, or --client (hint: raftdiag stress --help)")
	case c.client != "" && c.put+c.get+c.write+c.read != "":
		return nil, exit.Usagef("--client cannot be combined with --put, --get, --write or --read")
	case c.client != "" && o.OKText != nil:
		return nil, exit.Usagef("--ok cannot be combined with --client (hint: have the client answer a refusal with error TEXT)")
	case c.put+c.get != "" && c.write+c.read != "":
		return nil, exit.Usagef("--put and --get cannot be combined with --write or --read (hint: each of them gets $K, $V and $N)")
	case c.isLinearizable && (!o.HasKeys || strings.TrimSpace(o.Read) == ""):
		return nil, exit.Usagef("--linearizable needs --put and --get, or --client")
	case c.rate < 1 || c.rate > mostRate:
		return nil, exit.Usagef("--rate must be from 1 to %d", mostRate)
	case c.timeout <= 0:
		return nil, exit.Usagef("--timeout must be positive")
	case c.lag < 1 || c.lag > mostLag:
		return nil, exit.Usagef("--lag must be from 1 to %d", mostLag)
	case slices.ContainsFunc(c.sharedPorts, func(port int) bool { return port < 1 || port > stress.HighestPort }):
		return nil, exit.Usagef("--shared-port must be from 1 to %d", stress.HighestPort)
	}

	if o.Procfile, err = stress.ReadProcfile(c.resolve(c.procfile)); err != nil {
		return nil, exit.Usagef("%w", err)
	}
	if err := o.Procfile.CheckMembers(c.nodes); err != nil {
		return nil, exit.Usagef("--nodes: %w", err)
	}
	for _, command := range o.ListCommands() {
		if err := checkSyntax(command); err != nil {
			return nil, err
		}
	}

	o.Formats, err = formatFiles(c.resolveAll(c.formatFiles))
	return o, err
}

// checkSyntax has the shell parse a command without running it.
func checkSyntax(command stress.Command) error {
	if command.IsRequest() {
		return nil
	}

	complaint, err := exec.Command("/bin/sh", "-n", "-c", command.Text).CombinedOutput()
	if err != nil {
		return exit.Usagef("%s cannot be run: %q (hint: it runs under /bin/sh, which may not be bash)",
			command.Name, secrets.Hide(cmp.Or(string(bytes.TrimSpace(complaint)), err.Error())))
	}
	return nil
}

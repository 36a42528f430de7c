package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/report"
)

func newCluster() *cobra.Command {
	var (
		c      cluster.Config
		faults []string
		voice  string
		out    string
		list   bool
		lab    virtualRun
	)

	cmd := &cobra.Command{
		Use:   "cluster",
		Short: "Run a Raft cluster with injected faults and record its logs",
		Long: `cluster runs a Raft cluster on this machine: nodes that use gRPC over loopback and
store their data on disk, a client that writes, and the faults that you choose.
Each node logs to nodeN.log in --out, or to standard output with the prefix
"nodeN | ". It replaces no file. An interrupt stops the cluster and removes
everything but the logs.

--list-faults lists the faults by their expected diagnosis. Follow it with names of
faults, with a hypothesis such as H3, or with "all" to get their parameters.

A fault with at=0s takes effect before the first message. "leader" then means the
first node, which campaigns before the others. A fault that needs a running leader
or committed entries, such as log-lost, starts after the first commit instead.

With --virtual, the same nodes run on a virtual clock, and a run takes
milliseconds. --seed picks whatever you do not set: the cluster, the time of the
fault and the log format. The same seed produces identical logs. --out also
receives truth.json, which records what happened to every message and proposal.`,
		Example: `  raftdiag cluster --for 10s | raftdiag analyze
  raftdiag cluster --fault drop-responses:at=2s --for 8s --out logs/
  raftdiag cluster --nodes 5 --groups 3 --voice readyloop --for 5s --out five/
  raftdiag cluster --virtual --seed 7 --fault drop-responses --out seed-7/
  raftdiag cluster --virtual --groups 2000 --for 5s --out many/
  raftdiag cluster --list-faults
  raftdiag cluster --list-faults drop-responses`,
		Args: func(cmd *cobra.Command, args []string) error {
			if list {
				return nil
			}
			return noArgs(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
			if list {
				return listFaults(stdout, args)
			}

			warnLateFaults(stderr, faults)
			var err error
			if lab.on {
				return lab.run(cmd, &c, faults, out)
			}
			if cmd.Flags().Changed("seed") || cmd.Flags().Changed("damage") {
				return exit.Usagef("--seed and --damage require --virtual")
			}
			if c.Voice, err = parseVoice(voice); err != nil {
				return err
			}
			if c.Faults, err = parseFaults(faults); err != nil {
				return err
			}

			if !hasPositiveSettings(&c) {
				return exit.Usagef("--nodes, --groups, --rate and --timeout must be greater than 0")
			}
			if c.Duration <= 0 {
				c.Duration = -1 // until interrupted
			}
			if err := c.Check(); err != nil {
				return exit.Usagef("%w", err)
			}
			if out == "" {
				return runCluster(cmd.Context(), c, "", stdout)
			}
			return recordCluster(cmd.Context(), c, out, stderr)
		},
	}

	flags := cmd.Flags()
	flags.IntVar(&c.Nodes, "nodes", 3, "number of nodes")
	flags.IntVar(&c.Groups, "groups", 1, "number of Raft groups on each node")
	flags.StringArrayVar(&faults, "fault", nil, "`FAULT` to inject, as NAME or NAME:key=value,... (repeatable; see --list-faults)")
	flags.DurationVar(&c.Duration, "for", 0, "how long to run (default until interrupted)")
	flags.StringVar(&out, "out", "", "`DIR` for the logs, one file per node (default stdout)")
	flags.StringVar(&voice, "voice", cluster.Statements.String(), "logging `STYLE` of the nodes: "+strings.Join(voiceNames(), ", "))
	flags.BoolVar(&c.PreVote, "pre-vote", false, "enable PreVote: campaign only if a majority would vote")
	flags.BoolVar(&c.CheckQuorum, "check-quorum", false, "enable CheckQuorum: a leader steps down when it loses contact with a majority")
	flags.BoolVar(&c.AsyncWrites, "async-writes", false, "write to storage and apply entries asynchronously")
	flags.Float64Var(&c.Rate, "rate", 10, "proposals per second, across all groups")
	flags.DurationVar(&c.Timeout, "timeout", time.Second, "client timeout for a proposal")
	flags.StringVar(&c.Dir, "dir", "", "`DIR` for the nodes' data (default a temporary directory)")
	flags.BoolVar(&lab.on, "virtual", false, "run on a virtual clock; --seed picks whatever no flag sets")
	flags.Uint64Var(&lab.seed, "seed", 1, "`SEED` of a virtual run")
	flags.StringVar(&lab.damage, "damage", "none", "`DAMAGE` to apply to the logs of a virtual run (see raftdiag grade --help)")
	flags.BoolVar(&list, "list-faults", false, "list the faults, or describe those that follow, and exit")
	complete(cmd, "fault", faultNames())
	complete(cmd, "voice", voiceNames())
	return cmd
}

// hasPositiveSettings validates --nodes, --groups, --rate and --timeout.
func hasPositiveSettings(c *cluster.Config) bool {
	return !(min(c.Nodes, c.Groups) < 1 || c.Rate <= 0 || c.Timeout <= 0)
}

func voiceNames() []string {
	var names []string
	for _, v := range cluster.Voices() {
		names = append(names, v.String())
	}
	return names
}

func parseVoice(name string) (cluster.Voice, error) {
	v, err := cluster.ParseVoice(name)
	if err != nil {
		return v, exit.Usagef("--voice: %w", err)
	}
	return v, nil
}

func faultNames() []string {
	var names []string
	for _, f := range cluster.Faults() {
		names = append(names, f.Name)
	}
	return names
}

func parseFaults(texts []string) ([]cluster.Fault, error) {
	var faults []cluster.Fault
	for _, text := range texts {
		f, err := parseFault(text)
		if err != nil {
			return nil, err
		}
		faults = append(faults, f)
	}
	return faults, nil
}

func parseFault(text string) (cluster.Fault, error) {
	f, err := cluster.ParseFault(text)
	if err == nil {
		return f, nil
	}

	name, _, _ := strings.Cut(text, ":")
	names := faultNames()
	if slices.Contains(names, name) {
		return f, exit.Usagef("fault %s: %w (hint: raftdiag cluster --list-faults %s)", text, err, name)
	}

	hint := cmp.Or(didYouMean(name, names), " (hint: raftdiag cluster --list-faults)")
	return f, exit.Usagef("unknown fault %q%s", name, hint)
}

// warnLateFaults warns about faults with at=0s that cannot start at boot.
func warnLateFaults(w io.Writer, texts []string) {
	for _, text := range texts {
		f, err := cluster.ParseFault(text)
		if info, _ := cluster.Lookup(f.Name); err == nil && f.At == 0 && !info.CanBeginAtBoot() {
			fmt.Fprintf(w, "raftdiag: warning: %s cannot start at boot; it starts after the first commit\n", f.Name)
		}
	}
}

// recordCluster runs the cluster with its logs in dir. Standard output stays empty, so it says on stderr what is happening.
func recordCluster(ctx context.Context, c cluster.Config, dir string, stderr io.Writer) error {
	if err := prepareLogDir(dir); err != nil {
		return exit.Usagef("--out: %w", err)
	}

	until := "until you press Ctrl-C"
	if c.Duration > 0 {
		until = "for " + c.Duration.String()
	}
	fmt.Fprintf(stderr, "raftdiag: running %s %s\n", phrase.CountOf(c.Nodes, "node"), until)

	if err := runCluster(ctx, c, dir, io.Discard); err != nil {
		return err
	}
	announceLogs(stderr, "the logs", dir, []string{dir})
	return nil
}

// nodeLogName matches the names that [clusterLogs] gives its files.
var nodeLogName = regexp.MustCompile(`^node\d+\.log$`)

// listNodeLogs returns the paths in dir that are named like the logs of the cluster.
func listNodeLogs(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(cmp.Or(dir, "."))
	for _, e := range entries {
		if nodeLogName.MatchString(e.Name()) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, err
}

// prepareLogDir creates the directory for the logs of a run. It refuses one with the log of any node, since even a log that this run
// would not replace would be diagnosed as a part of it.
func prepareLogDir(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}

	logs, err := listNodeLogs(dir)
	if err != nil {
		return err
	}
	return overwrite.CheckNew(logs...)
}

// announceLogs says what was written to dir, and how to diagnose the logs among it.
func announceLogs(w io.Writer, what, dir string, logs []string) {
	next := ""
	if len(logs) > 0 {
		next = fmt.Sprintf(" (next: %s analyze %s)", invocation(), shell.Files(logs...))
	}
	fmt.Fprintf(w, "raftdiag: wrote %s to %s%s\n", what, report.Safe(dir), next)
}

// runCluster runs the cluster until its duration has elapsed or ctx is cancelled. Neither is an error. The logs go to
// dir, which must exist, or to stdout if that is empty.
func runCluster(ctx context.Context, c cluster.Config, dir string, stdout io.Writer) error {
	logs := &clusterLogs{dir: dir, out: stdout}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	logs.broken = cancel
	c.Log = logs.node
	_, err := cluster.Run(ctx, c)
	return errors.Join(err, logs.close())
}

// clusterLogs are the nodes' logs: files in a directory, or one stream in which
// every line begins with its node.
type clusterLogs struct {
	dir    string
	out    io.Writer
	broken func() // called when a log cannot be created or the stream is closed

	mu    sync.Mutex
	files []*os.File
	errs  []error
	tails []*prefixed
}

// node opens the log of a node. The cluster calls it once for each node.
func (l *clusterLogs) node(n uint64) io.Writer {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.dir == "" {
		p := &prefixed{logs: l, prefix: fmt.Sprintf("node%d | ", n)}
		l.tails = append(l.tails, p)
		return p
	}

	f, err := overwrite.Create(filepath.Join(l.dir, fmt.Sprintf("node%d.log", n)), 0o666)
	if err != nil {
		l.fail(err)
		return io.Discard
	}

	l.files = append(l.files, f)
	return f
}

func (l *clusterLogs) fail(err error) {
	if len(l.errs) == 0 && !stream.IsClosed(err) {
		l.errs = append(l.errs, err)
	}
	if l.broken != nil {
		l.broken()
	}
}

func (l *clusterLogs) close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range l.tails {
		p.finish()
	}
	for _, f := range l.files {
		l.errs = append(l.errs, f.Close())
	}
	return errors.Join(l.errs...)
}

// A prefixed writer writes whole lines to the shared stream, each prefixed with its node's name.
type prefixed struct {
	logs   *clusterLogs
	prefix string
	rest   []byte // an unterminated line
	out    []byte
}

func (p *prefixed) Write(b []byte) (int, error) {
	p.logs.mu.Lock()
	defer p.logs.mu.Unlock()

	n := len(b)
	p.out = p.out[:0]
	for {
		i := bytes.IndexByte(b, '\n')
		if i < 0 {
			p.rest = append(p.rest, b...)
			break
		}
		p.out = append(p.out, p.prefix...)
		p.out = append(p.out, p.rest...)
		p.out = append(p.out, b[:i+1]...)
		p.rest, b = p.rest[:0], b[i+1:]
	}

	if len(p.out) > 0 {
		if _, err := p.logs.out.Write(p.out); err != nil {
			p.logs.fail(err)
			return 0, err
		}
	}
	return n, nil
}

// finish flushes an unterminated last line.
func (p *prefixed) finish() {
	if len(p.rest) == 0 {
		return
	}
	line := append(append([]byte(p.prefix), p.rest...), '\n')
	if _, err := p.logs.out.Write(line); err != nil {
		p.logs.fail(err)
	}
	p.rest = nil
}

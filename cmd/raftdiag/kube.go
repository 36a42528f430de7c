package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer/inpod"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/collect"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// isPlugin reports whether the program was started under its name as a plugin of kubectl.
func isPlugin() bool {
	return strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe") == "kubectl-raftdiag"
}

// programName returns the command with which the user invokes raftdiag.
func programName() string {
	if isPlugin() {
		return "kubectl raftdiag"
	}
	return "raftdiag"
}

// addPluginCommand makes kube the default command of the kubectl plugin.
func addPluginCommand(root *cobra.Command, args []string) []string {
	builtin := []string{"help", "completion", "--version", cobra.ShellCompRequestCmd, cobra.ShellCompNoDescRequestCmd}
	if len(args) > 0 && (slices.Contains(builtin, args[0]) || slices.ContainsFunc(root.Commands(), func(c *cobra.Command) bool {
		return c.Name() == args[0] || c.HasAlias(args[0])
	})) {
		return args
	}
	return append([]string{"kube"}, args...)
}

// A kubeRun is one run of the command kube.
type kubeRun struct {
	options  collect.Options
	system   model.System // empty for all
	isDryRun bool
	isAll    bool // --all-namespaces was given
	isFull   bool
	extras   analyzeExtras
	dir      string
	color    string

	program     string // see programName
	kubectl     kubectl
	out, errOut io.Writer
}

func newKube() *cobra.Command {
	k := kubeRun{program: programName(), options: collect.Options{Way: collect.Kubectl}}
	cmd := &cobra.Command{
		Use:   "kube [SYSTEM]",
		Short: "Find, collect and diagnose Raft clusters on Kubernetes",
		Long: `kube finds the pods of known systems in all namespaces by their usual labels. For
each cluster it runs the script from "raftdiag collect --by kubectl", which collects
the current and previous logs and the status outputs, and then prints the diagnosis.
It is read-only, and needs kubectl and sh in the PATH. The collected files are kept
in a new directory, and the offered commands use kubectl exec where they can.

When installed as kubectl-raftdiag, as krew and the packages do, raftdiag is a
kubectl plugin, and "kubectl raftdiag" runs this command.

With a SYSTEM, kube looks only for that system, and --selector can match pods with
other labels. --dry-run lists the pods and prints the remaining commands without
running them. The exit code is that of analyze for the worst affected cluster.`,
		Example: `  kubectl raftdiag
  kubectl raftdiag --dry-run
  kubectl raftdiag -A --as admin --full
  kubectl raftdiag vault -n secrets --context prod
  raftdiag kube etcd -l app=my-etcd --minutes 180`,
		Args:              oneArg,
		ValidArgsFunction: completeCollectSystem,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := k.configure(cmd, args); err != nil {
				return err
			}
			clusters, err := k.findClusters(cmd.Context())
			switch {
			case errors.Is(err, errAPIDown), errors.Is(err, errEtcdDown):
				return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("%w.\n%s", err, fmt.Sprintf(adviceWithoutAPI, k.program))}
			case err != nil:
				return exit.Error{Code: exit.NoEvent, Err: err}
			case k.isDryRun:
				return k.printPlans(cmd.Context(), clusters)
			}
			return k.answerAll(cmd.Context(), clusters)
		},
	}

	f := cmd.Flags()
	f.BoolVar(&k.isDryRun, "dry-run", false, "list the pods and print the remaining commands without running them")
	f.StringVarP(&k.options.Namespace, "namespace", "n", "", "search only this `NAMESPACE` (default all)")
	f.StringVarP(&k.options.Selector, "selector", "l", "", "label `SELECTOR` for the pods of SYSTEM")
	f.StringVarP(&k.options.Container, "container", "c", "", "`CONTAINER` that runs SYSTEM")
	f.BoolVarP(&k.isAll, "all-namespaces", "A", false, "search all namespaces, even with -n, and fail if that is not allowed")
	f.String("context", "", "kubeconfig `CONTEXT` to use")
	f.String("kubeconfig", "", "kubeconfig `FILE` to use")
	f.String("cluster", "", "kubeconfig `CLUSTER` to use")
	f.String("user", "", "kubeconfig `USER` to use")
	f.String("as", "", "`USER` or service account to impersonate")
	f.StringArray("as-group", nil, "`GROUP` to impersonate (repeatable)")
	f.String("as-uid", "", "`UID` to impersonate")
	f.DurationVar(&k.kubectl.timeout, "request-timeout", 7*time.Second, "give up if the API server is not ready within this `DURATION`")
	f.BoolVar(&k.isFull, "full", false, "print every finding, not just the first screen")
	payloadsFlag(cmd, &k.extras.showsPayloads)
	f.StringVar(&k.dir, "dir", "", "new `DIR` for the collected files (default raftdiag-TIME)")
	addRequestFlags(cmd, &k.options)
	colorFlags(cmd, &k.color)
	return cmd
}

// configure validates the command line and checks that kubectl and sh are installed.
func (k *kubeRun) configure(cmd *cobra.Command, args []string) (err error) {
	k.out, k.errOut = cmd.OutOrStdout(), cmd.ErrOrStderr()
	if len(args) > 0 {
		if k.system, err = systemNamed(args[0], nil); err != nil {
			return err
		}
		if !slices.Contains(collect.Systems(), string(k.system)) {
			return exit.Usagef("there is no collection script for %s (hint: kubectl logs -l LABELS --prefix --tail=-1 | %s analyze)", k.system, k.program)
		}
	}

	for _, flag := range []string{"selector", "container", "group", "url", "cacert", "cert", "key"} {
		switch {
		case !cmd.Flags().Changed(flag):
		case k.system == "":
			return exit.Usagef("--%s requires a system (hint: %s etcd --%[1]s ...)", flag, k.formatName())
		case slices.Contains(collect.ListUnusedFlags(k.system, k.options), flag):
			return exit.Usagef("--%s has no effect on the queries for %s (hint: omit it)", flag, k.system)
		}
	}

	if k.options.Minutes <= 0 {
		return exit.Usagef("--minutes must be at least 1")
	}
	if k.options.URL, err = withoutUser(k.options.URL); err != nil {
		return err
	}
	if k.kubectl.timeout <= 0 {
		return exit.Usagef("--request-timeout must be positive (hint: --request-timeout 30s)")
	}
	if k.isAll {
		k.options.Namespace = ""
	}

	for _, flag := range inpod.KubectlFlags() {
		if f := cmd.Flags().Lookup(flag); f.Changed {
			values, err := cmd.Flags().GetStringArray(flag)
			if err != nil { // it is not repeatable
				values = []string{f.Value.String()}
			}
			for _, value := range values {
				k.options.KubectlFlags = append(k.options.KubectlFlags, "--"+flag, value)
			}
		}
	}

	k.kubectl.flags, k.kubectl.in, k.kubectl.errOut = k.options.KubectlFlags, cmd.InOrStdin(), k.errOut
	for _, program := range []string{"kubectl", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			return exit.Usagef("%s needs %s in the PATH", k.formatName(), program)
		}
	}

	if k.dir == "" {
		k.dir = "raftdiag-" + time.Now().UTC().Format("20060102T150405Z")
	}
	if _, err := os.Lstat(k.dir); err == nil {
		return exit.Usagef("%s already exists (hint: choose a new directory with --dir)", k.dir)
	}
	return nil
}

// formatName returns this command as the user types it.
func (k *kubeRun) formatName() string {
	if isPlugin() {
		return k.program
	}
	return k.program + " kube"
}

// findClusters lists the pods. If listing all namespaces is forbidden, it falls back to the context's namespace.
func (k *kubeRun) findClusters(ctx context.Context) ([]collect.Cluster, error) {
	list := func(where ...string) ([]collect.Pod, error) {
		args := slices.Concat([]string{"get", "pods"}, where, []string{"-o", "json"})
		if k.options.Selector != "" {
			args = append(args, "-l", k.options.Selector)
		}
		if k.isDryRun {
			fmt.Fprintf(k.out, "# This command was run to find the pods:\n%s\n", k.kubectl.formatCommand(args))
		}
		return k.kubectl.listPods(ctx, args)
	}

	where := []string{"--all-namespaces"}
	if k.options.Namespace != "" {
		where = []string{"-n", k.options.Namespace}
	}
	if !k.isDryRun {
		fmt.Fprintln(k.errOut, "listing pods")
	}

	pods, err := list(where...)
	if errors.Is(err, errForbidden) && k.options.Namespace == "" && !k.isAll {
		fmt.Fprintln(k.errOut, "raftdiag: warning: not allowed to list pods in all namespaces; searching only the context's namespace")
		pods, err = list()
	}
	if err != nil {
		return nil, err
	}

	clusters := collect.FindClusters(pods, k.system, k.options)
	if len(clusters) == 0 {
		return nil,
			fmt.Errorf("no cluster found; pods checked: %d (hint: specify the system and its pod labels, as in %s etcd -l app=my-etcd; "+
				"k3s, Talos and hosted control planes do not run etcd in a pod)", len(pods), k.formatName())
	}
	return clusters, nil
}

func describeCluster(c collect.Cluster) string {
	return fmt.Sprintf("%s in namespace %s: %s", c.Packs.Info(c.System).Title, c.Namespace, strings.Join(c.Nodes, ", "))
}

// printPlans prints the calls of kubectl that the scripts would make.
func (k *kubeRun) printPlans(ctx context.Context, clusters []collect.Cluster) error {
	scratch, err := abort.MkdirTemp("raftdiag-plan")
	if err != nil {
		return err
	}
	defer abort.RemoveAll(scratch)

	fmt.Fprintln(k.out, "# The remaining commands were not run. Each pod's status would be queried twice.")
	for _, c := range clusters {
		c.Folder = scratch
		script, err := c.PlanScript()
		if err != nil {
			return fmt.Errorf("%s: %w", describeCluster(c), err)
		}
		calls, err := exec.CommandContext(ctx, "sh", "-c", script).Output()
		if err != nil {
			return fmt.Errorf("list the commands for %s: %w", describeCluster(c), err)
		}
		fmt.Fprintf(k.out, "\n# %s\n", describeCluster(c))
		for call := range strings.Lines(string(calls)) {
			fmt.Fprintln(k.out, k.kubectl.formatCommand(strings.Split(strings.TrimSuffix(call, "\t\n"), "\t")))
		}
	}
	return nil
}

// answerAll diagnoses each cluster separately, since pods in different clusters may share a name. A failure in one cluster
// does not stop the others.
func (k *kubeRun) answerAll(ctx context.Context, clusters []collect.Cluster) error {
	if err := os.MkdirAll(k.dir, 0o700); err != nil {
		return exit.Usagef("%w (hint: choose another directory with --dir)", err)
	}

	mildestFirst := []int{exit.Healthy, exit.NoEvent, exit.Usage, exit.Internal, exit.Undecided, exit.Fault, exit.Unsafe}
	worst := 0
	named := map[string]int{}
	for i, c := range clusters {
		name := c.Namespace + "_" + string(c.System)
		named[name]++
		if named[name] > 1 {
			name += fmt.Sprintf("_%d", named[name])
		}

		c.Folder = filepath.Join(k.dir, name)
		if i > 0 {
			fmt.Fprintln(k.out)
		}

		fmt.Fprintf(k.out, "== %s\n", describeCluster(c))
		worst = max(worst, slices.Index(mildestFirst, exitCode(k.answer(ctx, c), k.errOut)))
		if ctx.Err() != nil {
			return exit.Error{Code: mildestFirst[max(worst, 1)], Err: errors.New("interrupted")}
		}
	}
	return exit.With(mildestFirst[worst])
}

// answer runs a cluster's script and analyzes its folder.
func (k *kubeRun) answer(ctx context.Context, c collect.Cluster) error {
	script, err := collect.Script(c.System, c.Options)
	if err != nil {
		return err
	}

	cmd := exec.CommandContext(ctx, "sh", "-c", script)
	cmd.Stderr, cmd.WaitDelay = k.errOut, time.Second
	if err := cmd.Run(); err != nil { // logs that end early would look like dead nodes
		return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("collect into %s, which is incomplete: %w", shell.Files(c.Folder), err)}
	}
	if err := c.Target().Save(c.Folder); err != nil {
		return err
	}
	if err := k.checkCollected(ctx, c); err != nil {
		return err
	}

	format := "summary"
	if k.isFull {
		format = "text"
	}

	const quiet = true // the script has already listed the failed requests
	return runAnalyze(ctx, analysis.Query{Inputs: []string{c.Folder}}, window{}, []output{{format: format}}, "",
		failLevel(model.Undecided), k.out, k.errOut, quiet, k.color, k.extras)
}

// forbiddenPattern matches the verb and the resource in the API server's refusal.
var forbiddenPattern = regexp.MustCompile(`cannot (\w+) resource "([\w/]+)"`)

// checkCollected reports the permissions that the script lacked. It returns an error if there is nothing to diagnose.
func (k *kubeRun) checkCollected(ctx context.Context, c collect.Cluster) error {
	missed, _ := os.ReadFile(filepath.Join(c.Folder, "missed.md")) // it is absent if nothing failed
	var denied []string
	for _, m := range forbiddenPattern.FindAllSubmatch(missed, -1) {
		denied = append(denied, fmt.Sprintf("%s %s", m[1], m[2]))
	}

	slices.Sort(denied)
	why := "the failed requests above have the reasons"
	if len(denied) > 0 {
		why = fmt.Sprintf("not allowed to %s in namespace %s (hint: ask for these permissions, or impersonate a user who has them with --as)",
			phrase.List(slices.Compact(denied)), c.Namespace)
	}

	if logs, _ := fs.Glob(os.DirFS(c.Folder), "*/*.log"); len(logs) == 0 {
		if _, err := library.Files(ctx, c.Folder); errors.Is(err, library.ErrNothingRead) {
			return exit.Error{Code: exit.NoEvent, Err: errors.New("no log or status was collected: " + why)}
		}
	}

	if len(denied) > 0 {
		fmt.Fprintf(k.errOut, "raftdiag: warning: evidence is missing: %s\n", why)
	}
	return nil
}

// loadPods returns the pods behind a single input that kube collected, or nil. A redacted report must not name them.
func loadPods(q analysis.Query, stderr io.Writer) *inpod.Target {
	if len(q.Inputs) != 1 || q.Redactor != nil {
		return nil
	}
	pods, err := inpod.Load(q.Inputs[0])
	if err != nil {
		fmt.Fprintf(stderr, "raftdiag: warning: %s; the offered commands do not use kubectl\n", report.Safe(err.Error()))
	}
	return pods
}

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// isolatedVariable is set, to the caller's user id, in the process that runs the drills.
const isolatedVariable = "RAFTDIAG_DRILL_USER"

func runDrills(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("drill", flag.ContinueOnError)
	raftdiag := flags.String("raftdiag", "", "the raftdiag `program` whose steps are followed")
	dir := flags.String("o", "drills", "`directory` for logs and transcripts")
	jobs := flags.Int("j", 6, "drills at a time")
	table := flags.String("table", "", "Markdown `file` whose table of drills is rewritten")
	summary := flags.String("summary", "", "Markdown `file` whose summary of the drills is rewritten")
	rounds := flags.Int("rounds", 3, "maximum rounds of diagnosis and repair; 0 only injects the outages")
	share := flags.Int("repaired", 100, "`percent` of the drills that must be repaired")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if *raftdiag == "" || *jobs < 1 {
		return errors.New("drill needs -raftdiag, and -j of at least 1")
	}
	list, err := matchDrills(flags.Args())
	if err != nil {
		return err
	}
	if os.Getenv(isolatedVariable) == "" {
		for _, d := range list {
			if err := installProduct(ctx, newProduct(d.Product)); err != nil {
				return err
			}
		}
		return runIsolated(ctx)
	}

	outcomes, failures := make([]*Outcome, len(list)), make([]error, len(list))
	slots := make(chan struct{}, *jobs)
	var wg sync.WaitGroup
	var kafka sync.Mutex // the starting JVMs of one cluster cause elections in another
	for i, d := range list {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			if strings.HasPrefix(d.Product, "kafka") {
				kafka.Lock()
				defer kafka.Unlock()
			}
			outcomes[i], failures[i] = d.run(ctx, *raftdiag, filepath.Join(*dir, d.path()), *rounds)
			if failures[i] != nil {
				failures[i] = fmt.Errorf("%s: %w", d.path(), failures[i])
				fmt.Printf("%-36s FAILED\n", d.path())
			} else {
				fmt.Printf("%-36s %s\n", d.path(), strings.Join(outcomes[i].cells(), "; "))
			}
		})
	}
	wg.Wait()
	if err := errors.Join(failures...); err != nil {
		return err
	}
	fmt.Println(sumUp(outcomes))
	if err := replacePart(*table, formatTable(outcomes)); err != nil {
		return err
	}
	if err := replacePart(*summary, sumUp(outcomes)+"\n"); err != nil {
		return err
	}
	if repaired, harmed := countOutcomes(outcomes); harmed > 0 || repaired*100 < *share*len(outcomes) {
		return fmt.Errorf("%d %% must be repaired with no false answer, and none may lose a write without a warning "+
			"(hint: read transcript.txt below %s)", *share, *dir)
	}
	return nil
}

// runIsolated runs this command again in namespaces of its own. The drills then reach no
// network but theirs, and no process or mount outlives them.
func runIsolated(ctx context.Context) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	args := []string{"--net", "--mount", "--pid", "--kill-child", "--mount-proc"}
	if os.Geteuid() != 0 {
		args = append(args, "--map-root-user")
	}
	// The shell stays, as the first process, to reap the servers.
	args = append(args, "bash", "-c", `mount -t tmpfs drills /run && "$@"; exit $?`, "bash", self)
	cmd := exec.CommandContext(ctx, "unshare", append(args, os.Args[1:]...)...)
	cmd.Env = append(os.Environ(), isolatedVariable+"="+strconv.Itoa(os.Geteuid()), "PATH="+os.Getenv("PATH")+":/usr/sbin:/sbin")
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("run in namespaces: %w", err)
	}
	return nil
}

// matchDrills returns the drills that match any pattern, or all if there are no patterns.
func matchDrills(patterns []string) ([]*Drill, error) {
	all := drills()
	if len(patterns) == 0 {
		return all, nil
	}
	var list []*Drill
	for _, pattern := range patterns {
		fits := func(d *Drill) bool {
			ok, _ := path.Match(pattern, d.path()) // a malformed pattern matches nothing
			return ok
		}
		if !slices.ContainsFunc(all, fits) {
			return nil, fmt.Errorf("no drill matches %q (hint: internal/dev/real/README.md lists them, as in etcd-3.6/majority-lost)", pattern)
		}
		for _, d := range all {
			if fits(d) && !slices.Contains(list, d) {
				list = append(list, d)
			}
		}
	}
	return list, nil
}

// cells are the first answer, the result, the lost writes and the last answer.
func (o *Outcome) cells() []string {
	result := "**not repaired**"
	if o.IsRepaired {
		result = "round " + strconv.Itoa(o.Rounds)
	}
	if len(o.Chores) > 0 {
		result += ", manual: " + strings.Join(o.Chores, ", ")
	}
	lost := fmt.Sprintf("%d of %d", o.Lost, o.Acknowledged)
	if !o.IsRepaired && o.Lost == 0 {
		lost = "unknown"
	} else if o.isHarmed() {
		lost += ", **without warning**"
	} else if o.Lost > 0 {
		lost += ", with warning"
	} else {
		lost = "0"
	}
	first, last := o.First.State, o.Last.State
	if o.First.Unsafe {
		first = "unsafe"
	}
	if o.isMisreported() {
		last += ", **false**"
	}
	return []string{strings.TrimSuffix(first+", "+o.First.Cause, ", "), result, lost, last}
}

func countOutcomes(outcomes []*Outcome) (repaired, harmed int) {
	for _, o := range outcomes {
		if o.IsRepaired && !o.isMisreported() {
			repaired++
		}
		if o.isHarmed() {
			harmed++
		}
	}
	return repaired, harmed
}

func sumUp(outcomes []*Outcome) string {
	repaired, harmed := countOutcomes(outcomes)
	return fmt.Sprintf("%d of %d outages were repaired with no false answer afterwards; %d lost acknowledged writes without warning.",
		repaired, len(outcomes), harmed)
}

func formatTable(outcomes []*Outcome) string {
	var b strings.Builder
	b.WriteString("| drill | outage | first answer | repaired in | writes lost | last answer |\n| --- | --- | --- | --- | --- | --- |\n")
	for _, o := range outcomes {
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", o.Drill.path(), o.Drill.Outage, strings.Join(o.cells(), " | "))
	}
	return b.String()
}

// replacePart replaces the text between the markers in a Markdown file. It does nothing if file is empty.
func replacePart(file, text string) error {
	const begin, end = "<!-- drills -->\n", "<!-- /drills -->\n"
	if file == "" {
		return nil
	}

	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}

	before, rest, _ := strings.Cut(string(data), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		return fmt.Errorf("write the results into %s: it lacks %q or %q", file, begin, end)
	}
	return os.WriteFile(file, []byte(before+begin+text+end+after), 0o644)
}

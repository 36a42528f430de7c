package integration

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A kubeAnswer is raftdiag's answer for a directory of collected files.
type kubeAnswer struct {
	State, Cause string
	Steps        []step

	full string // the report that a person reads
}

type step struct {
	Says, On string
	Run      []string
	Heading  *struct{ Title, Origin string }
}

func (c *controlPlane) diagnose(t *testing.T, inputs string) *kubeAnswer {
	t.Helper()
	var report struct{ Answer *kubeAnswer }
	Must(t, json.Unmarshal([]byte(c.run(t, workstation, "kubectl raftdiag analyze --fail-on never -o json "+inputs)), &report))
	report.Answer.full = c.run(t, workstation, "kubectl raftdiag analyze --fail-on never --full "+inputs)
	t.Logf("raftdiag analyze %s:\n%s", inputs, c.run(t, workstation, "kubectl raftdiag analyze --fail-on never "+inputs))
	return report.Answer
}

// expect checks the state, which may be given as "down|impaired", and the cause.
func (d *kubeAnswer) expect(t *testing.T, state string, causes ...string) {
	t.Helper()
	if !slices.Contains(strings.Split(state, "|"), d.State) || !slices.Contains(causes, d.Cause) {
		t.Fatalf("the answer is %s, %s; want %s, %v:\n%s", d.State, d.Cause, state, causes, d.full)
	}
}

// runPlugin runs kubectl raftdiag, and returns the directory of the etcd cluster's files too.
func (c *controlPlane) runPlugin(t *testing.T, flags string) (r Result, dir string) {
	t.Helper()
	c.outputs++
	dir = fmt.Sprintf("collected%d", c.outputs)
	return c.exec(t, workstation, "kubectl raftdiag --dir "+dir+" "+flags), dir + "/kube-system_kubeadm"
}

// diagnoseByPlugin follows the last row of the plugin's screen to the full report.
func (c *controlPlane) diagnoseByPlugin(t *testing.T) *kubeAnswer {
	t.Helper()
	r, dir := c.runPlugin(t, "--request-timeout 1m")
	expectText(t, r.Stdout+r.Stderr, "More: kubectl raftdiag analyze --full "+dir+"\n")
	return c.diagnose(t, dir)
}

// diagnoseBySSH follows the plugin's advice for a dead API server.
func (c *controlPlane) diagnoseBySSH(t *testing.T) *kubeAnswer {
	t.Helper()
	c.outputs++
	dir := fmt.Sprintf("collected%d", c.outputs)
	c.run(t, workstation, "mkdir "+dir+"; cd "+dir+"; kubectl raftdiag collect kubeadm --by ssh > collect.sh; sh collect.sh root@"+
		strings.Join(c.nodes, " root@"))
	return c.diagnose(t, dir+"/raftdiag-*.tar.gz")
}

func expectText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Fatalf("%q is missing from:\n%s", part, text)
		}
	}
}

// follow follows a procedure, and then checks the cluster and the acknowledged writes.
func (c *controlPlane) follow(t *testing.T, d *kubeAnswer, title string) {
	t.Helper()
	c.followSteps(t, d, title)
	c.checkHealthy(t)
}

// findProcedure returns the steps of the first procedure whose title matches a pattern.
func (d *kubeAnswer) findProcedure(t *testing.T, title string) []step {
	t.Helper()
	i := slices.IndexFunc(d.Steps, func(s step) bool { return s.Heading != nil && regexp.MustCompile(title).MatchString(s.Heading.Title) })
	if i < 0 {
		t.Fatalf("no procedure matches %q:\n%s", title, d.full)
	}
	if h := d.Steps[i].Heading; strings.Contains(h.Origin, "untested") {
		t.Errorf("the procedure is not marked as tried: %s", h.Title)
	}
	steps := d.Steps[i+1:]
	if next := slices.IndexFunc(steps, func(s step) bool { return s.Heading != nil }); next >= 0 {
		steps = steps[:next]
	}
	return steps
}

// The targets that a procedure leaves to its reader if the logs do not show which member has the newest data.
const (
	newestMember = "the member with the newest data"
	otherMembers = "each other member in turn"
)

// An operator runs commands as they are printed, on the nodes that their steps name. It fills in only what a step asks for.
type operator struct {
	*controlPlane
	report   string
	newest   string // the node with the highest revision that a command has printed
	revision int
	members  string // the list that member add has printed
}

func (c *controlPlane) followSteps(t *testing.T, d *kubeAnswer, title string) {
	t.Helper()
	o := &operator{controlPlane: c, report: d.full}
	for steps := d.findProcedure(t, title); len(steps) > 0; {
		n := 0
		for n < len(steps) && strings.Contains(steps[n].Says, otherMembers) {
			n++
		}
		if n == 0 {
			o.take(t, steps[0], "")
		}
		for _, other := range c.nodes {
			for _, s := range steps[:n] {
				if other != o.newest {
					o.take(t, s, other)
				}
			}
		}
		steps = steps[max(n, 1):]
	}
}

var (
	placeholder   = regexp.MustCompile(`\b(NODE|NODE_ID|NODE_ADDR|MEMBERS|JOINED|POD|PEER_\w+|NEW_ADDRESS)\b`)
	printedByAdd  = regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`)
	revisionInRow = regexp.MustCompile(`(?m)^\| +[0-9a-f]+ \| +(\d+) \|`) // of etcdutl snapshot status
	placeSplitter = regexp.MustCompile(`, | and `)
)

// take executes a step. other is the current member of a per-member loop, or empty.
func (o *operator) take(t *testing.T, s step, other string) {
	t.Helper()
	t.Log(s.Says)
	for _, command := range s.Run {
		expectText(t, o.report, command+"\n")
		if other != "" {
			command = strings.NewReplacer("NODE", other, "NEW_ADDRESS", o.addresses[other], "MEMBER_LIST", o.members).Replace(command)
		}
		if word := placeholder.FindString(command); word != "" {
			t.Fatalf("%s is not filled in: %s", word, command)
		}
		for _, place := range o.findPlaces(t, strings.NewReplacer(newestMember, o.newest, otherMembers, other).Replace(s.On), command) {
			r := o.exec(t, place, inSession(command))
			if r.Code != 0 {
				t.Fatalf("%s$ %s\nexit code %d\n%s%s", place, command, r.Code, tail(r.Stdout), tail(r.Stderr))
			}
			if m := printedByAdd.FindStringSubmatch(r.Stdout); m != nil {
				o.members = m[1]
			}
			if m := revisionInRow.FindStringSubmatch(r.Stdout); m != nil {
				if revision, _ := strconv.Atoi(m[1]); revision > o.revision {
					o.newest, o.revision = place, revision
				}
			}
		}
	}
}

// findPlaces returns where to run a command of a step.
func (o *operator) findPlaces(t *testing.T, on, command string) []string {
	t.Helper()
	switch {
	case on == "" && strings.Contains(command, "kubectl "):
		return []string{workstation}
	case on == "" && len(o.nodes) == 1, strings.HasPrefix(on, "every "):
		return o.nodes
	}
	places := placeSplitter.Split(on, -1)
	if slices.ContainsFunc(places, func(node string) bool { return !slices.Contains(o.nodes, node) }) {
		t.Fatalf("%q does not name the remaining nodes, for: %s", on, command)
	}
	return places
}

// inSession wraps a command so that it sees the aliases and variables of earlier ones in the same place.
func inSession(command string) string {
	return "shopt -s expand_aliases; touch ~/.session; . ~/.session\n" +
		"trap '{ alias -p; declare -p old new; } >~/.session 2>/dev/null || :' EXIT\n" + command
}

//go:build long

package libtrace_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace/follow"
	"github.com/raftdiag/raftdiag/model"
)

// etcdVersions has the import path and the requirement, by minor version.
var etcdVersions = map[int][2]string{
	3: {"github.com/coreos/etcd/raft", "github.com/coreos/etcd v3.3.27+incompatible"},
	4: {"go.etcd.io/etcd/raft", "go.etcd.io/etcd v0.5.0-alpha.5.0.20200910180754-dd1b699fc489"},
	5: {"go.etcd.io/etcd/raft/v3", "go.etcd.io/etcd/raft/v3 v3.5.17"},
	6: {"go.etcd.io/raft/v3", "go.etcd.io/raft/v3 v3.6.0"},
	7: {"go.etcd.io/raft/v3", "go.etcd.io/raft/v3 v3.7.0"},
}

// A counter is a module with the program of testdata/etcd.
type counter struct {
	testing.TB
	dir string
}

func (c counter) check(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c counter) goCall(args ...string) *goshim.Call {
	return &goshim.Call{Go: "go", Dir: c.dir, Env: os.Environ(), Args: args}
}

func (c counter) goTool(args ...string) string {
	c.Helper()
	out, err := c.goCall().Tool(c.Context(), args...)
	c.check(err)
	return out
}

func newCounter(t testing.TB, minor int) counter {
	c, pairs := counter{t, t.TempDir()}, []string{"go.etcd.io/raft/v3", etcdVersions[minor][0]}
	if minor < 4 {
		pairs = append(pairs, "NewRawNode(c)", "NewRawNode(c, peers)", "_ = r.Bootstrap", "//")
	}
	if minor < 6 {
		pairs = append(pairs, "c.AsyncStorageWrites", "_", "m.GetResponses()", "nil")
	}
	goMod := "module example.com/counter\ngo 1.19\nrequire " + etcdVersions[minor][1] + "\n"
	if minor < 7 {
		goMod += "require github.com/gogo/protobuf v1.3.2\nrequire github.com/golang/protobuf v1.5.4\n"
		pairs = append(pairs, "google.golang.org", "github.com/gogo", "*pb.Message", "pb.Message", "*pb.Entry", "pb.Entry", "(&cc)", "(cc)",
			"Marshal(m)", "Marshal(&m)", "<- &copied", "<- copied", "GetTo()", "To", "GetType()", "Type",
			"GetIndex()", "Index", "GetResponses()", "Responses")
	}
	for _, name := range []string{"node.go", "node_test.go"} {
		text, err := os.ReadFile(filepath.Join("testdata/etcd", name))
		c.check(err)
		c.check(os.WriteFile(filepath.Join(c.dir, name), []byte(strings.NewReplacer(pairs...).Replace(string(text))), 0o666))
	}
	c.check(os.WriteFile(filepath.Join(c.dir, "go.mod"), []byte(goMod), 0o666))
	c.goTool("list", "-mod=mod", "-deps")
	return c
}

// build compiles the traced tests.
func (c counter) build(flags ...string) {
	read := func() (all string) {
		for _, name := range []string{"go.mod", "go.sum", "go.work"} {
			text, _ := os.ReadFile(filepath.Join(c.dir, name))
			all += string(text)
		}
		return all
	}
	before, call, o := read(), c.goCall(append([]string{"test", "-c", "-vet=off"}, flags...)...), goshim.NewOverlay()
	c.check(call.Load(c.Context()))
	c.check(new(libtrace.Tracer).Rewrite(c.Context(), call, o))

	probes := goshim.NewOverlay()
	call.IsTraced = true
	c.check(new(follow.Tracer).Rewrite(c.Context(), call, probes))
	if len(probes.Warnings) > 0 {
		c.Error(probes.Warnings)
	}

	overlay, err := goshim.WriteOverlays(c.TempDir(), o, probes)
	c.check(err)
	c.goTool(append(call.Args, overlay)...)
	if read() != before {
		c.Error("the build changed the module's files")
	}
}

// execute returns the output of a test, which must fail only with a bug, and the directory of its trace.
func (c counter) execute(test, style, bug string) (output, dir string) {
	dir = c.TempDir()
	cmd := exec.CommandContext(c.Context(), filepath.Join(c.dir, "counter.test"), "-test.run="+test, "-test.timeout=2m")
	cmd.Env = append(os.Environ(), "STYLE="+style, "BUG="+bug, goshim.DirVariable+"="+dir)
	out, err := cmd.CombinedOutput()
	if (err != nil) != (bug != "") {
		c.Fatalf("%s %s: %v\n%s", style, bug, err, out)
	}
	return string(out), dir
}

// run returns the output and the report of a test, which is judged as failed so that no fault is excused.
func (c counter) run(test, style, bug string) (string, *model.Report) {
	out, dir := c.execute(test, style, bug)
	new(libtrace.Tracer).Finish(&goshim.Test{Dir: dir})
	path := filepath.Join(dir, goshim.TraceFile)
	if trace, _ := os.ReadFile(path); strings.Contains(string(trace), "secret") {
		c.Error("the trace has a payload")
	}
	r, err := diagnose.Read(c.Context(), []string{path}, diagnose.Options{Test: model.TestRun{Outcome: model.TestFailed}})
	c.check(err)
	return out, r
}

func (c counter) expectHealthy(styles ...string) {
	for _, style := range styles {
		_, r := c.run("TestParallel", style, "")
		for _, g := range r.Groups {
			if len(r.Groups) != 2 || len(g.Nodes) != 3 || g.Replay.IsExplained() || g.Replay.IsIncomplete {
				c.Errorf("%s: %d groups, %d nodes, %+v", style, len(r.Groups), len(g.Nodes), g.Replay)
			}
		}
	}
}

// expectBug checks that the first deviation is the rule of that name, on a line with some code.
func (c counter) expectBug(style, rule, code string) {
	_, r := c.run("TestCluster", style, rule)
	source, err := os.ReadFile(filepath.Join(c.dir, "node.go"))
	c.check(err)
	d := r.Answer.Deviations
	if len(d) == 0 || d[0].Rule != rule || d[0].Location == nil || d[0].Location.File != "node.go" ||
		!strings.Contains(strings.Split(string(source), "\n")[d[0].Location.Line-1], code) {
		c.Fatalf("%s %s: %s %+v", style, rule, r.Answer.Headline, d)
	}
}

func TestEtcdVersions(t *testing.T) {
	for minor, version := range etcdVersions {
		t.Run(version[1], func(t *testing.T) {
			t.Parallel()
			c := newCounter(t, minor)
			c.build()
			c.expectHealthy("node", "raw")
			c.expectBug("node", "entries-not-stored", "r.Advance()")
			c.expectBug("raw", "hardstate-not-stored", "r.Advance(rd)")
			if minor >= 6 {
				c.expectHealthy("async")
			}
			if minor == 7 {
				c.expectBug("node", "no-advance", "r.Ready()")
				for _, style := range []string{"node", "raw", "async"} {
					c.expectBug(style, "loop-blocked", "n.proposals <- nil")
				}
			}
		})
	}
}

func TestEtcdLayouts(t *testing.T) {
	for name, commands := range map[string]string{
		"vendor":    "mod vendor",
		"workspace": "work init .",
		"replace":   "mod edit -require=go.etcd.io/etcd/raft/v3@v3.5.0 -replace=go.etcd.io/etcd/raft/v3=go.etcd.io/etcd/raft/v3@v3.5.17",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCounter(t, 5)
			c.goTool(strings.Fields(commands)...)
			c.build()
			c.expectHealthy("node")
		})
	}
}

func TestEtcdRaces(t *testing.T) {
	t.Parallel()
	c := newCounter(t, 6)
	if c.goTool("env", "CGO_ENABLED") != "1" {
		t.Skip("the race detector needs a C compiler")
	}
	c.check(os.CopyFS(c.dir, os.DirFS("testdata/unowned")))
	c.build("-race")
	c.execute("TestUnowned", "", "")
	c.expectHealthy("node", "raw", "async")
	if out, _ := c.run("TestCluster", "node", "loop-blocked"); strings.Contains(out, "DATA RACE") {
		t.Errorf("the watchdog has a race:\n%s", out)
	}
	if out, _ := c.run("TestRace", "", "race"); !regexp.MustCompile(`DATA RACE\n.*\n.*TestRace`).MatchString(out) {
		t.Errorf("the program's race is hidden:\n%s", out)
	}
}

// BenchmarkEtcdCPU is the worst case for tracing: the counter has no disk and no network, and does little but call the library.
func BenchmarkEtcdCPU(b *testing.B) {
	c, ms := newCounter(b, 6), map[string]float64{}
	c.goTool("test", "-c", "-vet=off", "-o=plain.test")
	c.build()
	for b.Loop() {
		for name, file := range map[string]string{"plain": "plain.test", "traced": "counter.test"} {
			cmd := exec.CommandContext(b.Context(), filepath.Join(c.dir, file), "-test.run=TestCluster", "-test.count=5")
			cmd.Env = append(os.Environ(), goshim.DirVariable+"="+b.TempDir())
			c.check(cmd.Run())
			ms[name] += 1000 * (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
		}
	}
	for name, total := range ms {
		b.ReportMetric(total/float64(b.N), name+"-cpu-ms/op")
	}
}

//go:build long

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

// isolateGo clears the flags that an old go does not know, and puts the copies of libraries in a new directory.
func isolateGo(t testing.TB) {
	cache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GOFLAGS", "-buildvcs=false")
	t.Setenv("GOROOT", "")
	t.Setenv(artifactsVariable, "")
}

// TestGoTrace runs programs under the go in $RAFTDIAG_TEST_GO, a directory, or else under ours. .ci/gotrace runs it with both.
func TestGoTrace(t *testing.T) {
	isolateGo(t)
	for _, dir := range []string{"etcd", "hashicorp"} {
		if out, err := exec.Command("go", "-C", "testdata/gotrace/"+dir, "list", "-deps", "-test").CombinedOutput(); err != nil {
			t.Fatalf("download the modules of %s: %v\n%s", dir, err, out)
		}
	}
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/gotrace",
		RequireExplicitExec: true,
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"code": code},
		Setup: func(e *testscript.Env) error {
			if dir := os.Getenv("RAFTDIAG_TEST_GO"); dir != "" {
				e.Setenv("PATH", dir+string(os.PathListSeparator)+e.Getenv("PATH"))
			}
			return os.CopyFS(e.WorkDir, os.DirFS("testdata/gotrace"))
		},
	})
}

// BenchmarkGoTrace reports what tracing adds to a first build, to a later one and to the tests, in CPU time of all processes.
// $RAFTDIAG_BENCH adds a module of your own: its directory, and arguments of go test.
func BenchmarkGoTrace(b *testing.B) {
	programs := [][]string{{"../../internal/instrument/testdata/lab", "./raft", "-run=Recovery", "-count=100"},
		{"testdata/gotrace/etcd", "-writes=2000"}, {"testdata/gotrace/hashicorp", "-writes=2000"}}
	if own := strings.Fields(os.Getenv("RAFTDIAG_BENCH")); len(own) > 0 {
		programs = append(programs, own)
	}
	for _, p := range programs {
		b.Run(filepath.Base(p[0]), func(b *testing.B) {
			var first, later, plainTests, tracedTests time.Duration
			for b.Loop() {
				// The build cache has nothing for new directories.
				isolateGo(b)
				dir := b.TempDir()
				if err := os.CopyFS(dir, os.DirFS(p[0])); err != nil {
					b.Fatal(err)
				}
				cost := func(prefix string, more ...string) time.Duration {
					args := slices.Concat(strings.Fields(prefix+" go test -count=1"), p[1:], more)
					cmd := exec.Command(args[0], args[1:]...)
					cmd.Dir = dir
					if out, err := cmd.CombinedOutput(); err != nil || strings.Contains(string(out), "untraced") {
						b.Fatalf("%s: %v\n%s", args, err, out)
					}
					return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
				}
				const trace, none = "raftdiag run --trace --", "-run=^$"
				cost("", none)
				plain, cold, warm := cost("", none), cost(trace, none), cost(trace, none)
				first, later = first+cold-plain, later+warm-plain
				plainTests, tracedTests = plainTests+cost("")-plain, tracedTests+cost(trace)-warm
			}
			for unit, d := range map[string]time.Duration{"first-build": first, "later-build": later,
				"plain-tests": plainTests, "traced-tests": tracedTests} {
				b.ReportMetric(d.Seconds()/float64(b.N), "s/"+unit)
			}
		})
	}
}

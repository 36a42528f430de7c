package rafttrace

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// With FAKE_EXIT set, the test binary stands in for raftdiag. The examples test the real program.
func TestMain(m *testing.M) {
	if code, err := strconv.Atoi(os.Getenv("FAKE_EXIT")); err == nil {
		fmt.Println("report of", strings.Join(os.Args[1:len(os.Args)-1], " "))
		os.Exit(code)
	}
	os.Exit(m.Run())
}

type fakeT struct {
	name, output string
	failed       bool
	end          func()
}

func (f *fakeT) Cleanup(end func()) { f.end = end }
func (f *fakeT) Error(args ...any)  { f.failed = true; f.Log(args...) }
func (f *fakeT) Failed() bool       { return f.failed }
func (f *fakeT) Helper()            {}
func (f *fakeT) Log(args ...any)    { f.output += fmt.Sprintln(args...) }
func (f *fakeT) Name() string       { return f.name }

// setUp makes raftdiag exit with a code, and returns a function that reads the traces that were kept.
func setUp(t *testing.T, exit string) (kept func() []string) {
	dir := t.TempDir()
	t.Setenv("RAFTDIAG_ARTIFACTS", dir)
	t.Setenv("RAFTDIAG_KEEP", "")
	t.Setenv("FAKE_EXIT", exit)
	t.Setenv("RAFTDIAG", os.Args[0])
	if exit == "" {
		t.Setenv("RAFTDIAG", filepath.Join(dir, "absent"))
	}
	return func() (traces []string) {
		paths, _ := filepath.Glob(filepath.Join(dir, "*", "trace.log"))
		for _, path := range paths {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			traces = append(traces, string(text))
		}
		return traces
	}
}

func TestResults(t *testing.T) {
	for _, c := range []struct {
		name, exit           string
		fails, wantFail      bool
		wantKept             int
		wantOutput, wantMore string
	}{
		{"passed and safe", "0", false, false, 0, "", ""},
		{"passed and unsafe", "3", false, true, 1, "violated Raft safety", "report of analyze --test-outcome passed --fail-on unsafe"},
		{"failed", "0", true, true, 1, "report of analyze --test-outcome failed", "Trace kept"},
		{"picture", "0", true, true, 1, "Picture: raftdiag analyze -o html=", "trace.log"},
		{"passed without raftdiag", "", false, false, 1, install, "trace.log"},
		{"failed without raftdiag", "", true, true, 1, install, "trace.log"},
		{"passed and raftdiag crashes", "2", false, false, 1, "not checked", "exit status 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			kept, f := setUp(t, c.exit), &fakeT{name: "TestA/b c"}
			Test(f)
			Start(Config{ID: 1})
			f.failed = c.fails
			f.end()
			if f.failed != c.wantFail || len(kept()) != c.wantKept {
				t.Errorf("failed: %t, traces kept: %d", f.failed, len(kept()))
			}
			if !strings.Contains(f.output, c.wantOutput) || !strings.Contains(f.output, c.wantMore) || c.wantOutput == "" && f.output != "" {
				t.Errorf("output: %s", f.output)
			}
		})
	}
}

func TestStaleNodesAreMuted(t *testing.T) {
	kept, first, second := setUp(t, ""), &fakeT{name: "TestA"}, &fakeT{name: "TestB"}
	Test(first)
	crashed := Start(Config{ID: 1})
	restarted := Start(Config{ID: 1})
	crashed.Applied(1)
	restarted.Applied(2)
	first.end()
	Test(second)
	restarted.Applied(3)
	second.end()
	traces := kept()
	if len(traces) != 1 || strings.Count(traces[0], "applied") != 1 || !strings.Contains(traces[0], `"index":2`) {
		t.Errorf("traces: %q", traces)
	}
	if !strings.Contains(second.output, "no node was traced") {
		t.Errorf("output: %s", second.output)
	}
}

func TestOnlyATestNamesItsProcess(t *testing.T) {
	kept, test := setUp(t, ""), &fakeT{name: "TestA"}
	var other strings.Builder

	Test(test)
	Start(Config{ID: 1})
	Start(Config{ID: 2, Output: &other})
	test.end()

	const key = `"tracer_process"`
	if traces := kept(); len(traces) != 1 || !strings.Contains(traces[0], key) || strings.Contains(other.String(), key) {
		t.Errorf("the test's traces: %q; the other output: %s", traces, &other)
	}
}

func TestParallelTestsAreNotMixed(t *testing.T) {
	kept, a, b := setUp(t, "3"), &fakeT{name: "TestA"}, &fakeT{name: "TestAB"}
	out := Test(a)
	Test(b)
	Start(Config{ID: 1, Output: out})
	Start(Config{ID: 2})
	a.end()
	b.end()
	if all := strings.Join(kept(), ""); strings.Count(all, "\n") != 1 || a.failed || b.failed || !strings.Contains(b.output, "parallel") {
		t.Errorf("traces: %s\noutput: %s%s", all, a.output, b.output)
	}
}

//go:build unix

package main_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// simulateTest returns the statements of a test whose cluster is healthy, or never commits.
func simulateTest(suite *simapp.Suite, group string, isStuck bool) string {
	c := paperraft.Config{Seed: 1, Nodes: 3, HasService: true, Heartbeat: 100 * time.Millisecond, Election: 300 * time.Millisecond,
		Latency: time.Millisecond, WriteEvery: time.Second, Duration: 3 * time.Second, Linger: 600 * time.Millisecond}
	if isStuck {
		c.Seed, c.Faults = 2, []paperraft.Fault{{Effect: paperraft.FreezeCommit}}
	}
	return string(suite.Run(c, group))
}

// simulateParallel returns the lines of a healthy and a stuck test, in the order of their times.
func simulateParallel(healthy, stuck string) string {
	both := simulateTest(&simapp.Suite{}, healthy, false) + simulateTest(&simapp.Suite{}, stuck, true)
	timeOf := func(line string) string { return line[:strings.Index(line, ",")] }
	byTime := func(a, b string) int { return strings.Compare(timeOf(a), timeOf(b)) }
	return strings.Join(slices.SortedStableFunc(strings.Lines(both), byTime), "")
}

// asTestEvents converts the output of go test -v to that of -json.
func asTestEvents(output string) string {
	frame := regexp.MustCompile(`^(?:===|---) (\w+):? +(\w+)`)
	var events strings.Builder
	test := ""
	add := func(action, text string) {
		quoted, _ := json.Marshal(text)
		fmt.Fprintf(&events, `{"Action":%q,"Package":"kv","Test":%q,"Output":%s}`+"\n", action, test, quoted)
	}

	for line := range strings.Lines(output) {
		if m := frame.FindStringSubmatch(line); m != nil {
			test = m[2]
			add(strings.ToLower(m[1]), "")
		} else if strings.HasPrefix(line, "FAIL\t") {
			test = ""
			add("fail", "")
		} else {
			add("output", line)
		}
	}
	return events.String()
}

type suiteOutput struct {
	text string
	says string // on the screen, if that is not the stuck write
}

const suiteMessage = "timed out waiting for the leader"

// listSuiteOutputs returns the ways in which runners print a suite whose TestGet passes, and whose TestPut fails.
func listSuiteOutputs() map[string]suiteOutput {
	var suite simapp.Suite
	healthy := simulateTest(&suite, "", false)
	stuck := simulateTest(&suite, "", true) + strings.Repeat("seen = map[1:3650000000000000123]\n", 3)
	grouped, mixed := simulateParallel("TestGet", "TestPut"), simulateParallel("", "")

	const message, failed, end = "    kv_test.go:9: " + suiteMessage + "\n", "--- FAIL: TestPut (3.00s)\n", "FAIL\tkv\t6.000s\n"
	verbose := "=== RUN   TestGet\n" + healthy + "--- PASS: TestGet (3.00s)\n=== RUN   TestPut\n" + stuck + message + failed + end
	parallel := func(lines string) string {
		return "=== RUN   TestGet\n=== PAUSE TestGet\n=== RUN   TestPut\n=== PAUSE TestPut\n=== CONT  TestGet\n=== CONT  TestPut\n" + lines +
			message + failed + "--- PASS: TestGet (3.00s)\n" + end
	}
	cargo := func(lines string) string {
		return "\nrunning 2 tests\n" + lines + "\nfailures:\n\n---- TestPut stdout ----\n\nthread 'TestPut' panicked at src/kv.rs:9:5:\n" +
			suiteMessage + "\n\nfailures:\n    TestPut\n\ntest result: FAILED. 1 passed; 1 failed; 0 ignored\n"
	}
	const results = "test TestGet ... ok\ntest TestPut ... FAILED\n"

	return map[string]suiteOutput{
		"go":                   {text: healthy + stuck + failed + message + end},
		"go -v":                {text: verbose},
		"go -json":             {text: asTestEvents(verbose)},
		"go with groups":       {text: grouped + failed + message + end},
		"go -v with groups":    {text: parallel(grouped)},
		"go -json with groups": {text: asTestEvents(parallel(grouped))},
		"go in parallel":       {mixed + failed + message + end, "-parallel 1"},
		"go -v in parallel":    {parallel(mixed), "-parallel 1"},
		"cargo":                {text: cargo("test TestGet ... " + healthy + "ok\ntest TestPut ... " + stuck + "FAILED\n")},
		"cargo -q":             {text: cargo(healthy + "." + stuck + " 1/2\nTestPut --- FAILED\n")},
		"cargo with groups":    {text: cargo(grouped + results)},
		"cargo in parallel":    {cargo(mixed + results), "--test-threads=1"},
	}
}

func writeSuiteFile(t *testing.T, dir, name, text string) {
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// readWords returns the text of a file without its line breaks.
func readWords(t *testing.T, dir, name string) string {
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(string(text)), " ")
}

func runShell(dir, command string) (output string, code int) {
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+dir)
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

var hasTimeline = regexp.MustCompile(`"end":[1-9]`)

// A file, a pipe and run give the same answer, in every output.
func TestSuiteOutputs(t *testing.T) {
	const outputs = " -o summary=screen -o markdown=md -o junit=xml -o github=notes -o html=page "

	all := listSuiteOutputs()
	for _, name := range sweep.Every(12, slices.Sorted(maps.Keys(all))) {
		c := all[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wants := []string{"TestPut", suiteMessage, cmp.Or(c.says, "did not commit entry 1")}

			var heads []string
			for _, command := range []string{"raftdiag %s out", "cat out | raftdiag %s -", "raftdiag run %s sh -c 'cat out; exit 1'"} {
				dir := t.TempDir()
				writeSuiteFile(t, dir, "out", c.text)
				runShell(dir, fmt.Sprintf(command, outputs))

				for _, file := range []string{"screen", "md", "xml", "notes", "page"} {
					text := strings.Join(strings.Fields(strings.NewReplacer("%0A", " ", "&#xA;", " ").Replace(readWords(t, dir, file))), " ")
					for _, want := range wants {
						if !strings.Contains(text, want) {
							t.Errorf("%s: %s lacks %q: %s", command, file, want, clip(text))
						}
					}
				}
				if hasTimeline.MatchString(readWords(t, dir, "page")) != (c.says == "") {
					t.Errorf("%s: the page must have a timeline exactly if the test has lines", command)
				}

				head, _, _ := strings.Cut(readWords(t, dir, "screen"), "TestPut failed")
				heads = append(heads, head)
			}
			if len(slices.Compact(heads)) > 1 || strings.HasPrefix(heads[0], "UNKNOWN") == (c.says == "") {
				t.Errorf("the answers are %q", heads)
			}

			timeline := string(program.Run(t, t.TempDir(), []byte(c.text), "timeline", "-").Out)
			if strings.Contains(timeline, "H5 no commit") != (c.says == "") || strings.HasPrefix(timeline, "UNKNOWN") == (c.says == "") {
				t.Errorf("the timeline is:\n%s", timeline)
			}
		})
	}
}

func TestTimelineOfAnotherRun(t *testing.T) {
	dir := t.TempDir()
	writeSuiteFile(t, dir, "out", listSuiteOutputs()["go -v"].text)

	for flag, want := range map[string]string{"--group=TestGet": "last committed write", "--line=out:6": "RequestVote"} {
		if a := program.Run(t, dir, nil, "timeline", flag, "out"); !strings.Contains(string(a.Out), want) {
			t.Errorf("%s: want %q in:\n%s%s", flag, want, a.Out, a.Err)
		}
	}
}

// The test's own numbers are no times, and a panic precedes the stall.
func TestTextOfSuites(t *testing.T) {
	all := listSuiteOutputs()
	if in := analyze(t, t.TempDir(), []byte(all["go -v"].text), "-"); strings.Contains(in.raw, `"2085-`) {
		t.Errorf("a number is read as a time: %s", clip(in.raw))
	}

	before, _, _ := strings.Cut(all["go -v"].text, "    kv_test.go")
	const worker = "thread '<unnamed>' panicked at src/store.rs:31:9:\nno such slot\n\nthread 'TestPut'"
	for want, text := range map[string]string{
		"store.go:31": before + "panic: no such slot\n\ngoroutine 9 [running]:\nexample.com/kv.load()\n" +
			"\t/kv/store.go:31 +0x1\nFAIL\tkv\t6.000s\n",
		"store.rs:31": strings.NewReplacer("thread 'TestPut'", worker, suiteMessage, "PoisonError { .. }").Replace(all["cargo"].text),
	} {
		if a := analyze(t, t.TempDir(), []byte(text), "-").report.Answer; !strings.Contains(a.Headline, want) {
			t.Errorf("want the panic at %s, got: %s", want, a.Headline)
		}
	}
}

func TestUncheckedCargoTests(t *testing.T) {
	dir := t.TempDir()
	writeSuiteFile(t, dir, "out", "running 2 tests\n"+simulateParallel("", "")+"test a ... ok\ntest b ... ok\n\ntest result: ok. 2 passed\n")
	if output, _ := runShell(dir, "raftdiag run --fail-on unsafe cat out >/dev/null"); !strings.Contains(output, "--test-threads=1") {
		t.Errorf("the hint is not for cargo: %s", output)
	}
}

// The first command of the manual's page on tests keeps the exit code of go test, and reports only on a failure.
func TestRecipe(t *testing.T) {
	sweep.OnlyFull(t)
	page, err := os.ReadFile("../../docs/TESTING.md")
	if err != nil {
		t.Fatal(err)
	}
	recipe := string(regexp.MustCompile(`(?m)^    \S.*`).Find(page))

	for wantCode, isStuck := range []bool{false, true} {
		var suite simapp.Suite
		dir := t.TempDir()
		writeSuiteFile(t, dir, "go.mod", "module kv\n")
		writeSuiteFile(t, dir, "kv_test.go", fmt.Sprintf(`package kv
			import ("os"; "testing")
			func TestGet(t *testing.T) { os.Stderr.WriteString(%q) }
			func TestPut(t *testing.T) { os.Stderr.WriteString(%q); if %t { t.Fatal(%q) } }`,
			simulateTest(&suite, "", false), simulateTest(&suite, "", isStuck), isStuck, suiteMessage))

		output, code := runShell(dir, recipe)
		if code != wantCode || strings.Contains(output, "H5 no commit advance") != isStuck {
			t.Fatalf("exit code %d, want %d:\n%s", code, wantCode, output[max(0, len(output)-2000):])
		}
		if !isStuck {
			continue
		}
		if !strings.Contains(readWords(t, dir, "raftdiag.md"), suiteMessage) ||
			!hasTimeline.MatchString(readWords(t, dir, "raftdiag.html")) {
			t.Error("the reports lack the test's message or the timeline")
		}
	}
}

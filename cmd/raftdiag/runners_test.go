//go:build unix

package main_test

import (
	"encoding/xml"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// asPlainLog converts JSON statements to those of a logger that prints a prefix and key=value. It passes each line's time to prefix.
func asPlainLog(statements string, prefix func(stamp string) string) string {
	head := regexp.MustCompile(`(?m)^\{"time":"(.*?)","level":"\w+","msg":"(.*?)"(.*)\}$`)
	field := regexp.MustCompile(`,"(\w+)":`)
	return head.ReplaceAllStringFunc(statements, func(line string) string {
		m := head.FindStringSubmatch(line)
		return prefix(m[1]) + m[2] + field.ReplaceAllString(m[3], " $1=")
	})
}

const (
	stuckCause = "did not commit entry 1"
	unsplit    = "does not show which test printed"
)

// A runnerOutput is that of a suite in which "get" passes, and "put" fails.
type runnerOutput struct {
	text  string
	wants []string // in every report, beside the name and the message
	lacks string
}

func listRunnerOutputs() map[string]runnerOutput {
	var suite simapp.Suite
	healthy, stuck, later := simulateTest(&suite, "", false), simulateTest(&suite, "", true), simulateTest(&suite, "", false)
	records := asPlainLog(stuck, func(string) string { return "INFO     raft:node.py:40 " })

	const pytestHead, pytestRerun = "=== test session starts ===\n", "pytest kv.py::put"
	pytestEnd := func(sections string) string {
		return "=== FAILURES ===\n___ put ___\nE   AssertionError: " + suiteMessage + "\n" + sections +
			"=== short test summary info ===\nFAILED kv.py::put\n=== 1 failed, 1 passed in 6.00s ===\n"
	}
	const stderr, log = "--- Captured stderr call ---\n", "--- Captured log call ---\n"
	const traceback = "Traceback (most recent call last):\n  File \"/src/node.py\", line 7, in f\nNameError: name 'x' is not defined\n"

	maven := func(tests int, lines string) string {
		return fmt.Sprintf("[INFO] Running kv.KVTest\n%s[ERROR] Tests run: %d, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 6 s "+
			"<<< FAILURE! -- in kv.KVTest\n[ERROR] kv.KVTest.put -- Time elapsed: 3 s <<< FAILURE!\njava.lang.AssertionError: %s\n"+
			"\tat kv.KVTest.put(KVTest.java:9)\n\n[INFO] BUILD FAILURE\n", lines, tests, suiteMessage)
	}
	const uncaught = "Exception in thread \"commit\" java.lang.NullPointerException\n\tat kv.Node.commit(Node.java:7)\n"
	indent := func(lines string) string { return "    " + strings.ReplaceAll(lines, "\n", "\n    ") + "\n" }
	const gradleEnd = "KVTest > put() FAILED\n    java.lang.AssertionError: " + suiteMessage + "\nBUILD FAILED in 6s\n"

	junit := func(get, put, both string) string {
		escape := func(lines string) string {
			var b strings.Builder
			_ = xml.EscapeText(&b, []byte(lines))
			return "<system-out>" + strings.ReplaceAll(b.String(), "&#xA;", "\n") + "</system-out>"
		}
		return `<testsuite><testcase name="get">` + escape(get) + `</testcase><testcase name="put"><failure message="` + suiteMessage + `"/>` +
			escape(put) + "</testcase>" + escape(both) + "</testsuite>\n"
	}

	return map[string]runnerOutput{
		"pytest":               {pytestHead + pytestEnd(stderr+stuck+log+records), []string{stuckCause, pytestRerun}, "runs of the cluster"},
		"pytest without times": {pytestHead + pytestEnd(log+records), []string{"H5 no commit advance"}, stuckCause},
		"pytest without times or a stall": {pytestHead + pytestEnd(log+strings.Join(strings.SplitAfter(records, "\n")[:40], "")),
			[]string{"UNKNOWN", "--log-format"}, "commit index with every append"},
		"pytest with a logged error": {pytestHead + pytestEnd(stderr+later+log+traceback), []string{"node.py:7 raised NameError"}, "DOWN"},
		"pytest -s":                  {pytestHead + healthy + "." + stuck + "F\n" + pytestEnd(log+records), []string{stuckCause}, unsplit},
		"pytest -sv": {pytestHead + "kv.py::put " + stuck + "FAILED\nkv.py::get " + later + "PASSED\n" + pytestEnd(""),
			[]string{stuckCause}, unsplit},
		"pytest -sv in two pipes": {pytestHead + stuck + "kv.py::put FAILED\n" + later + "kv.py::get PASSED\n" + pytestEnd(""),
			[]string{stuckCause}, unsplit},

		"Maven with one test":      {maven(1, stuck), []string{stuckCause, "-Dtest=kv.KVTest#put"}, unsplit},
		"Maven":                    {maven(3, healthy+stuck+later), []string{stuckCause, unsplit, "surefire-reports"}, "runs of the cluster"},
		"Maven without a Raft bug": {maven(2, healthy+later), []string{"do not show why the test failed", "surefire-reports"}, "OK "},
		"Maven without dates": {maven(1, asPlainLog(stuck, func(stamp string) string { return stamp[11:23] + " INFO " })),
			[]string{stuckCause}, "no year"},
		"Maven with an uncaught exception": {maven(1, strings.Join(slices.Insert(strings.SplitAfter(stuck, "\n"), 100, uncaught), "")),
			[]string{"NullPointerException"}, unsplit},
		"Maven with groups":         {maven(2, simulateParallel("get", "put")), []string{stuckCause}, unsplit},
		"Maven with parallel tests": {maven(2, simulateParallel("", "")), []string{"UNKNOWN", "ran at once"}, "UNSAFE"},

		"Gradle": {"> Task :test\n" + gradleEnd, []string{"UNKNOWN", "--info"}, "logs an error"},
		"Gradle --info": {"> Task :test\nKVTest > get() STANDARD_OUT\n" + indent(healthy) + "KVTest > put() STANDARD_OUT\n" + indent(stuck) +
			"KVTest > put() STANDARD_ERROR\n" + indent(stuck) + gradleEnd, []string{stuckCause, "--tests KVTest.put"}, "runs of the cluster"},

		"JUnit XML":                    {junit(healthy, stuck, ""), []string{stuckCause}, unsplit},
		"JUnit XML with a whole suite": {junit("", "", stuck+later), []string{stuckCause, unsplit, "outputPerTestCase"}, "runs of the cluster"},
		"JUnit XML that CTest has cut": {junit(healthy, stuck+"[This part of the test output was removed since it exceeds the threshold", ""),
			[]string{"UNKNOWN", "has cut the output"}, stuckCause},
	}
}

// A file, a pipe and run give the same answer, in every report.
func TestRunnerOutputs(t *testing.T) {
	const outputs = " -o summary=screen -o text=full -o markdown=md -o junit=xml -o html=page "

	all := listRunnerOutputs()
	for _, name := range sweep.Every(10, slices.Sorted(maps.Keys(all))) {
		c := all[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := "raftdiag run %s sh -c 'cat out.xml; exit 1'"
			if strings.HasPrefix(name, "JUnit") {
				run = "raftdiag run --logs out.xml %s sh -c 'touch out.xml; exit 1'"
			}

			for _, command := range []string{"raftdiag %s out.xml", "cat out.xml | raftdiag %s -", run} {
				dir := t.TempDir()
				writeSuiteFile(t, dir, "out.xml", c.text)
				runShell(dir, fmt.Sprintf(command, outputs))

				for _, file := range []string{"screen", "full", "md", "xml", "page"} {
					text := strings.Join(strings.Fields(strings.NewReplacer("&#xA;", " ", `\`, "").Replace(readWords(t, dir, file))), " ")
					for _, want := range append(c.wants, "put failed", suiteMessage) {
						if !strings.Contains(text, want) {
							t.Errorf("%s: %s lacks %q: %s", command, file, want, clip(text))
						}
					}
					if file == "screen" && strings.Contains(text, c.lacks) {
						t.Errorf("%s: the screen has %q: %s", command, c.lacks, text)
					}
				}
			}
		})
	}
}

// electInTurn returns the statements of a new cluster in which node 3 elects each of some nodes in term 1. No node logs a stop.
func electInTurn(second int, leaders ...int) string {
	var lines strings.Builder
	add := func(format string, values ...any) {
		fmt.Fprintf(&lines, "2026-01-05T10:00:%02d.%06dZ INFO "+format+"\n", append([]any{second, lines.Len()}, values...)...)
	}

	for node := 1; node <= 3; node++ {
		add("starting node node=%d term=0 last_index=0 voters=[1,2,3]", node)
	}
	for _, node := range leaders {
		add("sending message node=%d peer=3 type=RequestVote term=1 last_log_index=0 last_log_term=0", node)
		add("received message node=3 peer=%d type=RequestVote term=1 last_log_index=0 last_log_term=0", node)
		add("sending message node=3 peer=%d type=RequestVoteReply term=1 granted=true", node)
		add("received message node=%d peer=3 type=RequestVoteReply term=1 granted=true", node)
		add("became leader node=%d term=1", node)
	}
	return lines.String()
}

// Two correct clusters are never UNSAFE if their runner may have joined them, and a double vote in one of them is never denied.
func TestJoinedAttempts(t *testing.T) {
	const failure, pytestEnd = `<failure message="no"/>`, "=== short test summary info ===\n"
	junit := func(tests int, failures string) string {
		return fmt.Sprintf(`<testsuite tests="%d"><testcase name="put">%s<system-out>%%s</system-out></testcase></testsuite>`, tests, failures)
	}
	outputs := map[string]string{
		"passed":                junit(1, ""),
		"a failure for each":    junit(1, failure+failure),
		"counted subtests":      junit(3, failure),
		"subTest in its trace":  junit(1, "<failure>with self.subTest(i=i):</failure>"),
		"pytest -s with reruns": "=== test session starts ===\n%s" + pytestEnd + "FAILED kv.py::put\n=== 1 failed, 1 rerun in 6.00s ===\n",
		"pytest -sv with subtests": "=== test session starts ===\nkv.py::put %sSUBFAILED(i=1)\nkv.py::put PASSED\n" + pytestEnd +
			"SUBFAILED(i=1) kv.py::put\n=== 1 failed, 1 passed, 1 subtests passed in 6.00s ===\n",
		"a flake of Maven": "[INFO] Running kv.KVTest\n%s[WARNING] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 6 s " +
			"-- in kv.KVTest\n[ERROR] kv.KVTest.put -- Time elapsed: 3 s <<< FAILURE!\n" +
			"[WARNING] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Flakes: 1\n",
	}

	correct, faulty := electInTurn(0, 1)+electInTurn(5, 2), electInTurn(0, 1)+electInTurn(5, 1, 2)
	judge := func(output, lines string) *model.Report {
		return analyze(t, t.TempDir(), fmt.Appendf(nil, output, lines), "-").report
	}

	for name, output := range outputs {
		if r := judge(output, correct); r.Answer.Unsafe || strings.Contains(r.Summary, "safety violation") {
			t.Errorf("%s: two correct clusters: %s", name, r.Summary)
		}
		if r := judge(output, faulty); !strings.Contains(r.Summary, "voted for node 1 and for node 2") {
			t.Errorf("%s: a double vote: %s", name, r.Summary)
		}
	}

	// Without a sign of attempts, the nodes of a failed test have restarted without their state.
	if r := judge(junit(1, failure), correct); !r.Answer.Unsafe {
		t.Errorf("a restart: %s", r.Summary)
	}
}

// Behind a prefix that the splitter does not know, the runner's line about the failure still forbids OK.
func TestPrefixedRunnersAreNeverOK(t *testing.T) {
	healthy := simulateTest(&simapp.Suite{}, "", false)
	for _, line := range []string{"FAILED kv.py::put", "Tests run: 1, Failures: 1 <<< FAILURE!", "KVTest > put() FAILED",
		"FAIL src/kv.test.ts", "The following tests FAILED:"} {
		if a := analyze(t, t.TempDir(), []byte(healthy+"ci-1 | "+line+"\n"), "-").report.Answer; a.State == model.Fine {
			t.Errorf("%s: %s", line, a.Headline)
		}
	}
}

func TestRunOfOtherCommands(t *testing.T) {
	var suite simapp.Suite
	healthy, stuck, later := simulateTest(&suite, "", false), simulateTest(&suite, "", true), simulateTest(&suite, "", false)
	outputs := listRunnerOutputs()
	files := map[string]string{
		"healthy": healthy, "stuck": stuck, "suite": healthy + stuck + later, "calm": healthy + later,
		"server": "2026-01-05T09:00:05.100Z [INFO]  raft: election won: term=2 tally=1\n" +
			"2026-01-05T09:00:05.200Z [INFO]  raft: entering leader state: leader=\"Node at n1 [Leader]\"\n",
		"passed": "=== test session starts ===\n" + healthy + later + "=== 2 passed in 6.00s ===\n",
		"build":  "[ERROR] COMPILATION ERROR : \n[ERROR] RaftNode.java:[3,1] cannot find symbol: leader\n[INFO] BUILD FAILURE\n",
		"maven":  outputs["Maven with one test"].text, "old.xml": outputs["JUnit XML"].text,
		"own.xml": `<testsuites name="raftdiag"></testsuites>`, "cut.xml": `<testsuite><testcase name="put">`,
		"untimed": outputs["pytest without times"].text,
		"mvnw":    "cat maven; exit 1",
	}

	cases := map[string]struct {
		says []string
		code int
	}{
		"run sh -c 'cat healthy; exit 7'":                                 {[]string{"UNKNOWN", "The command failed."}, 7},
		"run sh -c 'cat server; exit 7'":                                  {[]string{"UNKNOWN", "The command failed."}, 7},
		"run --logs healthy false":                                        {[]string{"UNKNOWN", "The command failed."}, 1},
		"run sh -c 'cat stuck; exit 1'":                                   {[]string{"DOWN", stuckCause}, 1},
		"run sh -c 'cat suite; exit 1'":                                   {[]string{stuckCause, unsplit, "--logs"}, 1},
		"run sh -c 'cat calm; exit 1'":                                    {[]string{"UNKNOWN", unsplit, "--logs"}, 1},
		"run sh -c 'cat passed; exit 1'":                                  {[]string{"the command failed, but no test did"}, 1},
		"run --fail-on unsafe cat passed":                                 {[]string{"no safety violation in the Raft logs of 2 clusters"}, 0},
		"run sh -c 'cat build; exit 1'":                                   {[]string{"the tests did not build"}, 1},
		"run --logs old.xml false":                                        {[]string{"before it wrote the JUnit report"}, 1},
		"run --logs 'TEST-*.xml' false":                                   {[]string{"before it wrote the JUnit report"}, 1},
		"run --logs cut.xml sh -c 'touch cut.xml; exit 1' 2>&1 | head -1": {[]string{"could not diagnose the failure"}, 0},
		"run sh ./mvnw":                                                   {[]string{"Rerun: sh ./mvnw test"}, 1},
		"analyze passed":                                                  {[]string{"OK", "Each of their 2 clusters"}, 0},
		"analyze --full untimed":                                          {[]string{"--log-format"}, 1},
		"analyze build":                                                   {[]string{"The tests did not build"}, 65},
		"analyze own.xml":                                                 {[]string{"raftdiag's own"}, 64},
		"analyze own.xml old.xml":                                         {[]string{stuckCause}, 1},
		"analyze cut.xml":                                                 {[]string{"XML syntax error", "hint:"}, 65},
		"analyze old.xml healthy":                                         {[]string{"UNKNOWN", "put failed", unsplit}, 2},
		"analyze --redact maven | grep -c Rerun":                          {[]string{"0"}, 1},
		"analyze reports":                                                 {[]string{stuckCause, "reports/TEST-kv.xml"}, 1},
	}

	for _, command := range sweep.Every(3, slices.Sorted(maps.Keys(cases))) {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for name, text := range files {
				writeSuiteFile(t, dir, name, text)
			}
			if err := os.Mkdir(filepath.Join(dir, "reports"), 0o700); err != nil {
				t.Fatal(err)
			}
			writeSuiteFile(t, dir, "reports/TEST-kv.xml", files["old.xml"])
			if err := os.Chtimes(filepath.Join(dir, "old.xml"), time.Time{}, time.Unix(1e9, 0)); err != nil {
				t.Fatal(err)
			}

			output, code := runShell(dir, "raftdiag "+command)
			text := strings.Join(strings.Fields(output), " ")
			for _, want := range cases[command].says {
				if !strings.Contains(text, want) || code != cases[command].code {
					t.Errorf("exit code %d, want %d and %q in:\n%s", code, cases[command].code, want, output[max(0, len(output)-1500):])
				}
			}
		})
	}
}

// The stall of a subtest that has passed does not explain the failure of its sibling.
func TestSiblingSubtests(t *testing.T) {
	const end = "--- FAIL: TestKV (0.00s)\n    --- FAIL: TestKV/n=3,get (3.00s)\n        kv_test.go:9: got 7, want 8\nFAIL\tkv\t3.000s\n"
	const parallel = "=== RUN   TestKV\n=== RUN   TestKV/n=3,get\n=== PAUSE TestKV/n=3,get\n=== RUN   TestKV/n=3,put\n" +
		"=== PAUSE TestKV/n=3,put\n=== CONT  TestKV/n=3,get\n=== CONT  TestKV/n=3,put\n"

	lines := simulateParallel("TestKV/n=3,get", "TestKV/n=3,put")
	for _, output := range []string{lines + end, parallel + lines + end} {
		r := analyze(t, t.TempDir(), []byte(output), "-").report
		if want := `go test -run '^TestKV$/^n=3,get$' kv`; r.Answer.State != model.Open || r.Groups[0].TestRun.Rerun != want {
			t.Errorf("%s: %s; %s", r.Answer.Group, r.Answer.Headline, r.Groups[0].TestRun.Rerun)
		}
		if f := r.Answer.TestFailure; f == nil || !strings.HasSuffix(f.Message, "want 8") {
			t.Errorf("the answer has the message %+v", f)
		}
	}
}

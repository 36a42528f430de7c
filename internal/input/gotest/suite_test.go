package gotest_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/gotest"
)

const (
	session    = "=== test session starts ===\n"
	mavenClass = "[INFO] Running kv.ATest\n"
	mavenFail  = "[ERROR] kv.ATest.put -- Time elapsed: 3.1 s <<< FAILURE!\norg.opentest4j.AssertionFailedError: no leader\n" +
		"\tat org.junit.Assert.fail(Assert.java:89)\n\tat kv.ATest.put(ATest.java:9)\n\n"
	mavenPut = "kv ATest.put failed"
	mavenWhy = " = ATest.java:9: no leader $ mvn test '-Dtest=kv.ATest#put'"
)

// Each result has the test's own lines, its message after "=", the command for it after "$", and the lines that it shares after "+".
var suiteOutputs = []struct{ name, output, want string }{
	{"pytest", session + `a.py .F [100%]
=== FAILURES ===
___ TestA.test_b[x.y] ___
>       assert ok, "no leader"
E       AssertionError: no leader
E       assert False

tests/test_a.py:9: AssertionError
--- Captured stderr call ---
one
--- Captured stdout teardown ---
two
=== short test summary info ===
FAILED tests/test_a.py::TestA::test_b[x.y] - AssertionError: no...
=== 1 failed, 1 passed in 0.27s ===
`, "tests/test_a.py TestA::test_b[x.y] failed 11:one 13:two = test_a.py:9: no leader $ pytest 'tests/test_a.py::TestA::test_b[x.y]'"},
	{"pytest -q, with one name in two files and a native traceback", `FF
=== FAILURES ===
___ test_b ___
--- Captured stdout call ---
one
___ test_b ___
  File "/src/test_c.py", line 7, in test_b
  File "/lib/site-packages/_pytest/x.py", line 1, in f
KeyError: 3
--- Captured stdout call ---
two
=== short test summary info ===
FAILED a.py::test_b - oops
FAILED c.py::test_b
2 failed in 61.27s (0:01:01)
`, "a.py test_b failed 5:one = oops $ pytest a.py::test_b|c.py test_b failed 11:two = test_c.py:7: KeyError: 3 $ pytest c.py::test_b"},
	{"pytest -sv", session + "a.py::test_a one\nPASSEDtwo\n\na.py::test_s SKIPPED (later)\na.py::test_b three\nERROR four\n" +
		"\x1b[31mFAILED\x1b[0m\n=== 1 failed, 1 passed, 1 skipped in 0.27s ===\n",
		"a.py test_a passed 2:one 3:two|a.py test_b failed 6:three 7:ERROR four $ pytest a.py::test_b"},
	{"pytest -s", session + "a.py 10:00 one\n.10:01 two\nF\n=== short test summary info ===\nFAILED a.py::test_b\n" +
		"=== 1 failed, 1 passed in 0.27s ===\n", "a.py test_b failed $ pytest a.py::test_b + 2:10:00 one 3:10:01 two"},
	{"pytest with one test owns all lines", "one\n" + session + "a.py::test_a PASSED\n=== 1 passed in 0.27s ===\n",
		"a.py test_a passed 1:one"},
	{"pytest-xdist", session + "a.py::test_a \na.py::test_b \n[gw1] [ 50%] FAILED a.py::test_b \n[gw0] [100%] PASSED a.py::test_a \n" +
		"=== 1 failed, 1 passed in 0.27s ===\n", "a.py test_a passed|a.py test_b failed $ pytest a.py::test_b"},
	{"a failed teardown repeats the output", session + `=== ERRORS ===
___ ERROR at teardown of test_b ___
E   OSError: busy
--- Captured stdout call ---
one
=== FAILURES ===
___ test_b ___
E   assert 1 == 2
--- Captured stdout call ---
one
=== 1 failed, 1 error in 0.27s ===
`, "test_b failed 11:one = assert 1 == 2"},
	{"pytest without a summary", session + "=== FAILURES ===\n___ TestA.test_b[x.y] ___\ntest_a.py:9: in test_b\nkv.py:2: in f\n" +
		"E   KeyError\n=== 1 failed, 1 passed in 0.27s ===\n",
		"test_a.py TestA::test_b[x.y] failed = test_a.py:9: KeyError $ pytest 'test_a.py::TestA::test_b[x.y]'"},
	{"pytest hides the names", session + "=== 2 failed in 0.27s ===\n", "failed"},
	{"pytest-timeout ends the process", session + "a.py::test_a one\n+++ Timeout +++\n",
		"a.py test_a failed 2:one = pytest-timeout ended the test $ pytest a.py::test_a"},
	{"pytest-rerunfailures", session + `=== FAILURES ===
___ test_b ___
E   assert 0
--- Captured stdout call ---
one
--- Captured log call ---
two
--- Captured stdout teardown ---
three
--- Captured stdout call ---
four
--- Captured stdout teardown ---
three
--- Captured stdout teardown ---
five
=== 1 failed, 1 rerun in 0.27s ===
`, "test_b failed 6:one 8:two 10:three|test_b failed 12:four 16:five = assert 0"},
	{"pytest-rerunfailures with -sv", session + "a.py::test_b one\nRERUN\na.py::test_b two\nPASSED\n=== 1 passed, 1 rerun in 0.27s ===\n",
		"a.py test_b failed 2:one $ pytest a.py::test_b|a.py test_b passed 4:two"},
	{"subtests of pytest", session + `=== FAILURES ===
___ test_b [round] (i=1) ___
E   assert 0
--- Captured stdout call ---
one
___ test_b ___
contains 1 failed subtest
--- Captured stdout call ---
u{two}
=== short test summary info ===
SUBFAILED[round] (i=1) a.py::test_b - assert 0
FAILED a.py::test_b - contains 1 failed subtest
=== 2 failed, 2 subtests passed in 0.27s ===
`, "a.py test_b [round] (i=1) failed 6:one = assert 0 $ pytest a.py::test_b + 10:{two}"},
	{"pytest --tb=line", session + `=== FAILURES ===
[XPASS(strict)]
E   assert 1
--- Captured stdout call ---
node.py:3: one
/src/test_a.py:5: assert 1
E   assert 2
--- Captured stdout call ---
two
/src/test_a.py:7: assert 2
=== short test summary info ===
FAILED a.py::test_x - [XPASS(strict)]
FAILED a.py::test_b[a [b] - c] - asse...
FAILED a.py::test_c[2-3]@slow
=== 3 failed in 0.27s ===
`, "a.py test_x failed = [XPASS(strict)] $ pytest a.py::test_x|" +
		"a.py test_b[a [b] - c] failed 6:node.py:3: one = test_a.py:5: assert 1 $ pytest 'a.py::test_b[a [b] - c]'|" +
		"a.py test_c[2-3] failed 10:two = test_a.py:7: assert 2 $ pytest a.py::test_c"},
	{"a worker of pytest-xdist crashes", session + "=== FAILURES ===\n___ a.py ___\nworker 'gw0' crashed while running 'a.py::test_b'\n" +
		"=== short test summary info ===\nFAILED a.py::test_b\n=== 1 failed in 0.27s ===\n",
		"a.py test_b failed = worker 'gw0' crashed while running 'a.py::test_b' $ pytest a.py::test_b"},

	{"Maven with display names", "[INFO] Running kv.BTest\none\n[INFO] Running a timer\n[INFO] Tests run: 1, Failures: 0, Errors: 0, " +
		"Skipped: 0, Time elapsed: 1 s -- in a timer\n[INFO] Tests run: 0, Failures: 0, Errors: 0, Skipped: 0, " +
		"Time elapsed: 1 s -- in kv.BTest\n[INFO] Running The store\ntwo\n[ERROR] Tests run: 1, Failures: 1, Errors: 0, Skipped: 0, " +
		"Time elapsed: 3.1 s <<< FAILURE! -- in The store\n" + mavenFail,
		"kv BTest passed 2:one|" + mavenPut + " 7:two = ATest.java:9: no leader $ mvn test '-Dtest=kv.ATest*#put'"},
	{"Surefire 3.7 with a nested class", mavenClass + strings.Replace(mavenFail, "at kv.ATest.", "at kv.ATest$In.", 1) +
		"[ERROR] Tests run: 1, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 3.1 s <<< FAILURE! -- in kv.ATest\n",
		mavenPut + " = ATest.java:9: no leader $ mvn test '-Dtest=kv.ATest*#put'"},
	{"Maven with a failed set-up of TestNG", mavenClass + "[ERROR] kv.ATest.start -- Time elapsed: 3.1 s <<< FAILURE!\n" +
		"java.lang.AssertionError: no\n\tat org.testng.ConfigInvoker.invokeConfigurationMethod(ConfigInvoker.java:1)\n\n" +
		"[ERROR] Tests run: 1, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 3.1 s <<< FAILURE! -- in kv.ATest\n",
		"kv ATest.start failed = no $ mvn test -Dtest=kv.ATest"},
	{"Maven with one test", mavenClass + "one\n[INFO] two\n[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 1, " +
		"Time elapsed: 3.1 s <<< FAILURE! -- in kv.ATest\n" + mavenFail + "[ERROR]   ATest.put:9 no leader\n",
		mavenPut + " 2:one 3:[INFO] two" + mavenWhy},
	{"Maven with two classes", "[INFO] Running kv.BTest\none\n[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, " +
		"Time elapsed: 1 s -- in kv.BTest\n" + mavenClass + "two\n[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0, " +
		"Time elapsed: 3.1 s <<< FAILURE! -- in kv.ATest\n" + mavenFail, "kv BTest passed + 2:one|" + mavenPut + mavenWhy + " + 5:two"},
	{"Maven with parallel classes", "[INFO] Running kv.BTest\n" + mavenClass + "one\n[ERROR] Tests run: 1, Failures: 1, Errors: 0, " +
		"Skipped: 0, Time elapsed: 3.1 s <<< FAILURE! -- in kv.ATest\n" + mavenFail +
		"[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 4 s -- in kv.BTest\n", mavenPut + mavenWhy + " + 3:one"},
	{"Surefire 2.12", " T E S T S\nRunning kv.ATest\none\n" +
		"Tests run: 1, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 0.1 sec <<< FAILURE!\n" +
		"put(kv.ATest)  Time elapsed: 0.01 sec  <<< FAILURE!\njava.lang.AssertionError: no leader\n\tat kv.ATest.put(ATest.java:9)\n",
		mavenPut + " 3:one" + mavenWhy + " + 1:T E S T S"},
	{"Failsafe in a module", "[INFO] Reactor Build Order:\n[INFO] --- failsafe:3.5.4:integration-test (default) @ core ---\n" + mavenClass +
		"[ERROR] Tests run: 1, Failures: 0, Errors: 1, Skipped: 0, Time elapsed: 1 s <<< FAILURE! - in kv.ATest\n" +
		"[ERROR] put  Time elapsed: 1 s  <<< ERROR!\njava.lang.IllegalStateException: \nno\nleader\n\tat kv.ATest.put(ATest.java:9)\n",
		mavenPut + " = ATest.java:9: IllegalStateException: no leader $ mvn verify '-Dit.test=kv.ATest#put' -pl :core -am " +
			"-Dfailsafe.failIfNoSpecifiedTests=false + 1:[INFO] Reactor Build Order: " +
			"2:[INFO] --- failsafe:3.5.4:integration-test (default) @ core ---"},
	{"the forked JVM exits", mavenClass + "one\n[INFO] Tests run: 0, Failures: 0, Errors: 0, Skipped: 0\n[INFO] BUILD FAILURE\n",
		"kv ATest failed $ mvn test -Dtest=kv.ATest + 2:one"},

	{"Gradle", `> Task :core:test
ATest STANDARD_OUT
    zero
ATest > get() STANDARD_OUT
    one
ATest > off() SKIPPED
ATest > In > put(int) > [1] 3 STANDARD_ERROR
    two
> Task :core:test FAILED
    three
ATest > In > put(int) > [1] 3 FAILED
    java.lang.AssertionError at ATest.java:9
ATest > has a title FAILED
BUILD FAILED in 2s
`, "ATest.get passed 5:one + 3:zero|ATest.In > put(int) > [1] 3 failed 8:two 10:three = ATest.java:9: AssertionError " +
		"$ gradle :core:test --info --tests 'ATest*.put' + 3:zero|" +
		"ATest.has a title failed $ gradle :core:test --info --tests ATest + 3:zero"},
	{"Gradle with display names and a failed set-up", `> Task :test
Election > put() FAILED
Election > leads FAILED
Store > put[0] FAILED
    java.lang.AssertionError: no
        at kv.Store.put(Store.java:4)
ATest > initializationError FAILED
BUILD FAILED in 2s
`, "Election.put failed $ gradle test --info --tests '*.put'|Election.leads failed|" +
		"Store.put[0] failed = Store.java:4: no $ gradle test --info --tests 'Store.put*'|" +
		"ATest.initializationError failed $ gradle test --info --tests ATest"},
	{"Gradle retries a test", "ATest > put() STANDARD_OUT\n    one\nATest > put() FAILED\nATest > put() STANDARD_OUT\n    two\n" +
		"BUILD SUCCESSFUL in 2s\n", "ATest.put failed 2:one $ gradle test --info --tests ATest.put|ATest.put passed 5:two"},
	{"a log that only resembles them", "Running Server\nstate a > b FAILED\n    one\n=== FAILURES ===\n", ""},
}

var junitReports = []struct{ name, output, want string }{
	{"Surefire", `<?xml version="1.0" encoding="ISO-8859-1"?>
<testsuite xsi:noNamespaceSchemaLocation="surefire-test-report.xsd">
<testcase name="off" classname="kv.ATest"><skipped/></testcase>
<testcase name="put" classname="kv.ATest"><failure><![CDATA[java.lang.AssertionError: no leader
	at kv.ATest.put(ATest.java:9)]]></failure><system-out><![CDATA[&amp#27;[31mone<
]]></system-out><rerunFailure><system-out>again</system-out></rerunFailure>
<system-err>two &lt; ` + "\x00\x1b[0m" + `3</system-err></testcase></testsuite>`, mavenPut + " 5:one< 7:two <  3" + mavenWhy +
		"|" + mavenPut + " 6:again $ mvn test '-Dtest=kv.ATest#put'"},
	{"a flaky test in a nested class", `<testsuite name="kv.ATest" xsi:noNamespaceSchemaLocation="surefire-test-report.xsd">
<testcase name="put" classname="Restart"><flakyFailure message="late"><stackTrace>java.lang.AssertionError: no</stackTrace>
<system-out>one</system-out></flakyFailure><flakyError/><system-out>two</system-out></testcase></testsuite>`,
		mavenPut + " 3:one = no $ mvn test '-Dtest=kv.ATest*#put'|kv ATest.put passed 3:two"},
	{"pytest-rerunfailures", `<testsuite name="pytest"><testcase classname="Kv.test_a.base" name="test_b"><system-err>one</system-err>
</testcase><testcase classname="Kv.test_a.base" name="test_b"><system-err>one
two</system-err></testcase></testsuite>`,
		"Kv/test_a.py base::test_b failed 1:one $ pytest Kv/test_a.py::base::test_b|Kv/test_a.py base::test_b passed 3:two"},
	{"gotestsum", `<testsuite name="example.com/kv"><testcase classname="example.com/kv" name="TestA/b"><failure message="Failed">
=== PAUSE TestA/b
another's
    a_test.go:3: want 2
</failure></testcase><testcase name="TestA"><failure message="Failed">--- FAIL: TestA (0.00s)</failure></testcase>
<testcase name="TestMain"><failure message="Failed">one</failure></testcase></testsuite>`,
		"example.com/kv TestA/b failed 4:a_test.go:3: want 2 = a_test.go:3: want 2 $ go test -run '^TestA$/^b$' example.com/kv|" +
			"TestMain failed 6:one $ go test example.com/kv"},
	{"a log in the text of a failure, and a suite that fails", `<testsuite name="kv"><testcase name="put"><error>no leader
10:00:01 one
10:00:02 two
    at put (kv.js:1:2)
10:00:03 three</error></testcase><error message="no port"/></testsuite>`,
		"put failed 2:10:00:01 one 3:10:00:02 two 5:10:00:03 three = no leader|kv failed = no port"},
	{"Vitest", `<testsuites name="vitest tests"><testsuite><testcase classname="a.ts" name="kv &gt; put"><failure/></testcase>
<testcase classname="a.ts" name="kv"><failure/></testcase><testcase classname="b.ts" name="b.ts"><failure/></testcase>
<testcase classname="vitest unhandled errors" name="Error"><failure/></testcase></testsuite></testsuites>`,
		`kv > put failed $ npx vitest run a.ts -t '^kv\W+put$'|kv failed $ npx vitest run a.ts -t '^kv'|b.ts failed $ npx vitest run b.ts|` +
			"Error failed"},
	{"node with a parent test", `<testsuites><testsuite name="kv"><testcase name="put" classname="kv" file="a.js" failure="no"><failure/>
</testcase></testsuite><!-- one --><!-- tests 2 --></testsuites>`,
		"put failed 2:one $ node --test --test-name-pattern '^kv$' --test-name-pattern '^put$' a.js"},
	{"pytest", `<testsuites><testsuite name="pytest"><testcase classname="tests.test_a.TestA" name="test_b">
<failure message="x">E   assert 0</failure><system-out>--- Captured Log ---
one
--- Captured Out ---
two
</system-out></testcase></testsuite></testsuites>`,
		"tests/test_a.py TestA::test_b failed 3:one 5:two = assert 0 $ pytest tests/test_a.py::TestA::test_b"},
	{"Jest", `<testsuites name="jest tests"><testsuite><testcase name="kv get"/><testcase name="kv put"><failure>Error: no</failure></testcase>
<system-out><![CDATA[[
  {
    "message": "a=\"one\"",
    "type": "log"
  }
]]]></system-out></testsuite></testsuites>`, `kv get passed + 4:a="one"|kv put failed = Error: no $ npx jest -t '^kv put$' + 4:a="one"`},
	{"node", `<testsuites><testcase name="put" classname="test"><failure message="1 == 2">Error</failure></testcase>
<!-- a&#45;&#45;b --></testsuites>`, "put failed 2:a--b = 1 == 2 $ node --test --test-name-pattern '^put$'"},
	{"CTest", `<testsuite><testcase name="a.b" classname="a.b" status="fail"><failure message=""/><system-out>one</system-out></testcase>
</testsuite>`, `a.b failed 1:one $ ctest --output-on-failure --no-tests=error -R '^a\.b$'`},
}

// describeLines returns the numbered lines of a run that are not empty.
func describeLines(t *testing.T, r *gotest.Run, output string) string {
	bare := *r
	bare.Name, bare.Package, bare.Outcome, bare.Mixed = "", "", "", false
	return strings.TrimSpace(describe(t, &bare, output, false))
}

func describeSuite(t *testing.T, output string) string {
	runs, err := gotest.Read(strings.NewReader(output))
	if err != nil {
		t.Error(err)
	}

	var all []string
	for _, r := range runs {
		text := strings.Join(strings.Fields(r.Package+" "+r.Name+" "+string(r.Outcome)), " ") + " " + describeLines(t, r, output)
		text = strings.TrimSpace(text) + failureOf(r, output)
		if command := gotest.Rerun(r.TestRun); command != "" {
			text += " $ " + command
		}
		if r.Shared != nil && describeLines(t, r.Shared, output) != "" {
			text += " + " + describeLines(t, r.Shared, output)
		}
		all = append(all, text)
	}
	return strings.Join(all, "|")
}

func TestSuites(t *testing.T) {
	for _, c := range suiteOutputs {
		for _, prefix := range []string{"", "2026-01-02T03:04:05.1234567Z "} {
			output := prefix + strings.ReplaceAll(strings.TrimSuffix(c.output, "\n"), "\n", "\r\n"+prefix)
			if got := describeSuite(t, output); got != c.want {
				t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
			}
		}
	}
}

func TestJUnit(t *testing.T) {
	for _, c := range junitReports {
		if got := describeSuite(t, c.output); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
		if _, err := gotest.Read(strings.NewReader(c.output[:len(c.output)-3])); err == nil {
			t.Errorf("%s: a report that is cut off has no error", c.name)
		}
	}

	if _, err := gotest.Read(strings.NewReader(`<testsuites name="raftdiag"></testsuites>`)); !errors.Is(err, gotest.ErrOwnReport) {
		t.Errorf("raftdiag's own report: %v", err)
	}
}

func TestFailedBuilds(t *testing.T) {
	for _, output := range []string{
		"FAIL\tkv [build failed]\n",
		session + "=== ERRORS ===\n___ ERROR collecting a.py ___\nE   SyntaxError\n=== short test summary info ===\nERROR a.py\n" +
			"=== 1 error in 0.1s ===\n",
		"[ERROR] COMPILATION ERROR : \n[INFO] BUILD FAILURE\n",
		"> Task :compileTestJava FAILED\nBUILD FAILED in 2s\n",
	} {
		if runs, err := gotest.Read(strings.NewReader(output)); !errors.Is(err, gotest.ErrBuildFailed) {
			t.Errorf("%q: %d runs, %v", output, len(runs), err)
		}
	}
}

// No text makes a reader panic, and each run can be copied.
func FuzzSuites(f *testing.F) {
	for _, c := range append(suiteOutputs, junitReports...) {
		f.Add(c.output)
	}
	f.Fuzz(func(t *testing.T, output string) {
		runs, _ := gotest.Read(strings.NewReader(output))
		for _, r := range runs {
			for ; r != nil && r.Runner != ""; r = r.Shared {
				_, _ = r.Copy(&strings.Builder{}, strings.NewReader(output), false)
			}
		}
	})
}

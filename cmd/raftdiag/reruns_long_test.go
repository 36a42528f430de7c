//go:build long && unix

package main_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/model"
)

// A rerunSuite is a folder of testdata/runners/reruns under one runner. Each of its failures has a case as its message, and leaves a file
// of that name when it runs.
type rerunSuite struct {
	folder, setUp string
	commands      []string // each prints an output for raftdiag
	reports       string   // that the last command leaves; may be empty
	cases         string   // that must get a command in each output, without their prefix
}

var rerunSuites = map[string]rerunSuite{
	"pytest": {folder: "pytest", reports: "r.xml", cases: "nested parameter setup subtest unittest", commands: []string{
		"pytest", "pytest -v --tb=line", "pytest -sv", "pytest -n 2 --reruns 1", "pytest --junitxml=r.xml -o junit_logging=all",
	}},
	"maven": {folder: "java", reports: "target/surefire-reports", cases: "inherited nested nested_title parameter setup title",
		setUp: "mvn --batch-mode versions:update-property -Dproperty=surefire.version", commands: []string{"mvn --batch-mode test"}},
	"gradle": {folder: "java", cases: "inherited nested nested_title parameter setup", commands: []string{"gradle test --info"}},
	"node": {folder: "node", cases: "nested subtest top",
		commands: []string{"node --test --test-reporter=junit builtin.check.cjs"}},
	"vitest": {folder: "node", cases: "import nested setup top", setUp: "npm install --ignore-scripts --no-audit vitest@latest",
		commands: []string{"npx vitest run --reporter=junit --outputFile=r.xml >log; cat r.xml"}},
	"jest": {folder: "node", cases: "nested setup top", setUp: "npm install --ignore-scripts --no-audit jest@latest jest-junit@latest",
		commands: []string{"JEST_JUNIT_INCLUDE_CONSOLE_OUTPUT=true npx jest --verbose=false --reporters=jest-junit >log; cat junit.xml"}},
	"go": {folder: "go", reports: "r.xml", cases: "repeated subtest",
		commands: []string{"go test -v ./...", "go run gotest.tools/gotestsum@latest --format=standard-verbose --junitfile r.xml"}},
}

// TestReruns runs each command that a report gives for a failed test under the real runner, and checks that the test runs and fails.
func TestReruns(t *testing.T) {
	for name, s := range rerunSuites {
		t.Run(name, func(t *testing.T) {
			dir := s.prepare(t)
			checked := map[[2]string]bool{}
			check := func(input string) {
				reruns := listReruns(t, dir, input)
				for want := range strings.FieldsSeq(s.cases) {
					if reruns["case_"+want] == "" {
						t.Errorf("%s has no command for case_%s: %q", input, want, reruns)
					}
				}

				for _, failure := range slices.Sorted(maps.Keys(reruns)) {
					if key := [2]string{failure, reruns[failure]}; !checked[key] {
						checked[key] = true
						checkRerun(t, dir, failure, reruns[failure])
					}
				}
			}

			for i, command := range s.commands {
				runSuite(dir, "("+command+") >out 2>errors")
				if s.reports != "" && i == len(s.commands)-1 { // a rerun may replace them
					runSuite(dir, "cp -R "+s.reports+" reports")
					check("reports")
				}
				check("out")
			}
		})
	}
}

func (s rerunSuite) prepare(t *testing.T) (dir string) {
	dir = t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/runners/reruns/"+s.folder)); err != nil {
		t.Fatal(err)
	}
	if s.folder == "java" {
		for _, name := range []string{"pom.xml", "build.gradle", "settings.gradle"} {
			text, err := os.ReadFile("testdata/runners/java/" + name)
			if err != nil {
				t.Fatal(err)
			}
			writeSuiteFile(t, dir, name, string(text))
		}
	}

	writeSuiteFile(t, dir, "healthy.log", simulateTest(&simapp.Suite{}, "", false))
	writeSuiteFile(t, dir, "stuck.log", simulateTest(&simapp.Suite{}, "", true))
	if output, code := runSuite(dir, s.setUp); code != 0 {
		t.Fatalf("%s: %s", s.setUp, output)
	}
	return dir
}

// runSuite runs a command with an empty folder "ran".
func runSuite(dir, command string) (output string, code int) {
	return runShell(dir, `export STATEMENTS="$PWD" GRADLE_OPTS=-Dorg.gradle.daemon=false; rm -rf ran; mkdir ran; `+command)
}

// listReruns returns the command for each case in an output. None of the clusters there is unsafe, unless two are joined.
func listReruns(t *testing.T, dir, input string) map[string]string {
	output, _ := runShell(dir, "raftdiag analyze -q -o json "+input)
	var r model.Report
	if err := json.Unmarshal([]byte(output), &r); err != nil {
		t.Fatalf("%s: %v in %s", input, err, clip(output))
	}
	if r.Answer.Unsafe {
		t.Errorf("%s: %s", input, r.Summary)
	}

	reruns := map[string]string{}
	for _, g := range r.Groups {
		if run := g.TestRun; run.Failure != nil && run.Rerun != "" {
			reruns[regexp.MustCompile(`case_\w+`).FindString(run.Failure.Message)] = run.Rerun
		}
	}
	return reruns
}

// checkRerun takes an empty failure if the runner has not reported the test's own message.
func checkRerun(t *testing.T, dir, failure, command string) {
	output, code := runSuite(dir, command)
	ran, err := filepath.Glob(filepath.Join(dir, "ran", cmp.Or(failure, "*")))
	if code == 0 || len(ran) == 0 || err != nil {
		t.Errorf("%s does not run %s: exit code %d in:\n%s", command, failure, code, output[max(0, len(output)-2000):])
	}
	t.Logf("%s: %s", failure, command)
}

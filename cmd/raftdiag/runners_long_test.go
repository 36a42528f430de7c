//go:build long && unix

package main_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// TestRunners runs the suites of testdata/runners under the real runners, which .ci/runners installs.
func TestRunners(t *testing.T) {
	const maven, gradle = "mvn --batch-mode test", "gradle --no-daemon test"
	const vitest = "npx vitest run --reporter=junit --outputFile=report.xml"

	type mode struct {
		flags, command string
		isUnsplit      bool
	}
	for name, c := range map[string]struct {
		folder, setUp string
		modes         []mode // the first also runs the passing suite
		report        string // that the last mode leaves; may be empty
	}{
		"pytest": {folder: "pytest", report: "report.xml", modes: []mode{
			{command: "pytest -rP"}, {command: "pytest"}, {command: "pytest -q --tb=short"}, {command: "pytest -s"}, {command: "pytest -sv"},
			{command: "pytest --log-cli-level=INFO"}, {command: "pytest -sv --log-cli-level=INFO --color=yes"},
			{flags: "--logs report.xml", command: "pytest --junitxml=report.xml -o junit_logging=all"},
		}},
		"maven":  {folder: "java", report: "target/surefire-reports/TEST-*.xml", modes: []mode{{command: maven, isUnsplit: true}}},
		"gradle": {folder: "java", report: "build/test-results/test/*.xml", modes: []mode{{command: gradle + " --info"}}},
		"vitest": {folder: "node", setUp: "npm ci --ignore-scripts --no-audit --no-fund", modes: []mode{
			{flags: "--logs report.xml", command: vitest},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS("testdata/runners/"+c.folder)); err != nil {
				t.Fatal(err)
			}
			writeSuiteFile(t, dir, "healthy.log", simulateTest(&simapp.Suite{}, "", false))
			writeSuiteFile(t, dir, "stuck.log", simulateTest(&simapp.Suite{}, "", true))

			// expect returns the output of a command, of which the part after the runner's own has some texts.
			expect := func(cluster, command string, wantCode int, wants ...string) string {
				output, code := runShell(dir, `export STATEMENTS="$PWD" WRITE_CLUSTER=`+cluster+"; "+command)
				text := strings.Join(strings.Fields(output), " ")
				for _, want := range append(wants, "") {
					if code != wantCode || !strings.Contains(text, want) {
						t.Fatalf("%s: exit code %d, want %d and %q in:\n%s", command, code, wantCode, want, output[max(0, len(output)-3000):])
					}
				}
				return output
			}

			expect("", c.setUp, 0)
			first := c.modes[0]
			expect("healthy", "raftdiag run --fail-on unsafe "+first.flags+" -- "+first.command, 0, "no safety violation in the Raft logs of 3")

			var output string
			for _, m := range c.modes {
				output = expect("stuck", "raftdiag run "+m.flags+" -- "+m.command, 1, stuckCause, "write failed", "Rerun: ")
				if strings.Contains(strings.Join(strings.Fields(output), " "), unsplit) != m.isUnsplit {
					t.Errorf("%s: the caveat is wrong:\n%s", m.command, output[max(0, len(output)-2000):])
				}
			}

			if c.report != "" {
				expect("", "raftdiag analyze "+c.report, 1, stuckCause, "write failed", "not committed")
			}
			if more := regexp.MustCompile(`raftdiag analyze --full .*`).FindString(output); more != "" {
				expect("", more, 1, stuckCause)
			}

			// The command for the test runs it, and no other.
			if rerun := regexp.MustCompile(`Rerun: (.*)`).FindStringSubmatch(output)[1]; name != "vitest" {
				rerun = strings.Replace(rerun, "gradle ", "gradle --no-daemon ", 1)
				if output := expect("stuck", "raftdiag run -- "+rerun, 1, stuckCause); strings.Count(output, `"msg":"proposal done"`) > 0 {
					t.Errorf("%s has run a test that passes", rerun)
				}
			} else {
				expect("stuck", rerun, 1, "2 skipped")
			}
		})
	}
}

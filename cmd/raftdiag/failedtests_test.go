package main_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/raftdiag/raftdiag/model"
)

// However the output of a failed test was saved, the answer is not OK. The Raft lines in it are those of a healthy cluster.
func TestFailedTestIsNeverOK(t *testing.T) {
	const healthy = `2026-01-05T09:00:05.000Z [INFO]  raft: entering candidate state: node="Node at n1 [Candidate]" term=2
2026-01-05T09:00:05.100Z [INFO]  raft: election won: term=2 tally=1
2026-01-05T09:00:05.200Z [INFO]  raft: entering leader state: leader="Node at n1 [Leader]"
`
	outputs := map[string]string{
		"go test -v": "=== RUN   TestPut\n" + healthy + "    kv_test.go:9: no value\n--- FAIL: TestPut (2.10s)\nFAIL\nFAIL\tkv\t2.140s\n",
		"log.Fatal":  healthy + "exit status 1\nFAIL\tkv\t2.140s\n",
		"cargo test": "running 1 test\n" + healthy + "test put ... FAILED\n\ntest result: FAILED. 0 passed; 1 failed; 0 ignored\n",
		"nextest":    healthy + "        FAIL [   0.512s] kv::cluster put\n",
		"passed":     "=== RUN   TestPut\n" + healthy + "FAIL over to n1 in 0.200s\n--- PASS: TestPut (2.10s)\nPASS\nok  \tkv\t2.140s\n",
	}

	eachLine := func(convert func(line string) string) func(string) string {
		return func(text string) (out string) {
			for line := range strings.Lines(text) {
				out += convert(strings.TrimSuffix(line, "\n")) + "\n"
			}
			return out
		}
	}
	prefix := func(s string) func(string) string { return eachLine(func(line string) string { return s + line }) }
	otherSteps := strings.Repeat("Downloading a dependency\n", 2000)

	forms := map[string]struct {
		save    func(string) string
		isSplit bool // in a file, the output of go test is still split into its runs
	}{
		"as printed":      {prefix(""), true},
		"spaces for tabs": {strings.NewReplacer("\t", "    ").Replace, true},
		"padded":          {eachLine(func(line string) string { return line + "   " }), true},
		"coloured":        {strings.NewReplacer("FAIL", "\x1b[31mFAIL\x1b[0m").Replace, false},
		"UTF-16": {func(text string) string {
			text, _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(text, "\n", "\r\n"))
			return text
		}, true},
		"GitHub":            {prefix("2026-01-05T09:00:06.0000000Z "), true},
		"gh with spaces":    {prefix("test  Run tests  2026-01-05T09:00:06.0000000Z "), false},
		"Jenkins with time": {prefix("09:00:06  "), false},
		"compose":           {prefix("tests-1  | "), false},
		"quoted":            {prefix("> "), false},
		"among other steps": {func(text string) string { return otherSteps + text + otherSteps }, false},
		"Docker": {eachLine(func(line string) string {
			record, _ := json.Marshal(map[string]string{"log": line + "\n", "stream": "stdout", "time": "2026-01-05T09:00:06Z"})
			return string(record)
		}), false},
	}

	for runner, output := range outputs {
		for name, form := range forms {
			t.Run(runner+"/"+name, func(t *testing.T) {
				t.Parallel()
				dir, text := t.TempDir(), []byte(form.save(output))
				if err := os.WriteFile(filepath.Join(dir, "out.log"), text, 0o600); err != nil {
					t.Fatal(err)
				}

				for _, input := range []string{"out.log", "-", "n1=out.log"} {
					r := analyze(t, dir, text, input).report
					run := r.Groups[0].TestRun
					if hasFailed := run.Outcome == model.TestFailed; hasFailed == (runner == "passed") {
						t.Errorf("%s: the outcome is %q", input, run.Outcome)
					} else if hasFailed && r.Answer.State == model.Fine {
						t.Errorf("%s: the answer is %s", input, r.Answer.Headline)
					}

					isOfGo := runner == "go test -v" || runner == "log.Fatal"
					if form.isSplit && isOfGo && input == "out.log" && run.Package != "kv" {
						t.Errorf("the run is %+v", run)
					}
					hasNote := strings.Contains(strings.Join(r.Notes, " "), "reports a failed test")
					if input == "n1=out.log" && runner != "passed" && !hasNote {
						t.Errorf("%s: no note points at the failure: %q", input, r.Notes)
					}
				}
			})
		}
	}
}

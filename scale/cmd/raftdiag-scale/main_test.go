package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// asCommand makes the test program run main.
const asCommand = "RAFTDIAG_SCALE_TEST_COMMAND"

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		main()
		return
	}
	m.Run()
}

func TestCommand(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, example, _ := strings.Cut(string(readme), "\n    raftdiag-scale ")
	example, _, _ = strings.Cut(example, "\n")
	for _, c := range []struct {
		args string
		code int
		says string
	}{
		{example, 1, "No quorum: 2 of 4 voters"},
		{"../fixtures/all-well --parts 2", 0, "OK"},
		{"../LICENSE", 65, "NOTHING READ"},
		{"../fixtures/all-well --output go.mod/out", exitFailed, "raftdiag-scale: write go.mod/out/report.json"},
		{"../fixtures/all-well --format-file go.mod", exitUsage, "--format-file"},
		{"../fixtures/all-well --since 5m", exitUsage, "kafka:TOPIC"},
		{"../fixtures/all-well --runner flink", exitUsage, "--output is missing"},
		{"../fixtures/all-well --runner other", exitUsage, "unknown runner"},
		{"nowhere", exitUsage, "no readable log"},
		{"", exitUsage, "no input"},
		{"--help", 0, "-settle"},
	} {
		tmp := t.TempDir()
		cmd := exec.Command(os.Args[0], strings.Fields(c.args)...)
		cmd.Dir, cmd.Env = "../..", append(os.Environ(), asCommand+"=1", "TMPDIR="+tmp)
		out, _ := cmd.CombinedOutput()
		if code := cmd.ProcessState.ExitCode(); code != c.code || !strings.Contains(string(out), c.says) {
			t.Errorf("%s: exit code %d, want %d and %q:\n%s", c.args, code, c.code, c.says, out)
		}
		if left, _ := os.ReadDir(tmp); len(left) > 0 {
			t.Errorf("%s: left in the temporary directory: %v", c.args, left)
		}
	}
}

package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
)

// Four times as many outages take about four times the work, measured by coverage counters. A block that scans the whole
// history for each outage would run sixteen times as often.
func TestWorkIsLinear(t *testing.T) {
	program.OnlyLong(t)
	binary := filepath.Join(t.TempDir(), "raftdiag.exe")
	runGo(t, "build", "-pgo=off", "-cover", "-covermode=count", "-coverpkg=.,../../diagnose,../../hypotheses,../../picture,../../report,../../timeline", "-o", binary, ".")
	for _, name := range []string{"consul-leader-killed", "consul-leader-partitioned", "etcd-leader-killed", "etcd-leader-partitioned", "hraft-crash-loop", "nats-leader-partitioned", "rabbitmq-leader-killed", "vault-leader-killed"} {
		logs, fault := readRecording(t, name)
		few, many := countBlocks(t, binary, repeatHourly(logs, fault, 20)), countBlocks(t, binary, repeatHourly(logs, fault, 80))
		for block, n := range many {
			if n > 3000 && n > 9*few[block] {
				t.Errorf("%s: %s runs %d times for 20 outages and %d times for 80", name, block, few[block], n)
			}
		}
	}
}

// repeatHourly returns logs in which a recording happens n times, once an hour.
func repeatHourly(logs []txtar.File, fault time.Time, n int) []txtar.File {
	out := slices.Clone(logs)
	for i, log := range logs {
		out[i].Data = nil
		for hour := range time.Duration(n) {
			out[i].Data = append(out[i].Data, shiftTimestamps(log.Data, fault.Add(time.Hour), hour*time.Hour)...)
		}
	}
	return out
}

// countBlocks analyzes logs with binary and returns how often each block of code ran.
func countBlocks(t *testing.T, binary string, logs []txtar.File) map[string]int {
	t.Helper()
	counters := t.TempDir()
	cmd := exec.Command(binary, "analyze", "-q", "-o", "json", caseFile{files: logs}.write(t))
	cmd.Env = append(os.Environ(), "GOCOVERDIR="+counters)
	if out, err := cmd.Output(); !strings.Contains(string(out), `"episodes"`) {
		t.Fatalf("analyze gave no report: %v", err)
	}
	profile := filepath.Join(counters, "profile")
	runGo(t, "tool", "covdata", "textfmt", "-i", counters, "-o", profile)
	data, err := os.ReadFile(profile)
	if err != nil {
		t.Fatal(err)
	}
	counts := map[string]int{}
	for line := range strings.Lines(string(data)) {
		if fields := strings.Fields(line); len(fields) == 3 { // block, statements, count
			if counts[fields[0]], err = strconv.Atoi(fields[2]); err != nil {
				t.Fatal(err)
			}
		}
	}
	if len(counts) == 0 {
		t.Fatal("the profile has no block")
	}
	return counts
}

func runGo(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Fatalf("go %s: %v\n%s", args[0], err, out)
	}
}

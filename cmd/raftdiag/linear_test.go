package main_test

import (
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
)

// Four times as many outages, servers, clusters or goroutines take about four times the work, measured by coverage counters. A block
// that scans all of them for each one would run sixteen times as often.
func TestWorkIsLinear(t *testing.T) {
	program.OnlyLong(t)
	binary := filepath.Join(t.TempDir(), "raftdiag.exe")
	runGo(t, "build", "-pgo=off", "-cover", "-covermode=count", "-coverpkg="+measuredPackages, "-o", binary, ".")

	for _, name := range []string{
		"consul-leader-killed", "consul-leader-partitioned", "etcd-leader-killed", "etcd-leader-partitioned",
		"hraft-crash-loop", "nats-leader-partitioned", "rabbitmq-leader-killed", "vault-leader-killed",
	} {
		t.Run(name, func(t *testing.T) {
			logs, fault := readRecording(t, name)
			few := countBlocks(t, binary, repeatHourly(logs, fault, 20))
			many := countBlocks(t, binary, repeatHourly(logs, fault, 80))
			checkLinear(t, few, many, 3000, "serverlogs/history", "serverlogs/patterns", "serverlogs/conditions")
		})
	}

	for _, g := range growingFleets {
		t.Run(g.name, func(t *testing.T) {
			few := countBlocks(t, binary, g.write(60))
			many := countBlocks(t, binary, g.write(240))
			checkLinear(t, few, many, 3000, "serverlogs/history", "serverlogs/conditions", "internal/servers/members")
		})
	}

	for _, g := range growingInputs {
		t.Run(g.name, func(t *testing.T) {
			// Both are beyond the sizes up to which calltrace compares all instances, and a report keeps all groups whole.
			few := countBlocks(t, binary, g.write(1100))
			many := countBlocks(t, binary, g.write(4400))

			// A block may only begin to run beyond some size, as when a cache is full. A quadratic one runs millions of times.
			checkLinear(t, few, many, 100*4400, g.packages...)
		})
	}
}

// measuredPackages are those that run after the parser.
const measuredPackages = ".,../../diagnose,../../hypotheses/...,../../internal/command/testrun," +
	"../../internal/input/godump,../../internal/input/gotest,../../internal/input/stacks," +
	"../../internal/input/testfail,../../internal/input/testrecord," +
	"../../internal/trace/calltrace,../../picture,../../report,../../timeline"

// checkLinear compares the block counts of an input with those of one that is four times as large, unless they are negligible.
// Each of the packages must have done more work for the larger input, or else the counts do not measure it.
func checkLinear(t *testing.T, few, many map[string]int, negligible int, packages ...string) {
	t.Helper()
	const (
		leastWork  = 3000 // runs of the blocks of a package
		mostGrowth = 9    // between linear and quadratic
	)

	for _, block := range slices.Sorted(maps.Keys(many)) {
		if n := many[block]; n > negligible && n > mostGrowth*few[block] {
			t.Errorf("%s runs %d times, and %d times for four times the input", block, few[block], n)
		}
	}

	for _, name := range packages {
		if small, large := sumPackage(few, name), sumPackage(many, name); large < leastWork || large < 2*small {
			t.Errorf("%s is not measured: its blocks run %d times, and %d times for four times the input", name, small, large)
		}
	}
}

// sumPackage adds up the counts of the package whose path ends with name.
func sumPackage(counts map[string]int, name string) (sum int) {
	for block, n := range counts {
		if strings.HasSuffix(path.Dir(block), "/"+name) {
			sum += n
		}
	}
	return sum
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

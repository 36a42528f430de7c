//go:build long

package calls

import (
	"bytes"
	"compress/gzip"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/agree"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

var update = flag.Bool("update", false, "replace the recordings in testdata/traces")

// A program is a folder of testdata/programs.
type program struct {
	name          string
	broken, legal string // the command that runs the tests of each kind; empty if it has none
}

// Most tests only wait, so many run at once.
const (
	goTest    = "go test -count=1 -parallel=16 -timeout=5m -run "
	cargoTest = "cargo test --locked --lib -- --test-threads=16 "
)

var programs = []program{
	{name: "etcd", broken: goTest + "TestBroken", legal: goTest + "TestLegal"},
	{name: "hashicorp", broken: goTest + "TestBroken", legal: goTest + "TestLegal"},
	{name: "raftrs", broken: cargoTest + "broken::", legal: cargoTest + "legal::"},
	{name: "openraft", broken: cargoTest + "broken::", legal: cargoTest + "legal::"},
	{name: "locks", broken: "go test -count=1 -timeout=3s"},
}

// unrelated is the message with which each legal test fails.
const unrelated = "the greeting is misspelt"

// attempts is how often the tests of a program run until each has had a right answer. A busy machine causes real
// incidents now and then, and a wrong rule fails every time.
const attempts = 3

// A recording is what run --trace has kept of one test.
type recording struct {
	name  string
	trace string
}

func TestFresh(t *testing.T) {
	binary := buildRaftdiag(t)

	for _, p := range programs {
		t.Run(p.name, func(t *testing.T) {
			t.Run("broken", func(t *testing.T) { p.test(t, binary, p.broken, p.checkBroken) })
			if p.legal != "" {
				t.Run("legal", func(t *testing.T) { p.test(t, binary, p.legal, p.checkLegal) })
			}
		})
	}
}

func buildRaftdiag(t *testing.T) string {
	if binary := os.Getenv("RAFTDIAG"); binary != "" {
		return binary
	}

	binary := filepath.Join(t.TempDir(), "raftdiag")
	if output, err := exec.Command("go", "build", "-o", binary, "../../../cmd/raftdiag").CombinedOutput(); err != nil {
		t.Fatalf("build raftdiag: %v\n%s", err, output)
	}
	return binary
}

// test records the tests that a command runs, and checks each recording.
func (p program) test(t *testing.T, binary, command string, check func(*testing.T, recording) error) {
	outcomes := map[string]error{}

	for attempt := 1; attempt <= attempts; attempt++ {
		for _, r := range p.record(t, binary, command) {
			if err, isKnown := outcomes[r.name]; err != nil || !isKnown {
				outcomes[r.name] = check(t, r)
			}
		}

		isRight := true
		for _, name := range slices.Sorted(maps.Keys(outcomes)) {
			if err := outcomes[name]; err != nil {
				// t.Log would hide the failed attempts of a test that passes.
				fmt.Printf("%s: attempt %d of %s failed: %v\n", t.Name(), attempt, name, err)
				isRight = false
			}
		}
		if isRight {
			t.Logf("%d tests", len(outcomes))
			return
		}
	}
	t.Errorf("all %d attempts failed", attempts)
}

func (p program) checkBroken(t *testing.T, r recording) error {
	// The probes in a program on etcd's raft find the line at which the messages end, and that rule replaces this one.
	// The stored trace has no probes, and is kept for that.
	if p.name == "etcd" && r.name == "never-stepped" {
		return checkBroken(t, r.trace, "message-lost")
	}

	checkLaws(t, r)

	err := checkBroken(t, r.trace, r.name)
	if err == nil && *update {
		p.store(t, r)
	}
	return err
}

// checkLaws fails the test at once, because the laws hold for any run, however busy the machine is.
func checkLaws(t *testing.T, r recording) {
	if _, err := agree.Check(t.Context(), model.TestFailed, r.trace); err != nil {
		t.Errorf("%s: %v", r.name, err)
	}
}

// ambiguous has the legal tests whose calls are also those of a fault, so that a possible cause is a fair answer.
var ambiguous = map[string]bool{
	"snapshot-in-transit":    true, // or lost
	"snapshot-being-built":   true, // or never built
	"snapshot-being-written": true, // or blocked for good
	"spare-node":             true, // or forgotten
}

// checkLegal returns an error if the answer blames anything.
func (p program) checkLegal(t *testing.T, r recording) error {
	checkLaws(t, r)

	report, screen := judge(t, r.trace)
	a := report.Answer

	isSuspect := func(d model.Deviation) bool { return d.IsSuspect }
	explains := func(d model.Deviation) bool { return d.Explains }

	switch {
	case a.State != model.Open && a.State != model.Fine, a.FailurePoint != nil, a.Unsafe:
		return fmt.Errorf("a fault is reported:\n%s", screen)
	case slices.ContainsFunc(a.Deviations, explains):
		return fmt.Errorf("a call is blamed:\n%s", screen)
	case !ambiguous[r.name] && (a.Cause != nil || slices.ContainsFunc(a.Deviations, isSuspect)):
		return fmt.Errorf("a cause is offered:\n%s", screen)
	case strings.Contains(a.Headline, "no leader"):
		return fmt.Errorf("the leader is missed:\n%s", screen)
	}
	return nil
}

// keptFolder matches the folder of a test's trace, and has the name of the test within its kind.
var keptFolder = regexp.MustCompile(`^raftdiag-(?:TestBroken_|TestLegal_|broken__|legal__)(.+)-\d+$`)

// record runs tests that all fail.
func (p program) record(t *testing.T, binary, command string) (recordings []recording) {
	artifacts, err := os.MkdirTemp(t.ArtifactDir(), "")
	if err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(t.Context(), binary, append([]string{"run", "--trace", "--"}, strings.Fields(command)...)...)
	cmd.Dir = p.folder(t)
	cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+artifacts, "RUST_BACKTRACE=0")

	var output, diagnosis strings.Builder
	cmd.Stdout, cmd.Stderr = &output, &diagnosis
	if _, hasFailed := errors.AsType[*exec.ExitError](cmd.Run()); !hasFailed {
		t.Fatalf("%s: want failed tests:\n%s%s", command, &output, &diagnosis)
	}

	for _, pattern := range []string{goshim.TraceFile, "logs/*.log"} { // openraft has a log in place of a trace
		traces, _ := fs.Glob(os.DirFS(artifacts), "*/*/"+pattern) // the patterns are well-formed
		for _, trace := range traces {
			if m := keptFolder.FindStringSubmatch(strings.Split(trace, "/")[1]); m != nil {
				recordings = append(recordings, recording{strings.ReplaceAll(m[1], "_", "-"), filepath.Join(artifacts, trace)})
			}
		}
	}

	// A legal test that fails earlier has not shown that writes commit.
	hasFailedEarly := command == p.legal && strings.Count(output.String(), unrelated) != len(recordings)
	if len(recordings) == 0 || hasFailedEarly {
		t.Fatalf("%s left %d traces:\n%s%s", command, len(recordings), &output, &diagnosis)
	}
	return recordings
}

func (p program) folder(t *testing.T) string {
	folder, err := filepath.Abs(filepath.Join("testdata", "programs", p.name))
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

// store writes a recording to testdata/traces, with the arguments that make same passes to analyze.
func (p program) store(t *testing.T, r recording) {
	folder := filepath.Join("testdata", "traces", p.name, r.name)
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o777)); err != nil {
		t.Fatal(err)
	}

	files := map[string][]byte{"want.json": []byte(`{"args": ["--test-outcome", "failed"]}` + "\n")}
	locks := filepath.Join(filepath.Dir(r.trace), stacks.RecordFile)
	for name, path := range map[string]string{goshim.TraceFile: r.trace, stacks.RecordFile: locks} {
		text, err := os.ReadFile(path)
		if err == nil {
			files[name+".gz"] = compress(p.withoutPaths(t, r, text))
		} else if name == goshim.TraceFile {
			t.Fatal(err)
		}
	}

	for name, data := range files {
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

var (
	// These match the absolute paths in a stack or a panic.
	crateCache      = regexp.MustCompile(`(?:/[\w.@-]+)+/((?:open)?raft-\d[\w.-]*/src/)`)
	moduleCache     = regexp.MustCompile(`(?:/[\w.@-]+)+/pkg/mod/`)
	standardLibrary = regexp.MustCompile(`(?:/[\w.@-]+)+/src/` +
		`((?:bufio|context|encoding|internal|io|net|os|reflect|runtime|sync|syscall|testing|time)/)`)
)

// withoutPaths replaces the folders of this machine by fixed ones.
func (p program) withoutPaths(t *testing.T, r recording, text []byte) []byte {
	text = bytes.ReplaceAll(text, []byte(p.folder(t)), []byte("/src/"+p.name))
	text = bytes.ReplaceAll(text, []byte(filepath.Dir(filepath.Dir(r.trace))), []byte("/artifacts"))
	text = crateCache.ReplaceAll(text, []byte("/crates/$1"))
	text = moduleCache.ReplaceAll(text, []byte("/go/pkg/mod/"))
	text = standardLibrary.ReplaceAll(text, []byte("/goroot/src/$1"))

	home, _ := os.UserHomeDir() // it may have none
	for _, folder := range []string{home, os.TempDir()} {
		if len(folder) > 1 && bytes.Contains(text, []byte(folder+"/")) {
			t.Fatalf("%s has a path in %s", r.trace, folder)
		}
	}
	return text
}

func compress(text []byte) []byte {
	var packed bytes.Buffer

	// The level is valid, and writes to memory succeed.
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	_, _ = w.Write(text)
	_ = w.Close()
	return packed.Bytes()
}

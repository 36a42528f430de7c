//go:build long

package calls

import (
	"bytes"
	"compress/gzip"
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/goshim"
	"github.com/raftdiag/raftdiag/internal/stacks"
)

var update = flag.Bool("update", false, "replace the recordings in testdata/traces")

// A program is a folder of testdata/programs.
type program struct {
	name          string
	broken, legal string // the command that runs the tests of each kind; empty if it has none
}

var programs = []program{
	{name: "etcd", broken: "go test -parallel=16 -run TestBroken"},
	{name: "hashicorp", broken: "go test -parallel=16 -run TestBroken"},
	{name: "locks", broken: "go test -timeout=3s"},
}

// A recording is what run --trace has kept of one test.
type recording struct {
	name   string
	folder string
}

func (r recording) trace() string { return filepath.Join(r.folder, goshim.TraceFile) }

func TestFresh(t *testing.T) {
	binary := buildRaftdiag(t)

	for _, p := range programs {
		t.Run(p.name, func(t *testing.T) {
			t.Run("broken", func(t *testing.T) { p.testBroken(t, binary) })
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

func (p program) testBroken(t *testing.T, binary string) {
	recordings, _ := p.record(t, binary, p.broken)

	for _, recorded := range recordings {
		t.Run(recorded.name, func(t *testing.T) {
			if *update {
				p.store(t, recorded)
			}
			if p.name == "locks" {
				return
			}

			r, screen := judge(t, recorded.trace())
			if err := checkBroken(r, recorded.name); err != nil {
				t.Errorf("%v:\n%s", err, screen)
			}
		})
	}
}

// keptFolder matches the folder of a test's trace, and has the name of the test within its kind.
var keptFolder = regexp.MustCompile(`^raftdiag-Test(?:Broken|Legal)_(.+)-\d+$`)

// record runs tests that all fail, and returns their recordings and their output.
func (p program) record(t *testing.T, binary, command string) ([]recording, string) {
	artifacts := t.ArtifactDir()
	cmd := exec.CommandContext(t.Context(), binary, append([]string{"run", "--trace", "--"}, strings.Fields(command)...)...)
	cmd.Dir = p.folder(t)
	cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+artifacts)

	output, err := cmd.CombinedOutput()
	if _, hasFailed := errors.AsType[*exec.ExitError](err); !hasFailed {
		t.Fatalf("%s: got %v, want failed tests:\n%s", command, err, output)
	}

	var recordings []recording
	traces, _ := filepath.Glob(filepath.Join(artifacts, "*", "*", goshim.TraceFile)) // the pattern is well-formed
	for _, trace := range traces {
		folder := filepath.Dir(trace)
		if m := keptFolder.FindStringSubmatch(filepath.Base(folder)); m != nil {
			recordings = append(recordings, recording{m[1], folder})
		}
	}
	if len(recordings) == 0 {
		t.Fatalf("%s left no trace:\n%s", command, output)
	}
	return recordings, string(output)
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
	for _, name := range []string{goshim.TraceFile, stacks.RecordFile} {
		text, err := os.ReadFile(filepath.Join(r.folder, name))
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
	// These match the absolute paths in a stack. A tab is escaped in a trace, and literal in a record of mutexes.
	moduleCache     = regexp.MustCompile(`(?:/[\w.@-]+)+/pkg/mod/`)
	standardLibrary = regexp.MustCompile(`(?:/[\w.@-]+)+/src/((?:bufio|context|encoding|internal|io|net|os|reflect|runtime|sync|syscall|testing|time)/)`)
)

// withoutPaths replaces the folders of this machine by fixed ones.
func (p program) withoutPaths(t *testing.T, r recording, text []byte) []byte {
	text = bytes.ReplaceAll(text, []byte(p.folder(t)), []byte("/src/"+p.name))
	text = bytes.ReplaceAll(text, []byte(filepath.Dir(r.folder)), []byte("/artifacts"))
	text = moduleCache.ReplaceAll(text, []byte("/go/pkg/mod/"))
	text = standardLibrary.ReplaceAll(text, []byte("/goroot/src/$1"))

	home, _ := os.UserHomeDir() // it may have none
	for _, folder := range []string{home, os.TempDir()} {
		if len(folder) > 1 && bytes.Contains(text, []byte(folder+"/")) {
			t.Fatalf("%s has a path in %s", r.folder, folder)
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

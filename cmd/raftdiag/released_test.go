package main

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/model"
)

// TestReleasedTraces checks that the traces of each release keep their answers, also as the logs of a test. It reads them
// from the history, so that recording the fixtures again cannot hide a change.
func TestReleasedTraces(t *testing.T) {
	const examples = "examples/bugs/testdata/"
	for _, c := range []struct{ release, dir, point string }{
		{"7b73849", "fixtures/all-well", ""},
		{"7b73849", "fixtures/answers-lost", "no-delivery"},
		{"a65d20a", "fixtures/answers-not-sent", "no-response"},
		{"20be3d24", "fixtures/appends-rejected", "no-quorum"},
		{"308e9bc2", examples + "own-healthy-restart", ""},
		{"308e9bc2", examples + "own-reply-lost", "no-delivery"},
		{"308e9bc2", examples + "own-append-lost-late", "no-delivery"},
		{"308e9bc2", examples + "hashicorp-healthy", ""},
		{"10ec1c21", examples + "own-no-broadcast", "no-broadcast"},
		{"10ec1c21", examples + "own-commit-term", "no-commit-advance"},
		{"10ec1c21", examples + "etcd-healthy", ""},
		{"10ec1c21", examples + "etcd-lose-resp", "no-delivery"},
		{"281eac4a", "fixtures/appends-lost", "no-delivery"},
		{"281eac4a", examples + "own-no-broadcast", "no-broadcast"},
	} {
		t.Run(c.release+"/"+filepath.Base(c.dir), func(t *testing.T) {
			logs := filepath.Join(checkOutReleased(t, c.release, c.dir), "node*")
			state, outcome := model.Down, model.TestFailed
			if c.point == "" {
				state, outcome = model.Fine, model.TestPassed
			}
			for _, outcome := range []model.TestOutcome{model.NoTest, outcome} {
				r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{logs}, Test: model.TestRun{Outcome: outcome}})
				if err != nil {
					t.Fatal(err)
				}
				a := r.Answer
				isLocated := a.FailurePoint != nil && *a.FailurePoint == c.point && a.Episode != nil
				if a.State != state || c.point != "" && !isLocated {
					t.Errorf("with the outcome %q: got %s: %s, want %s %s and its episode", outcome, a.State, a.Headline, state, c.point)
				}
			}
		})
	}
}

// checkOutReleased returns a copy of a directory of a release. It skips the test in a clone without that commit.
func checkOutReleased(t *testing.T, release, dir string) string {
	if exec.Command("git", "cat-file", "-e", release+"^{commit}").Run() != nil {
		t.Skipf("git does not find %s (hint: git fetch --unshallow)", release)
	}
	data, err := exec.Command("git", "-C", "../..", "archive", "--format=zip", "-0", release+":"+dir).Output()
	if err != nil {
		t.Fatal(err)
	}
	files, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	copied := t.TempDir()
	if err := os.CopyFS(copied, files); err != nil {
		t.Fatal(err)
	}
	return copied
}

// Release 0.6 stored no call or lock trace, so these files are what its binary recorded. Never record them again.
const releasedCalls = "testdata/released/bc2cb757"

// TestReleasedCallTraces checks that each trace, which is named after its broken rule, is read whole and keeps its answer.
func TestReleasedCallTraces(t *testing.T) {
	for _, rule := range []string{"no-advance", "store-failed", "lock-not-released"} {
		checkReleasedTrace(t, filepath.Join(releasedCalls, rule+".log.gz"), rule)
	}

	traces := checkOutReleased(t, "281eac4a", "internal/dev/calls/testdata/traces")
	for _, dir := range []string{"etcd/no-advance", "raftrs/not-taken", "hashicorp/store-failed", "locks/lock-not-released"} {
		checkReleasedTrace(t, filepath.Join(traces, dir, "trace.log.gz"), filepath.Base(dir))
	}
}

// checkReleasedTrace returns the first deviation in the trace of a failed test, which must break rule.
func checkReleasedTrace(t *testing.T, path, rule string) model.Deviation {
	t.Helper()
	r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{path}})
	if err != nil {
		t.Fatal(err)
	}

	g := r.Groups[0]
	// The stored traces of Rust programs record no outcome.
	lacksOutcome := g.TestRun.Outcome != model.TestFailed && !strings.Contains(path, "raftrs")
	if lacksOutcome || r.Inputs[0].Garbled > 0 || g.Replay == nil || g.Replay.IsIncomplete {
		t.Errorf("%s was not read whole: %+v, %+v", path, r.Inputs[0], g.TestRun)
	}
	found := r.Answer.Deviations
	if len(found) == 0 || found[0].Rule != rule {
		t.Fatalf("%s: got %s, want %s", path, r.Answer.Headline, rule)
	}
	return found[0]
}

func readUnpacked(t *testing.T, path string) []byte {
	file, release, err := spool.OpenUnpacked(path)
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	text, err := io.ReadAll(file)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestReleasedLockTrace(t *testing.T) {
	text := readUnpacked(t, filepath.Join(releasedCalls, "locks.trace.gz"))
	record, err := stacks.ParseRecord(stacks.RecordFile, string(text))
	if err != nil {
		t.Fatal(err)
	}
	if len(record.Holds) != 1 || record.Holds[0].Lock.Line != 29 || len(record.Goroutines) == 0 {
		t.Errorf("got %+v, want the mutex of line 29 and the stacks", record)
	}
}

// The binary of 0.7 wrote these files. The traces are of libtrace's testdata/relay and examples/miniraft, without the
// directory in the path of their output, and the rest is of fixtures/answers-lost. Never write them again.
const releasedFiles = "testdata/released/281eac4a"

// Only the records of the probes lead to these lines.
func TestReleasedProbes(t *testing.T) {
	for _, c := range []struct {
		trace, rule, file string
		line              int
	}{
		{"predicate", "message-lost", "transport.go", 32},
		{"truncated", "message-lost", "transport.go", 97},
		{"apply-error", "apply-error", "node.go", 85},
		{"read-states", "field-not-read", "node.go", 47},
		{"hand-written", "match-rejected", "raft.go", 103},
	} {
		t.Run(c.trace, func(t *testing.T) {
			at := checkReleasedTrace(t, filepath.Join(releasedFiles, c.trace+".log.gz"), c.rule).Location
			if at == nil || at.File != c.file || at.Line != c.line {
				t.Errorf("got %v, want %s:%d", at, c.file, c.line)
			}
		})
	}
}

// The probes of 0.7 also recorded the path of each command. Such records open, and accuse nobody.
func TestReleasedCommandPaths(t *testing.T) {
	r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{filepath.Join(releasedFiles, "large-command.log.gz")}})
	if err != nil {
		t.Fatal(err)
	}
	if replay := r.Groups[0].Replay; r.Inputs[0].Garbled > 0 || replay == nil || replay.IsIncomplete || replay.IsExplained() {
		t.Errorf("got %+v and %+v, want a whole trace without a cause", r.Inputs[0], replay)
	}
}

// Since 0.8, the row H1 of a trace counts the appends that were created, also where the probes show that they were dropped.
func TestReleasedLastWrite(t *testing.T) {
	for _, trace := range []string{"predicate", "truncated"} {
		r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{filepath.Join(releasedFiles, trace+".log.gz")}})
		if err != nil {
			t.Fatal(err)
		}
		if row := r.Groups[0].LastWrite[0]; row.Count == nil || *row.Count != 202 {
			t.Errorf("%s: got %+v, want a count of 202", trace, row)
		}
	}
}

func TestReleasedOutputs(t *testing.T) {
	check := func(name string, report []byte) {
		decoder := json.NewDecoder(bytes.NewReader(report))
		decoder.DisallowUnknownFields()
		var r model.Report
		if err := decoder.Decode(&r); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if point := r.Answer.FailurePoint; point == nil || *point != "no-delivery" {
			t.Errorf("%s: got %s, want H3", name, r.Answer.Headline)
		}
	}
	dir, err := filepath.Abs(releasedFiles)
	if err != nil {
		t.Fatal(err)
	}
	output := func(args ...string) []byte {
		result := Run(t, dir, nil, args...)
		if result.Code > 1 {
			t.Fatalf("%v: exit code %d: %s", args, result.Code, result.Err)
		}
		return result.Out
	}

	check("report", readUnpacked(t, filepath.Join(releasedFiles, "report.json.gz")))
	check("evidence", output("analyze", "evidence", "-o", "json"))
	check("partial report", output("merge", "part-0", "--scan", "scan", "-o", "json"))

	part := filepath.Join(t.TempDir(), "part-0")
	output("judge", "scan", "--part", "0", "-o", part)
	check("scan", output("merge", part, "-o", "json"))
}

// A user's pack often starts as a copy of a built-in one.
func TestReleasedPack(t *testing.T) {
	pack := filepath.Join(checkOutReleased(t, "281eac4a", "systems"), "weaviate")
	if result := Run(t, pack, nil, "formats", "test", pack); result.Code != 0 {
		t.Errorf("exit code %d: %s%s", result.Code, result.Out, result.Err)
	}
}

// The binary of 0.8 drafted fields/draft.yaml, and read fields/app.log.gz whole with fields/mapping.yaml. That log is of
// examples/paperkv, with other words for its appends. A build by that binary of internal/dev/recorder/testdata/member
// recorded the ring. Never write them again.
const releasedFormats = "testdata/released/c2c39223"

func TestReleasedFields(t *testing.T) {
	dir, err := filepath.Abs(filepath.Join(releasedFormats, "fields"))
	if err != nil {
		t.Fatal(err)
	}
	if result := Run(t, dir, nil, "formats", "test", "draft.yaml"); result.Code != 0 {
		t.Errorf("draft: exit code %d: %s%s", result.Code, result.Out, result.Err)
	}

	// Each section of the mapping decides one of these fields.
	type message struct {
		Kind, Type, From, To string
		Index, Entries       int
	}
	want := message{Kind: "sent", Type: "MsgApp", From: "3", To: "1", Index: 10, Entries: 1}

	result := Run(t, dir, nil, "events", "--format-file", "mapping.yaml", "app.log.gz")
	var events []message
	for line := range bytes.Lines(result.Out) {
		var m message
		if err := json.Unmarshal(line, &m); err != nil {
			t.Fatal(err)
		}
		events = append(events, m)
	}

	lines := bytes.Count(readUnpacked(t, filepath.Join(dir, "app.log.gz")), []byte("\n"))
	if len(events) != lines || len(result.Err) > 0 {
		t.Errorf("got %d events of %d lines: %s", len(events), lines, result.Err)
	}
	if !slices.Contains(events, want) {
		t.Errorf("no event is %+v", want)
	}
}

func TestReleasedRing(t *testing.T) {
	// Without the first segment of each node, as after a wrap, the nodes' state comes from the checkpoints.
	for _, c := range []struct {
		name, pattern string
		segments      int
	}{
		{"whole", "*.jsonl.gz", 17},
		{"wrapped", "*[2-9].jsonl.gz", 14},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := unpackReleased(t, filepath.Join(releasedFormats, "ring", c.pattern))
			r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{dir}})
			if err != nil {
				t.Fatal(err)
			}

			if len(r.Inputs) != c.segments {
				t.Errorf("got %d segments, want %d", len(r.Inputs), c.segments)
			}
			for _, input := range r.Inputs {
				if input.Events != input.Lines || input.Garbled > 0 {
					t.Errorf("%s was not read whole: %+v", input.Source, input)
				}
			}

			a := r.Answer
			if a.FailurePoint == nil || *a.FailurePoint != "no-delivery" || len(a.Deviations) == 0 {
				t.Fatalf("got %s, want H3 and its line", a.Headline)
			}
			if at := a.Deviations[0].Location; at == nil || at.File != "main.go" || at.Line != 141 {
				t.Errorf("got %v, want main.go:141", at)
			}
		})
	}
}

// unpackReleased returns a folder with the files that match pattern, under the names that they had before gzip.
func unpackReleased(t *testing.T, pattern string) string {
	paths, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	for _, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".gz")
		if err := os.WriteFile(filepath.Join(dir, name), readUnpacked(t, path), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

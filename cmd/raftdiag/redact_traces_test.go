package main_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

var (
	storedHost  = regexp.MustCompile(`\b(?:host([0-9])|nowhere)\b`)
	storedError = regexp.MustCompile(`("method":"[\w.]+",[^{}]*"error":"[^"\\]+|::io::error::Error: the counter)`)
)

// disguise gives the hosts of a stored trace names that have no recognisable form, and puts a payload into the errors of its
// program.
func disguise(trace []byte) []byte {
	trace = storedHost.ReplaceAll(trace, []byte("quagga$1"))
	return storedError.ReplaceAll(trace, []byte("$1 for hunter2"))
}

// hasSecret finds what disguise has put in.
var hasSecret = regexp.MustCompile(`.{0,60}(?:quagga|hunter2).{0,30}`)

// redactAll analyzes a trace with --redact in every format. It returns all that was written, the report, and the report on the
// evidence.
func redactAll(t *testing.T, trace []byte) (written []byte, whole, few *model.Report) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "trace.log"), trace, 0o600); err != nil {
		t.Fatal(err)
	}

	args := []string{"analyze", "--redact-key", "a key", "--evidence-out", "few", "trace.log", "-o", "text", "--full"}
	for _, f := range program.AnalyzeFormats() {
		args = append(args, "-o", f+"=out."+f)
	}
	run := program.Run(t, dir, nil, args...)
	written = slices.Concat(run.Out, run.Err)

	outputs, _ := filepath.Glob(filepath.Join(dir, "out.*"))
	evidence, _ := filepath.Glob(filepath.Join(dir, "few", "*"))
	for _, path := range slices.Concat(outputs, evidence) {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		written = append(written, data...)
		if filepath.Ext(path) == ".json" {
			_ = json.Unmarshal(data, &whole) // checked below
		}
	}

	_, command, ok := strings.Cut(string(run.Err), ": raftdiag analyze ")
	if whole == nil || !ok || len(evidence) == 0 {
		t.Fatalf("no report, or no evidence: %s", run.Err)
	}
	command, _, _ = strings.Cut(command, "\n")
	return written, whole, analyze(t, dir, nil, strings.Fields(command)...).report
}

func listNodes(r *model.Report) (names []string) {
	for _, g := range r.Groups {
		for _, n := range g.Nodes {
			names = append(names, n.Node)
		}
	}
	return names
}

// On the stored traces of hashicorp/raft and openraft, no host and no payload of an error survives --redact. The evidence is
// written, and calls each node what the report calls it.
func TestRedactTraces(t *testing.T) {
	sweep.OnlyFull(t)
	const root = "../../internal/dev/calls/testdata/traces/"
	paths := []string{root + "hashicorp/member-address/trace.log.gz", root + "openraft/apply-failed/trace.log.gz"}
	if program.Long && os.Getenv("RAFTDIAG_ALL") != "" { // make long sets it
		hashicorp, _ := filepath.Glob(root + "hashicorp/*/trace.log.gz")
		openraft, _ := filepath.Glob(root + "openraft/*/trace.log.gz")
		neverStarts := func(path string) bool { return strings.Contains(path, "start-refused") } // so it has no address
		paths = slices.DeleteFunc(slices.Concat(hashicorp, openraft), neverStarts)
	}

	for _, path := range paths {
		t.Run(strings.TrimPrefix(filepath.Dir(path), root), func(t *testing.T) {
			t.Parallel()
			_, trace := program.Unpacked(t, path)
			trace = disguise(trace)
			if !hasSecret.Match(trace) {
				t.Fatal("the trace has no host")
			}

			written, whole, few := redactAll(t, trace)
			if left := hasSecret.Find(written); left != nil {
				t.Errorf("this is left: %s", left)
			}
			for _, name := range listNodes(few) {
				if !slices.Contains(listNodes(whole), name) {
					t.Errorf("the evidence has node %s, the report has %q", name, listNodes(whole))
				}
			}
		})
	}
}

// A node with a string ID appears in a trace under its name and under the hash of that name. Its pseudonym is the same for both.
func TestRedactHashedNames(t *testing.T) {
	sweep.OnlyFull(t)
	names := []string{"quagga", "hunter2"}
	ids := []string{model.HashName(names[0]).String(), model.HashName(names[1]).String()}

	// Both nodes lead in term 2.
	var trace bytes.Buffer
	for k := range names {
		head := fmt.Sprintf(`{"time":"2025-10-20T10:00:0%dZ","node":"%s","writer":"%s","term":2,`, k, ids[k], names[k])
		fmt.Fprintf(&trace, `%s"kind":"state","role":"Leader"}`+"\n", head)
		fmt.Fprintf(&trace, `%s"kind":"sent","type":"MsgApp","from":"%s","to":"%s"}`+"\n", head, ids[k], ids[1-k])
	}

	written, whole, few := redactAll(t, trace.Bytes())
	for _, secret := range slices.Concat(names, ids) {
		if left := regexp.MustCompile(`.{0,60}` + secret + `.{0,30}`).Find(written); left != nil {
			t.Errorf("this is left: %s", left)
		}
	}

	got, want := slices.Sorted(slices.Values(listNodes(few))), slices.Sorted(slices.Values(listNodes(whole)))
	if len(want) != 2 || !slices.Equal(got, want) || !strings.HasPrefix(want[0], "node-") {
		t.Errorf("the evidence has the nodes %q, the report has %q", got, want)
	}
}

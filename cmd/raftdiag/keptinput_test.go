package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

var (
	reportWithFinding = &model.Report{Answer: &model.Answer{State: model.Down}}
	healthyReport     = &model.Report{Answer: &model.Answer{State: model.Fine}}
)

// pipeThrough reads q's input to its end, and returns the input that the commands under "More" then name.
func pipeThrough(t *testing.T, q analysis.Query, flag string, isOnTerminal bool, r *model.Report) string {
	t.Helper()
	q.Inputs, q.Stdin = []string{"2=-"}, strings.NewReader("one\ntwo")
	kept, err := keepInput(&q, flag, isOnTerminal)
	if err != nil {
		t.Fatal(err)
	}
	defer kept.discard()

	if text, _ := io.ReadAll(q.Stdin); string(text) != "one\ntwo" {
		t.Errorf("the reader got %q", text)
	}

	var said bytes.Buffer
	inputs, err := kept.saveFor(r, q.Inputs, &said)
	path := strings.TrimPrefix(inputs[0], "2=")
	if err != nil || path != "-" && !strings.Contains(said.String(), path) {
		t.Errorf("%v: %s is not in %q", err, path, &said)
	}
	return path
}

func TestKeepInput(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", home)
	t.Setenv("HOME", home)
	plain, redacted := analysis.Query{}, analysis.Query{Redactor: redact.New("a key")}

	for name, path := range map[string]string{
		"healthy":     pipeThrough(t, plain, "", true, healthyReport),
		"no terminal": pipeThrough(t, plain, "", false, reportWithFinding),
		"off":         pipeThrough(t, plain, keepOff, true, reportWithFinding),
		"redacted":    pipeThrough(t, redacted, "", true, reportWithFinding),
	} {
		if left, _ := os.ReadDir(home); path != "-" || len(left) > 0 {
			t.Errorf("%s: kept %s, and left %v", name, path, left)
		}
	}

	chosen := filepath.Join(t.TempDir(), "input.log")
	paths := []string{pipeThrough(t, redacted, chosen, false, healthyReport)}
	for range keptFiles + 2 {
		paths = append(paths[:1], pipeThrough(t, plain, "", true, reportWithFinding))
	}

	for _, path := range paths {
		text, _ := os.ReadFile(path)
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 || string(text) != "one\ntwo" {
			t.Errorf("%s: %v, %v, %q", path, info, err, text)
		}
	}
	if left, _ := os.ReadDir(filepath.Dir(paths[1])); paths[0] != chosen || len(left) != keptFiles {
		t.Errorf("kept %v, and left %v", paths, left)
	}
}

// Beyond the size limit, the last lines keep their numbers.
func TestKeepLongInput(t *testing.T) {
	tail, err := spool.NewTail("", 8)
	if err != nil {
		t.Fatal(err)
	}
	kept := &keptInput{path: filepath.Join(t.TempDir(), "input.log"), tail: tail, whole: spool.LineWriter{To: tail}}
	defer kept.discard()

	for _, line := range []string{"one\n", "two\n", "six\n", "ten\n"} {
		kept.in = strings.NewReader(line)
		_, _ = io.ReadAll(kept) // a string cannot fail
	}

	path, err := kept.save()
	if text, _ := os.ReadFile(path); err != nil || string(text) != "\n\nsix\nten\n" {
		t.Errorf("got %q, %v", text, err)
	}
}

func TestCheckKeepInput(t *testing.T) {
	dir := t.TempDir()
	for path, inputs := range map[string][]string{"a.log": {"node1.log"}, dir: {"-"}, filepath.Join(dir, "no", "a.log"): {"-"}} {
		if checkKeepInput(path, overwrite.Inputs{Logs: inputs}, nil) == nil {
			t.Errorf("%s is accepted for %v", path, inputs)
		}
	}
}

// After a refusal the parser reads no further, and the copy still gets the rest. An interrupt ends the wait for it.
func TestKeepRefusedInput(t *testing.T) {
	for _, isInterrupted := range []bool{false, true} {
		ctx, interrupt := context.WithCancel(t.Context())
		in, pipe := io.Pipe()
		go func() {
			_, _ = io.WriteString(pipe, "one\ntwo\n") // the result shows a failure
			_, _ = pipe.Write(nil)                    // returns once those lines are copied
			if isInterrupted {
				interrupt()
			} else {
				pipe.Close()
			}
		}()

		q, path := analysis.Query{Inputs: []string{"-"}, Stdin: in}, filepath.Join(t.TempDir(), "input.log")
		kept, err := keepInput(&q, path, false)
		if err != nil {
			t.Fatal(err)
		}

		var said bytes.Buffer
		kept.readRest(ctx, errors.New("refused"), &said)
		kept.saveAfterError(&said)
		if text, err := os.ReadFile(path); string(text) != "one\ntwo\n" || !strings.Contains(said.String(), "Ctrl-C") {
			t.Errorf("got %q, %v after %q", text, err, &said)
		}

		interrupt()
		pipe.Close()
		kept.discard()
	}
}

// An earlier copy that is read again stays in the cache folder, however old it is.
func TestCacheKeepsInputs(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", home)
	t.Setenv("HOME", home)

	oldest := pipeThrough(t, analysis.Query{}, "", true, reportWithFinding)
	if err := os.Chtimes(oldest, time.Time{}, time.Unix(1, 0)); err != nil {
		t.Fatal(err)
	}
	for range keptFiles - 1 {
		pipeThrough(t, analysis.Query{}, "", true, reportWithFinding)
	}

	q := analysis.Query{Inputs: []string{oldest, "-"}, Stdin: strings.NewReader("")}
	kept, err := keepInput(&q, "", true)
	if err != nil {
		t.Fatal(err)
	}
	defer kept.discard()

	_, err = kept.save()
	if _, statErr := os.Stat(oldest); err != nil || statErr != nil {
		t.Error(err, statErr)
	}
}

func TestCacheKeepsRenamedCopy(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", home)
	t.Setenv("HOME", home)

	first := pipeThrough(t, analysis.Query{}, "", true, reportWithFinding)
	renamed := filepath.Join(filepath.Dir(first), keptPrefix+"outage.log")
	if err := errors.Join(os.Rename(first, renamed), os.Chtimes(renamed, time.Time{}, time.Unix(1, 0))); err != nil {
		t.Fatal(err)
	}

	for range keptFiles {
		pipeThrough(t, analysis.Query{}, "", true, reportWithFinding)
	}
	if _, err := os.Stat(renamed); err != nil {
		t.Error(err)
	}
}

func TestNamedCopyIsWhole(t *testing.T) {
	sweep.OnlyFull(t)
	const first = "the first line\n"
	path := filepath.Join(t.TempDir(), "kept.log")
	q := analysis.Query{Inputs: []string{"-"}, Stdin: io.MultiReader(strings.NewReader(first), io.LimitReader(newlines{}, keptBytes+1<<20))}
	kept, err := keepInput(&q, path, false)
	if err != nil {
		t.Fatal(err)
	}
	defer kept.discard()

	if _, err := io.Copy(io.Discard, q.Stdin); err != nil {
		t.Fatal(err)
	}
	if kept.tail.IsCut {
		t.Errorf("the first %d bytes were dropped", kept.tail.Dropped)
	}
}

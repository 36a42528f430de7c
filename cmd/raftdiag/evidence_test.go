package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/evidence"
	"github.com/raftdiag/raftdiag/model"
)

// The minimised evidence reproduces each incident's verdict, whether it comes from all logs, one log or a merged stream. Its
// lines are byte-identical to the originals and in the same order.
func TestEvidence(t *testing.T) {
	OnlyLong(t)
	var (
		mu    sync.Mutex
		sizes []int
	)
	t.Run("fixtures", func(t *testing.T) {
		for _, f := range fixtures(t) {
			for _, part := range []string{"all", "first", "merged"} {
				t.Run(f.name+"/"+part, func(t *testing.T) {
					t.Parallel()
					n := evidenceOf(t, f, part)
					if part == "all" && !f.isHarmless() {
						mu.Lock()
						sizes = append(sizes, n)
						mu.Unlock()
					}
				})
			}
		}
	})
	if len(sizes) == 0 {
		return
	}
	slices.Sort(sizes)
	t.Logf("%d incidents: median %d lines, at most %d", len(sizes), sizes[len(sizes)/2], sizes[len(sizes)-1])
	if median := sizes[len(sizes)/2]; median > 30 {
		t.Errorf("the median is %d lines", median)
	}
}

// evidenceOf minimises a fixture and returns the number of remaining lines.
func evidenceOf(t *testing.T, f fixture, part string) int {
	dir := t.TempDir()
	logs := filepath.Join(dir, "logs")
	if err := os.Mkdir(logs, 0o700); err != nil {
		t.Fatal(err)
	}
	files := slices.Clone(f.files)
	switch part {
	case "first":
		files = files[:1]
	case "merged":
		var all []byte
		for _, file := range files {
			for line := range bytes.Lines(file.data) {
				all = append(append(append(all, file.name...), ':'), line...)
			}
		}
		files = []logFile{{"all.log", all}}
	}
	for _, file := range files {
		if err := os.WriteFile(filepath.Join(logs, file.name), file.data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	few := filepath.Join(dir, "few")
	q := analysis.Query{Inputs: []string{logs}}
	var cut *evidence.Slice
	whole, err := analysis.DiagnoseThen(context.Background(), q, func(r *analysis.Logs, rep *model.Report) (err error) {
		if rep.Verdict != nil {
			cut, err = r.WriteEvidence(context.Background(), q, rep, few, evidence.Usual)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if cut == nil {
		return 0
	}
	alone, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: cut.Files(few)})
	if err != nil {
		t.Fatal(err)
	}
	if !evidence.SameVerdict(whole, alone) {
		t.Errorf("alone, the lines give %s, not %s", alone.Headline, whole.Headline)
	}
	if g := answer.MainGroup(alone); part == "all" && g != nil {
		if want, ok := f.expect.Groups[g.Group]; ok {
			want.MayViolate = append(slices.Clone(want.MayViolate), want.Violations...)
			want.Violations = nil // those that the verdict does not depend on may be dropped
			for _, problem := range want.check(g) {
				t.Errorf("alone: %s", problem)
			}
		}
	}
	lines := 0
	for _, file := range files {
		got, err := os.ReadFile(cut.File(few, filepath.Join(logs, file.name)))
		if os.IsNotExist(err) {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		rest := file.data
		for line := range bytes.Lines(got) {
			lines++
			at := bytes.Index(rest, line)
			if at < 0 {
				t.Fatalf("%s: a line is not of the log, or out of order: %s", file.name, line)
			}
			rest = rest[at+len(line):]
		}
	}
	if lines != cut.Lines {
		t.Errorf("wrote %d lines, but reported %d", lines, cut.Lines)
	}
	return lines
}

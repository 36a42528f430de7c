package steps_test

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// contents are the files of a directory, by name.
func contents(t *testing.T, dir string) map[string]string {
	t.Helper()
	out := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := fs.ReadFile(os.DirFS(dir), name)
		out[name] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// generated writes the logs of a cluster of several groups, some of them stuck.
func generated(t *testing.T, c workload.Config) []string {
	t.Helper()
	names, _, err := workload.WriteFiles(c, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// A dying Out fails after a number of writes, as if the worker were killed.
type dying struct {
	steps.Dir
	left int
}

var errKilled = errors.New("killed")

func (d *dying) Create(name string) (steps.File, error) {
	f, err := d.Dir.Create(name)
	return &dyingFile{f, d}, err
}

type dyingFile struct {
	steps.File
	d *dying
}

func (f *dyingFile) Write(b []byte) (int, error) {
	f.d.left--
	if f.d.left < 0 {
		return 0, errKilled
	}
	return f.File.Write(b)
}

func (f *dyingFile) Commit() error {
	f.d.left--
	if f.d.left < 0 {
		return errKilled
	}
	return f.File.Commit()
}

// Retrying a scan that was killed at any point leaves exactly the files of an uninterrupted scan.
func TestKilled(t *testing.T) {
	logs := generated(t, workload.Config{Seed: 3, Groups: 40, Size: 1 << 19})
	o := steps.ScanOptions{Parts: 3, Workers: 1}
	whole := t.TempDir()
	if err := steps.Scan(t.Context(), logs, steps.Dir(whole), o); err != nil {
		t.Fatal(err)
	}
	want := contents(t, whole)
	rng := rand.New(rand.NewPCG(2, 17))
	for range 6 {
		dir := t.TempDir()
		for died := 0; ; died++ {
			err := steps.Scan(t.Context(), logs, &dying{steps.Dir(dir), rng.IntN(20) + 30*died}, o)
			if err == nil {
				break
			}
			if !errors.Is(err, errKilled) {
				t.Fatal(err)
			}
			for name, b := range contents(t, dir) {
				if b != want[name] {
					t.Fatalf("after %d deaths %s is half", died+1, name)
				}
			}
		}
		got := contents(t, dir)
		for name := range want {
			if got[name] != want[name] {
				t.Errorf("%s is another one", name)
			}
		}
		if len(got) != len(want) {
			t.Errorf("%d files, want %d", len(got), len(want))
		}
	}
}

// A cancelled scan returns the context's error and leaves no files.
func TestCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	dir := t.TempDir()
	if err := steps.Scan(ctx, []string{"../../../fixtures/all-well/node2.log"}, steps.Dir(dir), steps.ScanOptions{}); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
	if got := contents(t, dir); len(got) > 0 {
		t.Errorf("%d files", len(got))
	}
}

// A report with many groups is abbreviated exactly as in a single process.
func TestManyGroups(t *testing.T) {
	logs := generated(t, workload.Config{Seed: 5, Groups: 1100, Size: 3 << 20})
	rng := rand.New(rand.NewPCG(3, 17))
	if got, want := inJSON(t, divided(t, logs, rng)), inJSON(t, whole(t, logs)); got != want {
		t.Error(difference(got, want))
	}
}

// A truncated or modified file is rejected.
func TestDamaged(t *testing.T) {
	scan := t.TempDir()
	logs := []string{"../../../fixtures/all-well/node2.log"}
	if err := steps.Scan(t.Context(), logs, steps.Dir(scan), steps.ScanOptions{Parts: 1}); err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{}
	entries, err := os.ReadDir(scan)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if files[entry.Name()], err = os.ReadFile(filepath.Join(scan, entry.Name())); err != nil {
			t.Fatal(err)
		}
	}
	judge := func(change func(name string, b []byte) []byte) error {
		damaged := fstest.MapFS{}
		for name, b := range files {
			damaged[name] = &fstest.MapFile{Data: change(name, bytes.Clone(b))}
		}
		return steps.Judge(t.Context(), []fs.FS{damaged}, 0, &bytes.Buffer{}, steps.JudgeOptions{})
	}
	if err := judge(func(_ string, b []byte) []byte { return b }); err != nil {
		t.Fatal(err)
	}
	rng := rand.New(rand.NewPCG(4, 17))
	for range 60 {
		of := steps.AllParts
		if rng.IntN(2) == 0 {
			of = 0
		}
		if err := judge(func(name string, b []byte) []byte {
			if steps.Part(name) != of {
				return b
			}
			at := rng.IntN(len(b))
			if rng.IntN(2) == 0 {
				return b[:at]
			} else {
				b[at] ^= byte(1 + rng.IntN(255))
			}
			return b
		}); err == nil {
			t.Error("a damaged file was read")
		}
	}
}

package watch

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/gzip"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// recorded are the logs of some incidents, by name.
func recorded(t *testing.T) map[string]map[string][]byte {
	t.Helper()
	out := map[string]map[string][]byte{}
	for _, name := range []string{"two-of-three-dead", "answers-lost-text", "leader-restarts", "real/etcd-leader-partitioned", "real/etcd-dead-voters", "real/etcd-healthy-transfer"} {
		out[name] = logsIn(t, filepath.Join("../../../fixtures", name))
	}
	return out
}

// logsIn are the logs of a directory, unpacked.
func logsIn(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.log*"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%s: no logs, %v", dir, err)
	}
	out := map[string][]byte{}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(file, ".gz") {
			z, err := gzip.NewReader(bytes.NewReader(data))
			if err != nil {
				t.Fatal(err)
			}
			if data, err = io.ReadAll(z); err != nil {
				t.Fatal(err)
			}
		}
		out[strings.TrimSuffix(filepath.Base(file), ".gz")] = data
	}
	return out
}

// findings are a report as text.
func findings(t *testing.T, r *model.Report, err error) string {
	t.Helper()
	if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
		t.Fatal(err)
	}
	text, err := json.MarshalIndent(r, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func differ(t *testing.T, got, want string) {
	t.Helper()
	a, b := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			t.Fatalf("line %d of the report: %s\nwant: %s", i+1, a[i], b[i])
		}
	}
	if len(a) != len(b) {
		t.Fatalf("the report has %d lines, want %d", len(a), len(b))
	}
}

// The same bytes give the same findings as in package diagnose, however the logs grow and are rotated.
func TestSameFindings(t *testing.T) {
	for name, logs := range recorded(t) {
		for seed := range sweep.Size[uint64](1, 4) {
			t.Run(name, func(t *testing.T) {
				rng := rand.New(rand.NewPCG(seed, 1))
				dir := t.TempDir()
				w := newWatcher(Options{Inputs: []string{dir}})
				defer w.files.close()
				for {
					left := false
					for _, file := range slices.Sorted(maps.Keys(logs)) {
						data, path := logs[file], filepath.Join(dir, file)
						done := written(t, path)
						if done == len(data) {
							continue
						}
						left = true
						write(t, path, data[done:min(len(data), done+1+rng.IntN(len(data)/3))])
						switch rng.IntN(12) {
						case 0:
							rename(t, path)
						case 1:
							w.files.readAll(t.Context())
							copyAndEmpty(t, path)
						}
						if rng.IntN(2) == 0 {
							w.files.scan(t.Context())
						}
						if rng.IntN(2) == 0 {
							w.files.readAll(t.Context())
						}
						if rng.IntN(8) == 0 {
							w.recordDiagnosis(w.runDiagnosis(t.Context(), w.files.snapshot(), 0), time.Now())
						}
					}
					if !left {
						break
					}
				}
				w.files.scan(t.Context())
				w.files.readAll(t.Context())
				l := w.runDiagnosis(t.Context(), w.files.snapshot(), 0)
				want, err := diagnose.Read(t.Context(), []string{dir}, diagnose.Options{Workers: 1})
				differ(t, findings(t, l.Report, l.Err), findings(t, want, err))
			})
		}
	}
}

// written returns how much of a log was written, including its rotated files.
func written(t *testing.T, path string) int {
	t.Helper()
	files, err := filepath.Glob(path + "*")
	if err != nil {
		t.Fatal(err)
	}
	n := int64(0)
	for _, f := range files {
		info, err := os.Stat(f)
		if err != nil {
			t.Fatal(err)
		}
		n += info.Size()
	}
	return int(n)
}

func write(t *testing.T, path string, data []byte) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write(data); err != nil {
		t.Fatal(err)
	}
	f.Close()
}

// shiftRotated renumbers the rotated files of a log, and returns the name for the next one.
func shiftRotated(t *testing.T, path string) string {
	t.Helper()
	if _, err := os.Stat(path + ".1"); err == nil {
		if err := os.Rename(path+".1", path+".2"); err != nil {
			t.Fatal(err)
		}
	}
	return path + ".1"
}

func rename(t *testing.T, path string) {
	t.Helper()
	if _, err := os.Stat(path + ".2"); err == nil {
		return // enough
	}
	if err := os.Rename(path, shiftRotated(t, path)); err != nil {
		t.Fatal(err)
	}
}

func copyAndEmpty(t *testing.T, path string) {
	t.Helper()
	if _, err := os.Stat(path + ".2"); err == nil {
		return
	}
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	write(t, shiftRotated(t, path), data)
	if err := os.Truncate(path, 0); err != nil {
		t.Fatal(err)
	}
}

package watch

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
)

// lines are n lines that differ, of 100 bytes each.
func lines(name string, from, n int) []byte {
	var b bytes.Buffer
	for i := from; i < from+n; i++ {
		fmt.Fprintf(&b, "%-99s\n", fmt.Sprintf("%s says %d", name, i))
	}
	return b.Bytes()
}

// holds lists the buffered line ranges, as NAME FROM-TO.
func holds(f *fileSet) string {
	var out []string
	for _, p := range f.parts {
		if p.size > 0 {
			out = append(out, fmt.Sprintf("%s %d-%d", filepath.Base(p.name), p.before+1, p.before+p.size/100))
		}
	}
	slices.Sort(out)
	return strings.Join(out, ", ")
}

// Rotation renames files; their lines are neither lost nor read twice.
func TestRotation(t *testing.T) {
	pack := func(t *testing.T, from, to string) {
		data, err := os.ReadFile(from)
		if err != nil {
			t.Fatal(err)
		}
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		if _, err := z.Write(data); err != nil {
			t.Fatal(err)
		}
		z.Close()
		write(t, to, b.Bytes())
		if err := os.Remove(from); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		name   string
		rotate func(t *testing.T, log string)
		want   string
	}{
		{"renamed", func(t *testing.T, log string) { rename(t, log); write(t, log, lines("a", 10, 5)) }, "a.log 1-5, a.log.1 1-10"},
		{"renamed, and written a little more", func(t *testing.T, log string) {
			write(t, log, lines("a", 10, 1))
			rename(t, log)
			write(t, log+".1", lines("a", 11, 1))
			write(t, log, lines("a", 12, 3))
		}, "a.log 1-3, a.log.1 1-12"},
		{"copied and emptied", func(t *testing.T, log string) { copyAndEmpty(t, log); write(t, log, lines("a", 10, 5)) }, "a.log 1-5, a.log.1 1-10"},
		{"copied and emptied, and longer than before", func(t *testing.T, log string) { copyAndEmpty(t, log); write(t, log, lines("a", 10, 25)) }, "a.log 1-25, a.log.1 1-10"},
		{"renamed and packed", func(t *testing.T, log string) {
			rename(t, log)
			pack(t, log+".1", log+".1.gz")
			write(t, log, lines("a", 10, 5))
		}, "a.log 1-5, a.log.1.gz 1-10"},
		{"emptied", func(t *testing.T, log string) {
			if err := os.Truncate(log, 0); err != nil {
				t.Fatal(err)
			}
			write(t, log, lines("a", 10, 5))
		}, "a.log 1-5, a.log-2026-01-02T03:04:05 1-10"},
		{"removed", func(t *testing.T, log string) {
			if err := os.Remove(log); err != nil {
				t.Fatal(err)
			}
		}, "a.log 1-10"},
		{"removed and made anew", func(t *testing.T, log string) {
			if err := os.Remove(log); err != nil {
				t.Fatal(err)
			}
			write(t, log, lines("a", 10, 5))
		}, "a.log 1-5, a.log-2026-01-02T03:04:05 1-10"},
	} {
		for _, whole := range []bool{true, false} { // the directory, or the one file
			t.Run(fmt.Sprintf("%s, directory %t", c.name, whole), func(t *testing.T) {
				dir := t.TempDir()
				log := filepath.Join(dir, "a.log")
				write(t, log, lines("a", 0, 10))
				input := log
				if whole {
					input = dir
				}
				f := newFiles([]string{input}, nil, 1<<20)
				f.clock = func() time.Time { return time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC) }
				defer f.close()
				f.scan(t.Context())
				c.rotate(t, log)
				for range 3 {
					f.readAll(t.Context())
					f.scan(t.Context())
				}
				if got := holds(f); got != c.want {
					t.Errorf("held: %s\nwant: %s", got, c.want)
				}
			})
		}
	}
}

// The output of a watch may be redirected into its folder, where it is empty at first.
func TestOwnOutputIsNotFollowed(t *testing.T) {
	dir := t.TempDir()
	own := filepath.Join(dir, "watch.txt")
	write(t, filepath.Join(dir, "a.log"), lines("a", 0, 10))
	write(t, own, nil)

	f := newFiles([]string{dir}, nil, 1<<20)
	defer f.close()
	f.scan(t.Context())

	write(t, own, bytes.Repeat([]byte("2026-01-05 08:54:22 UTC  DOWN       begins: No leader.\n"), 10))
	for range 2 {
		f.readAll(t.Context())
		f.scan(t.Context())
	}
	if got, skipped := holds(f), f.listOwnOutputs(); got != "a.log 1-10" || !slices.Equal(skipped, []string{own}) {
		t.Errorf("held %s, and skipped %q", got, skipped)
	}
}

// Kubernetes links a name to the log of the newest run of a container.
func TestLinks(t *testing.T) {
	dir := t.TempDir()
	link := filepath.Join(dir, "containers", "a.log")
	for _, d := range []string{"containers", "pods"} {
		if err := os.Mkdir(filepath.Join(dir, d), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	f := newFiles([]string{filepath.Dir(link)}, nil, 1<<20)
	defer f.close()
	for run, n := range []int{10, 5} {
		log := filepath.Join(dir, "pods", fmt.Sprintf("%d.log", run))
		write(t, log, lines("a", run*10, n))
		os.Remove(link)
		if err := os.Symlink(log, link); err != nil {
			t.Fatal(err)
		}
		f.scan(t.Context())
		f.readAll(t.Context())
	}
	if got, want := holds(f), "0.log 1-10, a.log 1-5"; got != want {
		t.Errorf("held: %s\nwant: %s", got, want)
	}
}

// The buffer is bounded. The longest log loses its oldest lines, even at startup, and lines keep their numbers.
func TestBound(t *testing.T) {
	dir := t.TempDir()
	const limit = 4 * pieceSize
	write(t, filepath.Join(dir, "long.log.1"), lines("elder", 0, 20000))
	write(t, filepath.Join(dir, "long.log"), lines("long", 0, 20000))
	write(t, filepath.Join(dir, "short.log"), lines("short", 0, 50))
	f := newFiles([]string{dir}, nil, limit)
	defer f.close()
	f.scan(t.Context())
	check := func(last int) {
		t.Helper()
		if f.size() > limit {
			t.Errorf("%d bytes are held, want %d at most", f.size(), limit)
		}
		for _, h := range f.snapshot() {
			in := h.Open()
			data := make([]byte, h.Size)
			if n, err := io.ReadFull(in, data); err != nil || n != len(data) {
				t.Fatalf("%s: %d bytes, %v", h.Name, n, err)
			}
			name := strings.TrimSuffix(filepath.Base(h.Name), ".log")
			all := lines(name, 0, last)
			if name == "short" {
				all = lines(name, 0, 50)
			}
			if want := all[h.Before*100:]; !bytes.Equal(data, want) {
				t.Errorf("%s from line %d: %.40q … want %.40q …, %d bytes, want %d", h.Name, h.Before+1, data, want, len(data), len(want))
			}
		}
		if got := holds(f); !strings.HasSuffix(got, "short.log 1-50") || strings.Contains(got, "log.1") {
			t.Errorf("held: %s", got)
		}
	}
	check(20000)
	for i := range 10 {
		write(t, filepath.Join(dir, "long.log"), lines("long", 20000+i*1000, 1000))
		f.readAll(t.Context())
		check(21000 + i*1000)
	}
}

// Piped input also gives the findings of analyze, and its end stops the watch.
func TestPipe(t *testing.T) {
	for name, logs := range recorded(t) {
		var all bytes.Buffer
		for _, file := range []string{"node1.log", "node2.log", "node3.log"} {
			for line := range bytes.Lines(logs[file]) {
				all.WriteString(strings.TrimSuffix(file, ".log") + " | ")
				all.Write(line)
			}
		}
		last := Run(t.Context(), Options{Inputs: []string{"-"}, Stdin: bytes.NewReader(all.Bytes())}, func(Update) bool { return true })
		want, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: bytes.NewReader(all.Bytes())})
		if !last.Final {
			t.Errorf("%s: the last update is not final", name)
		}
		differ(t, findings(t, last.Report, last.Err), findings(t, want, err))
	}
}

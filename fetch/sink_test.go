package fetch_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
)

// A writer's file has the shortest name that distinguishes it from the others.
func TestFileNames(t *testing.T) {
	for _, x := range []struct {
		name    string
		writers []fetch.Writer
		want    string
	}{
		{"pods", []fetch.Writer{{Name: "etcd-0", Container: "etcd"}, {Name: "etcd-1", Container: "etcd"}}, "[etcd-0.log etcd-1.log]"},
		{"containers on one host", []fetch.Writer{{Name: "host", Container: "etcd1"}, {Name: "host", Container: "etcd2"}}, "[etcd1.log etcd2.log]"},
		{"pods with sidecars", []fetch.Writer{{Name: "etcd-0", Container: "etcd"}, {Name: "etcd-0", Container: "proxy"}, {Name: "etcd-1", Container: "etcd"}, {Name: "etcd-1", Container: "proxy"}},
			"[etcd_etcd-0.log etcd_etcd-1.log proxy_etcd-0.log proxy_etcd-1.log]"},
		{"two clusters", []fetch.Writer{{Name: "etcd-0", Container: "etcd", Space: "a"}, {Name: "etcd-0", Container: "etcd", Space: "b"}}, "[a_etcd-0.log b_etcd-0.log]"},
		{"names that are no file names", []fetch.Writer{{Name: "../../x"}, {Name: "a/b"}, {Name: `a\b`}, {Name: "10.0.0.1:80"}, {Name: "..."}, {Name: strings.Repeat("n", 300)}},
			"[10.0.0.1_80.log 2_a_b.log _...log _._.._x.log a_b.log " + strings.Repeat("n", 180) + ".log]"},
		{"names that differ in case", []fetch.Writer{{Name: "N1"}, {Name: "n1"}}, "[2_n1.log N1.log]"},
	} {
		out := t.TempDir()
		dir, err := fetch.NewDir(out)
		if err != nil {
			t.Fatal(err)
		}
		for _, w := range x.writers {
			if err := dir.Line(fetch.Line{Writer: w, Text: "raft"}); err != nil {
				t.Fatal(err)
			}
		}
		if err := dir.Close(); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(filesIn(t, out)); got != x.want {
			t.Errorf("%s: got %s, want %s", x.name, got, x.want)
		}
	}
}

// Long logs of many writers come out whole and in order.
func TestDirOrder(t *testing.T) {
	out := t.TempDir()
	dir, err := fetch.NewDir(out)
	if err != nil {
		t.Fatal(err)
	}
	want := map[int]*strings.Builder{}
	for i := range 40000 {
		n := i * i % 17
		if want[n] == nil {
			want[n] = &strings.Builder{}
		}
		text := fmt.Sprintf("2026-12-01T10:00:00Z line %d %s", i, strings.Repeat("x", i%200))
		fmt.Fprintln(want[n], text)
		if err := dir.Line(fetch.Line{Writer: fetch.Writer{Name: fmt.Sprintf("n%d", n)}, Text: text}); err != nil {
			t.Fatal(err)
		}
	}
	if files, err := filepath.Glob(filepath.Join(out, "*.log")); err != nil || len(files) != 0 {
		t.Errorf("before the end, raftdiag would see %v (%v)", files, err)
	}
	if err := dir.Close(); err != nil {
		t.Fatal(err)
	}
	for n, text := range want {
		if b, err := os.ReadFile(filepath.Join(out, fmt.Sprintf("n%d.log", n))); err != nil || string(b) != text.String() {
			t.Errorf("n%d.log: %d bytes, want %d; error %v", n, len(b), text.Len(), err)
		}
	}
}

// A directory that holds logs is left alone: old lines would be read with the new.
func TestDirNotEmpty(t *testing.T) {
	out := t.TempDir()
	if err := os.WriteFile(filepath.Join(out, "old.log"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := fetch.NewDir(out); err == nil || !strings.Contains(err.Error(), "old.log") {
		t.Errorf("error %v", err)
	}
}

// Two fetches may have found the same directory empty.
func TestDirReplacesNothing(t *testing.T) {
	out := t.TempDir()
	dir, err := fetch.NewDir(out)
	if err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(out, "n1.log")
	if err := errors.Join(dir.Line(fetch.Line{Writer: fetch.Writer{Name: "n1"}, Text: "ours"}), os.WriteFile(path, []byte("theirs"), 0o600)); err != nil {
		t.Fatal(err)
	}

	err = dir.Close()
	if text, _ := os.ReadFile(path); err == nil || string(text) != "theirs" {
		t.Errorf("got the error %v, and the file has %q", err, text)
	}
}

// A line gets the store's time in front if it has none of its own.
func TestStamps(t *testing.T) {
	const stamp = "2026-12-01T10:00:00.5Z "
	for text, want := range map[string]string{
		"raft: L":                         stamp + "raft: L",
		"07:38:24.165 [ERROR] raft: L":    stamp + "07:38:24.165 [ERROR] raft: L",
		"INFO[0070] L":                    stamp + "INFO[0070] L",
		`{"level":"info","msg":"L"}`:      stamp + `{"level":"info","msg":"L"}`,
		"	at io.atomix.Raft(Raft.java:7)": "	at io.atomix.Raft(Raft.java:7)",
		"":                                "",
		`{"level":"info","ts":"2026-12-01T10:00:00Z"}`:        `{"level":"info","ts":"2026-12-01T10:00:00Z"}`,
		`{"msg":"L","time":1796119200}`:                       `{"msg":"L","time":1796119200}`,
		"time=\"2026-12-01T10:00:00Z\" msg=L":                 "time=\"2026-12-01T10:00:00Z\" msg=L",
		"2026-12-01 10:00:00.123 UTC [INFO] L":                "2026-12-01 10:00:00.123 UTC [INFO] L",
		"[2026/12/01 10:00:00.123 +00:00] [INFO] L":           "[2026/12/01 10:00:00.123 +00:00] [INFO] L",
		"[7] 2026/12/01 10:00:00.123456 [INF] L":              "[7] 2026/12/01 10:00:00.123456 [INF] L",
		"I1201 10:00:00.123456 7 raft.go:9] L":                "I1201 10:00:00.123456 7 raft.go:9] L",
		"I261201 10:00:00.123456 7 raft.go:9 L":               "I261201 10:00:00.123456 7 raft.go:9 L",
		"Dec  1 10:00:00 m1 etcd[7]: L":                       "Dec  1 10:00:00 m1 etcd[7]: L",
		"1.796119200131866e+09\tinfo\tL":                      "1.796119200131866e+09\tinfo\tL",
		"2026-12-01T10:00:00.123Z|00186|raft|INFO|L":          "2026-12-01T10:00:00.123Z|00186|raft|INFO|L",
		"01-Dec-2026 10:00:00 L":                              "01-Dec-2026 10:00:00 L",
		"panic: tocommit(5) is out of range\ngoroutine 1 [r]": stamp + "panic: tocommit(5) is out of range\ngoroutine 1 [r]",
	} {
		var out bytes.Buffer
		s := fetch.NewStream(&out)
		if err := s.Line(fetch.Line{Writer: fetch.Writer{Name: "n1"}, Time: time.Date(2026, 12, 1, 10, 0, 0, 5e8, time.UTC), Text: text}); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if got := strings.TrimSuffix(strings.ReplaceAll(out.String(), "[n1] ", ""), "\n"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

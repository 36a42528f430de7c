package parser

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestJoinPieces(t *testing.T) {
	// A file has lines from one second to another, in which its writer may name itself.
	type file struct {
		name     string
		from, to int
		self     string
	}
	for _, c := range []struct {
		name  string
		files []file
		want  string
	}{
		{"the directory of a node", []file{{"node1/b", 0, 9, ""}, {"node1/a.gz", 10, 19, ""}, {"node1/c", 19, 25, ""}}, "b+a.gz+c"},
		{"two begin in one second", []file{{"node1/a", 5, 19, ""}, {"node1/b", 5, 5, ""}}, "b+a"},
		{"directories by date", []file{{"node1/2026/02/03/09/x", 0, 9, ""}, {"node1/2026/02/03/10/y", 10, 19, ""}}, "x+y"},
		{"one writer", []file{{"xaa", 0, 9, "192.0.2.1"}, {"xab", 10, 19, ""}, {"xac", 20, 29, "192.0.2.1"}}, "xaa+xab+xac"},
		{"two runs of a container", []file{{"current.log", 10, 19, ""}, {"previous.log", 0, 9, ""}}, "previous.log+current.log"},
		{"at the same time", []file{{"node1/a.gz", 0, 20, ""}, {"node1/b", 10, 30, ""}}, "a.gz b"},
		{"two writers", []file{{"a", 0, 9, "192.0.2.1"}, {"b", 10, 19, "192.0.2.2"}}, "a b"},
		{"the same loopback address", []file{{"a", 0, 9, "127.0.0.1"}, {"b", 10, 19, "127.0.0.1"}}, "a b"},
		{"excerpts of unknown nodes", []file{{"follower.log", 0, 9, ""}, {"leader.log", 10, 19, ""}}, "follower.log leader.log"},
		{"named for nodes", []file{{"raft-1/node1.log", 0, 9, ""}, {"raft-1/node2.log", 10, 19, ""}}, "node1.log node2.log"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for _, f := range c.files {
				var text, packed bytes.Buffer
				for s := f.from; s <= f.to; s++ {
					message := "Election timeout reached, restarting election"
					if f.self != "" {
						message = `entering candidate state: node="Node at ` + f.self + `:8300 [Candidate]" term=4`
					}
					fmt.Fprintf(&text, "2026-02-03T09:00:%02d.000Z [INFO]  raft: %s\n", s, message)
				}
				if strings.HasSuffix(f.name, ".gz") {
					w := gzip.NewWriter(&packed)
					if _, err := text.WriteTo(w); err != nil || w.Close() != nil {
						t.Fatal("compress:", err)
					}
					text = packed
				}
				if err := os.MkdirAll(filepath.Dir(f.name), 0o755); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(f.name, text.Bytes(), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			var logs []string
			for _, u := range Units([]string{"."}) {
				var names []string
				for _, name := range u.Inputs {
					names = append(names, filepath.Base(name))
				}
				logs = append(logs, strings.Join(names, "+"))
			}
			if got := strings.Join(logs, " "); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestPiecesOfUploads(t *testing.T) {
	want := [][]string{
		{"s3://b/all/2026/02/03/node1.log"},
		{"s3://b/all/2026/02/03/node2.log"},
		{"s3://b/node1/2026/02/03/09/59/07-objectxQ7rTb2K", "s3://b/node1/2026/02/03/10/00/12-objectLm0aZ9pe"},
		{"s3://b/node2/2026/02/03/09/59/08-objectc4WnYs8d"},
	}
	names := slices.Concat(want...)
	slices.Reverse(names)
	if got := Pieces(names); !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %q", got)
	}
}

package parser

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

type closing struct{ *bytes.Reader }

func (closing) Close() error { return nil }

// A Held log yields the same events as its file. Line numbers are preserved if its start is missing.
func TestHeld(t *testing.T) {
	name := filepath.Join("testdata", "node2.log")
	all, err := os.ReadFile(filepath.Join("..", "cmd", "raftdiag", "testdata", "logs", "stuck", "node2.log"))
	if err != nil {
		t.Fatal(err)
	}
	events := func(inputs []string, held ...Held) (list []model.Event, res *Result) {
		res, err := Read(t.Context(), inputs, Options{Workers: 1, Held: held, Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) {
				c := *e
				c.Config = nil
				list = append(list, c)
			}
		}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { res.Close() })
		return list, res
	}
	hold := func(from int) Held {
		return Held{Name: name, Size: int64(len(all) - from), Before: int64(bytes.Count(all[:from], []byte("\n"))),
			Open: func() io.ReadSeekCloser { return closing{bytes.NewReader(all[from:])} }}
	}
	file := filepath.Join(t.TempDir(), "node2.log")
	if err := os.WriteFile(file, all, 0o600); err != nil {
		t.Fatal(err)
	}
	want, _ := events([]string{file})
	got, _ := events(nil, hold(0))
	if len(got) != len(want) || len(got) == 0 {
		t.Fatalf("%d events, want %d", len(got), len(want))
	}
	for i := range got {
		want[i].Pos.Source = name
		if got[i] != want[i] {
			t.Fatalf("%+v, want %+v", got[i], want[i])
		}
	}
	half := bytes.IndexByte(all[len(all)/2:], '\n') + len(all)/2 + 1
	got, res := events(nil, hold(half))
	last := got[len(got)-1].Pos
	if last != want[len(want)-1].Pos {
		t.Errorf("the last event is at %v, want %v", last, want[len(want)-1].Pos)
	}
	lines := strings.Split(string(all), "\n")
	if text := res.Text(last); text != lines[last.Line-1] {
		t.Errorf("%v is %q, want %q", last, text, lines[last.Line-1])
	}
}

// Find lists each file once, with rotated files before the current one.
func TestFind(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"a.log", "a.log.1", "a.log.2.gz", "b.log", "notes.md"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("x\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var got []string
	logs := map[string]bool{}
	for _, f := range Find([]string{dir, filepath.Join(dir, "a.log"), filepath.Join(dir, "none.log")}) {
		if f.Err != nil {
			got = append(got, "no "+filepath.Base(f.Name))
			continue
		}
		logs[f.Log] = true
		got = append(got, filepath.Base(f.Name))
	}
	if s := strings.Join(got, " "); s != "no none.log a.log.2.gz a.log.1 a.log b.log" || len(logs) != 2 {
		t.Errorf("%s, of %d logs", s, len(logs))
	}
}

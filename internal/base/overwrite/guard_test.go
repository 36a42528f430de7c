package overwrite

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// enterTree makes the current directory one with logs, earlier reports and links.
func enterTree(t *testing.T) {
	t.Chdir(t.TempDir())
	for path, text := range map[string]string{
		"logs/a.log": "x", "logs/deep/b.log": "x", "logs/member/snap/db.db": "x", "logs/.pods.json": "x", "logs/.git/c": "x",
		"logs/events.json": `{"time":"2026-03-04T10:00:00Z","kind":"proposing"}`,
		"logs/report.json": "{\n  \"schema\": \"raftdiag/report/v1\"", "logs/report.md": "## DOWN · H3", "logs/notes.md": "## DOWN again",
		"logs/junit.xml": `<?xml version="1.0"?><testsuites name="pytest">`, "logs/index.html": "<!doctype html><title>coverage</title>",
		"logs/a.facts":      "raftdiag steps 1\n",
		"logs/report.sarif": `{"$schema":"https://example.com/sarif-schema-2.1.0.json","runs":[{"tool":{"driver":{"name":"raftdiag"`,
		"elsewhere/c.log":   "x", "pack/notes.md": "x", "k=v.log": "x", "other.log": "x",
	} {
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}

	err := errors.Join(os.Symlink("logs/a.log", "soft.md"), os.Link("logs/a.log", "hard.md"), os.Symlink("logs", "alias"),
		os.Symlink("../elsewhere", "logs/linked"), os.Symlink(".", "logs/loop"), os.Symlink("new.log", "logs/dangling"))
	if err != nil {
		t.Skip(err) // Windows needs a privilege for links
	}
}

func TestCheck(t *testing.T) {
	enterTree(t)
	stdin, err := os.Open("logs/a.log")
	if err != nil {
		t.Fatal(err)
	}
	defer stdin.Close()

	logs := func(names ...string) Inputs { return Inputs{Logs: names, Stdin: stdin} }
	for _, c := range []struct {
		in                Inputs
		refused, accepted []string
	}{
		{logs("logs/a.log"), []string{"logs/a.log", "./logs/deep/../a.log", "soft.md", "hard.md", "alias/a.log"},
			[]string{"other.log", "new", ""}},
		{logs("other.log", "2=soft.md"), []string{"logs/a.log"}, nil},
		{logs("k=v.log"), []string{"k=v.log"}, nil},
		{logs("-"), []string{"hard.md"}, []string{"other.log"}},
		{logs("2=-"), []string{"logs/a.log"}, nil},
		{logs("other.log"), nil, []string{"logs/a.log"}}, // standard input is not read
		{logs("logs"), []string{"hard.md", "logs/deep/b.log", "elsewhere/c.log", "logs/member/snap/db.db", "logs/.pods.json", "logs/events.json"},
			[]string{"logs/new.log", "logs/report.json", "logs/report.md", "logs/report.sarif", "logs/a.facts", "logs/.git/c", "other.log"}},
		{logs("2=l*/"), []string{"logs/deep/b.log"}, []string{"logs/report.md"}},
		{logs("logs"), []string{"logs/notes.md", "logs/junit.xml", "logs/index.html"}, nil},
		{logs("logs/*.md"), []string{"logs/notes.md"}, []string{"logs/report.md", "logs/a.log"}},
		{logs("logs", "logs/report.json"), []string{"logs/report.json"}, nil},
		{Inputs{Logs: []string{"pack"}, Files: []string{"pack", "other.log"}}, []string{"pack/notes.md", "other.log"}, []string{"logs/a.log"}},
		{Inputs{Found: []string{"logs/a.log", "logs/report.json"}}, []string{"soft.md"}, []string{"logs/report.json"}},
		{logs(os.DevNull), nil, []string{os.DevNull}},
	} {
		for _, path := range c.refused {
			if c.in.Check("-o", path) == nil {
				t.Errorf("%+v: %s may be overwritten", c.in, path)
			}
		}
		for _, path := range c.accepted {
			if err := c.in.Check("-o", path); err != nil {
				t.Errorf("%+v: %s: %v", c.in, path, err)
			}
		}
	}
}

func TestCheckDir(t *testing.T) {
	enterTree(t)
	in := Inputs{Logs: []string{"logs/deep/b.log"}}
	for dir, isRefused := range map[string]bool{"logs": true, "alias": true, "pack": false, "new": false} {
		if err := in.CheckDir("--out", dir); (err != nil) != isRefused {
			t.Errorf("%s: got %v", dir, err)
		}
	}
}

func TestIsSame(t *testing.T) {
	enterTree(t)
	for pair, want := range map[[2]string]bool{
		{"hard.md", "soft.md"}: true, {"logs/new.log", "alias/new.log"}: true, {"logs/new.log", "logs/dangling"}: true, {"new", "./new"}: true,
		{"hard.md", "other.log"}: false, {"hard.md", "new"}: false, {"logs/new", "pack/new"}: false, {"new", "newer"}: false,
	} {
		if got := IsSame(pair[0], pair[1]); got != want {
			t.Errorf("%v: got %v", pair, got)
		}
	}
}

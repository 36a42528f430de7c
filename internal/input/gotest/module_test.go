package gotest

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestModule(t *testing.T) {
	dir := t.TempDir()
	root, source := filepath.Join(dir, "kv"), []byte("package raft\n\nfunc (r *Raft) commit() {\n\tr.index = n\n}\n")
	if err := errors.Join(os.MkdirAll(root+"/raft", 0o777), os.WriteFile(root+"/go.mod", []byte("module example.com/kv\n"), 0o666),
		os.WriteFile(root+"/raft/raft.go", source, 0o666), os.WriteFile(root+"/notes.txt", source, 0o666),
		os.WriteFile(dir+"/outside.go", source, 0o666), os.Symlink("../outside.go", root+"/link.go"), os.Symlink(dir, root+"/up")); err != nil {
		t.Fatal(err)
	}
	m, later := FindModule(root+"/raft"), time.Now().Add(time.Hour)
	at := func(file string, line int, function string) *model.Location {
		return &model.Location{File: file, Line: line, Function: function}
	}
	good := at("raft/raft.go", 4, "commit")
	if got := m.Quote(good, later).Source; got != "r.index = n" || good.Source != "" {
		t.Errorf("quoted %q, and %q in the shared location", got, good.Source)
	}
	for _, l := range []*model.Location{
		at("../outside.go", 4, "commit"), at(dir+"/outside.go", 4, "commit"), at("link.go", 4, "commit"), at("up/outside.go", 4, "commit"),
		at("notes.txt", 4, "commit"), at("absent.go", 4, "commit"),
		at(good.File, 4, "vote"), at(good.File, 1, "commit"), at(good.File, 0, "commit"), at(good.File, 99, "commit"),
	} {
		if got := m.Quote(l, later).Source; got != "" {
			t.Errorf("%s in %s: quoted %q", l, l.Function, got)
		}
	}
	if m.Quote(good, time.Unix(1, 0)).Source != "" {
		t.Error("quoted a file that changed after the trace")
	}
	t.Chdir(root)
	if (Module{}).Quote(good, later).Source != "" {
		t.Error("quoted without a module")
	}
	for file, want := range map[string]string{root + "/a/b.go": "a/b.go", "example.com/kv/b.go": "b.go", "example.com/kv2/b.go": "example.com/kv2/b.go"} {
		if got := m.Relative(file); got != want {
			t.Errorf("Relative(%q) = %q", file, got)
		}
	}
}

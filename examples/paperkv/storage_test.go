package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestLogSurvivesRestart(t *testing.T) {
	dir := t.TempDir()
	restart := func() *Raft {
		r, err := newRaft(1, nil, noFault, dir, newLogger(io.Discard))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { r.file.Close() })
		return r
	}
	entries := func(term, count int) []Entry { return slices.Repeat([]Entry{{term, Command{"k", "v"}}}, count) }

	// A snapshot, a conflict, and a record that a crash has cut.
	r := restart()
	r.accept(AppendEntriesArgs{Entries: entries(1, snapshotEntries+5), LeaderCommit: snapshotEntries})
	r.observeTerm(2)
	r.accept(AppendEntriesArgs{PrevLogIndex: snapshotEntries + 2, PrevLogTerm: 1, Entries: entries(2, 1)})
	if _, err := r.file.WriteString(`{"CurrentTerm":3,`); err != nil {
		t.Fatal(err)
	}

	restart().accept(AppendEntriesArgs{PrevLogIndex: snapshotEntries + 3, PrevLogTerm: 2, Entries: entries(2, 1)})
	r = restart()
	got, want := r.entries(snapshotEntries+1, r.lastIndex()), slices.Concat(entries(1, 2), entries(2, 2))
	if !slices.Equal(got, want) || r.currentTerm != 2 || r.values["k"] != "v" {
		text, _ := os.ReadFile(filepath.Join(dir, logFile))
		t.Errorf("got %v in term %d, from:\n%s", got, r.currentTerm, text)
	}
}

//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// Two scripts stand in for builds. Their JSON differs only if the second log has
// its last line, so only the whole case differs.
func TestCompare(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
		return path
	}
	runs := filepath.Join(dir, "runs")
	script := "#!/bin/sh\necho >>'" + runs + "'\ncat *.log\n"
	oldPath := write("old", script+"cat *.log >../out/json\n")
	newPath := write("new", script+"sed s/last/changed/ *.log >../out/json\n")
	text := write("case.txtar", "-- a.log --\none\ntwo\n-- b.log --\nthree\nlast\n-- want --\nexit 0\n")
	inputs, err := readCases([]string{text})
	if err != nil {
		t.Fatal(err)
	}
	cache := t.TempDir()
	runCompare := func(showDiff bool) string {
		work := t.TempDir()
		before, err := openBuild(cache, work, oldPath)
		if err != nil {
			t.Fatal(err)
		}
		after, err := openBuild(cache, work, newPath)
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if n, err := compare(&out, before, after, inputs, showDiff); n != 1 || err != nil {
			t.Fatalf("%d inputs differ, error %v; want 1\n%s", n, err, &out)
		}
		return out.String()
	}
	want := text + ": json\nsame: 1 of 3 inputs differ\n"
	for range 2 {
		if got := runCompare(false); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
		if lines, _ := os.ReadFile(runs); len(lines) != 12 {
			t.Errorf("%d runs; want 12: two builds, three inputs, two commands, once", len(lines))
		}
	}
	if got := runCompare(true); !strings.Contains(got, "\n-last\n+changed\n") {
		t.Errorf("no diff in\n%s", got)
	}
}

func TestArgsOfWantJSON(t *testing.T) {
	read := func(want string) ([]input, error) {
		dir := t.TempDir()
		if err := os.CopyFS(dir, fstest.MapFS{"a.log": {}, "b.log": {}, "want.json": {Data: []byte(want)}}); err != nil {
			t.Fatal(err)
		}
		return readCases([]string{dir})
	}
	inputs, err := read(`{"state": "down", "args": ["--test-outcome", "failed"]}`)
	if err != nil || len(inputs) != 3 {
		t.Fatalf("%d inputs, error %v; want the case and its two variants", len(inputs), err)
	}
	for i, logs := range []string{"a.log b.log", "a.log b.log", "a.log"} {
		commands := inputs[i].commands()
		analyze, events := strings.Join(commands["screen"], " "), strings.Join(commands["events"], " ")
		if !strings.HasSuffix(analyze, " --test-outcome failed "+logs) || events != "events "+logs {
			t.Errorf("%s runs %q and %q", inputs[i].name, analyze, events)
		}
	}
	if plain, err := read(`{}`); err != nil || plain[0].hash() == inputs[0].hash() {
		t.Errorf("the arguments are not part of the cache key (error %v)", err)
	}
	if _, err := read(`{"args": "--full"}`); err == nil {
		t.Error("a malformed want.json is accepted")
	}
}

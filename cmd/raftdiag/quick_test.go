package main

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// quickEnd matches the line at which the quick tests leave a script.
var quickEnd = regexp.MustCompile(`(?m)^\[quick\] (skip|stop)`)

func TestQuickScriptsRunEachCommand(t *testing.T) {
	paths, err := filepath.Glob("testdata/script/*.txtar")
	if err != nil {
		t.Fatal(err)
	}

	var quick string
	for _, path := range paths {
		script, err := txtar.ParseFile(path)
		if err != nil {
			t.Fatal(err)
		}
		quick += quickEnd.Split(string(script.Comment), 2)[0]
	}

	for _, c := range newRoot().Commands() {
		if c.Name() == "mcp" { // it needs a client, which TestMCP has
			continue
		}
		if !regexp.MustCompile(`(?m)^[^#\n]*\braftdiag ` + c.Name() + `\b`).MatchString(quick) {
			t.Errorf("no script runs %q in the quick tests", c.Name())
		}
	}
}

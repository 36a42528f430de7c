package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
)

// knownFailures holds the rows of testdata/failed-claims.txt: by case, the kind of claim that may fail.
var knownFailures = sync.OnceValues(func() (map[string]raftdiag.ClaimKind, error) {
	text, err := os.ReadFile("testdata/failed-claims.txt")
	known := map[string]raftdiag.ClaimKind{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) >= 2 && !strings.HasPrefix(line, "#") {
			known[words[0]] = raftdiag.ClaimKind(words[1])
		}
	}
	return known, err
})

// checkClaims fails if the verifier had to withdraw a claim of any group, or if a known failure is gone. r may be nil.
func checkClaims(t *testing.T, name string, r *raftdiag.Report) {
	t.Helper()
	known, err := knownFailures()
	if err != nil {
		t.Fatal(err)
	}
	hasKnownFailure := false
	for i := 0; r != nil && i < len(r.Groups); i++ {
		if g := &r.Groups[i]; g.Answer != nil {
			for _, c := range g.Answer.Withdrawn {
				if c.Kind == known[name] {
					hasKnownFailure = true
				} else {
					t.Errorf("group %q: a judge made the claim %q about %v, but %s", g.Group, c.Kind, c.Nodes, c.Reason)
				}
			}
		}
	}
	if known[name] != "" && !hasKnownFailure {
		t.Errorf("the claim %q holds now (hint: remove the case from testdata/failed-claims.txt)", known[name])
	}
}

// No judge makes a claim about a fixture or a recording that the events do not support. TestCases checks the text cases.
func TestClaimsOfFixtures(t *testing.T) {
	logs := map[string][]string{}
	for _, pattern := range []string{"*/*.log*", "real/*/*.log*", "real/aged/*/*.log*"} {
		paths, err := filepath.Glob("../../fixtures/" + pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("no fixtures match %s: %v", pattern, err)
		}
		for _, path := range paths {
			logs[filepath.Dir(path)] = append(logs[filepath.Dir(path)], path)
		}
	}
	for dir, paths := range logs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			r, err := diagnose.Read(t.Context(), paths, diagnose.Options{Workers: 1})
			if r == nil {
				t.Fatal(err)
			}
			checkClaims(t, filepath.Base(dir), r)
			checkScreen(t, r)
		})
	}
}

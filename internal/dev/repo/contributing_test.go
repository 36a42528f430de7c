package repo

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// quotedPath matches a Go or YAML file, or any path with a folder, between backticks.
// Paths with a placeholder in capitals do not match.
var quotedPath = regexp.MustCompile("`([a-z0-9_*]+(?:/[a-z0-9_*.-]*)+|[a-z0-9_*]+\\.(?:go|yaml))`")

// CONTRIBUTING.md names no file that does not exist. A path may leave out its first folders.
func TestContributingNamesExistingFiles(t *testing.T) {
	text, err := os.ReadFile("CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	paths := quotedPath.FindAllSubmatch(text, -1)
	if len(paths) == 0 {
		t.Fatal("no path was found")
	}
	for _, path := range paths {
		exists := false
		for _, folders := range []string{".", "*", "*/*", "*/*/*", "*/*/*/*", "*/*/*/*/*"} {
			matches, _ := filepath.Glob(filepath.Join(folders, string(path[1]))) // the pattern is well-formed
			exists = exists || len(matches) > 0
		}
		if !exists {
			t.Errorf("%s does not exist", path[1])
		}
	}
}

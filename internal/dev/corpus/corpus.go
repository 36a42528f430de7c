// Package corpus loads the inputs that the tests of several judges share: fixtures, text cases and event scripts.
package corpus

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// ListLogs returns the log files of each lab fixture and text case, by its path. root is the repository's root.
func ListLogs(t *testing.T, root string) map[string][]string {
	t.Helper()
	logs := map[string][]string{}
	for _, expect := range Glob(t, root+"/fixtures/*/expect.json", root+"/fixtures/causes/*/expect.json") {
		dir := filepath.Dir(expect)
		logs[dir] = Glob(t, filepath.Join(dir, "*.log*"))
	}
	for _, path := range Glob(t, root+"/cmd/raftdiag/testdata/cases/*.txtar") {
		logs[path] = UnpackLogs(t, path)
	}
	return logs
}

// Glob returns the matches of the patterns, and fails the test if a pattern has none.
func Glob(t *testing.T, patterns ...string) (paths []string) {
	t.Helper()
	for _, pattern := range patterns {
		found, err := filepath.Glob(pattern)
		if err != nil || len(found) == 0 {
			t.Fatalf("no file matches %s: %v", pattern, err)
		}
		paths = append(paths, found...)
	}
	return paths
}

// UnpackLogs writes the inputs of a case to a temporary folder, and returns their paths.
func UnpackLogs(t *testing.T, path string) (paths []string) {
	t.Helper()
	archive, err := txtar.ParseFile(path)
	if err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	for _, f := range archive.Files {
		if slices.Contains([]string{"want", "args"}, f.Name) {
			continue
		}
		name := filepath.Join(dir, strings.ReplaceAll(f.Name, "/", "-"))
		if err := os.WriteFile(name, f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, name)
	}
	return paths
}

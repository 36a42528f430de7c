package hypotheses_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
)

// Every check has a name of its own and a sentence, and finds something in a script, a fixture
// or a case. With -v the test lists the checks, and in how many inputs each does.
func TestEveryCheckFires(t *testing.T) {
	fired := hypotheses.CountOnScripts(t)
	count := func(dir string, paths []string) {
		logs, err := diagnose.Open(t.Context(), paths, diagnose.Options{Workers: 1})
		if err != nil {
			t.Logf("%s: %v", dir, err) // some cases are of input that is refused
			return
		}
		defer logs.Close()
		hypotheses.CountChecks(fired, logs.Timelines, hypotheses.Options{ByWords: logs.ByWords})
	}
	for _, expect := range glob(t, "../fixtures/*/expect.json", "../fixtures/causes/*/expect.json") {
		dir := filepath.Dir(expect)
		count(dir, glob(t, filepath.Join(dir, "*.log*")))
	}
	for _, path := range glob(t, "../cmd/raftdiag/testdata/cases/*.txtar") {
		count(path, unpackLogs(t, path))
	}
	seen := map[string]bool{}
	for _, c := range hypotheses.Checks() {
		t.Logf("%-22s %4d  %s", c.Name, fired[c.Name], c.Doc)
		if seen[c.Name] || !strings.HasSuffix(c.Doc, ".") {
			t.Errorf("%s: a check needs a name of its own and a sentence", c.Name)
		}
		if seen[c.Name] = true; fired[c.Name] == 0 {
			t.Errorf("%s finds nothing in any input", c.Name)
		}
	}
}

func glob(t *testing.T, patterns ...string) (paths []string) {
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

// unpackLogs writes the inputs of a case to a temporary folder, and returns their paths.
func unpackLogs(t *testing.T, path string) (paths []string) {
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

package repo

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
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

	names := listPathEndings(t)
	for _, quoted := range paths {
		pattern := path.Clean(string(quoted[1]))
		matches := func(name string) bool {
			ok, _ := path.Match(pattern, name) // the pattern is well-formed
			return ok
		}
		if !slices.ContainsFunc(names, matches) {
			t.Errorf("%s does not exist", quoted[1])
		}
	}
}

// listPathEndings returns a/b/c, b/c and c for each file or folder a/b/c of the repository.
func listPathEndings(t *testing.T) (names []string) {
	err := fs.WalkDir(os.DirFS("."), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		for hasMore := true; hasMore; _, name, hasMore = strings.Cut(name, "/") {
			names = append(names, name)
		}
		if d.IsDir() && slices.Contains([]string{".git", "node_modules", "bin", "dist"}, d.Name()) {
			return fs.SkipDir
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

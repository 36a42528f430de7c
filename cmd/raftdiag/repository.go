package main

import (
	"cmp"
	"os"
	"path/filepath"
)

// A repository is the checkout to which paths in CI annotations are relative.
type repository struct{ root string }

// findRepository returns the CI platform's workspace, the enclosing Git checkout or the current directory, in that order.
func findRepository() repository {
	if root := cmp.Or(os.Getenv("GITHUB_WORKSPACE"), os.Getenv("CI_PROJECT_DIR")); root != "" {
		return repository{root}
	}

	here, err := os.Getwd()
	if err != nil {
		return repository{"."}
	}

	for dir := here; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			return repository{dir}
		}
		if dir == filepath.Dir(dir) {
			return repository{here}
		}
	}
}

// Path implements report.Locator.
func (r repository) Path(source string) string {
	if info, err := os.Stat(source); err != nil || !info.Mode().IsRegular() {
		return "" // a pipe, or a file in an archive
	}

	root, err := filepath.Abs(r.root)
	if err != nil {
		return ""
	}

	file, err := filepath.Abs(source)
	if err != nil {
		return ""
	}

	path, err := filepath.Rel(root, file)
	if err != nil || !filepath.IsLocal(path) {
		return ""
	}
	return filepath.ToSlash(path)
}

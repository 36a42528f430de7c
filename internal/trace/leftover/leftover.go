// Package leftover keeps the traced programs that outlast a command from being shipped by mistake.
//
// go and cargo know that such a program is not what a plain build would give. make compares only the times of files.
package leftover

import (
	"bytes"
	"debug/buildinfo"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// longAgo precedes any source file, and is still a time that zip can store.
var longAgo = time.Date(1980, time.January, 3, 0, 0, 0, 0, time.UTC)

// Outdate makes each program older than its sources, and returns a sentence about it for the user.
func Outdate(programs []string) (notes []string) {
	for _, path := range slices.Compact(slices.Sorted(slices.Values(programs))) {
		note := path + " was built with tracing; the next plain build replaces it"
		if err := os.Chtimes(path, time.Time{}, longAgo); err != nil {
			note = "warning: " + path + " was built with tracing; delete it before a plain build: " + err.Error()
		}
		notes = append(notes, note)
	}
	return notes
}

// mostEntries bounds the search for a command that runs in a folder such as the user's home.
const mostEntries = 200_000

// Find returns the traced programs below dir that were written since a time, as absolute paths. A script may have copied or moved them
// there, or built them with a go that it calls by its full path.
func Find(dir string, since time.Time) (programs []string) {
	root, err := filepath.Abs(dir)
	if err != nil {
		return nil
	}

	entries := 0
	_ = fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error { // what cannot be listed is left out
		entries++
		switch path := filepath.Join(root, name); {
		case entries > mostEntries:
			return fs.SkipAll
		case err != nil:
		case d.IsDir() && name != "." && isCache(path):
			return fs.SkipDir
		case d.Type().IsRegular() && isNewProgram(d, since) && isTraced(path):
			programs = append(programs, path)
		}
		return nil
	})
	return programs
}

// isCache reports whether a folder belongs to a tool. Cargo tags its target directory, whose programs the tracer of Rust lists.
func isCache(dir string) bool {
	if name := filepath.Base(dir); strings.HasPrefix(name, ".") || name == "node_modules" || dir == os.Getenv("GOCACHE") {
		return true
	}
	_, err := os.Stat(filepath.Join(dir, "CACHEDIR.TAG"))
	return err == nil
}

func isNewProgram(d fs.DirEntry, since time.Time) bool {
	info, err := d.Info()
	if err != nil || info.ModTime().Before(since.Truncate(time.Second)) {
		return false
	}
	return info.Mode()&0o111 != 0 || filepath.Ext(d.Name()) == ".exe"
}

// RustDirVariable names the folder to which the hooks of a Rust program write.
const RustDirVariable = "RAFTDIAG_TRACE_DIR"

// isTraced reports whether a file is a program that reads the environment variable of a tracer's runtime.
func isTraced(path string) bool {
	content, _ := os.ReadFile(path) // then it is not named

	// A script may set such a variable.
	if isText := !bytes.Contains(content, []byte{0}); isText {
		return false
	}

	// raftdiag has the source of each runtime.
	info, err := buildinfo.Read(bytes.NewReader(content))
	if err == nil && info.Main.Path == "github.com/raftdiag/raftdiag" {
		return false
	}
	return bytes.Contains(content, []byte(host.DirVariable)) || bytes.Contains(content, []byte(RustDirVariable))
}

package mcpserver

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// A folder is a directory below which the server may read.
type folder struct {
	name string // absolute, as it was given
	real string // with its links resolved
	root *os.Root
}

// folders are all that a server may read. The parser never gets a path: it gets files that
// are opened here, through an os.Root, so a link that changes after the check cannot lead outside.
type folders []folder

func openFolders(names []string) (list folders, err error) {
	for _, name := range names {
		var f folder
		if f.name, err = filepath.Abs(name); err == nil {
			f.real, err = filepath.EvalSymlinks(f.name)
		}
		if err == nil {
			f.root, err = os.OpenRoot(f.real)
		}
		if err != nil {
			list.close()
			return nil, fmt.Errorf("open folder %s: %w", name, err)
		}
		list = append(list, f)
	}
	return list, nil
}

func (list folders) close() {
	for _, f := range list {
		f.root.Close()
	}
}

func (list folders) names() (names []string) {
	for _, f := range list {
		names = append(names, f.name)
	}
	return names
}

// A view is one folder as a file system. Its links may lead into any of the folders; other targets appear not to exist.
type view struct {
	folder
	all folders
}

// resolve follows the links of a name, and returns the root that has its target and the path below it.
func (v view) resolve(name string) (*os.Root, string, error) {
	if real, err := filepath.EvalSymlinks(filepath.Join(v.real, filepath.FromSlash(name))); err == nil {
		for _, f := range v.all {
			if below, ok := findBelow(f.real, real); ok {
				return f.root, below, nil
			}
		}
	}
	return nil, "", fs.ErrNotExist
}

func findBelow(dir, name string) (string, bool) {
	below, err := filepath.Rel(dir, name)
	return below, err == nil && filepath.IsLocal(below)
}

// Stat implements fs.StatFS. It hides pipes and devices, since opening one may block.
func (v view) Stat(name string) (fs.FileInfo, error) {
	root, below, err := v.resolve(name)
	if err != nil {
		return nil, err
	}
	info, err := root.Stat(below)
	if err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		return nil, fs.ErrNotExist
	}
	return info, err
}

// Open implements fs.FS.
func (v view) Open(name string) (fs.File, error) {
	if _, err := v.Stat(name); err != nil {
		return nil, err
	}
	root, below, err := v.resolve(name)
	if err != nil {
		return nil, err
	}
	return root.Open(below)
}

// find returns the logs that paths name: files, directories, globs or NODE=FILE. A relative
// path is looked up in each folder. No path means all folders.
func (list folders) find(paths []string) ([]parser.Held, error) {
	if len(paths) == 0 {
		paths = []string{"."}
	}

	f := finder{folders: list, seen: map[string]int{}}
	for _, p := range paths {
		isFound := f.addMatches(p, "")
		label, file, _ := strings.Cut(p, "=")
		if label != "" && file != "" && !strings.ContainsAny(label, `/\`) && !isFound {
			isFound = f.addMatches(file, label)
		}
		if f.err != nil {
			return nil, f.err
		}
		if !isFound { // the same error whether or not it exists outside
			return nil, fmt.Errorf("%q names no file below the server's folders (hint: leave paths out to read all of them)", p)
		}
	}

	if len(f.logs) == 0 {
		return nil, errors.New("these paths have no logs (hint: hidden files, keys, settings, programs and data files are not read; " +
			"give a log a name that ends in .log)")
	}
	return f.logs, nil
}

// A finder collects logs, each once.
type finder struct {
	folders
	logs []parser.Held
	seen map[string]int // by real path: the index in logs, or -1 for a directory
	err  error
}

// addMatches adds what a path or a glob names, and reports whether it names anything.
func (f *finder) addMatches(pattern, label string) (isFound bool) {
	for _, dir := range f.folders {
		below, ok := filepath.Clean(pattern), filepath.IsLocal(pattern)
		if filepath.IsAbs(pattern) {
			if below, ok = findBelow(dir.name, pattern); !ok {
				below, ok = findBelow(dir.real, pattern)
			}
		}

		if !ok {
			continue
		}

		v, names := view{dir, f.folders}, []string{filepath.ToSlash(below)}
		if _, err := v.Stat(names[0]); err != nil {
			names, _ = fs.Glob(v, names[0]) // a malformed glob matches nothing
		}

		for _, name := range names {
			if info, err := v.Stat(name); err == nil {
				f.add(v, name, label, info)
				isFound = true
			}
		}
	}
	return isFound
}

// add adds a file, or the files below a directory that raftdiag analyze would read.
func (f *finder) add(v view, name, label string, info fs.FileInfo) {
	root, below, err := v.resolve(name)
	if err != nil {
		return
	}

	real := filepath.Join(root.Name(), below)
	if i, ok := f.seen[real]; ok {
		if i >= 0 && f.logs[i].Label == "" {
			f.logs[i].Label = label
		}
		return
	}

	shown := name
	if len(f.folders) > 1 {
		shown = filepath.Join(v.name, filepath.FromSlash(name))
	}

	if !info.IsDir() && !isServed(root, below) {
		return
	}
	if !info.IsDir() {
		f.seen[real] = len(f.logs)
		f.logs = append(f.logs, parser.Held{Name: shown, Label: label, Written: info.ModTime(), Size: info.Size(),
			Open: func() io.ReadSeekCloser { return openLog(root, below, info.Size()) }})
		return
	}

	f.seen[real] = -1
	entries, err := fs.ReadDir(v, name)
	if err != nil { // the logs in it may change the answer
		f.err = fmt.Errorf("read %s: %w (hint: name the readable logs in paths)", shown, err)
	}

	for _, e := range slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return strings.HasPrefix(e.Name(), ".") }) {
		child := path.Join(name, e.Name())
		if info, err := v.Stat(child); err == nil && (info.IsDir() || !intake.NoLog(path.Ext(child))) {
			f.add(v, child, label, info)
		}
	}
}

// openLog opens the first size bytes of a file, so that all passes over a growing log see
// the same lines. An error of opening is returned by Read.
func openLog(root *os.Root, name string, size int64) io.ReadSeekCloser {
	file, err := root.Open(name)
	if err != nil {
		return unreadable{err}
	}
	return struct {
		*io.SectionReader
		io.Closer
	}{io.NewSectionReader(file, 0, size), file}
}

type unreadable struct{ err error }

func (u unreadable) Read([]byte) (int, error)       { return 0, u.err }
func (u unreadable) Seek(int64, int) (int64, error) { return 0, u.err }
func (u unreadable) Close() error                   { return nil }

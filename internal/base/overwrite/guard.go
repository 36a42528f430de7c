// Package overwrite keeps a command from replacing a user's files.
//
// A path that the user has typed may be replaced, unless it is an input: see [Inputs.Check]. Files are compared by identity, so
// symbolic links, hard links and other spellings of a path make no difference. A file that raftdiag names must be new: see [Create].
package overwrite

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// Inputs are what a command reads.
type Inputs struct {
	Logs  []string  // as the user gives them: files, directories, globs, LABEL=FILE, or - for Stdin
	Stdin io.Reader // counts if Logs has -
	Files []string  // other files, such as format files; a directory stands for all files in it
	Found []string  // logs that the command has found by itself; see [Inputs.Check]
}

// Check returns a usage error if one of the paths is an input. flag is the option that names them, as the user wrote it.
//
// An earlier report that merely lies among the logs is no input, so a command can be repeated.
func (in Inputs) Check(flag string, paths ...string) error {
	var targets []fs.FileInfo
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			targets = append(targets, info)
		}
	}
	if len(targets) == 0 {
		return nil
	}

	s := search{targets: targets, visited: map[visit]bool{}}
	if name := s.find(in); name != "" {
		return exit.Usagef("%s would overwrite %s (hint: choose another path)", flag, name)
	}
	return nil
}

// CheckDir is Check for all files below dir, for an output whose file names are not known in advance.
func (in Inputs) CheckDir(flag, dir string) error {
	var paths []string

	// With the separator, a link to a directory is followed. What cannot be listed is left for the write to report.
	_ = filepath.WalkDir(dir+string(filepath.Separator), func(path string, _ fs.DirEntry, _ error) error {
		paths = append(paths, path)
		return nil
	})
	return in.Check(flag, paths...)
}

// An origin is the way in which a file became an input.
type origin uint8

const (
	named   origin = iota // by its own path, or as a part of a directory that is read whole
	matched               // by a glob, in a directory of logs, or by the command
)

type visit struct {
	dir    string
	origin origin
}

// A search looks for an input that is one of its targets. Its methods return a description of that input, or "".
type search struct {
	targets []fs.FileInfo
	visited map[visit]bool
}

func (s *search) find(in Inputs) string {
	for _, log := range in.Logs {
		if name := s.inLog(log, in.Stdin); name != "" {
			return name
		}
	}
	for _, path := range in.Files {
		if name := s.inPath(path, named, named); name != "" {
			return name
		}
	}
	for _, path := range in.Found {
		if name := s.inPath(path, matched, matched); name != "" {
			return name
		}
	}
	return ""
}

// inLog resolves an input as the parser does: as a path, as a glob, and then without its label.
func (s *search) inLog(log string, stdin io.Reader) string {
	if log == "-" {
		if f, ok := stdin.(*os.File); ok {
			if info, err := f.Stat(); err == nil && s.isTarget(info) {
				return "the input, which is redirected from that file"
			}
		}
		return ""
	}

	if _, err := os.Stat(log); err == nil {
		return s.inPath(log, named, matched)
	}

	matches, _ := filepath.Glob(strings.TrimRight(log, "/")) // the parser reports a bad pattern
	for _, path := range matches {
		if name := s.inPath(path, matched, matched); name != "" {
			return name
		}
	}

	if _, file, isLabelled := strings.Cut(log, "="); isLabelled {
		return s.inLog(file, stdin)
	}
	return ""
}

// inPath searches a file that has the origin own, or a directory whose files have the origin below.
func (s *search) inPath(path string, own, below origin) string {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return ""
	case info.IsDir():
		return s.inDir(path, below)
	case !s.isTarget(info), own != named && isEarlierOutput(path):
		return ""
	}
	return "the input " + path
}

func (s *search) inDir(dir string, o origin) string {
	real, err := filepath.EvalSymlinks(dir)
	if err != nil || s.visited[visit{real, o}] {
		return ""
	}
	s.visited[visit{real, o}] = true

	entries, _ := os.ReadDir(dir) // what cannot be listed is not read either
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), ".") {
			continue
		}
		if name := s.inPath(filepath.Join(dir, e.Name()), o, o); name != "" {
			return name
		}
	}
	return ""
}

func (s *search) isTarget(info fs.FileInfo) bool {
	return slices.ContainsFunc(s.targets, func(target fs.FileInfo) bool { return os.SameFile(target, info) })
}

func isEarlierOutput(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return ownoutput.Is(f)
}

// IsSame reports whether two paths lead to one file, which need not exist yet.
func IsSame(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA == nil || errB == nil {
		return errA == nil && errB == nil && os.SameFile(infoA, infoB)
	}

	dirA, nameA := filepath.Split(followLinks(a))
	dirB, nameB := filepath.Split(followLinks(b))
	infoA, errA = os.Stat(dirA + ".")
	infoB, errB = os.Stat(dirB + ".")
	return nameA == nameB && errA == nil && errB == nil && os.SameFile(infoA, infoB)
}

// followLinks returns the path at which a write to path would create a file.
func followLinks(path string) string {
	const maxLinks = 40 // as in Linux
	for range maxLinks {
		target, err := os.Readlink(path)
		if err != nil {
			break
		}

		dir, _ := filepath.Split(path)
		if filepath.IsAbs(target) {
			dir = ""
		}
		path = dir + target
	}
	return path
}

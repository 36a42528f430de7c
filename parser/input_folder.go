package parser

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// eachFile visits the regular files below dir that are not hidden. It follows links to directories, each directory once. It returns
// the error of dir itself, and passes to fail those of the directories below it, and of the possible logs that it cannot examine.
func eachFile(dir string, visited map[string]bool, visit func(path string, info fs.FileInfo), fail func(path string, err error)) error {
	real, err := filepath.EvalSymlinks(dir)
	if err != nil || visited[real] {
		return err
	}

	visited[real] = true
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	for _, d := range entries {
		if strings.HasPrefix(d.Name(), ".") {
			continue
		}

		path := filepath.Join(dir, d.Name())
		switch info, err := os.Stat(path); {
		case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ELOOP): // a link to no file, as the kubelet leaves them
		case err != nil:
			if !intake.NoLog(filepath.Ext(path)) {
				fail(path, err)
			}
		case info.IsDir():
			if err := eachFile(path, visited, visit, fail); err != nil {
				fail(path, err)
			}
		case info.Mode().IsRegular():
			visit(path, info)
		}
	}
	return nil
}

// FindXML lists the XML files in the folders that inputs name, directly or by a glob. [Read] skips them.
func FindXML(inputs []string) (paths []string) {
	visited := map[string]bool{}
	add := func(path string, _ fs.FileInfo) {
		if strings.EqualFold(filepath.Ext(path), ".xml") {
			paths = append(paths, path)
		}
	}

	for _, in := range inputs {
		names := []string{in}
		if _, err := os.Stat(in); err != nil {
			names, _ = filepath.Glob(strings.TrimRight(in, "/"))
		}

		// Read reports what cannot be listed, and a file has nothing below it.
		for _, name := range names {
			_ = eachFile(name, visited, add, func(string, error) {})
		}
	}
	return paths
}

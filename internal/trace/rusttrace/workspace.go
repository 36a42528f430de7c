package rusttrace

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A workspace is where a cargo command builds.
type workspace struct {
	Root   string `json:"workspace_root"`
	Target string `json:"target_directory"`
	Build  string `json:"build_directory"` // of intermediate files; empty if it is Target
}

// workspace finds the command's workspace, and tells the session about it.
func (c cargoCommand) workspace() (w workspace, err error) {
	out, err := c.query("metadata", "--no-deps", "--format-version=1")
	if err == nil {
		err = json.Unmarshal(out, &w)
	}
	if err != nil {
		return w, err
	}

	if w.Build == w.Target {
		w.Build = ""
	}
	if w.Target, err = filepath.Abs(cmp.Or(option(c.args, "--target-dir"), w.Target)); err != nil {
		return w, err
	}

	note(rootNotes, w.Root)
	note(targetNotes, w.Target)
	return w, nil
}

// evictPlain deletes the plain builds of the libraries, for a cargo that cannot be given overrides. That cargo compiles them
// with hooks, and the next plain build compiles them again.
func (w workspace) evictPlain() {
	walkFiles(cmp.Or(w.Build, w.Target), nil, func(path string) {
		stem, isDependencies := strings.CutSuffix(filepath.Base(path), ".d")
		if !isDependencies {
			return
		}

		text := filepath.ToSlash(readText(path))
		isLibrary := slices.ContainsFunc(libraries, func(l library) bool { return strings.Contains(text, "/"+l.file) })
		if isLibrary && !strings.Contains(text, "env-dep:RAFTDIAG_") {
			_ = os.Remove(filepath.Join(filepath.Dir(path), "lib"+stem+".rlib")) // if it stays, the session reports the missing trace
		}
	})
}

// walkFiles visits the readable files of a target directory, except in cargo's caches and the skipped directories.
func walkFiles(root string, skipped []string, visit func(path string)) {
	skipped = append(skipped, "incremental", ".fingerprint", "doc")
	_ = fs.WalkDir(os.DirFS(root), ".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case d.IsDir() && slices.Contains(skipped, d.Name()):
			return fs.SkipDir
		case d.Type().IsRegular():
			visit(filepath.Join(root, path))
		}
		return nil
	})
}

func fileContains(path, text string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()

	// The blocks overlap, because the text may span two of them.
	block := make([]byte, 1<<20)
	for offset := int64(0); ; offset += int64(len(block) - len(text)) {
		n, err := f.ReadAt(block, offset)
		if isFound := bytes.Contains(block[:n], []byte(text)); isFound || err != nil {
			return isFound
		}
	}
}

// crateOf removes the hash that cargo appends to the name of a test binary, and reports whether there is one.
func crateOf(program string) (name string, isHashed bool) {
	i := strings.LastIndexByte(program, '-')
	if hash := program[i+1:]; i < 0 || len(hash) != 16 || strings.Trim(hash, "0123456789abcdef") != "" {
		return program, false
	}
	return program[:i], true
}

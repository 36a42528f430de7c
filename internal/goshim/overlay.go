package goshim

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// An Overlay is what one tracer changes in a build. Paths are absolute.
type Overlay struct {
	Files    map[string][]byte // new or replaced
	Edits    map[string][]Edit // of files on disk; several tracers may edit one
	Programs map[string]string // main files to build as well, by their name in $RAFTDIAG_PROGRAMS
	Packages []string          // the patterns that are enough to check it; nil means all
	Root     string            // what its locations are relative to, if not the main module
	Summary  []string          // what is traced, printed once
	Warnings []string          // what is not
}

// An Edit replaces bytes of a file. It must add no line, so that panics and test messages keep their line numbers.
type Edit struct {
	Offset, Removed int
	Text            string
}

// NewOverlay returns an empty overlay.
func NewOverlay() *Overlay {
	return &Overlay{Files: map[string][]byte{}, Edits: map[string][]Edit{}, Programs: map[string]string{}}
}

// WriteOverlays merges overlays in a directory, and returns the flag that passes them to the go command.
func WriteOverlays(dir string, overlays ...*Overlay) (flag string, err error) {
	all, replaced := NewOverlay(), map[string]string{}
	for _, o := range overlays {
		maps.Copy(all.Files, o.Files)
		for path, edits := range o.Edits {
			all.Edits[path] = append(all.Edits[path], edits...)
		}
	}
	for path, edits := range all.Edits {
		if all.Files[path], err = apply(path, edits); err != nil {
			return "", err
		}
	}
	for path, text := range all.Files {
		replaced[path] = filepath.Join(dir, fmt.Sprint(len(replaced), "-", filepath.Base(path)))
		if err := os.WriteFile(replaced[path], text, 0o600); err != nil {
			return "", err
		}
	}
	text, _ := json.Marshal(map[string]any{"Replace": replaced}) // strings always encode
	path := filepath.Join(dir, "overlay.json")
	return "-overlay=" + path, os.WriteFile(path, text, 0o600)
}

// apply returns the edited text of a file. Its line directive makes vet report the original path.
func apply(path string, edits []Edit) ([]byte, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	isStatement := func(x Edit) int { return len(x.Text) - len(strings.TrimPrefix(x.Text, ";")) }
	slices.SortStableFunc(edits, func(a, b Edit) int { // an expression is closed before the next statement starts
		return cmp.Or(a.Offset-b.Offset, min(a.Removed, 1)-min(b.Removed, 1), isStatement(a)-isStatement(b))
	})
	out, done := fmt.Appendf(nil, "//line %s:1\n", path), len(text)-len(bytes.TrimPrefix(text, []byte("\ufeff")))
	for _, x := range edits {
		if x.Offset < done || x.Offset+x.Removed > len(text) {
			return nil, fmt.Errorf("%s changed while it was read", path)
		}
		out, done = append(append(out, text[done:x.Offset]...), x.Text...), x.Offset+x.Removed
	}
	return append(out, text[done:]...), nil
}

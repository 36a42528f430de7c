package goshim

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject"
)

// An Overlay is what one tracer changes in a build. Paths are absolute.
type Overlay struct {
	Files    map[string][]byte // new or replaced
	Edits    map[string][]Edit // of files on disk; several tracers may edit one
	Programs map[string]string // main files to build as well, by their name in $RAFTDIAG_PROGRAMS
	Packages []string          // the patterns that are enough to check it; nil means all
	Root     string            // what its locations are relative to, if not Call.Root
	Summary  []string          // what is traced, printed once
	Warnings []string          // what is not

	CanRecord bool // a program with it writes a whole trace without a session, so it may stay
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
	return writeOverlay(dir, nil, mergeOverlays(overlays))
}

func mergeOverlays(overlays []*Overlay) *Overlay {
	all := NewOverlay()
	for _, o := range overlays {
		maps.Copy(all.Files, o.Files)
		for path, edits := range o.Edits {
			all.Edits[path] = append(all.Edits[path], edits...)
		}
	}

	inject.DropRepeats(all.Files)
	return all
}

// writeOverlay also adds a line directive to the edited files in vetted. The compiler reports the original path anyway,
// but vet would report that of the copy.
func writeOverlay(dir string, vetted map[string]bool, all *Overlay) (flag string, err error) {
	files := maps.Clone(all.Files)
	for path, edits := range all.Edits {
		if files[path], err = apply(path, edits); err != nil {
			return "", err
		}
		if vetted[path] && !oldLanguage.Match(files[path]) {
			files[path] = fmt.Appendf(nil, "//line %s:1\n%s", path, files[path])
		}
	}

	replaced := map[string]string{}
	for path, text := range files {
		replaced[path] = filepath.Join(dir, fmt.Sprint(len(replaced), "-", filepath.Base(path)))
		if err := os.WriteFile(replaced[path], text, 0o600); err != nil {
			return "", err
		}
	}

	text, _ := json.Marshal(map[string]any{"Replace": replaced}) // strings always encode
	path := filepath.Join(dir, "overlay.json")
	return "-overlay=" + path, os.WriteFile(path, text, 0o600)
}

// oldLanguage matches a build constraint that gives its file the loops of Go 1.21.
var oldLanguage = regexp.MustCompile(`(?m)^//go:build .*\bgo1\.(1?\d|2[01])\b`)

// vettedFiles returns the files that go test passes to vet, and in which a line directive is harmless.
//
// Below such a directive, compilers before Go 1.25.14 and 1.26.8 give each iteration of a loop its own variable, whatever
// go.mod says. That hides a common bug of older modules.
func (c *Call) vettedFiles() map[string]bool {
	isFixed := !c.isBefore("go1.26.8") || !c.isBefore("go1.25.14") && c.isBefore("go1.26")

	files := map[string]bool{}
	for _, p := range c.Packages {
		hasNewLoops := p.Module != nil && version.Compare("go"+p.Module.GoVersion, "go1.22") >= 0
		for _, name := range p.Files() {
			files[filepath.Join(p.Dir, name)] = c.Verb == "test" && !p.DepOnly && (isFixed || hasNewLoops)
		}
	}
	return files
}

// apply returns the edited text of a file.
func apply(path string, edits []Edit) ([]byte, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if text, err = applyEdits(text, edits); err != nil {
		return nil, fmt.Errorf("rewrite %s: %w", path, err)
	}
	return text, nil
}

func applyEdits(text []byte, edits []Edit) ([]byte, error) {
	// At one offset, insertions come before a replacement, and an expression is closed before the next statement starts.
	rank := func(x Edit) (n int) {
		if x.Removed > 0 {
			n += 2
		}
		if strings.HasPrefix(x.Text, ";") {
			n++
		}
		return n
	}
	slices.SortStableFunc(edits, func(a, b Edit) int { return cmp.Or(a.Offset-b.Offset, rank(a)-rank(b)) })

	// A byte order mark is dropped, since it would be illegal after a line directive.
	done := len(text) - len(bytes.TrimPrefix(text, []byte("\ufeff")))

	var out []byte
	for _, x := range edits {
		if x.Offset < done || x.Offset+x.Removed > len(text) {
			return nil, errors.New("two edits overlap, or the file changed while it was read")
		}

		out = append(out, text[done:x.Offset]...)
		out = append(out, x.Text...)
		done = x.Offset + x.Removed
	}
	return append(out, text[done:]...), nil
}

package gotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/model"
)

const (
	maxSourceFile = 4 << 20 // bytes
	maxSourceLine = 300     // bytes
	linesAround   = 4       // on each side of a quoted line
)

var moduleLine = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)

// A Module is the source of the program under test. The zero value has no files.
type Module struct {
	Root string // absolute
}

// FindModule returns the nearest Go module or workspace that contains dir, or the zero Module.
func FindModule(dir string) Module {
	dir, err := filepath.Abs(dir)
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		for _, name := range []string{"go.mod", "go.work"} {
			if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
				return Module{dir}
			}
		}
	}
	return Module{}
}

// Relative returns the path of a stack frame relative to the root, or unchanged if it is outside the module.
func (m Module) Relative(file string) string {
	if m.Root == "" {
		return file
	}

	prefixes := []string{m.Root}
	if resolved, err := filepath.EvalSymlinks(m.Root); err == nil {
		prefixes = append(prefixes, resolved)
	}
	if name := moduleLine.FindSubmatch(m.read("go.mod", time.Time{})); name != nil { // as with -trimpath
		prefixes = append(prefixes, string(name[1]))
	}

	for _, prefix := range prefixes {
		if rest, ok := strings.CutPrefix(file, filepath.ToSlash(prefix)+"/"); ok {
			return rest
		}
	}
	return file
}

// Quote returns a copy of l with its source line and those around it, or else l.
// A trace may name any path, and may come from another program.
// The line must therefore be in a Go file of the module, inside the function that l names, and the file must not have
// changed since the time traced.
func (m Module) Quote(l *model.Location, traced time.Time) *model.Location {
	text := m.Source(l, traced)
	if text == nil {
		return l
	}

	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(strings.ToValidUTF8(line[:min(len(line), maxSourceLine)], ""), " \t\r")
	}

	quoted, i := *l, l.Line-1
	quoted.Source = strings.TrimSpace(lines[i])
	quoted.Indent, _, _ = strings.Cut(lines[i], quoted.Source)
	quoted.Before, quoted.After = lines[max(i-linesAround, 0):i], lines[i+1:min(i+1+linesAround, len(lines))]
	return &quoted
}

// Source returns the file of l under the conditions of Quote, or nil.
func (m Module) Source(l *model.Location, traced time.Time) []byte {
	if l == nil || path.Ext(l.File) != ".go" {
		return nil
	}
	if text := m.read(l.File, traced); text != nil && isInFunction(text, l) {
		return text
	}
	return nil
}

// read returns a regular file that was last modified before a time, which may be zero; otherwise nil.
// Neither .. nor a symbolic link leads out of the root.
func (m Module) read(file string, before time.Time) []byte {
	root, err := os.OpenRoot(m.Root)
	if err != nil {
		return nil
	}
	defer root.Close()

	info, err := root.Stat(file)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxSourceFile {
		return nil
	}
	if !before.IsZero() && info.ModTime().After(before) {
		return nil
	}

	text, err := root.ReadFile(file)
	if err != nil {
		return nil
	}
	return text
}

func isInFunction(text []byte, l *model.Location) bool {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", text, parser.SkipObjectResolution)
	lineOf := func(p token.Pos) int { return files.PositionFor(p, false).Line }
	return err == nil && slices.ContainsFunc(file.Decls, func(d ast.Decl) bool {
		f, ok := d.(*ast.FuncDecl)
		return ok && lineOf(d.Pos()) <= l.Line && l.Line <= lineOf(d.End()-1) && f.Name.Name == godump.ShortName(l.Function)
	})
}

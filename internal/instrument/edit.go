package instrument

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"slices"
)

// An editor collects changes to source files. None adds a line, so panics and test messages keep their line numbers.
type editor struct {
	fset  *token.FileSet
	edits map[string][]edit // by path
}

type edit struct {
	offset, removed int
	text            string
}

func (e *editor) replace(pos token.Pos, removed int, text string) {
	at := e.fset.PositionFor(pos, false)
	e.edits[at.Filename] = append(e.edits[at.Filename], edit{at.Offset, removed, text})
}

func (e *editor) insert(pos token.Pos, format string, args ...any) {
	e.replace(pos, 0, fmt.Sprintf(format, args...))
}

// first adds a statement at the start of a block.
func (e *editor) first(b *ast.BlockStmt, format string, args ...any) {
	e.insert(b.Lbrace+1, format+"; ", args...)
}

// after adds a statement after another.
func (e *editor) after(n ast.Node, format string, args ...any) {
	e.insert(n.End(), "; "+format, args...)
}

// apply returns the edited text of a file. Its line directive makes vet report the original path.
func (e *editor) apply(path string) ([]byte, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	isStatement := func(x edit) int { return bytes.IndexByte([]byte(x.text[:1]), ';') }
	edits := e.edits[path]
	slices.SortStableFunc(edits, func(a, b edit) int { // an expression is closed before the next statement starts
		return cmp.Or(cmp.Compare(a.offset, b.offset), cmp.Compare(isStatement(a), isStatement(b)))
	})
	out, done := fmt.Appendf(nil, "//line %s:1\n", path), len(text)-len(bytes.TrimPrefix(text, []byte("\ufeff")))
	for _, x := range edits {
		if x.offset < done || x.offset+x.removed > len(text) {
			return nil, fmt.Errorf("%s changed while it was read", path)
		}
		out, done = append(append(out, text[done:x.offset]...), x.text...), x.offset+x.removed
	}
	return append(out, text[done:]...), nil
}

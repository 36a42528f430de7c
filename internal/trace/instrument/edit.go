package instrument

import (
	"fmt"
	"go/ast"
	"go/token"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

// An editor collects changes to source files. None adds a line, so panics and test messages keep their line numbers.
type editor struct {
	fset  *token.FileSet
	edits map[string][]goshim.Edit // by path
}

func (e *editor) replace(pos token.Pos, removed int, text string) {
	at := e.fset.PositionFor(pos, false)
	e.edits[at.Filename] = append(e.edits[at.Filename], goshim.Edit{Offset: at.Offset, Removed: removed, Text: text})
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

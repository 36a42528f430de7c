package inject

import (
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	prefix   = "raftdiag"
	hostPath = "github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// nameDeclarations chooses the names that a bundle has in the user's package. For the runtime "locks":
//
//	Locker        =>  raftdiagLocker         exported: the rewritten source calls it, if hasAPI is set
//	holds         =>  raftdiag_locks_holds   private, as are the names of imports
//	raftdiagNode  =>  raftdiagNode           the runtime of a library has the prefix already, to tell its names from the library's
//
// Fields and methods keep their names, so a struct cannot embed a type that is renamed.
func (b *bundle) nameDeclarations(hasAPI bool) {
	b.newNames = map[string]string{}
	for name, d := range b.declarations {
		switch {
		case d.isKept || strings.HasPrefix(strings.ToLower(name), prefix):
		case hasAPI && ast.IsExported(name):
			b.newNames[name] = prefix + name
		default:
			b.newNames[name] = b.privateName(name)
		}
	}
}

func (b *bundle) privateName(name string) string { return prefix + "_" + b.name + "_" + name }

// A rewriter collects the edits of one file of a bundle. They add no line, so a compiler's error has the line of the original.
type rewriter struct {
	*bundle
	file    *file
	renamed map[string]string // the bundle's declarations, and the file's imports
	host    *bundle
	edits   []edit
}

type edit struct {
	from, to token.Pos
	text     string
}

// rewrite returns the text of f as a file of the package pkg.
func (b *bundle) rewrite(f *file, pkg string, host *bundle) []byte {
	w := &rewriter{bundle: b, file: f, renamed: maps.Clone(b.newNames), host: host}

	w.replace(f.Name, pkg)
	for _, d := range f.Decls {
		if g, ok := d.(*ast.GenDecl); ok && g.Tok == token.IMPORT { // imports come first
			w.rewriteImports(g)
		} else {
			ast.PreorderStack(d, nil, w.rewriteNode)
		}
	}
	w.rewriteDirectives()

	return w.apply()
}

func (w *rewriter) replace(n ast.Node, text string) {
	w.edits = append(w.edits, edit{n.Pos(), n.End(), text})
}

// rewriteImports gives each import a private name, since it too could clash with a declaration of the user's.
func (w *rewriter) rewriteImports(d *ast.GenDecl) {
	for _, spec := range d.Specs {
		spec := spec.(*ast.ImportSpec)
		imported := strings.Trim(spec.Path.Value, `"`)
		name := path.Base(imported)
		if spec.Name != nil {
			name = spec.Name.Name
		}

		switch {
		case imported == hostPath && !d.Lparen.IsValid():
			w.replace(d, "")
		case imported == hostPath:
			w.replace(spec, "")
		case name != "_":
			w.renamed[name] = w.privateName(name)
			w.replace(spec, w.renamed[name]+" "+spec.Path.Value)
		}
	}
}

// rewriteNode needs no types: a local name that shadows a declaration is renamed along with it, and still shadows it.
func (w *rewriter) rewriteNode(n ast.Node, parents []ast.Node) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		if x, ok := n.X.(*ast.Ident); ok && x.Name == path.Base(hostPath) {
			w.replace(n, w.host.privateName(n.Sel.Name))
			return false
		}

	case *ast.BasicLit:
		// parents[0] is the declaration at the top level.
		if spec, ok := parents[len(parents)-1].(*ast.ValueSpec); ok && len(parents) == 2 {
			name := spec.Names[slices.Index(spec.Values, ast.Expr(n))].Name
			if value, isSet := w.values[name]; isSet {
				w.replace(n, fmt.Sprintf("%#v", value))
			}
		}

	case *ast.Ident:
		if name := w.renamed[n.Name]; name != "" && !w.isMember(n, parents) {
			w.replace(n, name)
		}
	}
	return true
}

// isMember reports whether id is the name of a field or a method.
func (w *rewriter) isMember(id *ast.Ident, parents []ast.Node) bool {
	switch parent := parents[len(parents)-1].(type) {
	case *ast.SelectorExpr:
		return id == parent.Sel
	case *ast.FuncDecl:
		return parent.Recv != nil
	case *ast.KeyValueExpr: // only constants are taken for the keys of an array or a map
		return id == parent.Key && !w.declarations[id.Name].isConstant
	case *ast.Field:
		switch parents[len(parents)-3].(type) { // above the list of fields
		case *ast.StructType, *ast.InterfaceType:
			return id != parent.Type
		}
	}
	return false
}

func (w *rewriter) rewriteDirectives() {
	for _, group := range w.file.Comments {
		for _, c := range group.List {
			words := strings.Fields(c.Text)
			switch {
			case c.Text == "//go:build ignore": // it keeps the file out of raftdiag's own build
				w.replace(c, "")
			case words[0] == "//go:linkname" && w.renamed[words[1]] != "":
				words[1] = w.renamed[words[1]]
				w.replace(c, strings.Join(words, " "))
			}
		}
	}
}

func (w *rewriter) apply() (text []byte) {
	slices.SortFunc(w.edits, func(a, b edit) int { return int(a.from - b.from) })

	done := 0
	for _, e := range w.edits {
		text = append(text, w.file.text[done:e.from-w.file.FileStart]...)
		text = append(text, e.text...)
		done = int(e.to - w.file.FileStart)
	}
	return append(text, w.file.text[done:]...)
}

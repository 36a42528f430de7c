package inject

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
)

// A bundle is the files of a Go runtime that go into one package.
type bundle struct {
	name         string
	files        map[string]*file
	declarations map[string]declaration // at the top level, by their name in the runtime
	values       map[string]any         // see Config.Constants
	newNames     map[string]string      // of the declarations that are renamed
}

type file struct {
	*ast.File
	text string
}

type declaration struct {
	isConstant bool
	isKept     bool // see keepDirective
}

// keepDirective marks a declaration that takes the place of one of the library's, and so must keep its name.
const keepDirective = "//inject:keep"

func (r Runtime) parse(c Config) (b *bundle, err error) {
	if c.Files == nil {
		if c.Files, err = r.list(); err != nil {
			return nil, err
		}
	}

	b = &bundle{name: r.Name, files: map[string]*file{}, declarations: map[string]declaration{}, values: c.Constants}
	for _, name := range c.Files {
		text, err := r.read(name)
		if err != nil {
			return nil, err
		}
		if c.Adapt != nil {
			text = c.Adapt(text)
		}

		syntax, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		b.files[name] = &file{syntax, text}
		b.noteDeclarations(syntax)
	}

	for name := range c.Constants {
		if !b.declarations[name].isConstant {
			return nil, fmt.Errorf("it has no constant %s", name)
		}
	}
	return b, nil
}

func (b *bundle) noteDeclarations(f *ast.File) {
	for _, d := range f.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if d.Recv == nil && d.Name.Name != "init" {
				b.declarations[d.Name.Name] = declaration{isKept: hasKeepDirective(d.Doc)}
			}
		case *ast.GenDecl:
			for _, name := range declaredNames(d) {
				b.declarations[name.Name] = declaration{isConstant: d.Tok == token.CONST, isKept: hasKeepDirective(d.Doc)}
			}
		}
	}
	delete(b.declarations, "_")
}

func declaredNames(d *ast.GenDecl) (names []*ast.Ident) {
	for _, spec := range d.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name)
		case *ast.ValueSpec:
			names = append(names, spec.Names...)
		}
	}
	return names
}

func hasKeepDirective(doc *ast.CommentGroup) bool {
	return doc != nil && slices.ContainsFunc(doc.List, func(c *ast.Comment) bool { return c.Text == keepDirective })
}

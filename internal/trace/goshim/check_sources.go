package goshim

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
)

// A CheckedPackage is the syntax and the types of a package with its own tests, or of its external tests.
type CheckedPackage struct {
	*Package
	Fset   *token.FileSet
	Syntax []*ast.File
	Types  *types.Package
	Info   *types.Info
	Err    error // if set, the types are incomplete
}

// CheckSources is [Call.Check] for many packages. It compiles nothing, and reads each import once.
func (c *Call) CheckSources(ctx context.Context, chosen []*Package) (checked []*CheckedPackage, err error) {
	text, err := c.list(ctx, c.Patterns, "-e", "-deps", "-json=ImportPath,Name,Dir,GoFiles,CgoFiles,ImportMap")
	if err != nil {
		return nil, err
	}

	// A package is listed again for each test that changes its imports, and the copy for its own tests has the most files.
	listed := map[string]*compiledPackage{}
	fullest := map[string]*compiledPackage{}
	for d := json.NewDecoder(strings.NewReader(text)); d.More(); {
		l := new(compiledPackage)
		if err := d.Decode(l); err != nil {
			return nil, fmt.Errorf("read the output of go list: %w", err)
		}
		listed[l.ImportPath] = l

		path, _, _ := strings.Cut(l.ImportPath, " ")
		if fullest[path] == nil || len(l.GoFiles) > len(fullest[path].GoFiles) {
			fullest[path] = l
		}
	}

	fset := token.NewFileSet()
	load := newSourceImporter(fset, listed)
	for _, p := range chosen {
		for _, path := range []string{p.ImportPath, p.ImportPath + "_test"} {
			if l := fullest[path]; l != nil && l.Dir == p.Dir {
				one := &CheckedPackage{Package: p, Fset: fset}
				one.Err = one.check(path, l, load)
				checked = append(checked, one)
			}
		}
	}
	return checked, nil
}

func (p *CheckedPackage) check(path string, l *compiledPackage, load importer) (err error) {
	for _, name := range slices.Concat(l.GoFiles, l.CgoFiles) {
		file, err := parser.ParseFile(p.Fset, filepath.Join(l.Dir, name), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		file.GoVersion = "" // go/types refuses a //go:build line that names a later release
		p.Syntax = append(p.Syntax, file)
	}

	p.Info = &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Defs:       map[*ast.Ident]types.Object{},
		Uses:       map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
		Implicits:  map[ast.Node]types.Object{},
	}
	config := types.Config{Importer: load.renaming(l.ImportMap), FakeImportC: true}
	p.Types, err = config.Check(path, p.Fset, p.Syntax, p.Info)
	return err
}

package goshim

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

// Check returns the syntax and types of a package, with its own tests. packages.Load would use the toolchain in our PATH.
func (c *Call) Check(ctx context.Context, p *Package) (*packages.Package, error) {
	in, patterns := *c, []string{p.ImportPath}
	if c.namesFiles() && !p.DepOnly {
		patterns = c.Patterns
	} else if p.Module == nil { // outside of GOPATH it has no import path
		in.Dir, patterns = p.Dir, nil
	}
	if len(p.TestGoFiles) == 0 {
		in.Verb = "build"
	}
	listed, err := in.list(ctx, patterns, "-export", "-deps", "-json=ImportPath,Dir,Export,ImportMap")
	if err != nil {
		return nil, fmt.Errorf("it does not compile: %w", err)
	}
	imports := &importer{token.NewFileSet(), map[string]string{}, map[string]string{}, map[string]*types.Package{}}
	for d := json.NewDecoder(strings.NewReader(listed)); d.More(); {
		var l struct {
			ImportPath, Dir, Export string
			ImportMap               map[string]string
		}
		if err := d.Decode(&l); err != nil {
			return nil, err
		}
		if imports.exports[l.ImportPath] = l.Export; l.Dir == p.Dir {
			maps.Copy(imports.renamed, l.ImportMap)
		}
	}
	out := &packages.Package{Name: p.Name, PkgPath: p.ImportPath, Dir: p.Dir, Fset: imports.fset, TypesInfo: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{}, Implicits: map[ast.Node]types.Object{}, Scopes: map[ast.Node]*types.Scope{}}}
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.TestGoFiles) {
		file, err := parser.ParseFile(out.Fset, filepath.Join(p.Dir, name), nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		out.Syntax = append(out.Syntax, file)
	}
	config := types.Config{Importer: imports, FakeImportC: true}
	if out.Types, err = config.Check(p.ImportPath, out.Fset, out.Syntax, out.TypesInfo); err != nil {
		return nil, fmt.Errorf("read its types as %s compiles them: %w", c.GoEnv.GOVERSION, err)
	}
	return out, nil
}

// An importer reads the types of compiled packages.
type importer struct {
	fset             *token.FileSet
	renamed, exports map[string]string // by import path: the real one, and the compiled file
	read             map[string]*types.Package
}

func (m *importer) Import(path string) (*types.Package, error) {
	if path = cmp.Or(m.renamed[path], path); path == "unsafe" {
		return types.Unsafe, nil
	} else if p := m.read[path]; p != nil && p.Complete() {
		return p, nil
	}
	f, err := os.Open(m.exports[path])
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := gcexportdata.NewReader(bufio.NewReader(f))
	if err != nil {
		return nil, err
	}
	return gcexportdata.Read(data, m.fset, m.read, path)
}

package goshim

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"go/version"
	"maps"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// Check returns the syntax and types of a package, with its own tests. packages.Load would use the toolchain in our PATH.
//
// It reads the imports from the compiler's export data. Any release may change that format, so it falls back to their source.
func (c *Call) Check(ctx context.Context, p *Package) (*packages.Package, error) {
	compiled, err := c.compileImports(ctx, p)
	if err != nil {
		return nil, fmt.Errorf("it does not compile: %w", err)
	}

	fset := token.NewFileSet()
	checked, err := checkPackage(fset, p, compiled, newExportImporter(fset, compiled))
	if err != nil {
		checked, err = checkPackage(fset, p, compiled, newSourceImporter(fset, compiled))
	}

	switch {
	case err == nil:
		return checked, nil
	case c.isNewerThanUs():
		return nil, fmt.Errorf("it may use language features of %s, and raftdiag was built with %s: %w "+
			"(hint: install raftdiag again with %[1]s)", c.release(), runtime.Version(), err)
	}
	return nil, fmt.Errorf("read its types as %s compiles them: %w", c.GoEnv.GOVERSION, err)
}

// isNewerThanUs reports whether the toolchain has a later version of the language than the one that built raftdiag.
func (c *Call) isNewerThanUs() bool {
	return version.Compare(version.Lang(c.release()), version.Lang(runtime.Version())) > 0
}

// A compiledPackage is as go list -export prints it.
type compiledPackage struct {
	ImportPath        string // followed by " [PATH.test]" if it is compiled again for a test
	Name, Dir, Export string
	GoFiles, CgoFiles []string
	ImportMap         map[string]string // from an import in its source to the ImportPath, where they differ
}

// compileImports compiles a package and returns it with all its dependencies, by ImportPath.
func (c *Call) compileImports(ctx context.Context, p *Package) (map[string]*compiledPackage, error) {
	in := *c
	patterns := []string{p.ImportPath}
	if c.namesFiles() && !p.DepOnly {
		patterns = c.Patterns
	} else if p.Module == nil { // outside of GOPATH it has no import path
		in.Dir = p.Dir
		patterns = nil
	}
	if len(p.TestGoFiles) == 0 {
		in.Verb = "build"
	}

	listed, err := in.list(ctx, patterns, "-export", "-deps", "-json=ImportPath,Name,Dir,Export,GoFiles,CgoFiles,ImportMap")
	if err != nil {
		return nil, err
	}

	compiled := map[string]*compiledPackage{}
	for d := json.NewDecoder(strings.NewReader(listed)); d.More(); {
		l := new(compiledPackage)
		if err := d.Decode(l); err != nil {
			return nil, err
		}
		compiled[l.ImportPath] = l
	}
	return compiled, nil
}

// checkPackage accepts no error, because a tracer that misses a statement would accuse correct code.
func checkPackage(fset *token.FileSet, p *Package, compiled map[string]*compiledPackage, load importer) (out *packages.Package, err error) {
	// go/types may fail on what the parser has made of an unknown syntax. The command must then still run.
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the type checker failed: %v", cause)
		}
	}()

	out = &packages.Package{Name: p.Name, PkgPath: p.ImportPath, Dir: p.Dir, Fset: fset, TypesInfo: &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Defs:       map[*ast.Ident]types.Object{},
		Uses:       map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
		Implicits:  map[ast.Node]types.Object{},
		Scopes:     map[ast.Node]*types.Scope{},
	}}
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.TestGoFiles) {
		file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		file.GoVersion = "" // go/types refuses a //go:build line that names a later release
		out.Syntax = append(out.Syntax, file)
	}

	renamed := map[string]string{}
	for _, l := range compiled {
		if l.Dir == p.Dir {
			maps.Copy(renamed, l.ImportMap)
		}
	}

	config := types.Config{Importer: load.renaming(renamed), FakeImportC: true}
	out.Types, err = config.Check(p.ImportPath, fset, out.Syntax, out.TypesInfo)
	return out, err
}

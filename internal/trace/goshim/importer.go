package goshim

import (
	"bufio"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/gcexportdata"
)

// An importer returns the types of a package by its compiledPackage.ImportPath.
type importer func(path string) (*types.Package, error)

// Import implements [types.Importer].
func (load importer) Import(path string) (*types.Package, error) {
	if path == "unsafe" {
		return types.Unsafe, nil
	}
	return load(path)
}

// renaming returns the importer for a package with this ImportMap.
func (load importer) renaming(renamed map[string]string) importer {
	return func(path string) (*types.Package, error) { return load(cmp.Or(renamed[path], path)) }
}

// newExportImporter reads what the compiler wrote, which is fast.
func newExportImporter(fset *token.FileSet, compiled map[string]*compiledPackage) importer {
	read := map[string]*types.Package{}
	return func(path string) (*types.Package, error) {
		if p := read[path]; p != nil && p.Complete() {
			return p, nil
		}
		if compiled[path] == nil {
			return nil, fmt.Errorf("go list did not report %s", path)
		}

		f, err := os.Open(compiled[path].Export)
		if err != nil {
			return nil, err
		}
		defer f.Close()

		//lint:ignore SA1019 Toolchains up to Go 1.27 write archives. The source importer reads the packages of newer ones.
		data, err := gcexportdata.NewReader(bufio.NewReader(f))
		if err != nil {
			return nil, err
		}
		return gcexportdata.Read(data, fset, read, path)
	}
}

// newSourceImporter checks the declarations in the source of each package.
//
// It ignores errors: the toolchain has compiled that source, so they come from cgo or from language features that are newer than
// raftdiag. They leave one declaration invalid, which matters only if the user's code depends on it.
func newSourceImporter(fset *token.FileSet, compiled map[string]*compiledPackage) importer {
	checked := map[string]*types.Package{}

	var load importer
	load = func(path string) (*types.Package, error) {
		if p := checked[path]; p != nil {
			return p, nil
		}
		l := compiled[path]
		if l == nil {
			return nil, fmt.Errorf("go list did not report %s", path)
		}

		var files []*ast.File
		for _, name := range slices.Concat(l.GoFiles, l.CgoFiles) {
			file, err := parser.ParseFile(fset, filepath.Join(l.Dir, name), nil, parser.SkipObjectResolution|parser.AllErrors)
			if file == nil {
				return nil, err
			}
			dropBodies(file, func(path string) *compiledPackage { return compiled[cmp.Or(l.ImportMap[path], path)] })
			files = append(files, file)
		}

		config := types.Config{Importer: load.renaming(l.ImportMap), FakeImportC: true, IgnoreFuncBodies: true, Error: func(error) {}}
		plainPath, _, _ := strings.Cut(path, " ")
		checked[path], _ = config.Check(plainPath, fset, files, nil)
		return checked[path], nil
	}
	return load
}

// dropBodies removes the bodies of a file's functions, and the imports that only they use. That spares most of the standard library.
func dropBodies(file *ast.File, imported func(path string) *compiledPackage) {
	isUsed := map[string]bool{".": true}
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			n.Body = nil
		case *ast.SelectorExpr:
			if qualifier, ok := n.X.(*ast.Ident); ok {
				isUsed[qualifier.Name] = true
			}
		}
	}

	isUnused := func(s ast.Spec) bool {
		spec := s.(*ast.ImportSpec)
		if spec.Name != nil {
			return !isUsed[spec.Name.Name]
		}
		p := imported(strings.Trim(spec.Path.Value, "\"`"))
		return p != nil && !isUsed[p.Name]
	}
	file.Decls = slices.DeleteFunc(file.Decls, func(decl ast.Decl) bool {
		d, ok := decl.(*ast.GenDecl)
		if !ok || d.Tok != token.IMPORT {
			return false
		}
		d.Specs = slices.DeleteFunc(d.Specs, isUnused)
		return len(d.Specs) == 0
	})
}

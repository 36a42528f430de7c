package goshim

import (
	_ "embed"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

//go:embed hook/hook.go
var hookSource string

// hookTests returns the overlay that makes the tests of a call write the journal.
func hookTests(c *Call) *Overlay {
	o := NewOverlay()
	_, body, _ := strings.Cut(hookSource, "package hook")
	for _, p := range c.Packages {
		if !p.IsLocal() {
			continue
		}
		for added, names := range map[string][]string{"raftdiag_hook_test.go": p.TestGoFiles, "raftdiag_xhook_test.go": p.XTestGoFiles} {
			for _, name := range names {
				path := filepath.Join(p.Dir, name)
				file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
				if err != nil {
					continue // go test reports it
				}
				if edits := hookFile(file); len(edits) > 0 {
					text := strings.Replace(body, `"IMPORT PATH"`, strconv.Quote(p.ImportPath), 1)
					o.Edits[path], o.Files[filepath.Join(p.Dir, added)] = edits, []byte("package "+file.Name.Name+text)
				}
			}
		}
	}
	return o
}

func hookFile(file *ast.File) (edits []Edit) {
	replace := func(from, to token.Pos, text string) {
		edits = append(edits, Edit{int(from - file.FileStart), int(to - from), text})
	}
	testType := "*testing.T"
	for _, spec := range file.Imports {
		if spec.Path.Value == `"testing"` && spec.Name != nil {
			testType = "*" + strings.TrimLeft(spec.Name.Name+".T", ".")
		}
	}
	hook := func(f *ast.FuncType, body *ast.BlockStmt) {
		if body == nil || f.Results != nil || f.Params.NumFields() != 1 || types.ExprString(f.Params.List[0].Type) != testType {
			return
		}
		t := "raftdiagT"
		if param := f.Params.List[0]; nameOf(param) == "" {
			replace(param.Pos(), param.Type.Pos(), t+" ")
		} else {
			t = nameOf(param)
		}
		replace(body.Lbrace+1, body.Lbrace+1, "defer raftdiagTests.enter("+t+")(); ")
		for _, s := range body.List {
			if e, ok := s.(*ast.ExprStmt); ok && types.ExprString(e.X) == t+".Parallel()" {
				replace(e.Pos(), e.End(), "raftdiagTests.parallel("+t+")")
			}
		}
	}
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.FuncLit:
			hook(n.Type, n.Body)
		case *ast.FuncDecl:
			if hook(n.Type, n.Body); isSuiteMethod(n) {
				replace(n.Body.Lbrace+1, n.Body.Lbrace+1, "raftdiagTests.enterSuite("+nameOf(n.Recv.List[0])+"); ")
			}
		}
	}
	return edits
}

func isSuiteMethod(f *ast.FuncDecl) bool {
	hasName := strings.HasPrefix(f.Name.Name, "Test") || slices.Contains([]string{"SetupTest", "BeforeTest"}, f.Name.Name)
	hasReceiver := f.Recv.NumFields() == 1 && nameOf(f.Recv.List[0]) != ""
	return hasName && hasReceiver && f.Body != nil
}

// nameOf returns the name of a parameter, or "" if the function cannot refer to it.
func nameOf(param *ast.Field) string {
	if len(param.Names) == 0 || param.Names[0].Name == "_" {
		return ""
	}
	return param.Names[0].Name
}

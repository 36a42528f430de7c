package goshim

import (
	"embed"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject"
)

//go:embed hook/hook.go hook/failure.go
var hookSource embed.FS

var hookRuntime = inject.Runtime{Name: "tests", Source: hookSource, Dir: "hook"}

// hookTests returns the overlay that makes the tests of a call write the journal, and their stacks when they fail.
func hookTests(c *Call) (*Overlay, error) {
	o := NewOverlay()
	for _, p := range c.Packages {
		if !p.IsLocal() {
			continue
		}

		config := inject.Config{Constants: map[string]any{
			"importPath":     p.ImportPath,
			"journalName":    journalName,
			"wrapperName":    WrapperName,
			"parentVariable": parentVariable,
		}}
		for part, names := range map[inject.Part][]string{inject.Tests: p.TestGoFiles, inject.ExternalTests: p.XTestGoFiles} {
			hooked := c.hookFiles(o, p.Dir, names)
			if hooked == "" {
				continue
			}
			if err := hookRuntime.AddTo(o.Files, inject.Package{Dir: p.Dir, Name: hooked, Part: part}, config); err != nil {
				return nil, err
			}
		}
	}
	return o, nil
}

// hookFiles edits files of tests. It returns the name of their package, or "" if none has an edit.
func (c *Call) hookFiles(o *Overlay, dir string, names []string) (pkg string) {
	for _, name := range names {
		path := filepath.Join(dir, name)
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if file == nil || err != nil && !c.isNewerThanUs() { // go test reports it, unless the syntax is only new
			continue
		}

		if edits := hookFile(file); len(edits) > 0 {
			o.Edits[path] = edits
			pkg = file.Name.Name
		}
	}
	return pkg
}

// scope is the variable by which a hooked function refers to its test, since the user's own name may be shadowed.
const scope = "raftdiagtestScope"

// A hooker collects the edits of one file of tests.
type hooker struct {
	file    *ast.File
	testing string // the qualifier of package testing, with its dot
	edits   []Edit
}

func hookFile(file *ast.File) []Edit {
	h := &hooker{file: file, testing: "testing."}
	for _, spec := range file.Imports {
		if spec.Path.Value == `"testing"` && spec.Name != nil {
			h.testing = strings.TrimLeft(spec.Name.Name+".", ".")
		}
	}

	for _, decl := range file.Decls {
		h.hookFunctions(decl, false)
	}
	return h.edits
}

func (h *hooker) replace(from, to token.Pos, text string) {
	h.edits = append(h.edits, Edit{int(from - h.file.FileStart), int(to - from), text})
}

func (h *hooker) insert(at token.Pos, text string) { h.replace(at, at, text) }

// hookFunctions hooks the outermost functions in n. hasScope is set if they are inside a function that declares [scope].
func (h *hooker) hookFunctions(n ast.Node, hasScope bool) {
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			h.hookFunction(&ast.FuncDecl{Type: n.Type, Body: n.Body}, hasScope)
		case *ast.FuncDecl:
			h.hookFunction(n, hasScope)
		default:
			return true
		}
		return false
	})
}

func (h *hooker) hookFunction(f *ast.FuncDecl, hasScope bool) {
	if f.Body == nil {
		return
	}

	declaration := h.declareScope(f)
	if declaration != "" {
		h.insert(f.Body.Lbrace+1, scope+" := "+declaration+"; ")
	}

	// A closure may run at any time, so its deferred calls are not known to be the test's cleanup.
	if declaration != "" {
		h.watchStatements(f.Body, "end")
	} else if hasScope {
		h.watchStatements(f.Body, "check")
	}
	h.hookFunctions(f.Body, hasScope || declaration != "")
}

// declareScope returns the value of [scope] and a statement that uses it, or "" if the function has no test of its own.
func (h *hooker) declareScope(f *ast.FuncDecl) string {
	params := f.Type.Params
	testType := "*" + h.testing + "T"
	if f.Type.Results == nil && params.NumFields() == 1 && types.ExprString(params.List[0].Type) == testType {
		return "raftdiagTests.enter(" + h.hookParameter(params.List[0], f.Body) + "); defer " + scope + ".leave()"
	}

	if f.Recv.NumFields() == 1 && nameOf(f.Recv.List[0]) != "" {
		isTest := strings.HasPrefix(f.Name.Name, "Test")
		if isTest || f.Name.Name == "SetupTest" || f.Name.Name == "BeforeTest" {
			return "raftdiagTests.enterSuite(" + nameOf(f.Recv.List[0]) + ", " + strconv.FormatBool(isTest) + "); defer " + scope + ".end()"
		}
	}

	// A helper may run the whole test, and defer its cleanup.
	for _, param := range params.List {
		if nameOf(param) != "" && slices.Contains([]string{testType, h.testing + "TB"}, types.ExprString(param.Type)) {
			return "raftdiagTests.watch(" + nameOf(param) + "); _ = " + scope
		}
	}
	return ""
}

// hookParameter returns the name of a test's parameter, after giving it one if necessary, and hooks its call of Parallel.
func (h *hooker) hookParameter(param *ast.Field, body *ast.BlockStmt) string {
	t := nameOf(param)
	if t == "" {
		t = "raftdiagT"
		h.replace(param.Pos(), param.Type.Pos(), t+" ")
	}

	for _, s := range body.List {
		if e, ok := s.(*ast.ExprStmt); ok && types.ExprString(e.X) == t+".Parallel()" {
			h.replace(e.Pos(), e.End(), "raftdiagTests.parallel("+t+")")
		}
	}
	return t
}

// watchStatements makes a function look for a failure after each call, since any helper may report one, and before each deferred call:
//
//	assert.Equal(t, a, b)  =>  assert.Equal(t, a, b); raftdiagtestScope.check()
//	defer cluster.Stop()   =>  defer cluster.Stop(); defer raftdiagtestScope.end()
func (h *hooker) watchStatements(body *ast.BlockStmt, onDefer string) {
	ast.Inspect(body, func(n ast.Node) bool {
		var list []ast.Stmt
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		}

		for _, s := range list {
			if _, ok := s.(*ast.DeferStmt); ok {
				h.insert(s.End(), "; defer "+scope+"."+onDefer+"()")
			} else if isReturningCall(s) {
				h.insert(s.End(), "; "+scope+".check()")
			}
		}
		return true
	})
}

// isReturningCall excludes panic, which may have to be the last statement of a function.
func isReturningCall(s ast.Stmt) bool {
	e, ok := s.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := ast.Unparen(e.X).(*ast.CallExpr)
	return ok && types.ExprString(ast.Unparen(call.Fun)) != "panic"
}

// nameOf returns the name of a parameter, or "" if the function cannot refer to it.
func nameOf(param *ast.Field) string {
	if len(param.Names) == 0 || param.Names[0].Name == "_" {
		return ""
	}
	return param.Names[0].Name
}

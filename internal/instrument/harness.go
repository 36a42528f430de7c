package instrument

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// harnessMethods are the methods by which the course's harnesses inject faults, with their probes. Their first parameter is a node.
var harnessMethods = map[string]string{
	"connect":        "raftdiagConnected",
	"disconnect":     "raftdiagDisconnected",
	"crash1":         "raftdiagCrashed",
	"ShutdownServer": "raftdiagCrashed",
}

// A harness adds probes to tests and to the course's tester. It needs only their syntax.
type harness struct {
	*editor
	importPath                 string // of the file that is being rewritten
	hasFaults, startsProcesses bool
}

func (h *harness) rewrite(file *ast.File, isTest bool) {
	usesLabRPC := slices.ContainsFunc(file.Imports, func(s *ast.ImportSpec) bool { return strings.HasSuffix(s.Path.Value, `labrpc"`) })
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Body != nil && n.Recv != nil && usesLabRPC {
				h.traceFault(n)
			} else if n.Body != nil && isTest && strings.HasPrefix(n.Name.Name, "Test") {
				h.traceTest(n.Type, n.Body)
			}
		case *ast.CallExpr:
			if isTest && calls("Run")(n) && len(n.Args) == 2 {
				if subtest, ok := n.Args[1].(*ast.FuncLit); ok {
					h.traceTest(subtest.Type, subtest.Body)
				}
			} else if usesLabRPC && types.ExprString(n.Fun) == "exec.Command" && len(n.Args) > 0 {
				h.startsProcesses = true
				h.insert(n.Args[0].Pos(), "raftdiagProgram(")
				h.insert(n.Args[0].End(), ")")
			}
		}
	}
}

// paramsOf returns the names of the parameters that have a type.
func paramsOf(f *ast.FuncType, typ string) (names []string) {
	for _, p := range f.Params.List {
		for _, id := range p.Names {
			if types.ExprString(p.Type) == typ && id.Name != "_" {
				names = append(names, id.Name)
			}
		}
	}
	return names
}

func (h *harness) traceTest(f *ast.FuncType, body *ast.BlockStmt) {
	t := paramsOf(f, "*testing.T")
	if len(t) != 1 {
		return
	}
	for _, s := range body.List {
		if e, ok := s.(*ast.ExprStmt); ok && calls("Parallel")(e.X) { // the test only runs once this returns
			h.after(s, "raftdiagBeginTest(%q, %s)", h.importPath, t[0])
			return
		}
	}
	h.first(body, "raftdiagBeginTest(%q, %s)", h.importPath, t[0])
}

func (h *harness) traceFault(f *ast.FuncDecl) {
	ids, sides := paramsOf(f.Type, "int"), paramsOf(f.Type, "[]int")
	switch name := f.Name.Name; {
	case !matches(`^\*(config|servergrp)$`, types.ExprString(f.Recv.List[0].Type)):
	case harnessMethods[name] != "" && len(ids) == 1:
		h.hasFaults = true
		h.first(f.Body, "raftdiagInject(%s, %s)", harnessMethods[name], ids[0])
	case strings.EqualFold(name, "partition") && len(sides) == 2:
		h.first(f.Body, "defer raftdiagIsolate(%s, %s)", sides[0], sides[1])
	case strings.EqualFold(name, "cleanup"):
		h.first(f.Body, "raftdiagInject(raftdiagDismantled, 0)")
	}
}

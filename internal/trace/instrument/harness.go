package instrument

import (
	"go/ast"
	"go/types"
	"slices"
	"strconv"
	"strings"
)

// harnessMethods are the methods by which the course's harnesses inject faults, with their probes. Their last int parameter is a node.
var harnessMethods = map[string]string{
	"connect":        "raftdiagConnected",
	"disconnect":     "raftdiagDisconnected",
	"crash1":         "raftdiagCrashed",
	"ShutdownServer": "raftdiagCrashed",
}

// A harness adds probes to the course's tester. It needs only their syntax.
type harness struct {
	*editor
	hasFaults, startsProcesses bool
}

func (h *harness) rewrite(file *ast.File) {
	usesLabRPC := slices.ContainsFunc(file.Imports, func(s *ast.ImportSpec) bool { return strings.HasSuffix(s.Path.Value, `labrpc"`) })
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Body != nil && n.Recv != nil && usesLabRPC {
				h.traceFault(file, n)
			}
		case *ast.CallExpr:
			if usesLabRPC && types.ExprString(n.Fun) == "exec.Command" && len(n.Args) > 0 {
				// exec.Command(path)  =>  exec.Command(raftdiagProgram(path))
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

// traceFault records the faults that the test makes, so that they are not blamed on the program:
//
//	disconnect(i int) {  =>  disconnect(i int) { raftdiagInject(raftdiagDisconnected, i, cfg, group);
func (h *harness) traceFault(file *ast.File, f *ast.FuncDecl) {
	receiver := f.Recv.List[0]
	if !matches(`^\*(config|servergrp)$`, types.ExprString(receiver.Type)) {
		return
	}

	ids := paramsOf(f.Type, "int")
	sides := paramsOf(f.Type, "[]int")
	group, isOfNode := groupOf(file, f, ids)

	switch name := f.Name.Name; {
	case harnessMethods[name] != "" && isOfNode:
		h.hasFaults = true
		h.first(f.Body, "raftdiagInject(%s, %s, %s)", harnessMethods[name], ids[len(ids)-1], group)
	case matches(`^start(1|\w*server)$`, name) && isOfNode:
		h.first(f.Body, "raftdiagInject(raftdiagStarting, %s, %s)", ids[len(ids)-1], group)
	case strings.EqualFold(name, "partition") && len(sides) == 2:
		h.first(f.Body, "defer raftdiagIsolate(%s, %s, %s)", sides[0], sides[1], group)
	case strings.EqualFold(name, "cleanup"):
		h.first(f.Body, "raftdiagInject(raftdiagDismantled, 0, %s)", group)
	}
}

// groupOf returns the arguments of a probe that identify the group of a harness's method, and whether the last of ids is a node.
// The course has one ServerGrp for each group. Its older shardkv has one config, whose methods take the index of a group.
func groupOf(file *ast.File, f *ast.FuncDecl, ids []string) (args string, isOfNode bool) {
	receiver := f.Recv.List[0]
	if len(receiver.Names) == 0 || receiver.Names[0].Name == "_" {
		return "(*int)(nil), " + strconv.Itoa(onlyGroup), len(ids) == 1
	}

	x := receiver.Names[0].Name
	typ := strings.TrimPrefix(types.ExprString(receiver.Type), "*")

	number := strconv.Itoa(onlyGroup)
	switch {
	case len(ids) == 2 && hasField(file, typ, "groups") && hasField(file, "group", "gid"):
		return x + ", int(" + x + ".groups[" + ids[0] + "].gid)", true
	case hasField(file, typ, "gid"):
		number = "int(" + x + ".gid)"
	case matches(`ctrler|master`, f.Name.Name):
		number = strconv.Itoa(controllerGroup)
	}
	return x + ", " + number, len(ids) == 1
}

func hasField(file *ast.File, typ, name string) bool {
	for n := range ast.Preorder(file) {
		if spec, ok := n.(*ast.TypeSpec); ok && spec.Name.Name == typ {
			s, isStruct := spec.Type.(*ast.StructType)
			isNamed := func(f *ast.Field) bool { return len(f.Names) > 0 && f.Names[0].Name == name }
			return isStruct && slices.ContainsFunc(s.Fields.List, isNamed)
		}
	}
	return false
}

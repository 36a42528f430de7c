package follow

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// A shape is what a type holds. The zero value is nothing that is followed.
type shape struct{ isMessage, isEntry, isBatch bool }

func (s shape) isFollowed() bool { return s.isMessage || s.isEntry }

// A carrier is a variable, a field of one, or the current element of a slice, which holds messages or entries.
type carrier struct {
	shape
	root    types.Object // the variable; nil for an element
	field   string       // of root; may be empty
	value   string       // its expression
	slice   string       // with index, the element that a loop is at; may be empty
	index   types.Object
	start   token.Pos // of its scope
	probe   string    // the name of its RaftdiagProbe
	isValue bool      // value is a struct, and no pointer or slice
	isLocal bool      // the function has allocated what the variable points to
	batch   *carrier  // the slice that a loop takes it from; may be nil
	isTaken bool      // its value comes from a channel

	derived map[types.Object]form // the variables that have its contents
	aliases []types.Object        // the variables that point to the same message or entry
	lastUse token.Pos             // of the last statement that hands it on; 0 if none does
}

// isPassedOn is false in a scope that only inspects c.
func (c *carrier) isPassedOn() bool { return c.lastUse != token.NoPos }

func pointee(t types.Type) types.Type {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		return p.Elem()
	}
	return t
}

// isNamed reports whether t is a type of the library or of its package raftpb.
func (prog *program) isNamed(t types.Type, name string) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == name && named.Obj().Pkg() != nil && prog.isOfLibrary(named.Obj().Pkg().Path())
}

// shapeOf knows the types that a RaftdiagProbe takes the address of. t may be nil.
func (prog *program) shapeOf(t types.Type) (s shape) {
	if slice, ok := types.Unalias(t).(*types.Slice); ok {
		s.isBatch = true
		t = slice.Elem()
	}
	s.isMessage = prog.isNamed(pointee(t), "Message")
	s.isEntry = prog.isNamed(pointee(t), "Entry")
	if !s.isFollowed() {
		return shape{}
	}
	return s
}

// mostFields tells an envelope from the state of a node or a peer, which other goroutines may be writing.
const mostFields = 10

// carrierFields returns the first field of a struct that holds messages, and the first that holds entries.
func (f *file) carrierFields(t types.Type) (fields []*types.Var) {
	if t == nil || f.shapeOf(t).isFollowed() {
		return nil
	}
	all, ok := pointee(t).Underlying().(*types.Struct)
	if !ok || all.NumFields() > mostFields {
		return nil
	}

	isReady := f.isNamed(pointee(t), "Ready")
	for field := range all.Fields() {
		if f.isState(field.Type()) {
			return nil
		}

		s := f.shapeOf(field.Type())
		isRepeated := slices.ContainsFunc(fields, func(v *types.Var) bool { return f.shapeOf(v.Type()).isEntry == s.isEntry })
		isVisible := field.Exported() || field.Pkg() == f.Types && field.Name() != "_"
		if s.isFollowed() && isVisible && !isRepeated && !(isReady && field.Name() == "Entries") {
			fields = append(fields, field)
		}
	}
	return fields
}

// isState reports whether a field of this type belongs to something that outlives a message.
func (f *file) isState(t types.Type) bool {
	named, ok := types.Unalias(pointee(t)).(*types.Named)
	if !ok || named.Obj().Pkg() == nil {
		return false
	}
	return named.Obj().Pkg().Path() == "sync" && strings.HasSuffix(named.Obj().Name(), "Mutex") ||
		f.isNamed(named, "Node") || f.isNamed(named, "RawNode")
}

// holdsBatch reports whether a variable of this type has a carrier of its own for a slice.
func (f *file) holdsBatch(t types.Type) bool {
	return f.shapeOf(t).isBatch || slices.ContainsFunc(f.carrierFields(t), func(v *types.Var) bool { return f.shapeOf(v.Type()).isBatch })
}

// isCarrierType reports whether a parameter of this type is followed in its function.
func (f *file) isCarrierType(t types.Type) bool {
	return f.shapeOf(t).isFollowed() || len(f.carrierFields(t)) > 0
}

// carriersOf returns the carriers of a new variable. value is its initial one, and may be nil.
func (f *file) carriersOf(v types.Object, value ast.Expr) (all []*carrier) {
	if _, ok := v.(*types.Var); !ok || v.Name() == "_" {
		return nil
	}

	isLocal := f.isAllocation(value)
	if s := f.shapeOf(v.Type()); s.isFollowed() {
		return []*carrier{{shape: s, root: v, value: v.Name(), isValue: isValue(v.Type()), isLocal: isLocal}}
	}

	for _, field := range f.carrierFields(v.Type()) {
		s := f.shapeOf(field.Type())

		// A slice behind a pointer is often a queue, which a lock elsewhere guards.
		isShared := s.isBatch && isPointer(v.Type()) && !isLocal && !f.isNamed(pointee(v.Type()), "Ready") && !f.isGenerated(field)
		if !isShared {
			all = append(all, &carrier{shape: s, root: v, field: field.Name(), value: v.Name() + "." + field.Name(),
				isValue: isValue(field.Type()), isLocal: isLocal})
		}
	}
	return all
}

func isValue(t types.Type) bool {
	_, ok := t.Underlying().(*types.Struct)
	return ok
}

func isPointer(t types.Type) bool {
	_, ok := types.Unalias(t).(*types.Pointer)
	return ok
}

func (f *file) isAllocation(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.UnaryExpr:
		_, isLiteral := e.X.(*ast.CompositeLit)
		return e.Op == token.AND && isLiteral
	case *ast.CallExpr:
		return f.callee(e) == types.Universe.Lookup("new")
	}
	return false
}

// isGenerated reports whether protoc has declared an object.
func (f *file) isGenerated(o types.Object) bool {
	name := f.Fset.PositionFor(o.Pos(), false).Filename
	return strings.HasSuffix(name, ".pb.go") || strings.HasSuffix(name, ".connect.go") || strings.HasSuffix(name, ".twirp.go")
}

// elementOf returns the carrier for the element at a loop's index, or nil. header must have the slice, so that the probe
// evaluates nothing that the loop has not.
func (f *file) elementOf(index types.Object, body *ast.BlockStmt, header ...ast.Node) *carrier {
	if index == nil || !types.Identical(index.Type(), types.Typ[types.Int]) {
		return nil
	}

	for n := range ast.Preorder(body) {
		e, ok := n.(*ast.IndexExpr)
		if !ok || f.objectOf(e.Index) != index || !isPath(e.X) {
			continue
		}

		s := f.shapeOf(f.Info.TypeOf(e.X))
		slice := types.ExprString(e.X)
		root := f.objectOf(rootOf(e.X))
		isDeclaredBefore := root != nil && (root.Pos() < body.Pos() || root.Pos() > body.End())
		if s.isBatch && isDeclaredBefore && slices.ContainsFunc(header, func(n ast.Node) bool { return contains(n, slice) }) {
			s.isBatch = false
			return &carrier{shape: s, slice: slice, index: index}
		}
	}
	return nil
}

// objectOf returns what an identifier stands for, and nil for any other expression.
func (f *file) objectOf(e ast.Expr) types.Object {
	if id, ok := ast.Unparen(e).(*ast.Ident); ok {
		return f.Info.ObjectOf(id)
	}
	return nil
}

// isPath reports whether e is a variable, or a field of one at any depth.
func isPath(e ast.Expr) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return isPath(s.X)
	}
	_, ok := e.(*ast.Ident)
	return ok
}

// rootOf returns the variable that e is a part of, or else its innermost operand.
func rootOf(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return rootOf(e.X)
	case *ast.IndexExpr:
		return rootOf(e.X)
	case *ast.SliceExpr:
		return rootOf(e.X)
	case *ast.StarExpr:
		return rootOf(e.X)
	case *ast.UnaryExpr:
		return rootOf(e.X)
	case *ast.ParenExpr:
		return rootOf(e.X)
	}
	return e
}

// contains reports whether a node, which may be nil, has a path with this text.
func contains(n ast.Node, path string) bool {
	if n == nil {
		return false
	}
	for part := range ast.Preorder(n) {
		if e, ok := part.(ast.Expr); ok && isPath(e) && types.ExprString(e) == path {
			return true
		}
	}
	return false
}

// is reports whether e is the carrier itself.
func (f *file) is(c *carrier, e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return c.root != nil && c.field == "" && f.objectOf(e) == c.root
	case *ast.SelectorExpr:
		return c.field == e.Sel.Name && f.objectOf(e.X) == c.root
	case *ast.IndexExpr:
		return c.index != nil && f.objectOf(e.Index) == c.index && types.ExprString(e.X) == c.slice
	}
	return false
}

func (c *carrier) at(site string) string { return fmt.Sprintf("%s.At(%q)", c.probe, site) }

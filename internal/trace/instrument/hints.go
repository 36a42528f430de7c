package instrument

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/inspector"
)

// A broadcast gives all peers equal requests, so the probe of an untagged send records hints: each value at the call that may
// name the peer. findDestinations works out which one does.

const peerName = `peer|addr|id$|server|node|follower|target|member|voter|replica|client|conn|url|host|endpoint|dest|` +
	`^(p|i|f|c|to|dst|idx|name)$`

// hintsInScope returns expressions for the hints among the variables at a call, the innermost first.
func (w *rewriter) hintsInScope(call inspector.Cursor) (hints []string) {
	f := w.functionAt(call)
	pos := call.Node().Pos()
	innermost := w.Types.Scope().Innermost(pos)

	for scope := innermost; scope != nil && scope.Pos() >= f.Pos(); scope = scope.Parent() {
		for _, name := range scope.Names() {
			v, ok := scope.Lookup(name).(*types.Var)
			_, visible := innermost.LookupParent(name, pos)
			if !ok || visible != v || name == w.ownerIn(f) && !w.isAdapter(f) {
				continue
			}

			isPeer := matches(peerName, name) || is[*types.Struct](v.Type()) && matches(peerName, typeName(v.Type()))
			if isPeer && w.isSafeToRead(v, call) {
				hints = append(hints, w.hintsOf(name, v.Type())...)
			}
		}
	}
	return hints
}

// isSafeToRead reports whether reading v at a call adds no data race. Before Go 1.22, a loop writes its variable while the
// goroutines that it has started run, so a closure may read only what it reads already.
func (w *rewriter) isSafeToRead(v *types.Var, call inspector.Cursor) bool {
	own := enclosingFunction(call)
	isLocal := own.Node().Pos() <= v.Pos() && v.Pos() < own.Node().End()

	isRead := false
	for c := range w.functionAt(call).cursor.Preorder((*ast.Ident)(nil)) {
		if w.TypesInfo.Uses[c.Node().(*ast.Ident)] != v {
			continue
		}

		isHere := enclosingFunction(c) == own
		if isWritten(c) && !(isLocal && isHere) {
			return false
		}
		isRead = isRead || isHere
	}
	return isLocal || isRead
}

func enclosingFunction(c inspector.Cursor) inspector.Cursor {
	for f := range c.Enclosing((*ast.FuncLit)(nil), (*ast.FuncDecl)(nil)) {
		return f
	}
	return c
}

// isWritten reports whether the variable that c names is assigned there, or has its address taken.
func isWritten(c inspector.Cursor) bool {
	switch parent := c.Parent().Node().(type) {
	case *ast.AssignStmt:
		return slices.Contains(parent.Lhs, c.Node().(ast.Expr))
	case *ast.UnaryExpr:
		return parent.Op == token.AND
	case *ast.IncDecStmt:
		_, isLoopStep := c.Parent().Parent().Node().(*ast.ForStmt)
		return !isLoopStep
	}
	return false
}

// hintsOf returns expressions for the hints in a variable: itself if it is an ID, an address or a connection, and the fields
// of a struct that describes a peer.
func (w *rewriter) hintsOf(name string, t types.Type) (hints []string) {
	if typeName(t) == "Context" || isAtomic(t) || deref(t) == w.raft && !isPointer(t) {
		return nil
	}

	if isNamedStruct(t) && w.canName(t) {
		set := w.fieldsOf(deref(t))
		isPlainID := func(t types.Type) bool { return isID(t) && !isPointer(t) && !isAtomic(t) }
		for _, pattern := range []string{`^(peer|node|server|member)?(id|name)$|^me$`, `^\w*(addr|address|url|endpoint)$`} {
			if f := set.take("", isPlainID, pattern); f != nil {
				hints = append(hints, w.readField(name, t, f))
			}
		}
	}

	if isID(t) || isPointer(t) || types.IsInterface(t) {
		hints = append(hints, "raftdiagIdentify("+name+")")
	}
	return hints
}

// canName reports whether the generated file can write the named type t.
func (w *rewriter) canName(t types.Type) bool {
	name := deref(t).(*types.Named).Obj()
	return name.Parent() == name.Pkg().Scope() && (name.Exported() || name.Pkg() == w.Types)
}

// readField returns an expression for the hint in a field. Behind a pointer, a generated function reads it, which the race
// detector does not see and which tolerates nil.
func (w *rewriter) readField(name string, t types.Type, f field) string {
	if !isPointer(t) {
		return fmt.Sprintf("raftdiagIdentify(%s.%s)", name, f)
	}

	reader := fmt.Sprintf("(x %s) int64 { if x == nil { return -1 }; return raftdiagIdentify(x.%s) }", w.typeText(t), f)
	w.hintReaders = append(w.hintReaders, reader)
	return fmt.Sprintf("raftdiagHint%d(%s)", len(w.hintReaders)-1, name)
}

func (w *rewriter) generateHintReaders() {
	for i, text := range w.hintReaders {
		w.printf("//go:norace\nfunc raftdiagHint%d%s", i, text)
	}
}

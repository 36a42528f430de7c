package follow

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

var (
	readingMethod = regexp.MustCompile(`^(Get|Marshal|Size$|String$)`) // of a message or an entry

	// Unlike a function that is called read or receive, these surely write their argument.
	sureDecoderName = regexp.MustCompile(`(?i)unmarshal|deserialize|decode|^recvmsg$|^readjson$`)
)

// isBehindPointer reports whether c is a field of a struct that the variable points to.
func (c *carrier) isBehindPointer() bool { return c.field != "" && isPointer(c.root.Type()) }

// isCopy reports whether the program has read the message or the entry, to put it into the variable.
func (c *carrier) isCopy() bool { return c.isValue && !c.isBehindPointer() }

// guarded makes a statement that has the value of c safe to run.
func (c *carrier) guarded(format string, args ...any) string {
	statement := fmt.Sprintf(format, args...)
	if c.isBehindPointer() {
		return fmt.Sprintf("if %s != nil { %s }", c.root.Name(), statement)
	}
	return statement
}

// bind returns the statement for a variable that has been set. isEvaluated says whether the program reads or writes c itself there,
// and not only the pointer to its struct.
func (c *carrier) bind(site string, isEvaluated bool) string {
	switch {
	case c.root == nil:
		return fmt.Sprintf("%s.ReferAt(%q, &%s, %s)", c.probe, site, c.slice, c.index.Name())
	case c.isCopy():
		return fmt.Sprintf("%s.Bind(%q, &%s)", c.probe, site, c.value)
	case c.isValue:
		return c.guarded("%s.ReferTo(%q, &%s)", c.probe, site, c.value)
	case c.isBehindPointer() && !isEvaluated:
		return fmt.Sprintf("%s.ReferUnread(%q, %t, %t)", c.probe, site, c.isEntry, c.isBatch)
	}
	return c.guarded("%s.Refer(%q, &%s)", c.probe, site, c.value)
}

// reader returns the function that reads and returns a pointer to one message or entry.
func (c *carrier) reader() string {
	if c.isEntry {
		return c.probe + ".Entry"
	}
	return c.probe + ".Message"
}

// read returns the statement that reads all that the variable of c refers to.
func (c *carrier) read() string {
	if c.isValue {
		return c.guarded("%s(&%s)", c.reader(), c.value)
	}
	return c.guarded("%s.Read(&%s)", c.probe, c.value)
}

// bindDecoded adds the probes for a variable that a decoder has filled.
func (f *file) bindDecoded(c *carrier, site string, at token.Pos) {
	if c.isMessage {
		f.add(at, c.guarded("%s.RaftdiagDecoded(&%s)", importName, c.value))
	}
	f.add(at, c.bind(site, true))
	if !c.isCopy() {
		f.add(at, c.read())
	}
}

// evaluates reports whether the header of s surely has c itself.
func (f *file) evaluates(c *carrier, s ast.Stmt) (found bool) {
	inspectCertain(s, func(n ast.Node) {
		e, ok := n.(ast.Expr)
		found = found || ok && f.is(c, e)
	})
	return found
}

// pointsTo reports whether e is a pointer to the one message or entry of c.
func (f *file) pointsTo(c *carrier, e ast.Expr) bool {
	if t := f.Info.TypeOf(e); c.isBatch || !isPointer(t) || f.shapeOf(t) != c.shape {
		return false
	}

	switch e := ast.Unparen(e).(type) {
	case *ast.UnaryExpr:
		return e.Op == token.AND && f.is(c, e.X)
	case *ast.CallExpr:
		getter, ok := e.Fun.(*ast.SelectorExpr)
		return ok && c.field != "" && getter.Sel.Name == "Get"+c.field && f.objectOf(getter.X) == c.root
	}
	return f.is(c, e) || slices.Contains(c.aliases, f.objectOf(e))
}

// consumes reports whether a call gives c to Step, or to a dependency that encodes or sends it.
func (f *file) consumes(c *carrier, call *ast.CallExpr) bool {
	t := f.targetOf(call)
	if t.isOwn || purePath.MatchString(t.path) || keeperPath.MatchString(t.path) || decoderName.MatchString(t.name) {
		return false
	}
	return slices.Contains([]kind{calltrace.SiteStep, calltrace.SiteEncode, calltrace.SiteSend, calltrace.SiteUse}, f.kindOfCall(c, call))
}

// probeConsumers adds a read in front of s for each slice or envelope that it gives away whole.
func (f *file) probeConsumers(sc scope, s ast.Stmt, at token.Pos) {
	switch s.(type) {
	case *ast.GoStmt, *ast.DeferStmt: // the call does not run yet
		return
	}

	for _, c := range sc.active() {
		if c.root == nil || c.isCopy() || !f.isVisible(c, at) {
			continue
		}

		// wrapReads covers a single message.
		isWhole := func(e ast.Expr) bool {
			if c.isBatch {
				return f.hasWhole(c, e)
			}
			return f.formOf(c, e) == copied && f.shapeOf(f.Info.TypeOf(e)) != c.shape
		}
		inspectCertain(s, func(n ast.Node) {
			if call, ok := n.(*ast.CallExpr); ok && f.consumes(c, call) && slices.ContainsFunc(operands(call), isWhole) {
				f.add(at, c.read())
			}
		})
	}
}

// probeChanges marks the messages that s overwrites in place.
func (f *file) probeChanges(sc scope, s ast.Stmt, at token.Pos) {
	assignment, ok := s.(*ast.AssignStmt)
	if !ok {
		return
	}

	for _, c := range sc.active() {
		isInPlace := func(e ast.Expr) bool {
			switch e := e.(type) {
			case *ast.SelectorExpr:
				_, isElement := e.X.(*ast.IndexExpr)
				return f.pointsTo(c, e.X) || f.is(c, e.X) && (isElement || !c.isCopy())
			case *ast.StarExpr:
				return f.pointsTo(c, e.X)
			case *ast.IndexExpr:
				return f.is(c, e)
			}
			return false
		}
		if c.isMessage && slices.ContainsFunc(assignment.Lhs, isInPlace) {
			f.add(at, c.probe+".Change()")
		}
	}
}

// wrapReads puts a probe around each expression of a node that dereferences a message or an entry, so that both read at the same
// moment and under the same conditions. It stays out of function literals.
//
//	ok && m.To == 3    =>  ok && p.Message(m).To == 3
//	send(all[i])       =>  send((*p.Message(&all[i])))
func (f *file) wrapReads(sc scope, node ast.Node) {
	if node == nil {
		return
	}
	isUnread := f.findUnreadOperands(node)
	_, isStatement := node.(ast.Stmt)

	wrap := func(e ast.Expr, before, after string) {
		// The start of a statement belongs to other edits.
		if !isStatement || e.Pos() != node.Pos() {
			f.insert(e.Pos(), " "+before)
			f.insert(e.End(), after)
		}
	}

	ast.Inspect(node, func(n ast.Node) bool {
		_, isLiteral := n.(*ast.FuncLit)
		e, ok := n.(ast.Expr)
		if !ok || isLiteral || isUnread[e] {
			return !isLiteral
		}

		for _, c := range sc.carriers {
			if c.isBatch || c.isCopy() {
				continue
			}
			if e == ast.Unparen(e) && f.is(c, e) && isValue(f.Info.TypeOf(e)) {
				wrap(e, "(*"+c.reader()+"(&", "))")
				return false
			}
			for _, pointer := range f.dereferenced(c, e) {
				if f.pointsTo(c, pointer) {
					wrap(pointer, c.reader()+"(", ")")
				}
			}
		}
		return true
	})
}

// dereferenced returns the operands that e reads through, if they point to c.
func (f *file) dereferenced(c *carrier, e ast.Expr) []ast.Expr {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return []ast.Expr{e.X}
	case *ast.StarExpr:
		return []ast.Expr{e.X}
	case *ast.CallExpr:
		if f.consumes(c, e) {
			return e.Args
		}
	}
	return nil
}

// findUnreadOperands returns the expressions of a node that only name a place or a later call.
func (f *file) findUnreadOperands(node ast.Node) map[ast.Expr]bool {
	found := map[ast.Expr]bool{}
	var mark func(ast.Expr)
	mark = func(e ast.Expr) {
		found[e] = true
		switch e := e.(type) {
		case *ast.SelectorExpr:
			mark(e.X)
		case *ast.ParenExpr:
			mark(e.X)
		case *ast.CallExpr:
			mark(e.Fun)
		}
	}

	isCalled := map[ast.Expr]bool{}
	for n := range ast.Preorder(node) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, e := range n.Lhs {
				mark(e)
			}
		case *ast.GoStmt:
			mark(n.Call)
		case *ast.DeferStmt:
			mark(n.Call)
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				mark(n.X)
			}
		case *ast.CallExpr:
			isCalled[n.Fun] = true
		case *ast.SelectorExpr:
			_, isMethod := f.objectOf(n.Sel).(*types.Func)
			reads := isCalled[n] && readingMethod.MatchString(n.Sel.Name)
			if isMethod && !reads && f.shapeOf(f.Info.TypeOf(n.X)).isFollowed() {
				mark(n)
			}
		}
	}
	return found
}

// batchOf returns the carrier of the slice that a loop goes over, or nil.
func (f *file) batchOf(sc scope, element *carrier, loop ast.Stmt) *carrier {
	var over ast.Expr
	if s, ok := loop.(*ast.RangeStmt); ok {
		over = s.X
	}
	if part, ok := over.(*ast.SliceExpr); ok {
		over = part.X
	}

	for _, c := range slices.Backward(sc.carriers) {
		if c.isBatch && !element.isBatch && (c.value == element.slice || over != nil && element.root != nil && f.is(c, over)) {
			return c
		}
	}
	return nil
}

package instrument

import (
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// An edge is where requests enter and leave the node of an untagged program. The probes sit there and never in the transport,
// so conversions to protobuf or JSON do not matter.
type edge struct {
	served map[*function]shape
	sends  map[*ast.CallExpr]*send
}

// A send is a call that takes a request out of the node and brings back its reply.
type send struct {
	shape
	in *function
}

// errNoTypedHandler means that the package has nothing that looks like a handler, in any form.
var errNoTypedHandler = errors.New("no method of the node takes a request and returns or fills in its reply")

// requiredKinds are the RPCs of which both ends must be traced. Half a protocol would make a misleading trace.
var requiredKinds = []struct {
	kind int
	name string
}{{probe.TypeVote, "RequestVote"}, {probe.TypeAppend, "AppendEntries"}}

// findEdge finds the handlers and the sends by the types that they take and return.
func (p *program) findEdge() error {
	p.findNode()
	if !slices.ContainsFunc(p.functions, p.hasShape) {
		return errNoTypedHandler
	}
	if err := p.checkNode(); err != nil {
		return err
	}

	p.findServed()
	if len(p.handlers) == 0 {
		return errNoTypedHandler
	}

	p.findSends()
	if err := p.checkMessageFields(); err != nil {
		return err
	}

	for _, rpc := range requiredKinds {
		if !p.serves(rpc.kind) {
			return fmt.Errorf("no method of %s takes the request of %s and returns or fills in its reply", typeName(p.raft), rpc.name)
		}
		if !p.calls(rpc.kind) {
			return fmt.Errorf("no call in a method of %s passes the request of %s and gets its reply", typeName(p.raft), rpc.name)
		}
	}
	return nil
}

func (p *program) hasShape(f *function) bool {
	_, ok := p.shapeOfFunction(f)
	return ok
}

func (p *program) serves(kind int) bool {
	return slices.ContainsFunc(p.functions, func(f *function) bool { return p.handlers[f] != nil && p.handlers[f].kind == kind })
}

func (p *program) calls(kind int) bool {
	for _, s := range p.sends {
		if p.requests[s.requestType].kind == kind {
			return true
		}
	}
	return false
}

// ownerIn returns an expression by which a probe in f finds its node, or "". It may be the part of the node that has the term.
func (p *program) ownerIn(f *function) string {
	if node := p.nodeIn(f); node != "" || !p.isUntagged {
		return node
	}
	if p.isStateMethod(f) {
		return f.signature.Recv().Name()
	}
	return ""
}

// isStateMethod reports whether f is a method of a struct inside the node that has the term.
func (p *program) isStateMethod(f *function) bool {
	receiver := f.signature.Recv()
	if !isNamed(receiver) || !isPointer(receiver.Type()) {
		return false
	}

	term := p.state[probe.SlotTerm]
	return slices.ContainsFunc(term[:len(term)-1], func(v *types.Var) bool { return deref(v.Type()) == deref(receiver.Type()) })
}

// isAdapter reports whether f belongs to a type that merely points to the node, as a server or a transport does.
func (p *program) isAdapter(f *function) bool {
	return strings.Contains(p.ownerIn(f), ".") && !p.isStateMethod(f)
}

// findServed finds the handlers. One may call another; the probes then record only the outer.
func (p *program) findServed() {
	p.served = map[*function]shape{}
	kinds := map[int]bool{} // that an earlier round has found

	// An adapter's method converts messages or injects faults, so it counts only if the node has no handler of that kind.
	for _, wantsAdapters := range []bool{false, true} {
		var found []int
		for _, f := range p.functions {
			s, ok := p.shapeOfFunction(f)
			if !ok || p.ownerIn(f) == "" || p.isAdapter(f) != wantsAdapters || !p.answers(f, s) {
				continue
			}
			if kind := kindByName(s.requestType); wantsAdapters && kinds[kind] {
				continue
			}
			if q := p.register(f.Name.Name, s); q != nil && !kinds[q.kind] {
				p.served[f] = s
				p.handlers[f] = q
				found = append(found, q.kind)
			}
		}

		for _, kind := range found {
			kinds[kind] = true
		}
	}

	p.dropIdleHandlers()
}

// dropIdleHandlers keeps the handlers that decide a reply, whose lines are the ones to show. A forwarder does not, nor does a
// helper that only builds it.
func (p *program) dropIdleHandlers() {
	var idle []*function
	for f := range p.served {
		if p.onlyForwards(f) || p.onlyBuildsReply(f) {
			idle = append(idle, f)
		}
	}

	for _, f := range idle {
		delete(p.served, f)
		delete(p.handlers, f)
	}
}

// register recognises the fields of a request and its reply. It returns nil if the request is none of Raft's.
func (p *program) register(name string, s shape) *request {
	q := p.requests[s.requestType]
	switch {
	case q == nil:
		p.recogniseRPC(name, s.requestType, s.replyType)
	case p.replies[s.replyType] == nil:
		p.recogniseReply(s.replyType, q.kind)
	}
	return p.requests[s.requestType]
}

// answers reports whether f compares a request with the node's term and makes the reply. A function that sends the request, or
// that processes its reply, has the same shape.
func (p *program) answers(f *function, s shape) bool {
	for n := range ast.Preorder(f.Body) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		if inner, ok := p.shapeOfCall(call); ok && inner.hasResults && p.leavesNode(f, call) {
			return false
		}
	}

	readsTerm := p.reaches(f.Body, func(n ast.Node) bool { return p.selects(n, p.state[probe.SlotTerm]) })
	return readsTerm && (s.reply == returned || p.reaches(f.Body, func(n ast.Node) bool { return p.assignsTo(n, s.replyType) }))
}

// assignsTo reports whether n assigns to a field of a struct of type t, or to all of it through a pointer.
func (p *program) assignsTo(n ast.Node, t types.Type) bool {
	a, ok := n.(*ast.AssignStmt)
	return ok && slices.ContainsFunc(a.Lhs, func(e ast.Expr) bool { return operand(e) != nil && deref(p.typeOf(operand(e))) == t })
}

func (p *program) onlyForwards(f *function) bool {
	return len(f.Body.List) == 1 && !hasBranches(f) && p.reaches(f.Body, func(n ast.Node) bool {
		inner := p.callee(n)
		return p.handlers[inner] != nil && hasBranches(inner)
	})
}

func (p *program) onlyBuildsReply(f *function) bool {
	isHelper := false
	for _, c := range f.callers {
		caller := p.functionAt(c)
		isHelper = isHelper || p.handlers[caller] != nil && hasBranches(caller)
	}
	return isHelper && !hasBranches(f) && !p.reaches(f.Body, func(n ast.Node) bool { return p.handlers[p.callee(n)] != nil })
}

func hasBranches(f *function) bool {
	for range f.cursor.Preorder((*ast.IfStmt)(nil), (*ast.SwitchStmt)(nil)) {
		return true
	}
	return false
}

// leavesNode reports whether a call in f runs code that is not of f's node.
func (p *program) leavesNode(f *function, call *ast.CallExpr) bool {
	callee := p.callee(call)
	_, receiver := called(call)
	switch {
	case callee == nil: // an interface, a function value or another package
		return true
	case callee.Recv == nil:
		return false
	case p.isMethod(callee): // nodes may call each other directly
		return p.isMethod(f) && types.ExprString(receiver) != p.ownerIn(f)
	}
	return p.ownerIn(callee) == ""
}

// findSends finds the innermost calls in the node's code that still have the request and the reply as structs.
func (p *program) findSends() {
	all := map[*ast.CallExpr]*send{}
	var inOrder []*ast.CallExpr
	for _, f := range p.functions {
		if p.ownerIn(f) == "" || p.handlers[f] != nil {
			continue
		}

		for c := range f.cursor.Preorder((*ast.CallExpr)(nil)) {
			call := c.Node().(*ast.CallExpr)
			if s, ok := p.shapeOfCall(call); ok && p.maySend(f, call, s) {
				all[call] = &send{s, f}
				inOrder = append(inOrder, call)
			}
		}
	}

	// Doubtful sends count only for the kinds of request that have no other.
	p.sends = map[*ast.CallExpr]*send{}
	kinds := map[int]bool{}
	for _, wantsDoubtful := range []bool{false, true} {
		var found []int
		for _, call := range inOrder {
			s := all[call]
			if p.isDoubtful(s) != wantsDoubtful || p.wrapsSend(call, all) || kinds[kindByName(s.requestType)] {
				continue
			}

			name, _ := called(call)
			if q := p.register(name, s.shape); q != nil && !kinds[q.kind] {
				p.sends[call] = s
				found = append(found, q.kind)
			}
		}

		for _, kind := range found {
			kinds[kind] = true
		}
	}
}

// maySend tells a send from the calls that pass a request to the node's own handler, or a reply to the code that processes it.
func (p *program) maySend(f *function, call *ast.CallExpr, s shape) bool {
	callee := p.callee(call)
	if callee == nil {
		return true
	}

	if s.reply != returned && p.handlers[callee] == nil && p.testsFieldOf(callee, s.replyType) {
		return false
	}
	if p.leavesNode(f, call) {
		return true
	}

	// What remains is a helper that encodes the request itself, as for HTTP.
	return p.handlers[callee] == nil && !p.reaches(callee.Body, func(n ast.Node) bool { return p.handlers[p.callee(n)] != nil })
}

// testsFieldOf reports whether a condition in f reads a struct of type t.
func (p *program) testsFieldOf(f *function, t types.Type) bool {
	return p.reaches(f.Body, func(n ast.Node) bool {
		var condition ast.Node
		switch n := n.(type) {
		case *ast.IfStmt:
			condition = n.Cond
		case *ast.CaseClause:
			condition = n
		default:
			return false
		}

		for inner := range ast.Preorder(condition) {
			if s, ok := inner.(*ast.SelectorExpr); ok && deref(p.typeOf(s.X)) == t {
				return p.ownerIn(f) != "" || f.Pos() <= s.Pos() && s.Pos() < f.End()
			}
		}
		return false
	})
}

// isDoubtful reports whether a send counts only if its RPC has no other. A call without results may be that of an observer, and
// an adapter that is given a request is the transport below a send.
func (p *program) isDoubtful(s *send) bool {
	return !s.hasResults || p.isAdapter(s.in) && p.hasShape(s.in)
}

// wrapsSend reports whether the callee has a send of its own, which is nearer to the transport.
func (p *program) wrapsSend(call *ast.CallExpr, all map[*ast.CallExpr]*send) bool {
	callee := p.callee(call)
	for _, inner := range all {
		if inner.in == callee && !p.isAdapter(callee) {
			return true
		}
	}
	return false
}

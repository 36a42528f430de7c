package instrument

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

const preVoteName = `pre_?(vote|request)`

// traceServed traces a handler of an untagged program. One such as
//
//	func (n *Node) RequestVote(ctx context.Context, req *pb.VoteRequest) (*pb.VoteReply, error) {
//
// gets names for its results and, on the same line,
//
//	raftdiagCall := raftdiagServe(site, n, raftdiagReadRequest(req), 0); defer raftdiagCall.Reply(raftdiagReadReply, &r0, &r1);
func (w *rewriter) traceServed(f *function) {
	s := w.served[f]
	params := w.names(f.Type.Params)
	results := strings.Split(w.resultPointers(f), ", ")

	reply := results[0]
	if s.reply != returned {
		reply = params[s.reply]
	}

	failure := "nil"
	if last := f.signature.Results().Len() - 1; last >= 0 && isPlainError(f.signature.Results().At(last).Type()) {
		failure = results[last]
	}

	isPreVote := w.handlers[f].kind == probe.TypeVote && matches(preVoteName, f.Name.Name+typeName(s.requestType))
	w.first(f.Body, "raftdiagCall := raftdiagServe(%d, %s, raftdiagReadRequest(%s), %d)",
		w.siteOf(f.Pos()), w.ownerIn(f), params[s.request], probe.Flag(isPreVote))
	w.first(f.Body, "defer raftdiagCall.Reply(raftdiagReadReply, %s, %s)", reply, failure)

	w.traceReturns(f)
	w.nominate(handlerParts[w.handlers[f].kind], f.cursor, !isPreVote, hasBranches(f))
}

func isPlainError(t types.Type) bool {
	return types.Identical(t, types.Universe.Lookup("error").Type())
}

// buildsRequests reports whether the requests that f makes are the node's own. An adapter or a handler converts those of others.
func (w *rewriter) buildsRequests(f *function) bool {
	if w.ownerIn(f) == "" || w.handlers[f] != nil {
		return false
	}
	if !w.isAdapter(f) {
		return true
	}
	return !w.hasShape(f) && !w.reaches(f.Body, func(n ast.Node) bool { return w.handlers[w.callee(n)] != nil })
}

func (w *rewriter) isSend(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	return ok && w.sends[call] != nil
}

// traceBuilds records each request where its fields are set, because the state may change before it is sent.
//
//	&Args{Term: t}  =>  raftdiagBuilt1(&Args{Term: t})
//	pb.NewArgs(t)   =>  raftdiagBuilt2(pb.NewArgs(t))
func (w *rewriter) traceBuilds() {
	count := 0
	for _, f := range w.functions {
		if !w.buildsRequests(f) {
			continue
		}

		for c := range f.cursor.Preorder((*ast.CompositeLit)(nil), (*ast.CallExpr)(nil)) {
			e := w.builtBy(c)
			if e == nil {
				continue
			}

			count++
			w.insert(e.Pos(), "raftdiagBuilt%d(", count)
			w.insert(e.End(), ")")
			w.printf("func raftdiagBuilt%d(x %s) %[2]s { raftdiagBuildHeader(%d, raftdiagReadRequest(x)); return x }",
				count, w.typeText(w.typeOf(e)), w.siteOf(e.Pos()))
			w.nominateBuilder(c, w.requests[deref(w.typeOf(e))])
		}
	}
}

// builtBy returns the expression whose value is the request that c makes, or nil.
func (w *rewriter) builtBy(c inspector.Cursor) ast.Expr {
	e := c.Node().(ast.Expr)
	if w.requests[deref(w.typeOf(e))] == nil {
		return nil
	}

	switch e := e.(type) {
	case *ast.CompositeLit:
		if e.Type == nil || len(e.Elts) == 0 { // an element of another literal, or a request that is filled in later
			return nil
		}
		if address, ok := c.Parent().Node().(*ast.UnaryExpr); ok && address.Op == token.AND {
			return address
		}
	case *ast.CallExpr:
		switch c.Parent().Node().(type) {
		case *ast.GoStmt, *ast.DeferStmt: // the call runs later
			return nil
		}
		if callee := w.callee(e); callee != nil && w.buildsRequests(callee) {
			return nil
		}
	}
	return e
}

// traceUntaggedField traces an assignment to a field of a request, or to the success of a reply.
//
//	args.Term = t         =>  args.Term = t; raftdiagBuildHeader(site, raftdiagReadRequest(&args))
//	reply.Success = true  =>  reply.Success = true; raftdiagCall.DecideAt(site)
func (w *rewriter) traceUntaggedField(f *function, c inspector.Cursor, target ast.Expr) {
	message := operand(target)
	_, isAssignment := c.Node().(*ast.AssignStmt)
	if !isAssignment || w.fieldAt(target) == nil || !isListed(c) || !w.isPure(message) {
		return
	}

	site := w.siteOf(target.Pos())
	t := deref(w.typeOf(message))
	if q := w.requests[t]; q != nil && w.buildsRequests(f) {
		w.after(c.Node(), "raftdiagBuildHeader(%d, raftdiagReadRequest(%s))", site, w.pointerTo(message))
		w.nominateBuilder(c, q)
	}
	if r := w.replies[t]; r != nil && w.handlers[f] != nil && w.selects(target, r.response[probe.ResponseOK]) && !isDefault(f, c) {
		w.after(c.Node(), "raftdiagCall.DecideAt(%d)", site)
	}
}

// traceSend replaces send(a, b) with raftdiagSend1(node, hints, send, a, b), which also works after go and defer.
func (w *rewriter) traceSend(c inspector.Cursor, call *ast.CallExpr) {
	s := w.sends[call]
	if s == nil {
		return
	}

	w.sendCount++
	w.insert(call.Pos(), "raftdiagSend%d(%s, []int64{%s}, ", w.sendCount, w.ownerIn(s.in), strings.Join(w.hintsInScope(c), ", "))
	w.replace(call.Lparen, 1, ", ")
	w.generateSend(call, s)
}

// generateSend writes the function that stands in for a send. It has the signature of the callee, after three more parameters.
func (w *rewriter) generateSend(call *ast.CallExpr, s *send) {
	signature := w.typeOf(call.Fun).Underlying().(*types.Signature)

	var params, args, hints []string
	for i, t := range paramTypes(signature) {
		name := fmt.Sprint("a", i)
		if signature.Variadic() && i == signature.Params().Len()-1 {
			params = append(params, name+" ..."+w.typeText(element(t)))
			args = append(args, name+"...")
			continue
		}

		params = append(params, name+" "+w.typeText(t))
		args = append(args, name)
		if i != s.request && i != s.reply && w.TypesInfo.Types[call.Args[i]].Value == nil {
			hints = append(hints, w.hintsOf(name, t)...)
		}
	}

	var results, names []string
	for v := range signature.Results().Variables() {
		names = append(names, fmt.Sprint("r", len(names)))
		results = append(results, names[len(names)-1]+" "+w.typeText(v.Type()))
	}

	reply := "r0"
	if s.reply != returned {
		reply = args[s.reply]
	}

	assignment := ""
	succeeded := "true"
	if last := len(names) - 1; last >= 0 {
		assignment = strings.Join(names, ", ") + " = "
		succeeded = successOf(names[last], signature.Results().At(last).Type())
	}

	site := w.siteOf(call.Pos())
	w.printf("func raftdiagSend%d(owner interface{}, hints []int64, send func(%[2]s) (%[3]s), %[2]s) (%[3]s) {",
		w.sendCount, strings.Join(params, ", "), strings.Join(results, ", "))
	w.printf("tag := raftdiagSendHeader(%d, owner, raftdiagReadRequest(%s), %q, %t, append([]int64{%s}, hints...))",
		site, args[s.request], w.rpcName(call, s), w.sendsMayNest(s), strings.Join(hints, ", "))
	w.printf("%ssend(%s)", assignment, strings.Join(args, ", "))
	w.printf("raftdiagAfterReply(%d, tag, raftdiagReadReply, %s, %s)\nreturn\n}", site, reply, succeeded)
}

// sendsMayNest reports whether the RPC of s has several sends, of which one calls a closure or other code of the package.
func (w *rewriter) sendsMayNest(s *send) bool {
	count := 0
	callsOwnCode := false
	for call, other := range w.sends {
		if w.requests[other.requestType].kind == w.requests[s.requestType].kind {
			_, isDeclared := typeutil.Callee(w.TypesInfo, call).(*types.Func)
			count++
			callsOwnCode = callsOwnCode || !isDeclared || w.callee(call) != nil
		}
	}
	return count > 1 && callsOwnCode
}

// afterLock returns the probe that follows the Lock at c.
func (w *rewriter) afterLock(c inspector.Cursor, owner string) string {
	f := w.functionAt(c)
	isTraced := func(g *function) bool { return w.handlers[g] != nil || g == w.propose && w.nodeIn(g) != "" }
	mayRunIt := func(g *function) bool {
		return isTraced(g) && w.reaches(g.Body, func(n ast.Node) bool { return n == c.Node() })
	}

	switch {
	case w.isUntagged && isTraced(f) && enclosingFunction(c) == f.cursor:
		return fmt.Sprintf("raftdiagAfterLockIn(raftdiagCall, %s)", owner)
	case w.isUntagged && !slices.ContainsFunc(w.functions, mayRunIt):
		return fmt.Sprintf("raftdiagAfterLockIn(nil, %s)", owner)
	}
	return fmt.Sprintf("raftdiagAfterLock(%s)", owner)
}

// successOf returns the condition under which the last result of a send says that a reply has arrived.
func successOf(result string, t types.Type) string {
	switch {
	case isError(t) || isPointer(t) && matches(`err`, typeName(t)):
		return result + " == nil"
	case isBool(t) && !isPointer(t):
		return "bool(" + result + ")"
	}
	return "true"
}

// rpcName returns what distinguishes one kind of vote from another at a send: the callee, its constants and the request's type.
func (w *rewriter) rpcName(call *ast.CallExpr, s *send) string {
	name, _ := called(call)
	for _, arg := range call.Args {
		if value := w.TypesInfo.Types[arg].Value; value != nil && isString(w.typeOf(arg)) {
			name += " " + value.ExactString()
		}
	}
	return name + " " + typeName(s.requestType)
}

// generateReaders writes the functions that read the messages. Types of other packages cannot get methods, so each is a type
// switch. It reads through the pointer, since a copy of a protobuf message would race with its encoding.
func (w *rewriter) generateReaders() {
	w.printf("//go:norace\nfunc raftdiagReadRequest(message interface{}) (out raftdiagHeader) {")
	w.generateSwitch(slices.Collect(maps.Keys(w.requests)), "raftdiagReadRequest", func(t types.Type) {
		q := w.requests[t]
		w.printf("out[raftdiagHeaderType], out[raftdiagHeaderFrom] = %d, -1", q.kind)
		for slot, f := range q.header {
			w.store(slot, f)
		}
		if q.kind == probe.TypeSnapshot {
			w.storeLastChunk(t)
		}
	})

	w.printf("//go:norace\nfunc raftdiagReadReply(message interface{}) (out raftdiagResponse, exists bool) {")
	w.generateSwitch(slices.Collect(maps.Keys(w.replies)), "raftdiagReadReply", func(t types.Type) {
		w.storeResponse(w.replies[t])
		w.printf("exists = true")
	})
}

// generateSwitch writes the body of a reader, which takes a message, a pointer to it, or a pointer to a result that points to it.
func (w *rewriter) generateSwitch(messages []types.Type, reader string, read func(types.Type)) {
	slices.SortFunc(messages, func(a, b types.Type) int { return strings.Compare(a.String(), b.String()) })

	w.printf("switch x := message.(type) {")
	for _, t := range messages {
		w.printf("case %s: return %s(&x)", w.typeText(t), reader)
		w.printf("case **%s: return %s(*x)", w.typeText(t), reader)
		w.printf("case *%s: if x == nil { return }", w.typeText(t))
		read(t)
	}
	w.printf("}\nreturn\n}")
}

package instrument

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"strconv"
	"strings"

	"golang.org/x/tools/go/ast/inspector"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// traceEntry traces the methods that peers, the service and the test call.
// A handler such as
//
//	func (rf *Raft) RequestVote(args *Args, reply *Reply) {
//
// gets, on the same line,
//
//	raftdiagCall := raftdiagHandle(site, rf, args, reply); defer raftdiagCall.Respond(nil);
func (w *rewriter) traceEntry(f *function) {
	site := w.siteOf(f.Pos())
	node := w.nodeIn(f)

	switch name := f.Name.Name; {
	case w.handlers[f] != nil && w.isUntagged:
		w.traceServed(f)

	case node == "":

	case w.handlers[f] != nil:
		params := w.names(f.Type.Params)
		w.first(f.Body, "raftdiagCall := raftdiagHandle(%d, %s, %s, %s); defer raftdiagCall.Respond(%s)",
			site, node, params[0], params[1], cmp.Or(w.resultPointers(f), "nil"))
		w.traceReturns(f)
		w.nominate(handlerParts[w.handlers[f].kind], f.cursor, !matches(`pre`, name))

	case f == w.propose:
		command, results := "nil", ""
		if f.returnsIndex() {
			command = w.names(f.Type.Params)[0]
			results = w.resultPointers(f)
		}
		w.first(f.Body, "raftdiagCall := raftdiagEnter(raftdiagProposing, %d, %s, nil, raftdiagHash(%s)); defer raftdiagCall.Accept(%s)",
			site, node, command, results)
		w.traceReturns(f)
		w.nominate("propose", f.cursor)

	case f == w.stop:
		w.first(f.Body, "raftdiagNote(raftdiagStopped, %d, %s)", site, node)

	case name == "Snapshot" && f.param(0) != nil && isInteger(f.param(0).Type()):
		w.first(f.Body, "raftdiagNote(raftdiagCompacted, %d, %s, int64(%s))", site, node, w.names(f.Type.Params)[0])

	case name == "CondInstallSnapshot" && f.param(2) != nil && f.signature.Results().Len() == 1:
		w.first(f.Body, "defer raftdiagDecline(%s, int(%s), %s)", node, w.names(f.Type.Params)[1], w.resultPointers(f))
	}
}

// names returns the names of parameters or results, and gives one to each that has none:
//
//	(_ *Args, reply *Reply)  =>  (raftdiag123 *Args, reply *Reply)
func (w *rewriter) names(list *ast.FieldList) (names []string) {
	for _, f := range list.List {
		if len(f.Names) == 0 {
			names = append(names, fmt.Sprint("raftdiag", w.Fset.Position(f.Pos()).Offset))
			w.insert(f.Pos(), "%s ", names[len(names)-1])
		}
		for _, id := range f.Names {
			name := id.Name
			if name == "_" {
				name = fmt.Sprint("raftdiag", w.Fset.Position(id.Pos()).Offset)
				w.replace(id.Pos(), 1, name)
			}
			names = append(names, name)
		}
	}
	return names
}

// resultPointers names the results of f, so that a deferred probe can read them:
//
//	) error {  =>  ) (raftdiag123 error) {
func (w *rewriter) resultPointers(f *function) string {
	results := f.Type.Results
	if results.NumFields() == 0 {
		return ""
	}

	if !results.Opening.IsValid() {
		w.insert(results.Pos(), "(")
		w.insert(results.End(), ")")
	}
	return "&" + strings.Join(w.names(results), ", &")
}

// traceReturns records which return a handler takes, since the deferred probe cannot see that:
//
//	return  =>  raftdiagCall.Exit = site; return
func (w *rewriter) traceReturns(f *function) {
	waitsForOthers := w.reaches(f.Body, func(n ast.Node) bool {
		return isReceive(n) && typeName(w.typeOf(n.(ast.Expr))) != "Time" || calls("Wait")(n)
	})
	w.worksAlone[w.siteOf(f.Pos())] = w.hasOneMutex && !waitsForOthers

	ast.Inspect(f.Body, func(n ast.Node) bool {
		if _, ok := n.(*ast.ReturnStmt); ok {
			w.insert(n.Pos(), "raftdiagCall.Exit = %d; ", w.siteOf(n.Pos()))
		}
		_, isClosure := n.(*ast.FuncLit)
		return !isClosure
	})

	if f.Type.Results.NumFields() == 0 {
		w.insert(f.Body.Rbrace, "; raftdiagCall.Exit = %d ", w.siteOf(f.Pos()))
	}
}

// tagField pairs the two ends of a call, so it must be exported. It is 0 in a request that a test builds, whose encoding stays the same.
const tagField = "Raftdiag int64 `json:\",omitempty\" xml:\",omitempty\" yaml:\",omitempty\"`"

// tagRequests adds the tag to the request types and their literals, including those in tests.
//
//	type Args struct{ Term int }  =>  type Args struct{ Term int; Raftdiag int64 }
//	Args{Term: t}                 =>  Args{Term: t, Raftdiag: raftdiagBuild(site)}
func (w *rewriter) tagRequests() {
	for spec := range inspector.All[*ast.TypeSpec](w.syntax.Inspector()) {
		s, ok := spec.Type.(*ast.StructType)
		if !ok || w.requests[w.typeOf(spec.Name)] == nil {
			continue
		}

		if fields := s.Fields.List; len(fields) > 0 {
			w.after(fields[len(fields)-1], tagField)
		} else {
			w.insert(s.Fields.Closing, tagField)
		}
	}

	for c := range w.syntax.Preorder((*ast.CompositeLit)(nil)) {
		literal := c.Node().(*ast.CompositeLit)
		q := w.requests[deref(w.typeOf(literal))]
		if q == nil || len(literal.Elts) == 0 {
			continue
		}

		tag := "0"
		if w.functionAt(c) != nil {
			tag = fmt.Sprintf("raftdiagBuild(%d)", w.siteOf(literal.Pos()))
			w.nominateBuilder(c, q)
		}
		if _, isKeyed := literal.Elts[0].(*ast.KeyValueExpr); isKeyed {
			tag = "Raftdiag: " + tag
		}
		w.insert(literal.Elts[len(literal.Elts)-1].End(), ", %s", tag)
	}
}

// traceMessageField traces an assignment to a field of a request, or to the success of a reply.
//
//	args.Term = t         =>  args.Term = t; args.Raftdiag = raftdiagBuild(site)
//	reply.Success = true  =>  reply.Success = true; raftdiagDecide(site, reply)
func (w *rewriter) traceMessageField(f *function, c inspector.Cursor, target ast.Expr) {
	message := operand(target)
	if message == nil || !isListed(c) || !w.isPure(message) {
		return
	}

	site := w.siteOf(target.Pos())
	t := deref(w.typeOf(message))
	if q := w.requests[t]; q != nil && w.handlers[f] == nil && w.fieldAt(target) != nil {
		w.after(c.Node(), "%s.Raftdiag = raftdiagBuild(%d)", types.ExprString(message), site)
		w.nominateBuilder(c, q)
	}

	if r := w.replies[t]; r != nil && w.selects(target, r.response[probe.ResponseOK]) && !isDefault(f, c) {
		w.after(c.Node(), "raftdiagDecide(%d, %s)", site, w.pointerTo(message))
	}
}

// isDefault reports whether c sets the success of a reply to false before any check. The return then shows which one failed.
func isDefault(f *function, c inspector.Cursor) bool {
	a, ok := c.Node().(*ast.AssignStmt)
	return ok && c.Parent().Node() == f.Body && types.ExprString(a.Rhs[len(a.Rhs)-1]) == "false"
}

// isRPC reports whether a call hands a request and a reply to the transport.
func (w *rewriter) isRPC(f *function, call *ast.CallExpr, s *types.Signature) bool {
	name, receiver := called(call)
	if w.isCourseLab() {
		return name == "Call" && typeName(w.typeOf(receiver)) == "ClientEnd"
	}

	results := s.Results()
	hasStatus := results.Len() == 1 && (isBool(results.At(0).Type()) || isError(results.At(0).Type()))
	if !hasStatus || w.handlers[f] != nil {
		return false
	}

	n := len(call.Args)
	args, reply := w.typeOf(call.Args[n-2]), w.typeOf(call.Args[n-1])
	if name == "Call" && types.IsInterface(args) && types.IsInterface(reply) {
		return true
	}

	// A method such as sendRequestVote has the same signature. Tracing it too would record each RPC twice.
	callee := w.callee(call)
	isWrapper := callee != nil && w.handlers[callee] == nil && w.isMethod(callee)

	hasRequest := w.requests[deref(args)] != nil || types.IsInterface(args)
	hasReply := w.replies[deref(reply)] != nil && isPointer(reply)
	return hasRequest && hasReply && !isWrapper
}

// destination returns an expression that identifies the peer of a call: an ID if there is one, else an address or a
// connection.
func (w *rewriter) destination(call *ast.CallExpr) string {
	_, receiver := called(call)
	var choices []ast.Expr
	if !w.isCourseLab() {
		for _, arg := range call.Args[:len(call.Args)-2] {
			isMethodName := w.TypesInfo.Types[arg].Value != nil || matches(`meth|rpc`, types.ExprString(arg))
			if isID(w.typeOf(arg)) && !isMethodName && !w.selects(arg, w.id) {
				choices = append(choices, arg)
			}
		}
		if index, ok := receiver.(*ast.IndexExpr); ok {
			choices = append(choices, index.Index)
		}
	}

	for _, e := range append(choices, receiver) {
		if w.TypesInfo.Types[e].IsValue() && w.isPure(e) {
			return types.ExprString(e)
		}
	}
	return "nil"
}

// traceCall replaces send(a, b) with raftdiagSend1(node, peer, send, a, b), which also works after go and defer.
func (w *rewriter) traceCall(f *function, call *ast.CallExpr) {
	s, ok := w.typeOf(call.Fun).Underlying().(*types.Signature)
	if !ok || s.Variadic() || len(call.Args) < 2 || !w.isRPC(f, call, s) {
		return
	}

	to := w.destination(call)
	owner := cmp.Or(w.nodeIn(f), "nil")
	if w.isCourseLab() {
		owner = to
	}

	w.sendCount++
	w.insert(call.Pos(), "raftdiagSend%d(%s, %s, ", w.sendCount, owner, to)
	w.replace(call.Lparen, 1, ", ")
	w.generateCall(call, s, to)
}

// generateCall writes the function that stands in for an RPC. It has the signature of the callee, after three more parameters.
func (w *rewriter) generateCall(call *ast.CallExpr, s *types.Signature, to string) {
	name, _ := called(call)
	method := strconv.Quote(name)

	var params, args []string
	for i, t := range paramTypes(s) {
		args = append(args, fmt.Sprint("a", i))
		params = append(params, args[i]+" "+w.typeText(t))

		// A string that names neither end is the name of the RPC.
		if t == types.Typ[types.String] && types.ExprString(call.Args[i]) != to && !w.selects(call.Args[i], w.id) {
			method = args[i]
		}
	}

	result := s.Results().At(0).Type()
	succeeded := "result"
	if isError(result) {
		succeeded = "result == nil"
	}

	n := len(call.Args)
	request, reply := args[n-2], args[n-1]
	site := w.siteOf(call.Pos())

	w.printf("func raftdiagSend%d(owner, to interface{}, send func(%[2]s) %[3]s, %[2]s) %[3]s {",
		w.sendCount, strings.Join(params, ", "), w.typeText(result))
	w.printf("tagged, tag := raftdiagSend(%d, owner, to, %s, %s)", site, method, request)
	w.printf("%s, _ = tagged.(%s)", request, w.typeText(s.Params().At(n-2).Type()))
	w.printf("result := send(%s)", strings.Join(args, ", "))
	w.printf("raftdiagAfterSend(%d, tag, %s, %s)", site, reply, succeeded)
	w.printf("return result\n}")
}

func (w *rewriter) isApplyChannel(t types.Type) bool {
	return w.applyMessage != nil && is[*types.Chan](t) && types.Identical(element(t), w.applyMessage)
}

// traceApply traces both ends of the apply channel. The sender has the location, but only the receiver knows the order.
//
//	ch <- m              =>  ch <- raftdiagApply(raftdiagOffered, site, ch, m); raftdiagDeliver(raftdiagDelivered, ...)
//	for m := range ch {  =>  for m := range ch { raftdiagApply(raftdiagTaken, 0, ch, m);
func (w *rewriter) traceApply(c inspector.Cursor) {
	isTraceable := func(ch ast.Expr) bool { return w.isApplyChannel(w.typeOf(ch)) && w.isPure(ch) }
	if s, ok := c.Node().(*ast.RangeStmt); ok && s.Key != nil && isTraceable(s.X) {
		w.first(s.Body, "raftdiagApply(raftdiagTaken, 0, %s, %s)", types.ExprString(s.X), types.ExprString(s.Key))
	}

	s, ok := c.Node().(*ast.SendStmt)
	if !ok || !isTraceable(s.Chan) {
		return
	}

	w.nominate("apply", c, isInLoop(c), !matches(`snap`, w.functionAt(c).Name.Name))

	// A negative site asks for the line of the caller.
	site := w.siteOf(s.Pos())
	if w.isSetter(w.functionAt(c)) {
		site = -site
	}

	w.insert(s.Value.Pos(), "raftdiagApply(raftdiagOffered, %d, %s, ", site, types.ExprString(s.Chan))
	w.insert(s.Value.End(), ")")

	done := fmt.Sprintf("raftdiagDeliver(raftdiagDelivered, 0, %s, raftdiagDelivery{})", types.ExprString(s.Chan))
	if clause, ok := c.Parent().Node().(*ast.CommClause); ok && clause.Comm == s {
		w.insert(clause.Colon+1, "%s; ", done)
	} else {
		w.after(s, "%s", done)
	}
}

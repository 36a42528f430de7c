package instrument

import (
	"go/ast"
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A shape says where a function or a call has a request and its reply.
type shape struct {
	request, reply         int // positions among the parameters
	requestType, replyType types.Type
	hasResults             bool
}

// returned is the position of a reply that is the first result.
const returned = -1

func (p *program) shapeOfFunction(f *function) (shape, bool) {
	return p.shapeOf(paramTypes(f.signature), f.signature.Results())
}

// shapeOfCall goes by the types of the arguments, because a transport may take any value.
func (p *program) shapeOfCall(call *ast.CallExpr) (shape, bool) {
	s, ok := p.typeOf(call.Fun).Underlying().(*types.Signature)
	if !ok || !p.TypesInfo.Types[call.Fun].IsValue() {
		return shape{}, false
	}

	// A logger takes requests and replies too, but among its variadic arguments.
	fixed := s.Params().Len() - int(probe.Flag(s.Variadic()))
	if len(call.Args) < fixed {
		return shape{}, false
	}

	var args []types.Type
	for _, arg := range call.Args[:fixed] {
		args = append(args, p.typeOf(arg))
	}

	if found, ok := p.shapeOf(args, s.Results()); ok || s.Results().Len() == 0 || !types.IsInterface(s.Results().At(0).Type()) {
		return found, ok
	}

	// A transport for all RPCs returns any value, and its caller asserts the type.
	if asserted := p.assertedReply(call); asserted != nil {
		return p.shapeOf(args, types.NewTuple(types.NewParam(call.Pos(), nil, "", asserted)))
	}
	return shape{}, false
}

// assertedReply returns the type of reply that the first result of a call is asserted to have, or nil.
func (p *program) assertedReply(call *ast.CallExpr) types.Type {
	c, _ := p.syntax.FindNode(call) // it is in the package
	assignment, ok := c.Parent().Node().(*ast.AssignStmt)
	if !ok || len(assignment.Rhs) != 1 {
		return nil
	}

	result, ok := assignment.Lhs[0].(*ast.Ident)
	if !ok {
		return nil
	}

	for n := range ast.Preorder(enclosingFunction(c).Node()) {
		assertion, ok := n.(*ast.TypeAssertExpr)
		if !ok || assertion.Type == nil || !p.looksLikeReply(p.typeOf(assertion.Type)) {
			continue
		}
		if id, ok := assertion.X.(*ast.Ident); ok && p.TypesInfo.ObjectOf(id) == p.TypesInfo.ObjectOf(result) {
			return p.typeOf(assertion.Type)
		}
	}
	return nil
}

// shapeOf finds a request among the parameters, and its reply as the first result or as a pointer after the request.
func (p *program) shapeOf(params []types.Type, results *types.Tuple) (shape, bool) {
	at := slices.IndexFunc(params, p.looksLikeRequest)
	if at < 0 {
		return shape{}, false
	}

	s := shape{request: at, requestType: deref(params[at]), hasResults: results.Len() > 0}
	switch {
	case s.hasResults && p.looksLikeReply(results.At(0).Type()):
		s.reply, s.replyType = returned, deref(results.At(0).Type())
	case at+1 < len(params) && isPointer(params[at+1]) && p.looksLikeReply(params[at+1]):
		s.reply, s.replyType = at+1, deref(params[at+1])
	}
	return s, s.replyType != nil
}

func paramTypes(s *types.Signature) (all []types.Type) {
	for v := range s.Params().Variables() {
		all = append(all, v.Type())
	}
	return all
}

const replyName = `(reply|resp|response|result|res|ack)$`

// looksLikeRequest reports whether t is a struct with a term, a sender and a position in the log. The name may stand in for
// the position, which an unfinished program lacks.
func (p *program) looksLikeRequest(t types.Type) bool {
	if !p.hasTerm(t) || p.hasVerdict(t) || matches(replyName, typeName(t)) {
		return false
	}

	set := p.fieldsOf(deref(t))
	hasSender := set.take("from", isID, `^(\w+\.)?(leader|candidate|from|sender|server|peer|node)?(id|idx|index|name|addr)?$`) != nil
	hasPosition := set.take("", isInteger, `^(pre|last)\w*(index|idx)$`) != nil
	return hasSender && (hasPosition || kindByName(t) != 0)
}

func (p *program) looksLikeReply(t types.Type) bool {
	return isNamedStruct(t) && matches(replyName, typeName(t)) || p.hasTerm(t) && p.hasVerdict(t)
}

// hasTerm reports whether t is a struct with the term of its sender. The node is not a message.
func (p *program) hasTerm(t types.Type) bool {
	if !isNamedStruct(t) || deref(t) == p.raft {
		return false
	}
	return p.fieldsOf(deref(t)).take("term", isInteger, `^(header\.)?(cur\w*|leaders?|candidates?)?term(id|num)?$`) != nil
}

func (p *program) hasVerdict(t types.Type) bool {
	return p.fieldsOf(deref(t)).take("", isBool, `^\w*(success|granted|reject)\w*$`, `^(ok|accepted)$`) != nil
}

func isNamedStruct(t types.Type) bool { return is[*types.Struct](t) && typeName(t) != "" }

// kindByName returns the type of request that the name of t suggests, or 0.
func kindByName(t types.Type) int {
	switch name := typeName(t); {
	case matches(`vote`, name):
		return probe.TypeVote
	case matches(`append`, name):
		return probe.TypeAppend
	case matches(`installsnap|snapshot(req|args)`, name):
		return probe.TypeSnapshot
	}
	return 0
}

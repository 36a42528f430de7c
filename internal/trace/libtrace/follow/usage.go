package follow

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

type kind = calltrace.SiteKind

// A form is how a value has the contents of a carrier.
type form int

const (
	absent  form = iota
	copied       // it is the message or the entry, or has it in a field
	encoded      // as bytes, or converted to a type that no probe can follow
)

// Names of functions and packages. Types alone do not tell a logger from a transport.
var (
	encoderName = regexp.MustCompile(`(?i:marshal|serialize|encode|convert|pack)|^[tT]o[A-Z]`)
	decoderName = regexp.MustCompile(`(?i:^(must)?(unmarshal|deserialize|decode|unpack|recv|receive|read|parse)|unmarshal|decode)`)
	senderName  = regexp.MustCompile(`(?i)send|write|encode|call|post|publish|invoke|push|put|emit|cast|deliver|^do$|^go$`)
	loggerName  = regexp.MustCompile(`^(?i:log|print|debug|info|warn|error|fatal|panic|trace)(f|ln|w|ing|ingf)?$`)
	loggerPath  = regexp.MustCompile(`(?i)^(fmt|errors|testing|reflect|runtime)$|log|zap|trace|metric|prometheus|otel|testify|/errors$`)
	pureName    = regexp.MustCompile(`^(New(Request\w*|Reader|Buffer\w*)|NopCloser|Clone|Size|Marshal\w*|MustMarshal)$`)
	purePath    = regexp.MustCompile(`^(bytes|strings|slices|maps|sort|strconv|encoding/(base64|hex)|hash.*|crypto/(sha|md5).*)$|` +
		`snappy|zstd|lz4`)
	keeperPath = regexp.MustCompile(`^(sync|sync/atomic|container/.*|context)$`)
)

// callee returns the function, the variable or the builtin that a call names, or nil.
func (f *file) callee(call *ast.CallExpr) types.Object {
	fun := ast.Unparen(call.Fun)
	if generic, ok := fun.(*ast.IndexExpr); ok {
		fun = generic.X
	}
	if s, ok := fun.(*ast.SelectorExpr); ok {
		fun = s.Sel
	}
	return f.objectOf(fun)
}

// A target is what a call runs.
type target struct {
	name, path string // of the function and its package; each may be empty
	isOwn      bool   // the user has written it
	isPure     bool   // it only converts or copies its arguments
	isLogger   bool
}

func (f *file) targetOf(call *ast.CallExpr) (t target) {
	o := f.callee(call)
	if o != nil {
		t.name = o.Name()
	}
	if o != nil && o.Pkg() != nil {
		t.path = o.Pkg().Path()
	}

	_, isBuiltin := o.(*types.Builtin)
	if isBuiltin || f.Info.Types[call.Fun].IsType() {
		t.isPure = true
		return t
	}

	// A callee without a name, such as a literal, is taken to be the user's.
	t.isOwn = o == nil || (f.own[strings.TrimSuffix(t.path, "_test")] || o.Pkg() == f.Types) && !f.isGenerated(o)
	t.isPure = !t.isOwn && (purePath.MatchString(t.path) || pureName.MatchString(t.name))

	// A module's path may have "log" in it, so only the package's own name counts.
	isOfLogger := !t.isOwn && o.Pkg() != nil && (loggerPath.MatchString(o.Pkg().Name()) || strings.Contains(t.path, "testify"))
	t.isLogger = isOfLogger || loggerName.MatchString(t.name) || f.isOfLibrary(t.path) && t.name != "Step" && !t.isPure
	return t
}

// formOf returns how the value of e has the contents of c.
func (f *file) formOf(c *carrier, e ast.Expr) form {
	if f.is(c, e) {
		return copied
	}

	switch e := e.(type) {
	case *ast.Ident:
		if c.root != nil && f.objectOf(e) == c.root {
			return copied
		}
		return c.derived[f.objectOf(e)]
	case *ast.SelectorExpr:
		return f.formOfPart(c, e.X, e.Sel.Name, f.Info.TypeOf(e))
	case *ast.CallExpr:
		return f.formOfResult(c, e)
	case *ast.CompositeLit:
		return f.strongestForm(c, e.Elts)
	case *ast.KeyValueExpr:
		// A literal that takes the entries is a conversion, field by field.
		if s, ok := e.Value.(*ast.SelectorExpr); ok && c.isMessage && s.Sel.Name == "Entries" && f.is(c, s.X) {
			return encoded
		}
		return f.formOf(c, e.Value)
	case *ast.ParenExpr:
		return f.formOf(c, e.X)
	case *ast.StarExpr:
		return f.formOf(c, e.X)
	case *ast.UnaryExpr:
		return f.formOf(c, e.X)
	case *ast.SliceExpr:
		return f.formOf(c, e.X)
	case *ast.IndexExpr:
		return f.formOf(c, e.X)
	case *ast.TypeAssertExpr:
		return f.formOf(c, e.X)
	}
	return absent
}

func (f *file) strongestForm(c *carrier, list []ast.Expr) (strongest form) {
	for _, e := range list {
		strongest = max(strongest, f.formOf(c, e))
	}
	return strongest
}

// formOfPart is formOf for a field of x, or for the result of one of its methods.
func (f *file) formOfPart(c *carrier, x ast.Expr, name string, t types.Type) form {
	whole := f.formOf(c, x)
	name = strings.TrimPrefix(name, "Get")

	switch s := f.shapeOf(f.Info.TypeOf(x)); {
	case whole == absent:
		return absent
	case strings.HasPrefix(name, "Marshal") || s.isEntry && name == "Data":
		return encoded
	case s.isFollowed():
		return absent
	case whole == encoded && isBytes(t):
		return encoded
	case c.root != nil && f.objectOf(x) == c.root && name != c.field:
		return absent
	case f.isCarrierType(t):
		return whole
	}
	return absent
}

func (f *file) formOfResult(c *carrier, call *ast.CallExpr) form {
	result := f.Info.TypeOf(call)
	if tuple, ok := result.(*types.Tuple); ok && tuple.Len() > 0 {
		result = tuple.At(0).Type()
	}
	if !canHold(result) {
		return absent
	}

	t := f.targetOf(call)
	given := f.strongestForm(c, call.Args)
	if s, ok := call.Fun.(*ast.SelectorExpr); ok && given == absent {
		return f.formOfPart(c, s.X, s.Sel.Name, result)
	}

	switch {
	case given == absent || t.isLogger:
		return absent
	case f.isCarrierType(result):
		return copied
	case isBytes(result) || encoderName.MatchString(t.name):
		return encoded
	case t.isPure:
		return given
	}
	return absent
}

// canHold is false for errors, numbers and booleans.
func canHold(t types.Type) bool {
	if t == nil || isError(t) {
		return false
	}
	basic, ok := t.Underlying().(*types.Basic)
	return !ok || basic.Info()&types.IsString != 0
}

func isBytes(t types.Type) bool {
	return t != nil && types.Identical(t.Underlying(), types.NewSlice(types.Typ[types.Byte]))
}

func isError(t types.Type) bool {
	return t != nil && types.Identical(t, types.Universe.Lookup("error").Type())
}

// derive finds the local variables that get the contents of c in its scope. A slice of messages or entries has a carrier of
// its own, which knows what it really holds.
func (f *file) derive(c *carrier, scope []ast.Stmt) {
	c.derived = map[types.Object]form{}
	add := func(to ast.Expr, from form) {
		v, ok := f.objectOf(to).(*types.Var)
		if ok && from != absent && v != c.root && v.Parent() != f.Types.Scope() && canHold(v.Type()) && !f.holdsBatch(v.Type()) {
			c.derived[v] = max(c.derived[v], from)
		}
	}

	for _, s := range scope {
		for n := range ast.Preorder(s) {
			switch n := n.(type) {
			case *ast.AssignStmt:
				for i, value := range n.Rhs {
					add(n.Lhs[i], f.formOf(c, value))
					if v := f.objectOf(n.Lhs[i]); v != nil && n.Tok == token.DEFINE && f.pointsTo(c, value) {
						c.aliases = append(c.aliases, v)
					}
				}
			case *ast.ValueSpec:
				for i, value := range n.Values {
					add(n.Names[i], f.formOf(c, value))
				}
			case *ast.RangeStmt:
				add(n.Value, f.formOf(c, n.X))
			case *ast.CallExpr:
				if to := f.destinationOf(c, n); to != nil {
					add(rootOf(to), encoded)
				}
			}
		}
	}
}

// destinationOf returns the buffer that a call fills with the contents of c, or nil.
func (f *file) destinationOf(c *carrier, call *ast.CallExpr) ast.Expr {
	t := f.targetOf(call)
	method, isMethod := call.Fun.(*ast.SelectorExpr)

	switch {
	case len(call.Args) == 0:
	case t.name == "copy" && f.formOf(c, call.Args[len(call.Args)-1]) != absent:
		return call.Args[0]
	case isMethod && strings.HasPrefix(t.name, "MarshalTo") && f.formOf(c, method.X) != absent:
		return call.Args[0]
	case isMethod && t.isPure && strings.HasPrefix(t.name, "Write") && f.strongestForm(c, call.Args) != absent:
		return method.X
	}
	return nil
}

// byWeight orders the kinds that a statement can have. If it has several, the last counts.
var byWeight = []kind{"", calltrace.SiteReach, calltrace.SiteEncode, calltrace.SitePart, calltrace.SiteCall, calltrace.SiteRange,
	calltrace.SiteKeep, calltrace.SiteReturn, calltrace.SiteForward, calltrace.SiteQueue, calltrace.SiteUse, calltrace.SiteSend,
	calltrace.SiteStep, calltrace.SiteDiscard}

func weightier(a, b kind) kind {
	if slices.Index(byWeight, a) > slices.Index(byWeight, b) {
		return a
	}
	return b
}

func isHandOver(k kind) bool { return k != "" && k != calltrace.SiteReach }

// header returns the parts that a statement evaluates itself, apart from its blocks. Some may be nil.
func header(s ast.Stmt) []ast.Node {
	switch s := s.(type) {
	case *ast.IfStmt:
		return []ast.Node{s.Init, s.Cond}
	case *ast.ForStmt:
		return []ast.Node{s.Init, s.Cond}
	case *ast.RangeStmt:
		return []ast.Node{s.X}
	case *ast.SwitchStmt:
		return []ast.Node{s.Init, s.Tag}
	case *ast.TypeSwitchStmt:
		return []ast.Node{s.Init, s.Assign}
	case *ast.BlockStmt, *ast.SelectStmt, *ast.LabeledStmt, *ast.CaseClause, *ast.CommClause:
		return nil
	}
	return []ast.Node{s}
}

// inspectHeader is ast.Inspect for the header of s. It yields a function literal, but nothing in it.
func inspectHeader(s ast.Stmt, visit func(ast.Node)) {
	for _, part := range header(s) {
		if part == nil {
			continue
		}
		ast.Inspect(part, func(n ast.Node) bool {
			visit(n)
			_, isLiteral := n.(*ast.FuncLit)
			return !isLiteral
		})
	}
}

// inspectCertain is inspectHeader without the operands that && and || may skip.
func inspectCertain(s ast.Stmt, visit func(ast.Node)) {
	var skipped []ast.Expr
	inspectHeader(s, func(n ast.Node) {
		if n == nil || slices.ContainsFunc(skipped, func(e ast.Expr) bool { return e.Pos() <= n.Pos() && n.Pos() < e.End() }) {
			return
		}
		if e, ok := n.(*ast.BinaryExpr); ok && (e.Op == token.LAND || e.Op == token.LOR) {
			skipped = append(skipped, e.Y)
		}
		visit(n)
	})
}

// kindOf returns what the header of s does with c, or "" if it neither uses it nor can block.
func (f *file) kindOf(c *carrier, s ast.Stmt) (k kind) {
	switch s := s.(type) {
	case *ast.RangeStmt:
		if c.isBatch && f.formOf(c, s.X) == copied {
			k = calltrace.SiteRange
		}
	case *ast.ForStmt:
		if c.isBatch && (contains(s.Init, c.value) || contains(s.Cond, c.value)) {
			k = calltrace.SiteRange
		}
	case *ast.SelectStmt:
		k = calltrace.SiteReach
	}

	inspectHeader(s, func(n ast.Node) { k = weightier(k, f.kindOfNode(c, n)) })
	return k
}

func (f *file) kindOfNode(c *carrier, n ast.Node) kind {
	switch n := n.(type) {
	case *ast.CallExpr:
		return f.kindOfCall(c, n)
	case *ast.SendStmt:
		if c.isMessage && f.formOf(c, n.Value) == encoded {
			return f.handOver(c, calltrace.SiteSend, n.Value)
		}
		return weightier(calltrace.SiteReach, f.handOver(c, calltrace.SiteQueue, n.Value))
	case *ast.ReturnStmt:
		return f.handOver(c, calltrace.SiteReturn, slices.DeleteFunc(slices.Clone(n.Results), f.isOwnCall)...)
	case *ast.AssignStmt:
		return f.kindOfAssignment(c, n)
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			return calltrace.SiteReach
		}
	}
	return ""
}

func (f *file) isOwnCall(e ast.Expr) bool {
	call, ok := e.(*ast.CallExpr)
	return ok && f.targetOf(call).isOwn
}

// handOver returns k if one of the values has the contents of c. What is made from a slice may lack any of its elements.
func (f *file) handOver(c *carrier, k kind, values ...ast.Expr) kind {
	if f.strongestForm(c, values) == absent {
		return ""
	}

	switch {
	case !c.isBatch || slices.ContainsFunc(values, func(e ast.Expr) bool { return f.hasWhole(c, e) }):
		return k
	case c.isEntry || k == calltrace.SiteSend:
		return calltrace.SiteForward
	}
	return calltrace.SiteCall // the probes find it again, or lose it here
}

// hasWhole reports whether e is c, or a literal around it.
func (f *file) hasWhole(c *carrier, e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.UnaryExpr:
		return f.hasWhole(c, e.X)
	case *ast.KeyValueExpr:
		return f.hasWhole(c, e.Value)
	case *ast.CompositeLit:
		return slices.ContainsFunc(e.Elts, func(e ast.Expr) bool { return f.hasWhole(c, e) })
	}
	return f.is(c, e) || f.objectOf(e) == c.root
}

// callsOwn reports whether the header of s passes c to a function of the user's.
func (f *file) callsOwn(c *carrier, s ast.Stmt) (calls bool) {
	inspectHeader(s, func(n ast.Node) { calls = calls || f.kindOfNode(c, n) == calltrace.SiteCall })
	return calls
}

func (f *file) kindOfAssignment(c *carrier, s *ast.AssignStmt) (k kind) {
	for i, value := range s.Rhs {
		to := s.Lhs[i]
		if f.isDiscard(c, to, value) {
			return calltrace.SiteDiscard
		}

		// A variable of the scope is followed as derived. Any other place may outlive it.
		v := f.objectOf(to)
		isInScope := v != nil && v.Pos() > c.start && !f.holdsBatch(v.Type())
		isSelf := c.root != nil && f.objectOf(rootOf(to)) == c.root
		if !isInScope && !isSelf && types.ExprString(to) != "_" && !f.isOwnCall(value) {
			k = weightier(k, f.handOver(c, calltrace.SiteKeep, value))
		}
	}
	return k
}

// isDiscard recognises m.To = 0, which etcd's transport skips, and the removal of an element from a slice of messages.
func (f *file) isDiscard(c *carrier, to, value ast.Expr) bool {
	if !c.isMessage || c.isBatch {
		return false
	}

	if field, ok := to.(*ast.SelectorExpr); ok && field.Sel.Name == "To" && f.is(c, field.X) {
		number := f.Info.Types[value].Value
		return number != nil && number.Kind() == constant.Int && constant.Sign(number) == 0
	}

	call, ok := value.(*ast.CallExpr)
	if !ok || c.index == nil || types.ExprString(to) != c.slice {
		return false
	}

	slice, i := c.slice, c.index.Name()
	text := strings.ReplaceAll(types.ExprString(call), " ", "")
	return text == "append("+slice+"[:"+i+"],"+slice+"["+i+"+1:]...)" || text == "slices.Delete("+slice+","+i+","+i+"+1)"
}

func (f *file) kindOfCall(c *carrier, call *ast.CallExpr) kind {
	t := f.targetOf(call)

	// An envelope is also passed as the receiver of its methods.
	args := call.Args
	if s, ok := call.Fun.(*ast.SelectorExpr); ok && f.formOf(c, s.X) == copied && (t.isOwn || strings.HasPrefix(t.name, "Marshal")) {
		args = append(slices.Clip(args), s.X)
	}

	given := f.strongestForm(c, args)
	isFollowed := func(e ast.Expr) bool { return f.formOf(c, e) == copied && f.isFollowedArgument(call, e) }

	switch {
	case given == absent && f.writesFields(c, call):
		return calltrace.SitePart
	case t.isLogger || t.isPure && t.path == "":
		return ""
	case given == absent && t.isPure, f.decodesInto(c, call):
		return ""
	case given == absent:
		return calltrace.SiteReach
	case t.name == "Step" && f.isOfLibrary(t.path):
		return calltrace.SiteStep
	case t.isOwn && slices.ContainsFunc(args, isFollowed):
		return calltrace.SiteCall
	case c.isEntry && f.isAboutMembers(call), c.isEntry && t.isPure && given == copied: // such as slices.Values
		return ""
	case c.isEntry:
		return f.handOver(c, calltrace.SiteUse, args...)
	case t.isPure || f.formOfResult(c, call) == encoded:
		return calltrace.SiteEncode
	case keeperPath.MatchString(t.path) || t.isOwn && given == copied:
		return f.handOver(c, calltrace.SiteKeep, args...)
	case t.isOwn || senderName.MatchString(t.name) || f.returnsError(call):
		return f.handOver(c, calltrace.SiteSend, args...)
	}
	return f.handOver(c, calltrace.SiteKeep, args...)
}

// contentFields are those that a transport needs only to carry a message. It reads the others to route and to count it.
var contentFields = []string{"Index", "LogTerm", "Commit", "Entries"}

// writesFields reports whether a call may send a message field by field, as in w.WriteUint64(m.Index).
func (f *file) writesFields(c *carrier, call *ast.CallExpr) bool {
	t := f.targetOf(call)
	if !c.isMessage || c.isBatch || t.isLogger || !senderName.MatchString(t.name) {
		return false
	}

	for n := range ast.Preorder(call) {
		if s, ok := n.(*ast.SelectorExpr); ok && f.is(c, s.X) && slices.Contains(contentFields, strings.TrimPrefix(s.Sel.Name, "Get")) {
			return true
		}
	}
	return false
}

// isAboutMembers reports whether a call decodes a membership change. A loop that does only that is not meant to apply commands.
func (f *file) isAboutMembers(call *ast.CallExpr) bool {
	return slices.ContainsFunc(operands(call), func(e ast.Expr) bool {
		t := pointee(f.Info.TypeOf(e))
		return f.isNamed(t, "ConfChange") || f.isNamed(t, "ConfChangeV2")
	})
}

// operands returns the arguments of a call, and its receiver or package.
func operands(call *ast.CallExpr) []ast.Expr {
	if s, ok := call.Fun.(*ast.SelectorExpr); ok {
		return append(slices.Clip(call.Args), s.X)
	}
	return call.Args
}

// isFollowedArgument reports whether the parameter for an argument has a type with a carrier, and not an interface.
func (f *file) isFollowedArgument(call *ast.CallExpr, arg ast.Expr) bool {
	signature, ok := f.Info.TypeOf(call.Fun).Underlying().(*types.Signature)
	i := slices.Index(call.Args, arg)
	if !ok || i < 0 || signature.Params().Len() == 0 {
		return false
	}
	return f.isCarrierType(signature.Params().At(min(i, signature.Params().Len()-1)).Type())
}

// decodesInto reports whether a call fills the variable of c. A pointer that the function was given is only passed on.
func (f *file) decodesInto(c *carrier, call *ast.CallExpr) bool {
	if c.root == nil || !decoderName.MatchString(f.targetOf(call).name) {
		return false
	}
	if s, ok := call.Fun.(*ast.SelectorExpr); ok && f.objectOf(rootOf(s.X)) == c.root {
		return isPath(s.X) && (f.is(c, s.X) || f.objectOf(s.X) == c.root)
	}

	return slices.ContainsFunc(call.Args, func(e ast.Expr) bool {
		address, isAddress := e.(*ast.UnaryExpr)
		if isAddress && address.Op == token.AND {
			return f.is(c, address.X) || f.objectOf(address.X) == c.root
		}
		return c.isLocal && f.objectOf(e) == c.root
	})
}

func (f *file) returnsError(call *ast.CallExpr) bool {
	result := f.Info.TypeOf(call)
	if tuple, ok := result.(*types.Tuple); ok && tuple.Len() > 0 {
		result = tuple.At(tuple.Len() - 1).Type()
	}
	return isError(result)
}

// lastUse returns the position of the last statement at any depth that hands c on, or 0. A statement may be nil.
func (f *file) lastUse(c *carrier, list ...ast.Stmt) (last token.Pos) {
	for _, outer := range list {
		if outer == nil {
			continue
		}
		for n := range ast.Preorder(outer) {
			if s, ok := n.(ast.Stmt); ok && isHandOver(f.kindOf(c, s)) {
				last = s.Pos()
			}
		}
	}
	return last
}

func (f *file) passesOn(c *carrier, list ...ast.Stmt) bool {
	return f.lastUse(c, list...) != token.NoPos
}

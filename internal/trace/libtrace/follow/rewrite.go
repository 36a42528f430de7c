package follow

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

// A file is a source file with its pending edits.
type file struct {
	*program
	*goshim.CheckedPackage
	syntax     *ast.File
	path, name string // name is relative to the root

	edits      []goshim.Edit
	probeCount int // the variables that the edits declare
}

// A scope is what surrounds a statement.
type scope struct {
	function    string
	isPredicate bool // the function returns only a bool
	carriers    []*carrier
	outer       []ast.Stmt           // in the function, outermost first
	guard       token.Pos            // of the innermost condition in the function; 0 if none
	opening     token.Pos            // of the innermost block, where declarations go: a goto cannot jump over them there
	checksError bool                 // the innermost if compares an error with nil
	undecoded   map[*ast.IfStmt]bool // see findUndecoded
}

// active returns the carriers whose way a statement decides. In a loop over a slice, that is only the element.
func (sc scope) active() []*carrier {
	single := slices.DeleteFunc(slices.Clone(sc.carriers), func(c *carrier) bool { return c.isBatch })
	if len(single) > 0 {
		return single
	}
	return sc.carriers
}

func (f *file) insert(at token.Pos, text string) {
	f.edits = append(f.edits, goshim.Edit{Offset: int(at - f.syntax.FileStart), Text: text})
}

// add inserts a statement after another, or at the start of a block. Other tracers may wrap the statement that follows, so
// nothing is inserted at its start.
func (f *file) add(at token.Pos, statement string) { f.insert(at, ";"+statement+";") }

func (f *file) declare(sc scope, typeName string) string {
	f.probeCount++
	name := fmt.Sprint("raftdiagProbe", f.probeCount)
	f.add(sc.opening, fmt.Sprintf("var %s %s.%s", name, importName, typeName))
	return name
}

func (f *file) line(at token.Pos) int { return f.Fset.PositionFor(at, false).Line }

// site returns the text of a probe's site. c may be nil.
func (f *file) site(sc scope, c *carrier, k kind, at token.Pos) string {
	s := calltrace.Site{Kind: k, Location: model.Location{File: f.name, Line: f.line(at), Function: sc.function}}
	if c != nil {
		s.Scope = f.line(c.start)
		if sc.guard > c.start {
			s.Guard = f.line(sc.guard)
		}
	}
	return s.Text()
}

func (f *file) rewrite() {
	for _, decl := range f.syntax.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			if d.Body != nil {
				f.rewriteFunction(scope{function: d.Name.Name}, d.Type, d.Body)
			}
		case *ast.GenDecl:
			ast.Inspect(d, func(n ast.Node) bool {
				literal, ok := n.(*ast.FuncLit)
				if ok {
					f.rewriteFunction(scope{function: "func"}, literal.Type, literal.Body)
				}
				return !ok
			})
		}
	}
}

func (f *file) rewriteFunction(outer scope, signature *ast.FuncType, body *ast.BlockStmt) {
	sc := scope{function: outer.function, opening: body.Lbrace + 1, undecoded: f.findUndecoded(body)}
	if signature.Results.NumFields() == 1 {
		sc.isPredicate = types.ExprString(signature.Results.List[0].Type) == "bool"
	}

	// The statements of a literal that does not hand a variable on, such as a comparison, say nothing about it.
	for _, c := range outer.carriers {
		if f.passesOn(c, body) {
			sc.carriers = append(sc.carriers, c)
		}
	}

	if f.isTest(signature) {
		f.add(sc.opening, "defer "+importName+".RaftdiagFlush()")
	}

	var params []*carrier
	for _, field := range signature.Params.List {
		for _, id := range field.Names {
			params = append(params, f.carriersOf(f.Info.Defs[id], nil)...)
		}
	}
	f.rewriteList(f.enter(sc, params, body.Lbrace, sc.opening, body.List), body.List)
}

func (f *file) isTest(signature *ast.FuncType) bool {
	params := signature.Params
	return strings.HasSuffix(f.name, "_test.go") && signature.Results == nil && params.NumFields() == 1 &&
		types.TypeString(f.Info.TypeOf(params.List[0].Type), nil) == "*testing.T"
}

// enter returns sc with new carriers, whose scope is rest and begins at start. It binds them at the position at.
func (f *file) enter(sc scope, carriers []*carrier, start, at token.Pos, rest []ast.Stmt) scope {
	for _, c := range carriers {
		if c.isEntry && c.isBatch && f.isFromLog(c, rest) {
			continue
		}

		c.start = start
		f.derive(c, rest)
		c.lastUse = f.lastUse(c, rest...)
		c.probe = f.declare(sc, "RaftdiagProbe")

		k := calltrace.SiteBind
		if c.isTaken {
			k = calltrace.SiteTake
		}
		if c.batch != nil {
			f.add(at, fmt.Sprintf("%s.In(&%s)", c.probe, c.batch.probe))
		}
		f.add(at, c.bind(f.site(sc, c, k, start), false))
		sc.carriers = append(slices.Clip(sc.carriers), c)
	}
	return sc
}

// defined returns the carriers that a statement, which may be nil, declares. A copy of a carrier is followed as derived.
func (f *file) defined(sc scope, s ast.Stmt) (all []*carrier) {
	add := func(name ast.Expr, values []ast.Expr, i int) {
		id, _ := name.(*ast.Ident)
		v := f.Info.Defs[id]
		if v == nil || slices.ContainsFunc(sc.carriers, func(c *carrier) bool { return !c.isBatch && c.derived[v] == copied }) {
			return
		}

		var value ast.Expr
		if i < len(values) {
			value = values[i]
		}
		for _, c := range f.carriersOf(v, value) {
			c.isTaken = isReceive(value)
			if !c.isEntry || !isLog(value) {
				all = append(all, c)
			}
		}
	}

	switch s := s.(type) {
	case *ast.AssignStmt:
		for i, name := range s.Lhs {
			add(name, s.Rhs, i)
		}
	case *ast.DeclStmt:
		for _, spec := range s.Decl.(*ast.GenDecl).Specs {
			if values, ok := spec.(*ast.ValueSpec); ok {
				for i, name := range values.Names {
					add(name, values.Values, i)
				}
			}
		}
	}
	return all
}

// isLog reports whether e, which may be nil, is a call of Storage.Entries. The log has the committed entries
// too, and storing them is not applying them.
func isLog(e ast.Expr) bool {
	if call, ok := e.(*ast.CallExpr); ok {
		s, ok := call.Fun.(*ast.SelectorExpr)
		return ok && s.Sel.Name == "Entries" && len(call.Args) == 3
	}
	return false
}

// isFromLog reports whether a statement assigns entries of the log to c.
func (f *file) isFromLog(c *carrier, scope []ast.Stmt) bool {
	for _, s := range scope {
		for n := range ast.Preorder(s) {
			if assignment, ok := n.(*ast.AssignStmt); ok && f.is(c, assignment.Lhs[0]) && isLog(assignment.Rhs[0]) {
				return true
			}
		}
	}
	return false
}

func isReceive(e ast.Expr) bool {
	if assertion, ok := e.(*ast.TypeAssertExpr); ok {
		e = assertion.X
	}
	receive, ok := ast.Unparen(e).(*ast.UnaryExpr)
	return ok && receive.Op == token.ARROW
}

// rewriteList probes the statements of the block that sc.opening starts.
func (f *file) rewriteList(sc scope, list []ast.Stmt) {
	before := sc.opening
	for i, s := range list {
		// A goto must not pass the probes by. The label of a loop, a switch or a select has to stay next to it.
		if labeled, ok := s.(*ast.LabeledStmt); ok && !isBreakable(unlabeled(s)) {
			before = labeled.Colon + 1
		}

		s = unlabeled(s)
		forwards := f.probeBefore(sc, s, before)
		f.probeConsumers(sc, s, before)
		f.probeChanges(sc, s, before)
		f.rewriteBlocks(sc, s)
		f.probeDroppedError(sc, s)

		// A statement after the last one could leave a function without its terminating statement.
		before = s.End()
		if i < len(list)-1 || isSimple(s) {
			for _, probe := range forwards {
				f.add(before, probe)
			}
			if check, ok := s.(*ast.IfStmt); !ok || f.successOf(check) == nil {
				f.bindAgain(sc, s, before)
			}
		}
		sc = f.enter(sc, f.defined(sc, s), s.Pos(), before, list[i+1:])
	}
}

func unlabeled(s ast.Stmt) ast.Stmt {
	if labeled, ok := s.(*ast.LabeledStmt); ok {
		return unlabeled(labeled.Stmt)
	}
	return s
}

// isSimple reports whether s cannot be a terminating statement.
func isSimple(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.AssignStmt, *ast.SendStmt:
		return true
	case *ast.ExprStmt:
		call, ok := ast.Unparen(s.X).(*ast.CallExpr)
		return !ok || types.ExprString(call.Fun) != "panic"
	}
	return false
}

// probeBefore adds the probes in front of s, and returns those that belong after it.
func (f *file) probeBefore(sc scope, s ast.Stmt, at token.Pos) (after []string) {
	for _, c := range sc.active() {
		k := f.kindOf(c, s)
		if !isHandOver(k) && sc.guard > c.start {
			k = f.kindOfJump(sc, c, s, k)
		}

		switch site := f.site(sc, c, k, s.Pos()); {
		case k == calltrace.SiteForward && c.isMessage && f.callsOwn(c, s):
			// In send(filter(messages)), the filter runs first.
			f.add(at, c.at(f.site(sc, c, calltrace.SiteCall, s.Pos())))
			after = append(after, c.at(site))
		case c.isBatch && f.readsNow(c, s):
			f.add(at, c.bind(f.site(sc, c, weightier(k, calltrace.SiteReach), s.Pos()), true))
		case k == "", k == calltrace.SiteReach && (c.isBatch || !c.isPassedOn()):
		case c.isEntry && k != calltrace.SiteUse && !(k == calltrace.SiteExit && sc.checksError):
			// Only the errors of a command are reported, so its way needs no probes.
		default:
			f.add(at, c.at(site))
		}
	}
	return after
}

// readsNow reports whether s hands on the slice itself, which may have changed since it was bound.
func (f *file) readsNow(c *carrier, s ast.Stmt) (reads bool) {
	look := func(s ast.Stmt) {
		if c.isBehindPointer() && !f.evaluates(c, s) {
			return
		}

		// A variable that s declares is not in scope before it.
		inspectCertain(s, func(n ast.Node) {
			id, ok := n.(*ast.Ident)
			reads = reads || ok && f.Info.Uses[id] == c.root && isHandOver(f.kindOf(c, s))
		})
	}

	look(s)
	if choice, ok := s.(*ast.SelectStmt); ok {
		for _, clause := range choice.Body.List {
			if comm := clause.(*ast.CommClause).Comm; comm != nil {
				look(comm)
			}
		}
	}
	return reads
}

// bindAgain looks up the carriers that the header of s has written.
func (f *file) bindAgain(sc scope, s ast.Stmt, at token.Pos) {
	switch s.(type) {
	case *ast.GoStmt, *ast.DeferStmt: // the call has not run yet
		return
	}

	for _, c := range sc.carriers {
		var k kind
		isDecoded := false
		inspectHeader(s, func(n ast.Node) {
			if call, ok := n.(*ast.CallExpr); ok && f.decodesInto(c, call) {
				k = calltrace.SiteBind
			}
		})
		inspectCertain(s, func(n ast.Node) {
			call, ok := n.(*ast.CallExpr)
			isDecoded = isDecoded || ok && f.decodesInto(c, call) && sureDecoderName.MatchString(f.targetOf(call).name)
		})

		assignment, ok := s.(*ast.AssignStmt)
		isTarget := func(e ast.Expr) bool { return c.root != nil && (f.is(c, e) || f.objectOf(e) == c.root) }
		if ok && slices.ContainsFunc(assignment.Lhs, isTarget) && slices.Contains(sc.active(), c) {
			k = calltrace.SiteBind
			if isReceive(assignment.Rhs[0]) {
				k = calltrace.SiteTake
			}
		}

		switch {
		case k == "" || !f.isVisible(c, at):
		case isDecoded:
			f.bindDecoded(c, f.site(sc, c, k, s.Pos()), at)
		default:
			isAssigned := ok && slices.ContainsFunc(assignment.Lhs, func(e ast.Expr) bool { return f.is(c, e) })
			f.add(at, c.bind(f.site(sc, c, k, s.Pos()), isAssigned))
		}
	}
}

// isVisible reports whether no other declaration hides the variable of c at a position.
func (f *file) isVisible(c *carrier, at token.Pos) bool {
	_, found := f.Types.Scope().Innermost(at-1).LookupParent(c.root.Name(), at)
	return found == c.root
}

// rewriteBlocks probes the blocks and the function literals in s.
func (f *file) rewriteBlocks(sc scope, s ast.Stmt) {
	rewriteLiterals := func(s ast.Stmt) {
		inspectHeader(s, func(n ast.Node) {
			if literal, ok := n.(*ast.FuncLit); ok {
				f.rewriteFunction(sc, literal.Type, literal.Body)
			}
		})
	}
	rewriteLiterals(s)
	for _, part := range header(s) {
		f.wrapReads(sc, part)
	}

	sc.outer = append(slices.Clip(sc.outer), s)
	switch s := s.(type) {
	case *ast.BlockStmt:
		sc.opening = s.Lbrace + 1
		f.rewriteList(sc, s.List)
	case *ast.IfStmt:
		f.rewriteIf(sc, s)
	case *ast.ForStmt:
		var index types.Object
		if init, ok := s.Init.(*ast.AssignStmt); ok {
			index = f.objectOf(init.Lhs[0])
		}
		f.rewriteLoop(sc, s.Body, nil, f.elementOf(index, s.Body, s.Init, s.Cond))
	case *ast.RangeStmt:
		values := slices.Concat(f.carriersOf(f.objectOf(s.Key), nil), f.carriersOf(f.objectOf(s.Value), nil))
		for _, c := range values {
			_, c.isTaken = f.Info.TypeOf(s.X).Underlying().(*types.Chan)
		}
		f.rewriteLoop(sc, s.Body, values, f.elementOf(f.objectOf(s.Key), s.Body, s.X))
	case *ast.SwitchStmt:
		f.rewriteSwitch(sc, s, s.Body)
	case *ast.TypeSwitchStmt:
		f.rewriteSwitch(sc, s, s.Body)
	case *ast.SelectStmt:
		f.rewriteSelect(sc, s)
	}
}

func (f *file) rewriteLoop(sc scope, body *ast.BlockStmt, values []*carrier, element *carrier) {
	switch {
	case element == nil:
	case len(values) == 0:
		values = []*carrier{element}
	default:
		values[0].slice = element.slice
		values[0].index = element.index
	}

	for _, c := range values {
		c.batch = f.batchOf(sc, c, sc.outer[len(sc.outer)-1])
	}

	sc.opening = body.Lbrace + 1
	f.rewriteList(f.enter(sc, values, body.Lbrace, sc.opening, body.List), body.List)
}

// skipProbes returns the probes for a branch that does not hand a message on, although another branch of its statement s
// does, and no later statement. A branch that ends in a jump has its own probe. at is the place of an empty branch.
func (f *file) skipProbes(sc scope, s ast.Stmt, branch []ast.Stmt, at token.Pos, others ...ast.Stmt) (probes []string) {
	if len(branch) > 0 {
		switch branch[len(branch)-1].(type) {
		case *ast.ReturnStmt, *ast.BranchStmt:
			return nil
		}
		at = branch[0].Pos()
	}

	for _, c := range sc.active() {
		if c.isMessage && c.lastUse < s.End() && !f.passesOn(c, branch...) && f.passesOn(c, others...) {
			probes = append(probes, c.at(f.site(sc, c, calltrace.SiteSkip, at)))
		}
	}
	return probes
}

func (f *file) rewriteIf(sc scope, s *ast.IfStmt) {
	checked, _ := f.checkedError(s.Cond)
	sc.guard, sc.checksError = s.Cond.Pos(), checked != ""
	success := f.successOf(s)

	branch := func(node ast.Stmt, opening token.Pos, list []ast.Stmt, other ast.Stmt) {
		sc := sc
		sc.opening = opening
		for _, probe := range slices.Concat(f.errorProbes(sc, s, node == s.Body), f.skipProbes(sc, s, list, s.Pos(), other)) {
			f.add(opening, probe)
		}

		if node == success {
			f.bindAgain(sc, s, opening)
		}
		if node == s.Body {
			sc = f.enter(sc, f.defined(sc, s.Init), s.Body.Lbrace, opening, list)
		}
		f.rewriteList(sc, list)
	}
	branch(s.Body, s.Body.Lbrace+1, s.Body.List, s.Else)

	switch other := s.Else.(type) {
	case *ast.BlockStmt:
		branch(other, other.Lbrace+1, other.List, s.Body)
	case *ast.IfStmt:
		// A block gives the probes a place in front of the next condition.
		f.insert(other.Pos(), "{")
		branch(other, other.Pos(), []ast.Stmt{other}, s.Body)
		f.insert(other.End(), "}")
	default:
		if probes := slices.Concat(f.errorProbes(sc, s, false), f.skipProbes(sc, s, nil, s.Pos(), s.Body)); len(probes) > 0 {
			f.insert(s.End(), " else { "+strings.Join(probes, "; ")+" }")
		}
	}
}

func (f *file) rewriteSwitch(sc scope, s ast.Stmt, body *ast.BlockStmt) {
	hasDefault := false
	for _, node := range body.List {
		clause := node.(*ast.CaseClause)
		hasDefault = hasDefault || clause.List == nil
		for _, e := range clause.List {
			f.wrapReads(sc, e)
		}

		sc := sc
		sc.guard = clause.Pos()
		sc.opening = clause.Colon + 1
		for _, probe := range f.skipProbes(sc, s, clause.Body, clause.Pos(), body) {
			f.add(sc.opening, probe)
		}

		inner := f.enter(sc, f.carriersOf(f.Info.Implicits[clause], nil), clause.Colon, sc.opening, clause.Body)
		f.rewriteList(inner, clause.Body)
	}

	// A message that no case matches needs a probe too.
	sc.guard = body.Lbrace
	if probes := f.skipProbes(sc, s, nil, s.Pos(), body); !hasDefault && len(probes) > 0 {
		f.insert(body.Rbrace, "; default: "+strings.Join(probes, "; "))
	}
}

func (f *file) rewriteSelect(sc scope, s *ast.SelectStmt) {
	// offers has the case that tries to send each message.
	offers := map[*carrier]*ast.CommClause{}
	for _, node := range s.Body.List {
		clause := node.(*ast.CommClause)
		for _, c := range sc.active() {
			if _, isSend := clause.Comm.(*ast.SendStmt); isSend && c.isMessage && isHandOver(f.kindOf(c, clause.Comm)) {
				offers[c] = clause
			}
		}
	}

	for _, node := range s.Body.List {
		clause := node.(*ast.CommClause)
		sc := sc
		sc.guard = clause.Pos()
		sc.opening = clause.Colon + 1

		for _, c := range sc.active() {
			switch {
			case offers[c] == nil:
			case clause.Comm == nil:
				full := sc
				full.guard = offers[c].Pos()
				f.add(sc.opening, c.at(f.site(full, c, calltrace.SiteFull, clause.Pos())))
			case isHandOver(f.kindOf(c, clause.Comm)):
				f.add(sc.opening, c.at(f.site(sc, c, f.kindOf(c, clause.Comm), clause.Pos())))
			}
		}

		if clause.Comm != nil {
			f.wrapReads(sc, clause.Comm)
			f.bindAgain(sc, clause.Comm, sc.opening)
		}
		f.rewriteList(f.enter(sc, f.defined(sc, clause.Comm), clause.Colon, sc.opening, clause.Body), clause.Body)
	}
}

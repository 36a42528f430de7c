package instrument

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
	"github.com/raftdiag/raftdiag/model"
)

// A function is a function or method of the program, outside its test files.
type function struct {
	*ast.FuncDecl
	cursor    inspector.Cursor
	signature *types.Signature
	callers   []inspector.Cursor
}

// param returns a parameter, or nil.
func (f *function) param(i int) *types.Var {
	if i >= f.signature.Params().Len() {
		return nil
	}
	return f.signature.Params().At(i)
}

func (f *function) hasHandlerShape() bool {
	if f.Recv == nil || !f.Name.IsExported() || f.signature.Params().Len() != 2 {
		return false
	}
	results := f.signature.Results()
	return isPointer(f.param(1).Type()) && (results.Len() == 0 || isError(results.At(0).Type()))
}

// returnsIndex reports whether f has the form of the course's Start: a command in; index, term and isLeader out.
func (f *function) returnsIndex() bool {
	results := f.signature.Results()
	return f.signature.Params().Len() == 1 && results.Len() == 3 && isBool(results.At(2).Type()) && isInteger(results.At(0).Type())
}

// index collects the functions, their callers and the labelled fields.
func (p *program) index() {
	p.syntax = inspector.New(p.Syntax).Root()
	p.byObject = map[types.Object]*function{}
	p.requests = map[types.Type]*request{}
	p.replies = map[types.Type]*reply{}
	p.handlers = map[*function]*request{}
	p.asserted = map[*types.Var]*types.Var{}

	for c := range p.syntax.Preorder((*ast.FuncDecl)(nil)) {
		if d := c.Node().(*ast.FuncDecl); d.Body != nil && !strings.HasSuffix(p.Fset.File(d.Pos()).Name(), "_test.go") {
			f := &function{FuncDecl: d, cursor: c, signature: p.TypesInfo.Defs[d.Name].Type().(*types.Signature)}
			p.functions = append(p.functions, f)
			p.byObject[p.TypesInfo.Defs[d.Name]] = f
		}
	}

	for c := range p.syntax.Preorder((*ast.CallExpr)(nil)) {
		if f := p.callee(c.Node()); f != nil && p.functionAt(c) != nil {
			f.callers = append(f.callers, c)
		}
	}

	p.readLabels()
}

// callee returns the program's function that n calls, or nil.
func (p *program) callee(n ast.Node) *function {
	if call, ok := n.(*ast.CallExpr); ok {
		return p.byObject[typeutil.Callee(p.TypesInfo, call)]
	}
	return nil
}

func (p *program) functionAt(c inspector.Cursor) *function {
	for d := range c.Enclosing((*ast.FuncDecl)(nil)) {
		return p.byObject[p.TypesInfo.Defs[d.Node().(*ast.FuncDecl).Name]]
	}
	return nil
}

func (p *program) typeOf(e ast.Expr) types.Type {
	if t := p.TypesInfo.TypeOf(e); t != nil {
		return t
	}
	return types.Typ[types.Invalid]
}

// fieldAt returns the field that n selects, or nil.
func (p *program) fieldAt(n ast.Node) (v *types.Var) {
	if s, ok := n.(*ast.SelectorExpr); ok {
		v, _ = p.TypesInfo.Uses[s.Sel].(*types.Var)
	}
	return v
}

func (p *program) selects(n ast.Node, f field) bool { return f != nil && p.fieldAt(n) == f.last() }

func (p *program) isMethod(f *function) bool {
	return f.Recv != nil && deref(f.signature.Recv().Type()) == p.raft
}

func (p *program) returnsRaft(f *function) bool {
	return f.signature.Results().Len() > 0 && types.AssignableTo(types.NewPointer(p.raft), f.signature.Results().At(0).Type())
}

// nodeIn returns an expression for the Raft struct that f works on, or "".
func (p *program) nodeIn(f *function) string {
	isNode := func(t types.Type) bool { return types.Identical(t, types.NewPointer(p.raft)) }
	receiver := f.signature.Recv()
	for _, v := range slices.AppendSeq([]*types.Var{receiver}, f.signature.Params().Variables()) {
		if isNamed(v) && isNode(v.Type()) {
			return v.Name()
		}
	}

	if isNamed(receiver) {
		if inner := p.fieldsOf(receiver.Type()).take("raft", isNode, `^\w+$`); inner != nil {
			return receiver.Name() + "." + inner.String()
		}
	}
	return ""
}

func isNamed(v *types.Var) bool { return v != nil && v.Name() != "" && v.Name() != "_" }

// reaches reports whether test holds for a node in root, or in a function that it calls on the same goroutine.
func (p *program) reaches(root ast.Node, test func(ast.Node) bool) (found bool) {
	seen := map[*function]bool{nil: true}
	var visit func(ast.Node) bool
	visit = func(n ast.Node) bool {
		if _, isGo := n.(*ast.GoStmt); isGo || found || n == nil {
			return false
		}

		found = test(n)
		if f := p.callee(n); !seen[f] {
			seen[f] = true
			ast.Inspect(f.Body, visit)
		}
		return true
	}

	ast.Inspect(root, visit)
	return found
}

// called returns the name of the function or method that n calls, and what it is selected from.
func called(n ast.Node) (name string, receiver ast.Expr) {
	if call, ok := n.(*ast.CallExpr); ok {
		switch fun := call.Fun.(type) {
		case *ast.Ident:
			return fun.Name, nil
		case *ast.SelectorExpr:
			return fun.Sel.Name, fun.X
		}
	}
	return "", nil
}

// calls returns a test for a call of any of the names.
func calls(names ...string) func(ast.Node) bool {
	return func(n ast.Node) bool {
		name, _ := called(n)
		return slices.Contains(names, name)
	}
}

func isReceive(n ast.Node) bool {
	u, ok := n.(*ast.UnaryExpr)
	return ok && u.Op == token.ARROW
}

// isPure reports whether e can be evaluated twice.
func (p *program) isPure(e ast.Expr) bool {
	return !p.reaches(e, func(n ast.Node) bool {
		call, isCall := n.(*ast.CallExpr)
		return isCall && !p.TypesInfo.Types[call.Fun].IsType() || isReceive(n)
	})
}

func (p *program) siteOf(pos token.Pos) int {
	file := slices.IndexFunc(p.Syntax, func(f *ast.File) bool { return f.FileStart <= pos && pos <= f.FileEnd })
	return (file+1)*probe.SitesPerFile + p.Fset.PositionFor(pos, false).Line
}

// A place is a line of the program.
type place struct {
	model.Location
	in *function
}

// findPlaces describes each line of each function, by site.
func (p *program) findPlaces() map[int]*place {
	places := map[int]*place{}
	for _, f := range p.functions {
		path, _ := filepath.Rel(p.root, p.Fset.File(f.Pos()).Name()) // both are absolute
		for site, end := p.siteOf(f.Pos()), p.siteOf(f.End()); site <= end; site++ {
			at := model.Location{File: filepath.ToSlash(path), Line: site % probe.SitesPerFile, Function: f.Name.Name}
			places[site] = &place{Location: at, in: f}
		}

		for c := range f.cursor.Preorder((*ast.IfStmt)(nil)) {
			p.addGuards(places, f, c)
		}
	}
	return places
}

// addGuards notes the functions that the condition of an if statement calls, on each line that it guards. Inner ones come first.
func (p *program) addGuards(places map[int]*place, f *function, c inspector.Cursor) {
	const mostGuards = 3

	s := c.Node().(*ast.IfStmt)
	end := s.End()
	if n := len(s.Body.List); n > 0 {
		switch s.Body.List[n-1].(type) {
		case *ast.ReturnStmt, *ast.BranchStmt: // an early exit guards the rest of the block
			end = c.Parent().Node().End()
		}
	}

	helpers := p.helpersIn(f, s.Cond)
	for site, last := p.siteOf(s.Pos()), p.siteOf(end); site <= last; site++ {
		outer := slices.DeleteFunc(places[site].Guards, func(name string) bool { return slices.Contains(helpers, name) })
		all := slices.Concat(helpers, outer)
		places[site].Guards = all[:min(len(all), mostGuards)]
	}
}

// helpersIn returns the functions that a condition calls, directly or to define one of its flags.
func (p *program) helpersIn(f *function, condition ast.Expr) (names []string) {
	for n := range ast.Preorder(condition) {
		if value := p.definitionOfFlag(f, n); value != nil {
			n = value
		}

		helper := p.callee(n)
		if helper == nil || calls("killed", "min", "max", "Min", "Max")(n) || p.reaches(n, calls("Call")) {
			continue // irrelevant to Raft's rules
		}
		if !slices.Contains(names, helper.Name.Name) {
			names = append(names, helper.Name.Name)
		}
	}
	return names
}

// definitionOfFlag returns the value that declares n, if that is a boolean variable of f, or nil.
func (p *program) definitionOfFlag(f *function, n ast.Node) ast.Expr {
	id, ok := n.(*ast.Ident)
	if !ok || p.TypesInfo.Uses[id] == nil || !isBool(p.typeOf(id)) {
		return nil
	}

	pos := p.TypesInfo.Uses[id].Pos()
	if definition, ok := f.cursor.FindByPos(pos, pos+1); ok {
		if a, ok := definition.Parent().Node().(*ast.AssignStmt); ok && len(a.Rhs) == 1 {
			return a.Rhs[0]
		}
	}
	return nil
}

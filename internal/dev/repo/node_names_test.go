package repo

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
	"testing"
)

var (
	namingPackages = regexp.MustCompile(`/raftdiag/(hypotheses|timeline)(/|$)`)

	// printsIDs matches the types whose text has the ID of a node.
	printsIDs = regexp.MustCompile(`^(\*|\[\])*[\w./]+/(model\.(NodeID|Config|Event)|timeline\.Channel)$`)
)

// idPrinters are the functions that may turn an ID into text, with the reason.
var idPrinters = map[string]string{
	"timeline.String":           "a Channel prints itself for tests, and the judges may not print one",
	"history.FindByID":          "it looks up the ID that a server has logged",
	"serverlogs.describeConfig": "likewise",
}

// The ID of a named node is a hash, so a judge turns an ID into text only through a [model.Namer].
func TestNodesAreNamed(t *testing.T) {
	exempted := map[string]bool{}
	for _, p := range loadSource(t) {
		if !namingPackages.MatchString(p.PkgPath) {
			continue
		}

		for _, file := range p.Syntax {
			for _, decl := range file.Decls {
				name := ""
				if f, ok := decl.(*ast.FuncDecl); ok {
					name = p.Types.Name() + "." + f.Name.Name
				}

				for _, x := range listPrintedIDs(p.TypesInfo, decl) {
					if idPrinters[name] != "" {
						exempted[name] = true
						continue
					}
					t.Errorf("%s may print the hash of a name (hint: use NodeName, say.ID or say.Node)", p.Fset.Position(x.Pos()))
				}
			}
		}
	}

	for name := range idPrinters {
		if !exempted[name] {
			t.Errorf("%s prints no ID, or this test misses how it does", name)
		}
	}
}

// listPrintedIDs returns the values with IDs whose String is used, or that become an interface, as for fmt and templates.
func listPrintedIDs(info *types.Info, decl ast.Decl) (found []ast.Expr) {
	check := func(x ast.Expr) {
		// A constant is no hash.
		if v := info.Types[x]; v.Type != nil && v.Value == nil && printsIDs.MatchString(types.Unalias(v.Type).String()) {
			found = append(found, x)
		}
	}
	checkAs := func(target types.Type, x ast.Expr) {
		if target != nil && types.IsInterface(target) {
			check(x)
		}
	}

	for node := range ast.Preorder(decl) {
		switch n := node.(type) {
		case *ast.SelectorExpr:
			if n.Sel.Name == "String" {
				check(n.X)
			}
		case *ast.CallExpr:
			for i, arg := range n.Args {
				checkAs(parameterType(info, n, i), arg)
			}
		case *ast.AssignStmt:
			for i := range min(len(n.Lhs), len(n.Rhs)) {
				checkAs(info.TypeOf(n.Lhs[i]), n.Rhs[i])
			}

		case *ast.CompositeLit:
			container, ok := info.TypeOf(n).Underlying().(interface{ Elem() types.Type })
			if !ok {
				continue
			}
			for _, x := range n.Elts {
				if pair, hasKey := x.(*ast.KeyValueExpr); hasKey {
					x = pair.Value
				}
				checkAs(container.Elem(), x)
			}
		case *ast.FuncLit: // that renders a say.Value
			if !strings.HasSuffix(info.TypeOf(n).String(), ") any") {
				continue
			}
			for inner := range ast.Preorder(n.Body) {
				if r, ok := inner.(*ast.ReturnStmt); ok && len(r.Results) == 1 {
					check(r.Results[0])
				}
			}
		}
	}
	return found
}

// parameterType returns the type that an argument of a call or of a conversion gets, or nil.
func parameterType(info *types.Info, call *ast.CallExpr, i int) types.Type {
	f, ok := info.TypeOf(call.Fun).Underlying().(*types.Signature)
	if !ok {
		return info.TypeOf(call.Fun)
	}

	last := f.Params().Len() - 1
	if last < 0 {
		return nil
	}
	t := f.Params().At(min(i, last)).Type()
	if list, ok := t.(*types.Slice); ok && f.Variadic() && i >= last {
		return list.Elem()
	}
	return t
}

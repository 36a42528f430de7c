package repo

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// serverJudges lists the files and folders that word the claims of servers' own logs, status outputs and data directories.
var serverJudges = []string{
	"/hypotheses/internal/servers/",
	"/hypotheses/internal/why/openraft/",
	"/hypotheses/fatal_line.go",
	"/hypotheses/unknown_error.go",
	"/hypotheses/unread.go",
	"/hypotheses/internal/decision/choose_then.go",
	"/hypotheses/internal/decision/log_level.go",
	"/hypotheses/internal/decision/merge_openraft.go",
	"/hypotheses/answer/recovery.go",
}

// Apart from the judges of servers, only answer.Conclude sets the state or the headline of an answer.
func TestOneFunctionConcludes(t *testing.T) {
	sweep.OnlyFull(t)
	const root = "github.com/raftdiag/raftdiag"
	config := &packages.Config{Mode: packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo, BuildFlags: []string{"-pgo=off"}}
	list, err := packages.Load(config, root+"/model", root+"/hypotheses/...", root+"/internal/command/analysis",
		root+"/internal/command/testrun", root+"/report/screen", root+"/internal/command/stress", root+"/diagnose", root+"/report",
		root+"/internal/command/watch", root+"/cmd/raftdiag")
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatal("load the packages:", err)
	}

	// Packages that are loaded from their export data have objects of their own, so fields are compared by their place.
	placeOf := func(o types.Object) string {
		at := list[0].Fset.Position(o.Pos())
		return fmt.Sprint(o.Name(), filepath.Base(at.Filename), at.Line)
	}
	shared := list[slices.IndexFunc(list, func(p *packages.Package) bool { return p.ID == root+"/model" })].Types
	var guarded []string
	for _, name := range []string{"State", "Headline"} {
		field, _, _ := types.LookupFieldOrMethod(shared.Scope().Lookup("Answer").Type(), true, shared, name)
		guarded = append(guarded, placeOf(field))
	}

	concluded := 0
	for _, p := range list {
		for _, file := range p.Syntax {
			for _, name := range listWritten(file) {
				at, field := p.Fset.Position(name.Pos()), p.TypesInfo.Uses[name]
				isIn := func(part string) bool { return strings.Contains(filepath.ToSlash(at.Filename), part) }

				switch {
				case field == nil || !slices.Contains(guarded, placeOf(field)), slices.ContainsFunc(serverJudges, isIn):
				case isIn("/hypotheses/answer/conclude.go"):
					concluded++
				default:
					t.Errorf("%s sets the %s of an answer (hint: give answer.Conclude a subject)", at, name.Name)
				}
			}
		}
	}
	if concluded != len(guarded) {
		t.Errorf("conclude.go sets the two fields %d times, want once each", concluded)
	}
}

// listWritten returns the fields that a file assigns, initialises or takes the address of.
func listWritten(file *ast.File) (names []*ast.Ident) {
	add := func(targets ...ast.Expr) {
		for _, x := range targets {
			if field, ok := x.(*ast.SelectorExpr); ok {
				names = append(names, field.Sel)
			}
		}
	}

	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.AssignStmt:
			add(n.Lhs...)
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				add(n.X)
			}
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok {
				names = append(names, key)
			}
		}
	}
	return names
}

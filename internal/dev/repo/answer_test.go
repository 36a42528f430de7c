package repo

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

const modelPath = "github.com/raftdiag/raftdiag/model"

// answerFile matches those that make an answer, one for each of the two judges. Masking and redaction work on a copy, by reflection.
var answerFile = regexp.MustCompile(`/hypotheses/(answer/choose|internal/programs/derive/answer)\.go$`)

var findingTypes = []string{"Finding", "StateFinding", "CauseFinding", "Findings"}

// loadSource returns the packages of the product, with their types.
func loadSource(t *testing.T) []*packages.Package {
	t.Helper()
	sweep.OnlyFull(t)

	list, err := loadModule()
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatal("load the packages:", err)
	}

	// Graders and test tables write the answers that they expect, and read the sentences of others.
	return slices.DeleteFunc(slices.Clone(list), func(p *packages.Package) bool { return strings.Contains(p.PkgPath, "/internal/dev/") })
}

var loadModule = sync.OnceValues(func() ([]*packages.Package, error) {
	config := &packages.Config{Mode: packages.NeedName | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo,
		BuildFlags: []string{"-pgo=off"}}
	return packages.Load(config, "github.com/raftdiag/raftdiag/...")
})

// Only one file of a judge makes an answer or assigns to one. A function assigns only to a finding that it has made itself.
func TestAnswerIsMadeOnce(t *testing.T) {
	made := 0
	for _, p := range loadSource(t) {
		for _, file := range p.Syntax {
			s := sourceFile{p.TypesInfo, file}
			name := filepath.ToSlash(p.Fset.Position(file.Pos()).Filename)

			for _, at := range s.listAnswerWrites() {
				made++
				if !answerFile.MatchString(name) {
					t.Errorf("%s makes or changes an answer (hint: make it a finding, or an input of Choose)", p.Fset.Position(at))
				}
			}
			for _, at := range s.listFindingChanges() {
				t.Errorf("%s changes a finding that another function has made (hint: return a new one)", p.Fset.Position(at))
			}
		}
	}
	if made == 0 {
		t.Error("no answer is made, so this test misses how that is done")
	}
}

type sourceFile struct {
	info *types.Info
	*ast.File
}

// isOf reports whether x has one of some types of package model, or points to one.
func (s sourceFile) isOf(x ast.Expr, names ...string) bool {
	t := s.info.TypeOf(x)
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == modelPath && slices.Contains(names, named.Obj().Name())
}

// findOwner returns the variable through which an assignment to target writes into a value of one of some types. ok is false if it
// writes into none.
func (s sourceFile) findOwner(target ast.Expr, names ...string) (owner *ast.Ident, ok bool) {
	for {
		switch x := ast.Unparen(target).(type) {
		case *ast.IndexExpr:
			target = x.X
		case *ast.StarExpr:
			target, ok = x.X, ok || s.isOf(x.X, names...)
		case *ast.SelectorExpr:
			target, ok = x.X, ok || s.isOf(x.X, names...) || s.isPromotedFrom(x, names)
		case *ast.Ident:
			return x, ok
		default:
			return nil, ok
		}
	}
}

// isPromotedFrom reports whether a selector reaches its field through an embedded value of one of some types.
func (s sourceFile) isPromotedFrom(x *ast.SelectorExpr, names []string) bool {
	selection := s.info.Selections[x]
	if selection == nil {
		return false
	}

	t := selection.Recv()
	for _, i := range selection.Index()[:len(selection.Index())-1] {
		if pointer, ok := t.Underlying().(*types.Pointer); ok {
			t = pointer.Elem()
		}
		field := t.Underlying().(*types.Struct).Field(i)
		t = field.Type()
		if slices.Contains(names, field.Name()) && strings.Contains(t.String(), modelPath+".") {
			return true
		}
	}
	return false
}

// listAnswerWrites returns the assignments to an answer, and the literals that give one a value.
func (s sourceFile) listAnswerWrites() (writes []token.Pos) {
	for node := range ast.Preorder(s.File) {
		switch n := node.(type) {
		case *ast.CompositeLit:
			if len(n.Elts) > 0 && s.isOf(n, "Answer") {
				writes = append(writes, n.Pos())
			}
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				if _, ok := s.findOwner(target, "Answer"); ok {
					writes = append(writes, target.Pos())
				}
			}
		}
	}
	return writes
}

// listFindingChanges returns the assignments to a finding other than through a local variable that holds a new one.
func (s sourceFile) listFindingChanges() (changes []token.Pos) {
	isNew := map[types.Object]bool{}
	for node := range ast.Preorder(s.File) {
		switch n := node.(type) {
		case *ast.ValueSpec:
			for _, name := range n.Names {
				isNew[s.info.Defs[name]] = len(n.Values) == 0
			}

		case *ast.AssignStmt:
			for i, target := range n.Lhs {
				if name, ok := target.(*ast.Ident); ok && s.info.Defs[name] != nil {
					isNew[s.info.Defs[name]] = makesValue(n.Rhs[min(i, len(n.Rhs)-1)])
				} else if owner, ok := s.findOwner(target, findingTypes...); ok && (owner == nil || !isNew[s.info.Uses[owner]]) {
					changes = append(changes, target.Pos())
				}
			}
		}
	}
	return changes
}

// makesValue reports whether x is a literal or the result of a call. A copy is neither.
func makesValue(x ast.Expr) bool {
	switch x := ast.Unparen(x).(type) {
	case *ast.CompositeLit, *ast.CallExpr:
		return true
	case *ast.UnaryExpr:
		_, isLiteral := x.X.(*ast.CompositeLit)
		return isLiteral
	}
	return false
}

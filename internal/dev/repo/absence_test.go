package repo

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// basisFiles may use the basis absent as a value: to declare it, to list it in the schema, and to give it to a proof.
var basisFiles = []string{"model/finding.go", "internal/dev/schemagen/report_enums.go", "timeline/absence.go"}

// A finding gets the basis absent only from AbsenceProof.Basis. Other code may only compare with it.
func TestOnlyProofMakesAbsent(t *testing.T) {
	for _, s := range readSources(t) {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, s.path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}

		switch uses := listAbsentValues(file); {
		case !slices.Contains(basisFiles, s.path):
			for _, at := range uses {
				t.Errorf("%s makes the basis absent (hint: call Basis on the result of ProveAbsence)", files.Position(at))
			}
		case len(uses) != 1:
			t.Errorf("%s has the basis absent as a value %d times, want once", s.path, len(uses))
		}
	}
}

func TestListAbsentValues(t *testing.T) {
	for statement, want := range map[string]int{
		`return model.AbsentBasis`:                     1,
		`use(model.Finding{Basis: model.AbsentBasis})`: 1,
		`use(model.Finding{Basis: "absent"})`:          1,
		`f.Basis = "absent"`:                           1,
		`use(model.Basis("absent"))`:                   1,
		`use(f.Basis != model.AbsentBasis)`:            0,
		`switch b { case model.AbsentBasis: }`:         0,
		`use(Say("absent"))`:                           0,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() {"+statement+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(listAbsentValues(file)); got != want {
			t.Errorf("%s: got %d, want %d", statement, got, want)
		}
	}
}

// listAbsentValues returns where a file names the basis absent other than in a comparison, or spells it as a string.
func listAbsentValues(file *ast.File) (uses []token.Pos) {
	isCompared := map[*ast.Ident]bool{}
	noteString := func(target, value ast.Expr) {
		literal, isLiteral := value.(*ast.BasicLit)
		isAbsent := isLiteral && literal.Value == `"absent"`
		if name := lastName(target); isAbsent && name != nil && strings.HasSuffix(name.Name, "Basis") {
			uses = append(uses, value.Pos())
		}
	}

	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.BinaryExpr:
			if n.Op == token.EQL || n.Op == token.NEQ {
				isCompared[lastName(n.X)], isCompared[lastName(n.Y)] = true, true
			}
		case *ast.CaseClause:
			for _, x := range n.List {
				isCompared[lastName(x)] = true
			}
		case *ast.Ident:
			if n.Name == "AbsentBasis" && !isCompared[n] {
				uses = append(uses, n.Pos())
			}

		case *ast.KeyValueExpr:
			noteString(n.Key, n.Value)
		case *ast.AssignStmt:
			for i, value := range n.Rhs {
				noteString(n.Lhs[i], value)
			}
		case *ast.CallExpr:
			for _, value := range n.Args {
				noteString(n.Fun, value)
			}
		}
	}
	return uses
}

// lastName returns the name that x is or ends in, or nil.
func lastName(x ast.Expr) *ast.Ident {
	if selector, ok := x.(*ast.SelectorExpr); ok {
		return selector.Sel
	}
	name, _ := x.(*ast.Ident)
	return name
}

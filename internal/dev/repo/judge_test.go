package repo

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
	"testing"
)

const judgeOfPrograms = "hypotheses/internal/programs/"

// reportTypes may be named only by the package that derives the report.
var reportTypes = []string{"Group", "Episode", "Violation", "HypothesisResult", "Answer", "Report", "Verdict", "RunVerdict", "AnswerState"}

// The judge of programs keeps its construction: judges state findings, one package chooses among them, and one derives the report.
func TestConstructionOfJudge(t *testing.T) {
	checked := 0
	for _, s := range readSources(t) {
		name, isOfJudge := strings.CutPrefix(s.path, judgeOfPrograms)
		if !isOfJudge {
			continue
		}

		file, err := parser.ParseFile(token.NewFileSet(), s.path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, problem := range checkConstruction(path.Dir(name), file) {
			t.Errorf("%s %s", s.path, problem)
		}
		checked++
	}
	if checked == 0 {
		t.Fatalf("%s has no sources", judgeOfPrograms)
	}
}

func TestCheckConstruction(t *testing.T) {
	for _, c := range []struct {
		pkg, source string
		problems    int
	}{
		{"paths", `var e model.Episode`, 1},
		{"derive", `var e model.Episode`, 0},
		{"paths", `import "github.com/raftdiag/raftdiag/hypotheses/answer"`, 1},
		{"paths", `func weaken(all []finding.Finding) []finding.Finding`, 1},
		{"paths", `func judge(r run.Run) []finding.Finding`, 0},
		{"choose", `func Choose(all []finding.Finding) []finding.Finding`, 0},
		{"finding", `func (f Finding) WithCause() Finding`, 1},
		{"finding", `type Finding struct{ Says string }`, 1},
		{"derive", `func f(g *model.Group) { g.Verdict = v }`, 1},
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+c.source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := checkConstruction(c.pkg, file); len(got) != c.problems {
			t.Errorf("%s in %s: got %q, want %d problems", c.source, c.pkg, got, c.problems)
		}
	}
}

// checkConstruction returns how a file of one of the judge's packages crosses a boundary.
func checkConstruction(pkg string, file *ast.File) (problems []string) {
	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.ImportSpec:
			if strings.Contains(n.Path.Value, "/hypotheses") && !strings.Contains(n.Path.Value, judgeOfPrograms) {
				problems = append(problems, "imports "+n.Path.Value+" of another judge")
			}

		case *ast.SelectorExpr:
			isOfModel := lastName(n.X) != nil && lastName(n.X).Name == "model"
			if pkg != "derive" && isOfModel && slices.Contains(reportTypes, n.Sel.Name) {
				problems = append(problems, "names model."+n.Sel.Name)
			}

		case *ast.FuncDecl:
			takesFinding := mentionsFinding(n.Recv) || mentionsFinding(n.Type.Params)
			if pkg != "choose" && takesFinding && mentionsFinding(n.Type.Results) {
				problems = append(problems, "makes a finding from another in "+n.Name.Name)
			}

		case *ast.TypeSpec:
			if n.Name.Name == "Finding" && hasExportedField(n) {
				problems = append(problems, "exports a field of Finding")
			}

		case *ast.AssignStmt:
			if pkg == "derive" && slices.ContainsFunc(n.Lhs, isField) {
				problems = append(problems, "changes a value after its literal")
			}
		}
	}
	return problems
}

// mentionsFinding reports whether some fields have the type of a judge's finding. model.Finding is that of the report.
func mentionsFinding(fields *ast.FieldList) bool {
	if fields == nil {
		return false
	}

	var ofReport *ast.Ident
	for node := range ast.Preorder(fields) {
		switch n := node.(type) {
		case *ast.SelectorExpr:
			if lastName(n.X).Name == "model" {
				ofReport = n.Sel
			}
		case *ast.Ident:
			if n.Name == "Finding" && n != ofReport {
				return true
			}
		}
	}
	return false
}

func hasExportedField(spec *ast.TypeSpec) bool {
	for node := range ast.Preorder(spec.Type) {
		if field, ok := node.(*ast.Field); ok && slices.ContainsFunc(field.Names, (*ast.Ident).IsExported) {
			return true
		}
	}
	return false
}

func isField(x ast.Expr) bool {
	_, isSelector := x.(*ast.SelectorExpr)
	return isSelector
}

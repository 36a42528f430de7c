package repo

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/types/typeutil"
)

// punctuationFile is the only one that looks into a sentence.
const punctuationFile = "/hypotheses/answer/punctuation.go"

// sentenceFields hold finished sentences or clauses, in the types of sentencePackages. Those of the packs and the catalogue are templates.
var (
	sentenceFields = []string{"Summary", "Says", "Headline", "Because", "Detail", "NextStep", "Remedy", "Clause", "History", "Earlier",
		"Title", "Ask", "Why", "Caption", "Also", "Unknown", "Limits", "Counts", "Destroys", "NotWhen", "Keep", "Means", "Unless", "Does",
		"Action", "Requirement", "Possible", "PossibleCauses", "Assumes"}
	sentencePackages = regexp.MustCompile(`/(model|hypotheses/answer|shared/check|report/screen)$`)
)

var (
	// searches are the functions of package strings that search or change their first argument. Trimming spaces is layout.
	searches = regexp.MustCompile(`^(Contains|Count|Cut|EqualFold|Fields|Has|Index|LastIndex|Map|Replace|Split|To|Trim($|[^S]|Suffix))`)

	// judges are the packages that may not make a clause from a sentence either.
	judges = regexp.MustCompile(`/hypotheses/(internal/|remedies)`)
)

// No code searches, cuts or edits a finished sentence. What a later stage needs is in a typed field.
func TestSentencesAreNotParsed(t *testing.T) {
	uses := 0
	for _, p := range loadSource(t) {
		if strings.HasSuffix(p.PkgPath, "/internal/lab") { // it grades the sentences, as a reader would
			continue
		}

		for _, file := range p.Syntax {
			if strings.HasSuffix(filepath.ToSlash(p.Fset.Position(file.Pos()).Filename), punctuationFile) {
				continue
			}

			f := sentenceFinder{p.TypesInfo, map[types.Object]bool{}, judges.MatchString(p.PkgPath)}
			for _, at := range f.listParsing(file) {
				t.Errorf("%s parses or rewrites a sentence (hint: put what it needs into a typed field)", p.Fset.Position(at))
			}
			uses += len(f.variables)
		}
	}
	if uses == 0 {
		t.Error("no variable holds a sentence, so this test misses how they are passed on")
	}
}

// A sentenceFinder follows sentences through the variables of one file. It does not follow them into calls, so that escaping, masking and
// wrapping, which take any text, pass.
type sentenceFinder struct {
	info      *types.Info
	variables map[types.Object]bool // that hold a sentence, or a list of them
	isJudge   bool
}

func (f sentenceFinder) listParsing(file *ast.File) (found []token.Pos) {
	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.AssignStmt:
			for i := range min(len(n.Lhs), len(n.Rhs)) {
				f.assign(n.Lhs[i], n.Rhs[i])
			}
		case *ast.RangeStmt:
			f.assign(n.Value, n.X)

		case *ast.SliceExpr:
			if _, isList := f.info.TypeOf(n.X).Underlying().(*types.Slice); !isList && f.isSentence(n.X) {
				found = append(found, n.Pos())
			}
		case *ast.CallExpr:
			if len(n.Args) > 0 && f.isSentence(n.Args[0]) && f.parses(n) {
				found = append(found, n.Pos())
			}
		}
	}
	return found
}

func (f sentenceFinder) assign(target, value ast.Expr) {
	if name, ok := target.(*ast.Ident); ok && f.isSentence(value) {
		f.variables[f.info.ObjectOf(name)] = true
	}
}

// parses reports whether a call looks into its first argument.
func (f sentenceFinder) parses(call *ast.CallExpr) bool {
	callee, ok := typeutil.Callee(f.info, call).(*types.Func)
	if !ok || callee.Pkg() == nil {
		return false
	}

	switch callee.Pkg().Name() {
	case "regexp":
		return true
	case "strings":
		return searches.MatchString(callee.Name())
	case "answer":
		return f.isJudge && (callee.Name() == "Uncapitalize" || callee.Name() == "WithoutStop")
	}
	return false
}

func (f sentenceFinder) isSentence(x ast.Expr) bool {
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		return f.variables[f.info.ObjectOf(x)]
	case *ast.IndexExpr:
		return f.isSentence(x.X)
	case *ast.BinaryExpr:
		return x.Op == token.ADD && (f.isSentence(x.X) || f.isSentence(x.Y))
	case *ast.CallExpr:
		callee := typeutil.Callee(f.info, x)
		passesOn := callee != nil && slices.Contains([]string{"Or", "TrimSpace", "ToSentence", "JoinSentences"}, callee.Name())
		return passesOn && slices.ContainsFunc(x.Args, f.isSentence)
	case *ast.SelectorExpr:
		return isSentenceField(f.info.ObjectOf(x.Sel))
	}
	return false
}

func isSentenceField(o types.Object) bool {
	field, ok := o.(*types.Var)
	if !ok || !field.IsField() || !slices.Contains(sentenceFields, field.Name()) {
		return false
	}

	isText := field.Type().String() == "string" || field.Type().String() == "[]string"
	return isText && sentencePackages.MatchString(field.Pkg().Path())
}

package contract_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	catalogue "github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
)

// The compiler cannot compare the values of a deviation with the placeholders of its rule, and the scripts do not reach
// every variant. So this test reads the source.
func TestSentencesHaveTheirValues(t *testing.T) {
	positions := token.NewFileSet()
	functions, sentences := readPackage(t, positions)

	used := map[string]bool{}
	compare := func(says string, supplied ast.Expr) {
		want := slices.DeleteFunc(rule.ValueNames(says), func(name string) bool { return name == "took" && isObligation(says) })
		if got := keysOf(supplied); !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
			t.Errorf("%s: got the values %q for %q", positions.Position(supplied.Pos()), got, says)
		}
	}

	for _, f := range functions {
		for _, call := range slices.Concat(findCalls(f, "deviate"), findCalls(f, "omit")) {
			if f.Name.Name == "omit" { // it passes on the rule and the values of its caller
				continue
			}

			rules := findRules(call.Args[0], f, functions, sentences)
			if len(rules) == 0 {
				t.Errorf("%s: the rule of this deviation is unknown", positions.Position(call.Pos()))
			}
			for _, name := range rules {
				used[name] = true
				compare(sentences[name], call.Args[3])
			}
		}
		for _, call := range findCalls(f, "add") {
			compare(textOf(call.Args[3]), call.Args[4])
		}
	}

	for name := range sentences {
		if !used[name] {
			t.Errorf("no deviation has the rule %s", name)
		}
	}

	for name, says := range readAsyncSentences(t) {
		if !slices.Equal(rule.ValueNames(says), rule.ValueNames(sentences[name])) {
			t.Errorf("%s: the sentence for asynchronous writes needs other values", name)
		}
	}
}

// readAsyncSentences returns the sentences of asyncTexts by the name of their rule's variable.
func readAsyncSentences(t *testing.T) map[string]string {
	file, err := parser.ParseFile(token.NewFileSet(), "async.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}

	sentences, name := map[string]string{}, ""
	for n := range ast.Preorder(file) {
		switch field, ok := n.(*ast.KeyValueExpr); {
		case ok && strings.HasSuffix(types.ExprString(field.Key), ".Name"):
			name = rootOf(field.Key)
		case ok && rootOf(field.Key) == "says":
			sentences[name] = textOf(field.Value)
		}
	}

	if len(sentences) == 0 {
		t.Fatal("async.go has no sentence")
	}
	return sentences
}

// isObligation tells the sentence of an obligation, whose age is added later, by its full stop.
func isObligation(says string) bool { return strings.HasSuffix(says, ".") }

// readPackage returns the functions of the package, and the sentence of each rule by the name of its variable.
func readPackage(t *testing.T, positions *token.FileSet) (functions []*ast.FuncDecl, sentences map[string]string) {
	sentences = map[string]string{}
	paths, _ := filepath.Glob("*.go") // the pattern is valid
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		file, err := parser.ParseFile(positions, path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}

		for n := range ast.Preorder(file) {
			if f, ok := n.(*ast.FuncDecl); ok {
				functions = append(functions, f)
			}
			if v, ok := n.(*ast.ValueSpec); ok && strings.HasSuffix(path, "rules.go") {
				if says := sentenceOf(v.Values[0], sentences); says != "" {
					sentences[v.Names[0].Name] = says
				}
			}
		}
	}
	return functions, sentences
}

// sharedRules are those that the catalogue declares, by their expression.
var sharedRules = map[string]*catalogue.Rule{
	"rules.LoopBlocked.Rule":      catalogue.LoopBlocked,
	"rules.ConfNotApplied.Rule":   catalogue.ConfNotApplied,
	"rules.NoSnapshotReport.Rule": catalogue.NoSnapshotReport,
	"rules.MessageChanged.Rule":   catalogue.MessageChanged,
	"rules.NoAdvance.Rule":        catalogue.NoAdvance,
	"rules.NoTick.Rule":           catalogue.NoTick,
	"rules.NoVoters.Rule":         catalogue.NoVoters,
	"rules.NeverStepped.Rule":     catalogue.NeverStepped,
}

// sentenceOf returns the sentence of the rule that an expression creates, or "". A variant follows its rule.
func sentenceOf(value ast.Expr, sentences map[string]string) string {
	if calls := findCalls(value, "variant"); len(calls) > 0 {
		return textOf(calls[0].Args[1])
	}
	for n := range ast.Preorder(value) {
		if field, ok := n.(*ast.KeyValueExpr); ok && rootOf(field.Key) == "Says" {
			return textOf(field.Value)
		}
		if name, ok := n.(*ast.SelectorExpr); ok && sharedRules[types.ExprString(name)] != nil {
			return sharedRules[types.ExprString(name)].Says
		}
	}
	return sentences[rootOf(value)]
}

// findRules returns the rules that an expression in f can be: a rule itself, or whatever is assigned or passed to a variable.
func findRules(value ast.Expr, f *ast.FuncDecl, functions []*ast.FuncDecl, sentences map[string]string) (rules []string) {
	name := rootOf(value)
	if sentences[name] != "" {
		return []string{name}
	}

	var sources []ast.Expr
	for n := range ast.Preorder(f) {
		if s, ok := n.(*ast.AssignStmt); ok && len(s.Lhs) == len(s.Rhs) {
			for i, left := range s.Lhs {
				if rootOf(left) == name {
					sources = append(sources, s.Rhs[i])
				}
			}
		}
	}
	for _, caller := range functions {
		for _, call := range findCalls(caller, f.Name.Name) {
			sources = append(sources, call.Args...)
		}
	}

	for _, source := range sources {
		if sentences[rootOf(source)] != "" {
			rules = append(rules, rootOf(source))
		}
	}
	return rules
}

// rootOf returns the identifier with which an expression such as readyHeld.brief() begins, or "".
func rootOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return rootOf(e.X)
	case *ast.CallExpr:
		return rootOf(e.Fun)
	}
	return ""
}

func findCalls(within ast.Node, method string) (calls []*ast.CallExpr) {
	for n := range ast.Preorder(within) {
		if call, ok := n.(*ast.CallExpr); ok {
			if s, ok := call.Fun.(*ast.SelectorExpr); ok && s.Sel.Name == method {
				calls = append(calls, call)
			}
		}
	}
	return calls
}

// textOf joins the string literals of an expression.
func textOf(e ast.Expr) (text string) {
	for n := range ast.Preorder(e) {
		if literal, ok := n.(*ast.BasicLit); ok {
			text += strings.Trim(literal.Value, `"`)
		}
	}
	return text
}

// keysOf returns the keys of a map literal, or nil for any other expression.
func keysOf(e ast.Expr) (keys []string) {
	if literal, ok := e.(*ast.CompositeLit); ok {
		for _, element := range literal.Elts {
			keys = append(keys, textOf(element.(*ast.KeyValueExpr).Key))
		}
	}
	return keys
}

package say

import (
	"go/ast"
	"go/parser"
	"go/token"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func TestFill(t *testing.T) {
	values := Values{"peer": Node(model.NodeNames{}, 2), "count": Count(3), "lost": Index(timeline.Proof{}, 7), "error": Words("{count} {}"),
		"clause": Clause("{} of {}", Count(1), Count(3)), "gap": Clause("entry {}", Field(timeline.Proof{}, model.HasIndex))}
	for template, want := range map[string]string{
		"{peer} sent {count}":              "node 2 sent 3",
		"{peer} lost[[ entry {lost}]]":     "node 2 lost",
		"{peer} lost[[ {count} entries]]":  "node 2 lost 3 entries",
		"{peer} lost entry {lost}":         "",
		"{clause}[[, and {gap}]]: {error}": "1 of 3: {count} {}",
	} {
		if got, isComplete := values.Fill(template); got != want || isComplete != (want != "") {
			t.Errorf("%s: got %q, %t, want %q", template, got, isComplete, want)
		}
	}
}

// The judges use huge numbers for a missing value and for no bound.
func TestOnlyPossibleNumbersAreKnown(t *testing.T) {
	for n, want := range map[int64]bool{-1: true, 0: true, 1 << 40: true, -2: false, math.MinInt64/4 + 1: false,
		7 - math.MinInt64/4: false, math.MaxInt64 / 2: false} {
		if isKnown(n) != want {
			t.Errorf("%d: known is %t", n, !want)
		}
	}
}

// The rules for logs get each number and each node of a sentence from this package.
func TestRulesFormatNothing(t *testing.T) {
	// These give words, or the times and names in the fields of a journal or a report.
	allowed := []string{"phrase.List", "phrase.Plural", "phrase.ParseTime", "phrase.DecodeStamp", "phrase.Stamp", "role.String", "kind.String"}

	// These also fill the fields of a report that hold a node, a role or a gate by its name.
	fillsReport := []string{"../../accounts/logs", "../../where"}

	for _, dir := range []string{
		"../../accounts/logs",
		"../../accounts/owed",
		"../../accounts/traced",
		"../../accounts/unfinished",
		"../../audit",
		"../../where",
		"../../why/contract",
		"../../why/follow",
		"../../why/openraft",
		"../../why/rules",
	} {
		files, _ := filepath.Glob(filepath.Join(dir, "*.go"))
		if len(files) == 0 {
			t.Fatalf("%s has no source", dir)
		}

		for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			positions := token.NewFileSet()
			file, err := parser.ParseFile(positions, name, nil, 0)
			if err != nil {
				t.Fatal(err)
			}

			ast.Inspect(file, func(n ast.Node) bool {
				call := nameOf(n)
				isName := strings.HasSuffix(call, ".String") && slices.Contains(fillsReport, dir)
				if isFormatting(call) && !isName && !slices.Contains(allowed, call) {
					t.Errorf("%s: use a value of package say in place of %s", positions.Position(n.Pos()), call)
				}
				return true
			})
		}
	}
}

// nameOf returns "x.Name" for a selector, without x if that is no identifier.
func nameOf(n ast.Node) string {
	selector, isSelector := n.(*ast.SelectorExpr)
	if !isSelector {
		return ""
	}
	if x, isName := selector.X.(*ast.Ident); isName {
		return x.Name + "." + selector.Sel.Name
	}
	return "." + selector.Sel.Name
}

func isFormatting(call string) bool {
	x, name, _ := strings.Cut(call, ".")
	return slices.Contains([]string{"fmt", "strconv", "phrase"}, x) || name == "Sprintf" || name == "String" || call == "rule.Values"
}

package repo

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// answerKeys are the folders that grade reports. They spell the names themselves, and so notice if a released one changes.
var answerKeys = []string{"cluster/", "examples/", "internal/lab/", "internal/dev/"}

// homonyms lists, by package, the names of other things that are spelt like a name of the catalogue.
var homonyms = map[string][]string{
	"model":                   {"member-added", "no-leader", "quorum-lost"}, // kinds of episodes and claims
	"internal/input/testfail": {"no-leader"},                                // a kind of test failure

	// Rows of conditions.yaml.
	"hypotheses/internal/servers/serverlogs/history": {"forced-new-cluster"},
	"hypotheses/internal/servers/serverlogs/conditions": {"address-changed", "forced-new-cluster", "no-address", "no-leader",
		"not-a-voter", "stale-lease", "stop-loop"},
}

// Code refers to the catalogue by the constants of package causes. Names of one word, such as "stopped", have too many
// other meanings to be checked.
func TestCatalogueNamesAreConstants(t *testing.T) {
	files := token.NewFileSet()
	for _, source := range readSources(t) {
		contains := func(folder string) bool { return strings.HasPrefix(source.path, folder) }
		if ast.IsGenerated(source.File) || slices.ContainsFunc(answerKeys, contains) {
			continue
		}

		file, err := parser.ParseFile(files, source.path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			literal, ok := node.(*ast.BasicLit)
			if !ok {
				continue
			}
			name := causes.Get(strings.Trim(literal.Value, "\"`")).Name
			if strings.Contains(name, "-") && !slices.Contains(homonyms[path.Dir(source.path)], name) {
				t.Errorf("%s: %q is a literal (hint: use its constant in internal/catalog/causes)", files.Position(literal.Pos()), name)
			}
		}
	}
}

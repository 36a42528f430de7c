package say

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestStatedValues(t *testing.T) {
	e := &model.Event{Set: model.HasCommit, Pos: model.Position{Source: "status.txt", Line: 3}}
	commit, last := Listed(e, model.HasCommit), Listed(e, model.HasLast)

	for got, want := range map[string]string{
		Format("{}: commit {}[[, last index {}]]", Input("m{}"), commit, last):                   "m{}: commit 0",
		Format("last index {}", last):                                                            "",
		Format("entry {}[[ of {}]]", Stated(e.Pos, uint64(7)), Stated(model.Position{}, e.Last)): "entry 7",
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

var formatsNumber = regexp.MustCompile(`^(fmt\.Sprint|strconv\.(Itoa|Format)|phrase\.(Count|Duration|Times|Span|Bytes))`)

// The judges of servers get each number of a sentence from this package.
func TestServerJudgesFormatNoNumber(t *testing.T) {
	// These functions make aliases, names, keys and the message of a panic.
	exempt := []string{"FindByID", "buildGroups", "describeConfig", "findName", "identifyByCommand", "identifyScrapes", "inDecimal",
		"joinLoggedAliases", "logAlias", "markWrongPorts", "nameClusters", "runParallel", "selfOf"}

	for _, pattern := range []string{"../../../*.go", "../../servers/*/*.go", "../../servers/*/*/*.go"} {
		files, _ := filepath.Glob(pattern)
		if len(files) == 0 {
			t.Fatalf("%s matches no source", pattern)
		}

		for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			positions := token.NewFileSet()
			file, err := parser.ParseFile(positions, name, nil, 0)
			if err != nil {
				t.Fatal(err)
			}

			ast.Inspect(file, func(n ast.Node) bool {
				if call := nameOf(n); formatsNumber.MatchString(call) {
					t.Errorf("%s: use a value of package say in place of %s", positions.Position(n.Pos()), call)
				}
				f, isFunction := n.(*ast.FuncDecl)
				return !isFunction || !slices.Contains(exempt, f.Name.Name)
			})
		}
	}
}

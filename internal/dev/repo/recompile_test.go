package repo

import (
	"os/exec"
	"strings"
	"testing"
)

// If a package has tests inside it, and external tests that import its dependants, go test compiles those dependants again.
func TestNoPackageIsCompiledTwice(t *testing.T) {
	// These need unexported names and the pipeline, and have only one or two small dependants.
	allowed := map[string]int{"parser": 2, "picture": 1, "internal/lab": 2}

	out, err := exec.Command("go", "list", "-buildvcs=false", "-test", "-deps", "-f", "{{.ForTest}} {{.ImportPath}}", "./...").Output()
	if err != nil {
		t.Fatal(err)
	}

	again := map[string][]string{}
	for line := range strings.Lines(strings.ReplaceAll(string(out), module+"/", "")) {
		tested, rest, _ := strings.Cut(line, " ")
		compiled := strings.Fields(rest)[0]
		if tested != "" && strings.TrimSuffix(compiled, "_test") != tested {
			again[tested] = append(again[tested], compiled)
		}
	}

	for tested, packages := range again {
		if len(packages) > allowed[tested] {
			t.Errorf("the tests of %s compile %v again (hint: move those that need the pipeline to a package above it)", tested, packages)
		}
	}
}

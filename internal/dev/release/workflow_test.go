package main

import (
	"bytes"
	"compress/gzip"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"go.yaml.in/yaml/v3"
)

// readSource returns a file of the repository.
func readSource(t *testing.T, name string) string {
	t.Helper()
	return string(read(t, &release{out: "../../.."}, name))
}

// A step is a step of the release workflow.
type step struct {
	Name, Uses, Run string
	With            map[string]string
}

// findStep returns the step whose name or action begins with a text.
func findStep(t *testing.T, begin string) step {
	t.Helper()
	var workflow struct {
		Jobs map[string]struct{ Steps []step }
	}
	if err := yaml.Unmarshal([]byte(readSource(t, ".github/workflows/release.yml")), &workflow); err != nil {
		t.Fatal(err)
	}
	for _, s := range workflow.Jobs["release"].Steps {
		if strings.HasPrefix(s.Name+s.Uses, begin) {
			return s
		}
	}
	t.Fatalf("the workflow has no step %q", begin)
	return step{}
}

// The workflow tags each public module. It runs in a repository that has the go.mod files
// of this one, and pushes to a folder.
func TestModulesAreTagged(t *testing.T) {
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("bash", "-e", "-c", `git init -q --bare ../origin; git init -q; git remote add origin ../origin
for file in $(cd "$ROOT" && find . -name go.mod -not -path '*/node_modules/*'); do mkdir -p "${file%/*}"; touch "$file"; done
git add .; git commit -q -m modules; git tag -a -m release "$TAG"
`+findStep(t, "tags of the modules").Run+"\ngit -C ../origin tag")
	cmd.Dir = t.TempDir()
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "ROOT=" + root, "TAG=v1.2.3", "GIT_CONFIG_NOSYSTEM=1",
		"GIT_AUTHOR_NAME=test", "GIT_COMMITTER_NAME=test", "EMAIL=test@example.com"}
	out, err := cmd.Output()
	if want := strings.Join(taggedModules, "/v1.2.3\n") + "/v1.2.3\n"; err != nil || string(out) != want {
		t.Errorf("tags:\n%s\nwant:\n%s\nerror %v", out, want, err)
	}
}

// A release is built with the newest patch of the Go that go.mod names.
func TestNewestPatchOfGo(t *testing.T) {
	want := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readSource(t, "go.mod"))[1] + ".x"
	if with := findStep(t, "actions/setup-go").With; with["go-version"] != want || with["check-latest"] != "true" {
		t.Errorf("setup-go gets %v, want the latest %s", with, want)
	}
}

// A default of TARGETARCH would put the program of one architecture into every image.
func TestImageTakesItsArchitecture(t *testing.T) {
	if file := readSource(t, "internal/dev/packaging/Dockerfile"); !strings.Contains(file, "\nARG TARGETARCH\nCOPY "+programsDir+"/linux_${TARGETARCH}/raftdiag ") {
		t.Errorf("the Dockerfile is\n%s", file)
	}
}

// raftdiag-fetch is built from its own module, for which the test substitutes a small one.
func TestFetchHasArchives(t *testing.T) {
	r := &release{root: t.TempDir(), out: t.TempDir(), version: "v1.2.3", shared: []entry{{name: "LICENSE"}, {name: "man/raftdiag.1"}}}
	err := os.CopyFS(filepath.Join(r.root, "fetch"), fstest.MapFS{
		"go.mod":                     {Data: []byte("module example.com/fetch\n")},
		"cmd/raftdiag-fetch/main.go": {Data: []byte("package main\n\nfunc main() {}\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.archiveFetch([]platform{{"linux", runtime.GOARCH}}); err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(read(t, r, "raftdiag-fetch_1.2.3_linux_"+runtime.GOARCH+".tar.gz")))
	if err != nil {
		t.Fatal(err)
	}
	if got := tarNames(t, z); got != "raftdiag-fetch LICENSE" {
		t.Errorf("the archive holds %s", got)
	}
}

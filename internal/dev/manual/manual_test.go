//go:build long

package manual

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
)

const (
	root       = "../../.."
	raftModule = "go.etcd.io/raft/v3"
)

// illustrations are the blocks that show the user's own code, and call nothing.
var illustrations = []string{"docs/TRACING.md 1"}

var (
	goBlock    = regexp.MustCompile("(?ms)^```go\n(.*?)^```$")
	importLine = regexp.MustCompile(`(?m)^import ".*"\n`)
	pasteLine  = regexp.MustCompile(`(?m)^\s*//paste (\S+ \d+)$`)
)

func TestExamples(t *testing.T) {
	dir := writeModule(t)

	for program, events := range map[string]int64{"statements": 8, "etcd": 2} {
		t.Run(program, func(t *testing.T) {
			if got := countEvents(t, run(t, dir, "go", "run", "./"+program)); got != events {
				t.Errorf("got %d events, want %d", got, events)
			}
		})
	}

	t.Run("hashicorp", func(t *testing.T) {
		out := run(t, dir, "go", "run", "./hashicorp")
		if countEvents(t, out) == 0 || !strings.Contains(out, `"proposing"`) || !strings.Contains(out, `"replied"`) {
			t.Errorf("got\n%s\nwant a write and its result", out)
		}
	})

	t.Run("helpers", func(t *testing.T) { run(t, dir, "go", "test", "./helpers") })

	// This is last, since it upgrades the module's raft.
	copyStalledLogs(t, dir)
	for _, version := range []string{"v3.6.0", "v3.7.0"} {
		t.Run("diagnose with raft "+version, func(t *testing.T) { checkDiagnose(t, dir, version) })
	}
}

// checkDiagnose runs the example of package diagnose in a module on that version of etcd's raft.
func checkDiagnose(t *testing.T, dir, version string) {
	run(t, dir, "go", "get", raftModule+"@"+version)
	run(t, dir, "go", "mod", "tidy")
	if got := run(t, dir, "go", "list", "-m", raftModule); got != raftModule+" "+version+"\n" {
		t.Fatalf("the module uses %s", got)
	}

	if out := run(t, dir, "go", "run", "./diagnose"); !strings.HasPrefix(out, "down H3") || !strings.Contains(out, "\nDOWN  H3") {
		t.Errorf("got\n%s\nwant the state, and the first screen of H3", out)
	}
	run(t, dir, "go", "build", "github.com/raftdiag/raftdiag/picture", "github.com/raftdiag/raftdiag/export")
}

// writeModule returns the folder of a module that has the programs of testdata, and is set up as the manual says.
func writeModule(t *testing.T) string {
	dir, blocks := t.TempDir(), readBlocks(t)
	isPasted := map[string]bool{}
	for _, name := range illustrations {
		isPasted[name] = true
	}

	frames, err := filepath.Glob("testdata/*/*.go.txt")
	must(t, err)
	for _, frame := range frames {
		imports := ""
		source := pasteLine.ReplaceAllStringFunc(read(t, frame), func(line string) string {
			name := pasteLine.FindStringSubmatch(line)[1]
			if blocks[name] == "" {
				t.Fatalf("%s: the block %s does not exist", frame, name)
			}

			isPasted[name] = true
			imports += strings.Join(importLine.FindAllString(blocks[name], -1), "")
			return importLine.ReplaceAllString(blocks[name], "")
		})

		clause, rest, _ := strings.Cut(source, "\n")
		path := filepath.Join(dir, strings.TrimSuffix(strings.TrimPrefix(frame, "testdata"), ".txt"))
		must(t, os.MkdirAll(filepath.Dir(path), 0o777))
		must(t, os.WriteFile(path, []byte(clause+"\n"+imports+rest), 0o666))
	}

	for name := range blocks {
		if !isPasted[name] {
			t.Errorf("no program in testdata has the line //paste %s", name)
		}
	}

	checkout, err := filepath.Abs(root)
	must(t, err)
	replace := regexp.MustCompile(`(?m)^    m=.*\n    go mod edit .*$`).FindString(read(t, root+"/docs/INSTRUMENTATION.md"))

	run(t, dir, "go", "mod", "init", "example.com/user")
	run(t, dir, "sh", "-c", strings.ReplaceAll(replace, "/path/to/raftdiag", `"$1"`), "sh", checkout)
	run(t, dir, "go", "mod", "edit", "-replace", "github.com/raftdiag/raftdiag="+checkout)
	run(t, dir, "go", "mod", "edit", "-require", raftModule+"@v3.6.0") // testdata/etcd has the types of that version
	run(t, dir, "go", "mod", "tidy")
	return dir
}

// readBlocks returns the Go of the user docs, by page and number.
func readBlocks(t *testing.T) map[string]string {
	pages, err := filepath.Glob(root + "/docs/*.md")
	must(t, err)

	blocks := map[string]string{}
	for _, page := range append(pages, root+"/README.md", root+"/rafttrace/README.md") {
		for i, match := range goBlock.FindAllStringSubmatch(read(t, page), -1) {
			blocks[fmt.Sprint(strings.TrimPrefix(page, root+"/"), " ", i+1)] = match[1]
		}
	}
	return blocks
}

// copyStalledLogs writes the logs of a cluster with H3 to dir, under the names that the manual uses.
func copyStalledLogs(t *testing.T, dir string) {
	const fixture = root + "/fixtures/answers-lost/"

	packed, err := gzip.NewReader(strings.NewReader(read(t, fixture+"node1.log.gz")))
	must(t, err)
	first, err := io.ReadAll(packed)
	must(t, err)

	must(t, os.WriteFile(filepath.Join(dir, "node1.log"), first, 0o666))
	for _, name := range []string{"node2.log", "node3.log"} {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(read(t, fixture+name)), 0o666))
	}
}

func countEvents(t *testing.T, log string) int64 {
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log)})
	if err != nil {
		t.Fatalf("%v:\n%s", err, log)
	}
	return r.Inputs[0].Events
}

// run returns what a command prints, which must succeed.
func run(t *testing.T, dir string, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &out, &out
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(args, " "), err, &out)
	}
	return out.String()
}

func read(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	must(t, err)
	return string(text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

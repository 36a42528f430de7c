package repo

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const module = "github.com/raftdiag/raftdiag"

// imports is the picture of the house: which packages of ours a package may
// import. Those below internal/ and cmd/ may import all, and all may import
// internal/abort and internal/causes.
var imports = map[string][]string{
	".":          nil,
	"intake":     nil,
	"status":     {"."},
	"systems":    {"."},
	"parser":     {".", "systems", "intake", "status", "internal/logpath", "internal/shell", "internal/errclass"},
	"timeline":   {".", "internal/errclass"},
	"remedies":   {".", "internal/reword", "systems", "internal/shell", "internal/answer", "internal/phrase"},
	"hypotheses": {".", "internal/reword", "systems", "timeline", "remedies", "internal/answer", "internal/verify", "internal/logpath", "internal/phrase", "internal/shell", "internal/errclass"},
	"report":     {".", "internal/screen", "internal/logtext", "internal/answer", "internal/phrase"},
	"picture":    {".", "internal/errclass", "report", "internal/answer", "internal/screen", "internal/shell"},
	"export":     {".", "report", "picture"},
	"diff":       {"."},
	"digest":     {".", "parser", "diagnose", "report", "internal/logpath", "internal/moment", "internal/phrase", "internal/redact", "internal/secrets"},
	"diagnose": {".", "internal/reword", "internal/errclass", "systems", "parser", "timeline", "hypotheses", "report", "picture", "internal/answer",
		"internal/logpath", "internal/phrase"},
	"steps":        {".", "parser", "timeline", "picture", "diagnose"},
	"watch":        {".", "intake", "parser", "diagnose", "report", "picture", "internal/answer", "internal/screen", "internal/logtext", "internal/phrase"},
	"raftlog":      {"."},
	"raftdiagtest": {".", "diagnose", "report", "internal/gotest", "internal/shell"},
	"cluster":      {".", "raftlog"},
	"fixtures":     {"."},
	"examples":     {".", "rafttrace", "rafttrace/etcdtrace", "rafttrace/hashicorptrace"},
	"rafttrace":    nil, // a module without dependencies
	"fetch":        nil, // a module of its own, which go install takes without the others
	"scale":        {".", "parser", "steps", "diagnose", "report", "picture", "fetch"},

	"rafttrace/etcdtrace":      {"rafttrace/internal/sink"},
	"rafttrace/hashicorptrace": {"rafttrace/internal/sink"},
}

// judgeImports says which packages below hypotheses/internal know one another. All of them
// may import generic and catalogue.
var judgeImports = map[string][]string{
	"replay":     {"check"},
	"gates":      {"check", "members"},
	"history":    {"check"},
	"members":    {"history"},
	"patterns":   {"check", "history", "members"},
	"conditions": {"check", "history", "members"},
	"snapshots":  {"check", "history", "members"},
	"copies":     {"check", "history"},
}

// parserImports says which packages below parser/internal know one another. All of them may import
// ascii, dialect, intern, scan, shape, stamp and template, and none may import parser.
var parserImports = map[string][]string{
	"item":     {"envelope", "freeform"},
	"events":   {"envelope", "item"},
	"messages": {"envelope", "item", "events"},
	"rules":    {"envelope", "item", "freeform", "builtin"},
	"guess":    {"envelope", "item", "freeform"},
}

// foreign is what a package may import of others, by prefix. The standard
// library is open to all.
var foreign = map[string][]string{
	".":            nil,
	"intake":       {"github.com/tidwall/gjson", "github.com/klauspost/compress", "github.com/ulikunitz/xz", "golang.org/x/text/"},
	"systems":      {"go.yaml.in/yaml/v4"},
	"parser":       {"github.com/tidwall/gjson", "go.yaml.in/yaml/v4"},
	"timeline":     {"go.etcd.io/raft/v3/quorum"},
	"remedies":     nil,
	"hypotheses":   {"go.etcd.io/raft/v3/quorum"},
	"report":       {"github.com/charmbracelet/", "github.com/muesli/termenv"},
	"picture":      nil,
	"export":       nil,
	"diff":         nil,
	"digest":       nil,
	"diagnose":     nil,
	"steps":        {"github.com/klauspost/compress/zstd"},
	"watch":        {"github.com/klauspost/compress/s2", "github.com/charmbracelet/x/ansi", "golang.org/x/term", "golang.org/x/sys/unix"},
	"raftdiagtest": nil,
	"raftlog":      {"go.etcd.io/raft/v3"},
	"cluster":      {"go.etcd.io/raft/v3", "go.etcd.io/bbolt", "google.golang.org/grpc", "google.golang.org/protobuf"},
	"fixtures":     nil,
	"examples":     {"go.etcd.io/raft/v3", "github.com/hashicorp/raft", "github.com/klauspost/compress/zstd"},
	"scale":        {"github.com/apache/beam/sdks/v2/"},
	"fetch": {"github.com/hashicorp/go-retryablehttp", "github.com/klauspost/compress/zstd", "github.com/magiconair/properties", "github.com/minio/minio-go/v7",
		"github.com/spf13/cobra", "github.com/tidwall/gjson", "github.com/twmb/franz-go/"},

	"rafttrace/etcdtrace":      {"go.etcd.io/raft/v3"},
	"rafttrace/hashicorptrace": {"github.com/hashicorp/raft"},
}

// Data goes one way, so the packages know one another one way. Tests may import
// what they like: they look at a package from outside.
func TestImports(t *testing.T) {
	seen := map[string]bool{}
	err := filepath.WalkDir(".", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name := d.Name(); d.IsDir() && file != "." && (strings.HasPrefix(name, ".") || name == "testdata") {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return nil
		}
		pkg := path.Dir(filepath.ToSlash(file))
		root, _, _ := strings.Cut(pkg, "/")
		if root == "cmd" || root == "internal" {
			return nil
		}
		ours, ok := imports[pkg]
		if !ok {
			if ours, ok = imports[root]; !ok {
				t.Errorf("%s: package %s is not in the picture; say in imports what it may import", file, pkg)
				return nil
			}
			ours = append(slices.Clone(ours), root)
			pkg = root
		}
		seen[pkg] = true
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range f.Imports {
			name, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return err
			}
			first, _, _ := strings.Cut(name, "/")
			switch local, isOurs := strings.CutPrefix(name+"/", module+"/"); {
			case isOurs:
				local = strings.TrimSuffix(local, "/")
				if local == "" {
					local = "."
				}
				if !slices.Contains(ours, local) && local != "internal/abort" && local != "internal/causes" &&
					!strings.HasPrefix(local, pkg+"/") {
					t.Errorf("%s: %s must not import %s", file, pkg, local)
				}
				_, from, isPart := strings.Cut(path.Dir(filepath.ToSlash(file)), "hypotheses/internal/")
				to, isOtherPart := strings.CutPrefix(local, "hypotheses/internal/")
				if isPart && isOtherPart && !slices.Contains(append(judgeImports[from], "generic", "catalogue"), to) {
					t.Errorf("%s: %s must not import %s", file, from, to)
				}
				if _, from, isPart := strings.Cut(path.Dir(filepath.ToSlash(file)), "parser/internal/"); isPart && strings.HasPrefix(local, "parser") {
					allowed := append(parserImports[from], "ascii", "dialect", "intern", "scan", "shape", "stamp", "template")
					if !slices.Contains(allowed, strings.TrimPrefix(local, "parser/internal/")) {
						t.Errorf("%s: %s must not import %s", file, from, local)
					}
				}
			case strings.Contains(first, "."):
				if !slices.ContainsFunc(foreign[pkg], func(prefix string) bool { return strings.HasPrefix(name, prefix) }) {
					t.Errorf("%s: %s must not import %s", file, pkg, name)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, must := range []string{".", "intake", "parser", "timeline", "remedies", "hypotheses", "report", "diagnose", "raftlog", "cluster"} {
		if !seen[must] {
			t.Errorf("package %s was not found", must)
		}
	}
}

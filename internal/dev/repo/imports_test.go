package repo

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"unicode"
)

const module = "github.com/raftdiag/raftdiag"

// A stack lists folders from the lowest layer to the highest. A package may import its own folder and lower
// layers, so the folders of one layer are independent of each other.
//
// A folder's layer also applies to the unlisted folders below it. An entry that ends in /doc.go gives a layer to that
// package alone, so that a new package in a group still needs a layer of its own.
type stack [][]string

// stacks has the layers of the repository, and of the folders that have layers of their own.
// An import must be allowed by every stack that contains both packages.
var stacks = map[string]stack{
	// The order of the groups, as the doc.go of each states it.
	"internal/": {
		{"base"},
		{"catalog"},
		{"input"},
		{"trace", "lab"},
		{"command"},
		{"dev"},
	},
	"hypotheses/internal/": {
		{"shared", "programs"},
		{"where"},
		{"why"},
		{"audit"},
		{"servers"},
		{"accounts"},
		{"decision"},
		{"fromlogs"},
	},

	// The order of the packages.
	"": {
		// These import nothing of ours.
		{"model", "parser/internal/ascii", "docs", "fetch", "rafttrace", "internal/base/process/exit", "internal/base/process/stream",
			"internal/base/process/pipes", "internal/base/ownoutput",
			"internal/base/doc.go", "internal/catalog/doc.go", "internal/input/doc.go", "internal/trace/doc.go",
			"internal/command/doc.go"},
		// Bytes to lines.
		{"parser/internal/stamp"},
		{"parser/intake"},
		// Shared types and utilities.
		{"internal/catalog/msgname"},
		{"internal/catalog/causes", "internal/catalog/stage"},
		{"internal/base/process/abort", "internal/base/privacy/secrets", "internal/input/payload",
			"internal/base/text/logpath", "internal/base/text/moment", "internal/base/text/phrase", "internal/base/text/shell",
			"internal/base/text/termtext",
			"internal/base/text/wordset", "internal/catalog/snippet", "internal/input/logtext", "internal/input/godump",
			"internal/trace/shim", "systems", "parser/status", "internal/command/diff", "internal/base/eventlog", "examples"},
		{"internal/base/overwrite", "internal/base/limit", "internal/base/majority", "internal/catalog/errclass", "internal/catalog/rule"},
		{"internal/input/crash"},
		{"internal/input/testfail", "internal/input/journal"},
		{"internal/base/process/interrupt", "internal/base/process/spool", "internal/catalog/tested", "internal/input/testrecord"},
		{"internal/catalog/mistakes", "internal/input/stacks",
			"internal/trace/calltrace", "cluster"},
		{"report/redact"},
		// Input. The lab cannot import the parser or the judges that it grades.
		{"internal/trace/inject"},
		{"internal/trace/goshim", "internal/trace/leftover"},
		{"parser", "timeline", "internal/input/datadir", "internal/input/gotest", "hypotheses/answer", "internal/lab",
			"internal/trace/instrument", "internal/trace/libtrace", "internal/trace/locktrace", "internal/trace/rusttrace"},
		// The diagnosis. The screen is below it, and so cannot decide an answer.
		{"hypotheses/remedies", "report/screen", "hypotheses/answer/latency", "hypotheses/answer/inpod", "internal/command/pace"},
		{"hypotheses", "internal/command/collect", "internal/command/pipestatus"},
		// Output.
		{"report/chart"},
		{"report"},
		{"picture", "internal/command/lookup"},
		// The whole pipeline, and its users.
		{"diagnose", "export"},
		{"internal/command/digest", "internal/command/steps", "internal/command/watch",
			"internal/command/evidence", "internal/command/logcheck"},
		{"internal/command/assistant", "internal/command/stress"},
		{"internal/command/mcpserver", "internal/command/analysis", "scale"},
		{"internal/command/testrun"},
		{"cmd"},
		// Nothing that ships may import this.
		{"internal/dev"},
	},
	"hypotheses/": {
		{"internal/programs/doc.go", "internal/programs/run", "internal/programs/finding"},
		{"internal/programs/waits", "internal/programs/exchange"},
		{"internal/programs/paths", "internal/programs/choose"},
		{"internal/programs/derive"},
		{"answer"},
		{"remedies"},
		{"internal/shared/generic", "internal/shared/catalogue", "internal/decision/verify",
			"internal/shared/doc.go", "internal/why/doc.go", "internal/servers/doc.go", "internal/accounts/doc.go"},
		{"internal/shared/check", "internal/shared/say"},
		{"internal/shared/shows", "internal/where", "internal/why/recent"},
		{"internal/why/rules"},
		{"internal/audit"},
		{"internal/servers/serverlogs/history", "internal/accounts/unfinished", "internal/why/contract", "internal/why/follow",
			"internal/why/openraft", "internal/accounts/owed"},
		{"internal/servers/members"},
		{"internal/servers/serverlogs/patterns", "internal/servers/serverlogs/conditions", "internal/servers/statuses",
			"internal/accounts/logs"},
		{"internal/servers/serverlogs", "internal/servers/stored", "internal/accounts/traced"},
		{"internal/decision"},
		{"."},
		{"internal/fromlogs"},
	},
	"parser/": {
		{"status", "internal/ascii", "internal/dialect", "internal/intern", "internal/builtin"},
		{"internal/scan", "internal/shape", "internal/stamp", "internal/template", "internal/vocabulary"},
		{"intake"},
		{"internal/envelope", "internal/flat", "internal/pattern"},
		{"internal/kinds", "internal/groupkey"},
		{"internal/mapped"},
		{"internal/item", "internal/record"},
		{"internal/events", "internal/rules", "internal/guess", "internal/exact", "internal/meaning"},
		{"internal/messages", "internal/packtest"},
		{"."},
	},
}

// forbidden lists the imports of lower layers that would let a stage do the work of another. Each folder includes those below it that
// have no layer of their own in the repository's stack.
var forbidden = map[string][]string{
	"hypotheses":          {"parser", "report/screen", "report/redact", "internal/lab", "cluster"},
	"hypotheses/answer":   {"internal/trace/calltrace", "report/redact", "cluster"},
	"hypotheses/remedies": {"parser", "timeline"},
	"report":              {"parser", "timeline", "hypotheses", "hypotheses/remedies"},
	"report/screen":       {"parser", "timeline", "internal/trace/calltrace", "internal/lab"},
	"report/chart":        {"hypotheses", "internal/trace/calltrace", "internal/lab"},
	"picture":             {"parser", "timeline", "hypotheses/remedies"},

	"hypotheses/internal/servers": {"hypotheses/internal/where", "hypotheses/internal/why", "hypotheses/internal/audit"},
}

// commandUsers lists the packages of internal/command that a folder other than cmd may import.
var commandUsers = map[string]string{"scale": "internal/command/steps", "diagnose": "internal/command/lookup"}

// outside lists, for the lowest groups of internal/, all packages of ours outside internal/ that each may import.
var outside = map[string][]string{
	"internal/base":    {"model", "parser/intake"},
	"internal/catalog": {"model", "systems"},
	"internal/input":   {"model", "parser/intake"},
	"internal/trace":   {"model"},
	"internal/lab":     {"model", "cluster"},
}

// thirdParty lists the import path prefixes, beyond the standard library, that each folder may use.
var thirdParty = map[string][]string{
	"parser/intake":          {"github.com/tidwall/gjson", "github.com/klauspost/compress", "github.com/ulikunitz/xz", "golang.org/x/text/"},
	"systems":                {"go.yaml.in/yaml/v4"},
	"parser":                 {"github.com/tidwall/gjson", "go.yaml.in/yaml/v4", "golang.org/x/text/width"},
	"timeline":               {"go.etcd.io/raft/v3/quorum"},
	"hypotheses":             {"go.etcd.io/raft/v3/quorum"},
	"report":                 {"github.com/charmbracelet/", "github.com/muesli/termenv"},
	"internal/command/steps": {"github.com/klauspost/compress/zstd"},
	"internal/command/watch": {"github.com/klauspost/compress/s2", "github.com/charmbracelet/x/ansi", "golang.org/x/term", "golang.org/x/sys/unix"},
	"cluster":                {"go.etcd.io/raft/v3", "go.etcd.io/bbolt", "google.golang.org/grpc", "google.golang.org/protobuf"},
	"examples":               {"go.etcd.io/raft/v3", "github.com/hashicorp/raft", "github.com/klauspost/compress/zstd", "golang.org/x/sync/errgroup"},
	"scale":                  {"github.com/apache/beam/sdks/v2/"},
	"fetch": {"github.com/hashicorp/go-retryablehttp", "github.com/klauspost/compress/zstd", "github.com/magiconair/properties",
		"github.com/minio/minio-go/v7", "github.com/spf13/cobra", "github.com/tidwall/gjson", "github.com/twmb/franz-go/"},

	"rafttrace/hashicorptrace": {"github.com/hashicorp/raft"},

	"internal/trace/calltrace":        {"github.com/tidwall/gjson"},
	"internal/base/eventlog":          {"github.com/tidwall/gjson"},
	"internal/base/majority":          {"go.etcd.io/raft/v3/quorum"},
	"internal/base/text/termtext":     {"github.com/charmbracelet/lipgloss", "github.com/charmbracelet/x/ansi"},
	"internal/command/logcheck":       {"github.com/charmbracelet/x/ansi"},
	"internal/command/analysis":       {"github.com/charmbracelet/x/ansi"},
	"report/redact":                   {"github.com/tidwall/gjson"},
	"internal/base/process/stream":    {"golang.org/x/term", "golang.org/x/sys/unix"},
	"internal/command/stress":         {"golang.org/x/time/rate"},
	"internal/command/stress/disk":    {"github.com/hanwen/go-fuse/v2/", "golang.org/x/net/bpf", "golang.org/x/sys/unix"},
	"internal/command/stress/network": {"github.com/mdlayher/", "golang.org/x/net/bpf", "golang.org/x/sys/unix"},
	"internal/command/testrun":        {"golang.org/x/sys/unix"},
	"internal/input/datadir":          {"go.etcd.io/raft/v3/raftpb", "google.golang.org/protobuf"},
	"internal/input/gotest":           {"github.com/tidwall/gjson"},
	"internal/trace/instrument":       {"golang.org/x/tools/"},
	"internal/trace/goshim":           {"golang.org/x/tools/", "github.com/onsi/ginkgo/v2"},
	"internal/lab":                    {"github.com/tidwall/gjson", "go.etcd.io/raft/v3"},
	"internal/trace/libtrace":         {"golang.org/x/mod/", "go.etcd.io/raft/v3/raftpb"},
	"internal/trace/locktrace":        {"golang.org/x/tools/go/cfg"},
	"internal/input/testrecord":       {"github.com/tidwall/gjson"},
	"internal/command/mcpserver":      {"github.com/modelcontextprotocol/go-sdk/"},

	"cmd": {"github.com/spf13/", "github.com/charmbracelet/", "github.com/modelcontextprotocol/go-sdk/", "golang.org/x/",
		"github.com/hbollon/go-edlib"},

	// The encodings that JUnit XML may declare. Their tables are large, so the parser does not import them.
	"internal/base/process/spool": {"golang.org/x/text/encoding"},
}

// find returns the innermost listed folder that contains a package, and its layer. The layer is -1 if there is none.
func (s stack) find(pkg string) (folder string, layer int) {
	if layer = s.layerOf(pkg + "/doc.go"); layer >= 0 {
		return pkg, layer
	}

	for {
		if layer = s.layerOf(pkg); layer >= 0 {
			return pkg, layer
		}
		pkg = path.Dir(pkg)
		if pkg == "." {
			return "", -1
		}
	}
}

// layerOf returns the layer that lists an entry, or -1.
func (s stack) layerOf(entry string) int {
	return slices.IndexFunc(s, func(layer []string) bool { return slices.Contains(layer, entry) })
}

// isWithin reports whether pkg is one of the folders, or below one.
func isWithin(pkg string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(pkg+"/", folder+"/") })
}

// relativeTo returns the path of pkg below prefix, which is empty or ends with a slash.
func relativeTo(prefix, pkg string) (string, bool) {
	rest, ok := strings.CutPrefix(pkg+"/", prefix)
	return path.Clean(rest), ok
}

// mayImport reports whether pkg, a path in the repository, may import the package with the given import path.
func mayImport(pkg, imported string) bool {
	folder, _ := stacks[""].find(pkg)
	local, isOurs := relativeTo(module+"/", imported)
	if !isOurs {
		host, _, _ := strings.Cut(imported, "/")
		isListed := func(prefix string) bool { return strings.HasPrefix(imported, prefix) }
		allowed := slices.Concat(thirdParty[folder], thirdParty[pkg])
		return !strings.Contains(host, ".") || folder == "internal/dev" || slices.ContainsFunc(allowed, isListed)
	}

	for prefix, s := range stacks {
		from, hasFrom := relativeTo(prefix, pkg)
		to, hasTo := relativeTo(prefix, local)
		if !hasFrom || !hasTo {
			continue
		}
		from, upper := s.find(from)
		if to, lower := s.find(to); from != to && lower >= upper {
			return false
		}
	}

	return !isForbidden(pkg, local)
}

// isForbidden reports whether an import is ruled out whatever its layers. Both packages are paths in the repository.
func isForbidden(pkg, imported string) bool {
	layerFolder, _ := stacks[""].find(pkg)
	usesCommands := isWithin(pkg, "internal/command", "cmd", "internal/dev") || commandUsers[layerFolder] == imported
	if isWithin(imported, "internal/command") && !usesCommands {
		return true
	}

	for folder, others := range forbidden {
		if belongsTo(pkg, folder) && slices.ContainsFunc(others, func(other string) bool { return belongsTo(imported, other) }) {
			return true
		}
	}

	for group, allowed := range outside {
		if isWithin(pkg, group) && !isWithin(imported, "internal") && !slices.Contains(allowed, imported) {
			return true
		}
	}
	return false
}

// belongsTo reports whether pkg is within a folder, and not within a lower one that has a layer of its own.
func belongsTo(pkg, folder string) bool {
	own, _ := stacks[""].find(pkg)
	return isWithin(pkg, folder) && isWithin(folder, own)
}

// Every package has a layer, and imports only lower ones. Test files are exempt.
func TestImports(t *testing.T) {
	for _, file := range readSources(t) {
		pkg := path.Dir(file.path)
		for prefix, s := range stacks {
			if name, isInside := relativeTo(prefix, pkg); isInside {
				if _, layer := s.find(name); layer < 0 {
					t.Errorf("%s: package %s has no layer (hint: add it to stacks)", file.path, pkg)
				}
			}
		}
		for _, spec := range file.Imports {
			if name := strings.Trim(spec.Path.Value, `"`); !mayImport(pkg, name) {
				t.Errorf("%s must not import %s", file.path, name)
			}
		}
	}
}

func TestImportsRejectsViolations(t *testing.T) {
	const judges = "hypotheses/internal/"

	for _, c := range []struct{ pkg, imported string }{
		{"cmd/raftdiag", "internal/dev/workload"},
		{"report/screen", "hypotheses"},
		{"timeline", "parser"},
		{"hypotheses", "parser"},
		{"rafttrace", "model"},
		{judges + "accounts/logs", judges + "servers/statuses"},
		{"parser/internal/rules", "parser"},

		// The order of the packages allows these, and the order of the groups does not.
		{"internal/base/text/phrase", "internal/catalog/causes"},
		{"internal/catalog/mistakes", "internal/input/crash"},
		{"internal/input/gotest", "internal/trace/calltrace"},
		{"hypotheses/answer", "internal/trace/calltrace"},
		{"internal/lab", "hypotheses/answer/inpod"},
		{"internal/trace/goshim", "report/redact"},
		{"report/screen", "internal/command/collect"},
		{judges + "why/contract", judges + "audit"},
		{judges + "servers/statuses", judges + "accounts/owed"},
		{judges + "accounts/logs", judges + "decision/verify"},

		// Both orders allow these.
		{"report/chart", "internal/trace/calltrace"},
		{"internal/input/gotest", "cluster"},
		{"diagnose", "internal/command/pipestatus"},
		{judges + "where", "report/redact"},
		{judges + "servers/statuses", judges + "why/rules"},
	} {
		if mayImport(c.pkg, path.Join(module, c.imported)) {
			t.Errorf("%s may import %s", c.pkg, c.imported)
		}
	}

	if pkg, library := "internal/base/text/phrase", "github.com/tidwall/gjson"; mayImport(pkg, library) {
		t.Errorf("%s may import %s", pkg, library)
	}
	if _, layer := stacks[""].find("internal/base/unlisted"); layer >= 0 {
		t.Errorf("an unlisted package has layer %d, from the doc.go of its group", layer)
	}
}

// Each group has a doc.go, which names every folder directly below it.
func TestGroupDocsListTheirPackages(t *testing.T) {
	for _, prefix := range []string{"internal/", "hypotheses/internal/"} {
		for _, name := range slices.Concat(stacks[prefix]...) {
			if name == "conditions" { // one released type, and no group
				continue
			}

			doc := prefix + name + "/doc.go"
			words := strings.FieldsFunc(readPage(t, doc), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
			entries, err := os.ReadDir(prefix + name)
			if err != nil {
				t.Fatal(err)
			}

			for _, entry := range entries {
				if entry.IsDir() && entry.Name() != "testdata" && !slices.Contains(words, entry.Name()) {
					t.Errorf("%s does not list %s", doc, entry.Name())
				}
			}
		}
	}
}

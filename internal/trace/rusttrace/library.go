package rusttrace

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject"
)

// embedded holds the hooks, and the code that inserts them, because hooksVersion depends on both.
//
//go:embed hooks/sink.rs hooks/raftrs*.rs hooks/openraft.rs raftrs.go openraft.go
var embedded embed.FS

var hookRuntime = inject.Runtime{Name: "rust", Source: embedded, Dir: "hooks"}

// A library is a Raft implementation that can be traced. It is recognised by its source, because forks change its name.
type library struct {
	file, declaration string
	hook              func(source) error
}

var libraries = []library{
	{"raw_node.rs", "pub struct RawNode<", hookRaftRS},
	{"core/raft_core.rs", "struct RaftCore<", hookOpenraft},
}

// libraryAt returns the library whose crate root is the file path, or nil.
func libraryAt(path string) *library {
	if filepath.Base(path) != "lib.rs" {
		return nil
	}

	for _, l := range libraries {
		if strings.Contains(readText(filepath.Dir(path), l.file), l.declaration) {
			return &l
		}
	}
	return nil
}

// A source is the content of a crate's source directory, by slash-separated path.
type source map[string]string

// addHooks appends files of the runtime to the crate root, by the names of their modules. All of them use sink.rs.
func (s source) addHooks(files map[string]string) error {
	files["raftdiag_sink"] = "sink.rs"

	for _, module := range slices.Sorted(maps.Keys(files)) {
		text, err := hookRuntime.RustModule(module, files[module])
		if err != nil {
			return err
		}
		s["lib.rs"] += text
	}
	return nil
}

func readSource(dir string) (source, error) {
	s := source{}
	files := os.DirFS(dir)
	err := fs.WalkDir(files, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}

		text, err := fs.ReadFile(files, path)
		s[path] = string(text)
		return err
	})
	return s, err
}

// copyHooked copies the source directory from to the directory to, and adds the hooks. Line numbers do not change.
func (l *library) copyHooked(from, to string) error {
	s, err := readSource(from)
	if err != nil {
		return err
	}
	if err := l.hook(s); err != nil {
		return err
	}

	for name, text := range s {
		path := filepath.Join(to, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			return err
		}
	}

	// The source may include files from outside, such as ../README.md. If a link that it needs fails, rustc says so.
	parent, _ := filepath.Abs(filepath.Dir(from))
	siblings, _ := os.ReadDir(parent)
	for _, e := range siblings {
		_ = os.Symlink(filepath.Join(parent, e.Name()), filepath.Join(filepath.Dir(to), e.Name()))
	}
	return nil
}

// hooksVersion changes whenever a hooked copy would.
func hooksVersion() string {
	sum := sha256.New()
	_ = fs.WalkDir(embedded, ".", func(path string, _ fs.DirEntry, _ error) error {
		text, _ := embedded.ReadFile(path) // a directory adds nothing
		sum.Write(text)
		return nil
	})
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// readText returns the content of an optional file, or "".
func readText(path ...string) string {
	text, _ := os.ReadFile(filepath.Join(path...))
	return string(text)
}

package instrument

import (
	"embed"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/inject"
)

//go:embed probe/record.go probe/node.go probe/message.go probe/untagged.go probe/value.go
var probeSource embed.FS

var probeRuntime = inject.Runtime{Name: "probe", Source: probeSource, Dir: "probe"}

// write adds the rewritten packages and the probes of the harness to the overlay.
func (t *Tracer) write(c *goshim.Call, found []*overlay, out *goshim.Overlay) error {
	hasRuntime := map[inject.Package]bool{}
	for _, o := range found {
		to := inject.Package{Dir: o.program.Dir, Name: o.program.Name}
		if err := o.addTo(out, to); err != nil {
			return err
		}
		hasRuntime[to] = true

		relative, _ := filepath.Rel(c.Dir, to.Dir) // both are absolute
		out.Packages = append(out.Packages, "./"+filepath.ToSlash(relative))
	}

	// A package that has only a harness needs only the records.
	h, edited := rewriteHarness(c, out)
	for _, to := range edited {
		if hasRuntime[to] {
			continue
		}
		if err := probeRuntime.AddTo(out.Files, to, inject.Config{Files: []string{"record.go"}}); err != nil {
			return err
		}
		hasRuntime[to] = true
	}

	t.overlays = append(t.overlays, found...)
	for _, o := range found {
		if h.hasFaults && (len(found) == 1 || o.program.isCourseLab()) { // among several Rafts, the course's harness runs only the lab's
			t.noteFaults(o.program.Dir)
		}
		out.Summary = append(out.Summary, o.summary()...)
	}

	if h.startsProcesses && c.Verb == "test" {
		addPeerPrograms(c, out)
	}
	return nil
}

// addTo adds the edits of a Raft package, the runtime, and the methods by which that reads the package's types.
func (o *overlay) addTo(out *goshim.Overlay, to inject.Package) error {
	maps.Copy(out.Edits, o.program.edits)
	out.Files[filepath.Join(to.Dir, "raftdiag_types.go")] = o.program.generate()
	out.Root = o.program.root

	return probeRuntime.AddTo(out.Files, to, inject.Config{Constants: map[string]any{"buildID": o.id}})
}

// rewriteHarness looks for the course's harness in all of the user's files. It returns the package of each file that has edits.
func rewriteHarness(c *goshim.Call, out *goshim.Overlay) (h harness, edited []inject.Package) {
	h.editor = &editor{fset: token.NewFileSet(), edits: out.Edits}
	for _, p := range c.Packages {
		if !p.IsLocal() {
			continue
		}

		for _, name := range p.Files() {
			path := filepath.Join(p.Dir, name)
			file, err := parser.ParseFile(h.fset, path, nil, parser.SkipObjectResolution)
			if err != nil {
				continue // go test reports it
			}

			h.rewrite(file)
			if len(out.Edits[path]) == 0 {
				continue
			}

			to := inject.Package{Dir: p.Dir, Name: file.Name.Name}
			if slices.Contains(p.XTestGoFiles, name) {
				to.Part = inject.ExternalTests
			}
			edited = append(edited, to)
		}
	}
	return h, edited
}

// noteFaults notes that a harness records its faults, for each build of the Raft in dir. An earlier call may have built its server,
// without the harness.
func (t *Tracer) noteFaults(dir string) {
	for _, o := range t.overlays {
		if o.program.Dir == dir {
			o.harness.hasFaults = true
		}
	}
}

// addPeerPrograms covers a harness that runs peers as prebuilt programs, which go test does not build.
func addPeerPrograms(c *goshim.Call, out *goshim.Overlay) {
	sources, _ := fs.Glob(os.DirFS(out.Root), "main/*d.go") // the pattern is valid
	for _, source := range sources {
		name := strings.TrimSuffix(filepath.Base(source), ".go")
		isNamedIn := func(p *goshim.Package) bool { return !p.DepOnly && strings.Contains(sourceOf(p), `"`+name+`"`) }
		if slices.ContainsFunc(c.Packages, isNamedIn) {
			out.Programs[name] = filepath.Join(out.Root, source)
		}
	}
}

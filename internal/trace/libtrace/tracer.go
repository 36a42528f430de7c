package libtrace

import (
	"context"
	"embed"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/inject"
)

//go:embed hooks/*.go
var hookSource embed.FS

var hookRuntime = inject.Runtime{Name: "hooks", Source: hookSource, Dir: "hooks"}

// A Tracer is the [goshim.Tracer] for Raft libraries. The zero value is ready to use.
type Tracer struct {
	warnings   []string
	copiesLeft map[*goshim.Test]int // by test binary, of the trace of the nodes that TestMain has started
}

// Rewrite hooks the libraries that a build imports.
func (*Tracer) Rewrite(ctx context.Context, c *goshim.Call, o *goshim.Overlay) error {
	for _, p := range c.Packages {
		l := findLibrary(p.ImportPath)
		if l == nil || len(p.GoFiles) == 0 {
			continue
		}

		name := p.ImportPath
		if m := p.Module; m != nil && m.Version != "" {
			name += " " + m.Version
		}
		if reason := l.refusal(c, p); reason != "" {
			o.Warnings = append(o.Warnings, name+" "+reason)
			continue
		}

		if err := hook(ctx, c, o, l, p); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		o.CanRecord = true
		o.Summary = append(o.Summary, "tracing the calls into "+name)
	}
	return nil
}

// refusal says why the package p of the library gets no hooks, or returns "".
func (l *library) refusal(c *goshim.Call, p *goshim.Package) string {
	switch {
	case slices.ContainsFunc(c.Packages, func(p *goshim.Package) bool { return p.ImportPath == l.adapter }):
		return "is not traced twice: the program writes its own trace with " + filepath.Base(l.adapter)
	case len(p.TestGoFiles) > 0:
		return "is not traced: the command runs its own tests, which use its private fields"
	case c.CoverError(p) != nil:
		return "is not traced: " + c.CoverError(p).Error()
	}
	return ""
}

// HookedEtcd returns the package of etcd's raft that a [Tracer] adds hooks to. It returns nil unless there is exactly one.
func HookedEtcd(c *goshim.Call) (found *goshim.Package) {
	for _, p := range c.Packages {
		if findLibrary(p.ImportPath) != etcd || len(p.GoFiles) == 0 {
			continue
		}
		if found != nil || etcd.refusal(c, p) != "" {
			return nil
		}
		found = p
	}
	return found
}

func hook(ctx context.Context, c *goshim.Call, o *goshim.Overlay, l *library, p *goshim.Package) error {
	s := readSource(p)
	s.include("runtime.go", "runtime_error.go", "runtime_line.go", "runtime_rest.go", "runtime_stacks.go", "runtime_watch.go")
	s.include("runtime_write.go", "runtime_ring.go", "runtime_wait.go", "runtime_restart.go")
	l.hook(s)
	if s.err != nil {
		return fmt.Errorf("the hooks do not fit this version: %w", s.err)
	}

	dir, err := makeEditable(ctx, c, o, p)
	if err != nil {
		return err
	}
	for name, f := range s.files {
		if f.edits != nil {
			o.Edits[filepath.Join(dir, name)] = f.edits
		}
	}

	root, modulePath := c.Root()
	s.hooks.Constants = map[string]any{
		"raftdiagRoot":     filepath.ToSlash(root) + "/",
		"raftdiagModule":   modulePath + "/",
		"raftdiagFinished": goshim.TraceFile,
		"raftdiagPrefix":   rawPrefix + l.nameIn(c, p) + "-",
	}
	return hookRuntime.AddTo(o.Files, inject.Package{Dir: dir, Name: p.Name}, s.hooks)
}

// nameIn returns a name for the package p of the library. A program may have two versions, and each has a ring of its own.
func (l *library) nameIn(c *goshim.Call, p *goshim.Package) string {
	if slices.ContainsFunc(c.Packages, func(other *goshim.Package) bool { return other != p && findLibrary(other.ImportPath) == l }) {
		return strings.ReplaceAll(p.ImportPath, "/", "_")
	}
	return l.name
}

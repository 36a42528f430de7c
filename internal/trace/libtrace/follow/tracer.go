package follow

import (
	"bytes"
	"context"
	"fmt"
	"go/ast"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
)

// A Tracer is the [goshim.Tracer] for the probes. It must come after a [libtrace.Tracer], whose files it shares.
type Tracer struct{}

// importName is the name under which a probed file imports the library.
const importName = "raftdiagraft"

// A program is what the probes of all files must agree on.
type program struct {
	root    string          // of the paths in sites
	library string          // the import path of the raft package
	own     map[string]bool // the import paths of the main modules' packages
	read    map[string]bool // the fields of Ready that some line reads
}

// Rewrite probes the packages of the main modules that depend on etcd's raft.
func (*Tracer) Rewrite(ctx context.Context, c *goshim.Call, o *goshim.Overlay) error {
	library := libtrace.HookedEtcd(c)
	if library == nil || !c.IsTraced {
		return nil
	}

	prog := &program{library: library.ImportPath, own: map[string]bool{}, read: map[string]bool{}}
	prog.root, _ = c.Root()
	chosen := prog.choose(c, o)
	if len(chosen) == 0 {
		return nil
	}

	checked, err := c.CheckSources(ctx, chosen)
	if err != nil {
		return fmt.Errorf("messages are not followed through the program: %w", err)
	}

	var files []*file
	for _, p := range checked {
		rewritten, err := prog.rewritePackage(p)
		if err != nil {
			prog.refuse(o, p.Package, err.Error())
			continue
		}
		files = append(files, rewritten...)
	}

	// An import that is only added for a flush would make a package without probes look followed.
	if !slices.ContainsFunc(files, func(f *file) bool { return f.probeCount > 0 }) {
		return nil
	}
	for _, f := range files {
		if len(f.edits) > 0 {
			prog.addImport(f)
			o.Edits[f.path] = f.edits
		}
	}
	return nil
}

// choose returns the packages to probe. Any other package that imports the library may read a field of Ready.
func (prog *program) choose(c *goshim.Call, o *goshim.Overlay) (chosen []*goshim.Package) {
	users := prog.findUsers(c)
	for _, p := range c.Packages {
		isOwn := p.IsLocal() && (p.Module == nil || p.Module.Main) && !strings.Contains(p.ImportPath, "/vendor/")
		prog.own[p.ImportPath] = isOwn

		switch {
		case prog.isOfLibrary(p.ImportPath) || !users[p.ImportPath]:
		case !isOwn:
			prog.scanFields(p)
		case c.CoverError(p) != nil:
			prog.refuse(o, p, c.CoverError(p).Error())
		default:
			chosen = append(chosen, p)
		}
	}
	return chosen
}

// findUsers returns the packages that depend on the library or on one of its packages.
func (prog *program) findUsers(c *goshim.Call) map[string]bool {
	users := map[string]bool{}
	isUsed := func(path string) bool {
		path, _, _ = strings.Cut(path, " ")
		return users[path] || prog.isOfLibrary(path)
	}

	for hasGrown := true; hasGrown; {
		hasGrown = false
		for _, p := range c.Packages {
			if !users[p.ImportPath] && slices.ContainsFunc(slices.Concat(p.Imports, p.TestImports, p.XTestImports), isUsed) {
				users[p.ImportPath] = true
				hasGrown = true
			}
		}
	}
	return users
}

func (prog *program) isOfLibrary(path string) bool {
	return path == prog.library || strings.HasPrefix(path, prog.library+"/") || libtrace.IsLibrary(strings.TrimSuffix(path, "/raftpb"))
}

func (prog *program) refuse(o *goshim.Overlay, p *goshim.Package, reason string) {
	o.Warnings = append(o.Warnings, "messages are not followed through "+p.ImportPath+": "+reason)
	prog.scanFields(p)
}

func (prog *program) rewritePackage(p *goshim.CheckedPackage) (files []*file, err error) {
	if p.Err != nil {
		return nil, p.Err
	}

	// Source that the rewriter does not expect must not keep the user's tests from running.
	defer func() {
		if cause := recover(); cause != nil {
			files, err = nil, fmt.Errorf("place the probes: %v", cause)
		}
	}()

	for _, syntax := range p.Syntax {
		path := p.Fset.PositionFor(syntax.Package, false).Filename
		prog.noteFields(syntax, p.Info)

		// The go command does not pass the overlay of a file to cgo.
		if ast.IsGenerated(syntax) || slices.Contains(p.CgoFiles, filepath.Base(path)) {
			continue
		}

		f := &file{program: prog, CheckedPackage: p, syntax: syntax, path: path, name: filepath.ToSlash(path)}
		if relative, err := filepath.Rel(prog.root, path); err == nil {
			f.name = filepath.ToSlash(relative)
		}
		f.rewrite()
		files = append(files, f)
	}
	return files, nil
}

// readyFields are the fields of Ready that a program must handle.
var readyFields = []string{"Messages", "CommittedEntries", "ReadStates", "Snapshot", "Entries", "HardState"}

func (prog *program) noteFields(syntax *ast.File, info *types.Info) {
	for n := range ast.Preorder(syntax) {
		e, ok := n.(*ast.SelectorExpr)
		if !ok || info.Selections[e] == nil {
			continue
		}

		// The path has the embedded fields too, as for rd.Commit.
		s := info.Selections[e]
		path := s.Index()
		if s.Kind() != types.FieldVal {
			path = path[:len(path)-1]
		}
		t := s.Recv()
		for _, i := range path {
			fields, ok := pointee(t).Underlying().(*types.Struct)
			if !ok {
				break
			}
			if prog.isNamed(pointee(t), "Ready") {
				prog.read[fields.Field(i).Name()] = true
			}
			t = fields.Field(i).Type()
		}
	}
}

// scanFields takes each field of Ready that the text of a package selects as read.
func (prog *program) scanFields(p *goshim.Package) {
	for _, name := range slices.Concat(p.Files(), p.CgoFiles) {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		for _, field := range readyFields {
			prog.read[field] = prog.read[field] || err != nil || bytes.Contains(text, []byte("."+field))
		}
	}
}

// addImport also adds the call that turns the runtime on.
func (prog *program) addImport(f *file) {
	unread := slices.DeleteFunc(slices.Clone(readyFields), func(field string) bool { return prog.read[field] })

	// Source that is vendored in GOPATH mode is imported without its directory.
	path := prog.library
	if _, vendored, ok := strings.Cut(path, "/vendor/"); ok {
		path = vendored
	}

	f.insert(f.syntax.Name.End(), fmt.Sprintf("; import %s %q", importName, path))
	end := f.syntax.Decls[len(f.syntax.Decls)-1].End()
	f.insert(end, fmt.Sprintf("; var _ = %s.RaftdiagProbed(%q)", importName, strings.Join(unread, " ")))
}

// Finish does nothing, because the probes write to the library's trace.
func (*Tracer) Finish(*goshim.Test) {}

// Warnings returns nil.
func (*Tracer) Warnings() []string { return nil }

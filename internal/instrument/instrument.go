// Package instrument traces a hand-written Raft without changing its source.
//
// [Prepare] finds Raft's state and messages by their types (recognise.go), adds calls of package probe to copies of the source
// (rewrite_*.go, harness.go, generate.go), and passes the copies to the go command as an overlay. The probes write raw records.
// After each test, [Overlay.Finish] works out the program's conventions from its records (calibrate.go), checks them (check.go),
// and writes the trace (events*.go).
//
// A wrong trace would accuse correct code, so whatever fails a check is left out, with a warning.
package instrument

import (
	"bytes"
	"context"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"go/parser"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/abort"
)

// An Overlay is the rewritten source for one command.
type Overlay struct {
	Env  []string // to add to the command's environment
	Root string   // the directory that locations are relative to

	program *rewriter
	harness harness
	command *command
	places  map[int]*place
	dir     string
	created time.Time

	mu       sync.Mutex
	booted   int // test runs in which a node started
	warnings []warning
}

// Prepare rewrites the Raft package that a command tests when it runs in the absolute directory dir. An error explains why
// the tests must run untraced.
func Prepare(ctx context.Context, dir string, args []string) (*Overlay, error) {
	c, err := parseCommand(ctx, dir, args)
	if err != nil {
		return nil, err
	}
	all, err := c.list(ctx)
	if err != nil {
		return nil, err
	}
	p, err := c.findProgram(ctx, all)
	if err != nil {
		return nil, err
	}
	w := &rewriter{program: p, editor: &editor{p.Fset, map[string][]edit{}}}
	if w.rewrite(); w.boots == 0 {
		return nil, withRafttraceHint(fmt.Errorf("no function creates and returns a *%s", typeName(p.raft)))
	} else if w.senders == 0 {
		return nil, withRafttraceHint(errors.New("no RPC call has the form Call(method, args, &reply) of net/rpc and labrpc"))
	}
	o := &Overlay{Root: p.root, program: w, harness: harness{editor: w.editor}, command: c, places: p.findPlaces(), created: time.Now()}
	if o.dir, err = abort.MkdirTemp("raftdiag-overlay-*"); err != nil {
		return nil, err
	}
	if err = o.write(all); err == nil {
		err = o.compile(ctx, all)
	}
	if err != nil {
		return nil, errors.Join(err, abort.RemoveAll(o.dir))
	}
	// A cached test result would come without a trace. The user's own -count is later, and wins.
	o.Env = []string{fmt.Sprintf(`GOFLAGS=-count=1 %s "%s"`, c.goFlags, o.flag()), "RAFTDIAG_PROGRAMS=" + o.dir}
	return o, nil
}

func (o *Overlay) flag() string { return "-overlay=" + filepath.Join(o.dir, "overlay.json") }

// write adds the probes of the tests and the harness, and writes all files of the overlay.
func (o *Overlay) write(all []*listed) (err error) {
	w, replaced := o.program, map[string]string{}
	add := func(path string, text []byte, cause error) {
		replaced[path] = filepath.Join(o.dir, fmt.Sprint(len(replaced), "-", filepath.Base(path)))
		err = errors.Join(err, cause, os.WriteFile(replaced[path], text, 0o600))
	}
	inject := func(dir, pkg, suffix string, names ...string) {
		if replaced[filepath.Join(dir, "raftdiag_record"+suffix)] == "" {
			files, cause := probeFiles(pkg, names...)
			for name, text := range files {
				add(filepath.Join(dir, "raftdiag_"+name+suffix), text, nil)
			}
			err = errors.Join(err, cause)
		}
	}
	inject(w.Dir, w.Name, ".go", "record", "node", "message", "value")
	add(filepath.Join(w.Dir, "raftdiag_types.go"), w.generate(), nil)
	for _, l := range all {
		o.harness.importPath = l.ImportPath
		for _, name := range l.files() {
			path, suffix := filepath.Join(l.Dir, name), ".go"
			file, syntaxErr := parser.ParseFile(w.Fset, path, nil, parser.SkipObjectResolution)
			if syntaxErr != nil {
				continue // go test reports it
			}
			if slices.Contains(l.XTestGoFiles, name) {
				suffix = "_test.go"
			}
			if o.harness.rewrite(file, strings.HasSuffix(name, "_test.go")); len(w.edits[path]) > 0 {
				text, cause := w.apply(path)
				add(path, text, cause)
				inject(l.Dir, file.Name.Name, suffix, "record")
			}
		}
	}
	text, cause := json.Marshal(map[string]any{"Replace": replaced})
	return errors.Join(err, cause, os.WriteFile(filepath.Join(o.dir, "overlay.json"), text, 0o600))
}

// compile checks the overlay, which also fills the build cache for the command.
// If the harness runs peers as prebuilt programs, which go test does not build, it builds traced ones.
func (o *Overlay) compile(ctx context.Context, all []*listed) error {
	c, flags := *o.command, append([]string{o.flag()}, o.command.buildFlags...)
	if !c.isGoTest { // the other packages may be unfinished, and not part of this command
		c.dir, c.patterns = o.program.Dir, nil
	}
	if _, err := c.goTool(ctx, slices.Concat([]string{"list", "-export", "-test"}, flags, c.patterns)...); err != nil {
		return fmt.Errorf("the rewritten package does not compile: %w", err)
	}
	if !c.isGoTest || !o.harness.startsProcesses {
		return nil
	}
	sources, _ := fs.Glob(os.DirFS(o.Root), "main/*d.go") // the pattern is valid
	for _, source := range sources {
		name := strings.TrimSuffix(filepath.Base(source), ".go")
		if slices.ContainsFunc(all, func(l *listed) bool { return !l.DepOnly && l.contains(`"`+name+`"`) }) {
			args := slices.Concat([]string{"build", "-o", filepath.Join(o.dir, name)}, flags, []string{filepath.Join(o.Root, source)})
			if _, err := c.goTool(ctx, args...); err != nil {
				return fmt.Errorf("build %s: %w", source, err)
			}
		}
	}
	return nil
}

// Close removes the overlay, and the traced programs that the command has built in the module. It returns their paths.
func (o *Overlay) Close() (removed []string, err error) {
	if !o.command.isGoTest {
		marker := bytes.ToUpper([]byte("raftdiag_records")) // computed, so that this program does not have it
		err = filepath.WalkDir(o.Root, func(path string, _ fs.DirEntry, _ error) error {
			info, err := os.Lstat(path)
			if isNew := err == nil && info.Mode().IsRegular() && info.ModTime().After(o.created); !isNew {
				return nil
			}
			if _, err := buildinfo.ReadFile(path); err != nil {
				return nil // no Go program
			}
			if content, err := os.ReadFile(path); err != nil || !bytes.Contains(content, marker) {
				return err
			}
			removed = append(removed, path)
			return os.Remove(path)
		})
	}
	return removed, errors.Join(err, abort.RemoveAll(o.dir))
}

package goshim

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"debug/buildinfo"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/shim"
)

// A build is the overlay for all calls that compile the same source in the same way.
type build struct {
	dir      string
	flag     string     // -overlay; empty if the call runs unchanged
	traced   []*Overlay // of the tracers that are part of it
	files    []string   // see Call.addedFiles
	refusals []error
}

// answer decides how a call runs.
func (s *Session) answer(ctx context.Context, c *Call) reply {
	err := c.Load(ctx)
	s.tracing.Lock()
	defer s.tracing.Unlock()

	s.hasCall = true
	b := &build{refusals: []error{err}}
	if err == nil {
		key := c.key()
		if s.builds[key] == nil {
			s.builds[key] = s.prepare(ctx, c, s.Tracers)
		}
		b = s.builds[key]
	}

	if ctx.Err() != nil { // the errors are those of the interrupt
		s.hasRefused = true
		return reply{Args: c.Args}
	}

	s.announce(c, b)
	for _, err := range b.refusals {
		what := "running go " + c.Verb + " untraced"
		if len(b.traced) > 0 {
			what = "tracing is incomplete"
		} else if s.hasRefused = true; c.Verb == "test" {
			what = "running the tests untraced"
		}
		s.printOnce("warning: " + what + ": " + err.Error())
	}

	if b.flag == "" {
		return reply{Args: c.Args}
	}

	s.outputs = append(s.outputs, c.outputs()...)
	return reply{s.arguments(c, b), []string{"RAFTDIAG_PROGRAMS=" + b.dir}}
}

// arguments returns those of a call with its overlay.
func (s *Session) arguments(c *Call, b *build) []string {
	added := map[int][]string{c.flagsAt: {b.flag}} // by position
	add := func(at int, args ...string) { added[at] = append(added[at], args...) }
	add(c.patternsEnd, b.files...)
	if c.Verb == "test" {
		if !c.has("count") { // a cached result would come without a trace
			add(c.flagsAt, "-count=1")
		}
		if s.Output != nil && !c.has("exec") {
			add(c.flagsAt, `-exec="`+shim.Path(s.dir, WrapperName)+`"`)
		}
		if c.isBefore("go1.24") { // its vet cannot open a file that exists only in an overlay
			add(max(c.flagsAt, c.vetEnd), "-vet=off")
		}
	}

	var args []string
	for i, arg := range c.Args {
		args = append(append(args, arg), added[i+1]...)
	}
	return args
}

func (s *Session) announce(c *Call, b *build) {
	root, _ := c.Root()
	for _, o := range b.traced {
		s.Root = cmp.Or(s.Root, o.Root, root)
		s.isTracing.Store(true)
		if !c.isAnticipated { // the command may never use that overlay
			s.printOnce(o.Summary...)
		}
	}
}

func (s *Session) printOnce(lines ...string) {
	if key := strings.Join(lines, "\n"); key != "" && !s.printed[key] {
		s.printed[key] = true
		s.Print(lines)
	}
}

// prepare runs the tracers, and leaves out those whose changes do not compile.
func (s *Session) prepare(ctx context.Context, c *Call, tracers []Tracer) *build {
	dir, err := os.MkdirTemp(s.dir, "overlay-*")
	switch target := c.GoEnv.GOOS; {
	case c.has("overlay"):
		err = errors.New("the command has its own -overlay")
	case target != runtime.GOOS:
		err = errors.New("it builds for " + target + ", and traced programs must run on this machine")
	}

	if err != nil {
		return &build{refusals: []error{err}}
	}

	b := &build{dir: dir}
	for _, tracer := range tracers {
		o := NewOverlay()
		if err := tracer.Rewrite(ctx, c, o); err != nil {
			b.refusals = append(b.refusals, err)
		} else if len(o.Files)+len(o.Edits) > 0 {
			b.traced, c.IsTraced = append(b.traced, o), true
		}
		for _, text := range o.Warnings {
			b.refusals = append(b.refusals, errors.New(text))
		}
	}

	mayStartServers := !c.isAnticipated && len(b.refusals) == 0 && c.testsStartPrograms()
	if !c.IsTraced && !mayStartServers {
		return b
	}

	var failure error
	for hook := hookTests(c); ; {
		if err = b.compile(ctx, c, hook); err == nil {
			break
		}
		failure, b.flag, b.traced = err, "", b.traced[:max(len(b.traced)-1, 0)]
		if len(b.traced) == 0 {
			break
		}
	}

	if failure != nil {
		b.refusals = append(b.refusals, failure)
	}
	return b
}

// compile writes and checks the overlay, which also fills the build cache for the call.
func (b *build) compile(ctx context.Context, c *Call, hook *Overlay) (err error) {
	all := append([]*Overlay{hook}, b.traced...)
	if b.flag, err = writeOverlays(b.dir, c.vettedFiles(), all); err != nil {
		return err
	}

	b.files = c.addedFiles(all)
	patterns := c.Patterns
	if c.isAnticipated && b.traced[0].Packages != nil { // the others may be unfinished, and not part of the command
		patterns = b.traced[0].Packages
	}

	if _, err := c.list(ctx, slices.Concat(patterns, b.files), "-export", b.flag); err != nil {
		// A package that is broken anyway does not keep the others from being traced.
		if _, plain := c.list(ctx, patterns, "-export"); plain == nil || !slices.Equal(brokenPackages(plain), brokenPackages(err)) {
			return fmt.Errorf("the rewritten package does not compile: %w", err)
		}
	}

	for _, o := range b.traced {
		for name, source := range o.Programs {
			args := slices.Concat([]string{"build", "-o", filepath.Join(b.dir, name), b.flag}, c.BuildFlags, []string{source})
			if c.isAnticipated {
				break
			} else if _, err := c.Tool(ctx, args...); err != nil {
				return fmt.Errorf("build %s: %w", source, err)
			}
		}
	}
	return nil
}

// otherGo matches a command or script that may reach a go command without the shim.
var otherGo = regexp.MustCompile(`bin/go\b|go[\w.-]*/bin|GOROOT|\bgo1\.\d|\bgo (tool|run \S+@)`)

// anticipate returns a GOFLAGS that traces go test ./..., for a command that calls go by its full path. The shim takes it out
// again. Compiling a library is slow, so only the first tracer is used unless the command shows signs of such a call.
func (s *Session) anticipate(ctx context.Context, c *Call, args []string) (env []string) {
	if i := slices.Index(args[:len(args)-1], "-C"); i > 0 {
		c.Dir = c.abs(args[i+1])
	}

	c.Args, c.isAnticipated = []string{"test", "./..."}, true
	text, tracers := []byte(strings.Join(args, " ")), s.Tracers[:1]
	for _, name := range args {
		if name == "make" {
			name = "Makefile"
		}
		const longestScript = 1 << 18
		if info, err := os.Stat(c.abs(name)); err == nil && info.Mode().IsRegular() && info.Size() < longestScript {
			script, _ := os.ReadFile(c.abs(name)) // the command reports the error
			text = append(text, script...)
		}
	}

	if otherGo.Match(text) {
		tracers = s.Tracers
	}
	if c.Load(ctx) != nil {
		return nil
	}

	s.tracing.Lock()
	defer s.tracing.Unlock()

	b := s.prepare(ctx, c, tracers)
	if b.flag == "" || strings.Contains(b.flag, " ") && c.isBefore("go1.20") { // which takes no quotes in GOFLAGS
		return nil
	} else if strings.Contains(b.flag, " ") {
		b.flag = `"` + b.flag + `"`
	}

	s.announce(c, b)
	added := "-count=1 -vet=off " + b.flag // the user's own flags are later, and win
	return []string{flagsVariable + "=" + added, "GOFLAGS=" + added + " " + c.GoEnv.GOFLAGS}
}

// key is equal for calls that can share a build. A script may edit the source between two calls.
func (c *Call) key() string {
	sum := sha256.New()
	fmt.Fprintln(sum, c.Go, c.Dir, c.Verb, c.BuildFlags, c.Patterns, c.Covers, c.Flag("coverpkg"), c.has("overlay"), c.GoEnv)
	paths := []string{c.GoEnv.GOMOD, c.GoEnv.GOWORK}
	for _, p := range c.Packages {
		fmt.Fprintln(sum, p.Dir, p.Files())
		if p.IsLocal() {
			for _, name := range p.Files() {
				paths = append(paths, filepath.Join(p.Dir, name))
			}
		}
	}

	for _, path := range paths {
		text, _ := os.ReadFile(path) // go reports the error
		sum.Write(text)
	}
	return string(sum.Sum(nil))
}

func (c *Call) testsStartPrograms() bool {
	return c.Verb == "test" && slices.ContainsFunc(c.Packages, func(p *Package) bool {
		return p.IsLocal() && slices.Contains(slices.Concat(p.Imports, p.TestImports, p.XTestImports), "os/exec")
	})
}

// addedFiles returns the new files that a call such as go run main.go must name too. go ignores their build constraints.
func (c *Call) addedFiles(overlays []*Overlay) (names []string) {
	if !c.namesFiles() {
		return nil
	}

	excluded := "//go:build race"
	if c.has("race") {
		excluded = "//go:build !race"
	}

	dir, _ := filepath.Split(c.Patterns[0])
	for _, o := range overlays {
		for _, path := range slices.Sorted(maps.Keys(o.Files)) {
			_, err := os.Stat(path)
			if err != nil && filepath.Dir(path) == filepath.Clean(c.abs(dir)) && !bytes.HasPrefix(o.Files[path], []byte(excluded)) {
				names = append(names, dir+filepath.Base(path))
			}
		}
	}
	return names
}

var majorVersion = regexp.MustCompile(`/v([2-9]|\d\d+)$`)

// outputs returns the paths at which a call may leave programs.
func (c *Call) outputs() (paths []string) {
	out := c.abs(c.flags["o"]) // a file or a directory
	for _, p := range c.Packages {
		name := path.Base(majorVersion.ReplaceAllString(p.ImportPath, ""))
		if c.namesFiles() {
			name = strings.TrimSuffix(filepath.Base(c.Patterns[0]), ".go")
		}

		switch {
		case p.DepOnly:
		case c.Verb == "install":
			paths = append(paths, p.Target)
		case c.Verb == "build":
			paths = append(paths, out, filepath.Join(out, name+c.GoEnv.GOEXE))
		case c.Verb == "test" && c.has("c", "o"):
			if c.namesFiles() {
				name = p.Name
			}
			paths = append(paths, out, filepath.Join(out, name+".test"+c.GoEnv.GOEXE))
		}
	}
	return paths
}

// isTracedProgram checks an output before it is removed: its build may have failed, or a plain one may have replaced it.
func isTracedProgram(path string, since time.Time) bool {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.ModTime().Before(since.Truncate(time.Second)) {
		return false
	}
	content, _ := os.ReadFile(path) // then it stays
	_, err := buildinfo.Read(bytes.NewReader(content))
	return err == nil && bytes.Contains(content, []byte(DirVariable))
}

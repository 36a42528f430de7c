package goshim

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

// A build is the overlay for all calls that compile the same source in the same way.
type build struct {
	dir         string
	overlayFlag string     // empty if the call runs unchanged
	coverFlag   string     // empty unless the cover tool needs the overlay too
	traced      []*Overlay // of the tracers that are part of it
	addedFiles  []string   // see Call.addedFiles
	refusals    []error
}

// flags returns those that add the overlay to a call.
func (b *build) flags() []string {
	if b.coverFlag == "" {
		return []string{b.overlayFlag}
	}
	return []string{b.overlayFlag, b.coverFlag}
}

// isRecorder reports whether the programs of a call are of use after the session, and on other hosts.
func (b *build) isRecorder(c *Call) bool {
	return c.onlyBuilds() && slices.ContainsFunc(b.traced, func(o *Overlay) bool { return o.CanRecord })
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
			s.builds[key] = s.prepareCovered(ctx, c)
		}
		b = s.builds[key]
	}

	if ctx.Err() != nil { // the errors are those of the interrupt
		s.hasRefused = true
		return reply{Args: c.Args}
	}

	s.announce(c, b)
	s.warnOfRefusals(c, b)
	if b.overlayFlag == "" {
		return reply{Args: c.Args}
	}

	for _, path := range c.outputs() {
		s.outputs[path] = b.isRecorder(c)
	}
	return reply{Args: s.arguments(c, b), Env: []string{host.ProgramsVariable + "=" + b.dir}}
}

func (s *Session) warnOfRefusals(c *Call, b *build) {
	if len(b.refusals) > 0 && len(b.traced) == 0 {
		s.hasRefused = true
	}

	result := "running go " + c.Verb + " untraced"
	if len(b.traced) > 0 {
		result = "tracing is incomplete"
	} else if c.Verb == "test" {
		result = "running the tests untraced"
	}

	for _, err := range b.refusals {
		s.printOnce("warning: " + result + ": " + err.Error())
	}
}

// arguments returns those of a call with its overlay.
func (s *Session) arguments(c *Call, b *build) []string {
	added := map[int][]string{c.flagsAt: b.flags()} // by position
	add := func(at int, args ...string) { added[at] = append(added[at], args...) }

	add(c.patternsEnd, b.addedFiles...)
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
	if c.has("overlay") {
		err = errors.New("the command has its own -overlay")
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
			b.traced = append(b.traced, o)
			c.IsTraced = true
		}
		for _, text := range o.Warnings {
			b.refusals = append(b.refusals, errors.New(text))
		}
	}

	if target := c.GoEnv.GOOS; target != runtime.GOOS && !b.isRecorder(c) {
		return &build{refusals: append(b.refusals, errors.New("it builds for "+target+", and traced programs must run on this machine"))}
	}

	// Tests without Raft are hooked too, if they may build and start a server that has it.
	mayStartServers := !c.isAnticipated && len(b.refusals) == 0 && c.testsStartPrograms()
	if !c.IsTraced && !mayStartServers {
		return b
	}

	if err := b.compileMost(ctx, c); err != nil {
		b.refusals = append(b.refusals, err)
	}
	return b
}

// compileMost leaves out the last tracer until the rest compiles, because a tracer may build on earlier ones.
// It returns the last error, also if some tracers remain.
func (b *build) compileMost(ctx context.Context, c *Call) (failure error) {
	hook, err := hookTests(c)
	if err != nil {
		b.traced = nil
		return err
	}

	for {
		err := b.compile(ctx, c, hook)
		if err == nil {
			return failure
		}

		failure = err
		b.overlayFlag = ""
		if len(b.traced) <= 1 {
			b.traced = nil
			return failure
		}
		b.traced = b.traced[:len(b.traced)-1]
	}
}

// compile writes and checks the overlay, which also fills the build cache for the call.
func (b *build) compile(ctx context.Context, c *Call, hook *Overlay) (err error) {
	all := mergeOverlays(append([]*Overlay{hook}, b.traced...))
	if b.overlayFlag, err = writeOverlay(b.dir, c.vettedFiles(), all); err != nil {
		return err
	}
	b.addedFiles = c.addedFiles(all)

	if c.covers || c.isAnticipated { // the real call may turn out to have -cover
		if err := b.setUpCover(c, all); err != nil {
			return err
		}
	}

	patterns := c.Patterns
	if c.isAnticipated && b.traced[0].Packages != nil { // the others may be unfinished, and not part of the command
		patterns = b.traced[0].Packages
	}

	if _, err := c.list(ctx, slices.Concat(patterns, b.addedFiles), "-export", b.overlayFlag); err != nil {
		if _, plain := c.list(ctx, patterns, "-export"); !failsAlike(plain, err) {
			return fmt.Errorf("the rewritten package does not compile: %w", err)
		}
	}

	if c.isAnticipated {
		return nil
	}
	return b.compilePrograms(ctx, c)
}

func (b *build) compilePrograms(ctx context.Context, c *Call) error {
	for _, o := range b.traced {
		for name, source := range o.Programs {
			args := slices.Concat([]string{"build", "-o", filepath.Join(b.dir, name), b.overlayFlag}, c.BuildFlags, []string{source})
			if _, err := c.Tool(ctx, args...); err != nil {
				return fmt.Errorf("build %s: %w", source, err)
			}
		}
	}
	return nil
}

// key is equal for calls that can share a build. A script may edit the source between two calls.
func (c *Call) key() string {
	sum := sha256.New()
	fmt.Fprintln(sum, c.Go, c.Dir, c.Verb, c.BuildFlags, c.Patterns, c.covers, c.Flag("covermode"), c.Flag("coverpkg"), c.has("overlay"), c.GoEnv)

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
func (c *Call) addedFiles(o *Overlay) (names []string) {
	if !c.namesFiles() {
		return nil
	}

	excluded := "//go:build race"
	if c.hasRaceDetector() {
		excluded = "//go:build !race"
	}

	dir, _ := filepath.Split(c.Patterns[0])
	for _, path := range slices.Sorted(maps.Keys(o.Files)) {
		_, err := os.Stat(path)
		isNew := err != nil
		if isNew && filepath.Dir(path) == filepath.Clean(c.abs(dir)) && !bytes.HasPrefix(o.Files[path], []byte(excluded)) {
			names = append(names, dir+filepath.Base(path))
		}
	}
	return names
}

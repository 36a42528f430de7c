package goshim

import (
	"cmp"
	"go/version"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A Call is one run of go test, build, run or install.
type Call struct {
	Go   string   // the real go command
	Dir  string   // its working directory; Load applies -C
	Env  []string // its environment
	Args []string // without the program

	// Load sets the rest.
	Verb       string
	BuildFlags []string // those of Args that select what is compiled, such as -race and -tags=x
	Patterns   []string
	GoEnv      struct{ GOVERSION, GOROOT, GOMOD, GOWORK, GOMODCACHE, GOFLAGS, GOOS, GOARCH, GOEXE string }
	Packages   []*Package // those that it names, then all their dependencies outside of the standard library
	IsTraced   bool       // an earlier tracer has found Raft

	flags         map[string]string // by name, with those of GOFLAGS
	covers        bool              // it measures coverage
	coverErrors   map[string]error  // by import path; see CoverError
	isAnticipated bool              // see Session.anticipate

	// Positions in Args, at which more can be inserted.
	flagsAt, patternsEnd, vetEnd int
}

// A Package is as go list prints it.
type Package struct {
	Dir, ImportPath, Name, ForTest, Target       string
	Standard, DepOnly                            bool
	GoFiles, CgoFiles, TestGoFiles, XTestGoFiles []string // with test files only if the call compiles them
	Imports, TestImports, XTestImports           []string
	Module                                       *Module
	Error                                        *struct{ Err string }
}

// A Module is as go list prints it. A vendored one has no Dir.
type Module struct {
	Path, Version, Dir, GoMod, GoVersion string
	Main                                 bool
	Replace                              *Module
}

// IsLocal reports whether the package is the user's own, and not in the module cache, where an overlay is refused.
func (p *Package) IsLocal() bool {
	if m := p.Module; m != nil && m.Version != "" {
		return m.Replace != nil && m.Replace.Version == ""
	}
	return p.Dir != ""
}

// Files returns the names of the Go files that the call compiles, except those that use cgo.
func (p *Package) Files() []string { return slices.Concat(p.GoFiles, p.TestGoFiles, p.XTestGoFiles) }

var (
	buildFlags = strings.Fields("race msan asan trimpath tags mod modfile gcflags asmflags pgo toolexec buildmode buildvcs")
	switches   = strings.Fields("a n x v c i race msan asan cover trimpath work json short failfast fullpath benchmem artifacts " +
		"modcacherw linkshared buildvcs")
	valueFlags = strings.Fields("C o p asmflags buildmode compiler gccgoflags gcflags installsuffix ldflags mod modfile overlay pgo " +
		"pkgdir tags toolexec exec vet covermode coverpkg coverprofile bench benchtime blockprofile blockprofilerate count cpu " +
		"cpuprofile fuzz fuzztime fuzzminimizetime list memprofile memprofilerate mutexprofile mutexprofilefraction outputdir " +
		"parallel run shuffle skip timeout trace")
)

// parse reads Args as the go command does, and reports whether the call builds a program.
func (c *Call) parse() bool {
	c.Verb = ""
	c.Patterns = nil
	c.BuildFlags = nil
	c.flags = map[string]string{}

	hasAllPatterns := false
	for i := 0; i < len(c.Args) && !slices.Contains([]string{"--", "-args", "--args"}, c.Args[i]); i++ {
		arg := c.Args[i]
		isFlag := strings.HasPrefix(arg, "-")
		if c.Verb == "run" && len(c.Patterns) > 0 && (isFlag || filepath.Ext(arg) != ".go" || !c.namesFiles()) {
			break // the program's own arguments
		}

		if !isFlag {
			if c.Verb == "" {
				c.Verb = arg
				c.flagsAt = i + 1
			} else if !hasAllPatterns {
				c.Patterns = append(c.Patterns, arg)
				c.patternsEnd = i + 1
			}
			continue
		}

		name, value, hasValue := cutFlag(arg)
		takesValue := slices.Contains(valueFlags, name)
		if takesValue && !hasValue && i+1 < len(c.Args) {
			i++
			value = c.Args[i]
			arg += "=" + value
		}

		// An unknown flag is the test's own, and no package may follow it.
		isUnknown := !takesValue && !slices.Contains(switches, name)
		hasAllPatterns = hasAllPatterns || len(c.Patterns) > 0 || isUnknown

		c.flags[name] = value
		switch {
		case name == "C": // which must be the first flag
			c.flagsAt = i + 1
		case name == "vet":
			c.vetEnd = i + 1
		case slices.Contains(buildFlags, name):
			c.BuildFlags = append(c.BuildFlags, arg)
		}
	}

	return slices.Contains([]string{"test", "build", "run", "install"}, c.Verb) && !c.has("h", "help", "n", "list")
}

// runsTool reports whether the call is about another module's program, such as gotestsum. That finds GOROOT/bin first in its PATH.
func (c *Call) runsTool() bool {
	return c.Verb == "tool" || len(c.Patterns) > 0 && c.Verb != "get" && versioned.MatchString(c.Patterns[0])
}

var versioned = regexp.MustCompile(`^\w[^:]*@[^/]+$`)

func (c *Call) onlyBuilds() bool { return c.Verb == "build" || c.Verb == "install" }

func (c *Call) namesFiles() bool { return len(c.Patterns) > 0 && filepath.Ext(c.Patterns[0]) == ".go" }

// isBefore reports whether the toolchain is older than a release. A development version is not.
func (c *Call) isBefore(release string) bool {
	v := c.release()
	return v == "" || version.IsValid(v) && version.Compare(v, release) < 0
}

// release returns the version of the toolchain without its experiments.
func (c *Call) release() string {
	v, _, _ := strings.Cut(c.GoEnv.GOVERSION, " ")
	return v
}

func cutFlag(arg string) (name, value string, hasValue bool) {
	return strings.Cut(strings.TrimPrefix(strings.TrimLeft(arg, "-"), "test."), "=")
}

// Flag returns the value of a flag in Args or GOFLAGS, or "".
func (c *Call) Flag(name string) string { return c.flags[name] }

// has reports whether one of the flags is set.
func (c *Call) has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		value, ok := c.flags[name]
		return ok && value != "false"
	})
}

// hasRaceDetector reads -race as go does, which also takes a value such as 0 or F.
func (c *Call) hasRaceDetector() bool {
	value, ok := c.flags["race"]
	isOn, _ := strconv.ParseBool(cmp.Or(value, "true")) // go reports an invalid value
	return ok && isOn
}

func (c *Call) abs(path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(c.Dir, path)
}

package goshim

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/version"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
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
	Covers     bool // the cover tool ignores overlays, so of the user's files only tests can be rewritten
	GoEnv      struct{ GOVERSION, GOROOT, GOMOD, GOWORK, GOMODCACHE, GOFLAGS, GOOS, GOARCH, GOEXE string }
	Packages   []*Package // those that it names, then all their dependencies outside of the standard library
	IsTraced   bool       // an earlier tracer has found Raft

	flags   map[string]string // by name, with those of GOFLAGS
	flagsAt int               // where flags can be added to Args

	patternsEnd, vetEnd int  // in Args
	isAnticipated       bool // see Session.anticipate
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
	c.Verb, c.Patterns, c.BuildFlags, c.flags = "", nil, nil, map[string]string{}
	hasAllPatterns := false
	for i := 0; i < len(c.Args) && !slices.Contains([]string{"--", "-args", "--args"}, c.Args[i]); i++ {
		arg := c.Args[i]
		isFlag := strings.HasPrefix(arg, "-")
		if c.Verb == "run" && len(c.Patterns) > 0 && (isFlag || filepath.Ext(arg) != ".go" || !c.namesFiles()) {
			break // the program's own arguments
		}

		if !isFlag {
			if c.Verb == "" {
				c.Verb, c.flagsAt = arg, i+1
			} else if !hasAllPatterns {
				c.Patterns, c.patternsEnd = append(c.Patterns, arg), i+1
			}
			continue
		}

		name, value, hasValue := cutFlag(arg)
		takesValue := slices.Contains(valueFlags, name)
		if takesValue && !hasValue && i+1 < len(c.Args) {
			i++
			value, arg = c.Args[i], arg+"="+c.Args[i]
		}

		// An unknown flag is the test's own, and no package may follow it.
		hasAllPatterns = hasAllPatterns || len(c.Patterns) > 0 || !takesValue && !slices.Contains(switches, name)
		c.flags[name] = value
		if name == "C" { // which must be the first flag
			c.flagsAt = i + 1
		} else if name == "vet" {
			c.vetEnd = i + 1
		} else if slices.Contains(buildFlags, name) {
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

func (c *Call) abs(path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(c.Dir, path)
}

// Load asks the toolchain what the call compiles.
func (c *Call) Load(ctx context.Context) error {
	c.parse()
	if c.has("C") {
		dir, err := filepath.EvalSymlinks(c.abs(c.flags["C"])) // go -C does not update $PWD, so it sees the physical path
		if err != nil {
			return err
		} else if here, _ := filepath.EvalSymlinks(c.Dir); here != dir {
			c.Dir = dir
		}
	}

	out, err := c.Tool(ctx, "env", "GOVERSION")
	c.GoEnv.GOVERSION = out
	if err != nil {
		return err
	} else if c.isBefore("go1.19") {
		return fmt.Errorf("tracing needs Go 1.19 or later, and %s is %s", c.Go, cmp.Or(out, "older"))
	}

	out, err = c.Tool(ctx, strings.Fields("env -json GOROOT GOMOD GOWORK GOMODCACHE GOFLAGS GOOS GOARCH GOEXE")...)
	if err != nil {
		return err
	} else if err := json.Unmarshal([]byte(out), &c.GoEnv); err != nil {
		return fmt.Errorf("read the output of go env: %w", err)
	}

	goFlags := "GOFLAGS= " // an empty value would select that of go env -w
	for word := range strings.FieldsSeq(c.GoEnv.GOFLAGS) {
		name, value, _ := cutFlag(strings.Trim(word, `"'`))
		if _, ok := c.flags[name]; !ok {
			c.flags[name] = value
		}
		if !strings.HasPrefix(name, "cover") { // these break go list -export -test
			goFlags += " " + word
		}
	}

	c.Env = append(slices.Clip(c.Env), goFlags)
	c.Covers = c.has("cover", "covermode", "coverpkg", "coverprofile")
	out, err = c.list(ctx, c.Patterns, "-e", "-deps", "-json=Dir,ImportPath,Name,ForTest,Target,Standard,DepOnly,GoFiles,CgoFiles,"+
		"TestGoFiles,XTestGoFiles,Imports,TestImports,XTestImports,Module,Error")
	var imported []*Package
	seen := map[string]bool{}

	for d := json.NewDecoder(strings.NewReader(out)); err == nil && d.More(); {
		p := new(Package)
		err = d.Decode(p)
		if p.DepOnly || c.Verb != "test" {
			p.TestGoFiles, p.XTestGoFiles, p.TestImports, p.XTestImports = nil, nil, nil, nil
		}

		p.ImportPath, _, _ = strings.Cut(p.ImportPath, " ") // a test's helper may be listed only as "helper [pkg.test]"
		switch {
		case p.Error != nil && !p.DepOnly && len(p.Files()) == 0:
			err = errors.New(p.Error.Err)
		case p.Standard || seen[p.ImportPath] || p.ForTest != "" && !p.DepOnly || strings.HasSuffix(p.ImportPath, ".test"):
		case p.DepOnly:
			imported, seen[p.ImportPath] = append(imported, p), true
		default:
			c.Packages, seen[p.ImportPath] = append(c.Packages, p), true
		}
	}

	c.Packages = append(c.Packages, imported...)
	return err
}

func (c *Call) list(ctx context.Context, patterns []string, flags ...string) (string, error) {
	return c.Tool(ctx, slices.Concat([]string{"list", fmt.Sprint("-test=", c.Verb == "test")}, flags, c.BuildFlags, patterns)...)
}

// Tool runs the call's toolchain in its directory and environment. The error has the first diagnostic.
func (c *Call) Tool(ctx context.Context, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, c.Go, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = c.Dir, append(slices.Clip(c.Env), "PWD="+c.Dir), &stderr
	out, err := cmd.Output()
	if err == nil {
		return strings.TrimSpace(string(out)), nil
	}

	failure := &toolError{}
	for line := range strings.Lines(stderr.String()) {
		if strings.HasPrefix(line, "#") {
			failure.packages = append(failure.packages, line)
		} else if !strings.HasPrefix(line, "go: downloading") {
			failure.first = cmp.Or(failure.first, strings.TrimSpace(line))
		}
	}

	failure.first = cmp.Or(failure.first, fmt.Sprintf("go %s: %v", args[0], err))
	return "", failure
}

type toolError struct {
	first    string
	packages []string
}

func (e *toolError) Error() string { return e.first }

// brokenPackages returns the packages that an error of Tool is about.
func brokenPackages(err error) []string {
	return slices.Sorted(slices.Values(err.(*toolError).packages))
}

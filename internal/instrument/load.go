package instrument

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// A listed is a package as go list prints it.
type listed struct {
	Dir, ImportPath, ForTest           string
	Standard, DepOnly                  bool
	GoFiles, TestGoFiles, XTestGoFiles []string
	Error                              *struct{ Err string }
	Module                             *struct {
		Dir, Version string
		Replace      *struct{ Version string }
	}
}

// isLocal reports whether the package is the user's own, and not in the module cache, where an overlay is refused.
func (l *listed) isLocal() bool {
	if m := l.Module; m != nil && m.Version != "" {
		return m.Replace != nil && m.Replace.Version == ""
	}
	return !l.Standard && l.Dir != ""
}

func (l *listed) files() []string {
	if l.DepOnly {
		return l.GoFiles
	}
	return slices.Concat(l.GoFiles, l.TestGoFiles, l.XTestGoFiles)
}

// contains reports whether the source of the package has a text, ignoring case.
func (l *listed) contains(text string) bool {
	return slices.ContainsFunc(l.files(), func(name string) bool {
		source, _ := os.ReadFile(filepath.Join(l.Dir, name)) // go test reports a file that cannot be read
		return strings.Contains(strings.ToLower(string(source)), text)
	})
}

// list returns the user's packages that the command tests, and then those that they import.
func (c *command) list(ctx context.Context) ([]*listed, error) {
	const fields = "-json=Dir,ImportPath,ForTest,Standard,DepOnly,GoFiles,TestGoFiles,XTestGoFiles,Error,Module"
	out, err := c.goTool(ctx, slices.Concat([]string{"list", "-e", "-deps", "-test", fields}, c.buildFlags, c.patterns)...)
	var tested, imported []*listed
	for d := json.NewDecoder(strings.NewReader(out)); err == nil && d.More(); {
		l := new(listed)
		switch err = d.Decode(l); {
		case l.Error != nil && !l.DepOnly && len(l.files()) == 0:
			err = errors.New(l.Error.Err)
		case !l.isLocal() || l.ForTest != "" || strings.HasSuffix(l.ImportPath, ".test"):
		case l.DepOnly:
			imported = append(imported, l)
		default:
			tested = append(tested, l)
		}
	}
	return append(tested, imported...), err
}

// findProgram returns the first package that implements Raft.
func (c *command) findProgram(ctx context.Context, all []*listed) (*program, error) {
	var first error
	for _, l := range all {
		if !l.contains("vote") || !l.contains("term") {
			continue
		}
		p, err := c.load(ctx, l)
		if err == nil {
			return p, nil
		}
		first = cmp.Or(first, fmt.Errorf("package %s: %w", filepath.Base(l.Dir), err))
	}
	return nil, cmp.Or(first, errors.New("no Raft implementation was found in the packages under test (hint: for a Raft library, use rafttrace's adapters)"))
}

func (c *command) load(ctx context.Context, l *listed) (*program, error) {
	if l.contains("rafttrace.start(") {
		return nil, errors.New("it writes its own trace with rafttrace")
	}
	loaded, err := packages.Load(&packages.Config{Context: ctx, Dir: l.Dir, BuildFlags: c.buildFlags, Tests: !l.DepOnly,
		Mode: packages.NeedName | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo | packages.NeedImports}, ".")
	if err != nil || len(loaded) == 0 {
		return nil, cmp.Or(err, errors.New("it cannot be loaded"))
	}
	p := &program{Package: loaded[0], root: l.Dir}
	for _, variant := range loaded {
		if variant.PkgPath == p.PkgPath && len(variant.Syntax) > len(p.Syntax) { // with its tests
			p.Package = variant
		}
	}
	if p.Dir = l.Dir; l.Module != nil {
		p.root = l.Module.Dir
	}
	if len(p.Errors) > 0 {
		return nil, fmt.Errorf("it does not compile: %w", p.Errors[len(p.Errors)-1])
	}
	return p, p.recognise()
}

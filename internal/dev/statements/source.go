package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A source is one repository at one version. A file in sources/ holds a list of them.
type source struct {
	Name       string       `yaml:"name" required:"true"`
	Title      string       `yaml:"title" required:"true"`
	Pack       model.System `yaml:"pack" required:"true"` // the pack that has its rules
	Repository string       `yaml:"repository" required:"true"`
	Version    string       `yaml:"version" required:"true"` // a tag, or a commit
	// Files is an expression for the paths about Raft, peers, storage, membership and start-up.
	Files  string  `yaml:"files" required:"true"`
	Except string  `yaml:"except"` // paths to leave out of those, beside tests
	Calls  []*call `yaml:"calls" required:"true"`

	files, except *regexp.Regexp
}

// A call is one way in which the source logs.
type call struct {
	// Begins is an expression that ends before the arguments. Its group "level" names the level.
	Begins string `yaml:"begins" required:"true"`
	// Holes is how values enter the message: none (they are fields), printf, braces, erlang,
	// stream (<<), scala or shell.
	Holes string `yaml:"holes" required:"true"`
	// Prints is a text/template of a sample, which gives the line that the system prints.
	Prints string `yaml:"prints" required:"true"`

	begins *regexp.Regexp
	prints *template.Template
}

var templateFuncs = template.FuncMap{
	"upper": strings.ToUpper,
	"base":  path.Base,
	"stem":  func(p string) string { return strings.TrimSuffix(path.Base(p), path.Ext(p)) },
	"dir":   func(p string) string { return path.Base(path.Dir(p)) },
	"json": func(s string) string {
		var b strings.Builder
		encoder := json.NewEncoder(&b)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(s) // a string always encodes
		return strings.TrimSpace(b.String())
	},
}

func (c *call) Validate() (err error) {
	if _, ok := holeForms[c.Holes]; !ok {
		return fmt.Errorf("holes cannot be %q", c.Holes)
	}
	if c.begins, err = regexp.Compile(c.Begins); err == nil {
		c.prints, err = template.New("prints").Funcs(templateFuncs).Parse(c.Prints)
	}
	return err
}

// testPaths are the paths of tests, in any language.
const testPaths = `_tests?\.|(^|/)tests?[/._]|/testutils?/`

// rustTests matches the start of the test module at the end of a Rust file.
var rustTests = regexp.MustCompile(`(?m)^#\[cfg\(test\)\]\n(pub(\(crate\))? )?mod \w+ \{`)

func (s *source) Validate() (err error) {
	if s.files, err = regexp.Compile(s.Files); err == nil {
		s.except, err = regexp.Compile(testPaths + "|" + cmp.Or(s.Except, testPaths))
	}
	return err
}

func readSources(dir string) (all []*source, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("%w (hint: run it in the project's root)", err)
	}

	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		content, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		var list []*source
		if err := systems.Decode(name, content, &list); err != nil {
			return nil, err
		}
		all = append(all, list...)
	}
	return all, nil
}

// listStatements searches a checkout. Duplicate statements count once.
func (s *source) listStatements(checkout fs.FS) (list []statement, err error) {
	err = fs.WalkDir(checkout, ".", func(name string, d fs.DirEntry, err error) error {
		isSelected := s.files.MatchString(name) && !s.except.MatchString(name)
		if err != nil || !d.Type().IsRegular() || !isSelected {
			return err
		}

		content, err := fs.ReadFile(checkout, name)
		if at := rustTests.FindIndex(content); at != nil {
			content = content[:at[0]]
		}

		for _, c := range s.Calls {
			for _, found := range c.findStatements(name, string(content)) {
				if !found.hasText() || !slices.ContainsFunc(list, func(other statement) bool { return other.Text == found.Text }) {
					list = append(list, found)
				}
			}
		}
		return err
	})

	if err == nil && len(list) == 0 {
		err = fmt.Errorf("no statement found (hint: give a checkout of %s at %s)", s.Repository, s.Version)
	}
	return list, err
}

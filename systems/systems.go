// Package systems holds what raftdiag knows of each system, as one folder of YAML
// for each: a pack. It embeds the built-in packs and loads those of users.
//
//	NAME/system.yaml    name, detection, default timers, probes
//	NAME/lines.yaml     what its log lines mean
//	NAME/conditions.yaml  its own sentences and steps for some lines
//	NAME/remedies.yaml  what to do about each cause
//	NAME/bugs.yaml      documented bugs, by version
//	NAME/messages.yaml  well-known error messages, for raftdiag explain
//
// docs/FORMATS.md is the reference. A pack is data: nothing in it is run.
package systems

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// The files of a pack. Only SystemFile must exist.
const (
	SystemFile   = "system.yaml"
	LinesFile    = "lines.yaml"
	RemediesFile = "remedies.yaml"
)

//go:embed */*.yaml
var embedded embed.FS

// A System is the content of a pack's system.yaml.
type System struct {
	At    Position     `yaml:"-"`
	Name  model.System `yaml:"name" required:"true" doc:"The name in reports and for --system: lower-case letters, digits and hyphens."`
	Title string       `yaml:"title" required:"true" doc:"The name as the system's makers write it."`
	Runs  model.System `yaml:"runs" doc:"The system of which this one is a distribution."`

	ElectionTimeout time.Duration `yaml:"election_timeout" doc:"The election timeout as the system is shipped, as 1500ms or 5s. It is assumed where no line shows one."`
	Library         bool          `yaml:"library" doc:"The system is a Raft library, so that reports address the author of a program and not an operator."`
	SharedTerms     bool          `yaml:"shared_terms" doc:"The system orders the leaders of one term by node ID, so that two of them are no safety violation."`
	InferOnly       List[string]  `yaml:"infer_only" doc:"For a tested system whose faults leave similar lines: the only inferred causes that its recordings confirm. It is otherwise judged as an untested one."`
	ShowCommits     string        `yaml:"show_commits" doc:"The setting that makes the system log its commits. If it is given, logs that show neither a commit nor a fault are UNKNOWN instead of OK, and the next step names it."`

	Detection `yaml:",inline"`
	Advice    `yaml:",inline"`
}

// Info returns the system's description as package model has it.
func (s *System) Info() model.SystemInfo {
	return model.SystemInfo{System: s.Name, Title: s.Title, Runs: s.Runs, ElectionTimeout: s.ElectionTimeout, IsLibrary: s.Library}
}

// Validate reports a name that cannot be used in a flag or a path, and a timeout that no system has.
func (s *System) Validate() error {
	if strings.Trim(string(s.Name), "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return fmt.Errorf("the name %q may have only lower-case letters, digits and hyphens", s.Name)
	}
	if t := s.ElectionTimeout; s.At.Has("election_timeout") && (t < time.Millisecond || t > time.Hour) {
		return fmt.Errorf("election_timeout is %s, but must be between 1ms and 1h", t)
	}
	return nil
}

// A Pack is the folder of one system. Its system.yaml has been read; other files
// are read when they are asked for.
type Pack struct {
	System
	Dir        string // as errors name it: systems/ovn, or the path that the user gave
	IsBuiltin  bool
	files      fs.FS
	remedies   remedyCache
	conditions conditionCache
	bugs       bugCache
}

// builtins holds a function for each built-in pack that reads it once.
var builtins = sync.OnceValue(func() map[model.System]func() *Pack {
	packs := map[model.System]func() *Pack{}
	for _, name := range Names() {
		packs[name] = sync.OnceValue(func() *Pack {
			files, _ := fs.Sub(embedded, string(name))
			p, err := open(files, path.Join("systems", string(name)))
			if err != nil {
				panic(err) // a test reads every built-in pack
			}
			p.IsBuiltin = true
			return p
		})
	}
	return packs
})

// Names lists the built-in packs in alphabetical order.
func Names() []model.System {
	entries, _ := embedded.ReadDir(".")
	names := make([]model.System, len(entries))
	for i, e := range entries {
		names[i] = model.System(e.Name())
	}
	return names
}

// Builtin returns the built-in pack of that name, or nil. The caller must not change it.
func Builtin(name model.System) *Pack {
	if read := builtins()[name]; read != nil {
		return read()
	}
	return nil
}

// Load reads the pack in the folder dir. The error names every mistake in its
// system.yaml, with the line.
func Load(dir string) (*Pack, error) { return open(os.DirFS(dir), dir) }

func open(files fs.FS, dir string) (*Pack, error) {
	p := &Pack{Dir: dir, files: files}
	switch found, err := p.Decode(SystemFile, &p.System); {
	case err != nil:
		return nil, err
	case !found:
		return nil, fmt.Errorf("read %s: the folder has no %s (hint: a pack needs that file, with name: and title:)", dir, SystemFile)
	}
	return p, nil
}

// Path is the name of one of the pack's files, as errors give it.
func (p *Pack) Path(file string) string { return filepath.Join(p.Dir, file) }

// ReadFile returns one of the pack's files as it is written. If the pack has no such
// file, the error is fs.ErrNotExist.
func (p *Pack) ReadFile(file string) ([]byte, error) {
	content, err := fs.ReadFile(p.files, file)
	if pathErr := (*fs.PathError)(nil); errors.As(err, &pathErr) {
		err = fmt.Errorf("read %s: %w", p.Path(file), pathErr.Err)
	}
	return content, err
}

// Decode reads one of the pack's files into a value, as the function Decode does,
// and reports whether the pack has that file.
func (p *Pack) Decode(file string, into any) (found bool, err error) {
	content, err := p.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	return true, Decode(p.Path(file), content, into)
}

// Check reads all files of the pack. The error names every mistake, with its file and line.
func (p *Pack) Check() error {
	problems := []error{p.checkAdvice()}
	if _, err := p.Conditions(); err != nil {
		problems = append(problems, err)
	}
	if _, err := p.Bugs(); err != nil {
		problems = append(problems, err)
	}
	if _, err := p.Messages(); err != nil {
		problems = append(problems, err)
	}
	if p.Runs != "" && (p.Runs == p.Name || !slices.Contains(Names(), p.Runs)) {
		problems = append(problems, p.At.Errorf("runs: no other built-in system is called %q", p.Runs))
	}

	known := []string{SystemFile, LinesFile, conditionsFile, RemediesFile, bugsFile, messagesFile}
	if p.Name == CommonPack {
		known = append(known, "causes.yaml", "errors.yaml") // compiled in by go generate
	}

	entries, _ := fs.ReadDir(p.files, ".")
	for _, e := range entries {
		if ext := path.Ext(e.Name()); (ext == ".yaml" || ext == ".yml") && !slices.Contains(known, e.Name()) {
			problems = append(problems, fmt.Errorf("%s: unexpected file in a pack (valid files: %s)", p.Path(e.Name()), strings.Join(known, ", ")))
		}
	}
	return errors.Join(problems...)
}

package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/model"
)

const largestFile = 1 << 20 // a larger one is a binary or a log

// A subject is a Raft package with the module or GOPATH around it.
type subject struct {
	files    map[string][]byte // by slash path
	pkg      string            // the package's directory among them
	isGOPATH bool              // its imports need the copy as GOPATH
}

func readSubject(dir string) (*subject, error) {
	if dir == "" {
		return readOwnKV("examples")
	}

	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}

	cmd := exec.Command("go", "list", "-f", "{{.Root}}\n{{with .Module}}module{{end}}")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("find the package in %s: %w\n%s", dir, err, out)
	}

	root, kind, _ := strings.Cut(string(out), "\n")
	s := &subject{files: map[string][]byte{}, isGOPATH: root != "" && !strings.HasPrefix(kind, "module")}
	if s.isGOPATH {
		root = filepath.Join(root, "src")
	}

	root = cmp.Or(root, filepath.Dir(dir)) // with relative imports
	if s.pkg, err = filepath.Rel(root, dir); err != nil {
		return nil, err
	}

	s.pkg = filepath.ToSlash(s.pkg)
	return s, s.read(root, ".")
}

func (s *subject) read(root, dir string) error {
	return fs.WalkDir(os.DirFS(root), dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.Name() == ".git" && d.IsDir() {
			return fs.SkipDir
		}
		info, err := d.Info()
		if err == nil && info.Mode().IsRegular() && info.Size() <= largestFile {
			s.files[name], err = os.ReadFile(filepath.Join(root, name))
		}
		return err
	})
}

// readOwnKV returns the example without its trace calls. Their lines stay, so that locations fit the original.
func readOwnKV(examples string) (*subject, error) {
	s := &subject{files: map[string][]byte{}, pkg: "ownkv"}
	if err := errors.Join(s.read(examples, "ownkv"), s.read(examples, "internal/kv")); err != nil {
		return nil, fmt.Errorf("read the example (hint: run from the root of the repository): %w", err)
	}

	delete(s.files, "ownkv/trace.go")
	tracing := regexp.MustCompile(`(?m)^.*(// raftdiag$|rafttrace).*`)
	for name, text := range s.files {
		// Only the trace calls use the sender.
		s.files[name] = bytes.ReplaceAll(tracing.ReplaceAll(text, nil), []byte("from, term := "), []byte("_, term := "))
	}

	s.files["go.mod"] = []byte("module github.com/raftdiag/raftdiag/examples\n\ngo 1.27.0\n")
	return s, nil
}

// The outcomes of a mutant's tests.
const (
	invalid = iota
	survived
	failed
)

// A deviation holds the graded fields of an item of answer.deviations.
type deviation struct {
	Rule     string
	Parts    []string
	Location *model.Location
}

type result struct {
	outcome int
	output  []byte
	first   *deviation // nil if the report has none
}

// try tests a copy with a mutant, or with none.
func (s *subject) try(o options, m *mutant) (r result, err error) {
	tmp, err := abort.MkdirTemp("raftdiag-mutant-*")
	if err != nil {
		return r, err
	}
	defer abort.RemoveAll(tmp)

	root, results := filepath.Join(tmp, "src"), filepath.Join(tmp, "results") // the course's tester looks for src
	for name, text := range s.files {
		if m != nil && name == m.file {
			text = m.apply(text)
		}
		name = filepath.Join(root, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, text, 0o666)); err != nil {
			return r, err
		}
	}

	if err := os.Mkdir(results, 0o777); err != nil {
		return r, err
	}

	timeout, report := "10m", filepath.Join(results, "report.json")
	if o.dir == "" {
		timeout = "20s" // the example's clock is simulated, so this is an endless loop
	}

	cmd := exec.Command(o.program, append([]string{"run", "--trace", "-o", "json=" + report, "--",
		"go", "test", "-trimpath", "-vet=off", "-failfast", "-timeout", timeout}, o.testFlags...)...)
	cmd.Dir = filepath.Join(root, s.pkg)
	cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+results)
	if s.isGOPATH {
		cmd.Env = append(cmd.Env, "GOPATH="+tmp)
	}

	r.output, err = cmd.CombinedOutput()
	switch _, hasFailed := errors.AsType[*exec.ExitError](err); {
	case err != nil && !hasFailed:
		return r, err
	case bytes.Contains(r.output, []byte("[build failed]")), m == nil && bytes.Contains(r.output, []byte("untraced")):
		return r, nil
	case err == nil:
		r.outcome = survived
		return r, nil
	}

	r.outcome, r.first = failed, firstDeviation(report)
	if o.keep == "" || m == nil {
		return r, nil
	}

	kept := filepath.Join(o.keep, fmt.Sprintf("%s-%d-%d", path.Base(m.file), m.line, m.number))
	return r, errors.Join(os.WriteFile(filepath.Join(results, "output.txt"), r.output, 0o666),
		os.WriteFile(filepath.Join(results, "mutant.txt"), fmt.Appendln(nil, m), 0o666), os.CopyFS(kept, os.DirFS(results)))
}

func firstDeviation(path string) *deviation {
	var report struct {
		Answer struct{ Deviations []deviation }
	}
	text, _ := os.ReadFile(path) // a missing report is a missed diagnosis
	if json.Unmarshal(text, &report) != nil || len(report.Answer.Deviations) == 0 {
		return nil
	}
	return &report.Answer.Deviations[0]
}

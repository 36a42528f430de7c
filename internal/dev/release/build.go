package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/semver"
)

// newRelease finds the version and the time of the commit, and empties out.
func newRelease(version, out string) (*release, error) {
	root, err := git("rev-parse", "--show-toplevel")
	if err != nil {
		return nil, err
	}

	if version == "" {
		if version, err = git("describe", "--tags", "--always", "--dirty"); err != nil {
			return nil, err
		}
	}

	if !semver.IsValid(version) { // a commit without a tag
		version = "v0.0.0-g" + version
	}
	if version != semver.Canonical(version) {
		return nil, fmt.Errorf("version %s: want one like v1.2.3 or v1.2.3-rc.1", version)
	}

	if semver.Prerelease(version) == "" {
		if err := checkModules(root, version); err != nil {
			return nil, err
		}
	}

	at := os.Getenv("SOURCE_DATE_EPOCH")
	if at == "" {
		if at, err = git("log", "-1", "--format=%ct"); err != nil {
			return nil, err
		}
	}

	seconds, err := strconv.ParseInt(at, 10, 64)
	if err != nil {
		return nil, fmt.Errorf("time of the commit: %w", err)
	}
	if out, err = filepath.Abs(out); err != nil {
		return nil, err
	}
	if err := empty(out); err != nil {
		return nil, err
	}
	return &release{root: root, out: out, version: version, time: time.Unix(seconds, 0).UTC()}, nil
}

// empty makes dir an empty directory. It removes only what looks like a release.
func empty(dir string) error {
	files, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	if len(files) > 0 {
		if _, err := os.Stat(filepath.Join(dir, programsDir)); err != nil {
			return fmt.Errorf("%s is not empty and holds no release", dir)
		}
		if err := os.RemoveAll(dir); err != nil {
			return err
		}
	}
	return os.MkdirAll(filepath.Join(dir, programsDir), 0o755)
}

// taggedModules are the folders of the public modules beside the main one.
var taggedModules = []string{"fetch", "rafttrace/hashicorptrace", "rafttrace", "scale"}

// checkModules compares the version with what those modules require of one another and of
// the main one: they are tagged on the same commit, and nobody could install them otherwise.
func checkModules(root, version string) error {
	for _, dir := range taggedModules {
		file := filepath.Join(root, dir, "go.mod")
		data, err := os.ReadFile(file)
		if err != nil {
			return err
		}

		mod, err := modfile.ParseLax(file, data, nil)
		if err != nil {
			return err
		}

		for _, need := range mod.Require {
			if strings.HasPrefix(need.Mod.Path+"/", module+"/") && semver.Compare(need.Mod.Version, version) > 0 {
				return fmt.Errorf("%s requires %s %s, and this release is %s", file, need.Mod.Path, need.Mod.Version, version)
			}
		}
	}
	return nil
}

const (
	module      = "github.com/raftdiag/raftdiag"
	programsDir = "build"
)

// build compiles a command of the module in dir, and returns the program's path.
func (r *release) build(p platform, dir, command string) (string, error) {
	name := filepath.Join(r.out, programsDir, p.String(), command)
	if p.OS == "windows" {
		name += ".exe"
	}

	// The profile is not called default.pgo, which would make every plain build compile all dependencies a second time.
	profile := "off"
	if command == "raftdiag" {
		profile = "cmd/raftdiag/release.pgo"
	}

	cmd := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-pgo", profile,
		"-ldflags", "-s -w -buildid= -X main.version="+r.version, "-o", name, "./cmd/"+command)
	cmd.Dir = filepath.Join(r.root, dir)
	cmd.Env = append(os.Environ(), "GOOS="+p.OS, "GOARCH="+p.Arch, "CGO_ENABLED=0", "GOFLAGS=", "GOWORK=off", "GOAMD64=v1", "GOARM64=v8.0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s for %s: %w\n%s", command, p, err, out)
	}
	return name, nil
}

// documents are the files that each archive holds: the texts, the manual page and the
// shells' completions, which the program prints.
func (r *release) documents(program string) ([]entry, error) {
	var list []entry
	for _, name := range []string{"LICENSE", "README.md"} {
		data, err := os.ReadFile(filepath.Join(r.root, name))
		if err != nil {
			return nil, err
		}
		list = append(list, entry{name: name, data: data})
	}

	for _, printed := range []struct{ name, args string }{
		{"completions/raftdiag.bash", "completion bash"},
		{"completions/raftdiag.fish", "completion fish"},
		{"completions/raftdiag.ps1", "completion powershell"},
		{"completions/raftdiag.zsh", "completion zsh"},
		{"man/raftdiag.1", "man"},
	} {
		data, err := exec.Command(program, strings.Fields(printed.args)...).Output()
		if err != nil {
			return nil, fmt.Errorf("raftdiag %s: %w", printed.args, err)
		}
		list = append(list, entry{name: printed.name, data: data})
	}
	return list, nil
}

func git(args ...string) (string, error) {
	out, err := exec.Command("git", args...).Output()
	if err != nil {
		var exit *exec.ExitError
		if errors.As(err, &exit) {
			err = fmt.Errorf("%w: %s", err, bytes.TrimSpace(exit.Stderr))
		}
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}

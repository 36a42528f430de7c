package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// A build is a binary of raftdiag with the hashes of what it has written so far.
type build struct {
	path    string
	hash    string
	work    string                       // a folder for runs
	pages   string                       // the file that lists its pages
	results string                       // the file of results, one JSON line each
	known   map[string]map[string]string // by the hash of the input, then by output
}

// A result is a line in a build's file of results.
type result struct {
	Input   string
	Outputs map[string]string
}

// openBuilds returns the build of base and that of the working tree, or the
// ready binaries at oldPath and newPath where these are given.
func openBuilds(work, base, oldPath, newPath string) (before, after *build, err error) {
	cache, err := openCache()
	if err != nil {
		return nil, nil, err
	}

	if oldPath == "" {
		if oldPath, err = compileCommit(cache, work, base); err != nil {
			return nil, nil, err
		}
	}

	if newPath == "" {
		newPath = filepath.Join(work, "new.exe")
		if err := compile(".", newPath); err != nil {
			return nil, nil, err
		}
	}

	if before, err = openBuild(cache, work, oldPath); err != nil {
		return nil, nil, err
	}

	after, err = openBuild(cache, work, newPath)
	return before, after, err
}

// openCache returns the folder of binaries and results, without those older than a day.
func openCache() (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}

	cache = filepath.Join(cache, "raftdiag-same")
	entries, _ := os.ReadDir(cache)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > 24*time.Hour {
			_ = os.Remove(filepath.Join(cache, e.Name()))
		}
	}
	return cache, os.MkdirAll(cache, 0o755)
}

// compileCommit returns the path of the binary of a revision.
func compileCommit(cache, work, revision string) (string, error) {
	if revision == "" {
		var err error
		if revision, err = runTool(".", "git", "merge-base", "HEAD", "main"); err != nil {
			revision = "HEAD"
		}
	}

	commit, err := runTool(".", "git", "rev-parse", "--verify", revision+"^{commit}")
	if err != nil {
		return "", err
	}

	fmt.Fprintf(os.Stderr, "same: the base is %.7s\n", commit)
	path := filepath.Join(cache, commit+".exe")
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}

	source := filepath.Join(work, "base")
	if _, err := runTool(".", "git", "archive", "--prefix=base/", "-o", source+".tar", commit); err != nil {
		return "", err
	}
	if _, err := runTool(work, "tar", "-xf", "base.tar"); err != nil {
		return "", err
	}

	unfinished := fmt.Sprintf("%s.%d", path, os.Getpid()) // another run may build the same commit
	if err := compile(source, unfinished); err != nil {
		return "", err
	}
	return path, os.Rename(unfinished, path)
}

// compile builds reproducibly: the binary depends on neither the folder nor the commit.
func compile(source, binary string) error {
	_, err := runTool(source, "go", "build", "-trimpath", "-buildvcs=false", "-pgo=off", "-ldflags=-s -w -buildid=", "-o", binary, "./cmd/raftdiag")
	return err
}

func runTool(dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", strings.Join(args, " "), err, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}

func openBuild(cache, work, path string) (*build, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}

	binary, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}

	b := &build{hash: hashBytes(binary), work: work, known: map[string]map[string]string{}}
	// A copy is run, so that the results match the hash even if the binary is rebuilt meanwhile.
	b.path = filepath.Join(work, b.hash+".exe")
	if err := os.WriteFile(b.path, binary, 0o755); err != nil {
		return nil, err
	}

	b.results, b.pages = filepath.Join(cache, b.hash+".jsonl"), filepath.Join(cache, b.hash+".pages.json")
	lines, _ := os.ReadFile(b.results) // a missing or damaged result is recomputed
	for line := range bytes.Lines(lines) {
		var r result
		if json.Unmarshal(line, &r) == nil {
			b.known[r.Input] = r.Outputs
		}
	}
	return b, nil
}

func hashBytes(data []byte) string { return fmt.Sprintf("%.12x", sha256.Sum256(data)) }

// hashOutputs returns the hash of each output of the build on in.
func (b *build) hashOutputs(in input) (map[string]string, error) {
	r := result{Input: in.hash(), Outputs: map[string]string{}}
	if hashes, ok := b.known[r.Input]; ok {
		return hashes, nil
	}

	outputs, err := b.run(in)
	if err != nil {
		return nil, err
	}

	for name, data := range outputs {
		r.Outputs[name] = hashBytes(data)
	}

	f, err := os.OpenFile(b.results, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	return r.Outputs, errors.Join(json.NewEncoder(f).Encode(r), f.Close())
}

// environment returns the complete environment of a run.
func environment() []string { return []string{"TZ=UTC", "GOMAXPROCS=1"} }

// run returns the outputs of the build on in, by name. The exit code and stderr
// of a command are one more output.
func (b *build) run(in input) (map[string][]byte, error) {
	logs, out := filepath.Join(b.work, "logs"), filepath.Join(b.work, "out")
	if err := errors.Join(os.RemoveAll(logs), os.RemoveAll(out), os.Mkdir(logs, 0o755), os.Mkdir(out, 0o755)); err != nil {
		return nil, err
	}

	// Timestamps without a year take it from the file's modification time.
	written := time.Date(2026, 12, 31, 0, 0, 0, 0, time.UTC)
	for _, f := range in.files {
		path := filepath.Join(logs, f.Name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, f.Data, 0o644), os.Chtimes(path, written, written)); err != nil {
			return nil, err
		}
	}

	outputs := map[string][]byte{}
	for name, args := range in.commands() {
		var stdout, stderr bytes.Buffer
		cmd := exec.Command(b.path, args...)
		cmd.Dir, cmd.Env = logs, environment()
		cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(in.stdin), &stdout, &stderr
		err := cmd.Run()
		if cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
			return nil, fmt.Errorf("run %s on %s: %w", args[0], in.name, err)
		}
		outputs[name] = stdout.Bytes()
		outputs[name+".stderr"] = fmt.Appendf(stderr.Bytes(), "exit %d\n", cmd.ProcessState.ExitCode())
	}

	files, err := os.ReadDir(out)
	for _, f := range files {
		if outputs[f.Name()], err = os.ReadFile(filepath.Join(out, f.Name())); err != nil {
			break
		}
	}
	return outputs, err
}

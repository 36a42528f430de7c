package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// shellNames are names that a shell would run, expand or split. The program pwned
// must never be called.
var shellNames = []string{"a`pwned`", "a$(pwned)", "a;pwned", "a!b", "a*", "a b (1)", "a'; pwned; '", "=a", "a[1]"}

// programs finds the first word of each simple command of a line.
var programs = regexp.MustCompile(`(?:^|; |\| |&& |\$\()(?:do )?([a-z][\w.-]*)`)

// redirections finds the output that a line sends to a file outside of the working folder.
var redirections = regexp.MustCompile(`(>) ?/(?:[\w.-]+/)*([\w.-]+)`)

// requiredVariables finds the variables that must not be empty. The stubs print nothing to set them from.
var requiredVariables = regexp.MustCompile(`\$\{\w+:\?\}`)

// runInShells runs the lines in an empty folder with each installed shell. Every program is a stub that records its
// arguments; check receives one line per call.
func runInShells(t *testing.T, lines []string, check func(shell string, calls []string)) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("needs programs that are scripts")
	}
	slices.Sort(lines)
	script := strings.Join(slices.Compact(lines), "\n") + "\n"
	script = redirections.ReplaceAllString(script, "$1 $2") // the shell itself would write these files
	script = requiredVariables.ReplaceAllString(script, "DATA_DIR")
	bin := t.TempDir()
	stub := filepath.Join(bin, "pwned")
	if err := os.WriteFile(stub, []byte("#!/bin/sh\nIFS='|'\nprintf '%s\\n' \"${0##*/}|$*\" >>\"$HOME/calls\"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(script) {
		for _, m := range programs.FindAllStringSubmatch(line, -1) {
			if err := os.Symlink(stub, filepath.Join(bin, m[1])); err != nil && !os.IsExist(err) {
				t.Fatal(err)
			}
		}
	}
	for shell, setup := range map[string]string{"sh": "", "bash": "set -o history -H; shopt -s failglob\n", "zsh": "setopt extendedglob\n"} {
		path, err := exec.LookPath(shell)
		if err != nil {
			continue
		}
		home := t.TempDir()
		for _, dir := range []string{
			"DATA_DIR/raft", "DATA_DIR/member/snap/1.snap", "DATA_DIR/server/raft", "DATA_DIR/serf/local.keyring", "STORAGE_PATH/raft",
			"aside/etcd.yaml", "abc",
		} {
			if err := os.MkdirAll(filepath.Join(home, dir), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		if err := os.WriteFile(filepath.Join(home, "lines"), []byte(setup+script), 0o600); err != nil {
			t.Fatal(err)
		}
		var complaints bytes.Buffer
		cmd := exec.Command(path, "lines")
		cmd.Dir, cmd.Env, cmd.Stderr = home, []string{"PATH=" + bin, "HOME=" + home}, &complaints
		if err := cmd.Run(); err != nil || complaints.Len() > 0 {
			t.Errorf("%s: %v\n%s", shell, err, &complaints)
		}
		noted, err := os.ReadFile(filepath.Join(home, "calls"))
		if err != nil {
			t.Fatal(err)
		}
		calls := strings.Split(string(noted), "\n")
		if slices.ContainsFunc(calls, func(c string) bool { return strings.HasPrefix(c, "pwned|") }) {
			t.Errorf("%s ran text from a log", shell)
		}
		check(shell, calls)
	}
}

// Every command of every system is understood by sh, bash and zsh, whatever the nodes
// are called.
func TestAllCommandsRunInShells(t *testing.T) {
	sweep.OnlyFull(t)
	var lines []string
	for _, s := range append(model.Systems(), model.SystemInfo{}) {
		for _, c := range remedies.Commands(s.System) {
			lines = append(lines, c.Run)
		}
		for _, d := range hypotheses.Catalogue() {
			for _, r := range (remedies.Advisor{}).All(d.Name, s.System) {
				for _, step := range r.Steps {
					lines = append(lines, step.Run)
				}
			}
		}
		for _, name := range shellNames {
			r := &model.Report{System: s.System, Groups: []model.Group{{Group: "%2F_" + name, Nodes: []model.NodeState{{Node: name, Also: []string{name + ":2380"}}},
				Episodes: []model.Episode{{Impact: model.Blocked, Causes: []model.Cause{{Name: "log-lost", Nodes: []string{name}}, {Name: "partition", Nodes: []string{name}}, {Name: "no-leader"}}}}}}}
			new(remedies.Advisor).Advise(r, nil)
			lines = append(lines, commandsOf(&r.Groups[0])...)
		}
	}
	runInShells(t, lines, func(shell string, calls []string) {
		if want := "vault|operator|raft|remove-peer|NODE"; !slices.Contains(calls, want) {
			t.Errorf("%s did not call %s", shell, want)
		}
	})
}

func commandsOf(g *model.Group) (runs []string) {
	if g.Answer != nil {
		for _, s := range g.Answer.Steps {
			runs = append(runs, s.Run...)
		}
	}
	for _, e := range g.Episodes {
		if e.ToDecide != nil {
			runs = append(runs, e.ToDecide.Run)
		}
		for _, r := range e.Remedies {
			for _, s := range r.Steps {
				runs = append(runs, s.Run)
			}
		}
	}
	return runs
}

// A line that a report offers for copying holds a command and nothing else, and the
// names of files in it reach the program as they are.
func TestOfferedLines(t *testing.T) {
	sweep.OnlyFull(t)
	if runtime.GOOS == "windows" {
		t.Skip("these file names are invalid on Windows")
	}
	log, err := os.ReadFile("../../diagnose/testdata/node2.log")
	if err != nil {
		t.Fatal(err)
	}
	var (
		lines, wanted []string
		inScreen      = regexp.MustCompile(`(?m)^ +((?:etcdctl|etcdutl|journalctl|systemctl|mv|cp|nc|for i) .*)$`)
		inMarkdown    = regexp.MustCompile("(?ms)^\\*\\*[0-9]+\\.[^\n]*\n\n```text\n(.*?)\n```$")
		inPage        = regexp.MustCompile(`"(?:command|run)":("(?:[^"\\]|\\.)+")`)
	)
	for _, name := range append(shellNames, "-a", "a\x1b'\u202e") {
		file := filepath.Join(t.TempDir(), name+".log")
		if err := os.WriteFile(file, bytes.ReplaceAll(log, []byte("m1"), []byte(name)), 0o600); err != nil {
			t.Fatal(err)
		}
		analyze := func(flags ...string) string {
			var out bytes.Buffer
			cmd := newAnalyze()
			cmd.SetOut(&out)
			cmd.SetErr(&bytes.Buffer{})
			cmd.SetArgs(append(flags, "-q", file))
			cmd.SilenceUsage, cmd.SilenceErrors = true, true
			_ = cmd.Execute() // a fault is an exit code
			return out.String()
		}
		var r model.Report
		if err := json.Unmarshal([]byte(analyze("-o", "json")), &r); err != nil || len(r.Groups) == 0 {
			t.Fatalf("%q: no report: %v", name, err)
		}
		commands := commandsOf(&r.Groups[0])
		for _, c := range []struct {
			output string
			lines  *regexp.Regexp
		}{{analyze() + analyze("--full"), inScreen}, {analyze("-o", "markdown"), inMarkdown}} {
			found := c.lines.FindAllStringSubmatch(c.output, -1)
			if len(found) == 0 {
				t.Fatalf("%q: no command is offered:\n%s", name, c.output)
			}
			for _, m := range found {
				lines = append(lines, m[1])
				if !slices.Contains(commands, m[1]) {
					t.Errorf("%q: the line is not one whole command: %s", name, m[1])
				}
			}
		}
		_, more, _ := strings.Cut(analyze(), "\nMore: ")
		lines = append(lines, strings.TrimSpace(more))
		if strings.HasPrefix(more, "run the same") {
			lines = lines[:len(lines)-1] // the path is too long for the screen
		} else {
			wanted = append(wanted, "raftdiag|analyze|--full|"+file)
		}
		for _, m := range inPage.FindAllStringSubmatch(analyze("-o", "html")+analyze("-o", "html", "--redact"), -1) {
			var line string
			if err := json.Unmarshal([]byte(m[1]), &line); err != nil {
				t.Fatal(err)
			}
			lines = append(lines, line)
		}
		wanted = append(wanted, "raftdiag|timeline|"+file)
	}
	runInShells(t, lines, func(shell string, calls []string) {
		for _, want := range wanted {
			if !slices.Contains(calls, want) {
				t.Errorf("%s did not call %q", shell, want)
			}
		}
	})
}

package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// probesForPeople are the probes that show neither a Raft status nor metrics.
var probesForPeople = []string{"ps -o pid,stat,wchan:20,etime,args -C PROGRAM", "timeout 5 dqlite -s HOST:PORT DATABASE .leader"}

// Each probe runs in a shell as it is printed, with its loop and its grep, against programs that print samples.
// So does each step of a remedy that scrapes metrics. raftdiag must read all of the result.
func TestProbesAreRead(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("it needs a shell")
	}
	programs := writeSamplePrograms(t)
	for run, command := range listProbes(t) {
		if command.Unread != slices.Contains(probesForPeople, run) {
			t.Errorf("%s: give the probe a status reader, or list it in probesForPeople", run)
		}
		if command.Unread {
			continue
		}
		sh := exec.Command("sh", "-c", `sleep() { :; }; sudo() { "$@"; }; s=10; date() { echo "2026-03-02T10:14:$((s += 9))Z"; }; `+run)
		sh.Env = []string{"PATH=" + programs}
		output, err := sh.CombinedOutput()
		if err != nil || strings.Contains(string(output), "no sample") {
			t.Errorf("%s: %v\n%s", run, err, output)
			continue
		}
		d := analyze(t, t.TempDir(), output, "-")
		if d.report == nil || d.report.Answer == nil {
			t.Errorf("%s: nothing is read of\n%s", run, output)
			continue
		}
		if in := d.report.Inputs[0]; in.Events == 0 || in.Garbled+in.Missed > 0 {
			t.Errorf("%s: %d events, %d garbled and %d unrecognised lines in\n%s", run, in.Events, in.Garbled, in.Missed, output)
		}
		if cause := str(d.report.Answer.Cause); slices.Contains(command.Decides, "slow-disk") && cause != "slow-disk" {
			t.Errorf("%s: the cause is %s, and not the slow disk in\n%s", run, cause, output)
		}
	}
}

func listProbes(t *testing.T) map[string]remedies.Command {
	all := map[string]remedies.Command{}
	for _, c := range remedies.Commands(model.UnknownSystem) {
		all[c.Run] = c
	}
	for _, s := range model.Systems() {
		for _, c := range remedies.Commands(s.System) {
			all[c.Run] = c
		}
		list, err := systems.Set(nil).Find(s.System).Remedies()
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range list {
			for _, step := range r.Steps {
				if strings.Contains(step.Run, "/metrics") {
					all[step.Run] = remedies.Command{Decides: []string{"slow-disk"}}
				}
			}
		}
	}
	return all
}

// writeSamplePrograms returns a directory with grep, and with programs that print the samples that fit their command line.
func writeSamplePrograms(t *testing.T) string {
	samples, err := txtar.ParseFile("testdata/probes.txtar")
	if err != nil {
		t.Fatal(err)
	}
	script := "#!/bin/sh\nline=\"${0##*/} $*\" found=\ncase $line in nc*) read -r word; line=\"$line $word\" ;; esac\n"
	names := []string{"oc"} // its sample is etcdctl's
	for _, f := range samples.Files {
		text := strings.ReplaceAll(string(f.Data), "'", `'\''`)
		script += fmt.Sprintf("case $line in %s) found=1; printf %%s '%s' ;; esac\n", f.Name, text)
		if end := strings.IndexAny(f.Name, "*?"); end > 0 && !slices.Contains(names, f.Name[:end]) {
			names = append(names, f.Name[:end])
		}
	}
	script += "[ -n \"$found\" ] || echo \"no sample for $line\" >&2\n"
	dir := t.TempDir()
	grep, err := exec.LookPath("grep")
	if err == nil {
		err = os.Symlink(grep, filepath.Join(dir, "grep"))
	}
	for _, name := range names {
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), []byte(script), 0o700)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

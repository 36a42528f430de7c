package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A safetyBug is an edit of ownkv that its test may not notice, and the violation that identifies it.
type safetyBug struct {
	run
	violation string
}

var safetyBugs = []safetyBug{
	{run{name: "own-stale-log-vote", why: "RequestVote does not compare the logs.",
		edits: replace("election.go", "!upToDate ||", "!upToDate && false ||")}, "stale-log-vote"},
	{run{name: "own-double-vote", why: "RequestVote does not check votedFor.",
		edits: replace("election.go", " || r.VotedFor != 0 && r.VotedFor != args.From", "")}, "double-vote"},
	{run{name: "own-vote-not-restored", why: "votedFor is reset at startup.",
		edits: before("main.go", "r.store.Restore(r.Snapshot)", "r.VotedFor = 0")}, "vote-forgotten"},
	{run{name: "own-term-not-restored", why: "currentTerm is reset at startup.",
		edits: before("main.go", "r.store.Restore(r.Snapshot)", "r.Term = 0")}, "term-regressed"},
	{run{name: "own-always-truncates", why: "AppendEntries truncates the log although no entry conflicts.",
		edits: replace("replication.go", " && r.entry(e.Index).Term != e.Term {", " {")}, "committed-truncated"},
	{run{name: "own-keeps-conflict", why: "AppendEntries neither checks nor replaces an entry of another term.",
		edits: append(replace("replication.go", " || e.Index > r.Log[0].Index && r.entry(e.Index).Term != e.Term", ""),
			replace("replication.go", " || args.PrevIndex > r.Log[0].Index && r.entry(args.PrevIndex).Term != args.PrevTerm", "")...)},
		"committed-conflict"},
}

// measureSafety runs the test of ownkv several times with each bug. It fails if a bug is identified in no run that passes.
func measureSafety(times int) error {
	dir, err := os.MkdirTemp("", "raftdiag-examples")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	program := filepath.Join(dir, "raftdiag")
	if out, err := exec.Command("go", "-C", "..", "build", "-o", program, "./cmd/raftdiag").CombinedOutput(); err != nil {
		return fmt.Errorf("build raftdiag: %w\n%s", err, out)
	}
	fmt.Printf("%-22s %5s %7s %7s %11s\n", "BUG", "RUNS", "PASSED", "UNSAFE", "IDENTIFIED")
	for _, b := range safetyBugs {
		n, failure := b.measure(program, dir, times)
		if failure != nil {
			return fmt.Errorf("%s: %w", b.name, failure)
		}
		fmt.Printf("%-22s %5d %7d %7d %11d  %s\n", b.name, times, n.passed, n.unsafe, n.identified, b.violation)
		if n.identified == 0 {
			err = errors.Join(err, fmt.Errorf("%s: no passing run shows %s", b.name, b.violation))
		}
	}
	return err
}

// A safetyCount counts the runs that pass the test's own checks, and among them those with any violation and with the bug's own.
type safetyCount struct{ passed, unsafe, identified int }

func (b safetyBug) measure(program, dir string, times int) (n safetyCount, err error) {
	binary, err := build(b.run, dir, "test", "-c", "-vet=off")
	if err != nil {
		return n, err
	}
	for i := range times {
		// If raftdiag is missing, rafttrace keeps the trace and does not change the test's result.
		traces := filepath.Join(dir, fmt.Sprint(b.name, i))
		cmd := exec.Command(binary, "-test.timeout=1m")
		cmd.Env = append(os.Environ(), "TMPDIR="+dir, "RAFTDIAG="+filepath.Join(dir, "missing"), "RAFTDIAG_ARTIFACTS="+traces)
		if cmd.Run() != nil {
			continue
		}
		out, err := exec.Command(program, "analyze", "--test-outcome", "passed", "--fail-on", "never", "-o", "json", traces).Output()
		var report struct {
			Verdict model.RunVerdict
			Groups  []struct{ Violations []model.Violation }
		}
		if err := errors.Join(err, json.Unmarshal(out, &report)); err != nil {
			return n, fmt.Errorf("raftdiag analyze: %w", err)
		}

		n.passed++
		if report.Verdict == model.Unsafe {
			n.unsafe++
		}
		if slices.ContainsFunc(report.Groups[0].Violations, func(v model.Violation) bool { return v.Unsafe && v.Name == b.violation }) {
			n.identified++
		}
	}
	return n, nil
}

package testrun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A checkTally counts the passing runs in which the safety check found Raft events, by what it read.
type checkTally struct {
	traces  int
	outputs int // Raft logs in the output of a test
	cut     int // traces that lack a part, which do not count as checked
}

// add counts one run, from the reports on it and its subtests.
func (t *checkTally) add(judged []judgedRun) {
	switch {
	case slices.ContainsFunc(judged, judgedRun.isCut):
		t.cut++
	case slices.ContainsFunc(judged, func(r judgedRun) bool { return r.trace != "" }):
		t.traces++
	case len(judged) > 0:
		t.outputs++
	}
}

func (r judgedRun) isCut() bool {
	return slices.ContainsFunc(r.report.Groups, func(g model.Group) bool {
		return g.Replay != nil && g.Replay.Cut != nil || answer.MayLackStart(&g)
	})
}

// writePassed reports which checks ran for a command that succeeded.
func (r *runner) writePassed() {
	w := r.watcher
	switch {
	case r.FailsIfUnsafe:
		r.writeChecked()
	case w != nil && w.progress.isRepeated:
		fmt.Fprintf(r.stderr, "raftdiag: %s passed\n", phrase.CountOf(w.total, "run"))
	}
}

// writeChecked says in how many runs --fail-on unsafe found no violation, and what it could not check.
func (r *runner) writeChecked() {
	var total int
	var tally checkTally
	if w := r.watcher; w != nil {
		total, tally = w.total, w.checker.checkTally
	}
	if r.rust != nil {
		tally.cut += r.rust.checked.cut
		if r.rust.HasWrapped() {
			tally.cut = max(tally.cut, 1)
		}
	}

	var checked []string
	if tally.traces > 0 {
		checked = append(checked, "the "+phrase.Count(tally.traces)+" with a trace")
	}
	if tally.outputs > 0 {
		checked = append(checked, "the "+phrase.Count(tally.outputs)+" with Raft logs in the output")
	}

	passed := phrase.CountOf(total, "run") + " passed"
	switch {
	case r.rust != nil && r.rust.checked.traces > 0:
		fmt.Fprintf(r.stderr, "raftdiag: no safety violation in %s\n", phrase.CountOf(r.rust.checked.traces, "trace"))
	case total == 0 && tally.traces > 0: // the nodes ran outside of tests
		fmt.Fprintf(r.stderr, "raftdiag: no safety violation in %s\n", phrase.CountOf(tally.traces, "trace"))
	case total > 0 && len(checked) > 0:
		fmt.Fprintf(r.stderr, "raftdiag: %s; no safety violation in %s\n", passed, strings.Join(checked, " and "))
	case r.lacksReport:
		r.warn("safety was not checked: the command wrote no JUnit report that --logs names")
	case r.isSuite && len(r.runs) > 0:
		r.writeCheckedSuite()
	case r.isSuite:
		r.warn("safety was not checked: the output has no Raft lines of the tests that passed " +
			"(hint: pytest -rP, gradle --info, or --logs with a JUnit report that has their output)")
	case tally.cut > 0: // the warning below is all that can be said
	case r.watcher != nil && r.watcher.hasRust:
		r.warn("safety was not checked: no test has Raft logs of its own in the output " +
			"(hint: cargo test -- --test-threads=1 --nocapture 2>&1, without -q)")
	case total > 0:
		fmt.Fprintf(r.stderr, "raftdiag: %s; no run has Raft logs of its own in the output, so only tests that use "+
			"rafttrace were checked\n", passed)
	case r.Report != nil:
		fmt.Fprintln(r.stderr, "raftdiag: no safety violation in the Raft logs")
	default:
		r.warn("safety was not checked: no Raft logs could be attributed to a run " +
			"(hint: go test -json, or --logs FILES if the nodes log to files)")
	}

	if tally.cut > 0 {
		r.warn(fmt.Sprintf("safety was not checked in what was cut from %s", phrase.CountOf(tally.cut, "trace")))
	}
}

// writeCheckedSuite is writeChecked for tests with a Runner.
func (r *runner) writeCheckedSuite() {
	unjudged := slices.DeleteFunc(slices.Clone(r.runs), func(j judgedRun) bool { return len(j.report.Inputs) > 0 })
	if checked := len(r.runs) - len(unjudged); checked > 0 {
		fmt.Fprintf(r.stderr, "raftdiag: no safety violation in the Raft logs of %s\n", phrase.CountOf(checked, "cluster"))
	}
	if len(unjudged) > 0 {
		r.warn(fmt.Sprintf("safety was not checked in %s, whose lines may be mixed with others (hint: %s)",
			phrase.CountOf(len(unjudged), "cluster"), cmp.Or(unjudged[0].Unsplit, unjudged[0].toSplit)))
	}
}

//go:build unix

package stress

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// statedNode declares three voters, of which the first leads.
const statedNode = `log() { echo "$(date -u +%FT%TZ) $1 node=$I $2"; }; log "starting node" "term=0 last_index=0 voters=[1,2,3]"; ` +
	`[ $I != 1 ] || log "role changed" "role=leader term=1"; log committed commit=1; ` + mockNode

func TestWhatStepsProve(t *testing.T) {
	sweep.OnlyFull(t)
	const (
		// Only the first node takes writes. The others refuse with 22, and one whose API is down gives 7.
		refusing = `[ -e api$I ] || exit 7; [ $I = 1 ] || exit 22; : >k$N`

		isFirstPaused = `{ cat /proc/$(cat pid1)/stat || ps -o stat= -p $(cat pid1); } 2>&- | grep -qw T`

		// Reads go to the leader, which changes when the first node is paused.
		forwarded = isFirstPaused + ` && : >deposed; `
	)

	checkOutcomes(t, map[string]mockCase{
		"the API returns": {node: `: >api$I; ` + mockNode, write: refusing, read: "[ $I = 1 ] && " + mockRead, steps: "all-restart",
			outcome: passed, says: `reads through b and c \(none succeeded\)`},
		"the API stays down": {node: `: >api$I; ` + onRestart + `rm -f api3; [ $I != 3 ] || [ -e api3 ] || : >gone; ` + mockNode,
			write: `[ $I = 3 ] && [ -e gone ] && exit 7; ` + refusing, read: "[ $I = 1 ] && " + mockRead,
			steps: "all-restart", timeout: short, outcome: model.StressBehind, says: "process c did not come back.*exit status 7"},

		"the next leader lacks a write": {write: forwarded + firstWrite, read: isFirst + " && [ -e deposed ] && exit 1; " + mockRead,
			steps: "each-leader", timeout: ample, outcome: model.StressLost, says: `acknowledged=\[start\]`},
		"no other node leads": {write: isFirstPaused + " && exit 1; : >k$N", read: mockRead, steps: "each-leader", timeout: short,
			outcome: model.StressNoWrites, says: "Calls to a block"},

		"it catches up only with a write": {node: "rm -f level$I; " + mockNode, write: ": >k$N >level1 >level2 >level3",
			read: "[ -e level$I ] && " + mockRead, steps: "idle", timeout: short, outcome: model.StressBehind, says: "while no client writes"},
		"setup waits for Raft": {node: "[ $I != 3 ] || { echo building; sleep 6; }; : >began$I; " + statedNode, setup: "[ -e began3 ]",
			write: "true", timeout: ample, outcome: passed},

		"no arrival": {node: statedNode, write: "false", timeout: short, outcome: model.StressNoWrites, says: "the command may be wrong"},
	})
}

func TestOtherProcesses(t *testing.T) {
	sweep.OnlyFull(t)
	const proxy = `echo $$ >>pids; mkdir proxy || exit 1; echo listening; exec sleep 600`
	onlyThree := func(o *Options) { o.Members = []string{"a", "b", "c"} }

	checkOutcomes(t, map[string]mockCase{
		"by the logs": {node: statedNode, fourth: proxy, write: "[ -e proxy ]", steps: "late-start,all-restart", outcome: passed,
			says: `others=\[d\]`},
		"silent":     {node: statedNode, fourth: "exec sleep 600", write: "true", outcome: passed, says: `others=\[d\]`},
		"runs once":  {node: statedNode, fourth: "true", write: "true", outcome: passed, says: `others=\[d\]`},
		"by --nodes": {fourth: proxy, edit: onlyThree, steps: "late-start,all-restart", outcome: passed, says: `others=\[d\]`},
		"it fails":   {fourth: "exit 3", edit: onlyThree, outcome: unfinished, says: "d, which is no member, exited"},

		"a silent voter": {node: strings.Replace(statedNode, "[1,2,3]", "[1,2,3,4]", 1), fourth: "exit 3", write: "true", timeout: short,
			outcome: model.StressExited, says: "process d exited"},
		"build": {node: "[ -e built ] || exit 1; " + mockNode, edit: func(o *Options) { o.Build = "mkdir built" }, steps: "all-restart",
			outcome: passed},
	})
}

// The first election takes a second.
func TestPauseOutlastsElections(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()

	dir := t.TempDir()
	c := mockCase{write: "[ -e elected ] || { sleep 1; : >elected; false; }", steps: "follower-pause"}
	j, err := c.run(t.Context(), t, dir)
	if err != nil || len(j.Faults) < 2 {
		t.Fatalf("got %+v: %v", j.Run, err)
	}

	// Load can only make it longer.
	if pause := j.Faults[1].Until.Time().Sub(j.Faults[0].Until.Time()); pause < 3*time.Second/2 {
		t.Errorf("the pause took %v, after an election of a second", pause)
	}
}

func TestFailureKeepsData(t *testing.T) {
	c := mockCase{node: `printf 12345 >"$DATA/wal"; dd of="$DATA/sparse" bs=1024 seek=1024 count=0 2>/dev/null; ` +
		`[ $I != 1 ] || { until [ -e pid2 -a -e pid3 ]; do sleep 0.1; done; exit 1; }; ` + mockNode,
		write: "false"}
	j, err := c.run(t.Context(), t, t.TempDir())
	if err != nil || j.Run.Data == nil || j.Run.Data.Bytes != 15 {
		t.Fatalf("got %+v: %v", j.Run, err)
	}

	if info, err := os.Stat(j.Run.Data.Path); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("got %+v, want the mode 0700: %v", info, err)
	}
	if _, err := os.Stat(filepath.Join(j.Run.Data.Path, "b", "wal")); err != nil {
		t.Error(err)
	}
}

// SIGQUIT would run the trap.
func TestOtherRuntimesGetNoSignal(t *testing.T) {
	dir := t.TempDir()
	c := mockCase{node: `trap ': >quit' QUIT; echo ready; while :; do sleep 1; done`, write: "false", timeout: time.Second / 4}
	j, err := c.run(t.Context(), t, dir)
	if _, missing := os.Stat(filepath.Join(dir, "quit")); err != nil || missing == nil || j.Run.Stacks != nil {
		t.Errorf("got the stacks %v, and the errors %v and %v", j.Run.Stacks, err, missing)
	}
}

func TestJournalHasEachCall(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()

	out := ""
	c := mockCase{write: `[ $I = 2 ] || { echo "refused $K"; exit 22; }; echo $V >$K`, read: "cat $K",
		edit: func(o *Options) { o.HasKeys, out = true, o.Dir }}
	if _, err := c.run(t.Context(), t, t.TempDir()); err != nil {
		t.Fatal(err)
	}

	text, _ := os.ReadFile(filepath.Join(out, journal.FileName))
	for part, isOnce := range map[string]bool{
		`"what":"read","step":"start"`: false, `"ok":true,"exit":0`: false, `"exit":22`: false, "refused k": true,
	} {
		if count := strings.Count(string(text), part); count == 0 || isOnce != (count == 1) {
			t.Errorf("the journal has %s %d times:\n%s", part, count, text)
		}
	}
}

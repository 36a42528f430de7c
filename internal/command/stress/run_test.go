//go:build unix

package stress

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// The mock cluster has no Raft. Its nodes sleep, and a write creates a file in their shared folder if two of them exist.
const (
	mockNode  = `echo $$ >pid$I; echo $$ >>pids; echo ready; exec sleep 600`
	mockWrite = `up=0; for p in $(cat pid[1-3]); do kill -0 $p && up=$((up+1)); done; [ $up -ge 2 ] && : >k$N`
	mockRead  = `[ -e k$N ]`

	// onRestart begins a command that a node runs at each start but its first.
	onRestart = `mkdir "$DATA/seen" 2>/dev/null || `
)

const (
	short = 5 * time.Second
	ample = time.Minute // for a verdict that takes hundreds of reads

	passed, unfinished = model.StressPassed, model.StressUnfinished
)

type mockCase struct {
	node, write, read, setup, steps string
	timeout                         time.Duration // short, where the case waits for its end
	fourth                          string        // the command of a further process, d
	edit                            func(*Options)

	outcome model.StressOutcome
	says    string // matches the error, or else what the journal says of the end
}

// The mocks use no port, so they can run on any machine.
var lacksNamespaces = sync.OnceValue(func() bool {
	n, err := network.OpenPlain()
	if err == nil {
		n.Close()
	}
	return err != nil
})

func (c mockCase) run(ctx context.Context, t *testing.T, dir string) (*journal.Journal, error) {
	steps, err := ParseSteps(strings.Split(cmp.Or(c.steps, "start"), ","), c.read != "")
	if err != nil {
		t.Fatal(err)
	}

	// Few cases are about the last step, which takes long.
	if c.read != "" && !strings.Contains(c.steps, EachLeader.Name) {
		steps = steps[:len(steps)-1]
	}

	node, out := cmp.Or(c.node, mockNode), t.TempDir()
	o := Options{Procfile: &Procfile{Dir: dir, Names: []string{"a", "b", "c"}, Commands: []string{node, node, node}},
		Write: cmp.Or(c.write, mockWrite), Read: c.read, Setup: c.setup, Steps: steps, Lag: 10,
		Timeout: cmp.Or(c.timeout, 10*time.Second), Dir: out, Origin: journal.Origin{Folder: dir}, Progress: io.Discard, Errors: io.Discard}
	if c.fourth != "" {
		o.Procfile.Names, o.Procfile.Commands = append(o.Procfile.Names, "d"), append(o.Procfile.Commands, c.fourth)
	}
	o.UsesHostNetwork = lacksNamespaces()
	if c.edit != nil {
		c.edit(&o)
	}
	runErr := Run(ctx, o)

	pids, _ := os.ReadFile(filepath.Join(dir, "pids")) // not each mock writes it
	for word := range strings.FieldsSeq(string(pids)) {
		pid, _ := strconv.Atoi(word)
		eventually(t, "a node is gone", func() bool { return syscall.Kill(pid, 0) != nil })
	}

	j, err := journal.Read(filepath.Join(out, journal.FileName))
	if err != nil {
		t.Fatal(err, runErr)
	}
	if data := j.Run.Data; data != nil {
		t.Cleanup(func() { _ = os.RemoveAll(data.Path) })
	}
	return j, runErr
}

func withKeys(o *Options) { o.HasKeys = true }

// checkOutcomes runs all cases at once, since they mostly wait.
func checkOutcomes(t *testing.T, cases map[string]mockCase) {
	var runs sync.WaitGroup
	for name, c := range cases {
		runs.Go(func() {
			t.Run(name, func(t *testing.T) {
				j, err := c.run(t.Context(), t, t.TempDir())
				said := fmt.Sprintf("%s %s untested=%q others=%s acknowledged=%s",
					j.Run.Summary, j.Run.Output, j.Run.Untested, j.Run.Others, j.Run.AcknowledgedIn)
				if err != nil {
					said = err.Error()
				}
				if j.Run.Outcome != c.outcome || !regexp.MustCompile(c.says).MatchString(said) {
					t.Errorf("got %s: %s, want %s: %s", j.Run.Outcome, said, c.outcome, c.says)
				}
			})
		})
	}
	runs.Wait()
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !holds(); time.Sleep(pollInterval) {
		if time.Now().After(deadline) {
			t.Errorf("gave up waiting until %s", what)
			return
		}
	}
}

func TestOutcomes(t *testing.T) {
	sweep.OnlyFull(t)
	checkOutcomes(t, map[string]mockCase{
		"healthy":          {read: mockRead, steps: "late-start,majority-restart,all-restart", outcome: passed},
		"silent nodes":     {node: "exec sleep 600", write: "true", outcome: passed},
		"a node hangs":     {write: "[ $I = 2 ] || sleep 600; " + mockWrite, read: mockRead, outcome: passed},
		"one node reads":   {read: "[ $I = 2 ] && " + mockRead, steps: "steady", outcome: passed},
		"reads fail twice": {read: "! mkdir $I-$N 2>&- && ! mkdir $I+$N 2>&- && " + mockRead, steps: "steady", outcome: passed},
		"slow election": {node: `echo "2025-01-01T00:00:00.000Z role changed node=$I role=candidate term=1"; sleep 6; : >led; ` + mockNode,
			write: "[ -e led ]", timeout: short, outcome: passed},
		"setup runs once": {setup: "[ -e pid3 ] && mkdir joined", write: "[ -e joined ]", steps: "late-start,all-restart",
			outcome: passed},

		"it forms with all nodes": {write: "[ -e pid3 ]", steps: "late-start", timeout: short, outcome: passed,
			says: `a late start \(no write succeeded in .* without c`},
		"a crash during the setup": {node: "[ $I != 1 ] || { echo ready; until [ -e joining ]; do sleep 0.1; done; exit 3; }; " + mockNode,
			setup: ": >joining; sleep 2; false", outcome: model.StressExited, says: "process a exited"},

		"no write":      {write: "echo denied; exit 7", timeout: short, outcome: model.StressNoWrites, says: "exit status 7: denied"},
		"exit":          {node: onRestart + "exit 0; " + mockNode, steps: "all-restart", outcome: model.StressExited, says: "status 0"},
		"no majority":   {write: "true", steps: "majority-pause", outcome: model.StressNoMajority, says: "b and c were stopped"},
		"late success":  {write: mockWrite + " || sleep 2", steps: "majority-restart", outcome: model.StressNoMajority},
		"lagging reads": {read: "[ $I != 3 ] && " + mockRead, timeout: short, outcome: model.StressBehind, says: "no read through c"},
		"not joined":    {write: "[ $I != 3 ]", timeout: short, outcome: model.StressBehind, says: "process c "},
		"no read":       {read: "echo 404; false", timeout: short, outcome: model.StressUnreadable, says: "404"},
		"one key":       {write: "echo $N >key", read: "grep -qx $N key", timeout: short, outcome: model.StressUnreadable},
		"waits for a paused node": {write: `: >ping$N; until [ -e pong$N ]; do sleep 0.2; done`, steps: "follower-pause",
			node:    `[ $I = 2 ] || { ` + mockNode + `; }; echo ready; while sleep 0.2; do for f in ping*; do : >pong${f#ping}; done; done`,
			outcome: model.StressNoWrites, says: "Calls to b block"},
		"stalled in the logs": {node: `echo "$(date -u +%FT%TZ) starting node node=$I term=0 last_index=0 voters=[1,2,3]"; ` +
			`while sleep 0.5; do [ $I = 3 ] || i=$((i+1)); ` +
			`echo "$(date -u +%FT%TZ) committed node=$I commit=$((i+1))"; done`, write: "sleep 0.5", outcome: model.StressBehind,
			says: "process c "},

		"read finds all": {read: "true", outcome: unfinished, says: "never written"},
		"setup fails":    {setup: "echo refused; false", outcome: unfinished, says: "refused"},
		"background":     {node: "sleep 600 &", outcome: unfinished, says: "daemonizes"},
		"no command":     {node: "./missing", outcome: unfinished, says: "cannot be run"},
		"no client":      {write: "./missing", outcome: unfinished, says: "--write cannot be run"},
		"no reader":      {read: "./missing | grep -q $N", outcome: unfinished, says: "--read cannot be run"},
	})
}

func TestEachNodeInTurn(t *testing.T) {
	sweep.OnlyFull(t)
	j, err := mockCase{steps: "leader-restart"}.run(t.Context(), t, t.TempDir())

	killed := ""
	for _, fault := range j.Faults {
		killed += fault.Node
	}
	if err != nil || killed != "abc" {
		t.Errorf("killed %q (error: %v), want a, b and c", killed, err)
	}
}

func TestInterruptEndsNodesAndClients(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	dir := t.TempDir()
	go func() {
		defer interrupt()
		eventually(t, "a client runs", func() bool { return os.Remove(filepath.Join(dir, "writing")) == nil })
	}()

	c := mockCase{node: `echo "$DATA" >>data; ` + mockNode, write: "[ -s data ] || exit; echo $$ >>pids; : >writing; exec sleep 600"}
	if j, err := c.run(ctx, t, dir); err == nil || j.Run.Outcome != model.StressUnfinished {
		t.Errorf("got %s and the error %v", j.Run.Outcome, err)
	}

	folders, _ := os.ReadFile(filepath.Join(dir, "data"))
	for folder := range strings.Lines(string(folders)) {
		if _, err := os.Stat(strings.TrimSpace(folder)); err == nil {
			t.Errorf("%s remains", folder)
		}
	}
}

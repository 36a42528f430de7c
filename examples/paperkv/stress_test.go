//go:build unix

package main

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// A stressCase is a run of the Procfile under raftdiag stress, with the screen and the exit code that it must give.
type stressCase struct {
	fault         fault
	steps, screen string
	code          int
	timeout       string // shorter than the default, where the case waits for its end
	usesRequests  bool   // in place of curl
}

// TestStress needs curl.
func TestStress(t *testing.T) {
	t.Parallel()
	server, raftdiag := build(t, "."), buildRaftdiag(t)

	// The clusters mostly wait, so several run at once. With all of them, their clients would starve each other.
	var runs sync.WaitGroup
	slots := make(chan struct{}, 4)
	ports := 2000 + rand.N(1000)
	for _, c := range []stressCase{
		{noFault, "", `^OK The cluster passed (19 steps.*a second.*Not tested: torn writes, disk errors|` +
			`1[678] steps.*Not tested: (partitions|power loss) \((namespaces cannot|only Linux|/dev/fuse|FUSE|mounts cannot).*) ` +
			`and stale reads(\.|; the final|; some reads)`,
			0, "", true},
		{uncheckedVote, "lagging-voter:2", `^UNSAFE .*voted for.*Repeat: .*lagging-voter`, 3, "", true},
		{rejectedCommit, "stale-leader:3", `^(UNSAFE|IMPAIRED) .*Repeat: .*stale-leader`, 3, "", false},
		{forgottenLog, "steady,all-restart", `^UNSAFE .*lost entries in a restart.*Repeat: .*all-restart`, 3, "", false},
		{earlyAnswer, "steady,majority-pause", `^IMPAIRED .*answer the client only when`, 1, "", false},
		{noTruncation, "steady,stale-leader", `^UNSAFE .*Likely cause: .*kept and applied its own.*Repeat: .*stale-leader`, 3, "", false},
		{replacedWrite, "steady,deposed-leader", `^UNSAFE .*(Step:|acknowledged in) deposed-leader`, 3, "", false},
		{lazyCatchUp, "steady,idle", `^IMPAIRED .*while no client writes`, 1, "15s", false},
		{unloadedSnapshot, "long-lag", `^UNSAFE .*lost on node\d.*Likely cause: node \d received a snapshot.*loads a received snapshot`,
			3, "", false},
		{blockedHandler, "steady", `^DOWN No write succeeded .*H2 no response.*Stacks: on node\d, \d+ goroutines are blocked in AppendEntries at`,
			1, "15s", false},
	} {
		slots <- struct{}{}
		ports = findFreePorts(ports + 1)
		address := fmt.Sprint("127.0.0.1:", ports)
		runs.Go(func() {
			defer func() { <-slots }()
			t.Run(string(c.fault), func(t *testing.T) { c.check(t, raftdiag, writeProcfile(t, server, address), address) })
		})
	}
	runs.Wait()
}

// allows reports whether an exit code is right. A follower that only lags may break that rule first, and do no harm.
func (c stressCase) allows(code int) bool {
	return code == c.code || c.fault == rejectedCommit && code == 1
}

var repeatLine = regexp.MustCompile(`(?m)^Repeat: raftdiag (.*)$`)

// check runs the case, and wants the same answer from the folder that it keeps, and from the line that repeats it.
func (c stressCase) check(t *testing.T, raftdiag, procfile, address string) {
	logs, url := t.TempDir(), address+"$I/$K"
	put, get := "curl -fs "+url+" -d $V", "curl -fs "+url
	if c.usesRequests {
		put, get = "POST http://"+url+" $V", "GET http://"+url
	}

	// At the full rate, the clusters would starve each other.
	screen := c.expect(t, exec.CommandContext(t.Context(), raftdiag, "stress", procfile, "--out", logs, "--steps", c.steps,
		"--timeout", cmp.Or(c.timeout, "30s"), "--lag", fmt.Sprint(snapshotEntries),
		"--rate", "100", "--put", put, "--get", get))

	analyze := command(t, raftdiag, "analyze", logs)
	if again, err := analyze.Output(); !bytes.Equal(again, screen) || !c.allows(analyze.ProcessState.ExitCode()) {
		t.Errorf("stress printed:\n%s\nanalyze printed (error: %v):\n%s", screen, err, again)
	}

	headline, _, _ := bytes.Cut(screen, []byte("\n"))
	if timeline, err := command(t, raftdiag, "timeline", logs).Output(); !bytes.HasPrefix(timeline, headline) {
		t.Errorf("want %q from timeline, got (error: %v):\n%s", headline, err, timeline)
	}

	// That fault needs no step, and so shows nothing about the line.
	if c.code == 0 || c.fault == blockedHandler {
		return
	}
	line := repeatLine.FindSubmatch(screen)
	if line == nil {
		t.Fatalf("no line repeats the run:\n%s", screen)
	}
	c.expect(t, exec.CommandContext(t.Context(), "sh", "-c", `exec "$0" `+string(line[1]), raftdiag))
}

// expect runs raftdiag stress with the fault, and returns its screen. That bounds each of its waits, so it needs no limit from here.
func (c stressCase) expect(t *testing.T, stress *exec.Cmd) []byte {
	t.Helper()
	stress.Stderr = t.Output()
	stress.Env = append(os.Environ(), "FAULT="+string(c.fault), "no_proxy=127.0.0.1", "TMPDIR="+t.TempDir())

	screen, err := stress.Output()
	words := strings.Join(strings.Fields(string(screen)), " ")
	if !regexp.MustCompile(c.screen).MatchString(words) || !c.allows(stress.ProcessState.ExitCode()) {
		t.Fatalf("want %q and the exit code %d, got (error: %v):\n%s", c.screen, c.code, err, screen)
	}
	return screen
}

// findFreePorts returns a number that gives a free port with the ID of each node appended. Ports from the kernel's own range would
// not do, since a connection could take one while its node is down.
func findFreePorts(from int) int {
	for id := 1; id <= clusterSize; id++ {
		listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d%d", from, id))
		if err != nil {
			return findFreePorts(from + 1)
		}
		_ = listener.Close()
	}
	return from
}

// writeProcfile returns a copy of the Procfile for a built server, whose addresses begin with prefix.
func writeProcfile(t *testing.T, server, prefix string) string {
	text, err := os.ReadFile("Procfile")
	if err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(t.TempDir(), "Procfile")
	edited := strings.NewReplacer("go run .", "'"+server+"'", "127.0.0.1:800", prefix).Replace(string(text))
	if err := os.WriteFile(path, []byte(edited), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

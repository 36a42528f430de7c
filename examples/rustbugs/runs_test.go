//go:build cargo && unix

package rustbugs

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

var healthyRuns = flag.Int("healthy", 3, "number of healthy runs of each server")

var (
	styles = []string{"advance", "advance-append", "async"}

	// Thirty writes have been applied.
	working = map[string]milestone{raftrs: {3, "Applied entry 30 "}, openraft: {30, "the counter is "}}

	proposals = milestone{100, "Proposed entry"} // five election timeouts
	timeouts  = milestone{3, "the increment timed out"}
	fatal     = milestone{1, "quit RaftCore::main on error"}
)

const healthy = "^OK ; exit 0$"

// A run is a cluster whose log is piped into raftdiag.
type run struct {
	server, flags string
	kills         int // nodes to kill once the cluster works
	until         milestone
	want          string
}

func (r run) diagnose(t *testing.T) error {
	var screen strings.Builder
	cmd := command(t, r.server, raftdiag, "-")
	input, err := cmd.StdinPipe()
	check(t, err)
	start(t, cmd, &screen)

	c := startCluster(t, r.server, r.flags, input)
	if r.kills > 0 {
		err = c.await(working[r.server])
		for _, node := range c.nodes[3-r.kills:] {
			check(t, node.Process.Kill())
		}
	}
	if err == nil {
		err = c.await(r.until)
	}
	if stopErr := c.stop(); r.want == healthy {
		err = errors.Join(err, stopErr)
	}
	input.Close()
	return errors.Join(err, expect(t, cmd, &screen, r.want+"; !attributed"))
}

func TestPiped(t *testing.T) {
	build(t, "cargo", "build", "--locked")
	for _, r := range []run{
		{raftrs, "", 2, milestone{5, "became pre-candidate"}, "DOWN; exit 1$"},
		{raftrs, "-bug no-appends", 0, proposals, "DOWN H1; exit 1$"},
		{raftrs, "-bug no-responses", 0, proposals, "DOWN H2; exit 1$"},
		{raftrs, "-bug responses-lost", 0, proposals, "DOWN H3; exit 1$"},
		{raftrs, "-bug no-store", 0, proposals, "DOWN H5; exit 1$"},
		{raftrs, "-bug disk-full", 0, milestone{100, "Proposal failed"}, "^DOWN; no space left on device; exit 1$"},
		{openraft, "", 2, milestone{20, "error replication to target"}, "DOWN; 2 of 3; exit 1$"},
		{openraft, "-bug callback-dropped", 0, fatal, `DOWN Raft has stopped on nodes? \d; append dropped its callback`},
		{openraft, "-bug callback-kept", 0, timeouts, "append or its callback has not completed"},
		{openraft, "-bug reply-missing", 0, fatal, `DOWN Raft has stopped on nodes? \d; one reply for each entry`},
		{openraft, "-bug apply-fails", 0, fatal, `DOWN Raft has stopped on nodes? \d; apply returned an error`},
		{openraft, "-bug apply-blocks", 0, timeouts, "DOWN; apply has not returned; exit 1$"},
		{openraft, "-bug metrics-borrowed", 0, milestone{1, "waiting for 8 s"}, "borrow of Raft::metrics"},
		{openraft, "-bug own-cluster", 0, milestone{3, "the counter is 20"}, "initialize with different members"},
	} {
		name := strings.TrimPrefix(r.flags, "-bug ")
		if r.kills > 0 {
			name = fmt.Sprint("kill-", r.kills)
		}
		try(t, r.server+"/"+name, r.diagnose)
	}
	for i := range *healthyRuns {
		for server, flags := range map[string]string{raftrs: "-style " + styles[i%len(styles)], openraft: ""} {
			try(t, server+"/healthy", run{server, flags, 0, working[server], healthy}.diagnose)
		}
	}
}

func TestTraced(t *testing.T) {
	build(t, raftdiag, "run", "--trace", "--", "cargo", "build", "--locked", "--bins", "--test", "cluster")
	trace := func(server, name, want string, args ...string) {
		try(t, server+"/"+name, func(t *testing.T) error {
			var output strings.Builder
			cmd := command(t, server, append([]string{raftdiag, "run", "--trace"}, args...)...)
			cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+t.ArtifactDir())
			start(t, cmd, &output)
			return expect(t, cmd, &output, want+"; !untraced|no trace was written")
		})
	}
	const (
		notStored = `DOWN H5; src/lib.rs:\d+, in handle_ready`
		dropped   = `Raft has stopped on nodes? \d; append dropped its callback`
		correct   = `No call into raft-rs explains|\d+ of \d+ writes committed; !DOWN|IMPAIRED|UNSAFE|src/lib.rs`
	)
	passing := strings.Fields("--fail-on unsafe -- cargo test --locked --test cluster")
	failing := strings.Fields("-- cargo test --locked --test cluster -- --ignored")
	trace(raftrs, "tests", "no safety violation in [1-3] trace; exit 0$", passing...)
	trace(raftrs, "failed-test", notStored+"; the counters are stuck; exit 101$", failing...)
	trace(openraft, "tests", "no safety violation in 2 traces; exit 0$", passing...)
	trace(openraft, "failed-test", dropped+"; exit 101$", failing...)

	// The script always fails, so that the trace of a correct program is diagnosed too.
	script := func(server, flags string, until milestone, want string) {
		args := []string{"--", "sh", "../rustbugs/testdata/cluster.sh", filepath.Join(t.TempDir(), "log"), until.text, fmt.Sprint(until.count)}
		trace(server, strings.TrimSpace("script "+flags), want+"; exit 7$", append(args, nodeArgs(t, server, flags)...)...)
	}
	for _, style := range styles {
		script(raftrs, "-style "+style, working[raftrs], correct)
	}
	script(raftrs, "-bug no-store", proposals, notStored)
	script(openraft, "", working[openraft], correct)
	script(openraft, "-bug callback-dropped", fatal, dropped)
}

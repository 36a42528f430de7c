package stress

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/model"
)

// testForHost returns a command that succeeds only on the host's network. It skips the test if there can be no other.
func testForHost(t *testing.T) string {
	n, err := network.OpenPlain()
	if err != nil {
		t.Skip(err)
	}
	n.Close()

	host, _ := os.Readlink("/proc/self/ns/net")
	return `[ "$(readlink /proc/self/ns/net)" = "` + host + `" ]`
}

func onHost(o *Options) { o.UsesHostNetwork = true }

func TestOnlyBuildRunsOnHost(t *testing.T) {
	t.Parallel()
	isOnHost := testForHost(t)
	isApart := fmt.Sprintf(`! %s && [ $(id -u):$(id -g) = %d:%d ]`, isOnHost, os.Geteuid(), os.Getegid())
	const unusable = "; nodes and clients reach only each other.*--build.*--host-network"

	checkOutcomes(t, map[string]mockCase{
		"by default": {node: isApart + " || exit 1; " + mockNode, setup: isApart, write: isApart, timeout: short,
			edit: func(o *Options) { o.Build = isOnHost }, outcome: passed},
		"with --host-network":  {node: isOnHost + " || exit 1; " + mockNode, write: isOnHost, edit: onHost, outcome: passed},
		"setup needs the host": {setup: isOnHost, timeout: short, outcome: unfinished, says: "--setup failed.*" + unusable},
	})
}

func TestFailedStartStaysOffHost(t *testing.T) {
	t.Parallel()
	isOnHost := testForHost(t)
	url, writes := startForeignServer(t)

	// A step with a partition makes the run start twice.
	c := mockCase{node: "echo ready; until [ -e tried ]; do sleep 0.1; done; rm tried; " + isOnHost + " || exit 1; " + mockNode,
		write: "curl -fs --noproxy '*' " + url + " -d $N; : >tried; false", steps: "isolate-leader", timeout: ample}
	j, err := c.run(t.Context(), t, t.TempDir())
	if err != nil || j.Run.Outcome != model.StressExited || !j.Run.MayNeedHost || writes.Load() > 0 {
		t.Errorf("got %d writes, and %+v: %v", writes.Load(), j.Run, err)
	}
}

func TestLaterFailureDoesNotBlameNetwork(t *testing.T) {
	t.Parallel()
	j, err := mockCase{node: onRestart + "exit 1; " + mockNode, steps: "all-restart"}.run(t.Context(), t, t.TempDir())
	if err != nil || j.Run.Outcome != model.StressExited || j.Run.MayNeedHost {
		t.Errorf("got %+v: %v", j.Run, err)
	}
}

func TestPortNeverMovesInNamespace(t *testing.T) {
	testForHost(t)
	o, progress := withNodes("kv $PORT"), new(strings.Builder)
	o.firstPort, o.Progress = takePort(t, "127.0.0.1"), progress

	release, err := o.chooseNetwork(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	if o.ports[0] != o.firstPort {
		t.Errorf("got %s", progress)
	}
}

package integration

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// An idleEtcd is three members on loopback that no client uses.
type idleEtcd struct {
	program, data, logs string
	ports               []string // for peers, then for clients
	members             [3]*exec.Cmd
}

func (e *idleEtcd) start(t *testing.T, members ...int) {
	url := func(port int) string { return "http://127.0.0.1:" + e.ports[port] }
	cluster := fmt.Sprintf("m0=%s,m1=%s,m2=%s", url(0), url(1), url(2))

	for _, i := range members {
		name := fmt.Sprint("m", i)
		e.members[i] = exec.Command("sh", "-c", `exec "$@" >>"$0" 2>&1`, filepath.Join(e.logs, name+".log"), e.program,
			"--name", name, "--data-dir", filepath.Join(e.data, name), "--initial-cluster", cluster,
			"--listen-peer-urls", url(i), "--initial-advertise-peer-urls", url(i),
			"--listen-client-urls", url(i+3), "--advertise-client-urls", url(i+3),
			"--heartbeat-interval", "200", // the longest for the default election timeout, so that few are late
			"--unsafe-no-fsync") // a slow disk would be a fourth incident
		startAhead(t, name, e.members[i])
	}
}

// startAhead is Start with the highest priority. On busy cores, etcd logs late heartbeats, and watch announces a stage of a
// recovery before it has diagnosed the next.
func startAhead(t *testing.T, name string, cmd *exec.Cmd) *Process {
	const highest = -20

	p := Start(t, name, cmd)
	if err := syscall.Setpriority(syscall.PRIO_PGRP, cmd.SysProcAttr.Pgid, highest); err != nil {
		t.Logf("cannot raise the priority of %s, so this test needs idle cores: %v", name, err)
	}
	return p
}

// Three outages of an idle etcd give three alerts, three ends, and nothing else.
func TestWatchIdleEtcd(t *testing.T) {
	const (
		outage = 30 * time.Second // its errors arrive often enough to pass for a usual rate
		idle   = 75 * time.Second // longer than the shortest silence that watch reports
	)
	etcd := &idleEtcd{program: filepath.Join(goProgram(t, "etcd", "go.etcd.io/etcd/server/v3", etcdVersion, ""), "etcd"),
		data: t.TempDir(), logs: t.TempDir(), ports: FreePorts(t, 6)}
	raftdiag := Binary(t, "raftdiag")

	etcd.start(t, 0, 1, 2)
	lines := startAhead(t, "watch", exec.Command(raftdiag, "watch", "--quiet", etcd.logs))
	alerts := startAhead(t, "watch -o json", exec.Command(raftdiag, "watch", "--quiet", "-o", "json", etcd.logs))
	alerts.Await(t, "the first diagnosis", time.Minute, func() error {
		if got := alertStates(t, alerts.Output()); got != "fine" {
			return fmt.Errorf("the states are %q", got)
		}
		return nil
	})

	for n, victims := range [][]int{{0, 1}, {1, 2}, {0, 2}} {
		for _, i := range victims {
			Must(t, etcd.members[i].Process.Kill())
		}
		time.Sleep(outage)
		etcd.start(t, victims...)
		time.Sleep(idle)

		// The next outage brings new lines, so the end must have been reported before it.
		if got, want := changeWords(lines.Output()), strings.Repeat(" begins ended", n+1)[1:]; got != want {
			t.Fatalf("after outage %d, the lines are %q, want %q", n+1, got, want)
		}
		if got, want := alertStates(t, alerts.Output()), "fine"+strings.Repeat(" down recovered", n+1); got != want {
			t.Fatalf("after outage %d, the alerts are %q, want %q", n+1, got, want)
		}
	}
	t.Log("\n" + lines.Output())
}

// changeWords returns the type of each line that watch has printed.
func changeWords(output string) string {
	var words []string
	for _, m := range regexp.MustCompile(`(?m)^.*?  [A-Z]+ +([a-z]+)`).FindAllStringSubmatch(output, -1) {
		words = append(words, m[1])
	}
	return strings.Join(words, " ")
}

// alertStates returns the state of each alert that watch -o json has printed.
func alertStates(t *testing.T, output string) string {
	var states []string
	for line := range strings.Lines(output) {
		var alert struct{ State string }
		Must(t, json.Unmarshal([]byte(line), &alert))
		states = append(states, alert.State)
	}
	return strings.Join(states, " ")
}

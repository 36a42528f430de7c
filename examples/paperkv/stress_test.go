//go:build unix

package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// TestStress runs the Procfile under raftdiag stress, and wants the same answer from the folder that it keeps. It needs curl.
func TestStress(t *testing.T) {
	t.Parallel()
	server, raftdiag := build(t, "."), buildRaftdiag(t)

	// The clusters mostly wait, so all run at once.
	var runs sync.WaitGroup
	ports := 2000 + rand.N(1000)
	for _, c := range []struct {
		fault         fault
		steps, screen string
		code          int
	}{
		{noFault, "", `^OK The cluster passed 12 steps`, 0},
		{forgottenLog, "steady,all-restart", `^UNSAFE .*lost entries in a restart.*Step: all-restart`, 3},
		{earlyAnswer, "steady,majority-pause", `^IMPAIRED .*answer the client only when`, 1},
		{noTruncation, "steady,stale-leader", `^UNSAFE .*Likely cause: .*kept and applied its own.*Step: stale-leader`, 3},
	} {
		ports = findFreePorts(ports + 1)
		address := fmt.Sprint("127.0.0.1:", ports)
		runs.Go(func() {
			t.Run(string(c.fault), func(t *testing.T) {
				logs, url := t.TempDir(), address+"$I/k$N"
				stress := command(t, raftdiag, "stress", writeProcfile(t, server, address), "--out", logs, "--steps", c.steps,
					"--write", "curl -fs "+url+" -d v$N", "--read", "curl -fs "+url+" | grep -qx v$N")
				stress.Env = append(os.Environ(), "FAULT="+string(c.fault), "no_proxy=127.0.0.1")

				screen, err := stress.Output()
				words := strings.Join(strings.Fields(string(screen)), " ")
				if !regexp.MustCompile(c.screen).MatchString(words) || stress.ProcessState.ExitCode() != c.code {
					t.Fatalf("want %q and the exit code %d, got (error: %v):\n%s", c.screen, c.code, err, screen)
				}

				analyze := command(t, raftdiag, "analyze", logs)
				if again, err := analyze.Output(); !bytes.Equal(again, screen) || analyze.ProcessState.ExitCode() != c.code {
					t.Errorf("stress printed:\n%s\nanalyze printed (error: %v):\n%s", screen, err, again)
				}

				headline, _, _ := bytes.Cut(screen, []byte("\n"))
				if timeline, err := command(t, raftdiag, "timeline", logs).Output(); !bytes.HasPrefix(timeline, headline) {
					t.Errorf("want %q from timeline, got (error: %v):\n%s", headline, err, timeline)
				}
			})
		})
	}
	runs.Wait()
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

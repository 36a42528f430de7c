package main

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/checked"
)

// hangTime only ends a test whose processes never exit. The longest run takes about 40 seconds.
const hangTime = 5 * time.Minute

// TestPiped runs the command of the README with each fault, and checks the logging of a healthy run.
func TestPiped(t *testing.T) {
	server, raftdiag := build(t, "."), buildRaftdiag(t)

	// The clusters mostly wait, so all run at once. t.Parallel would allow only one for each CPU.
	var runs sync.WaitGroup
	for f, headline := range map[fault]string{
		noFault:         "OK ",
		omittedEntries:  "DOWN  H1 no broadcast",
		blockedHandler:  "DOWN  H2 no response",
		lostAppends:     "DOWN  H3 no delivery",
		lostReplies:     "DOWN  H3 no delivery",
		ignoredAcks:     "DOWN  H4 no quorum",
		stuckCommit:     "DOWN  H5 no commit advance",
		killedFollowers: "DOWN  H4 no quorum",
	} {
		runs.Go(func() {
			t.Run(string(f), func(t *testing.T) {
				cluster := command(t, server, "-fault", string(f))
				diagnosis := command(t, raftdiag, "-")
				diagnosis.Stdin = start(t, cluster)

				screen, err := diagnosis.Output() // its exit code is 1 for a fault
				if !bytes.HasPrefix(screen, []byte(headline)) {
					t.Errorf("want %q, got (error: %v):\n%s", headline, err, screen)
				}
				if err := cluster.Wait(); err != nil {
					t.Errorf("run the cluster: %v", err)
				}
			})
		})
	}

	t.Run("check", func(t *testing.T) {
		cluster := command(t, server)
		checked.Log(t, raftdiag, start(t, cluster))
		if err := cluster.Wait(); err != nil {
			t.Errorf("run the cluster: %v", err)
		}
	})
	runs.Wait()
}

// TestNoProcessRemains relies on each node holding the pipe of the log, which therefore ends only after all have exited.
func TestNoProcessRemains(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs signals")
	}
	server := build(t, ".")

	for _, signal := range []os.Signal{os.Interrupt, os.Kill} {
		t.Run(signal.String(), func(t *testing.T) {
			cluster := command(t, server)
			log := start(t, cluster)
			awaitNodes(t, log)

			if err := cluster.Process.Signal(signal); err != nil {
				t.Fatal(err)
			}
			if _, err := io.Copy(io.Discard, log); err != nil {
				t.Errorf("wait for the end of the log: %v", err)
			}
			_ = cluster.Wait() // it reports the signal
		})
	}

	// The launcher exits with 0 only after it has waited for each node.
	t.Run("closed pipe", func(t *testing.T) {
		cluster := command(t, server)
		log := start(t, cluster)
		awaitNodes(t, log)

		_ = log.Close()
		if err := cluster.Wait(); err != nil {
			t.Error(err)
		}
	})
}

func awaitNodes(t *testing.T, log *os.File) {
	if err := log.SetReadDeadline(time.Now().Add(hangTime)); err != nil {
		t.Fatal(err)
	}

	lines := bufio.NewScanner(log)
	for started := 0; started < clusterSize; {
		if !lines.Scan() {
			t.Fatalf("only %d nodes started (error: %v)", started, lines.Err())
		}
		if strings.Contains(lines.Text(), `"msg":"starting node"`) {
			started++
		}
	}
}

func build(t *testing.T, dir string) string {
	program := filepath.Join(t.TempDir(), "program.exe")
	if out, err := exec.Command("go", "build", "-C", dir, "-o", program).CombinedOutput(); err != nil {
		t.Fatalf("build %s: %v\n%s", dir, err, out)
	}
	return program
}

// buildRaftdiag returns the binary that $RAFTDIAG names, or else a new build.
func buildRaftdiag(t *testing.T) string {
	if program := os.Getenv("RAFTDIAG"); program != "" {
		return program
	}
	return build(t, "../../cmd/raftdiag")
}

func command(t *testing.T, program string, args ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(t.Context(), hangTime)
	t.Cleanup(cancel)

	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Stderr = t.Output()
	return cmd
}

// start returns the output of cmd.
func start(t *testing.T, cmd *exec.Cmd) *os.File {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	t.Cleanup(func() { _ = r.Close() })

	cmd.Stdout = w
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return r
}

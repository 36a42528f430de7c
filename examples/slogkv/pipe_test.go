//go:build long

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/checked"
)

// hangTime only ends a test whose answer never comes. A run takes about ten seconds.
const hangTime = 2 * time.Minute

type answer struct {
	State        string
	FailurePoint string `json:"failure_point"`
}

// TestPiped runs the commands of the README. $RAFTDIAG names a binary to test in place of a new build.
func TestPiped(t *testing.T) {
	server := build(t, ".")
	raftdiag := os.Getenv("RAFTDIAG")
	if raftdiag == "" {
		raftdiag = build(t, "../../cmd/raftdiag")
	}

	t.Run("check", func(t *testing.T) {
		t.Parallel()
		checked.Log(t, raftdiag, start(t, nil, server, "-writes 20"))
	})

	for _, c := range []struct {
		name, flags, headline string
		want                  answer
	}{
		{"healthy", "", "OK ", answer{"fine", ""}},
		{"h1", "-fault h1", "DOWN  H1 no broadcast", answer{"down", "no-broadcast"}},
		{"h2", "-fault h2", "DOWN  H2 no response", answer{"down", "no-response"}},
		{"h3", "-fault h3", "DOWN  H3 no delivery", answer{"down", "no-delivery"}},
		{"h4", "-fault h4", "DOWN  H4 no quorum", answer{"down", "no-quorum"}},
		{"h5", "-fault h5", "DOWN  H5 no commit advance", answer{"down", "no-commit-advance"}},
	} {
		t.Run(c.name+"/analyze", func(t *testing.T) {
			t.Parallel()
			screen, err := io.ReadAll(start(t, start(t, nil, server, c.flags), raftdiag, "-"))
			if err != nil || !bytes.HasPrefix(screen, []byte(c.headline)) {
				t.Errorf("want %q, got (error: %v):\n%s", c.headline, err, screen)
			}
		})

		// The server never stops, so watch has to answer while its pipe is open.
		t.Run(c.name+"/watch", func(t *testing.T) {
			t.Parallel()
			awaitAlert(t, start(t, start(t, nil, server, c.flags+" -writes 0"), raftdiag, "watch -o json"), c.want)
		})
	}
}

// awaitAlert reads alerts until one has the wanted answer. No earlier one may name another hypothesis.
func awaitAlert(t *testing.T, alerts io.Reader, want answer) {
	decoder := json.NewDecoder(alerts)
	for {
		var alert struct {
			Summary string
			Answer  answer
		}
		if err := decoder.Decode(&alert); err != nil {
			t.Fatalf("no alert has %+v: %v", want, err)
		}
		t.Log(alert.Summary)

		if alert.Answer == want {
			return
		}
		// On a loaded machine, the first election can last long enough for an alert.
		if point := alert.Answer.FailurePoint; point != "" && point != "no-leader" && point != want.FailurePoint {
			t.Fatalf("got %+v, want %+v", alert.Answer, want)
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

// start returns the output of a program that runs until the test ends, at the latest.
func start(t *testing.T, stdin io.Reader, program, args string) io.Reader {
	ctx, cancel := context.WithTimeout(t.Context(), hangTime)
	t.Cleanup(cancel)

	cmd := exec.CommandContext(ctx, program, strings.Fields(args)...)
	cmd.Stdin = stdin
	cmd.Stderr = t.Output()
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // it was killed, or its output was checked
	return stdout
}

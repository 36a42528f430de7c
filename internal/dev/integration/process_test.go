package integration

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"
)

// A server's children end with the test.
func TestStartKillsTheGroup(t *testing.T) {
	r, w, err := os.Pipe()
	Must(t, err)
	defer r.Close()
	t.Run("server", func(t *testing.T) {
		defer w.Close()
		cmd := exec.Command("sh", "-c", "sleep 600 & echo ready; wait")
		cmd.ExtraFiles = []*os.File{w}
		p := Start(t, "sh", cmd)
		p.Await(t, "its child", time.Minute, func() error {
			if p.Output() != "ready\n" {
				return errors.New("no output")
			}
			return nil
		})
	})
	Must(t, r.SetReadDeadline(time.Now().Add(time.Minute)))
	if _, err := io.ReadAll(r); err != nil {
		t.Errorf("the child still holds the pipe: %v", err)
	}
}

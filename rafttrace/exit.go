package rafttrace

import (
	"os"
	"os/exec"
)

// stderr is the original one: a test that captures os.Stderr in a pipe must not wait for our child process.
var stderr = os.Stderr

// printAtExit prints a line if the process ends before cancel is called, unless the file at path is empty.
//
// No Go code runs after os.Exit or after a panic in another goroutine. A shell therefore waits for
// the end of a pipe that only this process holds, and go test waits for the shell's output.
func printAtExit(line, path string) (cancel func(), err error) {
	cmd := exec.Command("/bin/sh", "-c", `read -r _; [ -s "$2" ] && printf '%s\n' "$1"`, "rafttrace", line, path)
	cmd.Stdout = stderr
	if _, err := cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}

	return func() {
		_ = cmd.Process.Kill() // it fails only if the shell has ended
		_ = cmd.Wait()
	}, nil
}

//go:build unix

package shim

import (
	"os"
	"os/exec"
	"syscall"
)

// replaceProcess returns only if it fails. Starting the command then reports why.
func replaceProcess(cmd *exec.Cmd) { _ = syscall.Exec(cmd.Path, cmd.Args, os.Environ()) }

//go:build !unix

package shim

import "os/exec"

// replaceProcess returns at once, because this system has no exec.
func replaceProcess(*exec.Cmd) {}

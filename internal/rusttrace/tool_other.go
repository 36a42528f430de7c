//go:build !unix

package rusttrace

import "os/exec"

// replaceProcess returns at once, because this system has no exec.
func replaceProcess(*exec.Cmd) {}

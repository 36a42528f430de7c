//go:build !unix

package peak

import "os/exec"

// Run runs a command, and returns 0: this OS does not report its peak.
func Run(cmd *exec.Cmd) (bytes int64, err error) { return 0, cmd.Run() }

//go:build unix

package stress

import (
	"os"
	"os/exec"
	"syscall"
)

// IsSupported reports whether this platform has process groups, and signals that pause them.
const IsSupported = true

// joinGroup makes cmd start in the process group id, or in a new one if id is 0.
func joinGroup(cmd *exec.Cmd, id int) {
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Setpgid, cmd.SysProcAttr.Pgid = true, id
}

func signalGroup(id int, s signal) error {
	return syscall.Kill(-id, [...]syscall.Signal{sigKill: syscall.SIGKILL, sigStop: syscall.SIGSTOP, sigCont: syscall.SIGCONT}[s])
}

func resumeProcess(p *os.Process) error { return p.Signal(syscall.SIGCONT) }

func quit(p *os.Process) error { return p.Signal(syscall.SIGQUIT) }

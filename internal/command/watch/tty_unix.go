//go:build linux || darwin || freebsd || netbsd || openbsd || dragonfly

package watch

import (
	"os"
	"os/signal"
	"syscall"

	"golang.org/x/sys/unix"
)

// keyboardPath names the terminal of the process.
const keyboardPath = "/dev/tty"

// isForeground reports whether the process may change its terminal.
func isForeground(tty *os.File) bool {
	group, err := unix.IoctlGetInt(int(tty.Fd()), unix.TIOCGPGRP)
	return err == nil && group == unix.Getpgrp()
}

// disableEcho keeps typed text off the screen until reset is called, which discards that text. Ctrl-C and Ctrl-Z still work.
func disableEcho(tty *os.File) (reset func()) {
	fd := int(tty.Fd())
	old, err := unix.IoctlGetTermios(fd, getTermios)
	if err != nil {
		return func() {}
	}
	quiet := *old
	quiet.Lflag &^= unix.ECHO | unix.ICANON
	quiet.Cc[unix.VMIN], quiet.Cc[unix.VTIME] = 1, 0 // a read returns with each key
	_ = unix.IoctlSetTermios(fd, setTermios, &quiet)
	return func() { _ = unix.IoctlSetTermios(fd, setTermios, old) }
}

// notifySuspend returns a channel that receives requests to suspend the process, such as Ctrl-Z.
func notifySuspend() (<-chan os.Signal, func()) {
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGTSTP)
	return c, func() { signal.Stop(c) }
}

// suspendProcess stops the process until SIGCONT. Kill may return before the process has stopped,
// so it waits for the signal.
func suspendProcess() {
	resumed := make(chan os.Signal, 1)
	signal.Notify(resumed, syscall.SIGCONT)
	defer signal.Stop(resumed)
	if syscall.Kill(syscall.Getpid(), syscall.SIGSTOP) == nil {
		<-resumed
	}
}

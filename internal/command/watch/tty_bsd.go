//go:build darwin || freebsd || netbsd || openbsd || dragonfly

package watch

import "golang.org/x/sys/unix"

// The second request also discards pending input.
const (
	getTermios = unix.TIOCGETA
	setTermios = unix.TIOCSETAF
)

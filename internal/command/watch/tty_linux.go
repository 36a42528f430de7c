package watch

import "golang.org/x/sys/unix"

// The second request also discards pending input.
const (
	getTermios = unix.TCGETS
	setTermios = unix.TCSETSF
)

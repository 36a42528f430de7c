package scale

import (
	"os"
	"strconv"
	"syscall"
)

// restrictToLoopback binds this process's listening socket on port to the loopback interface, and reports whether it
// succeeded. Prism does not expose its listener.
func restrictToLoopback(port int) bool {
	open, _ := os.ReadDir("/proc/self/fd")
	for _, e := range open {
		if fd, err := strconv.Atoi(e.Name()); err == nil && listensOn(fd) == port {
			return syscall.BindToDevice(fd, "lo") == nil
		}
	}
	return false
}

// listensOn returns the port on which fd listens, or 0.
func listensOn(fd int) int {
	if on, err := syscall.GetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_ACCEPTCONN); err != nil || on == 0 {
		return 0
	}
	switch address, _ := syscall.Getsockname(fd); a := address.(type) {
	case *syscall.SockaddrInet4:
		return a.Port
	case *syscall.SockaddrInet6:
		return a.Port
	}
	return 0
}

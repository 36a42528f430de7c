//go:build race && unix

package sink

import (
	"os"
	"runtime"
	"syscall"
)

const canHide = true

// The race detector ignores a goroutine's synchronization between hide and reveal. It still checks memory accesses.
func hide()   { runtime.RaceDisable() }
func reveal() { runtime.RaceEnable() }

// hiddenWriter bypasses os.File, whose lock orders its writers and whose fields Close changes.
func hiddenWriter(f *os.File) func([]byte) (int, error) {
	fd := int(f.Fd())
	return func(p []byte) (written int, err error) {
		hide()
		defer reveal()
		for written < len(p) && (err == nil || err == syscall.EINTR) {
			var n int
			n, err = syscall.Write(fd, p[written:])
			written += max(n, 0)
		}
		return written, err
	}
}

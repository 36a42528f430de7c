package watch

import (
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// capacityOf returns how many bytes can wait in a pipe, or 0 if that is unknown or in is no pipe.
func capacityOf(in io.Reader) int {
	f, ok := in.(*os.File)
	if !ok {
		return 0
	}

	size, err := unix.FcntlInt(f.Fd(), unix.F_GETPIPE_SZ, 0)
	if err != nil {
		return 0
	}
	return size
}

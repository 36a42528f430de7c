// Package stream tells what a standard stream is connected to, and whether its reader has left.
package stream

import (
	"errors"
	"os"
	"syscall"

	"golang.org/x/term"
)

// IsClosed reports whether err is a broken pipe.
func IsClosed(err error) bool { return errors.Is(err, syscall.EPIPE) }

// IsTerminal reports whether a reader or a writer is a terminal.
func IsTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

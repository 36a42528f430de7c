//go:build !linux

package pipes

import "io"

// Capacity returns 0, since the size of a pipe is unknown here.
func Capacity(io.Reader) int { return 0 }

//go:build !linux

package watch

import "io"

// capacityOf returns 0, since the size of a pipe is unknown here.
func capacityOf(io.Reader) int { return 0 }

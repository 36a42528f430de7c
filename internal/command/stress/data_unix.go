//go:build unix

package stress

import (
	"io/fs"
	"syscall"
)

// sizeOnDisk leaves out the holes of a sparse file.
func sizeOnDisk(info fs.FileInfo) int64 {
	const blockBytes = 512
	return min(info.Size(), int64(info.Sys().(*syscall.Stat_t).Blocks)*blockBytes)
}

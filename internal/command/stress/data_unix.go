//go:build unix

package stress

import (
	"errors"
	"io/fs"
	"syscall"
)

// sizeOnDisk leaves out the holes of a sparse file.
func sizeOnDisk(info fs.FileInfo) int64 {
	const blockBytes = 512
	return min(info.Size(), int64(info.Sys().(*syscall.Stat_t).Blocks)*blockBytes)
}

// measureFreeSpace returns the bytes that are left for files in dir.
func measureFreeSpace(dir string) (bytes int64, ok bool) {
	var stat syscall.Statfs_t
	err := syscall.Statfs(dir, &stat)
	return int64(stat.Bavail) * int64(stat.Bsize), err == nil
}

func isOutOfSpace(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

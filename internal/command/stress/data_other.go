//go:build !unix

package stress

import "io/fs"

func sizeOnDisk(info fs.FileInfo) int64 { return info.Size() }

func measureFreeSpace(string) (bytes int64, ok bool) { return 0, false }

func isOutOfSpace(error) bool { return false }

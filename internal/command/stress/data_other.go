//go:build !unix

package stress

import "io/fs"

func sizeOnDisk(info fs.FileInfo) int64 { return info.Size() }

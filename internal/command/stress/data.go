package stress

import (
	"io/fs"
	"path/filepath"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/model"
)

// keepData makes the temporary folder with each node's $DATA permanent, and describes it. It returns nil if that has no file.
//
// The folder stays outside of the run's own, which gets shared: it may be large, and have keys. Only its owner can read it.
func keepData(dir string) *model.StressData {
	data, hasFiles := &model.StressData{Path: dir}, false

	// What cannot be listed is only missing from the size.
	_ = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return nil
		}
		hasFiles = true
		if info, err := entry.Info(); err == nil {
			data.Bytes += sizeOnDisk(info)
		}
		return nil
	})
	if !hasFiles {
		return nil
	}

	if absolute, err := filepath.Abs(dir); err == nil {
		data.Path = absolute
	}
	abort.Keep(dir)
	return data
}

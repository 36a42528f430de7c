package overwrite

import (
	"errors"
	"io/fs"
	"os"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// CheckNew returns a usage error if something has one of the paths, even a link that leads nowhere. It lets a command refuse
// before it does any work. Only [Create] is safe against a file that appears later.
func CheckNew(paths ...string) error {
	for _, path := range paths {
		if _, err := os.Lstat(path); err == nil {
			return Refusal(path)
		}
	}
	return nil
}

// Refusal returns the usage error for an output whose path is taken.
func Refusal(path string) error {
	return exit.Usagef("%s already exists (hint: choose a new directory, or remove it first)", path)
}

// Create opens a new file for writing. It follows no link, and returns a [Refusal] if the path is taken.
func Create(path string, mode fs.FileMode) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, fs.ErrExist) {
		return nil, Refusal(path)
	}
	return f, err
}

// WriteNew writes data to a file that it makes with [Create].
func WriteNew(path string, data []byte, mode fs.FileMode) error {
	f, err := Create(path, mode)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Close())
}

//go:build !linux

package disk

import (
	"errors"
	"io"
	"os/exec"
	"time"
)

var errNoMounts = errors.New("only Linux has mount namespaces")

// A Mounter cannot be found on this platform.
type Mounter struct{}

// FindMounter returns an error.
func FindMounter(Starter, time.Duration) (*Mounter, error) { return nil, errNoMounts }

// Start returns an error.
func (*Mounter) Start(*exec.Cmd, string, func(*exec.Cmd) error) (*Disk, error) {
	return nil, errNoMounts
}

// WhyNoSyncs says that there are no mounts.
func (*Mounter) WhyNoSyncs() string { return errNoMounts.Error() }

// A Disk cannot be mounted on this platform.
type Disk struct{}

// Cut does nothing.
func (*Disk) Cut() {}

// Undo returns an error.
func (*Disk) Undo() (Loss, error) { return Loss{}, errNoMounts }

// Close does nothing.
func (*Disk) Close() {}

// RunTool reports that this process mounts nothing.
func RunTool([]string, io.Writer) (code int, isTool bool) { return 0, false }

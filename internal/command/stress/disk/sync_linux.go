package disk

import (
	"errors"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// The kernel tells a FUSE server of neither sync nor syncfs. So a seccomp filter suspends those calls of the command, its threads and its
// children, and this process carries them out. Each disk has its own filter: as on separate machines, no call affects another node.

// serveSyncs answers the calls of a command until it has ended, and closes their listener. Without that, a call fails at once.
func (d *Disk) serveSyncs(listener *listener) {
	defer abort.ExitOnPanic()
	defer listener.Close()

	for {
		switch c, err := listener.receive(); {
		case err == nil:
			go d.serveSync(listener, c)
		case errors.Is(err, errWithdrawn):
			go d.serveWithdrawn()
		case errors.Is(err, errNoCallers):
			return
		default:
			d.missSync()
			return
		}
	}
}

func (d *Disk) serveSync(listener *listener, c call) {
	defer abort.ExitOnPanic()

	if descriptor, isSyncfs := c.findDescriptor(); isSyncfs && d.isElsewhere(c.Thread, descriptor) {
		listener.passOn(c)
		return
	}

	// A command that was killed in the meantime has no mount to reach, and never sees its call succeed.
	if d.flushMappings() != nil && listener.isWaiting(c) {
		d.missSync()
	}

	// As for Fsync, the machine stays up, and so needs no real sync.
	time.Sleep(syncTime)
	d.syncAll()
	listener.succeed(c)
}

// serveWithdrawn takes a call that a signal has interrupted for one of sync. That returns no error, so its caller may rely on it already.
func (d *Disk) serveWithdrawn() {
	defer abort.ExitOnPanic()

	d.syncAll()
	if d.flushMappings() == nil {
		d.syncAll()
	}
}

// isElsewhere reports whether syncfs on a descriptor of a thread is known to leave the folder alone. The file system below the mount
// counts as the folder's, since it is that in all other steps.
func (d *Disk) isElsewhere(thread uint32, descriptor int32) bool {
	device, err := findDevice(fmt.Sprintf("/proc/%d/fd/%d", thread, descriptor))
	if err != nil {
		return errors.Is(err, os.ErrNotExist) // the kernel then returns EBADF
	}

	for _, folder := range []string{d.mountPoint, d.dir} {
		if own, err := findDevice(folder); err != nil || own == device {
			return false
		}
	}
	return true
}

// findDevice returns the file system of a path. It sends no request to a mount; see [flusher].
func findDevice(path string) (uint64, error) {
	var info unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, path, unix.AT_STATX_DONT_SYNC, 0, &info)
	return unix.Mkdev(info.Dev_major, info.Dev_minor), err
}

func (d *Disk) syncAll() {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.hasSynced = true
	if d.isCut {
		return
	}
	for _, f := range d.files {
		f.wasSynced = true
		f.forget()
	}
}

// missSync notes that a call may not have had its effect.
func (d *Disk) missSync() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.seesSyncs = false
}

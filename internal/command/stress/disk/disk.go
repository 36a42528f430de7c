// Package disk stages a power loss: it undoes what a process has written to a folder and has not synced. It needs Linux and
// /dev/fuse, but no root and no other program.
//
// The command starts in a mount namespace of its own, as a second process of this binary. That mounts a FUSE file system over the
// folder, hands its descriptor to this process, and becomes the command (mount_linux.go). This process still sees the folder itself,
// serves it to the command (serve_linux.go), and keeps what each write replaces (file_linux.go). A seccomp filter shows it the calls
// of sync and syncfs (sync_linux.go).
//
// No other process has the mount or its descriptor. So the mount ends with the command, and if this process dies first, the kernel
// fails the command's calls in place of blocking them.
//
// It is kinder than a real disk: it keeps creations, renames, deletions and sizes, tears no write, and undoes nothing from before the
// mount. As on a real disk, sync_file_range and O_DIRECT make nothing durable.
package disk

import (
	"os/exec"

	"github.com/raftdiag/raftdiag/model"
)

// A Starter starts a command with its SysProcAttr and ExtraFiles. wait returns once that has ended and is reaped.
type Starter func(*exec.Cmd) (wait func(), err error)

// A Loss is what a power loss did to one folder.
type Loss struct {
	Files      []model.StressFile // that lost writes, the most first
	HasWritten bool               // to any file
	HasSynced  bool               // any file or folder, or all of them
	SeesSyncs  bool               // each call of sync and syncfs has had its effect
}

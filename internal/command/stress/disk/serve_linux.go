package disk

import (
	"context"
	"fmt"
	"io"
	"log"
	"path/filepath"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

const (
	longestCall = 128 << 10 // bytes of a read or a write

	// syncTime is about that of an SSD. If a sync took none, a reply that is sent just before it would never be lost.
	syncTime = 2 * time.Millisecond
)

// serve answers the requests of the mount of a process, until that ends.
func serve(dir string, pid, device int, timeout time.Duration) (*Disk, error) {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		unix.Close(device)
		return nil, err
	}
	root, err := fs.NewLoopbackRoot(dir)
	if err != nil {
		unix.Close(device)
		return nil, err
	}

	// Nothing else changes the folder, so the kernel may cache what it has seen. With passthrough, it would write past this server.
	cached, quiet := time.Second, log.New(io.Discard, "", 0)
	options := &fs.Options{EntryTimeout: &cached, AttrTimeout: &cached, NullPermissions: true, Logger: quiet,
		MountOptions: fuse.MountOptions{MaxWrite: longestCall, DisableSplice: true, Logger: quiet,
			DisabledCapabilities: fuse.CAP_PASSTHROUGH | fuse.CAP_ATOMIC_O_TRUNC}}

	d := &Disk{dir: dir, mountPoint: fmt.Sprintf("/proc/%d/root%s", pid, dir), timeout: timeout, ended: make(chan struct{}),
		room: mostKept, files: map[uint64]*file{}, mappable: map[*fs.LoopbackFile]bool{}}
	files := fs.NewNodeFS(&node{root.(*fs.LoopbackNode), d}, options)
	server, err := fuse.NewServer(files, fmt.Sprint("/dev/fd/", device), &options.MountOptions)
	if err != nil {
		return nil, fmt.Errorf("FUSE cannot be served: %w", err)
	}

	go func() {
		defer abort.ExitOnPanic()
		defer close(d.ended)
		server.Serve()
	}()
	return d, nil
}

// A node is a file or a folder. It passes each call on to the real one.
type node struct {
	*fs.LoopbackNode
	disk *Disk
}

func (n *node) WrapChild(_ context.Context, child fs.InodeEmbedder) fs.InodeEmbedder {
	return &node{child.(*fs.LoopbackNode), n.disk}
}

// unwantedFlags need aligned buffers, or a real sync. The kernel calls Fsync after each write with O_SYNC or O_DSYNC.
const unwantedFlags = unix.O_DIRECT | unix.O_SYNC

// Open never gets O_TRUNC, for which the kernel calls Setattr.
func (n *node) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	handle, options, errno := n.LoopbackNode.Open(ctx, flags&^unwantedFlags)
	n.disk.noteOpen(handle, flags)
	return handle, options, errno
}

func (n *node) Create(ctx context.Context, name string, flags, mode uint32, out *fuse.EntryOut) (
	*fs.Inode, fs.FileHandle, uint32, syscall.Errno,
) {
	child, handle, options, errno := n.LoopbackNode.Create(ctx, name, flags&^unwantedFlags, mode, out)
	n.disk.noteOpen(handle, flags)
	return child, handle, options, errno
}

func (n *node) Release(ctx context.Context, handle fs.FileHandle) syscall.Errno {
	open := handle.(*fs.LoopbackFile)
	n.disk.noteRelease(open)
	return open.Release(ctx)
}

func (n *node) Write(ctx context.Context, handle fs.FileHandle, data []byte, offset int64) (uint32, syscall.Errno) {
	f, done := n.beginChange(handle)
	defer done()

	if f != nil {
		f.prepareWrite(offset, offset+int64(len(data)))
	}
	return handle.(fs.FileWriter).Write(ctx, data, offset)
}

func (n *node) Setattr(ctx context.Context, handle fs.FileHandle, in *fuse.SetAttrIn, out *fuse.AttrOut) syscall.Errno {
	size, isResized := in.GetSize()
	if !isResized {
		return n.LoopbackNode.Setattr(ctx, handle, in, out)
	}

	f, done := n.beginChange(handle)
	defer done()

	if f != nil {
		f.prepareTruncation(int64(size))
		defer f.keepSize(f.readSize())
	}
	return n.LoopbackNode.Setattr(ctx, handle, in, out)
}

func (n *node) Allocate(ctx context.Context, handle fs.FileHandle, offset, size uint64, mode uint32) syscall.Errno {
	f, done := n.beginChange(handle)
	defer done()

	if f != nil {
		// The kernel passes on no other mode that changes data.
		if mode&(unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_ZERO_RANGE) != 0 {
			f.prepareZeroing(int64(offset), int64(offset+size))
		}
		defer f.keepSize(f.readSize())
	}
	return handle.(fs.FileAllocater).Allocate(ctx, offset, size, mode)
}

// Fsync needs no real sync, since the machine stays up. It is also called for fdatasync, for msync, for their forms in AIO and
// io_uring, and for a folder.
func (n *node) Fsync(_ context.Context, handle fs.FileHandle, _ uint32) syscall.Errno {
	time.Sleep(syncTime)
	n.disk.sync(n, handle)
	return 0
}

// CopyFileRange makes the kernel read and write.
func (n *node) CopyFileRange(context.Context, fs.FileHandle, uint64, *fs.Inode, fs.FileHandle, uint64, uint64, uint64) (
	uint32, syscall.Errno,
) {
	return 0, syscall.ENOSYS
}

// OnForget is called once the kernel has no use for a file, as after its deletion.
func (n *node) OnForget() { n.disk.dropIfDeleted(n.StableAttr().Ino) }

// beginChange must precede each change of the file, and done must follow it. f is nil if the file can lose nothing.
func (n *node) beginChange(handle fs.FileHandle) (f *file, done func()) {
	n.disk.mu.Lock()
	n.disk.hasWritten = true
	return n.disk.find(n, handle), n.disk.mu.Unlock
}

// findPath returns a path of the real file. That of a handle, which may be nil, stays valid during a rename.
func (n *node) findPath(handle fs.FileHandle) string {
	if open, ok := handle.(*fs.LoopbackFile); ok {
		if descriptor, ok := open.PassthroughFd(); ok {
			return pathOfDescriptor(descriptor)
		}
	}
	return filepath.Join(n.disk.dir, n.Path(n.Root()))
}

func pathOfDescriptor(descriptor int) string { return fmt.Sprint("/proc/self/fd/", descriptor) }

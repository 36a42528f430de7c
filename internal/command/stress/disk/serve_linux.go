package disk

import (
	"context"
	"fmt"
	"io"
	"log"
	"math"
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

// serve answers the requests of a mount, until that ends.
func serve(dir string, device int, timeout time.Duration) (*Disk, error) {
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
		MountOptions: fuse.MountOptions{MaxWrite: longestCall, DisableSplice: true, DisabledCapabilities: fuse.CAP_PASSTHROUGH, Logger: quiet}}

	d := &Disk{dir: dir, timeout: timeout, room: mostKept, files: map[uint64]*file{}, ended: make(chan struct{})}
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

func (n *node) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	if flags&unix.O_TRUNC != 0 {
		defer n.change(nil, 0, math.MaxInt64)()
	}
	return n.LoopbackNode.Open(ctx, flags&^unwantedFlags)
}

func (n *node) Create(ctx context.Context, name string, flags, mode uint32, out *fuse.EntryOut) (
	*fs.Inode, fs.FileHandle, uint32, syscall.Errno,
) {
	return n.LoopbackNode.Create(ctx, name, flags&^unwantedFlags, mode, out)
}

func (n *node) Write(ctx context.Context, handle fs.FileHandle, data []byte, offset int64) (uint32, syscall.Errno) {
	defer n.change(handle, offset, int64(len(data)))()
	return handle.(fs.FileWriter).Write(ctx, data, offset)
}

func (n *node) Setattr(ctx context.Context, handle fs.FileHandle, in *fuse.SetAttrIn, out *fuse.AttrOut) syscall.Errno {
	if size, isResized := in.GetSize(); isResized {
		defer n.change(handle, int64(size), math.MaxInt64-int64(size))()
	}
	return n.LoopbackNode.Setattr(ctx, handle, in, out)
}

func (n *node) Allocate(ctx context.Context, handle fs.FileHandle, offset, size uint64, mode uint32) syscall.Errno {
	// Reserving space changes no data.
	if mode&^unix.FALLOC_FL_KEEP_SIZE != 0 {
		defer n.change(handle, int64(offset), int64(size))()
	}
	return handle.(fs.FileAllocater).Allocate(ctx, offset, size, mode)
}

// Fsync needs no real sync, since the machine stays up. It is also called for fdatasync, for msync, and for a folder.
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

// change must precede each change of a range of the file, and done must follow it.
func (n *node) change(handle fs.FileHandle, offset, length int64) (done func()) {
	n.disk.mu.Lock()
	n.disk.remember(n, handle, offset, length)
	return n.disk.mu.Unlock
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

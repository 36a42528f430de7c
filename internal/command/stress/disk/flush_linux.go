package disk

import (
	"encoding/gob"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"golang.org/x/sys/unix"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
)

// sync and syncfs also cover the dirty pages of mapped files, which this server has not seen yet. An fsync through the mount makes the
// kernel write those.

// flushMappings syncs each file that the command may have mapped for writing.
func (d *Disk) flushMappings() (err error) {
	// A file may be renamed or deleted before it is opened.
	const mostAttempts = 3

	for range mostAttempts {
		paths := d.listMappable()
		if len(paths) == 0 {
			return nil
		}
		if err = d.flusher.flush(paths, d.timeout); err == nil {
			break
		}
	}
	return err
}

// noteOpen follows each call that opens a file. A mapping for writing needs O_RDWR, and keeps its handle open.
func (d *Disk) noteOpen(handle fs.FileHandle, flags uint32) {
	if open, ok := handle.(*fs.LoopbackFile); ok && flags&unix.O_ACCMODE == unix.O_RDWR {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.mappable[open] = true
	}
}

func (d *Disk) noteRelease(handle *fs.LoopbackFile) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.mappable, handle)
}

// listMappable returns paths on the mount.
func (d *Disk) listMappable() (paths []string) {
	d.mu.Lock()
	defer d.mu.Unlock()

	for handle := range d.mappable {
		var info unix.Stat_t
		descriptor, _ := handle.PassthroughFd() // it is open
		if unix.Fstat(descriptor, &info) != nil || info.Nlink == 0 {
			continue
		}
		if path, err := d.findName(descriptor); err == nil {
			paths = append(paths, filepath.Join(d.mountPoint, path))
		}
	}

	slices.Sort(paths)
	return slices.Compact(paths)
}

// flushFlag makes this program a flusher.
const flushFlag = "--stress-flush"

// A flusher is a process that syncs files. It starts at its first use, and exits at the end of its input.
//
// This process must never use a mount itself. If it were killed, that call would wait for it forever, and keep it from exiting.
type flusher struct {
	mu       sync.Mutex
	process  *exec.Cmd // nil unless it runs
	conn     *net.UnixConn
	requests *gob.Encoder // lists of paths
	replies  *gob.Decoder // the text of an error for each list
	isClosed bool
}

func (f *flusher) flush(paths []string, timeout time.Duration) error {
	f.mu.Lock()
	defer f.mu.Unlock()

	if f.isClosed {
		return os.ErrClosed
	}
	if f.process == nil {
		if err := f.start(); err != nil {
			return err
		}
	}

	var reply string
	if err := errors.Join(f.conn.SetDeadline(time.Now().Add(timeout)), f.requests.Encode(paths), f.replies.Decode(&reply)); err != nil {
		f.stop()
		return err
	}
	if reply != "" {
		return errors.New(reply)
	}
	return nil
}

func (f *flusher) start() error {
	conn, far, err := network.NewSocketPair(unix.SOCK_STREAM)
	if err != nil {
		return err
	}
	defer far.Close()

	// In a process group of its own, it outlasts Ctrl-C.
	process := &exec.Cmd{Path: "/proc/self/exe", Args: []string{"raftdiag", flushFlag}, Stdin: far, Stdout: far,
		SysProcAttr: &syscall.SysProcAttr{Setpgid: true}}
	if err := process.Start(); err != nil {
		return errors.Join(err, conn.Close())
	}

	f.process, f.conn, f.requests, f.replies = process, conn, gob.NewEncoder(conn), gob.NewDecoder(conn)
	return nil
}

func (f *flusher) stop() {
	f.conn.Close()
	_ = f.process.Process.Kill() // it may have exited
	_ = f.process.Wait()         // it reports the signal
	f.process = nil
}

func (f *flusher) close() {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.isClosed = true
	if f.process != nil {
		f.stop()
	}
}

// runFlusher is the process of a [flusher].
func runFlusher() {
	requests, replies := gob.NewDecoder(os.Stdin), gob.NewEncoder(os.Stdout)
	for {
		var paths []string
		if requests.Decode(&paths) != nil {
			return
		}

		reply := ""
		if err := syncFiles(paths); err != nil {
			reply = err.Error()
		}
		if replies.Encode(reply) != nil {
			return
		}
	}
}

// syncFiles syncs them side by side, since each takes syncTime.
func syncFiles(paths []string) error {
	errs := make([]error, len(paths))
	var wg sync.WaitGroup
	for i, path := range paths {
		wg.Go(func() {
			defer abort.ExitOnPanic()
			errs[i] = syncFile(path)
		})
	}

	wg.Wait()
	return errors.Join(errs...)
}

func syncFile(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}

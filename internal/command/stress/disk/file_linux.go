package disk

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"

	"github.com/raftdiag/raftdiag/model"
)

const (
	pageBytes = 4096

	// mostKept bounds the memory for the replaced data of one folder. A file that exceeds it is taken as written back, as the kernel
	// may do at any time.
	mostKept = 128 << 20

	// zeroPageBytes is what a page of zeros costs. Many logs are allocated in advance.
	zeroPageBytes = 64
)

// A Disk is a mounted folder, with what it takes to undo its unsynced writes.
type Disk struct {
	dir     string
	timeout time.Duration
	ended   chan struct{} // closed once the mount has ended

	mu    sync.Mutex
	files map[uint64]*file // by inode; being open, a file keeps its number
	room  int              // what is left of mostKept
	isCut bool

	hasWritten, hasSynced bool
}

// A file is one that was written or synced.
type file struct {
	*os.File
	wasSynced bool

	// These describe the changes since its last sync.
	writes int
	size   int64            // before the first of them
	pages  map[int64][]byte // what they have replaced, by offset; nil for zeros
	kept   int              // the memory for those
}

// find needs d.mu. It returns nil for a folder, or a file that cannot be opened. That then loses nothing.
func (d *Disk) find(n *node, handle fs.FileHandle) *file {
	id := n.StableAttr()
	if f := d.files[id.Ino]; f != nil || id.Mode&syscall.S_IFMT != syscall.S_IFREG {
		return f
	}

	open, err := os.OpenFile(n.findPath(handle), os.O_RDWR, 0)
	if err != nil {
		return nil
	}
	d.files[id.Ino] = &file{File: open, pages: map[int64][]byte{}}
	return d.files[id.Ino]
}

// remember keeps what a range of a file had at its last sync. It needs d.mu.
func (d *Disk) remember(n *node, handle fs.FileHandle, offset, length int64) {
	d.hasWritten = true
	f := d.find(n, handle)
	if f == nil {
		return
	}

	for {
		if f.writes == 0 {
			info, err := f.Stat()
			if err != nil {
				return
			}
			f.size = info.Size()
		}
		if d.keepPages(f, offset, min(offset+length, f.size)) {
			f.writes++
			return
		}

		// Without the earlier changes, there may be room for this one. Otherwise it counts as written back too.
		hadChanges := f.writes > 0
		if d.forget(f); !hadChanges {
			return
		}
	}
}

var zeroPage = make([]byte, pageBytes)

// keepPages reports whether it has kept each page of a range.
func (d *Disk) keepPages(f *file, from, to int64) bool {
	for at := from - from%pageBytes; at < to && from < to; at += pageBytes {
		if _, isKept := f.pages[at]; isKept {
			continue
		}

		page, cost := make([]byte, pageBytes), pageBytes
		if _, err := f.ReadAt(page, at); err != nil && !errors.Is(err, io.EOF) {
			return false
		}
		if bytes.Equal(page, zeroPage) {
			page, cost = nil, zeroPageBytes
		}
		if cost > d.room {
			return false
		}

		f.pages[at] = page
		f.kept += cost
		d.room -= cost
	}
	return true
}

// forget makes the changes of a file permanent.
func (d *Disk) forget(f *file) {
	d.room += f.kept
	f.writes, f.kept = 0, 0
	clear(f.pages)
}

func (d *Disk) sync(n *node, handle fs.FileHandle) {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.hasSynced = true
	if f := d.find(n, handle); f != nil && !d.isCut {
		f.wasSynced = true
		d.forget(f)
	}
}

func (d *Disk) dropIfDeleted(inode uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if f := d.files[inode]; f != nil && f.isDeleted() {
		d.forget(f)
		f.Close()
		delete(d.files, inode)
	}
}

func (f *file) isDeleted() bool {
	info, err := f.Stat()
	return err == nil && info.Sys().(*syscall.Stat_t).Nlink == 0
}

// Cut keeps the syncs that are under way from taking effect. Each process must have got SIGKILL, so that none sees them succeed.
func (d *Disk) Cut() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isCut = true
}

// Undo returns each file to its content at its last sync, and closes the disk. The command and its children must have ended.
func (d *Disk) Undo() (Loss, error) {
	defer d.Close()

	// The dirty pages of a mapped file arrive as writes while its process exits.
	select {
	case <-d.ended:
	case <-time.After(d.timeout):
		return Loss{}, fmt.Errorf("a process still uses the mount of %s", d.dir)
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	loss := Loss{HasWritten: d.hasWritten, HasSynced: d.hasSynced}
	for _, f := range d.files {
		if f.writes == 0 || f.isDeleted() {
			continue
		}

		path, err := os.Readlink(pathOfDescriptor(int(f.Fd())))
		if err == nil {
			path, err = filepath.Rel(d.dir, path)
		}
		if err = cmp.Or(err, f.undo()); err != nil {
			return Loss{}, fmt.Errorf("undo the writes in %s: %w", d.dir, err)
		}
		loss.Files = append(loss.Files, model.StressFile{Path: path, Writes: f.writes, WasSynced: f.wasSynced})
	}

	slices.SortFunc(loss.Files, func(a, b model.StressFile) int { return cmp.Or(b.Writes-a.Writes, cmp.Compare(a.Path, b.Path)) })
	return loss, nil
}

func (f *file) undo() error {
	for at, page := range f.pages {
		if page == nil {
			page = zeroPage
		}
		if _, err := f.WriteAt(page, at); err != nil {
			return err
		}
	}
	return f.Truncate(f.size)
}

// Close keeps all writes. The mount itself ends with the last process of the command.
func (d *Disk) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()

	for inode, f := range d.files {
		f.Close()
		delete(d.files, inode)
	}
}
